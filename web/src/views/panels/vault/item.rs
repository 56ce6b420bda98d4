//! Renders one entry in the list of backups: the backup's content, copy progress, verification result and actions.

use yew::prelude::*;
use zablab_view::Target;
use zablab_view::vault::{VaultBackup, VaultState, VerdictView};

use super::vault_words::Word;
use super::{sign, vault_words as words};
use crate::base::lab_handle::LabHandle;
use crate::views::inspect::FaultMenu;
use crate::views::panels::markup::{element, line, span};
use crate::widgets::context::PageContext;
use crate::widgets::popover::Popover;

/// Renders the backup as a list item.
pub(super) fn item(
    context: &PageContext,
    lab: &LabHandle,
    backup: &VaultBackup,
    on_restore: Callback<MouseEvent>,
) -> Html {
    let lang = context.lang;
    let (id, name) = (backup.id.as_str(), backup.name.clone());
    let whole = backup.state == VaultState::Whole;
    let deeds = words::deeds_of(lang, &name);
    html! {
        <li
            key={id.to_owned()}
            class={classes!("vit", (!whole).then_some("part"))}
            data-kind="backup"
            data-id={id.to_owned()}
            data-state={state(&backup.state)}
        >
            <div class="vhead">
                { element("b", "vb", name.clone().into()) }
                { span("vkind", words::kind(lang, backup)) }
                <button
                    type="button"
                    class="btn"
                    onclick={on_restore}
                    disabled={!whole}
                    data-kind="restore"
                    data-id={id.to_owned()}
                    aria-label={words::restore_of(lang, &name)}
                >
                    { Word::RestoreThis.get(lang) }
                </button>
                <Popover
                    id={format!("deeds-{id}")}
                    label={deeds}
                    face={html! { "⋯" }}
                    class="quiet i"
                >
                    <FaultMenu lab={lab.clone()} target={Target::Backup(id.to_owned())} />
                </Popover>
            </div>
            { progress(context, backup) }
            { backup.verdict.as_ref().map(|verdict| badge(context, verdict)).unwrap_or_default() }
            { line("vfiles mono", words::files(&backup.files)) }
            { line("vmeta", words::sizes(lang, backup)) }
            { line("vmeta", words::extent(lang, backup)) }
        </li>
    }
}

const fn state(state: &VaultState) -> &'static str {
    match state {
        VaultState::Taking { .. } => "taking",
        VaultState::Stopped { .. } => "stopped",
        VaultState::Whole => "whole",
        VaultState::Broken(_) => "broken",
    }
}

/// A progress bar while the backup is copied, or the reason why it is incomplete.
fn progress(context: &PageContext, backup: &VaultBackup) -> Html {
    let lang = context.lang;
    let bar = |done: u64, all: u64| {
        html! {
            <progress
                value={done.to_string()}
                max={all.max(1).to_string()}
                aria-label={words::copied(lang, done, all)}
            />
        }
    };
    match &backup.state {
        VaultState::Whole => Html::default(),
        VaultState::Broken(why) => element("p", "vbad", why.get(lang).into()),
        VaultState::Stopped { done, all, why } => html! {
            <>
                <p class="vprog">{ bar(*done, *all) }{ words::copied(lang, *done, *all) }</p>
                { element("p", "vbad", why.get(lang).into()) }
            </>
        },
        VaultState::Taking {
            done,
            all,
            file,
            eta_us,
        } => html! {
            <p class="vprog">
                { bar(*done, *all) }
                { words::copied(lang, *done, *all) }
                { words::copying(lang, file, *eta_us) }
            </p>
        },
    }
}

/// Renders the result of verifying a backup by recovering from it, as an icon and a text.
pub(super) fn badge(context: &PageContext, verdict: &VerdictView) -> Html {
    let good = verdict.range.is_some();
    html! {
        <>
            <p
                class={classes!("vworth", if good { "ok" } else { "no" })}
                data-kind="verdict"
                data-id={if good { "ok" } else { "no" }}
            >
                { sign(good) }
                { span("", verdict.words.get(context.lang).to_owned()) }
            </p>
            { for verdict.warnings.iter().map(|warning| line("vmeta", warning.get(context.lang).to_owned())) }
        </>
    }
}
