//! Checks that no text is cut off and that every button can be reached.

use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::{assert_sound, at_each_chapter, of, play_until, run_script};

/// JavaScript that lists the elements whose text overflows them, or that lie below the playback bar.
const CUT: &str = "(() => {
    const texts = '.dl > *, .dl, .plate .pt > *, .vt > *, .acts .btn, .legend, .tabs button';
    const bar = document.querySelector('.transport').getBoundingClientRect().top;
    const shown = e => e.getClientRects().length > 0;
    const wide = [...document.querySelectorAll(texts)].filter(e => shown(e) && e.scrollWidth > e.clientWidth + 1
        && getComputedStyle(e).display !== 'inline');
    const low = [...document.querySelectorAll('.widescreen .btn, .embed .acts .btn')]
        .filter(e => shown(e) && !e.closest('.transport, .breach') && e.getBoundingClientRect().bottom > bar);
    const past = [...document.querySelectorAll('.dl > *')].filter(e => shown(e)
        && e.getBoundingClientRect().right > e.closest('.disk').getBoundingClientRect().right + 1);
    return [...wide, ...low, ...past].map(e => e.className + ': ' + e.textContent).join('; ');
})()";

async fn assert_nothing_is_cut(page: &Page, where_: &str) {
    let cut = page.value(CUT).await;
    assert_eq!(cut, "", "{where_}");
}

sweep!(the_full_view_of_four_lessons_is_not_cut_off_in_any_size_or_language);
fn the_full_view_of_four_lessons_is_not_cut_off_in_any_size_or_language(extent: Extent) {
    let all = [
        "happy-path",
        "leader-power-loss",
        "minority-partition",
        "late-followers",
    ];
    let ids = all.into_iter().filter(|id| extent.has_lesson(id));
    in_browser(async |site, browser| {
        let mut wrong = Vec::new();
        for (width, height) in extent.only(
            &[1],
            [
                (1440, 900),
                (1280, 800),
                (1920, 1080),
                (1024, 768),
                (800, 500),
                (390, 844),
            ],
        ) {
            for lang in ["en", "zh-CN"] {
                for id in ids.clone() {
                    let view = View::sized(width, height).lang(lang);
                    let query = format!("s={id}&ui=full");
                    let page = browser.switch(&site.page(), &query, "", &view).await;
                    let cut = page.value(CUT).await;
                    wrong.extend(
                        (cut != "").then(|| format!("{id} {width}x{height} {lang}: {cut}")),
                    );
                }
            }
        }
        assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    });
}

/// JavaScript that lists truncated texts that have no tooltip or label with the full text, and controls that are covered.
const HIDDEN: &str = r#"(() => {
    const shown = e => { const b = e.getBoundingClientRect(); return b.width > 2 && b.height > 2 && getComputedStyle(e).visibility !== 'hidden'; };
    const told = e => e.closest('[title], [aria-label]') || e.querySelector('[title], .sr');
    const cut = [...document.querySelectorAll('main *, header *, footer *')].filter(e => {
        const style = getComputedStyle(e);
        const clips = style.overflowX === 'hidden' && (style.textOverflow === 'ellipsis' || style.whiteSpace === 'nowrap');
        return clips && shown(e) && e.scrollWidth > e.clientWidth + 1 && !told(e) && e.textContent.trim();
    });
    // What is scrolled away inside its panel can be scrolled back.
    const panels = new Map();
    const scrolled = (e, x, y) => {
        for (let up = e.parentElement; up; up = up.parentElement) {
            if (!panels.has(up)) panels.set(up, getComputedStyle(up).overflow !== 'visible' && up.getBoundingClientRect());
            const u = panels.get(up);
            if (u && (x < u.left || x > u.right || y < u.top || y > u.bottom)) return true;
        }
        return false;
    };
    const [width, height] = [innerWidth, innerHeight];
    const reached = (e, x, y) => {
        if (x < 0 || y < 0 || x >= width || y >= height || scrolled(e, x, y)) return true;
        const top = document.elementFromPoint(x, y);
        return !top || e.contains(top) || top.contains(e) || [...e.labels ?? []].some(label => label.contains(top))
            || top.closest('.hint, .toast, [data-kind=notice], thead')
            // Where the track is not even, the slider takes the pointer through an area of its own.
            || (top.matches('div.range') && top.previousElementSibling === e)
            // Two messages that leave together begin at one place.
            || (e.matches('.mb') && top.closest('.mb'));
    };
    // A mark may pass over a part of a control, never over all of it.
    const covered = [...document.querySelectorAll('button, select, input')].filter(e => {
        const b = e.getBoundingClientRect();
        const parts = [.5, .2, .8];
        // A term in a closed fold has a box, but is not drawn.
        return shown(e) && e.checkVisibility() && !e.disabled
            && !parts.some(x => parts.some(y => reached(e, b.left + b.width * x, b.top + b.height * y)));
    });
    const name = e => `${e.tagName}.${e.className.baseVal ?? e.className} ${e.dataset.id ?? ''} "${e.textContent.trim().slice(0, 40)}"`;
    return [...cut.map(e => 'cut: ' + name(e)), ...covered.map(e => 'covered: ' + name(e))].slice(0, 4).join('; ');
})()"#;

pub(crate) const OVERPRINTED: &str = include_str!("overprinted.js");

/// Lists the texts that cannot be read and the controls that cannot be pressed, at each chapter of the page's script.
async fn flaws(page: &Page, script: &str, place: &str) -> Vec<String> {
    let mut wrong = Vec::new();
    let look = format!("{HIDDEN} + {OVERPRINTED}");
    for (beat, found) in at_each_chapter(page, script, &look).await {
        if found != "" {
            wrong.push(format!("{place}, {beat}: {found}"));
        }
    }
    wrong
}

sweep!(five_and_nine_servers_can_be_read_and_pressed_in_every_window);
fn five_and_nine_servers_can_be_read_and_pressed_in_every_window(extent: Extent) {
    in_browser(async |site, browser| {
        let mut wrong = Vec::new();
        for servers in extent.pick(vec![9], vec![5, 9]) {
            let script =
                include_str!("crowded.zab").replace("servers=9", &format!("servers={servers}"));
            for (width, height) in [(1440, 900), (1280, 720), (800, 500), (390, 844)] {
                for (lang, theme) in [("en", "light"), ("zh-CN", "dark")] {
                    let sampled = [(800, "en"), (390, "zh-CN")];
                    if extent == Extent::Sample && !sampled.contains(&(width, lang)) {
                        continue;
                    }
                    let view = View::sized(width, height).lang(lang).theme(theme);
                    let page = browser.switch(&site.page(), "ui=full", "", &view).await;
                    run_script(&page, &script).await;
                    page.wait_until(&format!(
                        "document.querySelectorAll('[data-kind=server]').length === {servers}"
                    ))
                    .await;
                    let place = format!("{servers} servers {width}x{height} {lang}");
                    wrong.extend(flaws(&page, &script, &place).await);
                    page.keys("v").await;
                    page.wait_until("document.documentElement.dataset.view === 'story' && !('growing' in document.documentElement.dataset)").await;
                    wrong.extend(flaws(&page, &script, &format!("{place} story")).await);
                }
            }
        }
        assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    });
}

sweep!(at_no_named_moment_a_text_is_cut_or_a_control_is_covered);
/// Checks every chapter of every scenario. To save time, each scenario gets only one combination of window size, language and
/// theme, chosen by its id. With `ZABLAB_EVERY_SIZE`, each scenario is checked in the first four sizes and in both languages.
fn at_no_named_moment_a_text_is_cut_or_a_control_is_covered(extent: Extent) {
    in_browser(async |site, browser| {
        let sizes = [
            (1440, 900),
            (1280, 720),
            (800, 500),
            (390, 844),
            (1100, 760),
            (1024, 768),
            (900, 860),
        ];
        let looks = [
            ("en", "light"),
            ("zh-CN", "dark"),
            ("zh-CN", "light"),
            ("en", "dark"),
        ];
        let mut wrong = Vec::new();
        // Their ids give these lessons a frame, a phone and a laptop.
        let sampled = ["leader-dies", "recipe-lock", "manual-recovery"];
        let lessons = extent.lessons();
        for scenario in lessons.filter(|it| extent == Extent::Whole || sampled.contains(&it.id)) {
            let (id, at) = (scenario.id, sweep::spread(scenario.id));
            let (sizes, looks) = match std::env::var_os("ZABLAB_EVERY_SIZE") {
                Some(_) => (&sizes[..4], &looks[..2]),
                None => (&sizes[at % sizes.len()..][..1], &looks[at % 4..][..1]),
            };
            for (ui, (lang, theme)) in looks.iter().flat_map(|it| [("full", it), ("story", it)]) {
                let view = |&(width, height)| View::sized(width, height).lang(lang).theme(theme);
                let query = format!("s={id}&ui={ui}");
                let page = browser
                    .switch(&site.page(), &query, "", &view(&sizes[0]))
                    .await;
                for size in sizes {
                    page.look(&view(size)).await;
                    let place = format!("{id} {ui} {size:?} {lang}");
                    wrong.extend(flaws(&page, scenario.script(), &place).await);
                }
            }
        }
        assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    });
}

sweep!(a_red_invariant_leaves_room_for_the_script_and_its_buttons);
fn a_red_invariant_leaves_room_for_the_script_and_its_buttons(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height, lang) in extent.only(
            &[2],
            [(1440, 900, "en"), (1280, 800, "zh-CN"), (1280, 640, "en")],
        ) {
            let view = View::sized(width, height).lang(lang);
            let page = browser
                .switch(&site.page(), "s=not-on-disk&ui=full", "", &view)
                .await;
            play_until(&page, &format!("{} !== null", of("breach-card", "S9"))).await;
            assert_nothing_is_cut(&page, &format!("{width}x{height} {lang}")).await;
            page.press("tab", "script").await;
            assert_nothing_is_cut(&page, &format!("{width}x{height} {lang}, script")).await;
            let room = format!("{}.clientHeight", of("script", "text"));
            assert!(
                page.value(&room).await.as_u64() >= Some(60),
                "{width}x{height}"
            );
            assert_sound(&page, &site).await;
        }
    });
}

sweep!(who_has_only_a_small_window_can_act_beside_the_caption);
fn who_has_only_a_small_window_can_act_beside_the_caption(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height) in extent.only(&[0], [(800, 500), (390, 844)]) {
            let page = browser
                .switch(&site.page(), "ui=full", "", &View::sized(width, height))
                .await;
            page.click("[data-kind=server][data-id=S2] svg").await;
            page.press("action", "crash-power").await;
            page.wait_until(&format!("{}.dataset.state === 'down'", of("server", "S2")))
                .await;
            assert!(page.text(".caption p").await.contains("S2 loses power"));
            page.press("action", "restart").await;
            page.wait_until(&format!("{}.dataset.state !== 'down'", of("server", "S2")))
                .await;
            assert_sound(&page, &site).await;
        }
    });
}
