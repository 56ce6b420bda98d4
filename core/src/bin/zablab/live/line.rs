//! A line of script on its way from standard input or the page to the ensemble, and its answer.

use serde::Serialize;
use tokio::sync::{mpsc, oneshot};
use zablab_core::live::{Answer, RunStatus};
use zablab_core::scenario::parser::SCRIPT_BYTES_MAX;
use zablab_core::scenario::{decode, decode_lossy};

/// This leaves room for CRLF after the longest line that the parser takes.
pub const LINE_BYTES_MAX: usize = SCRIPT_BYTES_MAX + 2;

#[derive(Clone, Copy)]
pub enum Source {
    StandardInput,
    Page,
}

/// An answer, with what only some lines add to it.
#[derive(Serialize)]
pub struct Reply {
    #[serde(flatten)]
    pub answer: Answer,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub warning: Option<String>,
    #[serde(flatten)]
    pub status: Option<RunStatus>,
}

impl From<Answer> for Reply {
    fn from(answer: Answer) -> Self {
        Self {
            answer,
            warning: None,
            status: None,
        }
    }
}

pub enum Line {
    Script {
        source: Source,
        text: String,
        answer: oneshot::Sender<Reply>,
    },
    Status(oneshot::Sender<RunStatus>),
}

/// Returns `None` if the run has ended.
pub async fn status(ensemble: &mpsc::Sender<Line>) -> Option<RunStatus> {
    let (answer, answered) = oneshot::channel();
    ensemble.send(Line::Status(answer)).await.ok()?;
    answered.await.ok()
}

/// Hands a line to the ensemble and waits until it is done.
pub async fn perform(bytes: &[u8], source: Source, ensemble: &mpsc::Sender<Line>) -> Reply {
    if bytes.len() > LINE_BYTES_MAX {
        return too_long();
    }
    let text = match decode(bytes) {
        Ok(text) => text,
        Err(error) => {
            let place = error.at.column;
            let why = format!("character {place} of the line cannot be decoded; send it as UTF-8");
            return failure(decode_lossy(bytes).trim_end(), why);
        }
    };
    let text = text.trim_end();
    let (answer, answered) = oneshot::channel();
    let line = Line::Script {
        source,
        text: text.to_owned(),
        answer,
    };
    // A line that cannot be sent is dropped, which ends the wait below.
    let _ = ensemble.send(line).await;
    let ended = |_| failure(text, "the run has ended".to_owned());
    answered.await.unwrap_or_else(ended)
}

pub fn too_long() -> Reply {
    let limit = LINE_BYTES_MAX >> 10;
    failure(
        "",
        format!("the line is longer than {limit} KiB; write large values with a client"),
    )
}

pub fn failure(line: &str, why: String) -> Reply {
    Reply::from(Answer {
        ok: false,
        line: line.to_owned(),
        error: Some(why),
        error_zh: None,
    })
}
