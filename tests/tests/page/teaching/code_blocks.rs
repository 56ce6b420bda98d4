//! Tests of `embed.js?blocks`, which shows the code blocks of a page as the simulator.

use std::env;
use std::fs;
use std::process::Command;

use serde_json::{Value, json};
use zablab_core::lab::Lab;
use zablab_tests::browser::{Page, Site, View, in_browser, skip};
use zablab_tests::released::Release;

use super::hosts::{Generator, Notes, example, in_manual, inside, shows};
use super::share::copy_page;
use crate::{digest, of};

const PAGE_DOWN: &str = "\u{e00f}";
const SCRIPT: &str = "embed.js?blocks";
const CODE: &str = "[...document.querySelectorAll('pre:not(.linenos *)')]
    .map(pre => pre.checkVisibility())";

fn blocks(generator: Generator, scripts: &[&str]) -> String {
    let all = scripts.iter().map(|script| generator.block(script));
    all.collect::<Vec<_>>().join("<p>And then:</p>")
}

async fn wait_for_states(page: &Page, states: &str) {
    page.wait_until(&format!(
        "[...document.querySelectorAll('.zablab-block')].map(it => it.dataset.state).join(' ')
            === '{states}'"
    ))
    .await;
}

async fn press_in(page: &Page, index: usize, css: &str) {
    let found = format!("{}.querySelector('{css}')", inside(index));
    page.wait_until(&format!("!!{found}")).await;
    page.value(&format!("{found}.click()")).await;
}

/// Presses the main button until the frame shows its last chapter, and returns its digest there.
async fn play_to_end(page: &Page, index: usize) -> Value {
    page.value(&format!(
        "(async () => {{
            const {{ dataset }} = {frame}.documentElement;
            const isAtEnd = () => new Set(dataset.chapter.split('/')).size === 1;
            for (let presses = 0; presses < 40 && !isAtEnd(); presses += 1) {{
                {frame}.querySelector('[data-kind=next]').click();
                await new Promise(done => setTimeout(done, 50));
            }}
            return dataset.digest;
        }})()",
        frame = inside(index)
    ))
    .await
}

fn steps_of(script: &str) -> String {
    let lab = Lab::new(script).expect("the example runs");
    lab.transport().total.to_string()
}

async fn assert_shows_the_example(page: &Page) {
    let [first, second] = example();
    wait_for_states(page, "ready ready").await;
    assert_eq!(page.value(CODE).await, json!([false, false]));
    let messages = format!("/NEWLEADER|COMMIT/.test({}.body.innerText)", inside(0));
    assert_eq!(page.value(&messages).await, false, "it opens at rest");
    shows(page, 1, "step", &steps_of(first)).await;
    let back = format!("{}.querySelector('[data-id=back]')", inside(1));
    assert_eq!(page.value(&back).await, Value::Null);
    for (index, script) in [first.to_owned(), [first, second].concat()]
        .iter()
        .enumerate()
    {
        shows(page, index, "chapter", "1/2").await;
        play_to_end(page, index).await;
        shows(page, index, "step", &steps_of(script)).await;
    }
}

#[test]
fn each_generators_markup_shows_a_run_and_its_continuation() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::new);
        for generator in Generator::ALL {
            let body = blocks(generator, &example());
            let page = notes.open(&browser, SCRIPT, &body).await;
            assert_shows_the_example(&page).await;
            let title = format!("{}.querySelector('h1').textContent", inside(1));
            assert_eq!(page.value(&title).await, "Week 7", "{generator:?}");
            page.assert_console_clean().await;
            page.assert_loads_only_from(&notes.site.origin()).await;
        }
    });
}

#[test]
fn a_block_inherits_the_view_of_the_nearest_block_above_that_names_one() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::new);
        let first = format!("# layout: clients\n{}", example()[0]);
        let scripts = [
            &*first,
            "# zablab: continue\n# layout: as it was\nuntil quiet",
            "# zablab: continue\n# Layout：Messages\nuntil quiet",
            "# zablab: continue\nuntil quiet",
            example()[0],
        ];
        let body = blocks(Generator::ALL[0], &scripts);
        let page = notes.open(&browser, SCRIPT, &body).await;
        let layouts = ["clients", "clients", "messages", "messages", "servers"];
        for (index, layout) in layouts.into_iter().enumerate() {
            page.wait_until(&format!(
                "(block => (block?.scrollIntoView(), block?.querySelector('iframe')?.contentDocument
                    ?.querySelector('.stage-box')?.dataset.layout === '{layout}')
                )(document.querySelectorAll('.zablab-block')[{index}])"
            ))
            .await;
        }
        assert_eq!(page.count(".zablab-mistake").await, 0);
    });
}

#[test]
fn a_block_with_vary_and_measure_is_an_experiment_and_a_mistake_in_them_leaves_it_running() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::new);
        let script = |vary: &str| {
            format!(
                "zablab 1\n# vary: {vary}\n# measure: messages\nensemble servers=3\nuntil quiet\n\
                 client a server=1\nuntil quiet\nbeat start\na create /x\nuntil quiet"
            )
        };
        let scripts = [
            &*script("servers=3,5"),
            "# zablab: continue\na create /y\nuntil quiet",
            "# zablab: continue\n# vary: servers=3,5,7\n# measure: latency\na create /z\nuntil quiet",
            &*script("servrs=3,5"),
            &*script("the number of servers"),
        ];
        let body = blocks(Generator::ALL[0], &scripts);
        let page = notes.open(&browser, SCRIPT, &body).await;
        let counts = [Some(22), None, Some(33), None, None];
        for (index, count) in counts.into_iter().enumerate() {
            let (css, text) = match count {
                Some(count) => ("[data-id=count]", format!("{count} simulated runs")),
                None => (".stage-box", String::new()),
            };
            page.wait_until(&format!(
                "(block => (block?.scrollIntoView(), block?.dataset.state === 'ready'
                    && {}.querySelector('{css}').textContent.startsWith('{text}'))
                )(document.querySelectorAll('.zablab-block')[{index}])",
                inside(index)
            ))
            .await;
        }
        assert_eq!(page.count(".zablab-mistake").await, 1);
        let said = page.text(".zablab-mistake").await;
        assert!(
            said.starts_with("Line 2: ") && said.contains("servers"),
            "{said}"
        );
        page.value("scrollTo(0, 0)").await;
        press_in(&page, 0, "[data-kind=experiment][data-id=watch]").await;
        press_in(&page, 0, "[data-kind=story][data-id=map]").await;
        let plot = format!("!!{}.querySelector('[data-kind=dot]')", inside(0));
        page.wait_until(&plot).await;
        page.assert_console_clean().await;
    });
}

#[test]
fn the_manuals_html_for_any_other_site_is_shown() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::new);
        let page = (notes.open(&browser, SCRIPT, in_manual("Without Markdown", "```"))).await;
        wait_for_states(&page, "ready").await;
        assert_eq!(page.count(".zablab-mistake").await, 0);
    });
}

#[test]
fn a_framework_that_starts_late_finds_its_page_as_it_was_sent() {
    // Like Vue, this counts the elements that it has sent, and deletes the rest.
    let take_over = "[...document.getElementById('app').children].slice(5).map(it => it.remove())";
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::lenient);
        for (generator, before, after) in [
            (
                Generator::VitePress,
                "window.__VP_HASH_MAP__ = {}",
                "document.getElementById('app').__vue_app__ = {}",
            ),
            (
                Generator::Docusaurus,
                "document.documentElement.dataset.hasHydrated = false",
                "document.documentElement.dataset.hasHydrated = true",
            ),
        ] {
            let body = format!(
                "<div id=app>{}<p>Last but one.</p><p>Last.</p></div><script>{before}</script>",
                blocks(generator, &example())
            );
            let page = notes.open(&browser, SCRIPT, &body).await;
            // The script adds its styles just before it first looks for blocks.
            page.wait_until("document.adoptedStyleSheets.length === 1")
                .await;
            page.value(&format!("void ({take_over}, {after})")).await;
            assert_eq!(page.count("#app > p").await, 3, "{generator:?}");
            wait_for_states(&page, "ready ready").await;
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn released_blocks_keep_their_runs_titles_and_options() {
    let file = Release::unpack("4d669788").text("notes/blocks.md");
    let scripts = Vec::from_iter(file.split("```").filter_map(|it| it.strip_prefix("zab\n")));
    let [first, stays_code, continued, shared] = scripts[..] else {
        panic!("{file}");
    };
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::new);
        let body = blocks(Generator::CommonMark, &[first, stays_code, continued]);
        let page = notes.open(&browser, SCRIPT, &body).await;
        wait_for_states(&page, "ready ready").await;
        assert_eq!(page.value(CODE).await, json!([false, true, false]));
        let title = format!("{}.querySelector('h1').textContent", inside(0));
        assert_eq!(page.value(&title).await, "A failover");
        shows(&page, 1, "theme", "dark").await;
        let is_chinese = format!("{}.documentElement.lang.startsWith('zh')", inside(1));
        page.wait_until(&is_chinese).await;
        shows(&page, 1, "step", &steps_of(first)).await;
        play_to_end(&page, 1).await;
        shows(&page, 1, "step", &steps_of(&[first, continued].concat())).await;

        let body = blocks(Generator::CommonMark, &[shared]);
        let page = notes.open(&browser, SCRIPT, &body).await;
        wait_for_states(&page, "ready").await;
        play_to_end(&page, 0).await;
        shows(&page, 0, "step", &steps_of(shared)).await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_reader_unfolds_the_script_and_comes_back_to_the_start_of_its_block() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::lenient);
        let [first, second] = example();
        let first = format!("{first}beat written\n");
        let kept = "# zablab: code\nzablab 1\ncrash 1 power\n";
        let second = second.replace("crash", "zablab 1\nbeat failure\ncrash");
        let titled = format!("# ZabLab: a first write\n{first}");
        let body = blocks(Generator::CommonMark, &[&titled, kept, &second])
            + "<pre># zablab: check it\nzablab run a.zab</pre>";
        let page = notes.open(&browser, SCRIPT, &body).await;
        wait_for_states(&page, "ready ready").await;
        page.click(".zablab-block > button").await;
        assert_eq!(page.value(CODE).await, json!([true, true, false, true]));

        let start = steps_of(&first);
        shows(&page, 1, "step", &start).await;
        play_to_end(&page, 1).await;
        press_in(&page, 1, "[data-kind=story][data-id=home]").await;
        shows(&page, 1, "step", &start).await;
        page.value(&format!("{}.location.reload()", inside(1)))
            .await;
        shows(&page, 1, "chapter", "1/2").await;
        shows(&page, 1, "step", &start).await;

        let page = notes.open(&browser, "embed.js", &body).await;
        assert_eq!(page.value(CODE).await, json!([true, true, true, true]));
        assert_eq!(page.count(".zablab-block, script").await, 1);
    });
}

#[test]
fn a_mistake_is_shown_at_its_block_with_its_own_line_and_as_text() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::new);
        let scripts = [
            "# zablab: continue\nrun 1s\n",
            example()[0],
            "# zablab: continue\n\nexpect leader 1\n",
            "# zablab: continue lang=zh\n\ncrsh <img src=x>\n",
            "run 1s\n",
            "# zablab: contnue\nzablab 1\n",
        ];
        let page = notes
            .open(&browser, SCRIPT, &blocks(Generator::Docusaurus, &scripts))
            .await;
        page.value("document.querySelector('main').style.zoom = 0.4")
            .await;
        wait_for_states(&page, "failed ready ready failed failed failed").await;
        let said = "[...document.querySelectorAll('.zablab-mistake')].map(it => it.textContent)";
        let said: Vec<String> = serde_json::from_value(page.value(said).await).expect("a list");
        let expected = [
            ["Line 1: ", "no block above"],
            ["Line 3: this is not true", "expect leader 1 (S3 leads)"],
            ["第 3 行", "\"crash\"？crsh <img src=x>"],
            ["This block continues one above, whose line 3", "\"crash\"?"],
            ["Line 1: ", "found \"contnue\""],
        ];
        assert_eq!(said.len(), expected.len(), "{said:?}");
        for (text, [start, rest]) in said.iter().zip(expected) {
            assert!(text.starts_with(start) && text.contains(rest), "{text}");
        }
        assert_eq!(page.count("img").await, 0);
        assert_eq!(page.count("iframe").await, 2);
        let toast = format!("{}.querySelector('.toast')", inside(1));
        assert_eq!(page.value(&toast).await, Value::Null);
        let code = json!([true, false, true, true, true, true]);
        assert_eq!(page.value(CODE).await, code);
    });
}

#[test]
fn blocks_load_in_view_share_a_download_and_follow_a_page_that_is_swapped_in() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::lenient);
        let [first, second] = example().map(|script| Generator::Quarto.block(script));
        let body = format!("{first}<p style='height: 4000px'></p>{second}");
        let page = notes.open(&browser, SCRIPT, &body).await;
        wait_for_states(&page, "ready waiting").await;
        assert_eq!(page.count("iframe").await, 1);
        page.assert_accessible().await;
        let media = |media| json!({ "media": media });
        page.devtools("Emulation.setEmulatedMedia", &media("print"))
            .await;
        assert_eq!(page.value(CODE).await, json!([false, true]));
        page.devtools("Emulation.setEmulatedMedia", &media("screen"))
            .await;
        page.value("scrollTo(0, 9000)").await;
        wait_for_states(&page, "ready ready").await;
        let fetched = "performance.getEntries().some(it => it.name.includes('.wasm'))";
        let fetched = format!("[frames[0].{fetched}, frames[1].{fetched}]");
        assert_eq!(page.value(&fetched).await, json!([true, false]));

        let own_looks = format!(
            "# zablab: lang=en theme=light\n# title: Mine\n{}",
            example()[0]
        );
        let next = json!(blocks(Generator::Quarto, &[example()[0], &own_looks]));
        page.value(&format!(
            "document.querySelector('main').innerHTML = {next}"
        ))
        .await;
        wait_for_states(&page, "ready ready").await;
        shows(&page, 0, "theme", "light").await;
        page.value(
            "Object.assign(document.documentElement, { lang: 'zh-Hans', style: 'color: #eee' }) && 0",
        )
        .await;
        shows(&page, 0, "theme", "dark").await;
        let looks =
            "[...document.querySelectorAll('iframe')].map(({ title, contentDocument: it }) =>
            [it.documentElement.lang, it.documentElement.dataset.theme, title].join(' '))";
        let expected = json!(["zh-CN dark ZabLab", "en light Mine"]);
        assert_eq!(page.value(looks).await, expected);
        page.assert_console_clean().await;
    });
}

#[test]
fn on_a_slide_the_clicker_steps_through_the_block_and_then_returns_to_the_deck() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::lenient);
        let block = Generator::Quarto.block(example()[0]);
        let deck = format!(
            "<div class=reveal><section class=present>{block}</section></div>\
             <script>onkeydown = () => window.leftAt = frames[0].document.documentElement.dataset.step\
             </script>"
        );
        let page = notes.open(&browser, SCRIPT, &deck).await;
        page.wait_until("document.activeElement.localName === 'iframe'")
            .await;
        for _ in 0..12 {
            page.keys(PAGE_DOWN).await;
        }
        page.wait_until(&format!("leftAt === '{}'", steps_of(example()[0])))
            .await;
    });
}

#[test]
fn the_block_that_share_offers_plays_the_readers_own_run() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::lenient);
        let mut view = View::sized(1_366, 900);
        view.reduced_motion = true;
        let page = (browser.open(&notes.site.page(), "s=playground-3", "", &view)).await;
        let before = digest(&page).await;
        page.click("[data-kind=next]").await;
        page.wait_until(&format!(
            "document.documentElement.dataset.digest !== '{before}'"
        ))
        .await;
        let step = page.root("data-step").await.expect("a step is shown");
        page.press("tool", "share").await;
        let offered = async |id: &str| {
            page.wait_until(&format!("!!{}", of("share-text", id)))
                .await;
            let text = page.value(&format!("{}.value", of("share-text", id))).await;
            text.as_str().expect("a text").to_owned()
        };
        let (block, script) = (offered("block").await, offered("script").await);
        page.assert_accessible().await;
        assert!(script.contains(&format!("src=\"{}{SCRIPT}\"", notes.site.page())));
        let block = block.strip_prefix("```zab\n").expect("it is fenced");
        let body = Generator::MkDocs.block(block.trim_end_matches('`'));
        let page = notes.open(&browser, SCRIPT, &body).await;
        shows(&page, 0, "chapter", "1/2").await;
        play_to_end(&page, 0).await;
        shows(&page, 0, "step", &step).await;
    });
}

#[test]
#[ignore = "long page test"]
fn mkdocs_builds_the_manuals_recipe() {
    let Some(packages) = env::var_os("ZABLAB_MKDOCS") else {
        return skip("MkDocs test", "ZABLAB_MKDOCS names no folder with MkDocs");
    };
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::lenient);
        let project = notes.folder.path().join("project");
        copy_page(&project.join("docs/zablab"));
        let settings = "site_name: Notes\ntheme: { name: material, font: false }\n\
            markdown_extensions: [pymdownx.highlight, pymdownx.superfences]\n";
        let settings = settings.to_owned() + in_manual("### MkDocs", "```");
        notes.write("project/mkdocs.yml", &settings);
        notes.write("project/docs/index.md", in_manual("# Code blocks", "````"));
        let built = Command::new("python3")
            .args(["-m", "mkdocs", "build", "--strict", "--quiet"])
            .env("PYTHONPATH", packages)
            .current_dir(&project)
            .output();
        let built = built.expect("Python starts");
        assert!(built.status.success(), "{built:?}");
        let html = fs::read_to_string(project.join("site/index.html")).expect("it was built");
        assert!(!html.contains("language-zab"), "it keeps the language now");

        let page = notes.tall_window(&browser).await;
        page.go(&(notes.site.page() + "project/site/index.html"))
            .await;
        assert_shows_the_example(&page).await;
    });
}
