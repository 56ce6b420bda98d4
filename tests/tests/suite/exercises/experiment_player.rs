//! An experiment in the lab: its block in a lesson, its comments in a script, and its runs on the
//! stage.

use std::sync::Arc;

use zablab_core::base::Lang;
use zablab_core::lab::editor::Draft;
use zablab_core::lab::experiment::{Experiment, Sweep};
use zablab_core::lab::lesson::{Element, Lesson, LessonFiles, Node};
use zablab_core::lab::map::{MapAction, ShownExperiment};
use zablab_core::lab::{Action, Activity, Given, Lab};
use zablab_core::view::experiment::RUNS;
use zablab_core::view::stage::StageLayout;

const SCRIPT: &str = "# title: More voters
# vary: servers=3,5,7
# measure: messages
ensemble servers=3
until quiet
client a server=1
until quiet
beat start
a create /x
until quiet
";

const QUESTION: &str = "### How many with seven?\n\n- [x] More\n  > Yes.\n- [ ] Fewer\n  > No.\n";

fn lesson_text(block: &str) -> String {
    format!(
        "# T\n\nBefore.\n\n```zab\nuntil quiet\n```\n\n## One {{#one}}\n\n```zab\nrun 1s\n```\n\n\
         Text.\n\n## Cost {{#cost}}\n\n```experiment\n{block}```\n\nLook.\n\n{QUESTION}\n\
         ## End {{#end}}\n\nDone.\n"
    )
}

fn read(lesson: &str, translation: Option<&str>) -> Arc<Lesson> {
    let files = LessonFiles {
        lesson: lesson.to_owned(),
        translation: translation.map(str::to_owned),
    };
    Arc::new(Lesson::read(files).expect("it opens"))
}

fn act(lab: &mut Lab, action: Action) {
    lab.dispatch(action);
    while lab.work(5_000) {}
}

fn at_experiment(lesson: Arc<Lesson>) -> Lab {
    let mut lab = Lab::open_lesson(lesson).expect("it runs");
    act(&mut lab, Action::Go("beat:cost".to_owned()));
    lab
}

fn with_script(script: &str) -> Lab {
    let mut lab = Lab::open_story(None);
    act(&mut lab, Action::Load(script.to_owned()));
    lab
}

fn shown(lab: &Lab) -> Arc<ShownExperiment> {
    Arc::clone(lab.experiment().expect("the experiment is shown"))
}

fn choose(lab: &mut Lab, value: usize, run: Option<usize>) -> (usize, usize) {
    act(lab, Action::Map(MapAction::Choose { value, run }));
    (shown(lab).state.value, shown(lab).state.run)
}

fn watch(lab: &mut Lab) {
    act(lab, Action::Map(MapAction::Watch { watch: false }));
}

fn line_of(text: &str, part: &str) -> u32 {
    text.lines().position(|it| it.contains(part)).expect(part) as u32 + 1
}

#[test]
fn a_chapter_shows_whole_curves_that_grow_to_the_sweeps_results() {
    let mut lab = Lab::open_lesson(read(&lesson_text(SCRIPT), None)).expect("it runs");
    assert!(lab.experiment().is_none() && !lab.is_mapping());
    lab.dispatch(Action::Go("beat:cost".to_owned()));
    let mut rounds = vec![shown(&lab).results.rounds()];
    while lab.work(64) {
        rounds.push(shown(&lab).results.rounds());
    }
    rounds.dedup();
    assert_eq!(rounds, Vec::from_iter(0..=RUNS));
    let experiment = Experiment::required(SCRIPT, None, None).expect("it is one");
    assert_eq!(&shown(&lab).results, Sweep::finished(experiment).results());
    assert_eq!(lab.activity(), Activity::Lesson);

    lab.dispatch(Action::Give(Given::Answer(0)));
    lab.dispatch(Action::NextChapter);
    assert!(lab.experiment().is_none(), "the next chapter has its stage");
    lab.dispatch(Action::SeekBeat("cost".to_owned()));
    assert!(!shown(&lab).is_busy, "it is not run again");
}

#[test]
fn an_open_prediction_hides_the_later_values_everywhere() {
    // Only the runs with three servers pass, so a count of failures would tell of the others.
    let script = format!("{SCRIPT}expect leader 3\n");
    let mut lab = at_experiment(read(&lesson_text(&script), None));
    assert_eq!(choose(&mut lab, 2, None).0, 0);
    assert_eq!(shown(&lab).table().len(), 2);
    assert!(shown(&lab).spoken().en.starts_with("3; 7 messages"));
    assert!(shown(&lab).remarks().is_empty());
    watch(&mut lab);
    assert_eq!(lab.frame().servers.len(), 3);
    act(&mut lab, Action::Map(MapAction::Back));
    assert!(lab.is_asking() && shown(&lab).state.hides_above_own);

    act(&mut lab, Action::Give(Given::Answer(1)));
    assert_eq!(shown(&lab).state.value, 2, "the answer is selected");
    assert_eq!(shown(&lab).table()[3][0].en, "7 (11 failed)");
    assert!(shown(&lab).remarks().en.contains("22 of 33"));
    lab.forget_answers();
    assert_eq!(shown(&lab).state.value, 0);

    let link = MapAction::Follow {
        fragment: "map=chapter&cell=3,1&watch=on".to_owned(),
        watch: false,
    };
    act(&mut lab, Action::Map(link));
    assert_eq!(lab.frame().servers.len(), 7);
    act(&mut lab, Action::Map(MapAction::Back));
    assert!(
        !lab.is_asking(),
        "a link to a hidden run skips the question"
    );
}

#[test]
fn a_chosen_run_stays_chosen_and_within_the_sweep() {
    let mut lab = with_script(&SCRIPT.replace("messages", "latency"));
    let typical = shown(&lab).results.typical_run(1);
    assert_eq!(choose(&mut lab, 1, None), (1, typical));
    assert_eq!(choose(&mut lab, 1, Some(4)), (1, 4));
    assert_eq!(choose(&mut lab, 2, None), (2, 4));
    assert_eq!(choose(&mut lab, 99, Some(99)), (2, RUNS - 1));
}

#[test]
fn a_run_is_watched_in_its_view_and_leaves_the_lesson_as_it_was() {
    let mut lab = at_experiment(read(&lesson_text(SCRIPT), None));
    act(&mut lab, Action::Give(Given::Answer(0)));
    choose(&mut lab, 1, Some(6));
    let (before, experiment) = (lab.story_view(), shown(&lab));
    watch(&mut lab);
    assert!(matches!(lab.activity(), Activity::MapRun(_)));
    assert_eq!(lab.layout(), StageLayout::Messages);
    assert_eq!(lab.frame().servers.len(), 5);
    let run = &experiment.results.runs[1][6];
    assert_eq!(lab.transport().step, run.watch_from);
    assert_ne!(lab.story_view().text.en, "Before.", "no text of the lesson");
    let fragment = lab.map_fragment().expect("the run has an address");
    assert_eq!(fragment, "map=chapter&cell=2,7&watch=on");

    act(&mut lab, Action::NextChapter);
    assert_eq!(lab.story_view().consequence, Some(experiment.sentence()));
    act(&mut lab, Action::Map(MapAction::Back));
    assert_eq!((lab.story_view(), shown(&lab)), (before, experiment));
    assert_eq!(lab.layout(), StageLayout::Servers);
    assert!(lab.saved().is_none() && lab.map_fragment().is_none());

    choose(&mut lab, 0, Some(0));
    let watch = false;
    act(&mut lab, Action::Map(MapAction::Follow { fragment, watch }));
    let name = lab.experiment_run_name().expect("the link plays the run");
    assert_eq!(name.en, "servers=5, run 7");
}

#[test]
#[ignore = "slow"]
fn each_bundled_experiment_plays_a_run_from_its_start_to_its_sentence() {
    let mut played = 0;
    for id in Lab::gallery().into_iter().map(|card| card.id) {
        let mut lab = Lab::open_story(Some(&id));
        let Some(block) = lab.lesson().and_then(|it| it.experiments().next().cloned()) else {
            continue;
        };
        lab.dispatch(Action::Go(format!("beat:{}", block.chapter)));
        while shown(&lab).results.rounds() == 0 {
            lab.work(500);
        }
        let experiment = shown(&lab);
        let run = &experiment.results.runs[experiment.state.value][0];
        act(&mut lab, Action::Map(MapAction::Watch { watch: true }));
        let layout = experiment.results.measures[0].layout();
        assert_eq!(lab.layout().word(), layout.word(), "{id}");
        let mut frames = 0;
        while lab.advance(1_000_000) && frames < 20 {
            frames += 1;
        }
        assert!(lab.transport().step > run.watch_from, "{id} plays");
        while lab.is_playing() && lab.keeps_writing() {
            lab.advance(1_000_000);
        }
        if lab.is_playing() {
            act(&mut lab, Action::NextChapter);
        }
        let said = lab.story_view().consequence;
        assert_eq!(said, Some(experiment.sentence()), "{id}");
        assert!(lab.own_run().is_some_and(|it| it.has_ended), "{id}");
        played += 1;
    }
    assert_eq!(played, 5);
}

#[test]
fn a_run_that_gets_stuck_can_be_watched() {
    let mut lab = with_script(&format!(
        "{SCRIPT}crash 3 power\nuntil leader 2 within=20s\n"
    ));
    choose(&mut lab, 1, Some(0));
    assert_eq!(shown(&lab).sentence().head.en, "This run fails.");
    watch(&mut lab);
    act(&mut lab, Action::NextChapter);
    let said = lab.story_view().consequence.expect("it has ended");
    assert!(
        said.text.en.starts_with("Line 12 of its script: "),
        "{said:?}"
    );
}

#[test]
fn a_script_is_an_experiment_in_the_story_view_and_a_run_in_the_full_view() {
    let mut lab = with_script(&SCRIPT.replace('\n', "\r\n"));
    assert!(!shown(&lab).is_chapters && lab.notice().is_none());
    assert!(lab.take_new_experiment() && !lab.take_new_experiment());
    assert_eq!(lab.detour_depth(), 0);
    act(&mut lab, Action::Map(MapAction::Close));
    watch(&mut lab);
    assert_eq!(lab.detour_depth(), 1);
    lab.leave_detours(0);
    assert_eq!(shown(&lab).results.title.en, "More voters");
    lab.ask_questions(false);
    assert!(lab.experiment().is_none());
    lab.ask_questions(true);
    assert!(!shown(&lab).is_busy);
}

#[test]
fn a_script_with_faulty_or_ordinary_comments_still_runs() {
    let steps = with_script(SCRIPT).transport().total;
    for (right, wrong, line) in [
        ("servers=3,5,7", "server=3,5,7,many", Some(2)),
        ("measure: messages", "measure: mesages", Some(3)),
        ("servers=3,5,7", "try more servers", None),
        ("measure: messages", "measure: how long it takes", None),
    ] {
        let mut lab = with_script(&SCRIPT.replace(right, wrong));
        assert!(lab.experiment().is_none() && !lab.take_new_experiment());
        assert_eq!(lab.transport().total, steps, "{wrong}");
        let place = lab.notice().and_then(|it| it.place);
        assert_eq!(place.map(|(line, _)| line), line, "{wrong}");
    }
}

#[test]
fn the_check_reports_a_blocks_mistake_at_its_line_and_the_lesson_opens() {
    let good = read(&lesson_text(SCRIPT), None).check();
    assert!(good.holds && good.problems.is_empty(), "{good:?}");
    for (right, wrong, reported_at) in [
        ("measure: messages", "measure: mesages", "mesages"),
        ("servers=3,5,7", "servrs=3,5,7", "servrs"),
        ("a create /x", "a craete /x", "craete"),
        (
            "a create /x",
            "a create /x\nexpect leader 1",
            "```experiment",
        ),
    ] {
        let text = lesson_text(&SCRIPT.replace(right, wrong));
        let checked = read(&text, None).check();
        let lines = Vec::from_iter(checked.problems.iter().map(|it| it.line));
        assert_eq!(lines, [line_of(&text, reported_at)], "{checked:?}");
        assert!(!checked.holds && !checked.problems[0].is_error, "{wrong}");
    }
    let twice = format!("{SCRIPT}```\n\n```experiment\n{SCRIPT}");
    let lesson = read(&lesson_text(&twice), None);
    assert_eq!(lesson.experiments().count(), 1);
    assert!(lesson.warnings()[0].what.en.contains("is ignored"));
}

#[test]
fn other_code_with_the_tag_stays_on_display() {
    let plain = SCRIPT.replace("# vary", "# We vary");
    for (code, doubts) in [
        ("Heat the water.\n", 0),
        ("# title: Lab 3\n", 0),
        ("# measure: the heat\nprint(heat)\n", 0),
        (&*plain, 1),
    ] {
        let lesson = read(&lesson_text(code), None);
        assert!(lesson.warnings().is_empty(), "{code}");
        let checked = lesson.check();
        assert_eq!((checked.holds, checked.problems.len()), (true, doubts));
        let lab = at_experiment(lesson);
        assert!(lab.experiment().is_none());
        let block = vec![Node::CodeBlock(code.trim_end().to_owned())];
        let block = Node::Element(Element::Language("experiment".to_owned()), block);
        assert_eq!(lab.story_view().prose.get(Lang::En)[0], block);
    }
}

#[test]
fn a_translation_supplies_the_title() {
    let translation = format!(
        "# 题\n\n之前。\n\n## 一\n\n正文。\n\n## 代价\n\n```experiment\n# title：更多投票者\n```\n\n\
         请看。\n\n{QUESTION}\n## 完\n\n结束。\n"
    );
    let lab = at_experiment(read(&lesson_text(SCRIPT), Some(&translation)));
    let title = &shown(&lab).results.title;
    assert_eq!((&*title.en, &*title.zh), ("More voters", "更多投票者"));
    assert_eq!(lab.story_view().text.zh, "请看。");
}

#[test]
fn the_editor_previews_the_whole_plot_and_follows_an_edit() {
    let (mut draft, mut lab) = (Draft::default(), Lab::open_story(None));
    for (values, count) in [("3,5,7", 3), ("3,5", 2)] {
        let text = lesson_text(&SCRIPT.replace("3,5,7", values));
        let line = line_of(&text, "# vary");
        draft.read(LessonFiles {
            lesson: text,
            translation: None,
        });
        while draft.work() {}
        let moment = draft.moment_at(line, false).expect("a moment");
        lab.preview(draft.playable().expect("it plays"), &moment);
        while lab.work(5_000) {}
        assert_eq!(shown(&lab).visible_values(), 1);
        lab.preview_block(draft.block_at(line, false).expect("a block"));
        assert_eq!(shown(&lab).visible_values(), count);
    }
}
