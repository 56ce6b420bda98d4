//! The plot of a chapter's experiment.

use std::cell::OnceCell;

use zablab_lab::experiment::{Experiment, Sweep};
use zablab_store::say;
use zablab_view::experiment::{Results, plot};
use zablab_view::{Lang, Text};

use super::chapter::PLAY;
use super::stage::{NARROW, WIDE};
use super::writer::{Writer, div, symbol};
use crate::tree::{Element, Node, Role, Stage, element};

/// An experiment that is run when it is first drawn. A revision page never draws it.
pub(crate) struct LazyPlot {
    experiment: Experiment,
    sweep: OnceCell<Sweep>,
}

impl LazyPlot {
    pub(super) const fn new(experiment: Experiment) -> Self {
        Self {
            experiment,
            sweep: OnceCell::new(),
        }
    }

    pub(super) fn figure(&self, writer: &Writer, chapter: &str) -> Element {
        let run = || Sweep::finished(self.experiment.clone());
        let (results, lang) = (self.sweep.get_or_init(run).results(), writer.lang);
        let drawn = |width: u32, height: u32| {
            let height = height + 60 * results.measures.len() as u32;
            let picture = plot(results, None, (width as f32, height as f32), lang).picture;
            Node::Stage(Stage {
                width,
                height,
                description: description(results, lang),
                body: picture.groups.iter().map(|it| &*it.content).collect(),
            })
        };
        let picture = writer
            .own("div")
            .class("figure-picture")
            .child(div("at-wide").child(drawn(WIDE, 250)))
            .child(
                div("at-narrow")
                    .role(Role::Decoration)
                    .child(drawn(NARROW, 290)),
            );
        let (title, count) = (results.title.clone(), results.planned_runs());
        let about = zablab_store::text!(
            "{title}: {count} simulated runs.",
            "{title}：共 {count} 次模拟运行。";
            title, count
        );
        let caption = Text::joined([about].into_iter().chain(results.remarks()), " ", "");
        let run = writer.links.play(chapter).map(|href| {
            element("a")
                .class("figure-run")
                .with("href", href)
                .child(symbol("0 0 16 16", PLAY))
                .child(writer.word("span", "Watch the runs", "观看每次运行"))
        });
        let caption = element("figcaption")
            .child(writer.own("span").child(caption.get(lang)))
            .children(run);
        element("figure")
            .class("book-figure")
            .children([picture, caption])
    }
}

/// What a screen reader says in place of the plot: the means of each measure, value by value.
fn description(results: &Results, lang: Lang) -> String {
    let mut said = say!(lang, "{label}. ", "{label}。"; label = results.label.get(lang));
    for (index, measure) in results.measures.iter().enumerate() {
        let mut name = format!(" {}", measure.name().get(lang));
        let mean = |(value, written): (usize, &String)| {
            let amount = measure.amount(results.mean(value, index)?);
            // Only the first amount is followed by the measure's name.
            let mean = amount.get(lang).to_owned() + &std::mem::take(&mut name);
            Some(say!(lang, "{mean} at {written}", "取 {written} 时 {mean}"; mean, written))
        };
        let means = Vec::from_iter(results.values.iter().enumerate().filter_map(mean));
        let means = means.join(lang.pick("; ", "；"));
        said += &say!(lang, "Means: {means}. ", "平均值：{means}。"; means);
    }
    said
}
