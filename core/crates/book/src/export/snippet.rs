//! The markup that shows a lesson or a script in another page.

use zablab_lab::navigation::{Address, Key, Ui};
use zablab_lab::{LESSON_LINK_MAX, Lab, encoded_address, encoded_path};
use zablab_view::Lang;

use crate::site::SiteAddress;

/// The height of a frame that cannot grow. It fits on a phone's screen, and there holds a question
/// with its picture.
pub const FRAME_HEIGHT: u32 = 560;

pub fn frame(address: &str, title: &str, height: u32) -> String {
    // A `<script>` would break a page of VitePress, and React refuses a `style` that is a text.
    // React also needs the capital in `frameBorder`, which HTML ignores. Without `data-external`,
    // Quarto may copy the page into the frame, where it cannot start.
    let title = title.replace('&', "&amp;").replace('"', "&quot;");
    format!(
        "<iframe src=\"{address}\" title=\"{}\" width=\"100%\" height=\"{height}\" \
         loading=\"lazy\" frameBorder=\"0\" allow=\"fullscreen; clipboard-write\" \
         data-external=\"1\"></iframe>",
        title.replace('<', "&lt;").replace('>', "&gt;")
    )
}

/// The keys that name or carry what the lab has opened, or `None` if that is too long for a link.
pub fn content(lab: &Lab) -> Option<Address> {
    let fragment = match (lab.scenario(), lab.lesson()) {
        (Some(id), _) => return Some(Address::default().with(Key::Scenario, &*id)),
        (None, Some(lesson)) => super::fragment(lesson)?,
        (None, None) => lab.fragment_from_beginning(),
    };
    (fragment.len() <= LESSON_LINK_MAX).then(|| Address::default().with_fragment(&fragment))
}

pub struct Snippet<'a> {
    pub site: &'a SiteAddress,
    pub keys: Address,
    pub title: &'a str,
}

impl Snippet<'_> {
    fn address(&self, ui: Ui) -> Address {
        let keys = self.keys.clone().with(Key::Ui, ui.word());
        keys.on_page(self.site.page())
    }

    pub fn frame(&self) -> String {
        let address = self.address(Ui::Embed).to_string();
        frame(&address, self.title, FRAME_HEIGHT)
    }

    /// Markdown for a picture that links to the page. `static/embed.js` opens it in place instead.
    pub fn linked_picture(&self, file: &str, lang: Lang) -> String {
        let address = self.address(Ui::Story).with(Key::Embed, "on").to_string();
        let mut title = String::new();
        for sign in self.title.chars() {
            title.extend(r"\[]*_`{}<>&$".contains(sign).then_some('\\'));
            title.push(sign);
        }
        let (file, address) = (encoded_path(file), encoded_address(&address));
        let action = lang.pick("Run it in ZabLab", "在 ZabLab 中运行");
        format!("[![{title}]({file}) {action}]({address})")
    }
}
