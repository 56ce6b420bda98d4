//! The bar at the top: name, lesson, invariants, language and theme.

use yew::prelude::*;
use zablab_lab::navigation::Ui;
use zablab_view::Text;
use zablab_view::frame::InvariantView;

use crate::base::lab_handle::LabHandle;
use crate::base::words::Word;
use crate::menus::gallery::title_button;
use crate::teaching::editor::edit_button;
use crate::teaching::share::dialog::Share;
use crate::views::help::Help;
use crate::views::invariants::invariants;
use crate::views::story::Word as StoryWord;
use crate::widgets::context::{Layout, use_page_context};
use crate::widgets::icon::{Icon, icon_button, logo};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) invariants: Vec<InvariantView>,
    /// A counter of requests to open the help dialog. The dialog opens whenever it changes to a non-zero value.
    pub(crate) help: u32,
    /// The title of the run.
    pub(crate) title: Text,
    pub(crate) lab: LabHandle<()>,
    /// The choice between stage and table, in a layout that has no other room for it.
    pub(crate) switch: Option<Html>,
    pub(crate) on_files: Callback<MouseEvent>,
    pub(crate) on_lang: Callback<MouseEvent>,
    pub(crate) on_theme: Callback<MouseEvent>,
    pub(crate) on_story: Callback<MouseEvent>,
}

#[component]
pub(crate) fn Top(props: &Props) -> Html {
    let context = use_page_context();
    let tool = |icon: Icon, name: &'static str, id: &'static str, onclick: Callback<MouseEvent>| {
        icon_button("tool i", icon.html(), name, "tool", id, onclick)
    };
    let roomy = context.layout == Layout::Widescreen;
    html! {
        <header class="top">
            if roomy {
                <span class="brand">
                    { logo() }
                    <span>{ "ZabLab" }</span>
                </span>
            }
            { title_button(&context, &props.title) }
            { props.switch.clone() }
            { invariants(&context, &props.invariants) }
            <div
                class="tools"
            >
                if roomy {
                    { tool(Icon::Disks, context.word(Word::OpenDisks), "files", props.on_files.clone()) }
                    { edit_button(&context, false) }
                    <Share title={props.title.clone()} lab={props.lab.clone()} />
                    { crate::teaching::exam::button_for_scripts() }
                }
                <button
                    type="button"
                    class="tool"
                    onclick={props.on_lang.clone()}
                    lang={context.lang.other().tag()}
                    data-kind="tool"
                    data-id="lang"
                >
                    { context.word(Word::OtherLanguage) }
                </button>
                { tool(Icon::Theme, context.word(Word::Theme), "theme", props.on_theme.clone()) }
                if roomy {
                    { tool(Icon::FullScreen, context.word(Word::FullScreen), "fullscreen", Callback::from(|_| toggle_full_screen())) }
                }
                if context.ui == Ui::Full {
                    { tool(Icon::Story, StoryWord::StoryView.get(context.lang), "story", props.on_story.clone()) }
                }
                if context.ui != Ui::Min {
                    <Help summons={props.help} />
                }
            </div>
        </header>
    }
}

/// Enters or leaves full-screen mode.
pub(crate) fn toggle_full_screen() {
    let document = gloo_utils::document();
    if document.fullscreen_element().is_some() {
        document.exit_fullscreen();
    } else {
        // Some frames do not allow this, and then nothing happens.
        let _ = gloo_utils::document_element().request_fullscreen();
    }
}
