//! The strip above the stage: an episode, its phases, and what the finished ones have decided.

use zablab_store::base::Text;
use zablab_store::phrase::{ToPhrase, Wording};

use crate::facts::episodes::{EpisodeEnding, EpisodeKind, EpisodePhase, EpisodeState, Episodes};
use crate::telling::moves::MovePlace;
use crate::words::caption::z;
use crate::words::episode::writes;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhaseStrip {
    pub episode: usize,
    pub kind: EpisodeKind,
    pub title: Text,
    pub phases: Vec<StripPhase>,
    pub has_ended: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StripPhase {
    pub phase: EpisodePhase,
    pub progress: PhaseProgress,
    pub result: Option<PhaseResult>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PhaseProgress {
    Passed,
    Current,
    Ahead,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhaseResult {
    pub kind: ResultKind,
    pub text: Text,
}

/// What a result is about, which gives it the colour that the stage uses for that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResultKind {
    Leader,
    Sync,
    Proposed,
    Committed,
    Failure,
}

impl PhaseStrip {
    pub fn at(place: MovePlace, episodes: &Episodes, wording: &Wording<'_>) -> Option<Self> {
        let (id, current) = place.shown?;
        let episode = &episodes.all()[id];
        let known = place.known.max(episode.begins + 1);
        let state = episode.at(known);
        let mut pipelined = Vec::new();
        if episode.kind == EpisodeKind::Write {
            let all = episodes.pipelined_with(id, known);
            pipelined.extend(all.map(|write| match write == id {
                true => EpisodeState {
                    phase: current,
                    ..state.clone()
                },
                false => episodes.all()[write].at(known),
            }));
        }
        let phase = |&phase: &EpisodePhase| {
            let progress = match Some(phase).cmp(&current) {
                std::cmp::Ordering::Less => PhaseProgress::Passed,
                std::cmp::Ordering::Equal => PhaseProgress::Current,
                std::cmp::Ordering::Greater => PhaseProgress::Ahead,
            };
            let result = match episode.kind {
                EpisodeKind::Write | EpisodeKind::Read if pipelined.is_empty() => {
                    ending(&state).filter(|_| progress == PhaseProgress::Current)
                }
                EpisodeKind::Write => writes_in(phase, &pipelined, wording),
                _ if progress == PhaseProgress::Current => {
                    ending(&state).or(decided(phase, &state))
                }
                _ => decided(phase, &state).filter(|_| progress == PhaseProgress::Passed),
            };
            StripPhase {
                phase,
                progress,
                result,
            }
        };
        Some(Self {
            episode: id,
            kind: episode.kind,
            title: match pipelined.len() {
                0 | 1 => episode.title(known),
                count => writes(count),
            },
            phases: episode.kind.phases().iter().map(phase).collect(),
            has_ended: state.ending.is_some(),
        })
    }

    pub fn current(&self) -> Option<EpisodePhase> {
        let mut phases = self.phases.iter();
        Some(
            phases
                .find(|it| it.progress == PhaseProgress::Current)?
                .phase,
        )
    }
}

fn decided(phase: EpisodePhase, state: &EpisodeState) -> Option<PhaseResult> {
    let (kind, text) = match phase {
        EpisodePhase::Election => (ResultKind::Leader, state.leader?.to_string()),
        EpisodePhase::Discovery => (ResultKind::Leader, format!("e{}", state.epoch?)),
        EpisodePhase::Synchronization if !state.syncs.is_empty() => {
            let modes = state.syncs.iter().map(|it| it.word().to_uppercase());
            (ResultKind::Sync, Vec::from_iter(modes).join(" "))
        }
        _ => return None,
    };
    Some(PhaseResult {
        kind,
        text: Text::same(text),
    })
}

/// An ending that the phases do not tell.
fn ending(state: &EpisodeState) -> Option<PhaseResult> {
    let (kind, text) = match state.ending? {
        EpisodeEnding::NoAnswer => (ResultKind::Failure, text!("no answer", "没有响应")),
        EpisodeEnding::StillLeads(leader) => (
            ResultKind::Leader,
            text!("{leader} still leads", "{leader} 仍是 Leader"; leader),
        ),
        EpisodeEnding::Done
        | EpisodeEnding::Refused
        | EpisodeEnding::StartsOver
        | EpisodeEnding::Interrupted => return None,
    };
    Some(PhaseResult { kind, text })
}

/// The zxid of the oldest write in a phase, and the number of the others there.
fn writes_in(
    phase: EpisodePhase,
    pipelined: &[EpisodeState],
    wording: &Wording<'_>,
) -> Option<PhaseResult> {
    let mut here = pipelined.iter().filter(|it| it.phase == Some(phase));
    let first = here.find(|it| it.zxid.is_some() || ending(it).is_some())?;
    if let Some(result) = ending(first) {
        return Some(result);
    }
    let (kind, mark) = match first.ending {
        Some(EpisodeEnding::Refused) => (ResultKind::Failure, " ✕"),
        Some(EpisodeEnding::Done) if phase == EpisodePhase::Reply => (ResultKind::Committed, " ✓"),
        _ if phase >= EpisodePhase::Commit => (ResultKind::Committed, ""),
        _ => (ResultKind::Proposed, ""),
    };
    let others = match here.count() {
        0 => String::new(),
        count => format!(" +{count}"),
    };
    let zxid = z(first.zxid?).phrase().worded(wording);
    Some(PhaseResult {
        kind,
        text: zxid.map(|zxid| format!("{zxid}{mark}{others}")),
    })
}
