//! Tests of a lesson's id, and of grading after the teacher has corrected the lesson.

use super::*;

const VARIANTS: &str = "12345-7_21453-7_13425-7_41523-7";
const OTHER_VERSION: &str = "Made with another version of the lesson";
const TITLE: (&str, &str) = ("# Who leads", "# Who will lead");
const COMMAND: (&str, &str) = ("until synced 2", "until synced 2\nrun 1ms");
const GOAL: (&str, &str) = ("goal: leader 3", "goal: leader 3\ngoal: crash 1");

fn files(text: &str) -> LessonFiles {
    LessonFiles {
        lesson: text.to_owned(),
        translation: None,
    }
}

fn corrected(id: Option<&str>, edits: &[(&str, &str)], variants: &str) -> Homework {
    let text = edits.iter().fold(EXAMPLE.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replacen(old, new, 1)
    });
    let text = id.map_or_else(|| text.clone(), |id| files(&text).with_id(id).lesson);
    let lesson = Arc::new(lesson(&text));
    assert_eq!(lesson.warnings(), []);
    let homework = Homework::from_fragment(&format!("homework={variants}"), &lesson);
    homework.and_then(Result::ok).expect("it is homework")
}

/// The points, unless the file is not graded, and the notes.
fn graded(homework: Homework, hand_in: &HandIn) -> (Option<usize>, String) {
    let mut book = Gradebook::new(homework);
    book.add("a.txt", Ok(hand_in.to_string().as_bytes()));
    let row = &book.rows()[0];
    (row.is_graded.then(|| row.points()), row.note().en)
}

#[test]
fn an_id_is_written_where_the_lesson_reads_it_and_changes_nothing_else() {
    let script = "```zab\nuntil quiet\n```\n";
    for text in [
        EXAMPLE.to_owned(),
        CHINESE_EXAMPLE.replace('\n', "\r\n"),
        format!("# T\nAbout.\n{script}## A\n```lesson\nbutton: Go\n```\nText."),
        format!("---\ntitle: T\nid: page\n---\nAbout.\n\n## A\n{script}"),
        format!("# T\n```lesson\nbare: yes\n```\n  ~~~Lesson\n  ID： old\n  ~~~\n## A\n{script}"),
        format!("# T\n### Aims\n```lesson\nid: old\n```\n## A\n{script}"),
        format!("# T\n### Why?\n```lesson\nhint: No.\n```\n- [x] A\n- [ ] B\n## A\n{script}"),
    ] {
        let (before, copy) = (lesson(&text), files(&text).with_new_id(0xabc));
        let after = lesson(&copy.lesson);
        assert_eq!(copy.id().as_deref(), Some("00000abc"), "{}", copy.lesson);
        assert!(!copy.lesson.contains(" old"), "{}", copy.lesson);
        assert_eq!(copy.with_id("other").with_new_id(0xabc), copy);
        assert_eq!(after.warnings().len(), before.warnings().len(), "{text}");
        assert_eq!(
            (after.title(), after.summary(), after.version()),
            (before.title(), before.summary(), before.version())
        );
    }
}

#[test]
fn a_link_has_an_id_only_if_its_lesson_has_one() {
    let text = EXAMPLE.replace("vary: servers\n", "");
    for own in [files(&text), files(&text).with_id("week 7")] {
        let homework = Homework::of(&lesson(&own.lesson)).expect("it has questions");
        let carried = LessonFiles::from_fragment(&homework.fragment()).and_then(Result::ok);
        assert_eq!(carried.expect("it is whole").id(), own.id());
        assert_eq!(perfect(&homework, "Ann").id, own.id());
    }
}

#[test]
fn the_checksum_follows_the_rules_of_the_task_and_the_version_does_not() {
    let original = homework();
    assert_eq!(
        (original.version(), original.checksum()),
        (0xf548_4eee, 0x2118_58c0)
    );
    for (edit, changes) in [
        (GOAL, true),
        (("at most 2", "at most 3"), true),
        (("allow: crash", "allow: crash, cut"), true),
        (("allow: crash\n", ""), true),
        (("goal: leader 3", "from: new-leader\ngoal: leader 3"), true),
        (("election, commit", "commit, election"), true),
        (
            ("goal: leader 3", "goal:  leader  3\nlabel: S3 leads"),
            false,
        ),
        (("hint: Between", "hint: Among"), false),
        (("## Two disks {#two-disks}", "## Two of five"), false),
        (("make S3 the leader", "elect S3"), false),
        (TITLE, false),
    ] {
        let homework = corrected(Some("a"), &[edit], VARIANTS);
        assert_eq!(homework.version(), original.version(), "{edit:?}");
        assert_eq!(
            homework.checksum() != original.checksum(),
            changes,
            "{edit:?}"
        );
    }
}

#[test]
fn a_hand_in_is_graded_after_a_correction_and_no_note_blames_its_student() {
    let unsolved = format!(
        "{OTHER_VERSION}; Marked “solved”, but not for the task as it is now. To grade it as \
         the student saw it, drop the file on the earlier link"
    );
    let old_title = "“Who leads after the split?”";
    let renamed = format!("Made for another lesson, or under an earlier title: {old_title}");
    let copied = format!("Made for a lesson with another id, such as a copy: {old_title}");
    let other = format!("Made for another lesson: {old_title}");
    let (a, b, title) = (Some("a"), Some("b"), Some("Who leads after the split?"));
    for (then, now, edits, points, note) in [
        (a, a, &[TITLE][..], Some(6), ""),
        (a, a, &[TITLE, GOAL], Some(5), &*unsolved),
        (a, a, &[COMMAND], Some(6), OTHER_VERSION),
        (a, a, &[TITLE, COMMAND], None, &*other),
        (a, b, &[], Some(6), &*copied),
        (a, None, &[], Some(6), ""),
        (None, a, &[], Some(6), ""),
        (None, a, &[TITLE], Some(6), &*renamed),
        (None, title, &[TITLE], Some(6), ""),
        (None, None, &[TITLE], Some(6), &*renamed),
        (None, None, &[GOAL], Some(5), &*unsolved),
    ] {
        let hand_in = perfect(&corrected(then, &[], VARIANTS), "Ann");
        let found = graded(corrected(now, edits, VARIANTS), &hand_in);
        assert_eq!(
            found,
            (points, note.to_owned()),
            "{then:?} {now:?} {edits:?}"
        );
    }
}

#[test]
fn a_file_without_a_checksum_is_not_called_a_false_claim() {
    let hand_in = HandIn {
        checksum: None,
        ..perfect(&homework(), "Ann")
    };
    assert_eq!(graded(homework(), &hand_in), (Some(6), String::new()));
    let (points, note) = graded(corrected(None, &[GOAL], VARIANTS), &hand_in);
    assert!(
        points == Some(5) && note.ends_with("may have changed since"),
        "{note}"
    );
}

#[test]
fn other_variants_cost_a_student_no_answer() {
    let all = homework();
    let mut names = (0..).map(|it| format!("Student {it}"));
    let name = names.find(|it| all.variant_of(&student(it)) == 2);
    let name = name.expect("every variant is given out");
    let first = corrected(None, &[], "12345-7");
    let moved = format!("{OTHER_VERSION}; Made for another variant (1)");
    assert_eq!(
        graded(all.clone(), &perfect(&first, &name)),
        (Some(5), moved)
    );

    let hand_in = perfect(&all, &name);
    let (points, note) = graded(first.clone(), &hand_in);
    assert!(
        points == Some(5) && note.ends_with("not have (13425-7)"),
        "{note}"
    );
    let work = begin(&first, &name, &hand_in.to_string());
    assert!(work.has_outdated_solution());
    assert_eq!(work.hand_in(), &hand_in);
}
