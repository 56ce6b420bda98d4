//! Markdown lessons on the command line.

use std::fs;
use std::path::{MAIN_SEPARATOR, Path};
use std::process::Command;

use zablab_tests::zips::{bomb, zip};

use crate::program::program;

/// The exit code, and both outputs as one text.
pub fn zablab(dir: &Path, arguments: &str) -> (Option<i32>, String) {
    let mut command = Command::new(program());
    let done = command.current_dir(dir).args(arguments.split(' ')).output();
    let done = done.expect("the program starts");
    let said = [done.stdout, done.stderr].concat();
    (
        done.status.code(),
        String::from_utf8_lossy(&said).into_owned(),
    )
}

#[test]
fn a_new_lesson_is_checked_run_and_drawn_and_a_mistake_names_its_line() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let (dir, file) = (dir.path(), dir.path().join("week7.md"));
    assert_eq!(zablab(dir, "lesson new week7.md").0, Some(0));
    assert_eq!(zablab(dir, "lesson new week7.md").0, Some(2));
    assert_eq!(
        zablab(dir, "lesson check week7.md"),
        (Some(0), "week7.md: right\n".to_owned())
    );
    assert_eq!(zablab(dir, "run week7.md").0, Some(0));
    assert_eq!(
        zablab(dir, "figure week7.md --at two-disks --out x.svg").0,
        Some(0)
    );
    let svg = fs::read_to_string(dir.join("x.svg")).expect("it was drawn");
    assert!(svg.contains("The write is on the disks of"));

    let text = fs::read_to_string(&file).expect("it was written");
    let line = text.lines().position(|it| it == "heal").expect("it heals") + 1;
    for (instead, command, code) in [
        ("heel", "lesson check week7.md", 1),
        ("heel", "run week7.md", 2),
        ("expect leader 1", "lesson check week7.md --json", 1),
        ("expect leader 1", "run week7.md", 1),
    ] {
        fs::write(&file, text.replace("\nheal\n", &format!("\n{instead}\n")))
            .expect("it can be changed");
        let (status, said) = zablab(dir, command);
        assert!(
            status == Some(code) && said.contains(&format!("week7.md:{line}:")),
            "{command}: {said}"
        );
    }

    fs::write(&file, text).expect("it can be changed");
    fs::write(dir.join("week7.zh.md"), "# 第七周\n").expect("it can be written");
    let (status, said) = zablab(dir, "lesson check week7.md week7.zh.md");
    assert_eq!((status, said.lines().count()), (Some(0), 2), "{said}");
    assert!(said.contains("week7.zh.md:1: warning: The translation is not used"));
}

#[test]
fn a_name_stands_for_its_markdown_file_unless_it_means_something_else() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let dir = dir.path();
    assert_eq!(zablab(dir, "lesson new week7").0, Some(0));
    assert_eq!(zablab(dir, "lesson new week7").0, Some(2));
    assert_eq!(zablab(dir, "run week7").0, Some(0));
    // This could be the folder of the lesson's images.
    fs::create_dir(dir.join("week7")).expect("the name is free");
    let right = (Some(0), "week7.md: right\n".to_owned());
    assert_eq!(zablab(dir, "lesson check week7"), right);
    assert_eq!(zablab(dir, "figure week7 --out x.svg").0, Some(0));
    assert!(zablab(dir, "run week7").1.contains("no .zab file here"));

    let (code, said) = zablab(dir, "lesson new leader-dies");
    assert!(
        code == Some(2) && said.contains("write leader-dies.md"),
        "{said}"
    );
    fs::write(dir.join("leader-dies.md"), "# An article\n").expect("it is written");
    assert_eq!(zablab(dir, "run leader-dies").0, Some(0));
}

#[test]
fn a_lesson_folder_is_checked_in_memory_and_its_mistakes_have_their_places() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let dir = dir.path();
    let write = |name: &str, text: &str| fs::write(dir.join(name), text).expect("it is written");
    let (script, texts) = (
        "until leader\nbeat one\n",
        "title.en = 'A'\ntitle.zh = '甲'\n",
    );
    fs::create_dir(dir.join("old")).expect("the folder is writable");
    for (more_script, more_texts, code, wanted) in [
        ("", "", 0, "old: right\n"),
        ("expect role 1 down\n", "", 1, "  scenario.zab:3: "),
        ("", "nonsense", 1, "  scenario.toml:3: "),
        ("", "start = 'two'", 0, "  scenario.toml, start: warning: "),
        ("", "titel = 'A'", 1, "  scenario.toml, titel: "),
    ] {
        write(
            "old/scenario.zab",
            &format!("\u{feff}{script}{more_script}"),
        );
        write("old/scenario.toml", &format!("\u{feff}{texts}{more_texts}"));
        let (status, said) = zablab(dir, "lesson check old");
        assert!(status == Some(code) && said.contains(wanted), "{said}");
    }
    assert!(!dir.join("old.md").exists());
    let (status, said) = zablab(dir, "lesson convert old");
    assert!(
        status == Some(0) && said.contains("scenario.toml, titel: "),
        "{said}"
    );
    assert_eq!(
        zablab(dir, "lesson check old").0,
        Some(1),
        "the folder wins"
    );
}

#[test]
fn each_new_lesson_has_its_own_id() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let [first, second] = ["a.md", "b.md"].map(|name| {
        assert_eq!(zablab(dir.path(), &format!("lesson new {name}")).0, Some(0));
        let text = fs::read_to_string(dir.path().join(name)).expect("it was written");
        let id = text.lines().find_map(|it| it.strip_prefix("id: "));
        id.expect("it has an id").to_owned()
    });
    assert_ne!(first, second);
}

#[test]
fn wrong_capitals_are_named_in_any_part_of_an_images_path() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let (dir, file) = (dir.path(), dir.path().join("a.md"));
    assert_eq!(zablab(dir, "lesson new a.md").0, Some(0));
    let text = fs::read_to_string(&file).expect("it was written");
    fs::create_dir(dir.join("Art")).expect("the folder is writable");
    fs::write(dir.join("Art/Pic.SVG"), "<svg></svg>").expect("the folder is writable");
    for (address, wanted) in [
        ("Art/pic.svg", "is called Art/Pic.SVG"),
        ("art/Pic.SVG", "is called Art/Pic.SVG"),
        ("art/other.svg", "There is no file"),
        ("./Art/Pic.SVG", "a.md: right"),
    ] {
        fs::write(&file, format!("{text}\n![A picture]({address})\n")).expect("it is written");
        let (_, said) = zablab(dir, "lesson check a.md");
        assert!(said.contains(wanted), "{address}: {said}");
        assert_eq!(said.contains("capitals"), wanted.contains("is called"));
    }
}

#[test]
fn a_unit_is_checked_with_each_of_its_lessons() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let dir = dir.path();
    let write = |name: &str, text: &str| fs::write(dir.join(name), text).expect("it is written");
    assert_eq!(zablab(dir, "lesson new week/a.md").0, Some(0));
    let unit = "# Week\n\n1. [A](a.md)\n2. [B](?s=leader-dies)\n";
    write("week/unit.md", unit);
    let right = format!("week/unit.md: right\nweek{MAIN_SEPARATOR}a.md: right\n");
    assert_eq!(
        zablab(dir, "lesson check week/unit.md week/a.md"),
        (Some(0), right)
    );

    write(
        "week/unit.md",
        &format!("{unit}3. [C](absent.md)\n4. [D](d.md)\n"),
    );
    write(
        "week/d.md",
        "# D\n```zab\nuntil quiet\nexpect leader 1\n```\n",
    );
    let (status, said) = zablab(dir, "lesson check week/unit.md");
    assert_eq!(status, Some(1), "{said}");
    for line in [
        "week/unit.md:5: error: absent.md",
        &format!("week{MAIN_SEPARATOR}a.md: right"),
        &format!("week{MAIN_SEPARATOR}d.md:4: "),
    ] {
        assert!(said.contains(line), "{said}");
    }
}

#[test]
#[ignore = "slow"]
fn variants_are_listed_and_a_folder_of_hand_ins_is_graded() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let (dir, sample) = (
        dir.path(),
        zablab_tests::released::folder().join("homework"),
    );
    fs::create_dir_all(dir.join("in/José_17")).expect("a folder is made");
    for (from, to) in [
        ("lesson.md", "in/week7.md"),
        ("hand-in-1.txt", "in/José_17/a.txt"),
    ] {
        fs::copy(sample.join(from), dir.join(to)).expect("a file is copied");
    }
    for empty in ["in/ivan (1).txt", "in/.DS_Store"] {
        fs::write(dir.join(empty), "").expect("a file is written");
    }
    let (code, said) = zablab(dir, "lesson check in/week7.md");
    assert_eq!(code, Some(0), "{said}");
    assert!(
        said.contains("): 12345-7 ") && said.contains("not given out: "),
        "{said}"
    );

    for _ in 0..2 {
        let (code, said) = zablab(dir, "lesson grade in/week7.md in --csv in/grades.csv");
        assert_eq!(code, Some(0), "{said}");
        assert!(
            said.contains("not graded") && said.contains("The file is empty"),
            "{said}"
        );
        assert!(
            said.ends_with("\n1 of 2 graded, 1 solved, 1 with a note\n"),
            "{said}"
        );
    }
    let csv = fs::read_to_string(dir.join("in/grades.csv")).expect("it was written");
    assert!(
        csv.contains("\r\nJosé 张三,") && csv.contains(",4,6,solved,2,"),
        "{csv}"
    );
    let (_, said) = zablab(dir, "lesson grade leader-dies in");
    assert!(said.contains("Made for another lesson"), "{said}");
    for (arguments, advice) in [
        (
            "lesson grade in/week7.md",
            "Usage: zablab lesson grade <LESSON> <FILE|DIR>",
        ),
        ("lesson grade in in/week7.md", "name the lesson first"),
        ("lesson grade in/week7.md out", "out: "),
        (
            "lesson grade in/week7.md in/week7.md",
            "there is no hand-in",
        ),
        ("lesson check in/week7.md --csv x", "only `grade`"),
    ] {
        let (code, said) = zablab(dir, arguments);
        assert!(
            code == Some(2) && said.contains(advice),
            "{arguments}: {said}"
        );
    }
}

const HOMEWORK: &str = include_str!("../../../tests/released/homework/lesson.md");
const HAND_IN: &[u8] = include_bytes!("../../../tests/released/homework/hand-in-1.txt");

#[test]
#[ignore = "slow"]
fn the_zip_of_a_platform_is_graded_like_its_files_and_names_the_participants() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let write =
        |name: &str, bytes: &[u8]| fs::write(dir.path().join(name), bytes).expect("it is written");
    let rows = |name: &str| -> Vec<serde_json::Value> {
        let (code, said) = zablab(
            dir.path(),
            &format!("lesson grade a.md {name} --individual --json --csv out.csv"),
        );
        assert_eq!(code, Some(0), "{said}");
        serde_json::from_str(&said).expect("it is JSON")
    };
    write("a.md", HOMEWORK.as_bytes());
    write("a.txt", HAND_IN);
    let points = rows("a.txt")[0]["points"].clone();
    assert!(points.as_u64() > Some(0));
    write(
        "moodle.ZIP",
        &zip(&[
            ("王芳_4101_assignsubmission_file/hand-in.txt", HAND_IN),
            (
                "__MACOSX/王芳_4101_assignsubmission_file/._hand-in.txt",
                b"fork",
            ),
            (
                "B_4102_assignsubmission_file/work.zip",
                &zip(&[("hand-in.txt", HAND_IN)]),
            ),
            ("C_4103_assignsubmission_file/photo.jpg", &vec![0; 5 << 20]),
            ("D_4104_assignsubmission_file/a.md", HOMEWORK.as_bytes()),
            (
                "E_4105_assignsubmission_file/bomb.zip",
                &bomb(1_000, 4 << 20),
            ),
        ]),
    );
    let mut found = rows("moodle.ZIP");
    found.sort_by_key(|it| it["participant"].to_string());
    let expected = [
        ("4101", "One of 2"),
        ("4102", "One of 2"),
        ("4103", "Too large"),
        ("4104", "Not a hand-in"),
        ("4105", "far more"),
    ];
    assert_eq!(found.len(), expected.len(), "{found:#?}");
    for (row, (participant, note)) in found.iter().zip(expected) {
        assert!(
            row["participant"] == participant && row["notes"].to_string().contains(note),
            "{row}"
        );
        assert_eq!(row["points"] == points, note == "One of 2", "{row}");
    }
    let csv = fs::read_to_string(dir.path().join("out.csv")).expect("it was written");
    assert!(
        csv.contains(",File,Participant\r\n") && csv.contains("/hand-in.txt,4101\r\n"),
        "{csv}"
    );

    let (_, said) = zablab(dir.path(), "lesson grade a.md moodle.ZIP --csv out.csv");
    let csv = fs::read_to_string(dir.path().join("out.csv")).expect("it was written");
    assert!(
        said.contains("--individual") && !csv.contains("Participant"),
        "{said}{csv}"
    );

    let canvas = zip(&[("okaforamara_LATE_77_880213_hand-in.txt", HAND_IN)]);
    write("submissions", &canvas);
    assert_eq!(rows("submissions")[0]["participant"], "77");
    for (bytes, why) in [
        (bomb(2_000, 4 << 20), "far more"),
        (bomb(2_000, 300), "far more"),
        (canvas[..canvas.len() / 2].to_vec(), "cut off"),
        (zip(&[]), "no files"),
    ] {
        write("bad.zip", &bytes);
        let (code, said) = zablab(dir.path(), "lesson grade a.md bad.zip");
        assert!(
            code == Some(2) && said.contains("bad.zip") && said.contains(why),
            "{said}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn every_upload_gets_a_row_in_a_zip_and_in_its_folder() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let files = [
        ". Okafor_1_assignsubmission_file/a.txt",
        ". Okafor_1_assignsubmission_file/._a.txt",
        ". Okafor_1_assignsubmission_file/.DS_Store",
        "._2_assignsubmission_file_a.txt",
        "._._2_assignsubmission_file_a.txt",
        "C_3_assignsubmission_file/.txt",
        "D_4_assignsubmission_file/a.md",
        ".notes.txt",
    ];
    for file in files {
        let path = dir.path().join("class").join(file);
        fs::create_dir_all(path.parent().expect("it has a folder")).expect("it is made");
        fs::write(path, HAND_IN).expect("it is written");
    }
    let packed = zip(&files.map(|file| (file, HAND_IN)));
    fs::write(dir.path().join("class.zip"), packed).expect("it is written");
    fs::write(dir.path().join("a.md"), HOMEWORK).expect("it is written");
    for class in ["class", "class.zip"] {
        let (_, said) = zablab(
            dir.path(),
            &format!("lesson grade a.md {class} --individual --json"),
        );
        let rows: Vec<serde_json::Value> = serde_json::from_str(&said).expect("it is JSON");
        let numbers: Vec<_> = rows.iter().map(|row| row["participant"].clone()).collect();
        assert_eq!(numbers, ["1", "2", "3", "4"], "{said}");
    }
}

#[test]
fn the_images_of_a_lesson_are_checked_also_in_a_unit() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let (dir, week) = (dir.path(), dir.path().join("week"));
    fs::create_dir(&week).expect("it is made");
    fs::write(dir.join("unit.md"), "# Unit\n\n1. [Quorums](week/a.md)\n").expect("it is written");
    fs::write(
        week.join("a.md"),
        include_str!("../../../static/examples/quorums.md"),
    )
    .expect("it is written");
    for command in ["lesson check week/a.md", "lesson check unit.md"] {
        let (_, said) = zablab(dir, command);
        assert!(
            said.contains("a.md:44: warning: The image quorums.svg is not shown. There is no file"),
            "{said}"
        );
    }
    fs::write(
        week.join("quorums.svg"),
        include_str!("../../../static/examples/quorums.svg"),
    )
    .expect("it is written");
    for command in ["lesson check week/a.md", "lesson check unit.md"] {
        let (code, said) = zablab(dir, command);
        assert!(code == Some(0) && !said.contains("warning"), "{said}");
    }
}

#[test]
fn the_id_of_a_bundled_lesson_stands_for_its_file() {
    let [empty, with_file] = [(); 2].map(|()| tempfile::tempdir().expect("a temporary folder"));
    let file = with_file.path().join("every-moment.md");
    fs::copy(zablab_tests::scripts::lesson("every-moment"), file).expect("it is bundled");
    for verb in [
        "run",
        "run --json",
        "explore",
        "shrink",
        "export --server 1 --out s1",
    ] {
        let (_, expected) = zablab(with_file.path(), &format!("{verb} every-moment.md"));
        let by_id = zablab(empty.path(), &format!("{verb} every-moment"));
        assert_eq!(by_id, (Some(0), expected.replace(".md", "")), "{verb}");
    }
    for verb in ["run", "explore", "shrink", "live --port 0", "lesson check"] {
        let (code, said) = zablab(empty.path(), &format!("{verb} every-momnet"));
        assert_eq!(code, Some(2));
        assert!(said.contains("did you mean \"every-moment\"?"), "{said}");
    }
    assert_eq!(zablab(empty.path(), "run Every-Moment").0, Some(0));
    fs::write(empty.path().join("every-moment"), "expect leader 1\n").expect("it can be written");
    assert_eq!(zablab(empty.path(), "run every-moment").0, Some(1));
}

#[test]
#[ignore = "slow"]
fn the_examples_of_the_help_work_in_an_empty_folder_and_every_lesson_is_listed() {
    let dir = tempfile::tempdir().expect("a temporary folder");
    let (_, help) = zablab(dir.path(), "--help");
    let examples = help
        .lines()
        .filter_map(|line| line.strip_prefix("  zablab ")?.split("  ").next());
    let codes: Vec<_> = examples
        .map(|example| zablab(dir.path(), example).0)
        .collect();
    assert_eq!(codes, [Some(0); 3]);

    let (_, list) = zablab(dir.path(), "lesson list --lang zh-CN");
    let (_, json) = zablab(dir.path(), "lesson list --json");
    for lesson in zablab_core::lab::scenarios::SCENARIOS {
        let line = list
            .lines()
            .find(|line| line.starts_with(&format!("  {} ", lesson.id)));
        assert!(
            line.is_some_and(|line| line.ends_with(&lesson.title().zh)),
            "{}",
            lesson.id
        );
        assert!(json.contains(&format!("{{\"id\":\"{}\"", lesson.id)));
    }
}

#[test]
fn the_grades_replace_an_earlier_table_but_never_a_hand_in() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let dir = dir.path();
    let write = |name: &str, text: &str| fs::write(dir.join(name), text).expect("it is written");
    let read = |name: &str| fs::read_to_string(dir.join(name)).expect("it is there");
    let grade = |csv: &str| zablab(dir, &format!("lesson grade leader-dies --csv {csv} z.txt"));
    let hand_in = include_str!("../../../tests/released/homework/hand-in-1.txt");
    write("z.txt", hand_in);
    for (name, text) in [
        ("a.txt", hand_in),
        ("damaged", "answers: B C"),
        ("empty.TXT", ""),
        ("renamed.csv", hand_in),
        ("Li_4101_assignsubmission_file_work.csv", "B,C"),
    ] {
        write(name, text);
        let (code, said) = grade(name);
        assert_eq!((code, &*read(name)), (Some(2), text), "{said}");
        assert!(
            said.contains(name) && said.contains("--csv grades.csv"),
            "{said}"
        );
    }
    write("edited.CSV", "Name;Points");
    write("temporary", "");
    for name in ["edited.CSV", "temporary", "grades.txt", "grades.txt"] {
        assert_eq!(grade(name).0, Some(0), "{name}");
        assert!(read(name).contains("z.txt"), "{name}");
    }
}
