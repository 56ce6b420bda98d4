//! The help dialog: links to the manual, the legend, the keyboard shortcuts and the simulator's scope.

mod help_words;
pub(crate) mod hints;
mod legend;
mod links;
pub(crate) mod shortcuts;

use yew::prelude::*;
use zablab_lab::navigation::Ui;

use self::help_words::{ABOUT, STAGE, Word};
use crate::views::help::shortcuts::keys;
use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::destination::{Destination, LinkTo};
use crate::widgets::icon::Icon;
use crate::widgets::sheet::{Sheet, close, use_sheet};

pub(crate) use self::links::{how_to_add_manual, manual_page};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// A counter of requests to open the help dialog. The dialog opens whenever it changes to a non-zero value.
    pub(crate) summons: u32,
    #[prop_or(true)]
    pub(crate) has_button: bool,
}

/// The help button, and the dialog that it and the key `?` open.
#[component]
pub(crate) fn Help(props: &Props) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let opened = use_state(|| 0_u32);
    let calls = *opened + props.summons;
    let node = use_sheet(calls);
    let onclick = set_to(&opened, *opened + 1);
    let to = Destination::Glossary(String::new());
    let glossary = html! {
        <span onclick={callback!([node], move |_: MouseEvent| close(&node))}>
            <LinkTo {to} kind="glossary" id="help">{ Word::Glossary.get(lang) }</LinkTo>
        </span>
    };
    // In a lecture, the keys of the replay head belong to the clicker.
    let on_stage = match context.ui {
        Ui::Present => Some(Word::LectureStage),
        Ui::Read | Ui::Min => None,
        _ => Some(Word::HeadKeys),
    };
    let explained = |parts: &[[Word; 2]]| {
        html! {
            <dl class="about">
                { for parts.iter().map(|[head, text]| html! {<>
                <dt>{ head.get(lang) }</dt><dd>{ text.get(lang) }</dd>
            </>}) }
            </dl>
        }
    };
    html! {
        <>
            if props.has_button {
                <button
                    type="button"
                    class="tool i"
                    {onclick}
                    aria-haspopup="dialog"
                    title={Word::Help.get(lang)}
                    data-kind="tool"
                    data-id="help"
                >
                    { Icon::Help.html() }
                    <span class="sr">{ Word::Help.get(lang) }</span>
                </button>
            }
            <Sheet
                {node}
                id="help"
                title={Word::Help.get(lang)}
            >
                if calls > 0 {
                    <div
                        class="hbody"
                        tabindex="0"
                        role="region"
                        aria-label={Word::Help.get(lang)}
                    >
                        { links::links(lang, glossary) }
                        <section>
                            <h3>{ Word::Marks.get(lang) }</h3>
                            if context.ui.view() == "story" {
                                <h4>{ Word::Stage.get(lang) }</h4>
                                { explained(&STAGE) }
                                <p class="hnote">{ Word::FullView.get(lang) }</p>
                            }
                            { legend::legend(lang) }
                        </section>
                        <section class="keysof">
                            <h3>{ Word::Keys.get(lang) }</h3>
                            <p class="hnote">{ Word::KeysNote.get(lang) }</p>
                            if let Some(note) = on_stage {
                                <p class="hnote">{ note.get(lang) }</p>
                            }
                            <table>
                                <tbody>
                                    { for keys(context.ui).map(|key| html! {
                                    <tr><th scope="row"><kbd>{ key.shown }</kbd></th><td>{ key.words(lang) }</td></tr>
                                }) }
                                </tbody>
                            </table>
                        </section>
                        <section>
                            <h3>{ Word::About.get(lang) }</h3>
                            { explained(&ABOUT) }
                        </section>
                    </div>
                }
            </Sheet>
        </>
    }
}
