//! Checks that the stage shows the files and backups that a chapter mentions, both in a teacher's lesson and in the bundled ones.

use super::stage::forward;
use super::stage_pictures::{Seen, at, moves_of, seen_in, unfolded};
use zablab_core::lab::Lab;
use zablab_core::lab::lesson::{Lesson, LessonFiles};

const LAPTOP: (u32, u32) = (1220, 600);
/// The stage sizes on a desktop and on a phone while a question is shown.
const LOW_LAPTOP: (u32, u32) = (1220, 480);
const LOW_PHONE: (u32, u32) = (378, 240);
/// Without this setting, a chapter about a backup, a snapshot or a restore gets the storage view.
const SERVERS: &str = "layout: servers";

/// Opens a lesson that begins by creating three znodes. Each item of `chapters` adds a chapter as `[settings, script, text]`.
fn lesson(top: &str, chapters: &[[&str; 3]]) -> Lab {
    let mut lesson = format!(
        "# Files\n```lesson\nyou: a\n{top}\n```\n```zab\nensemble servers=3\nuntil quiet\nclient a server=3\n\
        a create /db \"db-a\"\na create /limit \"100\"\na create /mode \"live\"\nuntil quiet\n```\n## First\nThree znodes.\n"
    );
    for (nth, [settings, script, text]) in chapters.iter().enumerate() {
        lesson += &format!(
            "## Chapter {nth}\n```lesson\n{settings}\n```\n```zab\n{script}\n```\n{text}\n"
        );
    }
    let files = LessonFiles {
        lesson,
        translation: None,
    };
    let lesson = Lesson::read(files).expect("it is valid");
    let mut lab = Lab::open_lesson(lesson.into()).expect("it runs");
    lab.ask_questions(true);
    lab
}

/// The picture at each chapter after the first.
fn chapters(mut lab: Lab, size: (u32, u32)) -> Vec<Seen> {
    let mut all = Vec::new();
    while forward(&mut lab) {
        let told = lab.story_view();
        if told.here && told.number > all.len() + 1 {
            all.push(seen_in(&lab, size));
        }
    }
    all
}

const CHAIN: &str = "backup full from=1 as=sun\nuntil backup sun whole\na set /limit \"200\"\nuntil quiet\n\
    backup incremental from=1 parent=sun as=mon\nuntil backup mon whole\na set /mode \"paused\"\nuntil quiet\n\
    backup incremental from=1 parent=mon as=tue\nuntil backup tue whole";
const DAYS: &str = "name sun: Sunday\nname mon: Monday\nname tue: Tuesday";

#[test]
fn backups_show_their_ranges_and_go_by_their_names() {
    let lost = "vault delete mon\nbackup verify tue";
    let lab = |layout: &str| {
        lesson(
            &format!("{DAYS}\n{layout}"),
            &[
                ["", CHAIN, "See `/limit` and `/mode`."],
                ["", lost, "A gap."],
            ],
        )
    };
    let seen = chapters(lab(SERVERS), LOW_LAPTOP);
    assert!(seen[0].says("vault/sun", "Sunday") && seen[0].says("vault/sun", "up to e1·4"));
    assert!(seen[0].says("vault/mon", "Sunday + e1·5"));
    assert!(seen[0].says("vault/mon", "incremental, 80 B"));
    assert!(seen[1].says("vault/mon", "deleted") && seen[1].says("vault/tue", "✕ needs Monday"));
    let stored = &chapters(lab(""), LOW_LAPTOP)[1];
    assert!(stored.says("backup/mon", "Monday") && stored.says("backup/tue", "✕ needs Monday"));
    assert!(stored.says("upper/instead", "‘Monday’ is missing"));
    for layout in [SERVERS, ""] {
        let low = &chapters(lab(layout), LOW_PHONE)[1];
        assert_eq!(
            low.states("backup"),
            ["sun whole", "mon deleted", "tue unusable"]
        );
    }
    let refusal =
        "A trial restore of the backup ‘Tuesday’ fails. It rests on ‘Monday’, which is gone.";
    assert_eq!([&seen[1].line, &stored.line], [refusal; 2]);
    at(&moves_of(lab("")), "The backup ‘Sunday’ is complete");
}

#[test]
fn a_backup_says_how_far_it_reaches_and_whether_it_has_a_log() {
    let script = "snapshot 1\nrun 1s\na set /limit \"200\"\nuntil quiet\nbackup full from=1 as=b\nuntil backup b whole";
    let streamed = "backup hot from=2 as=c\nrun 1s";
    let all = [["show: b", script, "One."], ["show: c", streamed, "Two."]];
    let stored = chapters(lesson("", &all), LAPTOP);
    for text in ["full", "snapshot e1·4", "e1·5", "/limit: 200"] {
        assert!(stored[0].says("backup/b/", text), "{text}");
    }
    assert!(stored[0].mentions("backup/b/znodes", "/limit: 100"));
    assert!(stored[1].mentions("backup/c/znodes", "/limit: 200"));
    for text in ["streamed, no log", "snapshot e1·5"] {
        assert!(stored[1].says("backup/c/", text), "{text}");
    }
    let seen = chapters(lesson(SERVERS, &all), LAPTOP);
    assert!(seen[0].says("vault/b/tab", "up to e1·5") && seen[0].mentions("vault/b/tab", "full"));
    assert!(seen[1].says("vault/c/tab", "up to e1·5") && seen[1].mentions("vault/c/tab", "no log"));
}

#[test]
fn a_low_vault_shows_five_backups_and_each_after_the_first_is_one_move() {
    let script = "repeat 5 {\nbackup full from=1 as=b$i rate=1K\nuntil backup b$i whole\n}";
    let lab = || lesson("", &[["", script, "Five."]]);
    assert_eq!(chapters(lab(), LOW_PHONE)[0].states("backup").len(), 5);
    let moves = moves_of(lab());
    let first = moves.iter().position(|it| it.line.contains("is complete"));
    let later = &moves[first.expect("the first is shown by phase")..];
    assert_eq!(later.len(), 5);
    assert!(later.iter().all(|it| it.line.contains("is complete")));
}

#[test]
fn a_snapshot_that_a_chapter_shows_has_what_the_text_speaks_of() {
    let script = "repeat 3 snapshot $i\nrun 1s\na set /mode \"paused\"\nuntil quiet";
    let chapter = [
        "show: S2/snapshot.100000004",
        script,
        "The snapshot has the old `/mode`.",
    ];
    for size in [LAPTOP, LOW_PHONE] {
        let stored = &chapters(lesson("", &[chapter]), size)[0];
        assert!(stored.says("snapshot/", "/mode: live"), "{size:?}");
        assert!(stored.says("znode/mode", "/mode: paused"), "{size:?}");
        let seen = &chapters(lesson(SERVERS, &[chapter]), size)[0];
        assert!(seen.says("close-up/snapshot/S2", "/mode: live"), "{size:?}");
        assert!(seen.says("S2/znode", "/mode: paused"), "{size:?}");
    }
}

#[test]
fn a_tree_shows_the_znode_of_the_question_and_one_that_was_deleted() {
    let script = "a delete /mode\nuntil quiet\ncrash 1 process\nrun 1s";
    let asks = "It is gone: `/mode`.\n### What is `/db`?\n- [x] db-a\n- [ ] db-b";
    let lab = || {
        lesson(
            "",
            &[
                ["", script, asks],
                ["", "restart 1\nuntil quiet", "On."],
                ["", "run 1s", "End."],
            ],
        )
    };
    let seen = chapters(lab(), (374, 400));
    let has = |nth: usize, state: &str| seen[nth].states("znode").contains(&state.to_owned());
    assert!(has(0, "S2/mode deleted") && has(0, "S2/db present"));
    assert!(!has(2, "S2/mode deleted"));
}

#[test]
fn what_happens_to_several_servers_at_one_instant_is_one_move() {
    let script = "repeat 3 crash $i power\nrepeat 3 wipe $i\nrestart 1\nrun 1s\nrestart 2";
    let moves = moves_of(lesson("", &[["", script, "Gone."]]));
    assert!(moves[1].line.starts_with("S1, S2 and S3 lose power."));
    assert_eq!(moves[2].line, "The disks of S1, S2 and S3 are emptied.");
    let records = moves[2].states("entry");
    assert!(records.len() >= 3 && records.iter().all(|it| it.ends_with("trunc")));
    assert_eq!(moves[3].line, "S1 is started again.");
}

#[test]
fn an_empty_server_shows_no_epoch_and_then_how_it_was_filled() {
    let lab = lesson(
        "",
        &[
            ["", "crash 1 power\nwipe 1", "It has no epoch."],
            ["", "restart 1\nuntil synced 1\nuntil quiet", "Filled."],
        ],
    );
    let seen = chapters(lab, LAPTOP);
    assert_eq!(seen[0].states("epoch"), ["S2/e1", "S3/e1"]);
    assert!(seen[1].says("S1/catch-up", "SNAP"));
}

#[test]
fn a_backup_copied_onto_all_servers_is_a_restore_and_onto_two_a_loss() {
    let before = "backup cold from=1 as=old\na set /db \"test\"\nuntil quiet\ncrash 3 process\nuntil leader 2\nrestart 3\n\
        until quiet\na set /limit \"200\"\nuntil quiet\nrepeat 3 crash $i process\nbackup cold from=2 as=aside";
    let after = |servers: u8| {
        let copy = format!("repeat {servers} copy old to=$i");
        let start = format!("repeat {servers} restart $i\nuntil leader\nrun 3s");
        let all = [
            ["", before, "Wrong."],
            ["", &copy, "Copied."],
            ["", &start, "See `/db`."],
            ["show: aside", "run 10ms", "See `/db`."],
        ];
        chapters(lesson("", &all), LAPTOP)
    };
    let seen = after(3);
    assert_eq!(seen[1].states("transfer").len(), 3);
    assert!(seen[1].says("given-up", "given up") && seen[1].says("client0", "given up"));
    assert!(
        seen[1]
            .states("entry")
            .contains(&"S1/e2·1 trunc".to_owned())
    );
    let cost = "All disks were set back to e1·4 by hand; given up: /db: test, /limit: 200";
    assert!(seen[2].says("restore", cost));
    assert!(seen[3].states("cause").is_empty());
    // After the restore, the servers reuse epoch 2. `aside` must still show the data of its time.
    assert!(
        seen[3].mentions("backup/aside", "/db: test") && seen[3].says("backup/old", "/db: db-a")
    );
    for seen in &after(2)[2..] {
        assert_eq!(seen.states("cause"), ["cause broken"]);
    }
}

#[test]
fn a_restore_says_how_long_no_write_succeeded_once_one_does() {
    let script = "backup full from=1 as=b\nuntil backup b whole\na set /limit \"200\"\nuntil reply a OK\n\
        repeat 3 crash $i power\nrun 8s\nrestore b to=1,2,3\nuntil leader\nuntil session a connected\n\
        a set /db \"db-b\"\nuntil reply a OK\nexpect rto 10500ms\nexpect not rto 9500ms";
    let cost = "✓ Restored to e1·4; given up: /limit: 200";
    for (layout, key) in [(SERVERS, "restore"), ("", "upper/remark")] {
        let moves = moves_of(lesson(layout, &[["", script, "Back."]]));
        assert!(at(&moves, "change to the restored files").says(key, cost));
        let end = &moves[moves.len() - 1];
        assert!(end.says(key, &format!("{cost}; no write succeeded for 10 s")));
    }
}

#[test]
#[ignore = "slow"]
fn the_course_on_backups_shows_a_refused_client_and_keeps_its_ways_short() {
    let seen = chapters(Lab::open_story(Some("manual-recovery")), LAPTOP);
    assert!(seen[3].says("client1", "refused: has seen e2·1"));
    assert!(!seen[4].says("client1", "refused: has seen e2·1"));
    assert!(seen[4].says("S1/raised-epoch", "epoch e1 → e4"));
    for id in [
        "where-a-write-lives",
        "automatic-recovery",
        "full-and-incremental",
        "backup-policy",
    ] {
        let (mut lab, mut moves) = (Lab::open_story(Some(id)), 0);
        while forward(&mut lab) {
            moves = if lab.story_view().here { 0 } else { moves + 1 };
            assert!(moves <= 12, "{id}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_restore_of_the_course_shows_its_point_and_names_what_it_gives_up() {
    for (id, point, writes) in [
        ("backup-policy", "e1·6", "/limit: 400, /mode: paused"),
        ("undo-a-delete", "e1·6", "delete /routes, /limit: 200"),
        ("streamed-restore", "e1·3", "/db: test"),
        (
            "manual-recovery",
            "e1·5",
            "/db: test, delete /routes, /limit: 200",
        ),
    ] {
        for size in [LAPTOP, (374, 400)] {
            let mut seen = chapters(unfolded(id), size);
            let end = seen.last().expect("it has chapters").states("cause");
            assert!(!end.contains(&"cause broken".to_owned()), "{id}");
            seen.retain(|it| !it.states("restore").is_empty() && !it.is_asking);
            assert!(!seen.is_empty(), "{id}");
            for it in seen {
                assert_eq!(it.states("restore-point"), [point], "{id}");
                let label = format!("{point}; given up: {writes}");
                // A phone has room for two writes.
                let has_more = writes.split(", ").count() > 2 && size != LAPTOP;
                let label = match has_more {
                    true => label.replace(", delete /routes, /limit: 200", " and 2 more"),
                    false => label,
                };
                let long = label.replace(';', " by hand;");
                assert!(
                    it.mentions("restore", &label) || it.mentions("restore", &long),
                    "{id} {size:?}"
                );
            }
        }
    }
}

#[test]
fn a_tree_that_is_loaded_into_every_server_is_a_restore_until_one_stops() {
    let lab = |servers: u8| {
        let load = format!("repeat {servers} admin-restore b to=$i");
        let before = "backup hot from=3 as=b\nrun 1s\na delete /mode\nuntil quiet";
        let all = [
            ["", before, "Gone."],
            ["", &load, "Back."],
            ["", "crash 1 process", "Down."],
        ];
        chapters(lesson("", &all), LAPTOP)
    };
    let seen = lab(3);
    let label = "The data in memory was set back to e1·4; given up: delete /mode";
    assert!(seen[1].says("restore", label));
    assert!(seen[2].states("restore").is_empty() && lab(2)[1].states("restore").is_empty());
    let script = "backup hot from=3 as=b\nrun 1s\nadmin-restore b to=1\na delete /mode\n\
        until quiet\nadmin-restore b to=2\nadmin-restore b to=3";
    let seen = chapters(lesson("", &[["", script, "Diverged."]]), LAPTOP);
    assert!(seen[0].states("restore").is_empty());
    // Here the given-up write has a lower zxid than the backup's last one.
    let seen = chapters(Lab::open_story(Some("admin-restore-shipped")), LAPTOP);
    assert!(seen[1].mentions("restore", "given up: /own: mine"));
}

#[test]
fn a_second_restore_does_not_give_up_again_what_the_first_has() {
    let restore = |name: &str, write: &str| {
        format!(
            "backup hot from=3 as={name}\nrun 1s\na {write}\nuntil quiet\n\
             repeat 3 admin-restore {name} to=$i\nrun 1s"
        )
    };
    let (first, second) = (restore("b", "delete /mode"), restore("c", "delete /db"));
    let all = [["", &first[..], "Back."], ["", &second, "Again."]];
    let seen = chapters(lesson("", &all), LAPTOP);
    assert!(seen[0].mentions("restore", "given up: delete /mode"));
    assert!(seen[1].mentions("restore", "given up: delete /db"));
}

#[test]
fn a_restore_stages_its_files_and_the_servers_show_their_data_before_any_ballot() {
    let restore = "restore tue to=1,2,3 until=1.5\nuntil leader\nuntil session a connected";
    // Without names for the backups, the lesson shows other elections vote by vote.
    let all = [["", CHAIN, "Saved."], ["", restore, "Back."]];
    let stored = moves_of(lesson("", &all));
    let last = at(&stored, "Here it stops, before e1·6 (setData /mode)");
    assert!(last.says("znode/limit", "/limit: 200") && last.says("znode/mode", "/mode: live"));
    assert!(last.mentions("upper/remark", "Restoring to e1·5"));
    let moves = moves_of(lesson(SERVERS, &all));
    let last = at(&moves, "Here it stops, before e1·6 (setData /mode)");
    assert!(
        last.mentions("restore", "Restoring to e1·5") && last.says("S1/znode", "/mode: paused")
    );
    assert_eq!(at(&moves, "beside the old ones").states("staged").len(), 3);
    let swapped = at(&moves, "change to the restored files");
    assert!(
        swapped.says("S2/raised-epoch", "epoch e1 → e2")
            && swapped.says("S2/record/e1·6", "/mode: paused")
    );
    let after: Vec<&Seen> = moves
        .iter()
        .skip_while(|it| !it.line.contains("load the new"))
        .collect();
    assert!(after[0].says("S3/znode", "/mode: live") && after[0].states("ballot").is_empty());
    assert!(
        after.len() <= 4,
        "{:?}",
        after.iter().map(|it| &it.line).collect::<Vec<_>>()
    );
}

#[test]
fn data_that_a_question_hides_is_covered() {
    for (lab, key, text) in [
        (unfolded("undo-a-delete"), "S1/cover", "data hidden"),
        (
            Lab::open_story(Some("undo-a-delete")),
            "upper/instead",
            "hidden",
        ),
    ] {
        let seen = &chapters(lab, LAPTOP)[0];
        assert!(seen.says(key, text), "{key}");
        assert!(seen.states("znode").is_empty() && !seen.mentions("", "/routes: eu,us"));
    }
}

#[test]
fn faults_before_the_first_chapter_leave_a_lost_backup_and_no_sign_of_a_flipped_bit() {
    let lesson = format!(
        "# Faults\n```zab\nuntil quiet\nclient a\na create /limit\na create /mode\nuntil quiet\n\
         {CHAIN}\nvault delete mon\nvault flip tue file=log.100000001 offset=20 bit=0\n```\n\
         ## First\nA gap.\n"
    );
    let files = LessonFiles {
        lesson,
        translation: None,
    };
    let mut lab =
        Lab::open_lesson(Lesson::read(files).expect("it is valid").into()).expect("it runs");
    lab.ask_questions(true);
    let seen = seen_in(&lab, LAPTOP);
    assert_eq!(
        seen.states("backup"),
        ["sun whole", "mon deleted", "tue unusable"]
    );
}

#[test]
fn a_rule_that_finds_nothing_new_leaves_no_hole() {
    let script = "backup policy from=1 full=9s incremental=1s as=b\nrun 1500ms";
    let moves = moves_of(lesson("", &[["", script, "Idle."]]));
    assert_eq!(at(&moves, "nothing new").states("backup"), ["b-1 whole"]);
}
