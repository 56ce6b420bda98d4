//! The earlier form of a [`MenuPage`], kept for compatibility. Its rows have no icon, and a disabled row has no operation.

use super::InspectContext;
use super::menu::{MenuItem, MenuPage, RefusalCheck};
use super::operation::Operation;
use crate::panels::inspect::target::Target;
use zablab_store::base::Text;

/// A menu, or one of its further pages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Menu {
    /// The name of the target, such as `S2` or `/orders`.
    pub title: Text,
    /// The target's state, or a hint to read before choosing.
    pub about: Text,
    pub rows: Vec<MenuRow>,
}

/// One line of a menu.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuRow {
    /// The id of the operation that this line offers, or of the menu page that it opens.
    pub id: String,
    pub label: Text,
    /// What the operation does, or why it cannot be done. It may be empty.
    pub effect: Text,
    pub press: Press,
}

/// What happens when a line of a menu is pressed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Press {
    Does(Operation),
    /// The line opens this further page of the menu.
    Opens(Menu),
    /// The line is disabled at this moment.
    Refused,
}

impl Menu {
    #[deprecated(note = "use `MenuPage::of`")]
    pub fn of(target: &Target, look: &InspectContext<'_>, judge: RefusalCheck<'_>) -> Option<Self> {
        MenuPage::of(target, look, &[], judge).map(Self::from)
    }
}

impl From<MenuPage> for Menu {
    fn from(page: MenuPage) -> Self {
        let row = |item: MenuItem| {
            let id = item.id().to_owned();
            let (label, effect, press) = match item {
                MenuItem::Offer(it) => match it.refusal {
                    Some(why) => (it.label, why, Press::Refused),
                    None => (it.label, it.effect, Press::Does(it.operation)),
                },
                MenuItem::Page(it) => {
                    let label = text!("{title}…", "{title}…"; title = it.title);
                    (label, it.effect.clone(), Press::Opens(it.into()))
                }
            };
            MenuRow {
                id,
                label,
                effect,
                press,
            }
        };
        Self {
            title: page.title,
            about: page.about,
            rows: page.items.into_iter().map(row).collect(),
        }
    }
}
