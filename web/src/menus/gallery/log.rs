//! A log that was pasted into the search field.

use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::search::{KnownLine, LogFindings, PastedLog};
use zablab_view::Lang;

use super::index::with_index;

crate::base::words::words! {
    Whole: "The whole log was read.", "已读完整份日志。";
    Cut: "The log is longer than 1 MB, so only its last 1 MB was read. Paste the rest separately.", "日志超过 1 MB，只读了最后 1 MB。其余部分请分开粘贴。";
    Known: "The search uses one line of it.", "正在搜索其中的一行。";
    Unknown: "None of its messages has an answer here, so the search uses its last error.", "其中的报错都没有收录，改为搜索最后一条报错。";
    NoError: "No error message was found in it.", "其中没有找到报错。";
    Also: "Also in this log:", "日志里还有：";
}

#[derive(Clone, PartialEq)]
pub(super) enum Log {
    /// The index has not arrived yet.
    Waiting(Rc<PastedLog>),
    Read(Rc<LogFindings>),
}

/// Reads a waiting log once `can_read` is true, and searches for its most important line.
#[hook]
pub(super) fn use_reading(
    log: &UseStateHandle<Option<Log>>,
    can_read: bool,
    on_search: &Callback<String>,
) {
    let waiting = match &**log {
        Some(Log::Waiting(pasted)) if can_read => Some(Rc::clone(pasted)),
        _ => None,
    };
    let (log, on_search) = (log.setter(), on_search.clone());
    use_effect_with(waiting, move |waiting| {
        if let Some(pasted) = waiting {
            let findings = with_index(|index| pasted.read(index));
            on_search.emit(findings.query().to_owned());
            log.set(Some(Log::Read(Rc::new(findings))));
        }
    });
}

pub(super) fn status(lang: Lang, findings: &LogFindings) -> String {
    let read = if findings.is_cut {
        Word::Cut
    } else {
        Word::Whole
    };
    let found = match (&findings.known[..], &findings.unknown) {
        ([_, ..], _) => Word::Known,
        ([], Some(_)) => Word::Unknown,
        ([], None) => Word::NoError,
    };
    [read.get(lang), found.get(lang)].join(lang.pick(" ", ""))
}

/// The buttons that search for the log's other messages.
pub(super) fn others(
    lang: Lang,
    findings: &LogFindings,
    query: &str,
    on_search: &Callback<String>,
) -> Html {
    let others: Vec<_> = findings
        .known
        .iter()
        .filter(|it| it.line != query)
        .collect();
    let button = |known: &&KnownLine| {
        let line = known.line.clone();
        let onclick = on_search.reform(move |_: MouseEvent| line.clone());
        html! {
            <button type="button" class="link" {onclick} data-kind="gallery" data-id="logged">
                { known.title.get(lang) }
            </button>
        }
    };
    html! {
        if !others.is_empty() {
            <p class="list-more">
                <span>{ Word::Also.get(lang) }</span>
                { for others.iter().map(button) }
            </p>
        }
    }
}
