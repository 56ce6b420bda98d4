//! Decides which faults strike which requests.

use zablab_core::base::{Duration, Text};
use zablab_core::live::{ListedRequest, RequestFault};
use zablab_core::text;
use zablab_core::world::aim::Leg;

use super::{refusal, shortened};
use crate::args::ExploreOptions;
use crate::output::CliError;

/// This is enough for every fault at a hundred writes of one client.
pub const RUNS_MAX: usize = 500;
/// If the set-up allows no commit to be this late, few clients could reconnect in time.
pub const COMMIT_DELAY_MIN: Duration = Duration::from_s(1);
const REQUEST_LENGTH_MAX: usize = 90;
const LISTED_REQUESTS_MAX: usize = 1000;
const OWNER_SUFFIX: &str = "-expired";

#[derive(Clone, PartialEq, Eq)]
pub enum Row {
    RequestLost,
    ReplyLost,
    CommitLate,
    LeaderKilled,
    Expired,
    OwnerExpired(String),
}

impl Row {
    const FIXED: [Self; 5] = [
        Self::RequestLost,
        Self::ReplyLost,
        Self::CommitLate,
        Self::LeaderKilled,
        Self::Expired,
    ];

    pub fn parse(key: &str) -> Result<Self, CliError> {
        let lower = key.to_ascii_lowercase();
        if let Some(owner) = lower.strip_suffix(OWNER_SUFFIX) {
            return Ok(Self::OwnerExpired(owner.to_owned()));
        }
        Self::FIXED
            .into_iter()
            .find(|row| row.key() == lower)
            .ok_or_else(|| {
                let all = Self::FIXED.map(|row| row.key()).join(", ");
                refusal(&format!(
                    "--cell: there is no fault {key:?}; choose one of {all}, or one like c1-expired"
                ))
            })
    }

    pub fn key(&self) -> String {
        match self {
            Self::RequestLost => "request-lost".to_owned(),
            Self::ReplyLost => "reply-lost".to_owned(),
            Self::CommitLate => "commit-late".to_owned(),
            Self::LeaderKilled => "leader-killed".to_owned(),
            Self::Expired => "expired".to_owned(),
            Self::OwnerExpired(owner) => format!("{owner}{OWNER_SUFFIX}"),
        }
    }

    pub fn name(&self) -> Text {
        match self {
            Self::RequestLost => text!("the request is lost", "请求丢失"),
            Self::ReplyLost => text!("the reply is lost", "响应丢失"),
            Self::CommitLate => text!("the commit is late", "提交延迟"),
            Self::LeaderKilled => text!("the leader is killed", "Leader 被杀掉"),
            Self::Expired => text!("the session expires", "会话过期"),
            Self::OwnerExpired(owner) => {
                text!("{owner}'s session expires", "{owner} 的会话过期"; owner)
            }
        }
    }

    /// The fault in a cell's sentence, which has more room than a heading.
    pub fn clause(&self) -> Text {
        match self {
            Self::CommitLate => text!(
                "the connection breaks while a slow fsync delays the commit",
                "连接断开，提交因 fsync 缓慢而延迟"
            ),
            _ => self.name(),
        }
    }

    pub fn fault(&self, repair_after: Duration, fsync: Duration) -> RequestFault {
        match self {
            Self::RequestLost => RequestFault::Lose(Leg::Request),
            Self::ReplyLost => RequestFault::Lose(Leg::Reply),
            Self::CommitLate => RequestFault::CommitLate { fsync },
            Self::LeaderKilled => RequestFault::KillLeader { repair_after },
            Self::Expired => RequestFault::Expire,
            Self::OwnerExpired(owner) => RequestFault::ExpireOwner(owner.clone()),
        }
    }

    fn can_strike(&self, request: &ListedRequest) -> bool {
        match self {
            Self::CommitLate => request.is_write,
            Self::OwnerExpired(owner) => request.owners.contains(owner),
            _ => true,
        }
    }
}

/// A fault and the request that it strikes.
#[derive(Clone)]
pub struct PlannedFault {
    pub row: Row,
    /// The request's index in the list of the first run.
    pub index: usize,
    pub nth: u32,
}

impl PlannedFault {
    /// The value of `--cell`.
    pub fn key(&self) -> String {
        format!("{}:{}", self.row.key(), self.nth)
    }

    fn all_of<'a>(row: &'a Row, requests: &'a [ListedRequest]) -> impl Iterator<Item = Self> + 'a {
        let struck = requests
            .iter()
            .enumerate()
            .filter(|(_, request)| row.can_strike(request));
        struck.map(|(index, request)| Self {
            row: row.clone(),
            index,
            nth: request.nth,
        })
    }
}

/// The runs of the whole map, row by row.
pub fn whole_map(
    requests: &[ListedRequest],
    can_delay_commits: bool,
    options: &ExploreOptions,
) -> Result<Vec<PlannedFault>, CliError> {
    let mut rows = Row::FIXED.to_vec();
    for owner in requests.iter().flat_map(|request| &request.owners) {
        let row = Row::OwnerExpired(owner.clone());
        if options.expires() && !rows.contains(&row) {
            rows.push(row);
        }
    }
    rows.retain(|row| match row {
        Row::CommitLate => can_delay_commits,
        Row::Expired => options.expires(),
        _ => true,
    });
    let places: Vec<PlannedFault> = rows
        .iter()
        .flat_map(|row| PlannedFault::all_of(row, requests))
        .collect();
    let limit = options.budget.unwrap_or(RUNS_MAX);
    if places.len() > limit {
        let why = text!(
            "the map is too large for these requests:{list}It needs {runs} runs, and the limit is {limit}. Let the program send fewer requests, or add --budget {runs} or --cell FAULT:N before --program.",
            "以下请求的故障图过大：{list}它需要运行 {runs} 次，而上限是 {limit} 次。请减少程序的请求，或在 --program 之前加上 --budget {runs} 或 --cell FAULT:N。";
            list = listed(requests.iter()) + "\n", runs = places.len(), limit
        );
        return Err(refusal(why.get(options.lang)));
    }
    Ok(places)
}

pub fn one_cell(
    row: &Row,
    nth: &str,
    requests: &[ListedRequest],
) -> Result<PlannedFault, CliError> {
    let found = PlannedFault::all_of(row, requests).find(|place| nth.parse() == Ok(place.nth));
    found.ok_or_else(|| {
        let list = listed(requests.iter().filter(|request| row.can_strike(request)));
        let advice = match list.is_empty() {
            true => "nor any other; without --cell, the map shows which faults apply",
            false => "so choose one of these:",
        };
        refusal(&format!(
            "--cell: there is no request {nth:?} for {}, {advice}{list}",
            row.key()
        ))
    })
}

fn listed<'a>(mut requests: impl Iterator<Item = &'a ListedRequest>) -> String {
    let mut list = String::new();
    for request in requests.by_ref().take(LISTED_REQUESTS_MAX) {
        list += &format!(
            "\n{:>6}  {} {}",
            request.nth,
            request.client,
            described(request)
        );
    }
    list + requests.next().map_or("", |_| "\n     …")
}

/// "create /lock/a-"
pub fn described(request: &ListedRequest) -> String {
    let path = request.path.as_deref().unwrap_or_default();
    shortened(
        format!("{} {path}", request.operation).trim_end(),
        REQUEST_LENGTH_MAX,
    )
}
