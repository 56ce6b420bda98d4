//! Icons: strokes on a 16 by 16 grid, in the colour of the text.

use yew::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Icon {
    Power,
    Restart,
    Freeze,
    Thaw,
    Heal,
    Write,
    Prompt,
    Play,
    Stop,
    Forward,
    Back,
    StepForward,
    StepBack,
    NextNotable,
    PreviousNotable,
    First,
    Branch,
    Down,
    Link,
    Share,
    Theme,
    FullScreen,
    Close,
    Undo,
    Redo,
    Disks,
    Help,
    Flag,
    Bookmark,
    Compare,
    Curve,
    More,
    Next,
    Plus,
    Again,
    Story,
    Find,
    Tick,
    Cut,
    Disk,
    Slow,
    Trash,
    Servers,
    Messages,
    Client,
    Outward,
    Grid,
    Dash,
    Copy,
    Menu,
}

impl Icon {
    const fn path(self) -> &'static str {
        match self {
            Self::Power => "M8 2.5V8M5 4.3a5 5 0 1 0 6 0",
            Self::Menu => "M2.5 4H13.5M2.5 8H13.5M2.5 12H13.5",
            Self::Copy => "M5.5 5.5H13.5V13.5H5.5ZM10.5 5.5V2.5H2.5V10.5H5.5",
            Self::Restart => "M13 8A5 5 0 1 1 11 4M11.5 2V4.5H9",
            Self::Freeze => "M6 4V12M10 4V12",
            Self::Thaw => "M6 4 11.500 8 6 12Z",
            Self::Heal => "M2 8H14M5 5.500 2 8 5 10.500M11 5.500 14 8 11 10.500",
            Self::Prompt => "M2.500 4 6.500 8 2.500 12M8.500 12H14",
            Self::Write => "M3 13l.7-3L10.500 3.200 12.800 5.500 6 12.300ZM9 4.700 11.300 7",
            Self::Play => "M5 3 13 8 5 13Z",
            Self::Stop => "M5 3.500V12.500M11 3.500V12.500",
            Self::Forward => "M5 3l7 5-7 5Z",
            Self::Back => "M11 3 4 8l7 5Z",
            Self::StepForward => "M6 3l5 5-5 5",
            Self::StepBack => "M10 3 5 8l5 5",
            Self::NextNotable => "M2 3l5 5-5 5ZM8 3l5 5-5 5Z",
            Self::PreviousNotable => "M8 3 3 8l5 5ZM14 3 9 8l5 5Z",
            Self::First => "M4 3V13M13 3 6 8l7 5Z",
            Self::Branch => "M4 2.5V13.5M4 6C4 9 12 6 12 9.5V13.5",
            Self::Down => "M4.5 6.5 8 10l3.5-3.5",
            Self::Share => "M8 10V2.500M5 5.500 8 2.500 11 5.500M3.500 8V13.500H12.500V8",
            Self::Link => {
                "M6.500 9.500 9.500 6.500M7 5 9 3a2.800 2.800 0 0 1 4 4L11 9M9 11 7 13a2.800 2.800 0 0 1-4-4L5 7"
            }
            Self::Theme => "M12.500 10A5.500 5.500 0 0 1 6 3.500 5.500 5.500 0 1 0 12.500 10Z",
            Self::FullScreen => "M3 6V3H6M10 3h3V6M13 10v3H10M6 13H3V10",
            Self::Close => "M4 4 12 12M12 4 4 12",
            Self::Undo => "M6 3 3 6l3 3M3 6H9.500a3.500 3.500 0 0 1 0 7H6",
            Self::Redo => "M10 3l3 3-3 3M13 6H6.500a3.500 3.500 0 0 0 0 7H10",
            Self::Disks => "M8 2V9.500M5 6.500 8 9.500 11 6.500M2.500 10V13.500H13.500V10",
            Self::Help => {
                "M5.800 6.200a2.200 2.200 0 1 1 3.200 2C8.300 8.600 8 9 8 9.800M8 12V12.200"
            }
            Self::Flag => "M4 14V2.500M4 3H12L10 6l2 3H4",
            Self::Bookmark => "M5 2.500h6V14L8 11.300 5 14Z",
            Self::Compare => "M8 2V14M2.500 5H6M2.500 8H6M10 5h3.500M10 11h3.500",
            Self::Curve => "M2.500 2.500v11h11M5 10.500 8 7l2 1.500L13.500 4",
            Self::Next => "M3 8H13M9 4l4 4-4 4",
            Self::Plus => "M8 3V13M3 8H13",
            Self::Again => {
                "M3.500 8a4.500 4.500 0 1 0 1.600-3.400M5.500 1.500 4.800 4.900 8.200 5.400"
            }
            Self::Story => "M3 4H13M3 8H13M3 12H9",
            Self::Find => {
                "M7 2.500a4.500 4.500 0 1 0 0 9 4.500 4.500 0 0 0 0-9ZM10.300 10.300 14 14"
            }
            Self::Cut => {
                "M5.5 6 13.5 12.5M5.5 10 13.500 3.500M4 3a1.8 1.8 0 1 0 .01 0M4 9.400a1.8 1.8 0 1 0 .01 0"
            }
            Self::Disk => {
                "M3 4.500C3 2 13 2 13 4.500S3 7 3 4.500V11.500C3 14 13 14 13 11.500V4.500"
            }
            Self::Servers => "M2 3.5H14V12.5H2ZM6 3.5V12.5M10 3.5V12.5",
            Self::Messages => "M2.5 5H13.5M11 2.5 13.5 5 11 7.5M13.5 11H2.5M5 8.5 2.5 11 5 13.5",
            Self::Client => "M2.5 3H13.5V11H8.5L6 13.5V11H2.5Z",
            Self::Outward => "M4.5 11.5 11.5 4.5M6 4.5H11.5V10",
            Self::Slow => "M4 2.500H12L4 13.500H12Z",
            Self::Trash => {
                "M3 4.500H13M6.500 4.500V2.500H9.500V4.500M4.500 4.500 5 13.500H11L11.500 4.500"
            }
            Self::Grid => {
                "M2.500 2.500h4v4h-4ZM9.500 2.500h4v4h-4ZM2.500 9.500h4v4h-4ZM9.500 9.500h4v4h-4Z"
            }
            Self::Dash => "M4 8H12",
            Self::Tick => "M3 8.500 6.500 12 13 4.500",
            Self::More => "M8 2.800v.7M8 7.700v.7M8 12.500v.7",
        }
    }

    const fn solid(self) -> bool {
        matches!(
            self,
            Self::Play
                | Self::Forward
                | Self::Back
                | Self::NextNotable
                | Self::PreviousNotable
                | Self::First
        )
    }

    /// The icon at `size` pixels.
    pub(crate) fn at(self, size: u32) -> Html {
        let size = size.to_string();
        html! {
            <svg
                class={classes!("ic", self.solid().then_some("solid"))}
                width={size.clone()}
                height={size}
                viewBox="0 0 16 16"
                aria-hidden="true"
            >
                <path d={self.path()} />
            </svg>
        }
    }

    /// The icon at its usual size.
    pub(crate) fn html(self) -> Html {
        self.at(16)
    }
}

/// A button that shows an icon. `name` is its accessible name and tooltip. It is disabled if it has no callback.
pub(crate) fn icon_button(
    class: &'static str,
    icon: Html,
    name: impl Into<AttrValue>,
    kind: &'static str,
    id: impl Into<AttrValue>,
    onclick: impl Into<Option<Callback<MouseEvent>>>,
) -> Html {
    let (name, onclick) = (name.into(), onclick.into());
    html! {
        <button
            type="button"
            {class}
            disabled={onclick.is_none()}
            {onclick}
            title={name.clone()}
            data-kind={kind}
            data-id={id.into()}
        >
            { icon }
            <span class="sr">{ name }</span>
        </button>
    }
}

pub(crate) fn logo() -> Html {
    html! {
        <svg class="logo" width="22" height="22" viewBox="-11 -11 22 22" aria-hidden="true">
            <path class="l1" d="M-9-6H5M-9 0H9M-9 6H1" />
            <rect class="l2" x="3" y="-9" width="6" height="6" rx="1" />
            <rect class="l3" x="1" y="3" width="6" height="6" rx="1" />
        </svg>
    }
}

/// The diamond that stands for one fault, here and in the menus.
pub(crate) fn fault_mark(is_used: bool) -> Html {
    html! { <i class={classes!("fault-mark", is_used.then_some("used"))} /> }
}
