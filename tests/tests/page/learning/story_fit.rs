//! Checks the story view's order of priority in small windows: the stage is readable, the main button, a question and its
//! answers are visible, and the text can be reached.

use serde_json::{Value, json};
use zablab_core::lab::{Action, Given, Lab, Question};
use zablab_core::view::Lang;
use zablab_tests::browser::{Browser, Page, Site, View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::layout::fit::OVERPRINTED;
use crate::teaching::teachers_lesson::carried;

const IN_SIGHT: &str = include_str!("in_sight.js");

/// A JavaScript function that plays a lesson from its first chapter, and answers its questions with `letters`. It calls
/// `look` at each chapter, question and explanation, once between two chapters, and when the reader's own turn begins. It
/// returns each place with the result of `look`.
const READ: &str = "(async (look, letters) => {
    const found = [];
    const one = css => document.querySelector(css);
    const state = () => [...['chapter', 'move'].map(it => document.documentElement.dataset[it]), one('.onward').ariaDisabled, !one('#stem')].join();
    const task = () => new Promise(done => setTimeout(done));
    // Yew spreads a long render over several tasks.
    const press = async css => {
        const before = state();
        one(css).click();
        for (let n = 0; n < 100 && state() === before; n += 1) await task();
        await task();
    };
    // The stage follows the size of its box only when the browser draws a frame.
    const see = async what => {
        await new Promise(requestAnimationFrame);
        await task();
        found.push([`${document.documentElement.dataset.chapter} ${what}`, look()]);
    };
    if (!document.documentElement.dataset.chapter.startsWith('1/')) await press('[data-kind=chapter][data-id=\"1\"]');
    for (let turn = 0; turn < 30; turn += 1) {
        const asks = one('[data-kind=answer]');
        await see(asks ? 'question' : one('.mine') ? 'explanation' : 'chapter');
        if (asks) {
            await press(`[data-kind=answer][data-id=${letters.shift()}]`);
            await see('chosen');
            await press('[data-kind=next]');
            continue;
        }
        const [number, all] = document.documentElement.dataset.chapter.split('/');
        if (number === all) {
            if (!one('.challenge')) return found;
            one('[data-kind=next][data-id=story]').click();
            for (let n = 0; n < 100 && one('.challenge'); n += 1) await task();
            // A new stage learns its minimum height in the first frame, and the text its room in the second.
            await new Promise(requestAnimationFrame);
            await see('own turn');
            return found;
        }
        if (one('[data-id=steps]') && number === '2') {
            await press('[data-id=steps]');
            await see('way');
            await press('[data-kind=move][data-id=back]');
        }
        // A chapter with `pace: move` takes a press for each move.
        const isHere = () => document.documentElement.dataset.chapter === `${number}/${all}`;
        for (let n = 0; n < 40 && isHere(); n += 1) await press('[data-kind=next]');
    }
    return [...found, ['end', 'is not reached']];
})";

fn questions(scenario: &str) -> Vec<Question> {
    let mut lab = Lab::open_story(Some(scenario));
    let mut questions = Vec::new();
    for _ in 0..lab.story_view().chapters.len() {
        if let Some(question) = lab.story_view().question.filter(|_| lab.is_asking()) {
            questions.push(question);
            lab.dispatch(Action::Give(Given::Skipped));
        }
        lab.dispatch(Action::NextChapter);
    }
    questions
}

/// For each question, the letter of the answer whose explanation needs the most room.
fn longest_answers(questions: &[Question], lang: Lang) -> Vec<char> {
    let longest = |question: &Question| {
        let answers = question.answers.iter().zip('a'..);
        let longest = answers.max_by_key(|(answer, _)| answer.why.get(lang).len());
        longest.map(|(_, letter)| letter)
    };
    questions.iter().filter_map(longest).collect()
}

/// A view mode and a window size.
#[derive(Clone, Copy)]
struct Window {
    ui: &'static str,
    size: (u32, u32),
}

const fn window(ui: &'static str, size: (u32, u32)) -> Window {
    Window { ui, size }
}

impl Window {
    async fn open(&self, browser: &Browser, site: &Site, scenario: &str, lang: Lang) -> Page {
        let mut view = View::sized(self.size.0, self.size.1).lang(lang.tag());
        view.reduced_motion = true;
        let query = format!("s={scenario}&ui={}", self.ui);
        browser.switch(&site.page(), &query, "", &view).await
    }
}

/// Plays the bundled lessons, and asserts that the required elements are visible without scrolling. `choose` maps a
/// lesson's id to the windows and languages to test it in.
///
/// The sample plays the lessons in `sample`, each in one of its windows, which they take in turn.
fn assert_in_sight(extent: Extent, sample: &[&str], choose: impl Fn(&str) -> Vec<(Window, Lang)>) {
    assert!(sample.iter().all(|id| extent.has_lesson(id)), "{sample:?}");
    in_browser(async |site, browser| {
        let (mut wrong, mut explanations) = (Vec::new(), 0);
        for scenario in extent.lessons() {
            let mut views = choose(scenario.id);
            if extent == Extent::Sample {
                let Some(turn) = sample.iter().position(|id| *id == scenario.id) else {
                    continue;
                };
                views = vec![views[turn % views.len()]];
            }
            let questions = questions(scenario.id);
            for (window, lang) in views {
                let page = window.open(&browser, &site, scenario.id, lang).await;
                let letters = json!(longest_answers(&questions, lang));
                let found = page
                    .value(&format!(
                        "{READ}(() => ({IN_SIGHT} + {OVERPRINTED}), {letters})"
                    ))
                    .await;
                let found: Vec<(String, String)> = serde_json::from_value(found).expect("a list");
                explanations += found
                    .iter()
                    .filter(|it| it.0.ends_with("explanation"))
                    .count();
                let place = format!(
                    "{} {} {:?} {}",
                    scenario.id,
                    window.ui,
                    window.size,
                    lang.tag()
                );
                let flaws = found.into_iter().filter(|(_, flaw)| !flaw.is_empty());
                wrong.extend(flaws.map(|(moment, flaw)| format!("{place}, {moment}: {flaw}")));
            }
        }
        assert!(
            wrong.is_empty(),
            "{} moments:\n{}",
            wrong.len(),
            wrong.join("\n")
        );
        assert!(
            explanations >= extent.pick(2, 80),
            "{explanations} explanations"
        );
    });
}

/// Each window in both languages. The sample alternates between them.
fn in_languages(extent: Extent, id: &str, windows: &[Window]) -> Vec<(Window, Lang)> {
    let pairs = windows
        .iter()
        .zip(sweep::spread(id)..)
        .flat_map(|(window, first)| {
            (first..first + extent.pick(1, 2)).map(|at| (*window, [Lang::En, Lang::Zh][at % 2]))
        });
    pairs.collect()
}

sweep!(in_an_article_everything_can_be_read);
fn in_an_article_everything_can_be_read(extent: Extent) {
    let windows = [window("embed", (720, 450)), window("embed", (358, 450))];
    let sample = ["three-sites", "all-must-agree", "purge"];
    assert_in_sight(extent, &sample, |id| in_languages(extent, id, &windows));
}

sweep!(in_the_narrowest_column_everything_can_be_read);
fn in_the_narrowest_column_everything_can_be_read(extent: Extent) {
    let windows = [window("embed", (320, 560))];
    let sample = ["election", "lose-a-write", "leader-dies"];
    assert_in_sight(extent, &sample, |id| in_languages(extent, id, &windows));
}

sweep!(on_a_laptop_and_a_slide_everything_can_be_read);
fn on_a_laptop_and_a_slide_everything_can_be_read(extent: Extent) {
    let windows = [window("story", (1366, 650)), window("embed", (960, 600))];
    let sample = ["recipe-lock", "happy-path"];
    assert_in_sight(extent, &sample, |id| in_languages(extent, id, &windows));
}

sweep!(on_a_phone_and_at_twice_the_size_everything_can_be_read);
fn on_a_phone_and_at_twice_the_size_everything_can_be_read(extent: Extent) {
    let sample = ["lock-by-hand", "manual-recovery", "early-ack"];
    assert_in_sight(extent, &sample, |id| {
        let at = sweep::spread(id);
        let rotating = match at % 4 {
            // In an article that is 720 pixels wide, the margins leave 684 for the frame.
            0 => window("embed", (684, 450)),
            1 => window("story", (720, 450)),
            2 => window("embed", (354, 560)),
            _ => window("story", (640, 360)),
        };
        let mut all = in_languages(extent, id, &[window("story", (390, 664))]);
        all.push((rotating, [Lang::En, Lang::Zh][at / 4 % 2]));
        all
    });
}

sweep!(a_teachers_long_text_scrolls_and_outlasts_the_answer);
fn a_teachers_long_text_scrolls_and_outlasts_the_answer(extent: Extent) {
    const PAGE_DOWN: &str = "\u{e00f}";
    let paragraphs =
        "The first words of a paragraph that is repeated until it fits nowhere.\n\n".repeat(20);
    let code = format!("echo {}\n\n  indented", "long ".repeat(40));
    let lesson = format!(
        "# Long\n\nIt begins.\n\n```zab\nensemble servers=3 seed=1\nuntil quiet\n```\n\n## One {{#one}}\n\n```zab\nrun 1s\n```\n\n\
         {paragraphs}```sh\n{code}\n```\n\n| a | b |\n| - | - |\n| 1 | 2 |\n\n\
         ### Which one?\n\n- [ ] This\n  > Not this.\n- [x] That\n  > Yes, that.\n\n## Two\n\n```zab\nrun 1s\n```\n\nIt ends.\n"
    );
    let hash = format!("at=beat:one&{}", carried(&lesson));
    in_browser(async |site, browser| {
        for (ui, width, height) in extent.only(
            &[1, 2],
            [
                ("embed", 960, 600),
                ("embed", 358, 450),
                ("present", 1024, 768),
            ],
        ) {
            let mut view = View::sized(width, height);
            view.reduced_motion = true;
            let page = browser
                .open(&site.page(), &format!("ui={ui}"), &hash, &view)
                .await;
            page.wait_until(&format!(
                "!!document.querySelector('pre') && {IN_SIGHT} === ''"
            ))
            .await;
            assert_eq!(
                page.value("document.querySelector('pre').textContent")
                    .await,
                code
            );
            page.assert_accessible().await;
            // In a lecture the clicker scrolls, wherever the focus is.
            if ui == "embed" {
                page.value("document.querySelector('.prose').focus()").await;
            }
            page.keys(PAGE_DOWN).await;
            page.wait_until("document.querySelector('.prose').scrollTop > 0")
                .await;
            assert_eq!(page.count(".reply, .toast").await, 0);

            page.value("document.querySelector('.prose').scrollTop = 1e6")
                .await;
            page.press("answer", "b").await;
            page.click("[data-kind=next], [data-kind=hall][data-id=next]")
                .await;
            page.wait_until(&format!(
                "!!document.querySelector('.reply') && {IN_SIGHT} === ''"
            ))
            .await;
            let text = page
                .value("document.querySelector('.read').innerText")
                .await;
            for part in ["The first words", "Which one?", "Yes, that."] {
                assert!(
                    text.as_str().is_some_and(|it| it.contains(part)),
                    "{ui}: {part}"
                );
            }
        }
    });
}

#[test]
fn the_check_sees_each_kind_of_flaw() {
    in_browser(async |site, browser| {
        let frame = window("embed", (720, 450));
        let page = frame.open(&browser, &site, "leader-dies", Lang::En).await;
        page.value("location.hash = 'at=beat:power-loss'").await;
        page.wait_until("document.querySelector('#stem') !== null")
            .await;
        for (rule, flaw) in [
            ("", ""),
            (".read { max-height: 20px; overflow: hidden }", "is cut"),
            (
                ".app .page .act { position: relative; top: 30px }",
                "is hidden",
            ),
            (".app .pictures { display: none }", "no stage"),
            ("svg.stage text { font-size: 8px !important }", " px"),
            (
                ".app .page .prose { max-height: 9px; overflow: hidden }",
                "cannot be scrolled",
            ),
            (
                ".app .page .answers { position: relative; top: -50px }",
                "is cut",
            ),
        ] {
            let spoil = format!(
                "(s => (s.replaceSync('{rule}'), document.adoptedStyleSheets = [s], 0))(new CSSStyleSheet())"
            );
            page.value(&spoil).await;
            let found: Value = page.value(IN_SIGHT).await;
            let found = found.as_str().expect("a text");
            assert!(
                found.contains(flaw) && found.is_empty() == flaw.is_empty(),
                "{rule}: {found}"
            );
        }
    });
}
