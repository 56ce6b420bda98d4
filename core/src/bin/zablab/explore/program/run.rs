//! One run of the program against a fresh ensemble.

use std::ffi::OsString;
use std::time::Duration;

use zablab_core::live::{ListedRequest, Live, RequestFault};
use zablab_core::world::Client;

use super::child::{self, Ended};
use crate::live::serve_while;
use crate::output::CliError;

pub struct Run {
    pub ended: Ended,
    pub requests: Vec<ListedRequest>,
    pub has_connected: bool,
    pub has_struck: bool,
    pub run_file: String,
}

impl Run {
    /// The fault comes with the index of the request that it strikes.
    pub fn of(
        program: &[OsString],
        mut live: Live,
        fault: Option<(RequestFault, usize)>,
        timeout: Duration,
    ) -> Result<Self, CliError> {
        live.list_requests(fault);
        let (mut live, ended) = serve_while(live, async |connect| {
            child::run(program, connect, timeout).await
        })?;
        Ok(Self {
            ended,
            requests: live.listed_requests().to_vec(),
            has_connected: live.world().clients().iter().any(Client::is_outside),
            has_struck: live.has_struck_request(),
            run_file: live.take_recorded(),
        })
    }
}
