//! One run of the program against a fresh ensemble.

use std::time::Duration;

use zablab_core::live::{ListedRequest, Live, Miss, RequestFault, RequestFinder};

use super::child::{self, Ended};
use crate::args::ExploreOptions;
use crate::live::serve_while;
use crate::output::CliError;

pub struct Run {
    pub ended: Ended,
    pub requests: Vec<ListedRequest>,
    pub has_connected: bool,
    /// How long one of its sessions could outlive its client.
    pub expiry: Duration,
    pub shortest_session_ms: u64,
    /// An index into `requests`.
    pub struck: Result<usize, Miss>,
    pub run_file: String,
}

impl Run {
    pub fn of(
        options: &ExploreOptions,
        mut live: Live,
        fault: Option<(RequestFault, RequestFinder)>,
        timeout: Duration,
    ) -> Result<Self, CliError> {
        live.list_requests(fault);
        let (mut live, ended) = serve_while(live, options.port.unwrap_or(0), async |connect| {
            child::run(options, connect, timeout).await
        })?;
        let world = live.world();
        let outside = world.clients().iter().filter(|client| client.is_outside());
        let timeouts_ms = outside.map(|client| u64::from(client.timeout_ms.unsigned_abs()));
        let longest_ms = timeouts_ms.clone().max();
        Ok(Self {
            ended,
            requests: live.listed_requests().to_vec(),
            has_connected: longest_ms.is_some(),
            // The leader rounds the end of a session up to its next tick.
            expiry: Duration::from_millis(longest_ms.unwrap_or(0) + world.config().tick.as_ms()),
            shortest_session_ms: timeouts_ms.min().unwrap_or(0),
            struck: live.struck_request(),
            run_file: live.take_recorded(),
        })
    }
}
