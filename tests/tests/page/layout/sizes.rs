//! Tests of each window size: a desktop shows everything at once, an embedded page does not scroll, and the controls on a
//! phone are large enough for a finger.

use zablab_tests::browser::{Page, View, in_browser};
use zablab_tests::{Extent, sweep};

use crate::step;

/// Scenario ids, each with the URL hash of a point at which its server table is crowded.
const MOMENTS: [(&str, &str); 4] = [
    ("happy-path", "at=beat:in-flight"),
    ("leader-power-loss", "at=beat:power-loss"),
    ("late-followers", "at=beat:diff"),
    ("minority-partition", "at=beat:two-sides"),
];

/// JavaScript that lists the main parts of the page that are missing, too small, or not wholly inside the window.
const OUTSIDE: &str = "(() => {
    const parts = {
        table: '.server-table', caption: '.caption', highlights: '.highlights', events: '.events',
        'disk pane': '[data-kind=tab][data-id=disk]', panel: '.side .pane', transport: '.transport', invariants: '.invariants',
    };
    return Object.entries(parts).filter(([, css]) => {
        const part = document.querySelector(css);
        if (!part) return true;
        const box = part.getBoundingClientRect();
        return box.width < 20 || box.height < 14 || box.left < -1 || box.top < -1
            || box.right > innerWidth + 1 || box.bottom > innerHeight + 1;
    }).map(([name]) => name).join(', ');
})()";

/// JavaScript for the number of pixels by which the page is taller than the window.
const HIGHER: &str = "document.documentElement.scrollHeight - innerHeight";

/// JavaScript that lists the scrollable elements whose content overflows.
const SCROLLING: &str = "[...document.querySelectorAll('body *')].filter(e => {
    const style = getComputedStyle(e);
    const scrolls = (overflow, more) => (overflow === 'auto' || overflow === 'scroll') && more > 1;
    return e.getClientRects().length > 0 && e.tagName !== 'TEXTAREA'
        && (scrolls(style.overflowY, e.scrollHeight - e.clientHeight) || scrolls(style.overflowX, e.scrollWidth - e.clientWidth));
}).map(e => `${e.tagName}.${e.className} ${e.scrollWidth - e.clientWidth} ${e.scrollHeight - e.clientHeight}`).join('; ')";

/// JavaScript that lists the controls that are too small for a finger, which means below 44 pixels in height or width. Symbols in
/// a drawing may be as small as 24 pixels, because the panels offer the same actions.
const SMALL: &str = "[...document.querySelectorAll('button, input, select, textarea, a[href], summary, [role=button]')].filter(e => {
    if (e.getClientRects().length === 0 || getComputedStyle(e).visibility === 'hidden') return false;
    const box = e.getBoundingClientRect();
    const seen = box.right > 0 && box.left < innerWidth && box.width > 2;
    const least = e.closest('.server-table') ? 23.5 : 43.5;
    return seen && (box.width < least || box.height < least);
}).map(e => {
    const box = e.getBoundingClientRect();
    return `${e.dataset.kind || e.tagName} ${e.dataset.id || e.className}: ${Math.round(box.width)}x${Math.round(box.height)}`;
}).join('; ')";

async fn assert_none(page: &Page, what: &str, expression: &str, where_: &str) {
    assert_eq!(page.value(expression).await, "", "{where_}: {what}");
}

sweep!(a_laptop_shows_everything_at_once);
fn a_laptop_shows_everything_at_once(extent: Extent) {
    in_browser(async |site, browser| {
        for (scenario, at) in extent.only(&[3], MOMENTS) {
            for lang in extent.only(&[0], ["en", "zh-CN"]) {
                let view = View::sized(1440, 900).lang(lang);
                let query = format!("s={scenario}");
                let page = browser.switch(&site.page(), &query, at, &view).await;
                let where_ = format!("{scenario} {lang}");
                assert_eq!(page.value(HIGHER).await, 0, "{where_}: the page scrolls");
                assert_none(&page, "outside of the window", OUTSIDE, &where_).await;
            }
        }
    });
}

sweep!(in_a_frame_nothing_scrolls_inside);
fn in_a_frame_nothing_scrolls_inside(extent: Extent) {
    in_browser(async |site, browser| {
        for (scenario, at) in extent.only(&[3], MOMENTS) {
            for lang in extent.only(&[0], ["en", "zh-CN"]) {
                let view = View::sized(800, 500).lang(lang);
                let query = format!("s={scenario}&ui=embed");
                let page = browser.open(&site.page(), &query, at, &view).await;
                let where_ = format!("{scenario} {lang}");
                assert_eq!(page.value(HIGHER).await, 0, "{where_}: the page scrolls");
                assert_none(&page, "scrolls", SCROLLING, &where_).await;
            }
        }
    });
}

sweep!(on_a_phone_every_control_is_as_large_as_a_finger);
fn on_a_phone_every_control_is_as_large_as_a_finger(extent: Extent) {
    in_browser(async |site, browser| {
        for (scenario, at) in extent.only(&[2], MOMENTS) {
            for lang in extent.only(&[1], ["en", "zh-CN"]) {
                let view = View::sized(390, 844).lang(lang);
                let query = format!("s={scenario}");
                let page = browser.open(&site.page(), &query, at, &view).await;
                let where_ = format!("{scenario} {lang}");
                let wider = "document.documentElement.scrollWidth - innerWidth";
                assert_eq!(
                    page.value(wider).await,
                    0,
                    "{where_}: wider than the window"
                );
                assert_none(&page, "small", SMALL, &where_).await;
            }
        }
    });
}

/// JavaScript that lists the cells of the server table that overflow their column.
const BEYOND: &str = "(() => {
    const edge = document.querySelector('.leftcol').getBoundingClientRect().right;
    return [...document.querySelectorAll('.server-table .disk, .server-table .lcell, .bfoot')]
        .filter(e => e.getBoundingClientRect().right > edge + 1).map(e => e.className).join('; ');
})()";

sweep!(on_a_laptop_the_server_table_stays_in_its_column);
fn on_a_laptop_the_server_table_stays_in_its_column(extent: Extent) {
    in_browser(async |site, browser| {
        for (width, height) in extent.only(
            &[0],
            [
                (1280, 720),
                (1366, 768),
                (1423, 800),
                (1424, 800),
                (1536, 864),
            ],
        ) {
            let view = View::sized(width, height);
            let query = "s=leader-power-loss";
            let page = browser.open(&site.page(), query, MOMENTS[1].1, &view).await;
            let where_ = format!("{width}x{height}");
            assert_none(&page, "beyond the column", BEYOND, &where_).await;
            assert_none(&page, "outside of the window", OUTSIDE, &where_).await;
        }
    });
}

#[test]
fn for_a_projector_the_same_page_is_drawn_larger() {
    in_browser(async |site, browser| {
        let view = View::sized(1920, 1080);
        let query = "s=leader-power-loss&density=projector";
        let page = browser.open(&site.page(), query, MOMENTS[1].1, &view).await;
        // The page is zoomed by 1.4, so it fills the 1920 pixels of the window with a layout that is 1371 pixels wide.
        let width = "document.querySelector('.app').getBoundingClientRect().width";
        assert_eq!(page.value(width).await, 1920);
        let own = "document.querySelector('.app').clientWidth";
        assert_eq!(page.value(own).await, 1371);
        // Projector mode copies CSS rules through `cssText`. If a rule has a shorthand property with `var()` and also
        // overrides one of that shorthand's longhands, `cssText` loses the values. Check that no rule is affected.
        let lost = "[...document.styleSheets].flatMap(sheet => [...sheet.cssRules]).map(rule => rule.cssText)\
                    .filter(text => text.includes(': ;')).join()";
        assert_eq!(page.value(lost).await, "");
        let before = step(&page).await;
        page.press("transport", "forward").await;
        page.wait_until(&format!("document.documentElement.dataset.step > {before}"))
            .await;
        assert_eq!(page.value(HIGHER).await, 0, "the page scrolls");
        assert_eq!(page.console().await, Vec::<String>::new());
    });
}
