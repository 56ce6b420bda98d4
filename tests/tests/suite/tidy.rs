//! Checks the project's coding rules that the compiler cannot enforce, by scanning the text of every source file.
//!
//! - Layers: Cargo already prevents cycles between crates. Inside a crate, modules must form no cycle. The invariant checker
//!   must share no code with the protocol, except for the message and state types.
//! - Readability: every file starts with a comment on its purpose, and none has a note about unfinished work.
//! - Chinese texts use the terms that engineers use.
//! - Portability: no file names a path on a particular machine, or a host that is not on the allowed list.
//!
//! The rules about code ignore comments and strings, so those may mention a forbidden name.

use std::collections::{BTreeMap, BTreeSet};

use zablab_tests::source::{File, code_of, files, places, uses};

/// Folders in which no modules may use each other in a cycle.
const WITHOUT_CYCLES: [&str; 20] = [
    "core/crates/store/src",
    "core/crates/store/src/storage",
    "core/crates/store/src/storage/data_dir",
    "core/crates/sim/src",
    "core/crates/view/src",
    "core/crates/view/src/facts",
    "core/crates/view/src/words",
    "core/crates/view/src/telling",
    "core/crates/view/src/panels/full_view",
    "core/crates/view/src/panels",
    "core/crates/script/src",
    "core/crates/lab/src",
    "core/crates/book/src",
    "core/crates/lab/src/content",
    "core/crates/lab/src/playing",
    "core/crates/lab/src/features",
    "core/crates/lab/src/teaching",
    "core/crates/lab/src/share",
    "core/crates/lab/src/playing/controls",
    "web/src",
];
const VIEW: &str = "core/crates/view/src";
const VIEW_LAYERS: [&str; 7] = [
    "facts",
    "words",
    "telling",
    "panels",
    "stage",
    "figure",
    "experiment",
];
const CHECKS: &str = "core/crates/sim/src/check/";
/// The protocol's modules that the invariant checker may use. They only define messages and states.
const CHECKED: [&str; 2] = ["packet", "state"];
/// The only host names that may appear in the project's files. Their subdomains are allowed too.
const HOSTS: [&str; 15] = [
    "127.0.0.1",
    "apache.org",
    "crates.io",
    "docs.rs",
    "github.com",
    "googlechromelabs.github.io",
    "rustup.rs",
    // Lessons link to the papers that they cite.
    "arxiv.org",
    "doi.org",
    "usenix.org",
    // These hosts occur only in the XML namespaces of a SCORM package or a sitemap. Nothing is fetched from them.
    "adlnet.org",
    "imsproject.org",
    "sitemaps.org",
    "w3.org",
    "zookeeper.apache.org",
];

#[test]
fn the_test_profile_checks_every_debug_assertion() {
    let manifest = include_str!("../../../Cargo.toml");
    for file in engine()
        .iter()
        .filter(|file| file.text.contains("debug_assert"))
    {
        let name = file.module_below("core/crates/").first().copied();
        let package = format!("zablab-{}", name.unwrap_or("core"));
        let turns_on =
            |line: &str| line.starts_with(&package) && line.contains("debug-assertions = true");
        assert!(
            manifest.lines().any(turns_on),
            "{}: turn on the debug assertions of {package} in Cargo.toml",
            file.path
        );
    }
}

#[test]
fn page_tests_put_their_files_where_a_snap_can_read_them() {
    let mut sources = files();
    sources.retain(|file| file.is_rust() && file.path.starts_with("tests/tests/page/"));
    assert!(!sources.is_empty());
    for file in sources {
        let code = code_of(&file.text);
        for call in [
            "TempDir::new",
            "NamedTempFile::new",
            "tempdir(",
            "temp_dir(",
        ] {
            assert!(!code.contains(call), "{}: use `temp_folder()`", file.path);
        }
    }
}

#[test]
fn modules_form_no_cycle() {
    let mut sources = files();
    sources.retain(File::is_rust);
    for folder in WITHOUT_CYCLES {
        let (_, inside_crate) = folder
            .split_once("/src")
            .expect("it is a folder of a crate");
        let absolute = format!("crate{}", inside_crate.replace('/', "::"));
        let exported = re_exports(&sources, folder);
        let mut needs: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for file in sources.iter().filter(|file| !file.path.contains("/tests")) {
            let module = file.module_below(folder);
            let [own, below @ ..] = &module[..] else {
                continue;
            };
            let code = code_of(&file.text);
            let code = without_inline_tests(&code);
            let roots = [absolute.clone(), "super::".repeat(below.len()) + "super"];
            let paths = roots.iter().flat_map(|root| uses(code, root));
            let used = paths.map(|(_, path)| path[0].clone());
            let used = used.map(|name| exported.get(&name).cloned().unwrap_or(name));
            let others = used.filter(|used| used != own);
            needs.entry((*own).to_owned()).or_default().extend(others);
        }
        // The modules of these two happen to be independent of each other.
        let is_independent = folder.ends_with("telling") || folder.ends_with("data_dir");
        let has_imports = needs.values().any(|it| !it.is_empty()) || is_independent;
        assert!(needs.len() > 1 && has_imports, "{folder} is read");
        // Repeatedly remove a module whose dependencies have all been removed. Any modules that remain are in a cycle or
        // depend on one.
        let mut unread: BTreeSet<String> = needs.keys().cloned().collect();
        while let Some(next) = unread
            .iter()
            .find(|own| needs[*own].is_disjoint(&unread))
            .cloned()
        {
            unread.remove(&next);
        }
        assert!(unread.is_empty(), "{folder} has a cycle among {unread:?}");
    }
}

/// Removes a file's inline tests, which are exempt from the layering rules because they may use higher modules.
fn without_inline_tests(code: &str) -> &str {
    code.split_once("mod tests {").map_or(code, |(it, _)| it)
}

/// Maps each name that a crate's root re-exports to the module that defines it, so that `crate::Lab` counts as a use of
/// `lab`.
fn re_exports(files: &[File], folder: &str) -> BTreeMap<String, String> {
    let root = files
        .iter()
        .find(|it| it.path == format!("{folder}/lib.rs"));
    let code = root.map(|it| code_of(&it.text)).unwrap_or_default();
    let mut modules = BTreeMap::new();
    for statement in code.split("pub use ").skip(1) {
        let paths = statement.split(';').next().unwrap_or_default();
        let words = paths.split(|c: char| !c.is_alphanumeric() && c != '_');
        let mut names = words.filter(|it| !it.is_empty());
        let module = names.next().unwrap_or_default();
        let names = names.filter(|it| !code.contains(&format!("mod {it};")));
        modules.extend(names.map(|it| (it.to_owned(), module.to_owned())));
    }
    modules
}

#[test]
fn a_layer_of_the_view_uses_only_earlier_ones_and_facts_have_no_sentence() {
    let (mut wrong, mut seen) = (Vec::new(), BTreeSet::new());
    for file in engine() {
        let module = file.module_below(VIEW);
        let Some(layer) = module.first() else {
            continue;
        };
        let own = VIEW_LAYERS.iter().position(|it| it == layer);
        let own = own.unwrap_or_else(|| panic!("{} is in no layer", file.path));
        seen.insert(own);
        // Any other name at the crate's root is a re-export, which would hide its layer.
        let allowed = [&VIEW_LAYERS[..=own], &["Lang", "Text"]].concat();
        let code = code_of(&file.text);
        let code = without_inline_tests(&code);
        let mut used = uses(code, &vec!["super"; module.len()].join("::"));
        // In a module within the file, that many `super`s do not reach the crate's root.
        used.retain(|(_, path)| VIEW_LAYERS.contains(&&*path[0]));
        for (offset, path) in used.into_iter().chain(uses(code, "crate")) {
            if !allowed.contains(&&*path[0]) {
                wrong.push(format!("{}: uses {}", file.at(offset), path[0]));
            }
        }
        let wordings = [
            "text!",
            "phrase!",
            "say!",
            "said!",
            "sentence!",
            "Text::",
            "Phrase",
        ];
        let worded = wordings.iter().flat_map(|it| places(code, it));
        for (offset, _) in worded.filter(|_| *layer == "facts") {
            wrong.push(format!("{}: a sentence belongs in words/", file.at(offset)));
        }
    }
    assert_eq!(seen.len(), VIEW_LAYERS.len());
    none(&wrong);
}

#[test]
fn the_checks_share_no_code_with_the_machines_they_judge() {
    let mut wrong = Vec::new();
    for file in engine() {
        if !file.path.starts_with(CHECKS) || file.path.contains("/tests") {
            continue;
        }
        let code = code_of(&file.text);
        for (offset, path) in uses(&code, "crate") {
            let [protocol, zab, what, ..] = &path[..] else {
                continue;
            };
            let words_only = CHECKED.contains(&what.as_str());
            // `observable.rs` may use `Peer`, but only to read a server's database.
            let database = what == "Peer" && file.path.ends_with("/observable.rs");
            if protocol == "protocol" && zab == "zab" && !words_only && !database {
                wrong.push(format!("{}: {}", file.at(offset), path.join("::")));
            }
        }
        for (offset, rest) in places(&code, "Peer::") {
            if !rest.starts_with("Peer::db") {
                let place = file.at(offset);
                wrong.push(format!("{place}: more of a server than its database"));
            }
        }
    }
    none(&wrong);
}

#[test]
fn every_rust_file_says_first_what_its_job_is() {
    let mut wrong = Vec::new();
    for file in files() {
        if file.is_rust() && !file.text.starts_with("//! ") {
            wrong.push(format!("{}: begins without saying what it is", file.path));
        }
    }
    none(&wrong);
}

#[test]
fn nothing_is_left_for_later() {
    let marks = [
        concat!("TO", "DO"),
        concat!("FIX", "ME"),
        concat!("HA", "CK:"),
        concat!("to", "do!("),
        concat!("unimple", "mented!("),
        concat!("db", "g!("),
    ];
    let mut wrong = Vec::new();
    for file in files() {
        for mark in marks {
            for (offset, _) in places(&file.text, mark) {
                wrong.push(format!("{}: {mark}", file.at(offset)));
            }
        }
    }
    none(&wrong);
}

#[test]
fn no_file_cites_a_text_that_is_not_here() {
    // The forbidden phrases are written in two pieces, because this test also scans its own file.
    let marks = [concat!("(refer", "ence "), concat!("product con", "tract")];
    let mut wrong = Vec::new();
    for file in files() {
        for mark in marks {
            let found = places(&file.text, mark).into_iter();
            wrong.extend(found.map(|(offset, _)| file.at(offset)));
        }
    }
    none(&wrong);
}

#[test]
fn chinese_texts_use_the_terms_of_engineers() {
    let avoided = [
        ("领导者", "Leader"),
        ("跟随者", "Follower"),
        ("观察者", "Observer"),
        ("纪元", "epoch"),
        ("还原", "恢复"),
        ("临时 znode", "临时节点"),
        ("子 znode", "子节点"),
        ("父 znode", "父节点"),
        ("顺序 znode", "顺序节点"),
        ("投票者", "投票服务器"),
        ("故障切换", "故障转移"),
        ("惊群", "羊群效应"),
        ("单一系统映像", "单一视图"),
        ("缺口", "空洞"),
        ("舞台", "画面"),
        ("一个写入", "一次写入 or 一条事务"),
        ("\"原样\"", "官方版本"),
    ];
    // These files may contain the discouraged terms. They have to recognise such terms in user input, or they test that
    // recognition.
    let readers = [
        "/glossary/mod.rs",
        "/lesson/inferred.rs",
        "/search",
        "tests",
        "CHANGELOG",
    ];
    let (mut lessons, mut wrong) = (0, Vec::new());
    for file in files() {
        if readers.iter().any(|it| file.path.contains(it)) {
            continue;
        }
        lessons += usize::from(file.path.ends_with(".zh.md"));
        let lines = (1..).zip(file.text.lines());
        for (number, line) in lines.filter(|(_, it)| !it.starts_with("words:")) {
            for (word, term) in avoided.iter().filter(|(word, _)| line.contains(word)) {
                wrong.push(format!("{}:{number}: write {term}, not {word}", file.path));
            }
        }
    }
    assert!(lessons > 100, "only {lessons} translations were read");
    none(&wrong);
}

#[test]
fn no_file_names_a_machine() {
    // The paths are built at run time, because this test also scans its own file.
    let roots = ["home", "root", "tmp", "work", "Users", "mnt"].map(|name| format!("/{name}/"));
    let mut wrong = Vec::new();
    for file in files() {
        for root in &roots {
            for (offset, _) in places(&file.text, root) {
                let before = file.text[..offset].chars().next_back();
                if before.is_none_or(|c| !c.is_alphanumeric() && !"_-./}*)".contains(c)) {
                    wrong.push(format!("{}: {root}", file.at(offset)));
                }
            }
        }
        for (offset, rest) in places(&file.text, "://") {
            let host: String = rest[3..]
                .chars()
                .take_while(|c| c.is_alphanumeric() || ".-".contains(*c))
                .collect();
            let named = |known: &&str| host == **known || host.ends_with(&format!(".{known}"));
            if host.contains('.') && !HOSTS.iter().any(named) {
                wrong.push(format!("{}: host {host}", file.at(offset)));
            }
        }
    }
    none(&wrong);
}

/// Checks that the rules find files to read, because a rule that reads no files would always pass.
#[test]
fn the_folders_that_the_rules_name_are_read() {
    let engine = engine();
    assert!(engine.len() > 100 && files().len() > engine.len());
    assert!(engine.iter().any(|file| file.path.starts_with(CHECKS)));
}

#[test]
fn no_verb_writes_a_file_by_itself() {
    // A vault and a restore order their own fsyncs, and the benchmark only makes scratch files.
    let exempt = ["output", "backup", "bench"];
    let calls = [
        "fs::write",
        "fs::copy",
        "fs::rename",
        "File::create",
        "File::options",
        "OpenOptions",
    ];
    let (mut allowed, mut wrong) = (0, Vec::new());
    for file in files() {
        let [module, ..] = file.module_below("core/src/bin/zablab")[..] else {
            continue;
        };
        let code = code_of(&file.text);
        let code = without_inline_tests(&code);
        for call in calls.iter().filter(|call| code.contains(**call)) {
            match exempt.contains(&module) {
                true => allowed += 1,
                false => wrong.push(format!("{}: use a Target, not {call}", file.path)),
            }
        }
    }
    assert!(allowed > 0, "the command line was not read");
    none(&wrong);
}

fn none(wrong: &[String]) {
    assert!(
        wrong.is_empty(),
        "{} places\n{}",
        wrong.len(),
        wrong.join("\n")
    );
}

/// The sources of the libraries in `core/`. The command line is a front end, and build scripts do not ship.
fn engine() -> Vec<File> {
    let mut all = files();
    all.retain(|File { path, .. }| {
        path.starts_with("core/") && path.contains("/src/") && !path.contains("/src/bin/")
    });
    all
}
