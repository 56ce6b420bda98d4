//! The "Picture" dialog: options at the top, a preview below, and a save button for each format.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::map::{ShownExperiment, ShownMap};
use zablab_lab::{Lab, RecentMoves};
use zablab_view::figure::{Figure, FigureMoment, Style};
use zablab_view::{Lang, Text};

use super::saving::{RenderedFigure, SaveButtons};
use super::{FigureHandle, map, pixels};
use crate::browser::download::file_name;
use crate::browser::focus::focus_on;
use crate::browser::own_files;
use crate::widgets::context::use_page_context;
use crate::widgets::picker::{Picker, choices};

crate::base::words::words! {
    Shows: "Shows", "内容";
    Moment: "this moment", "此刻";
    Chart: "sequence chart", "时序图";
    Animation: "animation", "动画";
    Colours: "Colours", "颜色";
    Colour: "colour", "彩色";
    Grey: "greyscale", "灰度";
    Caption: "Title and text", "标题和说明";
    With: "with", "带";
    Without: "without", "不带";
    From: "From", "从";
    To: "To", "到";
    NoMoves: "Nothing has moved yet. Continue the run first.", "还没有可画的步骤，请先继续运行。";
    Asks: "A question is open, so the picture does not give the answer.", "问题还没有回答，所以图中不含答案。";
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum FigureForm {
    Moment,
    Chart,
    Animation,
}

/// The options that the reader has chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct FigureChoice {
    kind: FigureForm,
    is_grey: bool,
    has_caption: bool,
    /// The range to animate, as the first and the last move. `None` means the chapter's default range.
    range: Option<(usize, usize)>,
}

/// The data that the picture is drawn from, captured when the dialog opened.
struct Material {
    title: Text,
    style: Style,
    moment: FigureMoment,
    recent: RecentMoves,
    /// The same part of the run in the moves of the messages view.
    charted: RecentMoves,
    /// The map that stands in place of the stage.
    map: Option<Arc<ShownMap>>,
    /// The experiment that does, unless its figure would give a prediction away.
    experiment: Option<Arc<ShownExperiment>>,
}

impl Material {
    fn of(lab: &Lab) -> Self {
        Self {
            title: lab.title(),
            style: Style::of(&own_files::rules()),
            moment: lab.present_moment(),
            recent: lab.recent_moves(),
            charted: lab.charted().recent_moves(),
            map: lab.map().filter(|it| it.view.is_some()).cloned(),
            experiment: (lab.experiment().filter(|it| !it.state.hides_above_own)).cloned(),
        }
    }

    fn recent(&self, chosen: FigureChoice) -> &RecentMoves {
        match chosen.kind {
            FigureForm::Chart => &self.charted,
            _ => &self.recent,
        }
    }

    fn range(&self, chosen: FigureChoice) -> (usize, usize) {
        let recent = self.recent(chosen);
        let last = recent.moves.len().saturating_sub(1);
        chosen.range.unwrap_or((recent.chapter_start, last))
    }

    fn make(&self, chosen: FigureChoice, lang: Lang) -> Option<RenderedFigure> {
        let figure = Figure {
            is_grey: chosen.is_grey,
            has_caption: chosen.has_caption,
            ..Figure::new(self.title.clone(), lang, self.style.clone())
        };
        let (first, last) = self.range(chosen);
        let moves = self.recent(chosen).moves.get(first..=last);
        let moves = moves.unwrap_or_default();
        let (svg, film) = match chosen.kind {
            FigureForm::Moment if let Some(it) = &self.map => (map::svg(it, lang)?, None),
            FigureForm::Moment if let Some(it) = &self.experiment => (
                zablab_view::experiment::svg(&it.results, lang, self.style.clone()),
                None,
            ),
            FigureForm::Moment => (figure.still(&self.moment), None),
            FigureForm::Chart => (figure.chart(moves)?, None),
            FigureForm::Animation => figure.film(moves).map(|it| (it.to_svg(), Some(it)))?,
        };
        let address = pixels::address(&svg).into();
        Some(RenderedFigure { svg, address, film })
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The language of the picture.
    pub(crate) lang: Lang,
}

/// The choices, the picture, and the buttons that save it.
#[component]
pub(crate) fn Chooser(props: &Props) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let lab = use_context::<FigureHandle>().expect("App provides the lab for figures");
    let material = use_memo((), |()| lab.ask(Material::of));
    let state = use_state(|| FigureChoice {
        kind: FigureForm::Moment,
        is_grey: false,
        has_caption: true,
        range: None,
    });
    let chosen = *state;
    let made = use_memo((chosen, props.lang), |(chosen, lang)| {
        material.make(*chosen, *lang).map(Rc::new)
    });
    use_effect_with((), |()| focus_on("[data-kind=figure-choice]"));
    let choose = Callback::from(move |to: FigureChoice| state.set(to));
    let group = |head: Word, all: &[(&'static str, Word, FigureChoice)]| {
        let one = |&(id, word, to): &(&'static str, Word, FigureChoice)| {
            (id, word.get(lang), to == chosen, choose.reform(move |_| to))
        };
        choices(
            head.get(lang),
            "figure-choice",
            all.iter().map(one).collect(),
        )
    };
    // Each kind counts its own moves, so a range does not carry over.
    let kind = |kind| FigureChoice {
        kind,
        range: chosen.range.filter(|_| kind == chosen.kind),
        ..chosen
    };
    let grey = |is_grey| FigureChoice { is_grey, ..chosen };
    let caption = |has_caption| FigureChoice {
        has_caption,
        ..chosen
    };
    let (first, last) = material.range(chosen);
    let end = |word: Word, id: &'static str, is_first: bool| {
        let moves = material.recent(chosen).moves.iter().enumerate();
        let options: Vec<_> = moves
            .map(|(nth, it)| (nth.to_string(), it.line.get(lang).to_owned()))
            .collect();
        let on_pick = choose.reform(move |value: String| {
            let at = value.parse().unwrap_or(first);
            let range = Some(match is_first {
                true => (at, last.max(at)),
                false => (first.min(at), at),
            });
            FigureChoice { range, ..chosen }
        });
        let value = if is_first { first } else { last }.to_string();
        // Choosing one end of the range can move the other end, but a `<select>` that the user has changed ignores the
        // `selected` attribute. So each `<select>` has the other end as its key, which makes Yew recreate it whenever that
        // end changes.
        let key = format!("{:?}{}", chosen.kind, if is_first { last } else { first });
        html! {
            <>
                <span>{ word.get(lang) }</span>
                <div>
                    <Picker
                        {key}
                        label={word.get(lang)}
                        class="btn"
                        kind={id}
                        {options}
                        {value}
                        {on_pick}
                    />
                </div>
            </>
        }
    };
    let form = match chosen.kind {
        FigureForm::Moment => "",
        FigureForm::Chart => Word::Chart.get(props.lang),
        FigureForm::Animation => Word::Animation.get(props.lang),
    };
    let stem = file_name(&format!("{} {form}", material.title.get(props.lang)));
    let note = match *made {
        None => Word::NoMoves.get(lang),
        Some(_) if context.asks => Word::Asks.get(lang),
        Some(_) => "",
    };
    html! {
        <>
            <div class="shopts">
                { group(Word::Shows, &[("moment", Word::Moment, kind(FigureForm::Moment)), ("chart", Word::Chart, kind(FigureForm::Chart)), ("animation", Word::Animation, kind(FigureForm::Animation))]) }
                if material.map.is_none() && material.experiment.is_none() || chosen.kind != FigureForm::Moment {
                    { group(Word::Colours, &[("colour", Word::Colour, grey(false)), ("grey", Word::Grey, grey(true))]) }
                    { group(Word::Caption, &[("caption", Word::With, caption(true)), ("bare", Word::Without, caption(false))]) }
                }
                if chosen.kind != FigureForm::Moment && !material.recent(chosen).moves.is_empty() {
                    <div class="shrange">
                        { end(Word::From, "figure-from", true) }
                        { end(Word::To, "figure-to", false) }
                    </div>
                }
            </div>
            if let Some(made) = &*made {
                <img
                    class="preview"
                    src={made.address.clone()}
                    alt={material.title.get(props.lang).to_owned()}
                    data-kind="figure"
                />
            }
            <SaveButtons
                figure={(*made).clone()}
                {stem}
                {note}
            />
        </>
    }
}
