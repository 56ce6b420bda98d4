//! Tests of frames and linked pictures in a course's pages: their theme, their print, the scripts
//! that they fetch, and hosts with clean addresses.

use std::process::Command;

use pulldown_cmark::{Event, Parser, Tag};
use serde_json::{Value, json};
use zablab_tests::browser::{Site, View, in_browser};
use zablab_tests::live::program;

use super::hosts::{Notes, example, inside, shows};
use crate::of;

fn frame(keys: &str) -> String {
    format!("<iframe title='A run' src='./?{keys}' width=640 height=420></iframe>")
}

/// The link and its picture, as a Markdown parser finds them.
fn as_html(markdown: &str) -> String {
    let tags = Parser::new(markdown).map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. }) => format!("<a href='{dest_url}'>"),
        Event::Start(Tag::Image { dest_url, .. }) => format!("<img alt=Run src='{dest_url}'></a>"),
        _ => String::new(),
    });
    tags.collect()
}

#[test]
fn a_printed_frame_shows_its_own_moment_with_its_text_and_a_link_and_no_button() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::lenient);
        let keys = |ui| format!("s=leader-dies&ui={ui}#at=beat:new-leader");
        let body = frame(&keys("embed")) + &frame(&keys("figure"));
        let page = notes.open(&browser, "embed.js", &body).await;
        for index in 0..2 {
            shows(&page, index, "chapter", "5/6").await;
            page.value(&format!(
                "frames[{index}].dispatchEvent(new Event('beforeprint'))"
            ))
            .await;
        }
        page.devtools("Emulation.setEmulatedMedia", &json!({ "media": "print" }))
            .await;
        for index in 0..2 {
            let printed = format!(
                "(page => {{
                    const fits = css => (box => box.height > 0
                        && Math.floor(box.bottom) <= page.defaultView.innerHeight)
                        (page.querySelector(css).getBoundingClientRect());
                    const strip = page.querySelector('.figure-strip');
                    const text = strip ? frames[{index}].getComputedStyle(strip, '::before').content
                        : page.querySelector('.prose').innerText;
                    return [
                        ['.stage-box', '.prose, .figure-strip', '.printed-link'].map(fits),
                        text.includes('is the new leader'),
                        page.querySelector('.printed-link').hash,
                        [...page.querySelectorAll('.btn, .handout')].some(it => it.checkVisibility()),
                    ];
                }})({})",
                inside(index)
            );
            let expected = json!([[true, true, true], true, "#at=beat:new-leader", false]);
            assert_eq!(page.value(&printed).await, expected, "{index}");
        }
    });
}

#[test]
fn a_frame_follows_the_hosts_theme_unless_it_names_one_and_asks_canvas_for_room() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::lenient);
        let listener = "<script>addEventListener('message', ({ data }) => {
            if (data.subject === 'lti.frameResize') window.asked = data.height })</script>";
        let body = frame("s=leader-dies&ui=figure")
            + &frame("s=leader-dies&ui=embed&theme=dark")
            + &frame("s=election&ui=embed#at=beat:first").replace("640", "360");
        let page = notes.open(&browser, "embed.js", &(body + listener)).await;
        shows(&page, 0, "theme", "light").await;
        shows(&page, 2, "theme", "light").await;
        shows(&page, 1, "ready", "true").await;
        shows(&page, 1, "theme", "dark").await;
        page.value("document.body.style.color = 'oklch(0.9 0 0)'")
            .await;
        shows(&page, 0, "theme", "dark").await;
        page.wait_until("asked > 420 && asked <= 700").await;
        page.assert_console_clean().await;
    });
}

#[test]
fn a_marked_picture_becomes_a_frame_also_on_a_host_with_clean_addresses() {
    in_browser(async |_, browser| {
        for serve in [Site::new, Site::with_clean_addresses] {
            let notes = Notes::served_by(serve);
            notes.write("own.zab", &example().concat());
            let printed = Command::new(program())
                .args([
                    "embed",
                    "own.zab",
                    "--picture",
                    "--site",
                    &notes.site.page(),
                ])
                .current_dir(notes.folder.path())
                .output();
            let markdown = String::from_utf8(printed.expect("it starts").stdout).expect("a text");
            let marked = as_html(&markdown);
            let others = marked.replace("embed=on", "other=on")
                + &marked.replace("/where/?", "/where/else/?");
            let page = notes.open(&browser, "embed.js", &(others + &marked)).await;
            page.wait_until("[...document.images].every(it => it.naturalWidth > 0)")
                .await;
            let pressed = "(() => {
                const followed = [];
                addEventListener('click', event => { followed.push(1); event.preventDefault() });
                for (const image of document.images) image.click();
                return followed.length;
            })()";
            assert_eq!(page.value(pressed).await, 2);
            shows(&page, 0, "chapter", "1/3").await;
            let seen = "[...document.images].map(it => it.checkVisibility())";
            assert_eq!(page.value(seen).await, json!([true, true, false]));
            page.assert_console_clean().await;
        }
    });
}

#[test]
fn an_articles_pictures_and_links_work_on_a_host_with_clean_addresses() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::with_clean_addresses);
        let page = notes.tall_window(&browser).await;
        page.go(&(notes.site.page() + "read/en/leader-dies.html"))
            .await;
        page.click(".figure-run").await;
        page.wait_until(
            "!!document.querySelector('.figure-live[data-state=live] iframe')
            .contentDocument.querySelector('[data-kind=figure]')",
        )
        .await;
        page.click(".site-switch a").await;
        page.wait_ready().await;
        page.wait_until("location.search.includes('s=leader-dies')")
            .await;
        page.assert_console_clean().await;
        page.go(&(notes.site.page() + "read/en/index.html")).await;
        page.wait_until(
            "location.pathname.endsWith('/en/') && !!document.querySelector('.has-script')",
        )
        .await;
    });
}

#[test]
fn frames_keep_their_own_scripts_when_the_reader_has_acted_in_each() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::lenient);
        notes.write("a.zab", &format!("# title: A\n{}", example()[0]));
        notes.write("b.zab", &format!("# title: B\n{}", example()[0]));
        let carried = "ui=embed#at=beat:start&run=%23+title:+C~until+quiet~crash+2+power";
        let keys = ["lesson=a.zab&ui=embed", "lesson=b.zab&ui=embed", carried];
        let page = (notes.open(&browser, "embed.js", &keys.map(frame).concat())).await;
        for index in 0..3 {
            shows(&page, index, "chapter", "1/2").await;
            let server = format!(
                "{}.querySelector('[data-kind=target][data-id=S1]')",
                inside(index)
            );
            let key = "new KeyboardEvent('keydown', { key: 'x', bubbles: true })";
            page.value(&format!("{server}.dispatchEvent({key})")).await;
            let link = format!("{}.querySelector('[data-id=open]').href", inside(index));
            page.wait_until(&format!("{link}.includes('crash+1')"))
                .await;
        }
        page.value(
            "[0, 1, 2].map(at => { frames[at].isOld = true; frames[at].location.reload() })",
        )
        .await;
        page.wait_until(
            "[0, 1, 2].map(at => frames[at].isOld ?? frames[at].document.title[0]).join() === 'A,B,C'",
        )
        .await;
    });
}

#[test]
fn a_script_on_the_site_opens_by_its_name_and_is_fetched_again_by_a_reload() {
    in_browser(async |_, browser| {
        let notes = Notes::served_by(Site::new);
        let [first, second] = example();
        notes.write("own.txt", &format!("# title: A write\n{first}"));
        let (address, view) = (notes.site.page(), View::default());
        let page = browser.open(&address, "lesson=own.txt", "", &view).await;
        page.wait_until("document.documentElement.dataset.chapter === '1/2'")
            .await;
        assert_eq!(page.value("document.title").await, "A write · ZabLab");
        page.press("tool", "share").await;
        page.press("share-choice", "begin").await;
        let link = format!(
            "{}.value === '{address}?lesson=own.txt'",
            of("share-text", "link")
        );
        page.wait_until(&link).await;

        notes.write("own.txt", &[first, second].concat());
        page.client().refresh().await.expect("it loads anew");
        page.wait_until("document.documentElement.dataset.chapter === '1/3'")
            .await;

        for (script, css, words) in [
            ("run 1s\ncrsh 1", "[data-kind=problem]", "own.zab:2"),
            ("crash 1 power\ncrash 1 power", ".toast", "line 2"),
        ] {
            notes.write("own.zab", script);
            let page = browser.open(&address, "lesson=own.zab", "", &view).await;
            page.wait_until(&format!(
                "document.querySelector('{css}').textContent.includes('{words}')"
            ))
            .await;
            let kept = page
                .value("location.search.includes('lesson=own.zab')")
                .await;
            assert_eq!(kept, Value::Bool(true), "{script}");
        }
    });
}
