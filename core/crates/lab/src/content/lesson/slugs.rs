//! The names by which links reach headings, as GitHub spells them: `#a-write` for "A write".

use std::collections::BTreeMap;

use crate::base::percent::decoded_path;

/// The slugs of one document, each with the last number that was appended to it.
#[derive(Debug, Default)]
pub struct Slugs(BTreeMap<String, usize>);

impl Slugs {
    /// Returns the slug of the next heading. One that is taken gets `-1`, `-2` and so on.
    pub fn add(&mut self, heading: &str) -> String {
        let stem = spelled(heading);
        let (mut slug, mut number) = (stem.clone(), self.0.get(&stem).copied().unwrap_or(0));
        while self.0.contains_key(&slug) {
            number += 1;
            slug = format!("{stem}-{number}");
        }
        self.0.insert(stem, number);
        self.0.insert(slug.clone(), 0);
        slug
    }

    /// The slug that a link names. The page's own fragments, such as `#at=beat:x`, name none.
    pub fn in_link(address: &str) -> Option<String> {
        let name = address
            .strip_prefix('#')
            .filter(|name| !name.contains('='))?;
        Some(spelled(&decoded_path(name)))
    }

    /// Browsers lead these to the top of any document.
    pub fn is_top(slug: &str) -> bool {
        matches!(slug, "" | "top")
    }

    pub(super) fn leads_somewhere(&self, slug: &str) -> bool {
        Self::is_top(slug) || self.0.contains_key(slug)
    }
}

fn spelled(heading: &str) -> String {
    let mut slug = heading.trim().to_lowercase().replace(' ', "-");
    slug.retain(|sign| sign.is_alphanumeric() || matches!(sign, '-' | '_'));
    slug
}
