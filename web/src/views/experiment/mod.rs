//! An experiment: as a page of its own, or in place of a chapter's stage.

mod plot;
mod words;

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::Action;
use zablab_lab::lesson::Node;
use zablab_lab::map::{MapAction, ShownExperiment};
use zablab_view::experiment::RUNS;
use zablab_view::{Lang, Text};

use self::plot::{PlotBox, Props};
use self::words::Word;
use crate::browser::{host, styles};
use crate::views::map::words as map_words;
use crate::views::story::{formatted, open_whole};
use crate::widgets::context::{PageContext, set_to};
use crate::widgets::icon::Icon;
use crate::widgets::sheet::{Sheet, use_sheet};

pub(crate) struct ExperimentScreen<'a> {
    pub(crate) context: &'a PageContext,
    pub(crate) experiment: &'a Arc<ShownExperiment>,
}

impl ExperimentScreen<'_> {
    /// Everything below the top bar. In a frame, `whole` is the address of the whole page. `views`
    /// are the buttons that lead to other views.
    pub(crate) fn page(&self, whole: Option<&str>, views: Html) -> Html {
        let lang = self.context.lang;
        html! {
            <main
                class="experiment experiment-page"
                data-kind="experiment"
                data-id="page"
                data-state={self.state()}
            >
                <div class="experiment-title">
                    <h1 class="story-title">{ self.experiment.results.title.get(lang) }</h1>
                    { open_whole(lang, whole) }
                </div>
                { self.body(views) }
            </main>
        }
    }

    pub(crate) fn in_chapter(&self) -> Html {
        let lang = self.context.lang;
        html! {
            <div
                class="pictures experiment experiment-chapter"
                data-kind="experiment"
                data-id="chapter"
                data-state={self.state()}
            >
                <h2 class="experiment-title">
                    <b>{ Word::Experiment.get(lang) }{ " · " }</b>
                    <span lang={self.context.lesson.lang_tag(lang)}>
                        { self.experiment.results.title.get(lang) }
                    </span>
                </h2>
                { self.body(Html::default()) }
            </div>
        }
    }

    fn state(&self) -> &'static str {
        match self.experiment.is_busy {
            true => "running",
            false => "complete",
        }
    }

    fn body(&self, views: Html) -> Html {
        styles::load_once(
            "experiment",
            include_str!("../../../../static/styles/features/experiment.css"),
        );
        let (context, shown, lang) = (self.context, self.experiment, self.context.lang);
        let (results, sentence) = (&shown.results, shown.sentence());
        let count = match (shown.is_busy, results.planned_runs()) {
            (true, all) => map_words::tried(lang, results.rounds() * results.values.len(), all),
            (false, all) => words::count(lang, all),
        };
        let watch = MapAction::Watch {
            watch: !context.still,
        };
        html! {
            <>
                <PlotBox context={context.clone()} experiment={Arc::clone(shown)} />
                <div
                    class="experiment-said"
                    aria-live="polite"
                    aria-busy={shown.is_busy.to_string()}
                    data-kind="caption"
                    data-id="experiment"
                >
                    <p>
                        <span class="sr">{ words::run(lang, shown.state.run + 1, RUNS) }</span>
                        <b>{ sentence.head.get(lang) }</b>
                        { lang.pick(" ", "") }
                        { formatted(&Node::with_servers(sentence.text.get(lang))) }
                    </p>
                    <small>{ shown.remarks().get(lang) }</small>
                </div>
                if !context.lesson.is_locked {
                    <button
                        type="button"
                        class="btn experiment-watch"
                        onclick={context.ask(Action::Map(watch))}
                        data-short={Word::Watch.get(lang)}
                        data-kind="experiment"
                        data-id="watch"
                    >
                        <span>{ map_words::Word::Watch.get(lang) }</span>
                        { Icon::Next.html() }
                    </button>
                }
                <div class="experiment-tools">
                    <span data-kind="experiment" data-id="count">{ count }</span>
                    <Sheets context={context.clone()} experiment={Arc::clone(shown)} />
                    { views }
                </div>
            </>
        }
    }
}

/// The links that open the table and the script.
#[component]
fn Sheets(props: &Props) -> Html {
    let (shown, lang) = (&props.experiment, props.context.lang);
    let calls = [use_state(|| 0_u32), use_state(|| 0_u32)];
    let nodes = [use_sheet(*calls[0]), use_sheet(*calls[1])];
    let script = [Node::CodeBlock(shown.script.to_string())];
    let sheet = |index: usize, id: &'static str, word: Word, content: Html| {
        html! {
            <>
                <button
                    type="button"
                    class="link"
                    onclick={set_to(&calls[index], *calls[index] + 1)}
                    aria-haspopup="dialog"
                    data-kind="experiment"
                    data-id={id}
                >
                    { word.get(lang) }
                </button>
                <Sheet node={nodes[index].clone()} {id} title={word.get(lang)}>
                    <div class="experiment-sheet formatted" tabindex="0">{ content }</div>
                </Sheet>
            </>
        }
    };
    html! {
        <>
            { sheet(0, "table", Word::Table, table(lang, shown)) }
            // The host of a code block shows the script itself.
            if !host::is_code_block() {
                { sheet(1, "script", Word::Script, formatted(&script)) }
            }
        </>
    }
}

fn table(lang: Lang, shown: &ShownExperiment) -> Html {
    let cells = |row: &Vec<Text>| Vec::from_iter(row.iter().map(|it| it.get(lang).to_owned()));
    let mut rows = Vec::from_iter(shown.table().iter().map(cells));
    let head = rows.remove(0);
    html! {
        <>
            { crate::stage::table("experiment-table", &zablab_view::stage::Table { head, rows }) }
            <p>{ shown.remarks().get(lang) }</p>
        </>
    }
}
