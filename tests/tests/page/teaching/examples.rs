//! Tests of the examples for teachers in `static/examples/`, used as a reader would use them.

use zablab_tests::browser::{View, in_browser};

const RIGHT: &str = "\u{e014}";
const PAGE_DOWN: &str = "\u{e00f}";
const LEFT: &str = "\u{e012}";

#[test]
#[ignore = "long page test"]
fn links_in_an_article_move_its_picture() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "", "", &View::sized(1000, 760))
            .await;
        page.go(&(site.page() + "examples/article.html")).await;
        let chapter = "frames.five.document.documentElement.dataset.chapter";
        page.wait_until(&format!("{chapter} === '2/7'")).await;
        for (link, there) in [(0, "3/7"), (1, "4/7"), (2, "5/7"), (0, "3/7")] {
            page.value(&format!(
                "document.querySelectorAll('a[target]')[{link}].click()"
            ))
            .await;
            page.wait_until(&format!("{chapter} === '{there}'")).await;
        }
        page.assert_console_clean().await;
    });
}

#[test]
fn a_clicker_drives_a_deck_and_the_picture_on_it() {
    in_browser(async |site, browser| {
        let page = browser
            .open(&site.page(), "", "", &View::sized(1280, 720))
            .await;
        page.go(&(site.page() + "examples/deck.html")).await;
        let root = "frames[0].document.documentElement.dataset";
        page.wait_until(&format!("{root}.ready === 'true'")).await;
        let slide = async |number: &str| {
            page.wait_until(&format!("document.body.dataset.slide === '{number}'"))
                .await;
        };
        let chapter = async |number: &str| {
            page.wait_until(&format!("{root}.chapter === '{number}/6'"))
                .await;
        };
        page.keys(RIGHT).await;
        slide("2").await;
        chapter("2").await;
        for part in ["#stem", ".reply"] {
            page.keys(PAGE_DOWN).await;
            page.wait_until(&format!("!!frames[0].document.querySelector('{part}')"))
                .await;
            chapter("3").await;
        }
        page.client().refresh().await.expect("the deck reloads");
        page.wait_until("frames[0].document.querySelector('.mine')?.textContent === 'The answer: No, it will survive'").await;
        for number in ["5", "6"] {
            page.keys(PAGE_DOWN).await;
            chapter(number).await;
        }
        page.keys(RIGHT).await;
        slide("3").await;
        page.keys(LEFT).await;
        slide("2").await;
        chapter("6").await;
        page.assert_console_clean().await;
    });
}
