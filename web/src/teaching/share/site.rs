//! Makes sure that a link names a site that others can reach, or warns that it does not.

use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, Url};
use yew::prelude::*;
use zablab_lab::navigation::Address;
use zablab_view::Lang;

use super::words::Word;
use crate::browser::storage;

/// The rows that stand above `link`.
pub(super) fn rows(lang: Lang, site: &UseStateHandle<Option<String>>, link: &str) -> Html {
    html! {
        <>
            if !is_on_web() {
                { site_row(lang, site) }
            }
            if Address::parse(link).is_local() {
                <li class="share-warning" data-kind="share" data-id="local">
                    <div>
                        <b>{ Word::Local.get(lang) }</b>
                        <span>{ Word::AboutLocal.get(lang) }</span>
                    </div>
                </li>
            }
        </>
    }
}

fn is_on_web() -> bool {
    let protocol = gloo_utils::window().location().protocol();
    protocol.is_ok_and(|it| it.starts_with("http"))
}

/// If the page was opened from a local file, rewrites `address` to point to `site`, the URL where students find ZabLab.
pub(super) fn on_site(address: String, site: Option<&str>) -> String {
    let Some(site) = site.filter(|_| !address.is_empty() && !is_on_web()) else {
        return address;
    };
    Address::parse(&address).on_page(site).to_string()
}

/// The form that asks for the site where students find ZabLab, and remembers it. The browser validates the URL.
fn site_row(lang: Lang, site: &UseStateHandle<Option<String>>) -> Html {
    let onsubmit = callback!([site], move |event: SubmitEvent| {
        event.prevent_default();
        let field = gloo_utils::document().get_element_by_id("share-site");
        let typed = field.map(|it| it.unchecked_into::<HtmlInputElement>().value());
        if let Ok(url) = Url::new(&typed.unwrap_or_default()) {
            let page = url.origin() + &url.pathname();
            storage::remember("site", &page);
            site.set(Some(page));
        }
    });
    html! {
        <li>
            <div>
                <b>{ Word::Site.get(lang) }</b>
                <span>{ Word::AboutSite.get(lang) }</span>
                <form id="share-site-form" {onsubmit}>
                    <input
                        id="share-site"
                        type="url"
                        required=true
                        pattern="https?:.+"
                        placeholder="https://…/zablab/"
                        value={(**site).clone()}
                        aria-label={Word::Site.get(lang)}
                        data-kind="field"
                        data-id="site"
                    />
                </form>
            </div>
            <button
                type="submit"
                form="share-site-form"
                class="btn"
                data-kind="share"
                data-id="site"
            >
                { Word::UseSite.get(lang) }
            </button>
        </li>
    }
}
