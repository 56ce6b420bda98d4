//! Tests of what an article shows, and of what it withholds.

use std::sync::Arc;

use zablab_lab::lesson::{Lesson, LessonFiles};
use zablab_lab::navigation::Address;
use zablab_lab::{Handout, Lab, Library};
use zablab_view::Lang;

use super::{Article, Links, Options};
use crate::prose::formatted;
use crate::tree::{Element, Node, element};

const LESSON: &str = r#"# Title \<x-title>

```lesson
lang: es
consoles: yes
```

```zab
ensemble servers=3
until quiet
client a server=1
until quiet
```

## One \<x-name> {#one}

Text <x-text> with [a lesson](?s=election#at=beat:votes) and [a file](notes.pdf).

### First?

```lesson
explained-at: three
```

- [x] Yes \<x-answer>
  > SECRET until chapter three.
- [ ] No
  > SECRET too.

SECRET for both.

## Two {#two}

```zab
a create /x "<x-data>"
until quiet
```

Written.

### Second?

```lesson
summary: SECRET summary
bracket: S1, S2
bracket-text: SECRET bracket
```

- [x] Here
  > SECRET reply about a snapshot.
- [ ] There
  > SECRET reply.

SECRET explanation.

### SECRET section

## SECRET name {#three}

```lesson
button: SECRET button
```

SECRET text. Remember: the point.
"#;

struct Addresses;

impl Links for Addresses {
    fn play(&self, chapter: &str) -> Option<String> {
        Some(format!("play/{chapter}"))
    }

    fn frame(&self, _: &str) -> Option<String> {
        None
    }

    fn task(&self) -> Option<String> {
        Some("task".to_owned())
    }

    fn lesson(&self, id: &str, chapter: Option<&str>) -> Option<String> {
        Some(format!("{id}/{}", chapter.unwrap_or_default()))
    }

    fn page(&self, keys: Address) -> Option<String> {
        Some(keys.to_string())
    }

    fn other(&self, _: &str) -> Option<String> {
        None
    }
}

fn rendered(article: &Article, lang: Lang) -> Element {
    article.render(&Options {
        lang,
        links: &Addresses,
        cards: &Library::default().cards(),
    })
}

fn teachers(answered: Option<usize>) -> String {
    from_markdown(LESSON, answered)
}

fn from_markdown(markdown: &str, answered: Option<usize>) -> String {
    let lesson = Lesson::read(LessonFiles {
        lesson: markdown.to_owned(),
        translation: None,
    });
    let article = Article::of_lesson(&Arc::new(lesson.expect("it is valid")), answered);
    rendered(&article.expect("it runs"), Lang::En).to_string()
}

fn bundled(id: &str) -> String {
    rendered(&Article::of(&Lab::open_story(Some(id)), false), Lang::En).to_string()
}

/// The text inside every `.chapter-text`, without spaces and blocks of code.
fn prose(element: &Element, is_inside: bool) -> String {
    let class = element.attribute("class").unwrap_or_default();
    let is_inside = is_inside || class.starts_with("chapter-text");
    let text = |node: &Node| match node {
        Node::Text(text) if is_inside => text.split_whitespace().collect(),
        Node::Element(inner) if inner.tag != "pre" => prose(inner, is_inside),
        _ => String::new(),
    };
    element.children.iter().map(text).collect()
}

#[test]
#[ignore = "slow"]
fn the_text_of_every_chapter_is_there_once_and_in_order() {
    for id in [
        "leader-dies",
        "catching-up",
        "znodes",
        "gossip",
        "safe-restore",
    ] {
        let lab = Lab::open_story(Some(id));
        let (article, parts) = (Article::of(&lab, false), Handout::of(&lab, false).chapters);
        for lang in [Lang::En, Lang::Zh] {
            let words = parts.iter().map(|part| {
                let shown: String = part.moment.text.get(lang).split_whitespace().collect();
                let folded = element("div").children(formatted(part.prose.why(lang)));
                shown + &prose(&folded, true)
            });
            assert_eq!(
                prose(&rendered(&article, lang), false),
                words.collect::<String>()
            );
        }
    }
}

#[test]
fn markup_in_a_lesson_stays_text() {
    let html = teachers(None);
    assert!(!html.contains("<x-"));
    for place in ["title", "name", "text", "answer", "data"] {
        assert!(html.contains(&format!("&lt;x-{place}&gt;")), "{place}");
    }
}

#[test]
fn a_scored_article_leaks_nothing_beyond_its_open_question() {
    let (whole, scored) = (teachers(None), teachers(Some(1)));
    assert!(scored.contains("Second?") && scored.contains("There"));
    for secret in [
        "SECRET",
        "is-right",
        "ink-joined",
        "ink-answered",
        "Snapshot:",
        "ch-three",
    ] {
        assert!(
            whole.contains(secret) && !scored.contains(secret),
            "{secret}"
        );
    }
    assert!(!teachers(Some(0)).contains("Written"));
    assert_eq!(teachers(Some(2)), whole);
}

#[test]
fn links_are_resolved_and_each_language_is_tagged() {
    let html = teachers(None);
    assert!(html.contains(r#"href="election/votes""#) && html.contains("<span>a file</span>"));
    assert!(html.starts_with(r#"<article class="book" lang="es">"#));
    assert!(html.contains(r#"lang="en" class="book-kicker">Predict"#));
}

#[test]
fn answers_are_lettered_in_the_players_order() {
    let lesson = Library::default()
        .lesson("three-ways")
        .expect("it is bundled");
    let handout = Handout::of_lesson(&lesson, None).expect("it runs");
    let (html, mut is_mixed) = (bundled("three-ways"), false);
    for question in handout.chapters.iter().flat_map(|part| &part.question) {
        let order = lesson.answer_order(question);
        is_mixed |= !order.is_sorted();
        for (letter, at) in ('A'..).zip(order) {
            let label = format!("<b>{letter}</b><span>{}<", question.answers[at].text.en);
            assert!(html.contains(&label), "{label}");
        }
    }
    assert!(is_mixed);
}

#[test]
fn only_the_end_of_the_first_course_offers_the_short_route() {
    assert!(bundled("what-it-is-for").contains("?course=recovery"));
    for id in ["leader-dies", "why-it-is-safe"] {
        assert!(!bundled(id).contains("book-route"), "{id}");
    }
}

#[test]
fn only_a_lesson_with_a_drill_and_the_end_of_a_course_with_cases_link_to_practice() {
    assert!(bundled("catching-up").contains("?practice=sync"));
    assert!(bundled("automatic-recovery").contains("?practice=restart"));
    assert!(bundled("what-it-is-for").contains("?practice=survival"));
    for id in ["leader-dies", "read-only"] {
        assert!(!bundled(id).contains("book-practice"), "{id}");
    }
}

#[test]
fn a_short_exchange_lists_its_moves_but_a_question_does_not() {
    let html = bundled("leader-dies");
    let sections: Vec<&str> = html.split("<section").collect();
    let (first, _) = sections[1]
        .split_once("</figure>")
        .expect("it has a picture");
    assert!(!first.contains("ink-same") && sections[3].contains("ink-same"));
    assert!(sections[2].contains(r#"class="chapter-moves" open"#));
    assert!(sections[3].contains("book-question") && !sections[3].contains("before it commits"));
    assert!(sections[4].contains("data-veil") && sections[6].contains("book-remember"));
    assert!(sections[7].contains("Faults allowed: 1") && !html.contains("reached no disk"));
}

#[test]
fn a_chapter_in_the_messages_view_is_a_chart_that_reaches_back_to_what_it_needs() {
    let section = |lesson: &str, id: &str| {
        let html = bundled(lesson);
        let mut all = html.split("<section");
        let own = all.find(|it| it.contains(&format!(r#"id="ch-{id}""#)));
        own.expect(id).to_owned()
    };
    let stale = section("stale-read", "stale");
    let (wide, narrow) = stale.split_once("at-narrow").expect("it has two pictures");
    let rows = |html: &str| html.matches("ink-chart").count();
    assert!(0 < rows(wide) && rows(wide) < rows(narrow));
    // The write is in the chapter before.
    for part in [wide, narrow] {
        assert!(part.contains(">setData<") && part.contains("chart-stale"));
    }
    assert!(stale.contains(r#"class="chapter-moves" open"#) && wide.contains(">1</text>"));
    let asking = section("guarantees", "local");
    assert!(rows(&asking) > 1 && !asking.contains("chapter-moves"));
    assert!(!asking.contains(">1</text>"));
    assert_eq!(rows(&section("stale-read", "ready")), 0);
}

#[test]
fn the_key_has_only_the_marks_of_the_pictures() {
    let marks = [
        ("a box per voter", "\"post\""),
        ("vote: epoch", "\"ballot"),
        (">watch<", "\"watch\""),
        ("ephemeral znode", "znode-ephemeral"),
        ("pale: as", "ink-same"),
    ];
    let mut seen = [false; 5];
    for id in ["election", "lock-by-hand"] {
        let html = bundled(id);
        let (above, rest) = html.split_once("\"chapter-key\"").expect(id);
        let (key, below) = rest.split_once("</details>").expect(id);
        for ((meaning, class), seen) in marks.into_iter().zip(&mut seen) {
            let is_drawn = above.contains(class) || below.contains(class);
            assert_eq!(key.contains(meaning), is_drawn, "{id}: {meaning}");
            *seen |= is_drawn;
        }
    }
    assert_eq!(seen, [true; 5]);
}

#[test]
fn a_named_znode_without_room_is_drawn_below_the_servers() {
    let html = bundled("dirty-snapshot-shipped");
    let mut pictures = html.split("</svg>");
    let picture = pictures.find(|it| it.contains(">Memory of S3<"));
    let picture = picture.expect("a narrow picture has no room for them");
    for number in 0..3 {
        assert!(picture.contains(&format!(">/trunc/lost{number}: never committed?<")));
    }
    // Here the columns are wide enough, so the memories grow instead.
    assert!(!bundled("automatic-recovery").contains(">Memory of"));
}

#[test]
fn the_tree_of_an_unusable_backup_is_drawn_at_both_widths() {
    let html = bundled("full-and-incremental");
    let parts = [
        ">Log first<",
        ">snapshot only<",
        ">/db: db-a<",
        ">/routes: eu,us<",
    ];
    let has_all = |picture: &&str| parts.iter().all(|it| picture.contains(it));
    assert_eq!(html.split("</svg>").filter(has_all).count(), 2);
}

#[test]
fn a_lesson_of_few_words_unfolds_its_moves() {
    assert!(bundled("restore-one").contains(r#"chapter-moves" open"#));
}

#[test]
fn a_run_without_a_lesson_has_its_present_picture() {
    let lab = Lab::new("zablab 1\nensemble servers=9\nuntil quiet").expect("it is valid");
    let html = rendered(&Article::of(&lab, false), Lang::Zh).to_string();
    assert_eq!(html.matches("<figure").count(), 1);
    assert!(html.contains("S9") && !html.contains("<h2"));
}

#[test]
fn the_point_to_remember_has_one_label() {
    assert!(teachers(None).contains("<strong>Remember:</strong> the point."));
    let markdown = LESSON.replace(" Remember: the point.", "\n\n**The point.**");
    let in_bold = from_markdown(&markdown, None);
    assert!(in_bold.contains(">Remember</p>") && !in_bold.contains("takeaway"));
    let chinese = Article::of(&Lab::open_story(Some("watches")), false);
    assert!(
        rendered(&chinese, Lang::Zh)
            .to_string()
            .contains("<strong>记住：</strong>")
    );
}

#[test]
fn formulas_are_styled_as_in_the_player() {
    let player = include_str!("../../../../../static/styles/story/prose.css");
    let article = include_str!("../../../../../static/styles/book/article.css");
    for rule in player.lines().filter(|line| line.contains(".math-")) {
        assert!(article.contains(rule), "{rule}");
    }
}

#[test]
#[ignore = "slow"]
fn a_map_stands_beside_its_question_unless_that_predicts_it() {
    let visible = include_str!("../../../../../static/examples/read-a-map.md");
    let scored = from_markdown(visible, Some(0));
    assert!(scored.contains("figure-map") && scored.contains("Read the map"));

    let predicted = visible.replace("visible: always", "");
    assert!(!from_markdown(&predicted, Some(0)).contains("figure-map"));
    let whole = from_markdown(&predicted, None);
    let (before, folded) = whole
        .split_once("on the map</summary>")
        .expect("it is folded");
    assert!(!before.contains("figure-map") && folded.contains("figure-map"));
}

#[test]
#[ignore = "slow"]
fn the_map_of_a_fact_says_its_outcomes_in_words() {
    let article = Article::of(&Lab::open_story(Some("crash-during-backup")), false);
    for (lang, outcomes, bare) in [
        (Lang::En, ["is complete", "is not complete"], "Holds"),
        (Lang::Zh, ["完整", "不完整"], "成立"),
    ] {
        let html = rendered(&article, lang).to_string();
        let (_, map) = html.rsplit_once("figure-map").expect("there is a map");
        let (map, _) = map.split_once("</ul>").expect("it has a legend");
        let (cells, legend) = map.split_once("</table>").expect("it is a table");
        for part in [cells, legend] {
            assert!(outcomes.iter().all(|name| part.contains(name)), "{part}");
            assert!(!part.contains(bare), "{part}");
        }
    }
}

/// [`LESSON`] with a generated first chapter, a problem, a passage and sources.
fn with_passages() -> String {
    let opening = "Set-up.\n\n> [!ARTICLE]\n> **The problem** of a quorum.\n\n\
        ## Zero\n\n```zab\ncrash 2 power\n```\n\n## One";
    LESSON
        .replace("## One", opening)
        .replace("lang: es", "key: three")
        .replace("Written.", "Written.\n\n> [!article]\n>\n> The reason.")
        + "\n> [!SOURCES]\n> - SECRET paper\n"
}

#[test]
fn an_article_opens_with_its_problem_and_key_picture_and_ends_with_its_sources() {
    let html = from_markdown(&with_passages(), None);
    let mut rest = html.as_str();
    for part in [
        "<p><strong>The problem",
        "data-key-chapter=\"two\"",
        "Chapter 3 explains",
        "Set-up.",
        " hidden",
        "Zero",
        "Written.",
        "The reason.",
        "Second?",
        ">Sources<",
        "SECRET paper",
    ] {
        (_, rest) = rest.split_once(part).expect(part);
    }
    assert!(!html.contains("[!") && !html.contains(">Start<") && !html.contains("<blockquote"));
    let earlier = with_passages().replace("key: three", "key: zero\nopening: two");
    assert!(from_markdown(&earlier, None).contains("data-key-chapter=\"two\""));
    let scored = from_markdown(&with_passages(), Some(1));
    assert!(
        scored.contains("The problem")
            && !scored.contains("key-figure")
            && !scored.contains("SECRET")
    );
}

#[test]
fn the_player_omits_passages_and_one_below_a_question_is_reported() {
    let read = |lesson| {
        Lesson::read(LessonFiles {
            lesson,
            translation: None,
        })
        .expect("it is valid")
    };
    let lesson = Arc::new(read(with_passages()));
    let played = Handout::of_lesson(&lesson, None).expect("it runs").chapters;
    let played: String = played.iter().map(|part| &*part.moment.text.en).collect();
    assert!(played.contains("Set-up.") && played.contains("Written."));
    assert!(
        !["problem", "reason", "paper"]
            .iter()
            .any(|word| played.contains(word))
    );
    let is_reported = |it: &Lesson| format!("{:?}", it.warnings()).contains("above any question");
    assert!(!is_reported(&lesson));

    let late = read(LESSON.replace("SECRET for both.", "> [!ARTICLE]\n> Too late."));
    assert!(is_reported(&late));
}

#[test]
fn every_lesson_of_a_course_states_its_problem_and_its_sources() {
    let library = Library::default();
    for card in library.cards().iter().filter(|card| card.group.is_course()) {
        let lesson = library.lesson(&card.id).expect("it is bundled");
        let text = lesson.article_text();
        for lang in [Lang::En, Lang::Zh] {
            let [problem, sources] = [&text.problem, &text.sources].map(|prose| {
                element("div")
                    .children(formatted(prose.get(lang)))
                    .to_string()
            });
            assert!(problem.contains("ZooKeeper"), "{}", card.id);
            assert!(sources.contains("href=\"https:"), "{}", card.id);
        }
    }
}

#[test]
fn a_plot_follows_its_prediction_and_counts_for_no_score() {
    let chapter = "# T\n```zab\nuntil quiet\n```\n## Voters {#voters}\n```experiment\n\
        # title: <x-title>\n# vary: servers=3,5\n# measure: messages\nensemble servers=3\n\
        until quiet\nclient a server=1\nuntil quiet\nbeat start\na create /x\nuntil quiet\n```\nText.\n";
    let question =
        "### How many?\n```lesson\nsummary: SUMMARY\n```\n- [x] More\n- [ ] Fewer\n\nWHY\n";
    let html = from_markdown(&format!("{chapter}{question}## End\nDone.\n"), Some(0));
    let (asked, findings) = html.split_once("chapter-findings").expect("it has a plot");
    assert!(asked.contains("is-right") && !asked.contains("data-option"));
    for secret in [
        "SUMMARY",
        "WHY",
        "at 3; 13 at 5",
        "&lt;x-title&gt;",
        "data-veil",
    ] {
        assert!(
            findings.contains(secret) && !asked.contains(secret),
            "{secret}"
        );
    }
    assert_eq!(html.matches("data-veil").count(), 1);
    assert!(findings.contains("Done.") && !html.contains("<x-"));

    let unasked = from_markdown(chapter, None);
    assert!(unasked.contains("at 3; 13 at 5") && !unasked.contains("data-veil"));
}
