//! A browser's tab with a page in it, which connects a real lab to the history as the app does.
//! Going back and loading a script end only when the test says so.

use std::collections::BTreeMap;

use zablab_store::base::Lang;

use crate::navigation::{
    Address, BrowserEffect, Content, Effect, Embedding, Entry, Event, History, Key, LabOptions,
    Moment, PageEffect, Report, Ui, UrlSettings, Viewed,
};
use crate::{Action, Activity, Lab, Library};

type Saved = (String, Ui);

/// What outlasts a reload.
#[derive(Clone, Default)]
pub(super) struct Browser {
    library: Library,
    /// Each has an address and a state.
    pub(super) entries: Vec<(String, Option<String>)>,
    pub(super) at: usize,
    saved_runs: BTreeMap<String, Option<String>>,
    loads: u64,
}

pub(super) struct Tab {
    pub(super) browser: Browser,
    pub(super) lab: Lab,
    pub(super) settings: UrlSettings,
    history: History<Saved>,
    /// The address whose moment is shown once the script has run.
    wanted: Option<Address>,
    going_back: Option<usize>,
}

impl Tab {
    pub(super) fn open(library: &Library, address: &str) -> Self {
        Self::load(Browser {
            library: library.clone(),
            entries: vec![(address.to_owned(), None)],
            ..Browser::default()
        })
    }

    fn load(mut browser: Browser) -> Self {
        browser.loads += 1;
        let (address, entry) = browser.current();
        let settings = browser.settings(&address);
        let mut lab = Lab::open_in(
            browser.library.clone(),
            settings.scenario.as_deref(),
            settings.ui == Ui::Story,
        );
        let (history, effect) =
            History::start(address.clone(), entry, Embedding::default(), browser.loads);
        let saved = browser
            .saved_runs
            .get(&address.query().to_string())
            .cloned()
            .flatten();
        if let Some(saved) = &saved {
            lab.dispatch(Action::Restore(saved.clone()));
        }
        let mut tab = Self {
            browser,
            lab,
            settings,
            history,
            wanted: saved.is_none().then_some(address),
            going_back: None,
        };
        tab.perform(effect);
        if saved.is_some() {
            tab.tell(Event::Edited);
        }
        tab.report();
        tab
    }

    pub(super) fn address(&self) -> &str {
        &self.browser.entries[self.browser.at].0
    }

    /// Everything that an address should bring back.
    pub(super) fn screen(&self) -> String {
        let (lab, settings) = (&self.lab, &self.settings);
        let detour = (
            matches!(lab.activity(), Activity::Task(_)),
            self.history.overlay(),
        );
        format!(
            "{:?}",
            (
                lab.scenario(),
                lab.reached_chapter(),
                settings.ui,
                settings.lang,
                detour
            )
        )
    }

    pub(super) fn press(&mut self, action: Action) {
        self.tell(Event::Pressed);
        if matches!(action, Action::Open(_)) {
            self.wanted = None;
            self.tell(Event::BeginVisit(
                self.page(true).and_then(|page| page.saved),
            ));
        }
        self.lab.dispatch(action);
        self.report();
    }

    pub(super) fn show_view(&mut self, ui: Ui) {
        self.settings.ui = ui;
        self.lab.ask_questions(ui == Ui::Story);
    }

    pub(super) fn switch_language(&mut self) {
        self.settings.lang = self.settings.lang.other();
        self.tell(Event::Prefer(Key::Lang, self.settings.lang.tag()));
    }

    pub(super) fn type_fragment(&mut self, fragment: &str) {
        let query = self.address().split('#').next().unwrap_or_default();
        let entry = (format!("{query}#{fragment}"), None);
        self.browser.entries.truncate(self.browser.at + 1);
        self.browser.entries.push(entry);
        self.go(1);
    }

    /// A move of the reader's cancels one that the page has asked for.
    pub(super) fn go(&mut self, by: isize) {
        let to = self.browser.at.checked_add_signed(by);
        if let Some(to) = to.filter(|to| *to < self.browser.entries.len()) {
            (self.browser.at, self.going_back) = (to, None);
            let (address, entry) = self.browser.current();
            self.tell(Event::Moved {
                address,
                entry,
                page: self.page(true),
            });
            self.report();
        }
    }

    pub(super) fn reload(&mut self) {
        if self.history.is_settled() && self.lab.working().is_none() {
            let key = self.browser.current().0.query().to_string();
            self.browser.saved_runs.insert(key, self.lab.saved());
        }
        *self = Self::load(self.browser.clone());
    }

    pub(super) fn wait(&mut self) {
        while self.going_back.is_some() || self.lab.working().is_some() {
            if let Some(entries) = self.going_back {
                self.go(-(entries as isize));
            }
            while self.lab.work(u64::MAX) {}
            self.report();
        }
    }

    pub(super) fn report(&mut self) {
        if let Some(address) = self.wanted.take_if(|_| self.lab.working().is_none()) {
            if address.is_on(Key::Task) {
                self.show_view(Ui::Story);
                self.lab.go_to_task();
            } else if let Some(at) = address.at() {
                self.lab.leave_detours(0);
                self.lab.dispatch(Action::Go(at));
            }
        }
        let saves = self.history.is_page_behind() || self.lab.detour_depth() > 0;
        if self
            .page(saves)
            .is_some_and(|page| self.tell(Event::Shown(page)))
        {
            self.report();
        }
    }

    fn page(&self, saves: bool) -> Option<Report<Saved>> {
        let (lab, ui) = (&self.lab, self.settings.ui);
        let content = Content::scenario(lab.scenario()?, &self.browser.library.cards());
        lab.working().is_none().then(|| Report {
            viewed: Viewed {
                content,
                part: None,
                moment: Moment::of(lab),
                ui,
                options: LabOptions::of(lab),
            },
            depth: (ui == Ui::Story).then(|| lab.detour_depth()),
            saved: saves.then(|| (lab.saved_in_any_case(), ui)),
        })
    }

    /// Returns true if the event has made the page show something else.
    pub(super) fn tell(&mut self, event: Event<Saved>) -> bool {
        let effects = self.history.handle(event);
        let has_changed = effects
            .iter()
            .any(|effect| matches!(effect, Effect::Page(_)));
        for effect in effects {
            match effect {
                Effect::Browser(effect) => self.perform(effect),
                Effect::Page(PageEffect::Follow(address)) => self.wanted = Some(address),
                Effect::Page(PageEffect::Leave(depth, _)) => self.lab.leave_detours(depth),
                Effect::Page(PageEffect::Reopen(address)) => {
                    self.lab.leave_detours(0);
                    self.show_view(self.browser.settings(&address).ui);
                    self.lab.go_to_opening();
                    self.wanted = Some(address);
                }
                Effect::Page(PageEffect::Restore((run, ui), _)) => {
                    self.wanted = None;
                    self.show_view(ui);
                    self.lab.dispatch(Action::Restore(run));
                }
            }
        }
        has_changed
    }

    fn perform(&mut self, effect: BrowserEffect) {
        assert_eq!(
            self.going_back, None,
            "{effect:?} would hit an entry that is being left"
        );
        let Browser { entries, at, .. } = &mut self.browser;
        match effect {
            BrowserEffect::Push(entry) => {
                entries.truncate(*at + 1);
                entries.push((entries[*at].0.clone(), Some(entry.to_string())));
                *at += 1;
            }
            BrowserEffect::Replace(entry, address) => {
                entries[*at] = (address.to_string(), Some(entry.to_string()))
            }
            BrowserEffect::Back(count) => {
                assert!(
                    (1..=*at).contains(&count),
                    "going back by {count} leaves the site"
                );
                self.going_back = Some(count);
            }
            BrowserEffect::Reload => self.reload(),
        }
    }
}

impl Browser {
    fn current(&self) -> (Address, Option<Entry>) {
        let (address, state) = &self.entries[self.at];
        (Address::parse(address), state.as_deref().map(Entry::parse))
    }

    fn settings(&self, address: &Address) -> UrlSettings {
        UrlSettings::read(address, &self.library, &|_| None, Lang::En).0
    }
}
