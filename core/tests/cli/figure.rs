//! Tests `zablab figure`, which saves an SVG picture of a simulation run. The command must accept the same names for points
//! in a run as the web page does.

use std::fs;
use std::process::Command;

use zablab_core::base::Lang;
use zablab_core::lab::{Action, Direction, Handout, HandoutChapter, Lab};
use zablab_tests::{Extent, sweep};

use crate::program::program;

/// Returns the exit code, the content of `x.svg`, and standard error. The script is saved as `own.zab`.
fn figure(script: &str, arguments: &str) -> (Option<i32>, String, String) {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    fs::write(dir.path().join("own.zab"), script).expect("it can be written to");
    let mut command = Command::new(program());
    command.current_dir(&dir).args(["figure", "--out", "x.svg"]);
    let done = command.args(arguments.split(' ')).output();
    let done = done.expect("the program starts");
    let svg = fs::read_to_string(dir.path().join("x.svg")).unwrap_or_default();
    let complaints = String::from_utf8_lossy(&done.stderr).into_owned();
    (done.status.code(), svg, complaints)
}

fn drawn(arguments: &str) -> String {
    let (code, svg, complaints) = figure("", arguments);
    assert_eq!((code, &*complaints), (Some(0), ""), "{arguments}");
    svg
}

/// All text in an SVG, with a space between two text elements.
fn words(svg: &str) -> String {
    let without_tags = |text: &str| -> String {
        let pieces = text.split('<').filter_map(|it| it.split_once('>'));
        pieces.map(|(_, text)| text).collect()
    };
    let texts = svg.split("<text").skip(1).map(without_tags);
    texts.collect::<Vec<_>>().join(" ").trim().to_owned()
}

#[test]
#[ignore = "slow"]
fn every_kind_needs_nothing_else_and_has_only_greys_on_request() {
    for kind in ["--lang en", "--chart", "--animate"] {
        for (grey, is_grey) in [("", false), (" --grey", true)] {
            let svg = drawn(&format!("leader-dies --at no-answer {kind}{grey}"));
            for foreign in [
                "var(",
                "light-dark",
                "color-mix",
                "class=",
                "href",
                "pathLength",
                "paint-order",
            ] {
                assert!(!svg.contains(foreign), "{kind}: {foreign}");
            }
            let colours = svg.split("=\"#").skip(1).map(|it| &it[..6]);
            let hues = colours.filter(|it| it[..2] != it[2..4] || it[..2] != it[4..]);
            assert_eq!(hues.count() == 0, is_grey, "{kind}");
            let event = if kind == "--chart" {
                "timeout"
            } else {
                "no power"
            };
            assert!(words(&svg).contains(event), "{kind}");
            assert_eq!(svg.contains("@keyframes"), kind == "--animate");
        }
    }
}

#[test]
fn the_option_layout_wins_over_the_scripts_own_and_a_wrong_one_lists_them_all() {
    let commands = "ensemble servers=3\nuntil quiet\nclient a\na create /x\nuntil quiet\n";
    let svg = |head: &str, options: &str| {
        let (code, svg, _) = figure(&format!("{head}\n{commands}"), &format!("own.zab{options}"));
        assert_eq!(code, Some(0), "{head} {options}");
        svg
    };
    let words = ["servers", "messages", "clients", "storage"];
    let named = words.map(|word| svg(&format!("# layout: {word}"), ""));
    assert_eq!(named[0], svg("# layout: two racks", ""));
    for (index, word) in words.iter().enumerate() {
        let chosen = svg("# layout: clients", &format!(" --layout {word}"));
        let same = named.iter().map(|it| *it == chosen);
        assert!(same.eq((0..4).map(|it| it == index)), "{word}");
    }
    let second = svg("# layout: storage S2", "");
    assert!(second == svg("", " --server 2") && second != named[3]);
    for options in ["--server 4", "--server 2 --layout clients"] {
        let (code, _, complaints) = figure(commands, &format!("own.zab {options}"));
        assert!(
            code == Some(2) && complaints.contains("--server"),
            "{complaints}"
        );
    }
    let (code, _, complaints) = figure(commands, "own.zab --layout chart");
    assert_eq!(code, Some(2));
    assert!(
        words.iter().all(|it| complaints.contains(it)),
        "{complaints}"
    );
    let (code, _, complaints) = figure(commands, "own.zab --layout clients --chart");
    assert_eq!(code, Some(2));
    assert!(complaints.contains("--animate"), "{complaints}");
}

/// LibreOffice paints a stroke over the letters, and aligns each `<tspan>` by itself.
#[test]
fn a_halo_lies_behind_its_label_and_a_centred_label_is_one_piece() {
    let svg = drawn("election");
    let labels: Vec<_> = (svg.split("<text").skip(1))
        .filter_map(|rest| rest.split_once("</text>")?.0.split_once('>'))
        .collect();
    let (mut halos, mut centred_zxids) = (0, 0);
    for (nth, (attributes, text)) in labels.iter().enumerate() {
        if attributes.contains("stroke") {
            let (above, same_text) = labels[nth + 1];
            assert!(!above.contains("stroke") && same_text == *text, "{text}");
            halos += 1;
        }
        if !attributes.contains(r#"text-anchor="start""#) {
            assert!(!text.contains("<tspan"), "{text}");
            centred_zxids += text.matches('·').count();
        }
    }
    assert!(halos > 0 && centred_zxids > 0);
}

#[test]
fn a_chart_numbers_the_moves_in_its_rows_and_in_its_legend() {
    let chart = "leader-dies --from your-write --at power-loss";
    let rows = words(&drawn(&format!("{chart} --no-caption")));
    let mut rest = &*rows;
    for heading in ["create", "REQUEST", "PROPOSAL", "fsync", "ACK", "no power"] {
        (_, rest) = rest.split_once(heading).expect(&rows);
    }
    for lang in [Lang::En, Lang::Zh] {
        let mut lab = Lab::open_story(Some("leader-dies")).charted();
        lab.dispatch(Action::Go("power-loss".to_owned()));
        let moves = lab.moves_since(Some("your-write")).expect("it is a range");
        let numbers = Vec::from_iter((1..=moves.len()).map(|it| it.to_string()));
        // Moves that add to one column share a list above it.
        assert!(rows.replace(',', "").contains(&numbers.join(" ")), "{rows}");
        let numbered = |(nth, it): (usize, _)| format!("{}{it}", nth + 1);
        let lines = moves.iter().map(|it| it.line.get(lang));
        let legend: String = lines.enumerate().map(numbered).collect();
        let all = words(&drawn(&format!("{chart} --lang {}", lang.tag())));
        assert!(
            all.replace(' ', "").contains(&legend.replace(' ', "")),
            "{all}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_text_of_a_user_stays_text() {
    let script = "zablab 1\nensemble servers=3 seed=7\nuntil leader within=5s\nclient a server=1\nrun 300ms\n\
                  beat before\na create /x \"<b>&\\\"\"\nuntil reply a within=2s\nbeat after\n";
    for kind in ["--lang en", "--chart", "--animate"] {
        let (code, svg, _) = figure(script, &format!("own.zab {kind}"));
        assert_eq!(code, Some(0));
        assert!(words(&svg).contains("/x: &lt;b&gt;&amp;&quot;"), "{svg}");
        assert!(!svg.contains("<b>"), "{kind}");
    }
    let (code, svg, complaints) = figure(&format!("{script}expect data /x \"y\"\n"), "own.zab");
    assert_eq!(code, Some(1));
    assert!(complaints.starts_with("own.zab:10:") && !svg.is_empty());
}

#[test]
fn bad_input_is_named_and_nothing_is_written() {
    for (arguments, named) in [
        ("leader-die", "did you mean \"leader-dies\"?"),
        ("own.zab", "own.zab:2:"),
        ("leader-dies --at nowhere", "power-loss, no-answer"),
        ("leader-dies --at t=999999", "--at: There is no step"),
        ("leader-dies --from ?", "--from: “?” is not a moment"),
        ("leader-dies --at copies --from returned", "begin earlier"),
        ("leader-dies --chart --animate", "choose one"),
        ("leader-dies --lang fr", "expected a language"),
        ("leader-dies --out x.png", "rsvg-convert"),
        ("leader-dies --out no/x.svg", "no/x.svg: "),
        ("rolling-restart --from t=0", "at most 60 moves"),
    ] {
        let (code, svg, complaints) = figure("zablab 1\nensemble servers=many\n", arguments);
        assert_eq!((code, &*svg), (Some(2), ""), "{arguments}");
        assert!(complaints.contains(named), "{arguments}: {complaints}");
    }
}

sweep!(
    #[ignore = "slow"]
    no_moment_passes_an_open_question_and_a_handout_has_every_chapter_without_an_explanation
);
fn no_moment_passes_an_open_question_and_a_handout_has_every_chapter_without_an_explanation(
    extent: Extent,
) {
    let asking = extent
        .lessons()
        .filter(|it| Lab::open_story(Some(it.id)).story_view().questions > 0);
    for id in asking.map(|it| it.id) {
        let mut lab = Lab::open_story(Some(id));
        let handout = Handout::of(&lab, false).chapters;
        assert_eq!(handout.len(), lab.story_view().chapters.len(), "{id}");
        let asked: Vec<_> = handout.iter().flat_map(|it| &it.question).collect();
        let graded = asked.iter().filter(|it| it.is_graded);
        assert_eq!(graded.count(), lab.story_view().questions, "{id}");
        let chapter = lab
            .story_view()
            .chapters
            .into_iter()
            .filter_map(|it| it.step);
        lab.dispatch(Action::Seek(chapter.max().unwrap_or(0)));
        assert!(lab.is_asking(), "{id}");
        let (moment, recent) = (lab.present_moment(), lab.recent_moves());
        assert_eq!(Some(&moment.shot), lab.shot().as_ref(), "{id}");
        assert_eq!(moment.text, lab.story_view().plain(), "{id}");
        let is_seen = |steps: u64| steps <= lab.transport().step;
        assert!(recent.moves.iter().all(|it| is_seen(it.shot.scene().steps)));
        let mut later = lab.clone();
        later.dispatch(Action::Go(format!("t={}", lab.transport().step + 1)));
        let texts = |parts: &[HandoutChapter]| -> Vec<_> {
            parts
                .iter()
                .map(|it| (it.moment.text.clone(), it.question.clone()))
                .collect()
        };
        assert_eq!(
            texts(&Handout::of(&later, false).chapters),
            texts(&handout),
            "{id}"
        );
        let printed = handout.iter().map(|it| &it.moment);
        for text in printed.chain([&moment]).map(|it| &it.text.en) {
            let mut reasons = asked.iter().flat_map(|it| &it.answers);
            let plain = |it| zablab_core::lab::glossary::plain(it).en;
            assert!(!reasons.any(|it| text.contains(&plain(&it.why))), "{id}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_page_offers_the_whole_way_to_a_chapter_from_anywhere_on_it_and_in_the_full_view() {
    let lines = |lab: &Lab| {
        let recent = lab.recent_moves();
        let way = recent.moves[recent.chapter_start..].iter();
        way.map(|it| it.line.en.clone()).collect::<Vec<_>>()
    };
    for (from, to) in [("your-write", "copies"), ("new-leader", "returned")] {
        let mut full = Lab::open(Some("leader-dies"));
        full.dispatch(Action::Go(to.to_owned()));
        let way = full.moves_since(None).expect("something happens");
        let way: Vec<_> = way.into_iter().map(|it| it.line.en).collect();
        assert!(way.len() > 2);
        assert_eq!(lines(&full), way);
        full.ask_questions(true);
        full.dispatch(Action::Go(from.to_owned()));
        let (direction, watch) = (Direction::Forward, true);
        full.dispatch(Action::Move { direction, watch });
        assert_eq!(lines(&full), way);
    }
    assert!(lines(&Lab::open_story(Some("leader-dies"))).len() > 2);
}
