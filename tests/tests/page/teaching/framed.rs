//! Tests of the page in an `<iframe>`, inside a small article or slide deck that the test builds.

use zablab_tests::browser::{Browser, Page, Site, View, in_browser};

use super::teachers_lesson::carried;
use crate::of;

const ESCAPE: &str = "\u{e00c}";

/// Opens a host page on the same origin, with a text field and a frame for each address in `frames`.
pub(super) async fn host(browser: &Browser, site: &Site, frames: &[&str]) -> Page {
    let page = browser
        .open(&site.page(), "s=leader-dies", "", &View::default())
        .await;
    // The test needs a host document of the same origin that is not ZabLab's own page. So navigate to the style sheet, and
    // replace that document's body.
    let style = "document.querySelector('link[rel=stylesheet]').href";
    let address = page.value(style).await;
    page.go(address.as_str().expect("the page has a style sheet"))
        .await;
    let frames: String = frames
        .iter()
        .enumerate()
        .map(|(at, src)| {
            format!("<iframe name='z{at}' src='./?{src}' width='720' height='450'></iframe>")
        })
        .collect();
    page.value(&format!(
        "(() => {{ document.body.innerHTML = `<input id='own'>{frames}`; document.getElementById('own').focus();
            window.heard = []; addEventListener('message', e => heard.push(e.data.zablab)); }})()"
    ))
    .await;
    page
}

/// JavaScript for a `data-` attribute of the root element in frame number `at`.
fn inside(at: usize, what: &str) -> String {
    format!("frames.z{at}.document.documentElement.dataset.{what}")
}

pub(super) async fn wait_ready(page: &Page, at: usize) {
    page.wait_until(&format!("{} === 'true'", inside(at, "ready")))
        .await;
}

#[test]
fn a_frame_takes_nothing_from_its_host_and_does_what_it_is_told() {
    in_browser(async |site, browser| {
        let frames = [
            "s=leader-power-loss&ui=embed#at=beat:writes",
            "s=leader-dies&ui=embed",
            "s=leader-power-loss&ui=full#at=beat:writes",
        ];
        let page = host(&browser, &site, &frames).await;
        for at in 0..frames.len() {
            wait_ready(&page, at).await;
        }
        assert_eq!(page.value("document.activeElement.id").await, "own");

        // A link in the host page's text takes the embedded lesson to a position in its run, even if the same link is
        // followed twice.
        let step = inside(0, "step");
        let writes = page.value(&step).await;
        let go = "(() => { const a = document.createElement('a'); a.target = 'z0';
            a.href = './?s=leader-power-loss&ui=embed#at=beat:elected'; document.body.append(a); a.click(); a.remove(); })()";
        page.value(go).await;
        page.wait_until(&format!(
            "{step} !== '{}'",
            writes.as_str().unwrap_or_default()
        ))
        .await;
        let there = page.value(&step).await;
        page.value("frames.z0.postMessage({ zablab: { step: 1 } }, '*')")
            .await;
        page.wait_until(&format!(
            "{step} !== '{}'",
            there.as_str().unwrap_or_default()
        ))
        .await;
        page.value(go).await;
        page.wait_until(&format!(
            "{step} === '{}'",
            there.as_str().unwrap_or_default()
        ))
        .await;

        // A message from the host sets the moment, language and theme without a reload, and the frame reports the change
        // back.
        page.value("frames.z0.postMessage({ zablab: { at: 'beat:new-leader', lang: 'zh-CN', theme: 'dark' } }, '*')")
            .await;
        page.wait_until("heard.some(it => it && it.at === 'beat:new-leader')")
            .await;
        let root = "frames.z0.document.documentElement";
        assert_eq!(
            page.value(&format!("{root}.lang + {root}.dataset.theme"))
                .await,
            "zh-CNdark"
        );
        // Invalid messages, and messages from any window other than the host, are ignored. Messages arrive in order, so
        // once the language has changed, all earlier ones have been handled.
        let before = page.value(&inside(1, "step")).await;
        page.value(
            "frames.z1.dispatchEvent(new frames.z1.MessageEvent('message', \
            { data: frames.z1.structuredClone({ zablab: { at: 'beat:copies' } }), \
            source: frames.z0 }))",
        )
        .await;
        page.value("frames.z1.postMessage({ zablab: { at: 7, step: 'x', lang: {} } }, '*')")
            .await;
        page.value("frames.z1.postMessage({ zablab: { lang: 'zh-CN' } }, '*')")
            .await;
        page.wait_until("frames.z1.document.documentElement.lang === 'zh-CN'")
            .await;
        assert_eq!(page.value(&inside(1, "step")).await, before);
        // The keyboard shortcut `v` must not switch the view that the host page has chosen for its frame.
        page.value("frames.z1.document.dispatchEvent(new KeyboardEvent('keydown', { key: 'v', bubbles: true }))")
            .await;
        assert_eq!(page.value(&inside(1, "view")).await, "story");

        // Esc returns the keyboard focus to the host page.
        page.value("frames.z1.focus()").await;
        page.value("frames.z1.document.querySelector('[data-kind=next]').focus()")
            .await;
        page.value(
            "frames.z1.document.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }))",
        )
        .await;
        page.wait_until("document.hasFocus() && document.activeElement.name !== 'z1'")
            .await;
        page.keys(ESCAPE).await;
        // Ignore the error for the missing favicon, which the browser requests because the host document has no `<head>`.
        let mut said = page.console().await;
        said.retain(|line| !line.contains("favicon.ico"));
        assert_eq!(said, Vec::<String>::new());
    });
}

#[test]
fn the_reader_comes_back_to_the_moment_of_the_author() {
    in_browser(async |site, browser| {
        let mut view = View::sized(720, 450);
        view.reduced_motion = true;
        let query = "s=leader-power-loss&ui=embed";
        let page = browser
            .open(&site.page(), query, "at=beat:writes", &view)
            .await;
        let home = of("story", "home");
        assert_eq!(page.value(&format!("{home} === null")).await, true);
        let there = page.root("data-digest").await;
        page.press("next", "story").await;
        page.wait_until(&format!("{home} !== null")).await;
        assert_ne!(page.root("data-digest").await, there);
        page.press("story", "home").await;
        page.wait_until(&format!("{home} === null")).await;
        assert_eq!(page.root("data-digest").await, there);
        page.assert_accessible().await;
        assert_eq!(
            page.count("button, a[href]").await,
            page.count("main button, main a[href], footer button").await
        );
    });
}

#[test]
fn a_moment_that_is_asked_for_while_a_script_loads_is_shown_afterwards() {
    let fragment = "at=1&run=zablab+1~ensemble+servers=9~run+300s";
    in_browser(async |site, browser| {
        for (request, wanted) in [
            ("frames.z0.location.hash = 'at=5000'", "5000"),
            (
                "for (const zablab of [{ at: '5000' }, { step: 1 }])
                    frames.z0.postMessage({ zablab }, '*')",
                "5001",
            ),
        ] {
            let page = host(&browser, &site, &["ui=full"]).await;
            wait_ready(&page, 0).await;
            page.value(&format!(
                "(async () => {{
                    frames.z0.location.hash = '{fragment}';
                    while (!frames.z0.{}) await new Promise(requestAnimationFrame);
                    {request};
                }})()",
                of("progress", "work")
            ))
            .await;
            page.wait_until(&format!("!frames.z0.{}", of("progress", "work")))
                .await;
            page.wait_until(&format!("{} === '{wanted}'", inside(0, "step")))
                .await;
        }
    });
}

#[test]
fn a_figure_of_a_unit_shows_its_moment_but_an_authors_link_skips_no_scored_question() {
    in_browser(async |site, browser| {
        let source = include_str!("../../../../static/examples/two-disks.md");
        let lesson = carried(&source.replacen("\n\n", "\n\n[End](#at=beat:healed)\n\n", 1));
        let moment = "#part=2&at=beat:healed";
        let frames = [
            &*format!("lesson=examples/unit.md&ui=figure{moment}"),
            &format!("ui=embed#{lesson}"),
        ];
        let page = host(&browser, &site, &frames).await;
        page.wait_until(&format!("{} === '4/4'", inside(0, "chapter")))
            .await;
        assert_eq!(page.value("frames.z0.location.hash").await, moment);

        wait_ready(&page, 1).await;
        page.value("frames.z1.postMessage({ zablab: { scored: true, theme: 'dark' } }, '*')")
            .await;
        page.wait_until(&format!("{} === 'dark'", inside(1, "theme")))
            .await;
        page.value("frames.z1.document.querySelector('.prose a').click()")
            .await;
        page.wait_until("!!frames.z1.document.querySelector('[data-chapter=\"2/4\"] .answers')")
            .await;
    });
}
