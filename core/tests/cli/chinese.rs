//! A teacher who writes, checks and grades with `--lang zh-CN` meets no English sentence.

use std::fs;
use std::path::Path;

use tempfile::TempDir;
use zablab_core::lab::homework::Homework;
use zablab_core::lab::lesson::{Lesson, LessonFiles};

use crate::lesson::zablab;

const GUIDE: &str = include_str!("../../../docs/guides/teach.zh-CN.md");
const HAND_IN: &str = include_str!("../../../tests/released/homework/hand-in-1.txt");
const SET_UP: &str = "until quiet\nclient a server=3\nuntil quiet\n";

/// Common English words that are no words of a script or a lesson.
const ENGLISH: &str = "the is are was were have of with this that it be here its and or but \
    nobody nothing leads up expected found fails failed right flaw warning error usage graded";

fn has_english(text: &str) -> bool {
    let mut words = text.split(|it: char| !it.is_ascii_alphabetic());
    words.any(|word| ENGLISH.split(' ').any(|it| it.eq_ignore_ascii_case(word)))
}

fn folder(files: &[(&str, &str)]) -> TempDir {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    for (name, text) in files {
        fs::write(dir.path().join(name), text).expect("it is written");
    }
    dir
}

/// Runs a command in both languages, which must end alike, and returns the Chinese output.
#[track_caller]
fn in_chinese(dir: &Path, command: &str, code: i32) -> String {
    let english = zablab(dir, command);
    assert!(has_english(&english.1), "{command}: {english:?}");
    let (status, said) = zablab(dir, &format!("{command} --lang zh-CN"));
    assert_eq!([english.0, status], [Some(code); 2], "{command}: {said}");
    assert!(!has_english(&said), "{command}: {said}");
    said
}

fn blocks_of_guide(fence: &str, kind: &str) -> Vec<&'static str> {
    let (begin, end) = (format!("\n{fence}{kind}\n"), format!("\n{fence}\n"));
    let blocks = GUIDE.split(&begin).skip(1);
    blocks.filter_map(|it| it.split(&end).next()).collect()
}

#[test]
fn the_guide_prints_what_it_shows() {
    let lesson = format!("{}\n", blocks_of_guide("````", "markdown")[0]);
    let files = LessonFiles {
        lesson: lesson.clone(),
        translation: None,
    };
    let homework = Homework::of(&Lesson::read(files).expect("it is a lesson"));
    let hand_in = format!(
        "ZabLab hand-in 1\nname: Ada\nlesson: 谁来接任\nversion: {:08x}\nvariant: 132-7\n\
         answers: B\ntask: solved\nactions:\nheal\nstep 200\ncrash 2 power\nstep 200\nend\n",
        homework.expect("it can be set").version()
    );
    let wrong = lesson.replace("expect leader 1", "expect leader 2");
    let dir = folder(&[
        ("谁来接任.md", &lesson),
        ("错.md", &wrong),
        ("hand-in-Ada-谁来接任.txt", &hand_in),
    ]);
    let dir = dir.path();
    let sessions = blocks_of_guide("```", "console");
    assert_eq!(sessions.len(), 2);
    for session in sessions {
        let (command, shown) = session.split_once('\n').expect("it has an output");
        let said = zablab(dir, command.trim_start_matches("$ ./zablab "));
        assert_eq!(said, (Some(0), format!("{shown}\n")));
        assert!(!has_english(shown), "{shown}");
    }
    let csv = fs::read_to_string(dir.join("grades.csv")).expect("it was written");
    assert!(csv.starts_with("\u{feff}姓名,") && csv.contains("Ada,2,2,2,已完成,"));
    let warning = blocks_of_guide("```", "text")[0];
    assert!(in_chinese(dir, "lesson check 错.md", 1).contains(warning));
}

#[test]
fn a_new_lesson_is_chinese_and_passes_its_check() {
    let dir = folder(&[]);
    let dir = dir.path();
    let (code, said) = zablab(dir, "lesson new 新课.md --lang zh-CN");
    assert!(code == Some(0) && !has_english(&said), "{said}");
    let lesson = fs::read_to_string(dir.join("新课.md")).expect("it was written");
    // The id is random, and its hexadecimal digits can spell "be".
    let mut lines = lesson.lines().filter(|it| !it.starts_with("id: "));
    assert!(!lines.any(has_english), "{lesson}");
    let (_, check) = said.trim_end().split_once("  zablab ").expect("it goes on");
    let passed = (Some(0), "新课.md: 没有发现问题\n".to_owned());
    assert_eq!(zablab(dir, check), passed);
    assert!(in_chinese(dir, "run 新课.md", 0).contains("= I1 成立，"));

    let (code, said) = zablab(dir, "lesson new 新课 --lang zh-CN");
    assert!(
        code == Some(2) && said.contains("新课.md: 已经存在"),
        "{said}"
    );
    assert!(!dir.join("新课").exists());
}

#[test]
fn every_kind_of_failed_expectation_gives_its_reason_in_chinese() {
    let facts = "leader 1;role 1 down;role 1 leading round=9;not synced 1;sync 3 SNAP;\
        not sync 1 DIFF;votes 1 for=1 seen-by=2;sent 1 2 ack;arrived 3 1 proposal 1.9;struck;\
        not quiet;not equal 1,2;data /x \"2\";data /y \"2\";znode /y;committed /y;\
        not committed /x;not applied /x;stored /y;not stored /x;lost any;file 1 log.9;\
        snapshot 1 has /x;refused a by=1;request a get /x OK;watching a /x;\
        event a NodeDeleted /x;session a closed;recipe a holding;store in-order no;\
        backup b whole;verified b;declared 1.2;rpo 1;rto 1s;lamp I1 red;property S9 false;\
        property L1 true;members 1,2";
    let claims = String::from_iter(facts.split(';').map(|it| format!("expect {it}\n")));
    let script = format!(
        "{SET_UP}a create /x \"1\"\nuntil quiet\nbackup full from=1 as=b\n{claims}\
         pause 1\nexpect quiet\nexpect role 1 down\ncrash 3 power\nexpect quiet\n\
         expect data /x \"1\" on=3\nexpect role 3 leading\n"
    );
    let lesson = format!("# 课\n```zab\n{script}```\n");
    let dir = folder(&[("a.zab", &script), ("a.md", &lesson)]);
    let (dir, count) = (dir.path(), script.matches("expect ").count());
    for command in ["run a.zab", "lesson check a.md"] {
        let said = in_chinese(dir, command, 1);
        assert_eq!(said.matches("不成立：").count(), count, "{said}");
    }

    let report = |option: &str| -> serde_json::Value {
        let (_, said) = zablab(dir, &format!("run a.zab --json{option}"));
        serde_json::from_str(said.lines().next().unwrap_or_default()).expect("it is JSON")
    };
    let (english, mut chinese) = (report(""), report(" --lang zh-CN"));
    let checks = chinese["expectations"].as_array_mut().expect("it has some");
    for (at, check) in checks.iter_mut().enumerate() {
        if let Some(saw) = check.get_mut("saw") {
            assert!(!saw.to_string().is_ascii(), "{saw}");
            *saw = english["expectations"][at]["saw"].clone();
        }
    }
    assert_eq!(chinese, english);
}

#[test]
fn the_likely_mistakes_are_explained_in_chinese() {
    let top = format!("# 课\n```zab\n{SET_UP}```\n");
    let warnings = format!(
        "{top}```lesson\nbutton: 走\npractice: 很多\n```\n## 一\n```zab\na create /x \"1\"\n\
         until quiet\n```\n### 小结\n![图](tu.png) $\\gee$ $\\frac{{1}}$ [上文](#无)\n\
         ## 任务\n```task\ngoal: leader 1\nvary: servers\n```\n"
    );
    let loss = format!(
        "ensemble force-sync=no\n{SET_UP}a create /x \"1\"\nuntil quiet\n\
         crash 1 power keep=none\ncrash 2 power keep=none\ncrash 3 power keep=none\n\
         restart 1\nrestart 2\nuntil leader\n"
    );
    let dir = folder(&[
        ("课.md", &format!("{top}### 谁？\n- [x] 甲\n- [ ] 乙\n")),
        ("警告.md", &warnings),
        (
            "错.md",
            &format!("{top}## 一\n```zab\ncrahs 3\n```\n### 谁？\n- [ ] 甲\n"),
        ),
        ("章.md", "# 课\n## 一\n```zab\nensemble servers=5\n```\n"),
        ("单元.md", "# 单元\n\n1. [一](课.md)\n2. [二](无.md)\n"),
        ("无题.md", &top),
        ("丢.zab", &loss),
        ("停.zab", "crash 1 power\ncrash 1 power\n"),
        (
            "作业.txt",
            &HAND_IN.replace("Who leads after the split?", "别的课"),
        ),
        ("空.txt", ""),
        ("坏.zip", "PK\u{3}\u{4}"),
    ]);
    let dir = dir.path();
    fs::write(dir.join("gbk.md"), b"# \xbf\xce\xb3\xcc\n").expect("it is written");
    fs::create_dir(dir.join("空")).expect("it is made");
    for (command, code, words) in [
        ("lesson new 课.md", 2, "已经存在"),
        (
            "lesson check 警告.md",
            0,
            "小标题 tu.png \\gee #无 practice 同一个变体",
        ),
        ("lesson check 错.md", 1, "2 处问题 错误： crash 正确选项"),
        ("lesson check 章.md", 1, "1 处问题 准备工作"),
        ("lesson check 单元.md", 1, "没有这个文件"),
        ("lesson check 无.md", 2, "没有这个文件"),
        ("lesson check leader-dise", 2, "是否想写"),
        ("lesson check 空", 2, "以 .md 结尾"),
        ("lesson check gbk.md", 2, "UTF-8 编码"),
        ("lesson check 课.md --csv x", 2, "只有"),
        ("lesson chek 课.md", 2, "是否想写 check"),
        ("lesson grade 课.md", 2, "缺少 用法"),
        ("lesson grade 课.md 作业.txt --cvs x", 2, "不能写 --cvs"),
        (
            "lesson grade 课.md 作业.txt 空.txt",
            0,
            "未评分 另一节课 备注",
        ),
        ("lesson grade 作业.txt 课.md", 2, "第一个参数"),
        ("lesson grade 错.md 作业.txt", 2, "错误："),
        ("lesson grade 无题.md 作业.txt", 2, "问题"),
        ("lesson grade #homework=1 作业.txt", 2, "链接"),
        ("lesson grade 课.md 空", 2, "没有作业"),
        ("lesson grade 课.md 无", 2, "没有这个文件"),
        ("lesson grade 课.md 坏.zip", 2, "坏.zip"),
        ("lesson grade 课.md --csv 作业.txt 空.txt", 2, "不是成绩表"),
        (
            "lesson grade 课.md 作业.txt --csv 无/表.csv",
            2,
            "目录不存在",
        ),
        ("lesson grade 课.md 作业.txt --csv 空", 2, "这是目录"),
        ("run 丢.zab", 1, "被破坏 断电"),
        ("run 停.zab", 2, "停.zab:2:1: 没有运行"),
        ("run 错.md", 2, "错误："),
        ("run 无.zab", 2, "没有这个文件"),
        ("run 空", 2, "没有 .zab 文件"),
        ("run 课.md --why --at beat:x", 2, "--at"),
        ("run 课.md --moves --why", 2, "同时使用"),
        ("run 课.md --as 4", 2, "可选的值"),
    ] {
        let said = in_chinese(dir, command, code);
        assert!(
            words.split(' ').all(|it| said.contains(it)),
            "{command}: {said}"
        );
    }

    // A Chinese table is known as an earlier one under any name.
    for _ in 0..2 {
        let (code, said) = zablab(dir, "lesson grade 课.md 作业.txt --csv 成绩 --lang zh-CN");
        assert_eq!(code, Some(0), "{said}");
    }
}
