//! SVG icons, each drawn in a box of 24 units around the origin. They inherit their colour from the enclosing SVG group.

/// The mark of a leader. Its lower edge is at the origin.
pub const CROWN: &str = r#"<path d="M-11 0-12-11-5.5-6 0-13 5.5-6 12-11 11 0Z"/>"#;

/// An icon. The icons for messages match their symbols in the table of servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageIcon {
    Square,
    Triangle,
    Diamond,
    Hexagon,
    Request,
    Tick,
    Cross,
    Plus,
    Scissors,
    BlockedLeft,
    BlockedRight,
    Tree,
    Bell,
    Bolt,
    Stop,
    Pause,
    File,
    Eye,
    Chain,
    Empty,
    Clock,
}

impl StageIcon {
    pub const fn markup(self) -> &'static str {
        match self {
            Self::Square => r#"<path d="M-8-8H8V8H-8Z" class="fill-hue"/>"#,
            Self::Triangle => r#"<path d="M0-10 10 8H-10Z" class="fill-hue"/>"#,
            Self::Diamond => r#"<path d="M0-11 11 0 0 11-11 0Z" class="fill-hue"/>"#,
            Self::Hexagon => r#"<path d="M0-10.5 9-5.2V5.2L0 10.5-9 5.2V-5.2Z" class="fill-hue"/>"#,
            Self::Request => r#"<path d="M-10-7H4L10 0 4 7H-10L-5 0Z" class="pen"/>"#,
            Self::Tick => r#"<path d="M-7 0-2 6 8-6" class="pen pen-thick"/>"#,
            Self::Cross => r#"<path d="M-6-6 6 6M6-6-6 6" class="pen pen-thick"/>"#,
            Self::Plus => r#"<path d="M-7 0H7M0-7V7" class="pen pen-thick"/>"#,
            Self::Scissors => {
                r#"<path d="M-4-3.5 11 6M-4 3.5 11-6M-7-9a3.5 3.5 0 1 0 .1 0M-7 2a3.5 3.5 0 1 0 .1 0" class="pen"/>"#
            }
            Self::BlockedLeft => r#"<path d="M11 0H-5M1-6-5 0 1 6M-10-9V9" class="pen"/>"#,
            Self::BlockedRight => r#"<path d="M-11 0H5M-1-6 5 0-1 6M10-9V9" class="pen"/>"#,
            Self::Tree => {
                r#"<path d="M0-6V6M0-6-8 6M0-6 8 6" class="pen"/><path d="M0-10a3 3 0 1 0 .1 0M-8 3a3 3 0 1 0 .1 0M0 3a3 3 0 1 0 .1 0M8 3a3 3 0 1 0 .1 0" class="fill-hue"/>"#
            }
            Self::Bell => {
                r#"<path d="M-8 5H8L5.5 1V-3A5.5 5.5 0 0 0-5.5-3V1ZM-2 9H2" class="pen"/>"#
            }
            Self::Bolt => r#"<path d="M2-9-6 2H-1L-2 9 6-2H1Z" class="fill-hue"/>"#,
            Self::Stop => r#"<path d="M-5-5H5V5H-5Z" class="fill-hue"/>"#,
            Self::File => r#"<path d="M-7-10H2L7-5V10H-7ZM-3 0H3M-3 5H3" class="pen"/>"#,
            Self::Eye => {
                r#"<path d="M-11 0Q0-12 11 0 0 12-11 0Z" class="pen"/><path d="M0-3.5a3.5 3.5 0 1 0 .1 0" class="fill-hue"/>"#
            }
            Self::Chain => r#"<path d="M-4-7a4 4 0 0 1 8 0V7a4 4 0 0 1-8 0ZM0-4V4" class="pill"/>"#,
            Self::Empty => r#"<path d="M0-8a8 8 0 1 0 .1 0M-10 10 10-10" class="pen"/>"#,
            Self::Clock => r#"<path d="M0-11a11 11 0 1 0 .1 0M0-6V0L5 3" class="pen"/>"#,
            Self::Pause => r#"<path d="M-6-6h4V6h-4ZM2-6h4V6H2Z" class="fill-hue"/>"#,
        }
    }
}
