//! A lesson's names and its notation of zxids never change a user's data that looks like a name or a zxid.

use super::*;
use crate::content::lesson::{Lesson, LessonFiles};
use zablab_script::scenario::{Options, Runner, parse};
use zablab_view::text::{Filter, step_lines};
use zablab_view::{Lang, caption, moves};

const VALUE: &str = "client a, e1·2";

/// A lesson shows epochs on the stage only if its `text` mentions them.
fn lesson(text: &str) -> Arc<Lesson> {
    let text = format!(
        r#"# Names

```lesson
name a: S1
```

```write
client: a
path: /x
```

```zab
until quiet
client a server=2
until quiet
```

## Before

{text}

## After

```zab
a create /x "{VALUE}"
until quiet
a exists /x
until quiet
a get /x
until quiet
```

It is read.
"#
    );
    let files = LessonFiles {
        lesson: text,
        ..LessonFiles::default()
    };
    Arc::new(Lesson::read(files).expect("it is a lesson"))
}

#[track_caller]
fn assert_shows(said: &[String], wanted: &[&str]) {
    for it in wanted {
        assert!(said.iter().any(|line| line.contains(it)), "{it}: {said:#?}");
    }
    for line in said
        .iter()
        .filter(|it| it.contains("client a,") || it.contains("client,"))
    {
        assert!(line.contains(VALUE), "{line}");
    }
}

#[test]
fn the_stage_keeps_a_value_and_a_name_in_either_notation() {
    for (text, proposal) in [
        ("Watch.", "proposes write 2 "),
        ("Watch the epoch.", "proposes e1·2 "),
    ] {
        let mut lab = Lab::open_lesson(lesson(text)).expect("it runs");
        lab.show_stage(true);
        lab.dispatch(Action::Seek(u64::MAX));
        let mut said = Vec::new();
        for moment in lab.moves_since(Some("before")).expect("it is a chapter") {
            said.extend([moment.line.en, moment.line.zh]);
        }
        let shot = lab.shot().expect("the stage is shown");
        said.extend(shot.table(Lang::En).rows.concat());
        assert_shows(
            &said,
            &[
                proposal,
                "S1’s client gets the answer from S2 to getData /x: \"client a, e1·2\", version 0.",
                "S1 的客户端收到 S2 对 getData /x 的响应：\"client a, e1·2\"，版本 0。",
                "→ “client a, e1·2”",
            ],
        );
    }
}

#[test]
fn the_full_view_and_the_command_line_keep_a_value() {
    let program = parse(lesson("Watch.").script()).expect("it is a script");
    let mut runner = Runner::new(Arc::new(program), Options::default());
    runner.finish_with(&mut ());
    let timeline = runner.timeline();
    let (mut walk, mut captions, mut trace) = (timeline.walk(0), Vec::new(), Vec::new());
    while let Some(step) = walk.next(timeline) {
        let texts = caption::captions(&step, walk.world())
            .into_iter()
            .map(|it| it.text());
        captions.extend(texts.flat_map(|it| [it.en, it.zh]));
        let lines = step_lines(&step, walk.world(), Filter::notable());
        trace.extend(lines.into_iter().map(|it| it.text));
    }
    let moves: Vec<_> = moves::transcript(timeline, Lang::En)
        .lines()
        .map(str::to_owned)
        .collect();
    let answer = "Client a gets the answer from S2 to getData /x: \"client a, e1·2\", version 0.";
    assert_shows(&captions, &[answer, "created by e1·2 "]);
    assert_shows(&trace, &[answer, "created by 1.2 "]);
    assert_shows(&moves, &[answer, "created by 1.2 "]);
}

#[test]
fn once_the_first_course_has_explained_the_zxid_it_keeps_to_it() {
    let cards = Lab::gallery();
    for card in course::lessons_of(&cards, Group::Start).skip(1) {
        let notation = Lab::open_story(Some(&card.id))
            .shot()
            .map(|it| it.notation());
        assert_eq!(
            notation,
            Some(zablab_store::phrase::Notation::Page),
            "{}",
            card.id
        );
    }
}
