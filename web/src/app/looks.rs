//! The selection in the full view: the selected server, the inspected object and the visible panel.

use std::cell::RefCell;
use std::rc::Rc;

use zablab_lab::{Group, Highlight, Lab, ServerId};
use zablab_view::Target;

use crate::views::panels::{Panel, TreeChoice};

pub(super) struct Looks {
    selected: ServerId,
    /// The object shown in the inspector.
    inspected: Option<Target>,
    /// The index of the lesson chapter that highlights the inspected object. The inspector closes when the user leaves that
    /// chapter.
    pointed_in: Option<usize>,
    /// The chapter that was shown last.
    chapter: Option<usize>,
    /// What the reader has chosen to highlight in the chart.
    highlight: Option<Highlight>,
    panel: Panel,
    /// The panel that was shown before the inspector opened.
    panel_before: Panel,
    /// The selection in the tree panel, kept while another panel is shown.
    tree: Rc<RefCell<TreeChoice>>,
    /// Whether an invariant was violated at the last update.
    red: bool,
}

impl Default for Looks {
    fn default() -> Self {
        Self {
            selected: ServerId(1),
            inspected: None,
            pointed_in: None,
            chapter: None,
            highlight: None,
            panel: Panel::Caption,
            panel_before: Panel::Caption,
            tree: Rc::default(),
            red: false,
        }
    }
}

impl Looks {
    pub(super) const fn selected(&self) -> ServerId {
        self.selected
    }

    pub(super) const fn select(&mut self, server: ServerId) {
        self.selected = server;
    }

    pub(super) const fn inspected(&self) -> Option<&Target> {
        self.inspected.as_ref()
    }

    /// What the chart highlights. An inspected event or write comes before the reader's choice.
    pub(super) fn highlight(&self) -> Option<Highlight> {
        self.inspected_highlight().or(self.highlight)
    }

    const fn inspected_highlight(&self) -> Option<Highlight> {
        match self.inspected {
            Some(Target::Step(step)) => Some(Highlight::CausesOf(step)),
            Some(Target::Transaction(zx) | Target::Entry(_, zx)) => Some(Highlight::Life(zx)),
            _ => None,
        }
    }

    /// Closes the inspector if its object would take the place of this highlight.
    pub(super) fn choose_highlight(&mut self, wanted: Option<Highlight>, lab: &Lab) {
        let inspected = self.inspected_highlight();
        if inspected.is_some() && inspected != wanted {
            self.inspect(None, false, lab);
        }
        self.highlight = wanted.filter(|_| inspected != wanted);
    }

    pub(super) const fn panel(&self) -> Panel {
        self.panel
    }

    pub(super) const fn show(&mut self, panel: Panel) {
        self.panel = panel;
    }

    /// The panel to show at the side in the widest layout. Until the user chooses one, the default depends on the lesson's
    /// topic: a lesson on backups gets the backup panel, for example.
    pub(super) fn side_panel(&self, lab: &Lab) -> Panel {
        match self.panel {
            Panel::Caption | Panel::Events | Panel::Highlights => match lab.group() {
                Some(Group::Backup | Group::Persistence) => Panel::Vault,
                Some(Group::Recipes) => Panel::Tree,
                _ => Panel::Ledger,
            },
            panel => panel,
        }
    }

    pub(super) fn tree(&self) -> Rc<RefCell<TreeChoice>> {
        Rc::clone(&self.tree)
    }

    /// Opens the inspector on a target, or returns to the previous panel for `None`. In layouts with a single panel,
    /// the inspector opens only when the same target is chosen a second time.
    pub(super) fn inspect(&mut self, target: Option<Target>, one_panel: bool, lab: &Lab) {
        if let Some(server) = target.as_ref().and_then(Target::server) {
            self.selected = server;
        }
        match (&target, self.panel) {
            (Some(_), Panel::Inspect) => {}
            (Some(_), _) if one_panel && self.inspected != target => {}
            (Some(_), before) => {
                self.panel_before = before;
                self.panel = Panel::Inspect;
            }
            (None, Panel::Inspect) => self.panel = self.panel_before,
            (None, _) => {}
        }
        let story = lab.caption();
        let pointed = story.filter(|story| {
            story
                .spotlight
                .iter()
                .any(|(_, t)| Some(t) == target.as_ref())
        });
        self.pointed_in = pointed.map(|story| story.number);
        self.inspected = target;
    }

    /// Follows a change of chapter: selects the server that the new chapter highlights, and stops inspecting what the
    /// old one highlighted.
    pub(super) fn follow_story(&mut self, lab: &Lab) {
        let story = lab.caption();
        let now = story.as_ref().map(|story| story.number);
        if now.is_some() && now != self.chapter {
            let pointed = story.iter().flat_map(|story| &story.spotlight);
            let mut servers = pointed.filter_map(|(_, target)| target.server());
            self.selected = servers.next().unwrap_or(self.selected);
            self.chapter = now;
        }
        if self.pointed_in.is_some() && self.pointed_in != now {
            self.inspect(None, false, lab);
        }
    }

    /// Switches to the caption panel when an invariant is violated after none was, unless the script panel is open.
    pub(super) fn follow_invariants(&mut self, lab: &Lab) {
        let red = lab.invariants().iter().any(|it| it.holds == Some(false));
        if red && !self.red && self.panel != Panel::Script {
            self.panel = Panel::Caption;
        }
        self.red = red;
    }
}
