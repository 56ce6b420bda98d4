//! Tests of the search with a pasted log, and without its index.

use zablab_tests::browser::{Page, in_browser};

use crate::{assert_sound, focused, of, open_at};

/// Pastes about this many bytes of a server's log, with errors at its two ends.
async fn paste_log(page: &Page, bytes: usize) {
    let field = of("gallery", "filter");
    page.value(&format!(
        r"(() => {{
            const quiet = '04:00:00 INFO [main] - Server environment:user.dir=/srv\n';
            const clipboardData = new DataTransfer();
            clipboardData.setData('text/plain', 'java.io.IOException: Len error 2000051\n'
                + quiet.repeat({bytes} / quiet.length)
                + 'java.net.BindException: Address already in use\n');
            const init = {{ clipboardData, bubbles: true, cancelable: true }};
            {field}.dispatchEvent(new ClipboardEvent('paste', init));
        }})()"
    ))
    .await;
}

async fn answers(page: &Page, title: &str) {
    let first = "document.querySelector('.list-results > [open] summary')?.textContent";
    page.wait_until(&format!("{first} === '{title}'")).await;
}

async fn says(page: &Page, words: &str) {
    let status = "document.querySelector('.list-status').textContent";
    page.wait_until(&format!("{status}.includes('{words}')"))
        .await;
}

#[test]
fn a_whole_log_is_read_and_only_one_line_of_it_stays_in_the_field() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-dies", "search").await;
        paste_log(&page, 1_000_000).await;
        answers(&page, "A port is already in use").await;
        says(&page, "The whole log was read").await;
        let typed = format!("{}.value", of("gallery", "filter"));
        assert_eq!(page.value(&typed).await, "Address already in use");
        assert_eq!(page.count("[data-id=port-taken]").await, 0);
        assert_sound(&page, &site).await;
        page.press("gallery", "logged").await;
        answers(&page, "A request is too large").await;

        paste_log(&page, 1_100_000).await;
        says(&page, "longer than 1 MB").await;
        answers(&page, "A port is already in use").await;
        assert_eq!(page.count("[data-id=logged]").await, 0);
        page.press("gallery", "filter").await;
        page.keys(" x").await;
        says(&page, "Found among the error messages").await;
    });
}

#[test]
fn a_failed_index_is_named_and_a_pasted_log_waits_for_the_next_try() {
    in_browser(async |site, browser| {
        let page = open_at(&browser, &site, "s=leader-dies", "search").await;
        page.value(
            "window.online = fetch, window.fetch = () => Promise.reject(new TypeError()), 0",
        )
        .await;
        page.press("gallery", "filter").await;
        page.keys("hairdresser").await;
        says(&page, "index failed to load").await;
        assert_sound(&page, &site).await;
        paste_log(&page, 10_000).await;
        says(&page, "index failed to load").await;
        page.value("window.fetch = online, 0").await;
        page.press("gallery", "retry").await;
        answers(&page, "A port is already in use").await;
        assert_eq!(focused(&page).await, "gallery filter");
        assert_sound(&page, &site).await;
    });
}
