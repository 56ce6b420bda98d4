//! The restore wizard: the user chooses a method, tries it on copies of the current state, and only then applies it.
//!
//! All results come from a *drill*, in which the simulator really runs the restore on those copies. Nothing is
//! estimated here.

use std::collections::BTreeMap;

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::drill::{DrillView, Plan, TreeChange, TrialOutcome, Variation};
use zablab_lab::risk::Risk;
use zablab_lab::{Action, Gather, Lab, ServerId};
use zablab_view::frame::{ServerRow, Zx};
use zablab_view::vault::VerdictView;

use super::item::badge;
use super::vault_words::Word;
use super::{sign, vault_words as words};
use crate::base::lab_handle::LabHandle;
use crate::browser::focus::focus_on;
use crate::views::panels::chosen::{Chosen, use_chosen};
use crate::views::panels::markup::{bring_into_view, element, line, span};
use crate::views::panels::tree_difference::table;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::picker::Picker;

/// The maximum number of restore points that are offered.
const POINTS: usize = 40;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) backup: AttrValue,
    /// What the lesson calls the backup.
    pub(super) name: AttrValue,
    /// The last transaction in the backup.
    pub(super) to: Zx,
    /// The result of verifying the backup.
    pub(super) verdict: Option<VerdictView>,
    /// All complete backups, each as its id and its label.
    pub(super) whole: Vec<(String, String)>,
    pub(super) rows: Vec<ServerRow>,
    pub(super) drill: Option<DrillView>,
    pub(super) on_back: Callback<MouseEvent>,
}

/// The restore method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RestoreMethod {
    Joint,
    Files,
    Resync,
}

#[derive(Clone, Debug, PartialEq)]
struct RestoreChoice {
    way: RestoreMethod,
    /// The target servers and, when files are copied, the backup for each.
    to: BTreeMap<ServerId, String>,
    all_stop: bool,
    /// The last transaction to restore, or `None` for the end of the backup.
    until: Option<Zx>,
}

impl RestoreChoice {
    fn plan(&self, backup: &str) -> Option<Plan> {
        match self.way {
            RestoreMethod::Joint => Some(Plan::Joint {
                backup: backup.to_owned(),
                until: self.until,
            }),
            RestoreMethod::Files if self.to.is_empty() => None,
            RestoreMethod::Files => Some(Plan::Files {
                to: self.to.clone(),
                all_stop: self.all_stop,
            }),
            RestoreMethod::Resync => self.to.keys().next().copied().map(Plan::Resync),
        }
    }
}

#[component]
pub(super) fn Wizard(props: &Props) -> Html {
    let context = use_page_context();
    let everybody = props.rows.iter().map(|row| row.id);
    let at_first = use_mut_ref(|| RestoreChoice {
        way: RestoreMethod::Joint,
        to: everybody.map(|id| (id, props.backup.to_string())).gather(),
        all_stop: true,
        until: None,
    });
    let choice = use_chosen(at_first);
    let range = props.verdict.as_ref().map(|verdict| verdict.range);
    let asked = (props.lab.clone(), props.to, range);
    let points = use_memo(asked, |(lab, to, range)| match *range {
        None => points(lab, None, *to),
        Some(Some((first, last))) => points(lab, Some(first), last),
        Some(None) => Vec::new(),
    });
    // Move the focus into the wizard when it opens.
    use_effect_with((), |()| focus_on("[data-kind=wizard][data-id=back]"));
    let plan = choice.plan(&props.backup);
    let risks = use_memo((props.lab.clone(), plan.clone()), |(lab, plan)| {
        plan.as_ref()
            .map(|plan| lab.ask_mut(|lab| lab.risks(plan)))
            .unwrap_or_default()
    });
    let voters = props.rows.iter().filter(|row| row.counts).count();
    let means = match &plan {
        Some(plan) => words::meaning(plan, voters),
        None => Word::Nobody,
    };
    let drill = props.drill.as_ref();
    let shown = drill.filter(|drill| plan.as_ref() == Some(&drill.plan));
    let runs = shown.is_some_and(DrillView::runs);
    let tried = use_node_ref();
    let any = shown.is_some_and(|drill| !drill.done.is_empty() || drill.refused.is_some());
    // Scroll to the trial results, which would be out of sight in a short window.
    use_effect_with((tried.clone(), any), |(tried, any)| {
        let found = tried.cast::<Element>().filter(|_| *any);
        let first = found.and_then(|all| all.query_selector(".trial, .warn").ok()?);
        if let Some(first) = first {
            bring_into_view(&first);
        }
    });
    let go = plan.clone().map(|plan| context.ask(Action::Drill(plan)));
    let title = html! {
        <>
            { Word::Restore.get(context.lang) }
            { " " }
            <span class="vb">{ &props.name }</span>
        </>
    };
    html! {
        <div class="wiz" data-kind="wizard" data-id={props.backup.clone()}>
            <div class="svbar">
                { element("h2", "", title) }
                <button
                    type="button"
                    class="btn quiet"
                    onclick={props.on_back.clone()}
                    data-kind="wizard"
                    data-id="back"
                >
                    { Word::Back.get(context.lang) }
                </button>
            </div>
            <div class="svscroll">
                { props.verdict.as_ref().map(|verdict| badge(&context, verdict)).unwrap_or_default() }
                { line("shint", Word::RestoreHow.get(context.lang)) }
                <fieldset class="ways">
                    <legend class="sr">{ Word::Way.get(context.lang) }</legend>
                    { way(&context, &choice, RestoreMethod::Joint) }
                    if choice.way == RestoreMethod::Joint {
                        { until(&context, props, &choice, &points) }
                    }
                    { way(&context, &choice, RestoreMethod::Files) }
                    if choice.way == RestoreMethod::Files {
                        { servers(&context, props, &choice) }
                        if props.whole.len() > 1 {
                            { backups(&context, props, &choice) }
                        }
                        { stop_all(&context, &choice) }
                    }
                    { way(&context, &choice, RestoreMethod::Resync) }
                    if choice.way == RestoreMethod::Resync {
                        { servers(&context, props, &choice) }
                    }
                </fieldset>
                <div class="wacts">
                    <button
                        type="button"
                        class="btn primary"
                        disabled={go.is_none()}
                        aria-disabled={runs.then_some("true")}
                        onclick={go.filter(|_| !runs).unwrap_or_default()}
                        data-kind="wizard"
                        data-id="try"
                    >
                        { Word::Try.get(context.lang) }
                    </button>
                    if let Some(drill) = shown.filter(|drill| drill.runs()) {
                        <progress
                            value={drill.done.len().to_string()}
                            max={drill.all.to_string()}
                            aria-label={Word::Try.get(context.lang)}
                        />
                        { span("", words::trial(context.lang, drill.done.len(), drill.all)) }
                    }
                </div>
                <details
                    class="wrisk"
                    open={shown.is_none()}
                    data-kind="risks"
                    data-id={risks.len().to_string()}
                >
                    <summary>{ Word::Risks.get(context.lang) }</summary>
                    { dangers(&context, &risks) }
                    { line("wmeans", means.get(context.lang)) }
                </details>
                <div ref={tried}>
                    { shown.map(|drill| results(&context, drill)).unwrap_or_default() }
                </div>
            </div>
        </div>
    }
}

/// Lists the risks of running the restore plan at this moment, for servers, zxids and clients.
fn dangers(context: &PageContext, risks: &[Risk]) -> Html {
    let item = |risk: &Risk| {
        html! {
            <li data-kind="risk" data-id={risk.kind}>
                { sign(false) }
                { span("", risk.text.get(context.lang).to_owned()) }
            </li>
        }
    };
    match risks {
        [] => line("shint", Word::NoRisk.get(context.lang)),
        some => html! { <ul class="wrisks">{ for some.iter().map(item) }</ul> },
    }
}

fn way(context: &PageContext, choice: &Chosen<RestoreChoice>, way: RestoreMethod) -> Html {
    let (id, name) = way.names();
    let onchange = choice.changing(move |choice, _: Event| {
        choice.way = way;
        if way == RestoreMethod::Resync {
            choice.to = choice.to.pop_first().into_iter().gather();
        }
    });
    html! {
        <label class="way">
            <input
                type="radio"
                name="way"
                checked={choice.way == way}
                {onchange}
                data-kind="way"
                data-id={id}
            />
            { name.get(context.lang) }
        </label>
    }
}

/// The possible restore points: the confirmed writes in the backup, newest first.
fn points(lab: &LabHandle, from: Option<Zx>, to: Zx) -> Vec<(Zx, String)> {
    let rows = lab.ask_mut(Lab::ledger).rows;
    let told = rows.into_iter().filter(|row| row.told.is_some());
    let points = told.filter_map(|row| {
        let at = crate::base::words::seconds(row.at_us);
        Some((row.zxid?, format!("{} · {at}", row.request)))
    });
    points
        .filter(|(zxid, _)| Some(*zxid) >= from && *zxid <= to)
        .take(POINTS)
        .collect()
}

/// The picker for the restore point.
fn until(
    context: &PageContext,
    props: &Props,
    choice: &Chosen<RestoreChoice>,
    points: &[(Zx, String)],
) -> Html {
    let name = Word::Until.get(context.lang);
    let end = (String::new(), words::to_the_end(context.lang, props.to));
    let at = |(zxid, request): &(Zx, String)| (zxid.to_string(), format!("{zxid} {request}"));
    let options: Vec<(String, String)> = [end].into_iter().chain(points.iter().map(at)).collect();
    let on_pick = choice.changing(|choice, value: String| choice.until = Zx::named(&value));
    let value = choice.until.map(|it| it.to_string()).unwrap_or_default();
    html! {
        <span class="wuntil">
            { name }
            { " " }
            <Picker label={name} class="cmp" kind="until" {options} {value} {on_pick} />
        </span>
    }
}

/// The buttons that select the target servers: several for copying files, one for a resync.
fn servers(context: &PageContext, props: &Props, choice: &Chosen<RestoreChoice>) -> Html {
    let way = choice.way;
    let pick = |id: ServerId| {
        let backup = props.backup.to_string();
        choice.changing(move |choice, _: MouseEvent| {
            if way == RestoreMethod::Resync {
                choice.to.clear();
            }
            if choice.to.remove(&id).is_none() {
                choice.to.insert(id, backup.clone());
            }
        })
    };
    let name = |id: ServerId| match way {
        RestoreMethod::Resync => words::resync(context.lang, id),
        RestoreMethod::Joint | RestoreMethod::Files => words::copy_to(context.lang, id),
    };
    html! {
        <span class="tabs wto" role="group" aria-label={way.names().1.get(context.lang)}>
            { for props.rows.iter().map(|row| html! {
                <button type="button" aria-pressed={choice.to.contains_key(&row.id).to_string()} onclick={pick(row.id)}
                    aria-label={name(row.id)} data-kind="restore-to" data-id={row.id.to_string()}>{ row.id.to_string() }</button>
            }) }
        </span>
    }
}

/// The pickers that choose a backup for each server.
fn backups(context: &PageContext, props: &Props, choice: &Chosen<RestoreChoice>) -> Html {
    let pick = |id: ServerId| {
        choice.changing(move |choice, name: String| {
            choice.to.insert(id, name);
        })
    };
    html! {
        <span class="wuntil">
            { for choice.to.iter().map(|(id, name)| html! {
                <span class="wof">{ id.to_string() }{ " " }<Picker label={words::backup_of(context.lang, *id)} class="cmp" kind={format!("of-{id}")}
                    options={props.whole.clone()} value={name.clone()} on_pick={pick(*id)} /></span>
            }) }
        </span>
    }
}

impl RestoreMethod {
    /// The restore method's id, which becomes the `data-id` of its radio button, and its label.
    const fn names(self) -> (&'static str, Word) {
        match self {
            Self::Joint => ("joint", Word::WayJoint),
            Self::Files => ("files", Word::WayFiles),
            Self::Resync => ("resync", Word::WayResync),
        }
    }
}

fn stop_all(context: &PageContext, choice: &Chosen<RestoreChoice>) -> Html {
    let onchange = choice.changing(|choice, _: Event| choice.all_stop = !choice.all_stop);
    html! {
        <label class="way wstop">
            <input
                type="checkbox"
                checked={choice.all_stop}
                {onchange}
                data-kind="way"
                data-id="all-stop"
            />
            { Word::AllStop.get(context.lang) }
        </label>
    }
}

fn results(context: &PageContext, drill: &DrillView) -> Html {
    if let Some(why) = &drill.refused {
        return element("p", "warn", why.get(context.lang).into());
    }
    let trials = drill.done.iter().enumerate();
    html! {
        <>
            { element("h3", "sr", Word::Trials.get(context.lang).into()) }
            <ol class="trials">
                { for trials.map(|(at, outcome)| trial(context, at, outcome, drill.declared)) }
            </ol>
        </>
    }
}

fn trial(context: &PageContext, at: usize, outcome: &TrialOutcome, declared: Option<u64>) -> Html {
    let lang = context.lang;
    let planned = outcome.variation == Variation::None;
    let state = match (outcome.lost, outcome.red.is_empty()) {
        (0, true) if outcome.still == 0 => "kept",
        (0, _) => "risk",
        (lost, true) if declared == Some(lost) => "risk",
        _ => "lost",
    };
    let keep = match planned {
        true => Word::KeepPlanned,
        false => Word::KeepVariation,
    };
    let class = classes!("btn", (state == "lost").then_some("danger"));
    let mut facts = words::serves(lang, outcome);
    if !outcome.red.is_empty() {
        facts += " · ";
        facts += &words::red(lang, &outcome.red.join(lang.pick(", ", "、")));
    }
    let named = outcome.named.iter();
    let named = named.map(|write| words::write(lang, write.zxid, &write.request, &write.client));
    html! {
        <li
            class={classes!("trial", state)}
            data-kind="trial"
            data-id={at.to_string()}
            data-state={state}
        >
            <div class="thead">
                { sign(state == "kept") }
                { span("ttwist", words::variation(lang, outcome.variation)) }
                <button
                    type="button"
                    {class}
                    onclick={context.ask(Action::KeepTrial(at))}
                    data-kind="keep-trial"
                    data-id={at.to_string()}
                >
                    { keep.get(lang) }
                </button>
            </div>
            { element("b", "tlost", words::lost(lang, outcome, declared).into()) }
            if outcome.lost > 0 {
                <ul class="twrites">{ for named.map(|write| html! { <li>{ write }</li> }) }</ul>
            }
            { line("tfacts", facts) }
            { outcome.tree.as_ref().map(|tree| change(context, tree)).unwrap_or_default() }
            { line("tfacts", outcome.servers.iter().map(|s| words::standing(lang, s)).collect::<Vec<_>>().join(" · ")) }
        </li>
    }
}

/// A collapsed section that compares the znode tree before and after the restore.
fn change(context: &PageContext, tree: &TreeChange) -> Html {
    if tree.rows.is_empty() {
        return line("tfacts", Word::SameTree.get(context.lang));
    }
    let differ = tree.rows.len() as u64 + tree.more;
    html! {
        <details class="tdiff">
            <summary>{ words::differs(context.lang, differ) }</summary>
            { table(context, words::before_and_after(context.lang, tree), &tree.rows) }
        </details>
    }
}
