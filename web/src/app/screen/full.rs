//! Lays out the full view. Its widescreen layout shows everything at once, and the narrower ones show one panel at a time.
//!
//! This file only arranges components. [`Looks`] holds which panel is shown, and `Lab` (the simulator's interface) supplies
//! the content of the panels.

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::navigation::Ui;
use zablab_lab::{Beside, Lab, Transport};
use zablab_view::frame::{EnsembleView, Frame, Zx};
use zablab_view::stage::StageLayout;
use zablab_view::{Lang, Target};

use super::RenderState;
use crate::app::looks::Looks;
use crate::base::lab_handle::LabHandle;
use crate::base::words::{self, Word};
use crate::sources::link;
use crate::stage::console::ConsolePanel;
use crate::stage::sandbox::{self, WriteForm};
use crate::stage::server_table::ServerTable;
use crate::views::help::hints::Hints;
use crate::views::inspect::{ContextMenu, InspectPanel};
use crate::views::invariants::invariants;
use crate::views::panels::{
    Actions, BreachCard, Events, FilesPanel, Highlights, Panel, ScriptBox, Tabs, TreePanel,
    VaultPanel, WritesPanel, caption, sentences,
};
use crate::views::story::{self, LessonCard};
use crate::views::transport::{ComparePanel, TransportBar, edits};
use crate::widgets::context::{Layout, PageContext};
use crate::widgets::live_region::LiveRegion;

/// In a window at least this many pixels high, the `Embed` layout also shows the event list below the caption.
const TALL: u32 = 640;

pub(in crate::app) struct FullView<'a> {
    pub(in crate::app) screen: &'a RenderState<'a>,
    pub(in crate::app) looks: &'a Looks,
    /// How often the keyboard shortcut for the "go to" field was pressed. The field opens when this count grows.
    pub(in crate::app) go_requests: u32,
}

impl FullView<'_> {
    pub(in crate::app) fn view(&self) -> Html {
        let RenderState {
            lab,
            frame,
            context,
            ..
        } = *self.screen;
        let body = match context.layout {
            Layout::Widescreen => self.widescreen(context, lab, frame),
            Layout::Embed | Layout::Phone => self.narrow(context, lab, frame),
        };
        let transport = lab.transport();
        let to_ask = self.screen.session.handle(Lab::version);
        html! {
            <div
                class={classes!("app", context.layout.class(), lab.is_asking().then_some("asking"))}
                ref={self.screen.session.root.clone()}
            >
                { self.header() }
                { body }
                { self.screen.notice() }
                <Hints />
                { self.screen.session.time.pane("menu", || html! { <ContextMenu lab={self.moment()} /> }) }
                if let Some(pair) = transport.compared {
                    <ComparePanel lab={to_ask.clone()} {pair} />
                }
                <LiveRegion
                    text={spoken(lab, frame, self.screen.context.lang)}
                    lang={self.screen.context.lang}
                    playing={lab.is_playing()}
                    turning={lab.is_turning_point()}
                />
                { self.screen.session.time.pane("transport", || self.transport(transport, to_ask, frame)) }
            </div>
        }
    }

    fn header(&self) -> Html {
        let context = self.screen.context;
        let middle = match context.layout {
            _ if context.ui == Ui::Min => self.heading(false),
            Layout::Widescreen => self.heading(false),
            Layout::Embed => self.heading(true),
            Layout::Phone => Html::default(),
        };
        let is_compact = context.layout != Layout::Widescreen;
        self.screen
            .header(self.screen.lab.title(), is_compact, middle)
    }

    /// The title and the guarantees. They are in the header, or below it on a phone.
    fn heading(&self, has_switch: bool) -> Html {
        let RenderState { lab, context, .. } = *self.screen;
        let title = lab.title().get(context.lang).to_owned();
        html! {
            <>
                <h1 class="run-title" title={title.clone()}>{ title }</h1>
                if has_switch {
                    { self.picture_switch() }
                }
                { invariants(context, &lab.invariants()) }
            </>
        }
    }

    /// The wide layout, which shows everything at once.
    fn widescreen(&self, context: &PageContext, lab: &Lab, frame: &Arc<Frame>) -> Html {
        let lang = context.lang;
        let ensemble = &frame.ensemble;
        let shown = self.looks.side_panel(lab);
        let beside = lab.beside();
        let room = match self.screen.session.shows_stage() {
            true => classes!("staged"),
            false => classes!(
                beside.is_some().then_some("paired"),
                (frame.servers.len() > 5).then_some("crowded")
            ),
        };
        // When two runs are compared, the invariants and panels describe the first run, so they are labelled with its name.
        let whose = beside.as_ref().map(|it| it.here.get(lang).to_owned());
        html! {
            <main class="main">
                <div class={classes!("leftcol", room)}>
                    <div class="lab">
                        <h2>{ Word::Ensemble.get(lang) }</h2>
                        { self.picture_switch() }
                        { about(lang, ensemble) }
                        if !self.screen.session.shows_stage() {
                            { self.screen.session.time.pane("actions", || html! {
                                <Actions lab={self.moment()} cut={!frame.cuts.is_empty()} />
                            }) }
                        } else if lab.is_sandbox() {
                            { sandbox::sizes(context, lab) }
                        }
                    </div>
                    { self.picture(lab, beside) }
                    { self.panel(Panel::Highlights, lab, frame) }
                    { self.panel(Panel::Events, lab, frame) }
                </div>
                <aside class="side">
                    { self.write_form() }
                    { self.caption(context, lab, frame) }
                    if let Some(name) = whose {
                        <h3 class="runname">{ name }</h3>
                    }
                    { self.breaches(lab, frame) }
                    <div
                        class="pane"
                    >
                        <Tabs {shown} on_show={&self.screen.callbacks.show} />
                        { self.panel(shown, lab, frame) }
                    </div>
                </aside>
            </main>
        }
    }

    fn picture_switch(&self) -> Html {
        let screen = self.screen;
        let shown = screen.session.shows_stage().then(|| screen.lab.layout());
        story::layout_switch::with_table(screen.context, shown, &screen.callbacks.picture)
    }

    /// The stage or the server table, whichever the reader has chosen.
    fn picture(&self, lab: &Lab, beside: Option<Beside>) -> Html {
        let lang = self.screen.context.lang;
        if !self.screen.session.shows_stage() {
            return runs(lab, self.screen.frame, lang, beside);
        }
        let stages = (self.screen.session.time.stages(), self.screen.hands(), true);
        story::pictures(
            lab,
            &self.screen.controls.story,
            beside.as_ref(),
            lang,
            stages,
        )
    }

    /// The form comes and goes with the power buttons, as in the story view.
    fn write_form(&self) -> Html {
        let RenderState {
            lab,
            session,
            controls,
            ..
        } = *self.screen;
        let may_write = session.shows_stage() && controls.story.plays && !lab.limits_actions();
        html! {
            if let Some(hands) = self.screen.hands().filter(|_| may_write) {
                <div class="write-controls">
                    <WriteForm lab={hands} is_sandbox={lab.is_sandbox()} />
                </div>
            }
        }
    }

    /// The narrow layout: the picture and one panel at a time.
    fn narrow(&self, context: &PageContext, lab: &Lab, frame: &Arc<Frame>) -> Html {
        let (shown, shows_stage) = (self.looks.panel(), self.screen.session.shows_stage());
        let inside = match shown {
            Panel::Caption => html! {
                <>
                    <div class="said">
                        <div>
                            { self.breaches(lab, frame) }
                            { self.caption(context, lab, frame) }
                        </div>
                        if shows_stage {
                            <div class="acts">
                                { self.write_form() }
                                { edits(context, &lab.transport()) }
                            </div>
                        } else {
                            <Actions
                                lab={self.moment()}
                                cut={!frame.cuts.is_empty()}
                                transport={lab.transport()}
                            />
                        }
                    </div>
                    if context.layout == Layout::Embed && self.screen.session.room.height >= TALL && lab.breaches().is_empty() {
                        { events(lab, frame) }
                    }
                </>
            },
            shown => self.panel(shown, lab, frame),
        };
        let class = classes!("estage", shows_stage.then_some("staged"));
        if context.ui == Ui::Min {
            return html! { <main {class}>{ self.picture(lab, None) }</main> };
        }
        // A frame is too low for two tables, but two stages fit side by side.
        let beside = (shows_stage || context.layout == Layout::Phone).then(|| lab.beside());
        html! {
            <main {class}>
                if context.layout == Layout::Phone {
                    <div class="lab">{ self.heading(true) }</div>
                }
                { self.picture(lab, beside.flatten()) }
                <section
                    class="epanel"
                >
                    <Tabs {shown} on_show={&self.screen.callbacks.show} />
                    { inside }
                </section>
            </main>
        }
    }

    /// The caption: a description of the current step, or the lesson's text.
    fn caption(&self, context: &PageContext, lab: &Lab, frame: &Frame) -> Html {
        let story = &self.screen.controls.story;
        let text = match story.lesson || lab.is_course_or_teachers() {
            true => {
                html! { <LessonCard controls={self.screen.controls.clone()} /> }
            }
            false => caption(context, lab, frame, story),
        };
        let text = html! { <>{ text }{ self.screen.names_note() }</> };
        match self.screen.session.shows_stage() {
            true => html! { <div data-kind="caption" data-id="move">{ text }</div> },
            false => text,
        }
    }

    /// The card that explains violated invariants, if there are any.
    fn breaches(&self, lab: &Lab, frame: &Frame) -> Html {
        let breaches = lab.breaches();
        if breaches.is_empty() {
            return Html::default();
        }
        self.screen.session.time.pane("breaches", || {
            html! {
                <BreachCard lab={self.moment()} breaches={breaches.to_vec()} step={frame.step} />
            }
        })
    }

    /// A handle to the simulator for use as a component's property. It changes whenever another position in the run is
    /// shown, which makes the component render again.
    fn moment(&self) -> LabHandle {
        self.screen.session.handle(Lab::shown)
    }

    /// Renders a panel, throttled during playback.
    fn panel(&self, panel: Panel, lab: &Lab, frame: &Frame) -> Html {
        let (id, _) = panel.names();
        self.screen
            .session
            .time
            .pane(id, || self.inside(panel, lab, frame))
    }

    /// The content of a panel. The znode tree and "Writes" panels query the simulator themselves, so they cost nothing
    /// while hidden.
    fn inside(&self, panel: Panel, lab: &Lab, frame: &Frame) -> Html {
        match panel {
            Panel::Caption | Panel::Disk => Html::default(),
            Panel::Events => events(lab, frame),
            Panel::Highlights => self.highlights(lab, frame),
            Panel::Script => {
                html! {
                    <ScriptBox
                        script={lab.script().to_string()}
                        line={lab.script_line()}
                        notice={lab.notice()}
                        lab={self.moment()}
                        on_link={self.screen.callbacks.link.clone()}
                    />
                }
            }
            Panel::Tree => {
                html! {
                    <TreePanel
                        lab={self.moment()}
                        last={self.looks.tree()}
                        rows={frame.servers.clone()}
                    />
                }
            }
            Panel::Ledger => html! { <WritesPanel lab={self.moment()} /> },
            Panel::Vault => {
                html! {
                    <VaultPanel
                        lab={self.moment()}
                        rows={frame.servers.clone()}
                        drill={lab.drill()}
                    />
                }
            }
            Panel::Console => {
                html! {
                    <ConsolePanel
                        lab={self.screen.session.handle(Lab::console_version)}
                        clients={frame.clients.clone()}
                    />
                }
            }
            Panel::Inspect => html! { <InspectPanel lab={self.moment()} step={frame.step} /> },
            Panel::Files => {
                html! {
                    <FilesPanel
                        lab={self.moment()}
                        view={lab.imported()}
                        step={frame.step}
                        on_pick={self.screen.callbacks.take.clone()}
                    />
                }
            }
        }
    }

    fn highlights(&self, lab: &Lab, frame: &Frame) -> Html {
        let judged = frame.verdict.as_ref().map(|verdict| verdict.zxid);
        let newest = frame.columns.shown.last().copied();
        html! {
            <Highlights
                lab={self.moment()}
                chosen={self.looks.highlight()}
                offers={judged.or(lens(frame)).or(newest)}
                shows_chart={lab.shot().is_some_and(|it| it.layout() == StageLayout::Messages)}
                on_choice={&self.screen.callbacks.highlight}
            />
        }
    }

    /// The playback controls, and the URL that appears on a printout.
    fn transport(&self, transport: Transport, to_ask: LabHandle<u64>, frame: &Frame) -> Html {
        let (lab, lang) = (self.screen.lab, self.screen.context.lang);
        let servers = frame.servers.last().map_or(0, |row| row.id.0);
        let sentence = sentences(&frame.caption, lang, 1);
        let address = link::printed(lab, self.screen.context.lesson.unit.as_ref(), lang);
        html! {
            <>
                <TransportBar
                    {transport}
                    lab={to_ask}
                    {sentence}
                    {servers}
                    summons={self.go_requests}
                    on_link={self.screen.callbacks.link.clone()}
                />
                <p class="printed" aria-hidden="true">{ address }</p>
            </>
        }
    }
}

/// The server table. When two runs are compared, a second table below it shows the same script under other rules. Actions
/// in the first table apply to both runs.
fn runs(lab: &Lab, frame: &Arc<Frame>, lang: Lang, beside: Option<Beside>) -> Html {
    let table = html! { <ServerTable frame={Arc::clone(frame)} spotlight={spotlight(lab)} /> };
    let Some(beside) = beside else {
        return table;
    };
    html! {
        <>
            <h3 class="runname">{ beside.here.get(lang) }</h3>
            { table }
            <div class="otherrun" inert=true data-kind="half" data-id="there">
                <h3 class="runname">{ beside.there.get(lang) }</h3>
                <ServerTable frame={beside.frame} />
            </div>
        </>
    }
}

/// The zxid of the write that is highlighted in the server table's logs, because it is not yet
/// known to be committed or lost.
fn lens(frame: &Frame) -> Option<Zx> {
    frame.columns.shown.get(frame.columns.lens?).copied()
}

/// The items, such as servers or log entries, that the current chapter highlights.
fn spotlight(lab: &Lab) -> Vec<Target> {
    let spotlight = lab
        .caption()
        .map(|story| story.spotlight)
        .unwrap_or_default();
    spotlight.into_iter().map(|(_, target)| target).collect()
}

/// The one-line description of the ensemble. Each comma-separated phrase is its own `<span>`, so that trailing phrases are
/// hidden as a whole if the line does not fit.
fn about(lang: Lang, ensemble: &EnsembleView) -> Html {
    let parts = words::about(lang, ensemble);
    let between = lang.pick(", ", "，");
    let part = |(at, part): (usize, &String)| {
        let before = if at > 0 { between } else { "" };
        html! { <span>{ before }{ part }</span> }
    };
    html! {
        <span class="sub parted" title={parts.join(between)}>
            { for parts.iter().enumerate().map(part) }
        </span>
    }
}

fn events(lab: &Lab, frame: &Frame) -> Html {
    html! {
        <Events
            page={lab.event_page()}
            filter={lab.event_filter()}
            step={frame.step}
            differs={lab.differs_from()}
        />
    }
}

/// The text that screen readers announce at the current step. Usually that is the lesson's text. For a scenario that is not a
/// lesson, it is the author's note, if there is one, followed by the generated caption.
fn spoken(lab: &Lab, frame: &Frame, lang: Lang) -> String {
    let lesson = lab.story_view();
    if lesson.lesson || lab.is_course_or_teachers() {
        return lesson.plain().get(lang).to_owned();
    }
    let authors = lab
        .caption()
        .map(|story| story.caption.get(lang).to_owned());
    let said = sentences(&frame.caption, lang, 3);
    authors
        .into_iter()
        .chain([said])
        .collect::<Vec<_>>()
        .join(" ")
}
