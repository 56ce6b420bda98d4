//! The failure map as a figure.

use zablab_lab::explore::figure::{self, Labels};
use zablab_lab::map::ShownMap;
use zablab_view::Lang;
use zablab_view::figure::{Style, Svg};

use crate::browser::download::{self, file_name};
use crate::browser::own_files;

pub(super) fn svg(map: &ShownMap, lang: Lang) -> Option<Svg> {
    let compared = map
        .alternatives
        .get(map.alternative)
        .filter(|_| map.compares)
        .map(|it| &*it.rules);
    let view = map.view.as_ref()?;
    Some(figure::labelled_svg(
        view,
        figure::title(view, compared),
        &Labels::of_script(view, &map.outcome_names),
        lang,
        Style::of(&own_files::rules()),
    ))
}

pub(crate) fn save_map(map: &ShownMap, lang: Lang) {
    if let Some((view, svg)) = map.view.as_ref().zip(svg(map, lang)) {
        download::offer_text(
            &format!("{}.svg", file_name(view.title.get(lang))),
            &svg.text,
            lang,
        );
    }
}
