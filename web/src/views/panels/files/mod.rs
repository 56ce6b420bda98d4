//! The files panel: imports the disks of real servers and exports those of simulated ones.
//!
//! Files that are picked or dropped anywhere on the page are read as disks. The panel reports what recovery finds on each
//! disk, and can start a new ensemble from them. It exports the selected server's disk as an archive, or the whole run with
//! its disks.

mod words;

use std::sync::Arc;

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::{Action, ImportView, Lab, Profile, ServerId};
use zablab_view::import::{ImportVerdictView, ImportedDiskView};

use self::words::Word;
use super::piece::{line, piece, pressing};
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
    let plan = use_state(|| (Vec::new(), Vec::new()));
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
            { piece("h2", "", Word::Bring.get(context.lang).into()) }
            { line("shint", Word::How.get(context.lang)) }
            { piece("div", "frow", picks) }
            if let Some(view) = &props.view {
                { brought(&context, view, &plan) }
            }
            { taken(&context, props, &durable) }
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

/// The user's assignment of imported disks to servers. The first list holds the index of the disk chosen for each server.
/// The second holds the names of all disks at the time of that choice, so that the choice is discarded after a new import.
type DiskAssignment = UseStateHandle<(Vec<Option<usize>>, Vec<String>)>;

/// The imported disks, and the controls that start an ensemble from them.
fn brought(context: &PageContext, view: &Arc<ImportView>, plan: &DiskAssignment) -> Html {
    let names: Vec<String> = view.disks.iter().map(|disk| disk.name.clone()).collect();
    let chosen = match plan.1 == names {
        true => plan.0.clone(),
        false => view.plan.clone(),
    };
    let releases = Profile::ALL.map(|p| (p.name().to_owned(), p.name().to_owned()));
    let judge = context.pick(|name| {
        let profile = Profile::ALL.into_iter().find(|p| p.name() == name);
        profile.map(Action::Judge)
    });
    let choose = |server: usize| {
        callback!([plan, chosen, names], move |choice: String| {
            let mut chosen = chosen.clone();
            chosen[server] = choice.parse().ok();
            plan.set((chosen, names.clone()));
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
        piece("span", "fuse", html! { <>{ name }{ picker }</> })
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
    let away = context.ask(Action::CloseImport);
    let away = button(
        Word::Away.get(context.lang),
        away,
        false,
        ["import", "close"],
    );
    let head = html! { <>{ piece("span", "svcmp", judged) }{ away }</> };
    let cards = (view.disks.iter()).map(|disk| card(context, disk, view.disks.len() == 1));
    let start = context.ask(Action::UseDisks(chosen.clone()));
    html! {
        <>
            { piece("div", "frow", head) }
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

/// The card of one imported disk: whether a server could start from it, the recovery report, and the disk's files. `alone`
/// is true if no other disk was imported.
fn card(context: &PageContext, disk: &ImportedDiskView, alone: bool) -> Html {
    let lang = context.lang;
    let bytes = disk.files.iter().map(|file| file.len).sum();
    let verdict = disk.verdict.as_ref();
    let class = verdict.map_or("", |it| {
        if it.starts && !it.must_not_start {
            "ok"
        } else {
            "bad"
        }
    });
    let rows = disk.files.iter().map(|file| {
        let cells = html! {
            <>
                { piece("td", "mono", file.name.clone().into()) }
                { piece("td", "n", words::size(file.len).into()) }
                { piece("td", "n", file.data_end.to_string().into()) }
            </>
        };
        piece("tr", "", cells)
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
            { piece("h3", "mono", disk.name.clone().into()) }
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
        piece("li", class, line.text.get(lang).into())
    });
    html! {
        <>
            { line("fverdict", verdict.text.get(lang).to_owned()) }
            { line("znote", words::facts(lang, disk, verdict)) }
            if let Some(why) = &verdict.epochs_refused {
                { line("znote odd", words::epochs_refused(lang, why.get(lang))) }
            }
            if let Some(next) = &verdict.next {
                { line("znote", words::next(lang, next.get(lang))) }
            }
            { folded(open, Word::Report.get(lang).to_owned(), piece("ol", "freport", report.collect())) }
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
fn taken(context: &PageContext, props: &Props, durable: &UseStateHandle<bool>) -> Html {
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
            { piece("h2", "", words::disk_of(lang, server, props.step).into()) }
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
            { piece("div", "frow", buttons) }
            if lab.ask(Lab::has_disks) {
                { line("znote", Word::RunHow.get(lang)) }
            }
        </>
    };
    piece("div", "fout", inside)
}
