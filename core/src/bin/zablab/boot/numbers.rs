//! Maps between the `myid` numbers of real servers and the ids of the simulated servers that stand for them.
//!
//! Simulated servers are numbered from 1. An election only compares numbers, so any real numbers can be simulated by
//! keeping their order.

use std::collections::BTreeSet;

use zablab_core::base::ServerId;

use crate::output::CliError;

/// The real number of each simulated server, in rising order.
#[derive(Clone)]
pub struct ServerNumbers(Vec<i64>);

impl ServerNumbers {
    /// The numbers in the `myid` files, if every directory has a distinct one.
    pub fn of(myids: &[Option<i64>]) -> Option<Self> {
        let numbers: BTreeSet<i64> = myids.iter().flatten().copied().collect();
        (numbers.len() == myids.len()).then(|| Self(numbers.into_iter().collect()))
    }

    /// Numbers the servers 1, 2, and so on, for directories that lack distinct `myid` files.
    pub fn counted(servers: usize) -> Self {
        Self((1..).take(servers).collect())
    }

    pub fn all(&self) -> &[i64] {
        &self.0
    }

    pub fn real(&self, id: ServerId) -> i64 {
        self.0[usize::from(id.0) - 1]
    }

    /// Resolves the server numbers given in `--order`. If all real numbers are from 1 to 255, the servers may also be named by
    /// their position in sorted order: 1, 2, and so on.
    pub fn order(&self, named: &[i64]) -> Result<Vec<ServerId>, CliError> {
        let is_small = self.0.iter().all(|number| (1..=255).contains(number));
        let ranks = is_small.then(|| Self::counted(self.0.len()));
        let found = self.each_once(named);
        found.or_else(|| ranks?.each_once(named)).ok_or_else(|| {
            let all: Vec<String> = self.0.iter().map(i64::to_string).collect();
            CliError::Input(format!(
                "zablab boot: --order names every server once, like {} for these directories",
                all.join(",")
            ))
        })
    }

    /// The engine numbers servers from 1, but real ones may have any `myid`. This puts the real number into a message that names
    /// server `id`.
    pub fn in_sentence(&self, sentence: &str, id: ServerId) -> String {
        sentence.replacen(&id.to_string(), &format!("S{}", self.real(id)), 1)
    }

    fn each_once(&self, named: &[i64]) -> Option<Vec<ServerId>> {
        let mut sorted = named.to_vec();
        sorted.sort_unstable();
        let simulated = |number: &i64| {
            let mut servers = (1..).map(ServerId).zip(&self.0);
            servers.find_map(|(id, own)| (own == number).then_some(id))
        };
        (sorted == self.0).then(|| named.iter().filter_map(simulated).collect())
    }
}
