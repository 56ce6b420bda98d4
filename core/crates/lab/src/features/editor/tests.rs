//! Tests of the lesson editor. Each edits a lesson's text as the page does, and plays the lesson again to see what the edit did.

use crate::seeds;
use crate::sweep;
use crate::sweep::Extent;
use zablab_script::scenario::generate::{Class, play};
use zablab_script::scenario::{parse, print};
use zablab_sim::world::command::{Command, CrashKind};
use zablab_store::base::rng::Subject;
use zablab_store::base::{Dice, Instant, ServerId, Text};
use zablab_view::inspect::Operation;

use super::*;
use crate::{Action, Lab};

/// A lesson with every kind of wait, a script block below a question, and characters that take two UTF-16 code units.
const MIXED: &str = "---\nlang: en\n---\n# 🦓 Waits\n\n~~~zab\nuntil quiet\nclient a server=1\nuntil quiet\n~~~\n\n## One 🦓\n\n\
    ```lesson\nbutton: Write\n```\n\n```zab\na create /x \"1\"\nrun 9ms\n```\n\nText.\n\n### Which?\n\n* [X] This\n* [ ] That\n\n\
    ```zab\nstep 7\ncrash 3 power\nuntil leader 3 within=300ms\n```\n## Words\n## Two\n```zab\nat 2s\nbeat inner\na set /x \"2\"\nuntil quiet\nbeat two\na set /x \"3\"\nrun 30ms\nexpect committed /x\n```";

fn files(lesson: &str) -> LessonFiles {
    LessonFiles {
        lesson: lesson.to_owned(),
        translation: None,
    }
}

fn read(lesson: &str) -> Draft {
    let mut draft = Draft::default();
    draft.read(files(lesson));
    while draft.work() {}
    draft
}

fn checked(mut draft: Draft) -> Vec<LessonProblem> {
    draft.check();
    draft.problems()
}

fn source(draft: &Draft) -> String {
    let lines: Vec<&str> = draft.lines.all().map(|it| draft.lines.text(it)).collect();
    lines.join("\n")
}

fn line(text: &str, part: &str) -> u32 {
    text.lines().position(|it| it.contains(part)).expect(part) as u32 + 1
}

/// The new text, and what is selected in it.
fn apply(text: &str, edit: &Edit) -> (String, String) {
    let mut units: Vec<u16> = text.encode_utf16().collect();
    let (replaced, selected) = (&edit.replaced, &edit.selected);
    units.splice(
        replaced.start as usize..replaced.end as usize,
        edit.text.encode_utf16(),
    );
    let selected = &units[selected.start as usize..selected.end as usize];
    [&units[..], selected]
        .map(|it| String::from_utf16(it).expect("no sign is cut"))
        .into()
}

/// Returns the time of each step of a run, the time at which the run ends, and the hash of its final state.
fn events(lab: &Lab) -> (Vec<Instant>, Instant, String) {
    let mut lab = Lab::new(lab.run().branch().whole().script().as_str()).expect("it runs");
    lab.dispatch(Action::Seek(u64::MAX));
    let timeline = &lab.run().branch().timeline;
    let steps = (0..timeline.len()).filter_map(|it| Some(timeline.index(it)?.at));
    (steps.collect(), timeline.now(), lab.frame().digest.clone())
}

fn lab_of(draft: &Draft) -> Lab {
    Lab::open_lesson(Arc::clone(draft.playable().expect("it plays"))).expect("it runs")
}

fn random_lesson(seed: u64) -> String {
    let script = print::program(
        play(seed, [Class::A, Class::B][seed as usize % 2])
            .0
            .program(),
    );
    let lab = Lab::new(&script).expect("it ran before");
    let draft = read(&lab.as_lesson(Lang::En).lesson);
    assert_eq!(draft.problems, [], "seed {seed}");
    assert_eq!(events(&lab_of(&draft)), events(&lab), "seed {seed}");
    source(&draft)
}

/// Returns the moments at which the lesson pauses, and `count` steps that are evenly spread over the run after its set-up.
fn moments(draft: &Draft, count: u64) -> Vec<PreviewMoment> {
    let steps: Vec<u64> = draft.stops().filter_map(|it| it.step).collect();
    let end = lab_of(draft).run().branch().whole().timeline.len();
    let len = end - steps[0];
    let spread = (0..count.min(len)).map(|n| PreviewMoment::Step(end - n * len / count.min(len)));
    let stops = draft
        .stops()
        .map(|it| PreviewMoment::Chapter(it.id.to_owned()));
    stops.take(count as usize).chain(spread).collect()
}

fn samples(extent: Extent) -> impl Iterator<Item = (String, u64)> {
    let written = [(EXAMPLE.to_owned(), 16), (MIXED.to_owned(), 30)];
    written
        .into_iter()
        .chain(seeds::or_fresh(1..=extent.seeds(4)).map(|seed| (random_lesson(seed), 2)))
}

#[test]
fn a_chinese_draft_begins_in_chinese_and_its_warnings_are_whole() {
    let chinese = example(Lang::Zh);
    let draft = read(chinese);
    assert_eq!(draft.lang(), Lang::Zh);
    assert_eq!(events(&lab_of(&draft)), events(&lab_of(&read(EXAMPLE))));
    assert_eq!(checked(draft), []);

    let wrong = chinese.replace("\nheal\n", "\nexpect leader 1\nheal\n") + "### 小结\n";
    let problems = checked(read(&wrong));
    let [picture, claim] = &problems[..] else {
        panic!("{problems:#?}");
    };
    assert!(picture.what.zh.contains("别的小标题"));
    assert_eq!(claim.what.zh, "“expect leader 1”不成立：Leader 是 S3。");
}

/// The `expect` assertions that fail with the lesson's own seed.
fn failures(draft: &Draft) -> Vec<Text> {
    let steps = lab_of(draft).run().branch().whole().timeline.len();
    let checked = draft.playable().expect("it plays").check_within(steps + 1);
    checked.problems.into_iter().map(|it| it.what).collect()
}

sweep!(
    #[ignore = "slow"]
    an_inserted_chapter_ends_at_its_moment_and_leaves_the_events_as_they_were
);
fn an_inserted_chapter_ends_at_its_moment_and_leaves_the_events_as_they_were(extent: Extent) {
    for (text, count) in samples(extent) {
        let draft = read(&text);
        let before = events(&lab_of(&draft));
        for (nth, moment) in moments(&draft, count).into_iter().enumerate() {
            let (edit, wanted) = match nth % 3 {
                0 => (draft.insert_question(&moment), "What happens next?"),
                _ => (draft.insert_chapter(&moment), "New chapter"),
            };
            let (text, selected) = apply(&text, &edit.expect("it has a place"));
            let after = read(&text);
            assert_eq!(
                (&*selected, &after.problems),
                (wanted, &Vec::new()),
                "{text}"
            );
            assert_eq!(events(&lab_of(&after)), before, "{moment:?}\n{text}");
            let new = after
                .moment_at(line(&text, wanted), false)
                .expect("it is a stop");
            assert_eq!(after.step_of(&new), draft.step_of(&moment), "{text}");
        }
    }
}

sweep!(
    #[ignore = "slow"]
    every_offered_fact_holds_where_it_is_inserted
);
fn every_offered_fact_holds_where_it_is_inserted(extent: Extent) {
    let mut kinds = std::collections::BTreeSet::new();
    for (text, count) in samples(extent) {
        let draft = read(&text);
        let (before, failed) = (events(&lab_of(&draft)), failures(&draft));
        for moment in moments(&draft, count) {
            let facts = draft.facts(&moment, 1).all;
            let mut edit = draft
                .insert_fact(&moment, 1, &facts[0])
                .expect("it has a place");
            // All facts would be inserted at the same place, so a single run can check them together.
            let codes: Vec<String> = facts
                .iter()
                .map(|it| format!("expect {}", it.code()))
                .collect();
            edit.text = edit.text.replacen(&codes[0], &codes.join("\n"), 1);
            kinds.extend(
                codes
                    .iter()
                    .filter_map(|it| Some(it.split(' ').nth(1)?.to_owned())),
            );
            let after = read(&apply(&text, &edit).0);
            assert_eq!(
                failures(&after).len(),
                failed.len(),
                "{moment:?}\n{}",
                source(&after)
            );
            assert_eq!(events(&lab_of(&after)), before, "{moment:?}");
        }
    }
    for kind in [
        "stored",
        "committed",
        "not",
        "data",
        "absent",
        "reply",
        "leader",
        "role",
        "lost",
    ] {
        assert!(kinds.contains(kind), "{kind} was never offered");
    }
}

#[test]
#[ignore = "slow"]
fn a_fact_in_an_answer_agrees_with_its_tick_at_the_chapter_that_judges_it() {
    let draft = read(EXAMPLE);
    for (answer, checked_at) in [
        ("Yes, it is on", None),
        ("[x] No", None),
        ("pass it on", Some("healed")),
        ("It is removed", Some("healed")),
    ] {
        let at = line(EXAMPLE, answer);
        let moment = draft.moment_at(at, false).expect("it is asked");
        let facts = draft.facts(&moment, at);
        assert_eq!(facts.checked_at.as_deref(), checked_at);
        for fact in &facts.all {
            // Remove the answer's existing `expect`. For a wrong answer it fails anyway, and would mask the inserted one.
            let own = EXAMPLE
                .lines()
                .nth(at as usize - 1)
                .and_then(|it| it.split_once(" `"));
            let bare = EXAMPLE.replace(&format!(" `{}", own.expect("it claims").1), "");
            let edit = read(&bare)
                .insert_fact(&moment, at, fact)
                .expect("it has a place");
            let after = read(&apply(&bare, &edit).0);
            assert!(after.lines.text(at).contains(" `expect "));
            assert_eq!(failures(&after), [], "{}", after.lines.text(at));
        }
    }
}

sweep!(
    #[ignore = "slow"]
    a_copy_of_a_bundled_lesson_takes_a_last_chapter_and_a_fact_and_still_holds
);
fn a_copy_of_a_bundled_lesson_takes_a_last_chapter_and_a_fact_and_still_holds(extent: Extent) {
    for id in extent.lessons().map(|it| it.id) {
        let lab = Lab::open_story(Some(id));
        let mut draft = Draft::default();
        draft.read(lab.files_to_copy().expect("it has files").normalized());
        while draft.work() {}
        assert_eq!(draft.problems(), [], "{id}");
        let (text, last) = (
            source(&draft),
            draft.stops().next_back().expect("it has a chapter"),
        );
        let moment = PreviewMoment::Chapter(last.id.to_owned());
        let fact = &draft.facts(&moment, 1).all[0];
        for edit in [
            draft.insert_chapter(&moment),
            draft.insert_fact(&moment, 1, fact),
        ] {
            let after = read(&apply(&text, &edit.expect("it has a place")).0);
            assert_eq!(failures(&after), [], "{id}");
            assert_eq!(
                after.stops().next_back().map(|it| it.step),
                Some(last.step),
                "{id}"
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_translation_gets_the_same_chapters_and_questions_and_keeps_its_words_at_theirs() {
    let lab = Lab::open_story(Some("leader-dies"));
    let files = lab.files_to_copy().expect("it has files");
    let translation = files.translation.as_deref().expect("it is translated");
    let mut draft = Draft::default();
    draft.read(files.clone());
    while draft.work() {}
    let before = &draft.playable().expect("it plays").chapters;
    for moment in moments(&draft, 12) {
        for (is_question, wanted) in [(false, "新的一章"), (true, "接下来会发生什么？")]
        {
            let edit = match is_question {
                true => draft.insert_question(&moment),
                false => draft.insert_chapter(&moment),
            };
            let other = draft.insert_in_translation(&moment, is_question);
            let (text, selected) = apply(translation, &other.expect("it has a place"));
            let after = Lesson::read(LessonFiles {
                lesson: apply(&files.lesson, &edit.expect("it has a place")).0,
                translation: Some(text),
            });
            let after = after.expect("it is a lesson");
            assert_eq!(
                (&*selected, after.warnings()),
                (wanted, &[][..]),
                "{moment:?}"
            );
            let is_kept = |(id, it): (&String, &crate::content::lesson::LessonChapter)| {
                after.chapters[id].caption == it.caption
            };
            assert!(before.iter().all(is_kept), "{moment:?}");
            let mut buttons = after.chapters.values().map(|it| &it.next);
            assert!(
                buttons.all(|it| it.is_empty() || before.values().any(|old| old.next == *it)),
                "{moment:?}"
            );
        }
    }
}

#[test]
fn a_split_waits_for_a_fact_where_it_can_and_takes_the_button_along() {
    let draft = read(EXAMPLE);
    let start = draft
        .step_of(&PreviewMoment::Chapter("start".to_owned()))
        .expect("it was played");
    let split = |step| {
        apply(
            EXAMPLE,
            &draft
                .insert_chapter(&PreviewMoment::Step(step))
                .expect("a place"),
        )
        .0
    };
    let mut texts = (start + 3..start + 12).map(split);
    let text = texts
        .find(|it| it.contains("on=5\n```"))
        .expect("S5 is first");
    let wanted = "## New chapter\n\n```lesson\nbutton: Cut the network, and write\nshow: /x\n```\n\n```zab\npartition 4,5,a 1,2,3\n\
        a create /x \"1\"\nuntil stored /x on=5\n```\n\nSay what the picture shows.\n\n## Two disks {#two-disks}\n\n\
        ```lesson\nshow: /x\n```\n\n```zab\nuntil stored /x on=4,5\n```\n";
    assert!(text.contains(wanted), "{text}");
}

#[test]
#[ignore = "slow"]
fn the_preview_follows_the_cursor_in_any_order_and_leads_back_to_its_line() {
    for text in [EXAMPLE, MIXED] {
        let draft = read(text);
        let mut lab = Lab::open_story(None);
        for at in draft.lines.all().rev().chain(draft.lines.all()) {
            let moment = draft.moment_at(at, false).expect("every line has one");
            lab.preview(draft.playable().expect("it plays"), &moment);
            while lab.work(u64::MAX) {}
            let shown = lab.previewed().expect("it is the author's run");
            assert_eq!(Some(lab.frame().step), draft.step_of(&moment), "line {at}");
            if moment.chapter().is_some() {
                assert_eq!(shown, moment, "line {at}");
            }
            let back = draft
                .line_of(&shown, false)
                .and_then(|it| draft.moment_at(it, false));
            assert_eq!(
                back.and_then(|it| draft.step_of(&it)),
                draft.step_of(&moment)
            );
            if draft.lines.kind(at) == LineRole::Question {
                assert!(lab.is_asking(), "line {at}");
            }
        }
    }
}

#[test]
fn a_change_of_words_plays_nothing_again_and_keeps_the_warnings_on_their_lines() {
    let wrong = EXAMPLE.replace("`expect not committed /x`", "`expect leader 1`");
    let mut draft = read(&wrong);
    let mut lab = lab_of(&draft);
    assert!(draft.needs_check() && draft.problems().is_empty());
    draft.check();
    let reworded = wrong
        .replace("The write is on", "More\n\nwords. The write is on")
        .replace("[x] No", "[x] Never");
    draft.read(files(&reworded));
    assert!(!draft.work() && !draft.needs_check());
    let lines: Vec<u32> = draft.problems().iter().map(|it| it.line).collect();
    assert_eq!(lines, [line(&reworded, "[x] Never")]);
    lab.preview(
        draft.playable().expect("it plays"),
        &PreviewMoment::Chapter("two-disks".to_owned()),
    );
    assert!(lab.working().is_none() && lab.story_view().text.en.contains("More"));
    draft.read(files(EXAMPLE));
    assert!(draft.needs_check() && draft.problems().is_empty());
}

#[test]
fn the_preview_ends_before_a_bad_command_and_leaves_out_a_bad_question() {
    for bad in ["until leadr 3", "restart 1"] {
        let text = EXAMPLE.replace("until synced 1", bad);
        let (draft, at) = (read(&text), line(&text, bad));
        let errors: Vec<_> = draft
            .problems()
            .iter()
            .map(|it| (it.line, it.is_error))
            .collect();
        assert_eq!((errors, draft.ends_before()), (vec![(at, true)], Some(at)));
        let script = draft.playable().expect("a part plays").script();
        assert!(
            script.ends_with("until role 3 leading\nbeat new-leader\n"),
            "{script}"
        );
        let last = draft
            .moment_at(line(&text, "## Healed"), false)
            .expect("the last that is left");
        assert_eq!(
            (last.chapter(), draft.insert_chapter(&last)),
            (Some("new-leader"), None)
        );
    }
    let draft = read(&MIXED.replace("[X]", "[ ]"));
    assert_eq!((draft.problems().len(), draft.ends_before()), (1, None));
    assert_eq!(events(&lab_of(&draft)), events(&lab_of(&read(MIXED))));
    assert_eq!(read("# Only words").playable(), None);
}

#[test]
#[ignore = "slow"]
fn no_state_of_typing_brings_the_editor_down() {
    let mut draft = Draft::default();
    for (end, _) in MIXED.char_indices() {
        for text in [&MIXED[..end], &MIXED[end..]] {
            draft.read(files(text));
            while draft.work() {}
            let at = draft.lines.all().end - 1;
            assert!(draft.playable().is_some() || draft.problems().iter().any(|it| it.is_error));
            let moment = draft.moment_at(at, false);
            if let Some(edit) = moment.and_then(|it| draft.insert_question(&it)) {
                assert_eq!(apply(text, &edit).1, "What happens next?");
            }
        }
    }
}

#[test]
fn a_long_run_is_played_in_slices_and_only_so_far() {
    let mut draft = Draft::default();
    draft.read(files(
        "# Long\n```zab\nuntil quiet\n```\n## A\n```zab\nrun 900h\n```\n",
    ));
    let slices = std::iter::from_fn(|| draft.work().then_some(())).count();
    assert!((50..200).contains(&slices) && draft.is_cut_short());
    std::assert_matches!(&draft.problems()[..], [it] if it.line == 7 && !it.is_error);
    assert_eq!(
        draft.insert_chapter(&PreviewMoment::Chapter("a".to_owned())),
        None
    );
}

#[test]
fn the_cursor_in_a_translation_leads_to_the_same_moments() {
    let translation = "# 题\n\n## 一\n\n### 问？\n\n- [ ] 是\n- [x] 否\n  > 因为\n\n## 二\n### 问？\n- [ ] 甲\n- [x] 乙\n## 三\n\n完";
    let mut draft = Draft::default();
    draft.read(LessonFiles {
        translation: Some(translation.to_owned()),
        ..files(EXAMPLE)
    });
    while draft.work() {}
    assert_eq!((draft.problems(), draft.lang()), (Vec::new(), Lang::En));
    let reply = PreviewMoment::Reply("two-disks".to_owned(), 1);
    assert_eq!(draft.line_of(&reply, true), Some(9));
    assert_eq!(draft.moment_at(9, true), Some(reply));
    assert_eq!(
        draft.moment_at(17, true),
        Some(PreviewMoment::Chapter("healed".to_owned()))
    );
}

#[test]
fn a_run_made_by_hand_becomes_a_lesson_with_the_same_events_and_without_a_warning() {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    let crash = Command::Crash {
        server: ServerId(3),
        kind: CrashKind::Power,
    };
    for operation in [
        Operation::Write(ServerId(1)),
        Operation::Do(crash),
        Operation::Do(Command::Restart(ServerId(3))),
    ] {
        lab.dispatch(Action::Act {
            operation,
            watch: false,
        });
        while lab.work(u64::MAX) {}
    }
    assert_eq!(lab.files_to_copy(), None);
    for lang in [Lang::En, Lang::Zh] {
        let mut draft = read(&lab.as_lesson(lang).lesson);
        draft.check();
        let text = &source(&draft);
        assert_eq!(
            (draft.problems(), draft.lang()),
            (Vec::new(), lang),
            "{text}"
        );
        assert_eq!(events(&lab_of(&draft)), events(&lab));
        assert!(
            text.contains(lang.pick("## Start S3\n", "## 启动 S3\n")) && !text.contains("\nat "),
            "{text}"
        );
    }
}

/// The facts at the end of a lab's run.
fn final_facts(lab: &Lab) -> Vec<TrueFact> {
    let branch = lab.run().branch().whole();
    let played = Played::whole(parse(&branch.script()).expect("it is a script")).expect("it runs");
    facts::true_facts(&played.after(branch.timeline.len()).expect("it was played"))
}

sweep!(
    #[ignore = "slow"]
    each_action_of_a_random_run_gets_a_chapter_in_words_and_waits_for_facts
);
fn each_action_of_a_random_run_gets_a_chapter_in_words_and_waits_for_facts(extent: Extent) {
    let (mut for_facts, mut others) = (0, 0);
    for seed in seeds::or_fresh(1..=extent.seeds(extent.pick(80, 200))) {
        let (mut lab, mut dice) = (
            Lab::open_story(Some("sandbox-3")),
            Dice::new(seed, Subject::Generator),
        );
        let mut is_down = [false; 3];
        for _ in 0..7 {
            let at = dice.below(3) as usize;
            let server = ServerId(at as u8 + 1);
            let operation = match (is_down[at], dice.chance(1, 2)) {
                (true, true) if at == 0 => Operation::Do(Command::Wipe(server)),
                (true, _) => Operation::Do(Command::Restart(server)),
                (false, true) => Operation::Write(server),
                (false, false) => Operation::Do(Command::Crash {
                    server,
                    kind: CrashKind::Power,
                }),
            };
            is_down[at] = matches!(
                operation,
                Operation::Do(Command::Crash { .. } | Command::Wipe(_))
            );
            lab.dispatch(Action::Act {
                operation,
                watch: false,
            });
            for _ in 0..dice.below(3) {
                lab.dispatch(Action::Next { watch: false });
                while lab.work(u64::MAX) {}
            }
        }
        while lab.work(u64::MAX) {}
        let draft = read(&lab.as_lesson(Lang::En).lesson);
        let text = source(&draft);
        assert_eq!(
            (draft.problems(), final_facts(&lab_of(&draft))),
            (Vec::new(), final_facts(&lab)),
            "seed {seed}: {text}"
        );
        for chapter in text.split("\n## ").skip(1) {
            let script = chapter
                .split("```zab\n")
                .nth(1)
                .and_then(|it| it.split("```").next());
            let (waits, commands): (Vec<&str>, Vec<&str>) = (script.unwrap_or_default().lines())
                .filter(|it| !it.starts_with("client "))
                .partition(|it| {
                    ["until ", "step ", "run ", "at "]
                        .iter()
                        .any(|verb| it.starts_with(verb))
                });
            let is_exact = |it: &&str| it.starts_with("at ") || it.ends_with("us");
            assert!(
                chapter.starts_with(char::is_uppercase)
                    && commands.len() <= 1
                    && !waits.iter().any(is_exact),
                "seed {seed}: {text}"
            );
            let untils = waits.iter().filter(|it| it.starts_with("until")).count();
            (for_facts, others) = (for_facts + untils, others + waits.len() - untils);
        }
    }
    assert!(
        for_facts > 2 * others,
        "{for_facts} waits for facts, {others} others"
    );
}

#[test]
fn a_restore_made_by_hand_waits_for_its_backup_and_gets_a_task_that_needs_the_restart() {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    let script =
        parse("backup full from=1 as=b1\ncrash 1 power\nwipe 1\ncopy b1 to=1\nrestart 1\n")
            .expect("it is a script");
    let commands = script.actions().filter_map(|it| match it {
        zablab_script::scenario::Action::Perform(command) => {
            Some(Operation::Do(Command::clone(command)))
        }
        _ => None,
    });
    for operation in [Operation::Write(ServerId(1))].into_iter().chain(commands) {
        lab.dispatch(Action::Act {
            operation,
            watch: false,
        });
        while lab.work(u64::MAX) {}
    }
    let lesson = lab.as_lesson(Lang::En).lesson;
    assert!(lesson.contains("\nuntil backup b1 whole"), "{lesson}");
    let (edit, _) = read(&lesson)
        .insert_task(&PreviewMoment::Chapter("wipe-s1".to_owned()))
        .expect("it has no task yet");
    let text = apply(&lesson, &edit).0;
    assert!(text.contains("from: wipe-s1\ngoal: data /key1"), "{text}");
}

#[test]
#[ignore = "slow"]
fn an_inserted_task_can_be_solved_and_is_checked_again_after_a_change() {
    let only_words = "# T\n```zab\nuntil quiet\n```\n## A\nWords.";
    for (lesson, goal) in [
        (EXAMPLE, "goal: leader 3"),
        (only_words, "goal: role 3 down"),
        (MIXED, "goal: "),
    ] {
        let draft = read(lesson);
        let before = checked(draft.clone()).len();
        for moment in moments(&draft, 2) {
            let (edit, _) = draft.insert_task(&moment).expect("it has no task yet");
            let (text, selected) = apply(lesson, &edit);
            let with_task = read(&text);
            let task = with_task.playable().and_then(|it| it.task());
            assert!(
                task.is_some_and(|it| it.has_solution()) && with_task.has_task(),
                "{text}"
            );
            assert_eq!(
                (checked(with_task).len(), &*selected),
                (before, "make it happen yourself"),
                "{text}"
            );
            assert!(
                text.contains(goal) || moment != PreviewMoment::Chapter("start".to_owned()),
                "{text}"
            );
        }
    }
    let mut draft = Draft::default();
    let translation = "# 题\n## 章\n文字。";
    draft.read(LessonFiles {
        translation: Some(translation.to_owned()),
        ..files(only_words)
    });
    while draft.work() {}
    let (own, translated) = draft
        .insert_task(&PreviewMoment::Chapter("a".to_owned()))
        .expect("it has no task yet");
    let (text, translation) = (
        apply(only_words, &own).0,
        apply(translation, &translated.expect("it is translated")).0,
    );
    draft.read(LessonFiles {
        translation: Some(translation.clone()),
        ..files(&text)
    });
    draft.check();
    assert_eq!(draft.problems(), []);
    draft.read(LessonFiles {
        translation: Some(translation),
        ..files(&text.replace("crash 3", "crash 2"))
    });
    assert!(draft.needs_check());
}

#[test]
fn a_script_keeps_its_comments_and_its_notes_stay_text() {
    let script = "zablab 1\n# Why.\nuntil quiet\nclient a\na multi {\n  create /a\n}\nnote \"[x](javascript:y) <b>\\n## no\"\nrun 1s # wait\nbeat b\nbeat b\n";
    for script in [script, "ensemble servers=5\n", "until quiet\n"] {
        let lab = Lab::new(script).expect("it runs");
        let draft = read(&lab.as_lesson(Lang::En).lesson);
        assert_eq!(draft.problems(), [], "{}", source(&draft));
        assert_eq!(events(&lab_of(&draft)), events(&lab));
    }
    let lesson = Lab::new(script)
        .expect("it runs")
        .as_lesson(Lang::En)
        .lesson;
    assert!(
        lesson.contains("# Why.\nuntil quiet\n") && lesson.contains("run 1s # wait\n"),
        "{lesson}"
    );
}

#[test]
fn lines_and_offsets_are_counted_as_a_browser_does() {
    let text = "🦓a\n\nb";
    assert_eq!([1, 2, 3, 9].map(|it| end_of_line(text, it)), [3, 4, 6, 6]);
    assert_eq!([3, 4, 5].map(|it| line_at_offset(text, it)), [1, 2, 3]);
    assert_eq!(files("\u{feff}# A\r\nb\r").normalized(), files("# A\nb\n"));
    assert_eq!(files(MIXED).title(), "🦓 Waits");
    assert_eq!(
        read(EXAMPLE).file_names(),
        ["two-disks-of-five.md", "two-disks-of-five.zh.md"]
    );
    assert_eq!(read("# ../?").file_names()[0], "lesson.md");
}

#[test]
fn a_map_is_checked_again_when_its_block_changes() {
    let with = |path: &str| {
        EXAMPLE.replacen(
            "### ",
            &format!("```map\nwrite: {path}\nvisible: always\n```\n\n### "),
            1,
        )
    };
    let mut draft = read(&with("/y"));
    draft.check();
    let lines: Vec<u32> = draft.problems().iter().map(|it| it.line).collect();
    assert_eq!(lines, [line(&with("/y"), "```map")]);
    draft.read(files(&with("/x")));
    assert!(draft.needs_check());
    draft.check();
    assert_eq!(draft.problems(), []);
}

#[test]
fn a_dead_link_is_marked_at_its_line_until_it_is_corrected() {
    let lesson = "# T\n\n[There](#b)\n\n```zab\nuntil quiet\n```\n## A\nText.\n";
    let mut draft = read(lesson);
    draft.check();
    let lines: Vec<u32> = draft.problems().iter().map(|it| it.line).collect();
    assert_eq!(lines, [3]);
    draft.read(files(&lesson.replace("#b", "#a")));
    assert_eq!(draft.problems(), []);
}

#[test]
fn a_mistyped_command_does_not_make_an_earlier_answer_wrong() {
    let text = "# T\n```zab\nuntil quiet\n```\n## A\n### Who leads next?\n```lesson\n\
        checked-at: b\n```\n- [x] S2 `expect leader 2`\n  > Yes.\n- [ ] S1\n  > No.\n\
        ## B\n```zab\ncrahs 3 power\nuntil leader 2\n```\nDone.\n";
    let lines = Vec::from_iter(checked(read(text)).into_iter().map(|it| it.line));
    assert_eq!(lines, [line(text, "crahs")]);
}
