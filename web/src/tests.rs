//! Tests that the page mounts in a real browser.

use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use zablab_lab::Library;

use crate::App;

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
async fn the_page_mounts_and_says_that_it_is_ready() {
    let (lesson, translation) = (
        include_str!("../../static/scenarios/happy-path.md"),
        include_str!("../../static/scenarios/happy-path.zh.md"),
    );
    let file = format!("\u{c}happy-path\u{c}{lesson}\u{c}{translation}");
    let mut library = Library::from_index(&file).expect("it lists one lesson");
    assert!(library.add_lesson("happy-path", &file));
    crate::sources::lesson_source::bundled::LIBRARY.set(library);
    let document = gloo_utils::document();
    let root = document.create_element("div").expect("a div");
    gloo_utils::body()
        .append_child(&root)
        .expect("the body takes it");
    yew::Renderer::<App>::with_root(root.clone()).render();
    yew::platform::time::sleep(std::time::Duration::from_millis(50)).await;
    let servers = root
        .query_selector_all("[data-kind=server]")
        .expect("a selector");
    assert!(servers.length() >= 3, "{} servers", servers.length());
    let columns = root
        .query_selector_all("[data-kind=entry]")
        .expect("a selector");
    assert!(columns.length() > servers.length());
    let ready = gloo_utils::document_element().get_attribute("data-ready");
    assert_eq!(ready.as_deref(), Some("true"));
}
