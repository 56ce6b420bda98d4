//! Replays a student's actions in a separate instance of the simulator, so that the lesson behind the grading table is
//! not changed.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::homework::AttemptReplay;
use zablab_lab::{Action, Direction, Lab, Library};
use zablab_view::Lang;

use super::words::Word;
use crate::stage::{StageComponent, Stages};
use crate::widgets::icon::Icon;
use crate::widgets::motion::{AnimationClock, NextTick, is_still};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) replay: AttemptReplay,
    /// The replay plays from the start whenever this counter changes. Until then the player shows the end of the replay.
    pub(super) calls: u32,
    pub(super) lang: Lang,
}

pub(super) struct AttemptPlayer {
    lab: Rc<RefCell<Lab>>,
    stages: Stages,
    clock: AnimationClock,
    root: NodeRef,
}

impl Component for AttemptPlayer {
    /// An action for the simulator, or `None` to report that playback has advanced.
    type Message = Option<Action>;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let lab = Rc::new(RefCell::new(lab_of(ctx.props())));
        let (stages, link) = (Stages::default(), ctx.link().clone());
        let (passing, planning, following) = (Rc::clone(&lab), Rc::clone(&lab), stages.clone());
        let pass = move |passed_us| {
            let mut lab = passing.borrow_mut();
            let before = lab.version();
            lab.advance(passed_us);
            match lab.version() == before {
                true => following.follow(&lab),
                false => link.send_message(None),
            }
        };
        let next = move || {
            planning
                .borrow()
                .wait_us()
                .map_or(NextTick::Rest, NextTick::After)
        };
        Self {
            lab,
            stages,
            clock: AnimationClock::new(pass, next),
            root: NodeRef::default(),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let props = ctx.props();
        if props.replay != old.replay {
            self.clock.rest();
            self.lab.replace(lab_of(props));
        }
        if props.calls != old.calls {
            self.act(Action::Again { watch: true });
            // In a narrow window the player is below the table, so scroll to it.
            if let Some(root) = self.root.cast::<Element>() {
                root.scroll_into_view_with_bool(false);
            }
        }
        true
    }

    fn update(&mut self, _: &Context<Self>, action: Option<Action>) -> bool {
        action.into_iter().for_each(|it| self.act(it));
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (lab, lang) = (self.lab.borrow(), ctx.props().lang);
        self.stages.prepare(&lab, is_still());
        let (Some(shot), Some(task)) = (lab.shot(), lab.task()) else {
            return Html::default();
        };
        let key = |id: &'static str, icon: Icon, word: Word, action: Action, is_off: bool| {
            html! {
                <button
                    type="button"
                    class="tool"
                    onclick={ctx.link().callback(move |_| (!is_off).then(|| action.clone()))}
                    aria-disabled={is_off.then_some("true")}
                    title={word.get(lang)}
                    data-kind="replay"
                    data-id={id}
                >
                    { icon.html() }
                    <span class="sr">{ word.get(lang) }</span>
                </button>
            }
        };
        let step = |direction| Action::Move {
            direction,
            watch: !is_still(),
        };
        let is_over = task.is_solved || task.is_quiet;
        let (icon, word, action) = match lab.is_playing() {
            true => (Icon::Stop, Word::Pause, Action::Pause),
            false if is_over => (Icon::Play, Word::Play, Action::Again { watch: true }),
            false => (Icon::Play, Word::Play, Action::Play),
        };
        let line = shot.line.get(lang).to_owned();
        let label = if line.is_empty() {
            task.title.get(lang)
        } else {
            &line
        }
        .to_owned();
        html! {
            <div ref={&self.root}>
                <div class="pictures">
                    <StageComponent {shot} {label} {lang} stages={self.stages.clone()} />
                </div>
                <div class="replay-keys">
                    { key("back", Icon::StepBack, Word::MoveBack, step(Direction::Back), task.is_at_start) }
                    { key("play", icon, word, action, false) }
                    { key("next", Icon::StepForward, Word::MoveForward, step(Direction::Forward), is_over) }
                    <p data-kind="replay" data-id="line">{ line }</p>
                </div>
                <ol class="replay-actions">
                    { for task.actions.iter().map(|it| html! { <li>{ it.label.get(lang) }</li> }) }
                </ol>
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.stages.rendered(&self.lab.borrow());
    }

    fn destroy(&mut self, _: &Context<Self>) {
        self.clock.rest();
    }
}

/// Opens the replay in a new simulator. Any submission that could be graded can also be opened, so the fallback (an empty
/// simulator, which renders nothing) should not be needed.
fn lab_of(props: &Props) -> Lab {
    props
        .replay
        .lab()
        .unwrap_or_else(|| Lab::open_in(Library::default(), None, true))
}

impl AttemptPlayer {
    fn act(&self, action: Action) {
        self.clock.catch_up();
        let mut lab = self.lab.borrow_mut();
        lab.dispatch(action);
        while lab.work(u64::MAX) {}
        match lab.is_playing() {
            true => self.clock.start(),
            false => self.clock.rest(),
        }
    }
}
