//! The buttons on the stage that act with one press: power, the faults of a site, and the repair of a partition.

use yew::prelude::*;
use zablab_lab::{Command, Lab, ServerId, Tool, ToolButton};
use zablab_view::Lang;
use zablab_view::stage::{Animation, Area, SiteButton};

use super::{XHTML, placed};
use crate::widgets::icon::Icon;

crate::base::words::words! {
    Repair: "Repair", "修复";
}

/// The places of the buttons, in the units of the picture.
#[derive(Default, PartialEq)]
pub(super) struct StageButtons {
    power: Vec<(ServerId, (f32, f32))>,
    sites: Vec<SiteButton>,
    repair: Option<Area>,
    /// The size of a square button in pixels.
    size: f32,
    zoom: f32,
}

impl StageButtons {
    pub(super) fn of(animation: &Animation, zoom: f32, lab: &Lab) -> Self {
        Self {
            power: animation.power_buttons(),
            // If the lesson limits the actions, the faults of a site are only in the menus, which check them and show their cost.
            sites: match lab.limits_actions() {
                true => Vec::new(),
                false => animation.site_buttons(),
            },
            repair: animation.repair_button(),
            size: animation.button_size(),
            zoom,
        }
    }

    /// The buttons for power and repair are no tab stops, because the first page of a server's menu does the same. While a
    /// menu is open, the repair is only there.
    pub(super) fn html(
        &self,
        tools: &[ToolButton],
        has_menu: bool,
        lang: Lang,
        perform: &Callback<Command>,
    ) -> Html {
        let Self { size, zoom, .. } = *self;
        let around = |(x, y): (f32, f32), width: f32| Area {
            x: x * zoom - width / 2.0,
            y: y * zoom - size / 2.0,
            width,
            height: size,
        };
        let button = |area,
                      (kind, id): (&'static str, String),
                      label: String,
                      face: Html,
                      command: Command| {
            placed(
                area,
                html! {
                    <button
                        xmlns={XHTML}
                        type="button"
                        class="stage-button"
                        tabindex={(kind != "site-button").then_some("-1")}
                        onclick={perform.reform(move |_| command.clone())}
                        title={label.clone()}
                        aria-label={label}
                        data-kind={kind}
                        data-id={id}
                    >
                        { face }
                    </button>
                },
            )
        };
        let mut all = Vec::new();
        for it in &self.sites {
            let icon = match (it.is_power, it.repairs) {
                (true, _) => Icon::Power,
                (false, true) => Icon::Heal,
                (false, false) => Icon::Cut,
            };
            all.push(button(
                around(it.center, size),
                ("site-button", it.id.clone()),
                it.label.clone(),
                icon.html(),
                it.command.clone(),
            ));
        }
        for (server, center) in &self.power {
            let tool = tools
                .iter()
                .find(|it| it.server == *server && it.tool == Tool::Power);
            all.extend(tool.map(|it| {
                let label = format!("{} {server}", it.label.get(lang));
                button(
                    around(*center, size),
                    (it.tool.word(), server.to_string()),
                    label,
                    Icon::Power.html(),
                    it.command.clone(),
                )
            }));
        }
        let repair = self.repair.filter(|_| !has_menu).map(|it| {
            let (center, label) = (
                (it.x + it.width / 2.0, it.y + it.height / 2.0),
                Word::Repair.get(lang),
            );
            button(
                around(center, it.width * zoom),
                ("verb", "heal".to_owned()),
                label.to_owned(),
                label.into(),
                Command::Heal(None),
            )
        });
        html! {
            <>
                <g>{ for all }</g>
                <g>{ repair.unwrap_or_default() }</g>
            </>
        }
    }
}
