//! The files panel: imports the disks of real servers and exports those of simulated ones.
//!
//! Files that are picked or dropped anywhere on the page are read as disks. The panel reports what recovery finds on each
//! disk, and can start a new ensemble from them. It exports the selected server's disk as an archive, or the whole run with
//! its disks.

mod sheet;
mod words;

use std::sync::Arc;

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::{Action, ImportView, Lab, Profile, ServerId};
use zablab_view::Lang;
use zablab_view::import::{ImportVerdictView, ImportedDiskView};

pub(crate) use self::sheet::DiskSheet;
use self::words::Word;
use super::markup::{element, line, pressing};
use crate::base::lab_handle::LabHandle;
use crate::browser::download;
use crate::sources::upload::Picked;
use crate::widgets::context::{PageContext, toggle, use_page_context};
use crate::widgets::picker::Picker;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view: Option<Arc<ImportView>>,
    pub(crate) step: u64,
    pub(crate) on_pick: Callback<Picked>,
}

#[component]
pub(crate) fn FilesPanel(props: &Props) -> Html {
    let context = use_page_context();
    let fields = [use_node_ref(), use_node_ref()];
    let durable = use_state(|| false);
    let assignment = use_state(Assignment::default);
    let disks = props.view.iter().flat_map(|view| &view.disks);
    use_effect_with(Vec::from_iter(disks.map(|it| it.name.clone())), |_| {
        // In a small window, the first verdict lies below the panel's edge.
        if let Ok(Some(card)) = gloo_utils::document().query_selector("[data-kind=brought]") {
            card.scroll_into_view();
        }
    });
    let [files, directory] = &fields;
    let picks = html! {
        <>
            { pick(&context, props, files, Word::PickFiles, false) }
            { pick(&context, props, directory, Word::PickDirectory, true) }
        </>
    };
    html! {
        <section
            class="files svscroll"
            aria-label={context.word(crate::base::words::Word::Files)}
            data-kind="panel"
            data-id="files"
        >
            { element("h2", "", Word::RealDisks.get(context.lang).into()) }
            { line("shint", Word::How.get(context.lang)) }
            { element("div", "frow", picks) }
            if let Some(view) = &props.view {
                { import_section(&context, view, &assignment) }
            }
            { export_section(&context, props, &durable) }
        </section>
    }
}

/// A button that asks for files, or for a directory.
fn pick(
    context: &PageContext,
    props: &Props,
    field: &NodeRef,
    word: Word,
    directory: bool,
) -> Html {
    let id = if directory { "directory" } else { "files" };
    let onchange = props.on_pick.reform(|event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let picked = Picked::listed(field.files().as_ref());
        // Clear the field, so that the same files can be picked again.
        field.set_value("");
        picked
    });
    html! {
        <>
            <input
                ref={field}
                class="hide"
                type="file"
                multiple=true
                webkitdirectory={directory}
                {onchange}
                aria-label={word.get(context.lang)}
                tabindex="-1"
                data-kind="field"
                data-id={id}
            />
            { button(word.get(context.lang), pressing(field), false, ["pick", id]) }
        </>
    }
}

fn button(
    text: &'static str,
    onclick: Callback<MouseEvent>,
    disabled: bool,
    [kind, id]: [&'static str; 2],
) -> Html {
    let class = classes!("btn", (id == "use").then_some("primary"));
    html! {
        <button type="button" {class} {onclick} {disabled} data-kind={kind} data-id={id}>
            { text }
        </button>
    }
}

/// The user's assignment of imported disks to servers.
#[derive(Default)]
struct Assignment {
    /// For each server, the index of its disk.
    disks: Vec<Option<usize>>,
    /// The names of all disks at the time of the choice, so that a new import discards it.
    among: Vec<String>,
}

/// The imported disks, and the controls that start an ensemble from them.
fn import_section(
    context: &PageContext,
    view: &Arc<ImportView>,
    assignment: &UseStateHandle<Assignment>,
) -> Html {
    let names: Vec<String> = view.disks.iter().map(|disk| disk.name.clone()).collect();
    let chosen = match assignment.among == names {
        true => assignment.disks.clone(),
        false => view.plan.clone(),
    };
    let releases = Profile::ALL.map(|p| (p.name().to_owned(), p.name().to_owned()));
    let judge = context.pick(|name| {
        let profile = Profile::ALL.into_iter().find(|p| p.name() == name);
        profile.map(Action::Judge)
    });
    let choose = |server: usize| {
        callback!([assignment, chosen, names], move |choice: String| {
            let (mut disks, among) = (chosen.clone(), names.clone());
            disks[server] = choice.parse().ok();
            assignment.set(Assignment { disks, among });
        })
    };
    let choices = words::choices(context.lang, view);
    let said = words::meaning(&chosen);
    let nobody = said == [Word::NoDisk];
    let server = |(at, disk): (usize, &Option<usize>)| {
        let value = disk.map_or_else(String::new, |disk| disk.to_string());
        let picker = html! {
            <Picker
                label={words::disk_for(context.lang, at + 1)}
                class="cmp"
                kind={format!("disk-{}", at + 1)}
                options={choices.clone()}
                {value}
                on_pick={choose(at)}
            />
        };
        let name = ServerId(at as u8 + 1).to_string();
        element("span", "fuse", html! { <>{ name }{ picker }</> })
    };
    let judged = Word::JudgedAs.get(context.lang);
    let judged = html! {
        <>
            { judged }
            <Picker
                label={judged}
                class="cmp"
                kind="profile"
                options={releases.to_vec()}
                value={view.profile.name()}
                on_pick={judge}
            />
        </>
    };
    let close = context.ask(Action::CloseImport);
    let close = button(
        Word::CloseImport.get(context.lang),
        close,
        false,
        ["import", "close"],
    );
    let head = html! { <>{ element("span", "svcmp", judged) }{ close }</> };
    let cards = (0..view.disks.len()).map(|at| card(context, view, at));
    let start = context.ask(Action::UseDisks(chosen.clone()));
    html! {
        <>
            { element("div", "frow", head) }
            { for cards }
            { for view.notes.iter().map(|note| line("znote", note.get(context.lang).to_owned())) }
            <div class="fplan" role="group" aria-label={Word::Use.get(context.lang)}>
                { for chosen.iter().enumerate().map(server) }
                { for said.iter().map(|word| line("znote", word.get(context.lang))) }
                { button(Word::Use.get(context.lang), start, nobody, ["import", "use"]) }
            </div>
        </>
    }
}

/// The card of one imported disk: whether a server could start from it, the recovery report, and
/// the disk's files.
fn card(context: &PageContext, view: &ImportView, at: usize) -> Html {
    let (lang, disk, alone) = (context.lang, &view.disks[at], view.disks.len() == 1);
    let bytes = disk.files.iter().map(|file| file.len).sum();
    let verdict = disk.verdict.as_ref();
    let class = verdict.map_or("", state);
    let rows = disk.files.iter().map(|file| {
        let cells = html! {
            <>
                { element("td", "mono", file.name.clone().into()) }
                { element("td", "n", words::size(file.len).into()) }
                { element("td", "n", file.data_end.to_string().into()) }
            </>
        };
        element("tr", "", cells)
    });
    let heads = [Word::File, Word::Length, Word::DataEnds];
    let heads = heads.map(|word| html! { <th scope="col">{ word.get(lang) }</th> });
    let table = html! {
        <table class="ffiles">
            <thead>
                <tr>{ for heads }</tr>
            </thead>
            <tbody>{ for rows }</tbody>
        </table>
    };
    let count = words::files(lang, disk.files.len(), &words::size(bytes));
    html! {
        <article
            class={classes!("fdisk", class)}
            data-kind="brought"
            data-id={disk.name.clone()}
            data-state={class}
        >
            { element("h3", "mono", disk.name.clone().into()) }
            <button
                type="button"
                class="btn"
                onclick={context.ask(Action::OpenDisk(Some(at)))}
                data-kind="open-disk"
                data-id={at.to_string()}
            >
                { Word::Open.get(lang) }
            </button>
            if let Some(verdict) = verdict {
                { findings(context, disk, verdict, alone) }
            }
            { folded(false, count, table) }
        </article>
    }
}

/// The result of recovering a disk, and the report that explains it.
fn findings(
    context: &PageContext,
    disk: &ImportedDiskView,
    verdict: &ImportVerdictView,
    alone: bool,
) -> Html {
    let lang = context.lang;
    // Expand the report if it is the only one or contains something unusual.
    let open = alone || verdict.report.iter().any(|line| line.unusual);
    let report = verdict.report.iter().map(|line| {
        let class = if line.unusual { "odd" } else { "" };
        element("li", class, line.text.get(lang).into())
    });
    let report = element("ol", "freport", report.collect());
    html! {
        <>
            { verdict_line(lang, verdict) }
            { line("znote", words::facts(lang, disk, verdict)) }
            { warnings(lang, verdict) }
            { folded(open, Word::Report.get(lang).to_owned(), report) }
        </>
    }
}

const fn state(verdict: &ImportVerdictView) -> &'static str {
    match verdict.starts && !verdict.must_not_start {
        true => "ok",
        false => "bad",
    }
}

fn verdict_line(lang: Lang, verdict: &ImportVerdictView) -> Html {
    line("fverdict", verdict.text.get(lang).to_owned())
}

/// What keeps the server out of an ensemble, and what the operator should do.
fn warnings(lang: Lang, verdict: &ImportVerdictView) -> Html {
    html! {
        <>
            if let Some(why) = &verdict.epochs_refused {
                { line("znote odd", words::epochs_refused(lang, why.get(lang))) }
            }
            if let Some(next) = &verdict.next {
                { line("znote", words::next(lang, next.get(lang))) }
            }
        </>
    }
}

fn folded(open: bool, summary: String, inside: Html) -> Html {
    html! {
        <details {open}>
            <summary>{ summary }</summary>
            { inside }
        </details>
    }
}

/// The section that exports the disk of the selected server.
fn export_section(context: &PageContext, props: &Props, durable: &UseStateHandle<bool>) -> Html {
    let (lang, server, lab) = (context.lang, context.selected, &props.lab);
    let disk = callback!([lab, durable], move |_| {
        if let Some(download) = lab.ask(|lab| lab.download_disk(server, *durable)) {
            download::offer(download, lang);
        }
    });
    let run = callback!([lab], move |_| download::offer(
        lab.ask(Lab::download_run),
        lang
    ));
    let files = lab.ask(|lab| lab.disk_files(server));
    let kept = files.iter().map(|file| match **durable {
        true => file.durable_end.unwrap_or(0),
        false => file.data_end,
    });
    let count = words::files(lang, files.len(), &words::size(kept.sum()));
    let buttons = html! {
        <>
            { button(Word::Download.get(lang), disk, false, ["download", "disk"]) }
            { button(Word::DownloadRun.get(lang), run, false, ["download", "run"]) }
        </>
    };
    let inside = html! {
        <>
            { element("h2", "", words::disk_of(lang, server, props.step).into()) }
            { line("znote", format!("{count}. {}", Word::OutHow.get(lang))) }
            <label class="fcheck">
                <input
                    type="checkbox"
                    checked={**durable}
                    onchange={toggle(durable)}
                    data-kind="download"
                    data-id="durable"
                />
                { Word::DurableOnly.get(lang) }
            </label>
            { element("div", "frow", buttons) }
            if lab.ask(Lab::has_disks) {
                { line("znote", Word::RunHow.get(lang)) }
            }
        </>
    };
    element("div", "fout", inside)
}
