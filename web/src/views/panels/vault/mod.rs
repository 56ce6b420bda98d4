//! The vault panel: the backups, whether they are usable, what a disaster would lose, and the restore wizard.
//!
//! The vault is the simulated storage for backups. The panel shows the backup policy, the
//! vault's size and the list of backups. The restore wizard first tries a restore on copies of the
//! simulation. It then applies the restore in a new branch (a fork of the run).
//!
//! All data comes from the lab, and is not computed while the panel is closed.

mod item;
mod vault_words;
mod wizard;

use yew::prelude::*;
use zablab_lab::DrillView;
use zablab_view::Target;
use zablab_view::frame::ServerRow;
use zablab_view::inspect::vault_is_ours;
use zablab_view::vault::{VaultState, VaultView};

use self::item::item;
use self::vault_words as words;
use self::vault_words::Word;
use self::wizard::Wizard;
use super::markup::{element, line, span};
use crate::base::lab_handle::LabHandle;
use crate::browser::focus::focus_on;
use crate::views::inspect::FaultMenu;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::popover::Popover;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) rows: Vec<ServerRow>,
    pub(crate) drill: Option<DrillView>,
}

#[component]
pub(crate) fn VaultPanel(props: &Props) -> Html {
    let context = use_page_context();
    let vault = use_memo((props.lab.clone(), context.lang), |(lab, lang)| {
        lab.ask_mut(|lab| lab.vault(*lang))
    });
    let view = &*vault;
    let backups = || view.backups.iter();
    let restoring = use_state(|| None::<String>);
    let left = use_state(|| None::<String>);
    let chosen = backups().find(|it| restoring.as_ref() == Some(&it.id));
    let on_restore = |name: &str| {
        let (restoring, left, name) = (restoring.clone(), left.clone(), name.to_owned());
        Callback::from(move |_: MouseEvent| {
            left.set(None);
            restoring.set(Some(name.clone()));
        })
    };
    let on_back = callback!([restoring, left], move |_: MouseEvent| {
        left.set(restoring.as_ref().cloned());
        restoring.set(None);
    });
    // Return the focus to the button that opened the wizard.
    use_effect_with(left.clone(), |left| {
        if let Some(name) = left.as_ref() {
            focus_on(&format!("[data-kind=restore][data-id='{name}']"));
        }
    });
    let whole: Vec<(String, String)> = backups()
        .filter(|it| it.state == VaultState::Whole)
        .map(|it| (it.id.clone(), format!("{} {}", it.name, it.to)))
        .collect();
    let newest_first = backups().rev();
    html! {
        <section
            class="service vault"
            aria-label={context.word(crate::base::words::Word::Vault)}
            data-kind="panel"
            data-id="vault"
        >
            if let Some(backup) = chosen {
                <Wizard
                    key={backup.id.clone()}
                    lab={props.lab.clone()}
                    backup={backup.id.clone()}
                    name={backup.name.clone()}
                    to={backup.to}
                    verdict={backup.verdict.clone()}
                    {whole}
                    rows={props.rows.clone()}
                    drill={props.drill.clone()}
                    {on_back}
                />
            } else {
                { head(&context, props, view) }
                <div class="svscroll">
                    { facts(&context, view) }
                    if view.backups.is_empty() {
                        { line("svgone", Word::Empty.get(context.lang)) }
                    }
                    <ul
                        class="vits"
                    >
                        { for newest_first.map(|it| item(&context, &props.lab, it, on_restore(&it.id))) }
                    </ul>
                    { line("svgone", vault_is_ours().get(context.lang).to_owned()) }
                </div>
            }
        </section>
    }
}

/// The vault's total size, and the menu that takes a backup.
fn head(context: &PageContext, props: &Props, view: &VaultView) -> Html {
    let name = Word::BackUp.get(context.lang);
    html! {
        <div class="svbar">
            { span("vsum", words::total(context.lang, view)) }
            if view.cut {
                { element("b", "vbad", Word::LinkCut.get(context.lang).into()) }
            }
            <Popover
                id="back-up"
                label={name}
                face={html! { <>{ name }{ " ▾" }</> }}
            >
                <FaultMenu lab={props.lab.clone()} target={Target::Vault} />
            </Popover>
        </div>
    }
}

/// Renders the panel's summary: the backup policy, log shipping, restores, recoveries, and what a disaster would lose or has
/// lost.
fn facts(context: &PageContext, view: &VaultView) -> Html {
    let lang = context.lang;
    let policy = view.policy.as_ref();
    let fact = |class: &'static str, name: &str, text: String| {
        html! {
            <div class={class} data-kind="vault-fact" data-id={name.to_owned()}>
                <dt>{ words::fact(lang, name) }</dt>
                <dd>{ text }</dd>
            </div>
        }
    };
    html! {
        <dl class="vfacts">
            { for policy.map(|policy| fact("", "policy", words::policy(lang, policy))) }
            { for view.ships.iter().map(|ship| fact("", "ship", words::ship(lang, ship))) }
            { for view.restoring.iter().map(|restoring| fact("vcopy", "restoring", words::restoring(lang, restoring))) }
            { for view.toll.iter().map(|toll| fact(if toll.undeclared > 0 { "vgap" } else { "" }, "toll", toll.words.get(lang).to_owned())) }
            { for view.gap.iter().map(|gap| fact("vgap", "gap", words::gap(lang, *gap, view.lost_in_gap))) }
            { for view.recoveries.iter().map(|recovery| fact("", "recovery", words::recovery(lang, recovery))) }
        </dl>
    }
}

/// A ring with a tick if `good`, and otherwise a warning triangle.
fn sign(good: bool) -> Html {
    super::markup::sign("tsign", if good { "kept" } else { "risk" })
}
