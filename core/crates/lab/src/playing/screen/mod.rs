//! Everything that is derived from the moment shown: the frame (the state of servers, logs and messages), the list of events,
//! violations and the script.

mod breaches;
mod columns;
mod event_filter;
mod invariants;
mod lost_quorum;

use std::collections::VecDeque;
use std::sync::Arc;

use zablab_store::base::StepLog;
use zablab_store::model::Zxid;
use zablab_view::followed::{self, Follow, Followed};
use zablab_view::frame::InvariantView;
use zablab_view::ledger::LedgerView;
use zablab_view::{Frame, FrameInput, LogIndex};

use self::breaches::BreachCache;
use self::event_filter::EventSearch;
use self::invariants::invariants;
use crate::base::notice::CurrentNotice;
use crate::run::{EventLine, Run, event, events};

pub use self::breaches::Breach;
pub use self::event_filter::{EventCategory, EventFilter, EventPage};
pub use self::lost_quorum::LostQuorum;

/// The length of the list of events.
const EVENTS: usize = 40;

/// The client writes to highlight when the state of the servers, logs and messages is drawn.
pub(crate) struct HighlightedWrites {
    /// The write that the lesson currently follows.
    pub(crate) current: Option<Follow>,
    /// All writes that the lesson names.
    pub(crate) named: Vec<Follow>,
    /// The writes that the current chapter highlights, the most important one last.
    pub(crate) pointed_at: Vec<Zxid>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Screen {
    frame: Arc<Frame>,
    logs: LogIndex,
    /// While the reader has scrolled the log table back, the zxid of the newest transaction that it shows.
    until: Option<Zxid>,
    /// The lines of the event list for the most recent steps, oldest first.
    events: VecDeque<EventLine>,
    search: Option<EventSearch>,
    breaches: BreachCache,
    script: Arc<str>,
    /// Line numbers of the script, each with the step at which that line has been executed.
    script_lines: Vec<(u64, u32)>,
}

impl Screen {
    /// Seeks to the moment after `steps` steps and builds its frame: the state of servers, logs and messages, ready for display.
    pub(crate) fn show(&mut self, run: &mut Run, steps: u64, focus: HighlightedWrites) {
        let HighlightedWrites {
            current,
            named,
            pointed_at,
        } = focus;
        let before = run.at();
        run.seek(steps);
        let branch = run.branch();
        let moment = branch.timeline.here().expect("it was sought just now");
        let is_next_step = before + 1 == run.at();
        match &moment.step {
            Some(step) if is_next_step && !self.events.is_empty() => {
                self.events.push_back(event(step, &moment.world));
                if self.events.len() > EVENTS {
                    self.events.pop_front();
                }
            }
            _ => self.events.clear(),
        }
        if let Some(search) = &mut self.search {
            let step = moment.step.as_ref().filter(|_| is_next_step);
            search.follow(run.at(), step, run.edition(), &moment.world);
        }
        let (at, index) = (run.at(), &branch.index);
        let writes = branch.writes(&moment.world);
        let followed = |zxid: &Zxid| Followed::named_by(*zxid, &writes);
        let input = FrameInput {
            followed: match current {
                Some(follow) => follow.find(&writes),
                None => pointed_at.last().and_then(followed),
            },
            // If the lesson as a whole tracks no write and the chapter highlights exactly two, those two are shown side by side.
            named: match (named.is_empty(), pointed_at.len()) {
                (true, 2) => pointed_at.iter().map(followed).collect(),
                _ => named.iter().map(|follow| follow.find(&writes)).collect(),
            },
            reads: followed::reads(&moment.world, &named),
            writes: &writes,
            step: moment.step.as_ref(),
            until: self.until,
            lamps: invariants(
                &moment.verdicts,
                index.invariants_judged_at(at),
                &moment.world,
            ),
        };
        self.frame = Arc::new(Frame::of(input, &mut self.logs));
        self.breaches.update(&moment.verdicts, &branch.timeline);
        if self.events.is_empty() {
            self.events = events(&branch.timeline, at.saturating_sub(EVENTS as u64)..at).into();
        }
    }

    pub(crate) const fn frame(&self) -> &Arc<Frame> {
        &self.frame
    }

    pub(crate) const fn logs(&self) -> &LogIndex {
        &self.logs
    }

    pub(crate) const fn logs_mut(&mut self) -> &mut LogIndex {
        &mut self.logs
    }

    pub(crate) fn ledger(&mut self, run: &Run) -> LedgerView {
        let ledger = |world| LedgerView::of(&run.branch().writes(world), &mut self.logs);
        run.world().map(ledger).unwrap_or_default()
    }

    /// The violated correctness properties. The list is empty while a question of the lesson is unanswered, because a violation
    /// could reveal the answer.
    pub(crate) fn breaches(&self, run: &Run) -> Arc<[Breach]> {
        match run.branch().rest {
            Some(_) => Arc::default(),
            None => Arc::clone(&self.breaches.shown),
        }
    }

    /// The state of the six safety invariants that the page displays. While a question of the lesson is unanswered, a violated
    /// invariant is reported as not yet checked, so that it does not reveal the answer.
    pub(crate) fn invariants(&self, run: &Run) -> Vec<InvariantView> {
        let mut all = self.frame.lamps.clone();
        if run.branch().rest.is_some() {
            for it in all.iter_mut().filter(|it| it.holds == Some(false)) {
                (it.holds, it.broken) = (None, None);
            }
        }
        all
    }

    pub(crate) const fn script(&self) -> &Arc<str> {
        &self.script
    }

    pub(crate) fn script_line(&self, run: &Run) -> Option<u32> {
        self.script_lines
            .up_to(run.at())
            .last()
            .map(|(_, line)| *line)
    }

    pub(crate) fn update_script(&mut self, run: &Run) {
        let (script, lines) = run.branch().script_with_places();
        (self.script, self.script_lines) = (script.into(), lines);
    }

    pub(crate) fn events(&self) -> Vec<EventLine> {
        self.events.iter().cloned().collect()
    }

    /// Makes the next [`Self::show`] rebuild the list of events, after the run has been replaced.
    pub(crate) fn forget_events(&mut self) {
        self.events.clear();
    }

    pub(crate) fn event_filter(&self) -> EventFilter {
        let search = self.search.as_ref();
        search.map(|it| it.filter().clone()).unwrap_or_default()
    }

    pub(crate) fn filter_events(&mut self, run: &Run, filter: EventFilter) {
        self.search = EventSearch::new(filter, run.at(), run.edition());
    }

    pub(crate) fn event_page(&self, run: &Run) -> EventPage {
        match &self.search {
            Some(search) => search.page(run.branch().timeline.len()),
            None => EventPage {
                past: self.events(),
                ..EventPage::default()
            },
        }
    }

    /// Searches one more chunk of the run for events that pass the filter. Returns true while there is more to search.
    pub(crate) fn search_events(&mut self, run: &Run, status: &mut CurrentNotice) -> bool {
        let timeline = &run.branch().timeline;
        let Some(search) = self
            .search
            .as_mut()
            .filter(|it| it.is_unfinished(timeline.len()))
        else {
            return false;
        };
        search.search_chunk(timeline);
        status.mark_changed();
        search.is_unfinished(timeline.len())
    }
}
