//! The action buttons below each server in the animated picture, shown when the reader controls the run.
//!
//! They are in a second `<svg>` over the picture. An image cannot contain buttons, and only SVG can position them
//! without a style attribute.

use yew::prelude::*;
use zablab_lab::{ServerId, Tool, ToolButton};
use zablab_view::Lang;
use zablab_view::stage::Area;

use super::{Props, XHTML};
use crate::app::StoryRequest;
use crate::widgets::icon::Icon;
use crate::words::label_width;

pub(super) fn buttons(props: &Props, view_box: &str, areas: &[(ServerId, Area)]) -> Html {
    if props.tools.is_empty() || areas.is_empty() {
        return Html::default();
    }
    let of_server = |(server, area): &(ServerId, Area)| {
        let tools = props.tools.iter().filter(|it| it.server == *server);
        let tools: Vec<&ToolButton> = tools.collect();
        let whole = |length: f32| (length as i32).to_string();
        html! {
            <foreignObject key={server.0} x={whole(area.x)} y={whole(area.y)} width={whole(area.width)} height={whole(area.height)}>
                <div xmlns={XHTML} class={classes!("server-tools", labels(&tools, area, props.lang))} data-id={server.to_string()}>
                    { for tools.iter().map(|tool| button(tool, props)) }
                </div>
            </foreignObject>
        }
    };
    html! { <svg class="stage-tools" viewBox={view_box.to_owned()} role="none">{ for areas.iter().map(of_server) }</svg> }
}

/// The CSS class that says whether the buttons have room for icons, labels or both. Labels that do not fit are hidden, never
/// cut off.
fn labels(tools: &[&ToolButton], area: &Area, lang: Lang) -> &'static str {
    let room = area.width as u64 / tools.len().max(1) as u64;
    let labels = || tools.iter().map(|tool| tool.label.get(lang));
    let line = labels().map(label_width).max().unwrap_or(0);
    let words = labels().flat_map(|label| label.split(' '));
    let half = match lang {
        Lang::En => words.map(label_width).max().unwrap_or(0),
        Lang::Zh => label_width("两字"),
    };
    match room {
        _ if room >= line + 52 => "with-icons",
        _ if room >= line + 12 || room >= half + 10 && area.height >= 28.0 => "words-only",
        _ => "icons-only",
    }
}

fn button(button: &ToolButton, props: &Props) -> Html {
    let (server, tool) = (button.server, button.tool);
    let label = button.label.get(props.lang).to_owned();
    let onclick = props
        .on_story
        .reform(move |_| StoryRequest::Do(server, tool));
    html! {
        <button type="button" key={tool.word()} class="btn" {onclick} title={label.clone()} data-kind={tool.word()} data-id={server.to_string()}>
            { icon(tool).html() }<span>{ label }<span class="sr">{ " " }{ server.to_string() }</span></span></button>
    }
}

const fn icon(tool: Tool) -> Icon {
    match tool {
        Tool::Power => Icon::Power,
        Tool::Network => Icon::Isolate,
        Tool::Ask => Icon::Open,
        Tool::Restore => Icon::Restart,
        Tool::Wipe => Icon::Close,
    }
}
