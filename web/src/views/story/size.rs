//! The six size classes of the story view.

/// A size class, from which the style sheet takes its dimensions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SizeClass {
    /// A window that is at least 1,000 pixels high and more than 860 wide.
    Tall,
    /// A laptop window.
    Laptop,
    /// A window that is at most 820 pixels high, but too large for `Frame`.
    Low,
    /// An `<iframe>` in an article, or a window zoomed to 200%. It may be as small as 640 by 360 pixels.
    Frame,
    /// A window that is less than 640 pixels wide, laid out in one column.
    Phone,
    /// A narrow `<iframe>` in an article, laid out in one column. Its dimensions follow its height, because it may grow.
    Card,
}

impl SizeClass {
    /// The size class for a window of this size in pixels.
    pub(crate) const fn of(width: u32, height: u32) -> Self {
        match (width, height) {
            (..=639, _) => Self::Phone,
            (..=860, _) | (_, ..=560) | (..=1100, ..=680) => Self::Frame,
            (_, ..=820) => Self::Low,
            (_, ..=999) => Self::Laptop,
            _ => Self::Tall,
        }
    }

    /// The size class for an `<iframe>` of this size in pixels.
    pub(crate) const fn framed(width: u32, height: u32) -> Self {
        match Self::of(width, height) {
            Self::Phone => Self::Card,
            size => size,
        }
    }

    /// The CSS classes for this size.
    pub(crate) const fn class(self) -> &'static str {
        match self {
            Self::Tall => "s-tall",
            Self::Laptop => "s-laptop",
            Self::Low => "s-low",
            Self::Frame => "s-frame",
            Self::Phone => "s-phone",
            Self::Card => "s-phone s-card",
        }
    }
}

/// Whether the text stands beside the stage instead of below it. A very low window, such as a phone on its side, has no
/// room below for any text.
pub(crate) const fn is_text_beside(width: u32, height: u32, is_long: bool) -> bool {
    width >= 680 && is_long || width >= 640 && height <= 400
}
