//! The keys of a URL fragment that name a map. They precede those that name the run and its moment.
//!
//! ```text
//!   #map=write:0.1&cell=s1-s2-s3,reply-a&compare=force-sync=no&at=beat:copies
//!   #map=chapter&cell=6,2&watch=on&at=beat:experiment
//! ```

use zablab_store::base::ClientId;
use zablab_view::experiment::PlotState;
use zablab_view::writes::WriteId;

use crate::explore::{FaultKind, MapRequest, Subject};
use crate::share::share_link::{decoded, encoded, value};

/// The value of `map` for the map or the experiment that is shown anyway.
pub const CHAPTERS_MAP: &str = "chapter";

pub(super) struct MapAddress {
    /// Of the request for a chapter's map, only the fault counts.
    pub(super) is_chapters: bool,
    pub(super) request: MapRequest,
    pub(super) cell: Option<(String, String)>,
    pub(super) compare: Option<String>,
    pub(super) repeats: bool,
    pub(super) watches: bool,
}

impl MapAddress {
    /// Names a run of an experiment by the numbers of its value and of the run, counted from 1.
    pub(super) fn of_run(state: PlotState) -> Self {
        Self {
            is_chapters: true,
            request: MapRequest::default(),
            cell: Some(((state.value + 1).to_string(), (state.run + 1).to_string())),
            compare: None,
            repeats: false,
            watches: true,
        }
    }

    /// The indices of the value and the run of an experiment.
    pub(super) fn run(&self) -> Option<(usize, usize)> {
        let index = |number: &str| number.parse::<usize>().ok()?.checked_sub(1);
        let (value, run) = self.cell.as_ref()?;
        index(value).zip(index(run))
    }

    pub(super) fn read(fragment: &str) -> Option<Self> {
        let of = |key| Some(decoded(value(fragment, key)?)?.trim().to_owned());
        let map = of("map")?;
        let subject = match map.split_once(':') {
            Some(("fact", fact)) => Subject::Fact(fact.to_owned()),
            Some(("write", id)) => {
                let (client, entry) = id.split_once('.')?;
                Subject::Write(WriteId::request(
                    ClientId(client.parse().ok()?),
                    entry.parse().ok()?,
                ))
            }
            None if map == "write" || map == CHAPTERS_MAP => Subject::WriteTo(None),
            _ => return None,
        };
        let usual = MapRequest::default();
        let fault = of("fault").map_or(Some(usual.fault), |it| FaultKind::from_word(&it))?;
        Some(Self {
            is_chapters: map == CHAPTERS_MAP,
            request: MapRequest {
                subject,
                from: of("from"),
                to: of("to"),
                fault,
                ..usual
            },
            cell: of("cell").and_then(|it| {
                it.split_once(',')
                    .map(|(row, event)| (row.into(), event.into()))
            }),
            compare: of("compare"),
            repeats: of("repeat").as_deref() == Some("on"),
            watches: of("watch").as_deref() == Some("on"),
        })
    }

    pub(super) fn fragment(&self) -> String {
        let MapRequest {
            subject,
            from,
            to,
            fault,
            ..
        } = &self.request;
        let map = match subject {
            _ if self.is_chapters => CHAPTERS_MAP.to_owned(),
            Subject::Fact(fact) => format!("fact:{fact}"),
            Subject::Write(WriteId::Request { client, entry }) => {
                format!("write:{}.{entry}", client.0)
            }
            _ => "write".to_owned(),
        };
        let cell = self
            .cell
            .as_ref()
            .map(|(row, event)| format!("{row},{event}"));
        let mut fragment = format!("map={}", encoded(&map));
        for (key, value) in [
            ("from", from.as_deref().filter(|_| !self.is_chapters)),
            ("to", to.as_deref().filter(|_| !self.is_chapters)),
            (
                "fault",
                (*fault != MapRequest::default().fault).then_some(fault.word()),
            ),
            ("cell", cell.as_deref()),
            ("compare", self.compare.as_deref()),
            ("repeat", self.repeats.then_some("on")),
            ("watch", self.watches.then_some("on")),
        ] {
            if let Some(value) = value {
                fragment += &format!("&{key}={}", encoded(value));
            }
        }
        fragment
    }
}
