//! Tests of the search, on the bundled lessons and on three small lessons with known words.

use super::*;
use crate::Lab;
use crate::scenarios::SCENARIOS;
use zablab_store::base::Lang;

pub(super) const QUESTIONS: [&str; 2] = [
    include_str!("../../../../../../static/courses/questions.md"),
    include_str!("../../../../../../static/courses/questions.zh.md"),
];

pub(super) fn bundled() -> Index {
    let all = SCENARIOS.iter().map(|it| entry(it.id, it.texts));
    Index::new(&(all.collect::<String>() + &entry("/questions", QUESTIONS)))
}

pub(super) fn entry(id: &str, [lesson, translation]: [&str; 2]) -> String {
    format!("\u{c}{id}\n\u{c}{lesson}\u{c}{translation}")
}

fn ids(index: &Index, query: &str) -> Vec<String> {
    index.find(query).hits.into_iter().map(|it| it.id).collect()
}

/// The expected search results. Each line has queries separated by `|`, and after `=` the ids of the lessons that teach that
/// subject.
const WANTED: &str = "\
Fast Leader Election|FLE|选举|依次启动 = election
discovery|FOLLOWERINFO|acceptedEpoch|currentEpoch = new-epoch
synchronisation|synchronization = catching-up
pipeline = pipeline
2f+1|why odd number|奇数|why does zookeeper need a majority = majority
raft = raft-and-paxos
consensus|total order|what does wait-free mean|FLP|Byzantine|共识|全序|无等待 = the-problem
why is ZAB safe|proof|invariant|ZAB paper|正确性|不变量|论文 = why-it-is-safe
leader crashed proposal = uncommitted tail-truncated
watch|监听|配置中心 = watches
why are reads not linearizable = old-value stale-read
全量备份|增量备份|增量 = full-and-incremental
冷备份|热备份|冷备|zkBackup|高可用 = cold-and-hot-backup
自动恢复 = automatic-recovery
手动恢复 = manual-recovery
备份策略|监控备份进度|灾备|备份的最佳实践|What is the best practice for backups? = backup-policy
快照|事务日志|快照 + 事务日志 = where-a-write-lives
新节点加入 = replace-a-machine
preAllocSize|预分配|64 MB|64MB = data-directory
autopurge|zkCleanup = purge
脑裂 = two-leaders
扩容|缩容|加机器|add a server|scale out = grow-to-five
双主|配置不一致 = two-lists
单机转集群|standalone = one-to-three
reconfig|reconfigure|动态配置|remove a server = reconfig
机房|双机房|同城双活|IDC|data center|availability zone = three-sites
三台挂两台|quorum lost = majority-gone
只读|read-only|readonly|isro = read-only
分布式锁|herd effect|羊群效应 = lock-by-hand
zkCli|命令行|data model|kazoo = znodes
创建节点超时|ConnectionLoss|retry = create-timed-out
service discovery|注册中心 = ephemerals
compare and set|乐观锁 = versions
分布式队列 = recipe-queue
Gossip协议 = gossip
Fast Paxos = fast-paxos
滚动重启 = rolling-restart
myid = election
CP or AP|cp还是ap|guarantees|main properties|顺序一致性 = guarantees
what is zookeeper|define ZooKeeper|design aims|architecture = what-it-is-for
use cases|server states|应用场景|设计目标 = what-it-is-for
kinds of znode|TTL|chroot|stat fields|节点类型 = kinds-of-znode
ACL|permissions|addauth|权限控制 = access-control
trunc snapshot = dirty-snapshot-shipped
陈旧读|stale = stale-read
locks|锁 = lock-by-hand fencing
leader fails|  What happens when the LEADER dies? |ｌｅａｄｅｒ\u{3000}ｃｒａｓｈ|Leader 挂了怎么办？|主节点宕机 = leader-dies";

#[test]
#[ignore = "slow"]
fn what_learners_and_operators_type_has_its_lesson_among_the_first_three() {
    let bundled = bundled();
    let mut wrong = Vec::new();
    for line in WANTED.lines() {
        let (queries, lessons) = line.split_once(" = ").expect("it has both");
        for query in queries.split('|') {
            let mut found = ids(&bundled, query);
            found.truncate(3);
            if !lessons.split(' ').any(|id| found.iter().any(|it| it == id)) {
                wrong.push(format!("{query}: {found:?}, not {lessons}"));
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// Like [`WANTED`], but each line names the tool or lesson that Enter opens.
const FIRST: &str = "\
round|election round|logicalclock|electionEpoch|轮次|选举轮次|逻辑时钟 = election-rounds
zkCli|zkCli.sh|open the console|conso|command line|命令行|控制台|zkCli命令 = console
create timed out|my create timed out|创建超时|create 超时 = create-timed-out
throughput|write performance|scale reads|吞吐量|吞吐|性能 = voters-and-observers
sandbox|playground|沙盒|沙箱 = playground-3
failure map|故障图 = map
failure model|liveness|atomic broadcast|primary order|state machine = the-problem
故障模型|活性|原子广播|状态机 = the-problem
election|选举 = election";

#[test]
fn the_name_of_a_subject_or_tool_finds_it_first_even_before_the_chapters_are_fetched() {
    let mut wrong = Vec::new();
    for index in [bundled(), Index::from_cards(&Lab::gallery())] {
        for (queries, wanted) in FIRST.lines().filter_map(|it| it.split_once(" = ")) {
            for query in queries.split('|') {
                let tools = PageTool::sought(query)
                    .into_iter()
                    .map(|it| it.id().to_owned());
                let first = tools.chain(ids(&index, query)).next();
                if first.as_deref() != Some(wanted) {
                    wrong.push(format!("{query}: {first:?}, not {wanted}"));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    for query in [
        "",
        "client",
        "consensus",
        "term",
        "fault",
        "failure",
        "故障",
    ] {
        assert_eq!(PageTool::sought(query), [], "{query}");
    }
}

#[test]
fn a_tool_comes_first_only_if_the_query_is_its_name() {
    let is_named = |query: &str| {
        !PageTool::sought(query).is_empty() || seeks_teaching(query) || tools::seeks_glossary(query)
    };
    for query in [
        "How do I open the console?",
        "ZooKeeper CLI",
        "控制台在哪里",
        "Moodle",
        "paper exam",
        "How do I grade homework in Canvas?",
        "怎么给学生布置作业",
        "ZooKeeper terminology",
    ] {
        assert!(is_named(query), "{query}");
    }
    for query in [
        "zkCli hangs at CONNECTING, why?",
        "zkCli 连不上",
        "how does leader assignment work?",
        "定时作业怎么加锁",
        "Can I use ZooKeeper as a map?",
        "What does it cost in terms of latency?",
        "open the",
        "students",
    ] {
        assert!(!is_named(query), "{query}");
    }
}

fn small_index() -> Index {
    let lesson = |title: &str, keys: &str, text: &str| {
        format!(
            "# {title}\n\n```lesson\n{keys}\n```\n\n```zab\nensemble servers=3\n```\n\n## One {{#anchor}}\n\n\
             ```zab\n# scripted\n```\n\n{text}\n\n- [x] Yes `expect proven`\n"
        )
    };
    let all = [
        (
            "a",
            lesson(
                "Plums",
                "order: 1",
                "Apples and pears. A [holder](?s=address).",
            ),
            "# 李子\n\n## 一\n\n增量备份",
        ),
        (
            "b",
            lesson("Apples", "order: 2", "Synchronisation copies policies."),
            "# 苹果\n\n## 一\n\n全量备份",
        ),
        (
            "c",
            lesson("Apples and pears", "listed: no", "Quinces."),
            "# 梨\n",
        ),
    ];
    let all = all.map(|(id, lesson, translation)| entry(id, [&lesson, translation]));
    Index::new(&all.concat())
}

#[test]
fn the_whole_query_in_one_sentence_ranks_first_and_then_the_better_place() {
    let index = small_index();
    assert_eq!(ids(&index, "apple pear"), ["a", "b"]);
    assert_eq!(ids(&index, "apple"), ["b", "a"]);
    assert_eq!(ids(&index, "apple holder"), ["b", "a"]);
    assert_eq!(ids(&index, "全量备份"), ["b", "a"]);
    assert_eq!(ids(&index, "如何做增量的备份"), ["a", "b"]);
}

#[test]
fn forms_of_a_word_find_each_other_and_the_last_one_may_be_unfinished() {
    let index = small_index();
    for query in [
        "synchronize ",
        "SYNCHRONIZATION ",
        "ｃｏｐｙ ",
        "copied ",
        "policy ",
        "synchronis",
        "poli",
    ] {
        assert_eq!(ids(&index, query), ["b"], "{query}");
    }
    assert_eq!(ids(&index, "poli "), [""; 0]);
}

#[test]
fn a_number_and_its_unit_are_the_same_with_and_without_a_space() {
    let index = index_of(&[
        "A log has 64 MB.",
        "A tick has 500ms, and 2PC has two phases.",
    ]);
    for (query, lesson) in [
        ("64MB", "0"),
        ("６４ＭＢ", "0"),
        ("500 ms", "1"),
        ("2pc", "1"),
    ] {
        assert_eq!(ids(&index, query), [lesson], "{query}");
    }
    assert_eq!(ids(&index, "pc "), [""; 0]);
    let text = "是６４ＭＢ";
    assert_eq!(&text[index.find("64MB").marks(text)[0].clone()], "６４ＭＢ");
}

#[test]
fn only_what_a_reader_of_a_listed_lesson_sees_is_found() {
    let index = small_index();
    for query in ["quinces", "scripted", "proven", "anchor", "address", "old"] {
        assert_eq!(ids(&index, query), [""; 0], "{query}");
    }
    assert_eq!(ids(&index, "holder"), ["a"]);
    assert!(Index::new("<!DOCTYPE html>").is_empty());
}

#[test]
fn an_unknown_word_is_named_and_empties_nothing() {
    let bundled = bundled();
    let found = bundled.find("Kubernetes 上的滚动重启，鹦鹉");
    assert_eq!(found.hits[0].id, "rolling-restart");
    assert_eq!(
        bundled.find("Kubernetes rolling restart 鹦鹉").unknown,
        ["Kubernetes", "鹦鹉"]
    );
    assert!(bundled.find("kubernetes").hits.is_empty());
    assert!(!bundled.find("kubernetes").is_blank());
    for query in ["", " what is it? ", "为什么", "？！"] {
        assert!(bundled.find(query).is_blank(), "{query}");
    }
}

#[test]
fn the_glossary_answers_a_query_that_names_an_entry() {
    let bundled = bundled();
    let named = |query| bundled.find(query).glossary.first().map(|it| it.words[0]);
    assert_eq!(named("what is acceptedepoch?"), Some("acceptedEpoch"));
    assert_eq!(named("什么是脑裂"), Some("split brain"));
    assert_eq!(named("sync()"), Some("sync|SYNC"));
    assert_eq!(named("queue"), None);
    assert_eq!(bundled.find("OBSERVERINFO").unknown, [""; 0]);
}

#[test]
fn marks_lie_on_the_matching_words_of_a_text() {
    let bundled = bundled();
    let marked = |query, text: &'static str| {
        let marks = bundled.find(query).marks(text).into_iter();
        marks.map(|it| &text[it]).collect::<Vec<_>>()
    };
    assert_eq!(
        marked("the elections", "The Election: who is elected?"),
        ["Election", "elected"]
    );
    assert_eq!(
        marked("增量备份", "全量备份与增量备份"),
        ["量备份", "增量备份"]
    );
    assert_eq!(
        marked("2f+1 sync()", "ＳＹＮＣ（）、2f+1。"),
        ["ＳＹＮＣ", "2f+1"]
    );
    assert_eq!(marked("old", "holder"), [""; 0]);
}

#[test]
fn the_cards_alone_find_titles_and_terms() {
    let bundled = bundled();
    let index = Index::from_cards(&Lab::gallery());
    assert_eq!(ids(&index, "Fast Leader Election")[0], "election");
    assert_eq!(ids(&index, "Sandbox 7")[0], "playground-7");
    assert_eq!(ids(&index, "hairdresser"), [""; 0]);
    assert_eq!(ids(&bundled, "hairdresser"), ["longer-log-wins"]);
}

#[test]
#[ignore = "slow"]
fn any_text_can_be_a_query_and_a_long_one_has_few_terms() {
    let index = small_index();
    let ids = [
        "admin-restore-corrected",
        "admin-restore-shipped",
        "all-must-agree",
        "automatic-recovery",
    ];
    for text in SCENARIOS
        .iter()
        .filter(|it| ids.contains(&it.id))
        .flat_map(|it| it.texts)
    {
        assert!(Query::read(text).terms.len() <= query::TERMS_MAX);
        for line in text.lines().chain(["é.1+ 1.", "\u{0}😀ß", "+1 .5 ３．９"]) {
            let marks = index.find(line).marks(line);
            assert!(marks.into_iter().all(|it| line.get(it).is_some()));
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_scanned_chapters_are_those_of_the_parsed_lessons() {
    for scenario in SCENARIOS
        .iter()
        .filter(|scenario| scenario.card().is_listed())
    {
        let lesson = scenario.lesson();
        let [en, zh] = scenario.texts.map(sentences::LessonText::read);
        let pairs = en
            .chapters
            .iter()
            .zip(&zh.chapters)
            .filter(|(en, _)| !en.is_task);
        // The parser may add a "Start", and repeats a chapter for its second question.
        for chapter in lesson
            .chapters
            .values()
            .filter(|chapter| chapter.name.en != "Start")
        {
            assert!(
                pairs.clone().any(|(en, _)| en.title == chapter.name.en),
                "{}",
                scenario.id
            );
        }
        for (en, zh) in pairs {
            let name = &lesson.chapters.get(&en.id).expect(scenario.id).name;
            assert_eq!((&en.title, &zh.title), (&name.en, &name.zh));
        }
        for sentence in en.sentences.iter().chain(&zh.sentences) {
            let has_markdown = ["**", "`", "](", "[ ]", "{#", "[!"]
                .iter()
                .any(|mark| sentence.text.contains(mark));
            assert!(
                !has_markdown || sentence.source == sentences::Source::Code,
                "{sentence:?}"
            );
        }
    }
}

/// Each line has names of one thing separated by `|`, and after `=` a lesson that they all find.
const NAMES: &str = "\
watch|Watcher|监听 = watches
子节点|子 znode|子znode = znodes
父节点|父 znode = znodes
顺序节点|顺序 znode = kinds-of-znode
投票服务器|投票者 = voters-and-observers
故障转移|故障切换 = leader-dies
羊群效应|惊群|惊群效应 = lock-by-hand
单一视图|单一系统映像 = guarantees
空洞|缺口 = hole-in-the-log";

#[test]
fn a_thing_is_found_by_each_of_its_names() {
    let (index, mut wrong) = (bundled(), Vec::new());
    for (names, lesson) in NAMES.lines().filter_map(|line| line.split_once(" = ")) {
        for name in names.split('|') {
            let mut found = ids(&index, name);
            found.truncate(3);
            if !found.iter().any(|id| id == lesson) {
                wrong.push(format!("{name}: {found:?}, not {lesson}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    // No bundled lesson speaks of the stage.
    assert_eq!(ids(&index_of(&["请看画面。"]), "舞台"), ["0"]);
}

/// Lessons named 0, 1 and so on, each with one chapter.
fn index_of(chapters: &[&str]) -> Index {
    let lessons = chapters.iter().enumerate().map(|(at, text)| {
        let lesson = format!("# Fruit salad\n\n## One {{#one}}\n\n{text}\n");
        entry(
            &at.to_string(),
            [&lesson, "# 水果\n\n## 一\n\n先洗。再切。\n"],
        )
    });
    Index::new(&lessons.collect::<String>())
}

#[test]
fn a_hit_quotes_a_plain_sentence_and_never_an_answer() {
    let long = "very ".repeat(80);
    let index = index_of(&[&format!(
        "Wash. Cut **ripe**\n[plums](?s=a) by `a*b`.\n\n| figs | dry |\n\n```sh\nls dates\n```\n\n\
         {long}sour {long}\n\n### Which?\n\n- [ ] Lemons. And\n  limes\n  > No.\n"
    )]);
    let quoted = |query, lang| {
        let found = index.find(query);
        found
            .quote(&found.hits[0], lang)
            .map_or_else(String::new, |quote| {
                format!(
                    "{} {}: {}",
                    quote.chapter, quote.chapter_title, quote.sentence
                )
            })
    };
    assert_eq!(quoted("plum", Lang::En), "one One: Cut ripe plums by a*b.");
    assert_eq!(quoted("plum", Lang::Zh), "one 一: 再切。");
    assert_eq!(quoted("figs", Lang::En), "one One: figs · dry");
    assert_eq!(quoted("dates", Lang::En), "one One: ls dates");
    assert_eq!(quoted("lemons limes", Lang::En), "");
    let cut = quoted("sour", Lang::En).replace("one One: ", "");
    assert!(cut.contains("sour") && cut.chars().count() <= quote::WIDTH_MAX);
    assert!(index.find("fruit salad").hits[0].is_named());
    assert!(!index.find("plum").hits[0].is_named());
}

#[test]
fn a_passage_of_the_article_is_found_without_its_marks_and_sources_are_not() {
    let index = index_of(&[
        "> [!ARTICLE]\n> Wash the plums before you cut them.\n>\n> - Dry\n>   figs\n> - Peel\n>\n\
         > ```sh\n> ls dates\n> ```\n\nThe player shows these plums as well.\n\n\
         > [!SOURCES]\n> - [Lemons](?s=a):\n>   limes.",
    ]);
    for (query, sentence) in [
        ("wash", "Wash the plums before you cut them."),
        ("figs", "Dry figs"),
        ("dates", "ls dates"),
        ("plums", "The player shows these plums as well."),
    ] {
        let found = index.find(query);
        let quote = found.quote(&found.hits[0], Lang::En).expect(query);
        assert_eq!(quote.sentence, sentence);
    }
    for query in ["article", "sources", "lemons", "limes"] {
        assert_eq!(ids(&index, query), [""; 0], "{query}");
    }
}

#[test]
fn terms_in_one_sentence_rank_higher_and_scattered_ones_do_not_fit() {
    let index = index_of(&[
        "Figs. Figs. Plums. Run cp to apply an ACK, in any case.",
        "Figs and plums.",
    ]);
    assert_eq!(ids(&index, "figs plums"), ["1", "0"]);
    assert!(index.find("figs plums").fits_well());
    for query in ["CP or AP", "cp还是ap", "run figs", "use cases", "ACL"] {
        let found = index.find(query);
        let mut terms = found.glossary.iter();
        assert!(terms.all(|term| term.words[1] == query), "{query}");
        assert!(!found.fits_well(), "{query}");
    }
}

#[test]
#[ignore = "slow"]
fn one_typo_is_forgiven_and_the_glossary_is_found() {
    let bundled = bundled();
    for (typed, meant) in [
        ("ephemral", "ephemeral"),
        ("leader eelction", "leader election"),
        ("snapsshot", "snapshot"),
        ("什么是qourum", "什么是quorum"),
        ("zxdi", "zxid"),
        ("临时接点", "临时节点"),
    ] {
        assert_eq!(bundled.find(typed).corrected(), Some(meant));
        assert_eq!(ids(&bundled, typed), ids(&bundled, meant));
    }
    for query in ["ephem", "ephmral", "ACLs", "TTL", "glossary"] {
        assert_eq!(bundled.find(query).corrected(), None, "{query}");
    }
    for query in ["Glossary", "gloss", "glosary", "术语表", "名词解释"] {
        assert!(bundled.find(query).seeks_glossary(), "{query}");
    }
}
