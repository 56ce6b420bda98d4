//! Splits the page's wasm into two files, so that the page starts sooner: the code that the first lesson needs, and the
//! rest.
//!
//! An instrumented copy of the wasm plays the first lesson in Chromium and records which functions and branches ran.
//! Those go into `…_bg.wasm`, which is fetched before the page starts. The other code and its data go into `…_rest.wasm`,
//! which `static/rest.js` fetches when the reader leaves the lesson or when that code is reached.
//!
//! If Chromium cannot play the lesson, the wasm stays in one piece and the page works the same. The splitter itself is
//! in `xtask/wasm-bindgen`.

use std::env;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::tools::Toolbox;
use crate::{browser, places, shell};

/// The browser options and the query string for each playthrough of the first lesson. One query is empty, because the page
/// runs different code without a query.
const PLAYED: [(&str, &str); 4] = [
    ("--window-size=1440,1000", ""),
    ("--window-size=390,844", "?reply=b&lang=zh&theme=dark"),
    ("--window-size=800,500", "?reply=c&lang=en&theme=light"),
    (
        "--window-size=1280,800 --force-prefers-reduced-motion",
        "?reply=skip&s=leader-dies",
    ),
];
/// The budget of Chromium's virtual time, which is more than the lesson takes.
const BUDGET_MS: u32 = 600_000;
const TRIES: u32 = 3;

const IN_ONE_PIECE: &str = "the page's wasm stays in one piece, which takes longer to load";

/// Patches for the page's script: a text that must occur exactly once, and its replacement.
const JOINTS: [(&str, &str); 3] = [
    (
        "const import0 = {",
        "const import0 = {\n        need: () => rest.need(),",
    ),
    (
        "return {\n        __proto__: null,\n        \"./zablab-web_bg.js\"",
        "return rest.imports = {\n        __proto__: null,\n        \"./zablab-web_bg.js\"",
    ),
    (
        "const { instance, module } = await __wbg_load(await module_or_path, imports);",
        "const { instance, module } = await __wbg_load(await module_or_path, imports);\n    await rest.begins(instance.exports);",
    ),
];

/// The compiler flags for a wasm that will be split.
///
/// `--emit-relocs` keeps the linker's relocations, which tell the splitter which numbers are addresses.
///
/// The other flags stop LLVM from inlining a long function just because it has only one caller. That would move code that
/// the first lesson never runs into functions that it does run. LLVM has no option to turn this rule off, so the flags
/// outweigh it by setting every other inlining cost and threshold to a hundred times its default.
const RUSTFLAGS: &str = "-Clink-arg=--emit-relocs -Cllvm-args=-inline-instr-cost=500 \
    -Cllvm-args=-inline-call-penalty=2500 -Cllvm-args=-inline-threshold=500 -Cllvm-args=-inlinehint-threshold=10000";

/// The path of the wasm as the linker wrote it.
fn linked() -> PathBuf {
    places::root().join("target/linked.wasm")
}

/// Configures trunk to build a wasm that can be split.
pub(crate) fn prepare(trunk: &mut Command) -> Result<(), String> {
    // Cargo adds the per-target variable to the flags in `.cargo/config.toml`, but ignores both if `RUSTFLAGS` is set.
    let name = match env::var_os("RUSTFLAGS") {
        Some(_) => "RUSTFLAGS",
        None => "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS",
    };
    let theirs = env::var(name).unwrap_or_default();
    trunk
        .env(name, format!("{theirs} {RUSTFLAGS}"))
        .env("ZABLAB_LINKED", linked());
    let folder = linked().with_file_name("");
    fs::create_dir_all(&folder).map_err(|error| told(&folder, &error))
}

/// Splits the wasm in `dist/`, if there is a browser to play the lesson in.
pub(crate) fn split(dist: &Path, tools: &Toolbox) -> Result<(), String> {
    let index = dist.join("index.html");
    let html = read(&index)?;
    let old = script_of(&html).ok_or("dist/index.html links no script: has trunk changed?")?;
    let file = |stem: &str, end: &str| dist.join(format!("{stem}{end}"));
    let (whole, script) = (file(old, "_bg.wasm"), file(old, ".js"));
    shell::run(tools.wasm_split().arg("tune").arg(&whole))?;
    let Some(chromium) = browser::program() else {
        println!("-- no Chromium: {IN_ONE_PIECE}");
        return Ok(());
    };

    let marks = dist.join("marks");
    match first_lesson(dist, old, &chromium, tools) {
        Ok(ran) => write(&marks, &ran)?,
        Err(why) if places::ci() => return Err(why),
        Err(why) => {
            println!("-- {why}: {IN_ONE_PIECE}");
            return Ok(());
        }
    }
    let parts = ["first", "rest"].map(|part| dist.join(part));
    let mut cut = tools.wasm_split();
    shell::run(
        cut.arg("cut")
            .args([&whole, &marks])
            .args(&parts)
            .arg(linked()),
    )?;

    // The two parts only work together, so their name is a hash of both.
    let mut hasher = DefaultHasher::new();
    for part in &parts {
        fs::read(part)
            .map_err(|error| told(part, &error))?
            .hash(&mut hasher);
    }
    let new = format!("zablab-web-{:016x}", hasher.finish());
    write(&file(&new, ".js"), &joined(&read(&script)?)?)?;
    for (part, end) in parts.iter().zip(["_bg.wasm", "_rest.wasm"]) {
        fs::rename(part, file(&new, end)).map_err(|error| told(part, &error))?;
    }
    for gone in [&whole, &script, &marks] {
        fs::remove_file(gone).map_err(|error| told(gone, &error))?;
    }
    let link = format!("<meta name=\"zablab-rest\" content=\"./{new}_rest.wasm\">\n  </head>");
    write(
        &index,
        &html.replace(old, &new).replacen("</head>", &link, 1),
    )
}

/// The file name of the page's script, without its extension.
fn script_of(html: &str) -> Option<&str> {
    let start = html.find("zablab-web-")?;
    html[start..].split(['.', '_']).next()
}

/// Patches the page's script so that it loads the second part.
fn joined(script: &str) -> Result<String, String> {
    let mut script = script.to_owned();
    for (from, to) in JOINTS {
        if script.matches(from).count() != 1 {
            return Err(format!(
                "the page's script does not say `{from}` once: has wasm-bindgen changed?"
            ));
        }
        script = script.replace(from, to);
    }
    Ok(script + include_str!("../../static/rest.js"))
}

/// Plays the first lesson in each of the ways in [`PLAYED`], and returns a line of marks for each.
fn first_lesson(
    dist: &Path,
    name: &str,
    chromium: &Path,
    tools: &Toolbox,
) -> Result<String, String> {
    let whole = dist.join(format!("{name}_bg.wasm"));
    let (page, marked) = (dist.join("marked.html"), dist.join("marked.wasm"));
    let where_to = shell::output(tools.wasm_split().arg("mark").args([&whole, &marked]));
    let (start, count) = where_to
        .as_deref()
        .and_then(|marks| marks.split_once(' '))
        .ok_or("the wasm cannot be marked")?;
    let lesson = include_str!("first_lesson.js");
    let lesson = lesson.replace("{start}", start).replace("{count}", count);
    let script = read(&dist.join(format!("{name}.js")))? + &lesson;
    let script = format!("<script type=\"module\">{script}</script></body>");
    let html = without_start(&read(&dist.join("index.html"))?);
    write(&page, &html.replace("</body>", &script))?;

    // A browser may fail to start on a busy machine.
    let played = PLAYED.map(|(window, asked)| {
        let mut tries = (0..TRIES).map(|_| play(chromium, &page, window, asked));
        tries.find_map(|marks| marks)
    });
    for file in [&page, &marked] {
        fs::remove_file(file).map_err(|error| told(file, &error))?;
    }
    let lines: Option<Vec<String>> = played.into_iter().collect();
    let lines = lines.ok_or("Chromium did not play the first lesson to its end")?;
    Ok(lines.join("\n"))
}

/// Plays the lesson once in Chromium, and returns one digit for each function and branch of the wasm: 1 if it ran.
fn play(chromium: &Path, page: &Path, window: &str, asked: &str) -> Option<String> {
    let mut chromium = shell::command(chromium);
    chromium
        .args(browser::HEADLESS)
        .args(["--allow-file-access-from-files", "--dump-dom"])
        .args(window.split(' '))
        .arg(format!("--virtual-time-budget={BUDGET_MS}"))
        .arg(format!("file://{}{asked}", page.display()));
    let seen = shell::output(&mut chromium)?;
    let (_, marks) = seen.split_once("data-ran=\"")?;
    Some(marks.split_once('"')?.0.to_owned())
}

/// The page without its start script and its preload links.
fn without_start(html: &str) -> String {
    let mut left = String::with_capacity(html.len());
    let mut rest = html;
    while let Some((start, end)) = next_start(rest) {
        left += &rest[..start];
        rest = &rest[end..];
    }
    left + rest
}

fn next_start(html: &str) -> Option<(usize, usize)> {
    let found = [
        ("<script type=\"module\">", "</script>"),
        ("<link rel=\"modulepreload\"", ">"),
        ("<link rel=\"preload\"", ">"),
    ];
    let found = found.iter().filter_map(|(open, close)| {
        let start = html.find(open)?;
        Some((start, start + html[start..].find(close)? + close.len()))
    });
    found.min()
}

fn told(file: &Path, error: &io::Error) -> String {
    format!("{}: {error}", file.display())
}

fn read(file: &Path) -> Result<String, String> {
    fs::read_to_string(file).map_err(|error| told(file, &error))
}

fn write(file: &Path, text: &str) -> Result<(), String> {
    fs::write(file, text).map_err(|error| told(file, &error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_starts_the_page_is_taken_out() {
        let html = "<link rel=\"preload\" href=\"a\">b<script type=\"module\">c</script><script src=\"d\"></script>";
        assert_eq!(without_start(html), "b<script src=\"d\"></script>");
    }

    #[test]
    fn a_script_of_another_wasm_bindgen_is_refused() {
        let script: String = JOINTS.iter().map(|(from, _)| *from).collect();
        assert!(joined(&script).is_ok_and(|script| script.contains("rest.begins(")));
        assert!(joined(&script.replace("import0", "imports")).is_err());
    }
}
