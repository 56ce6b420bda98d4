//! The names by which links reach headings, as GitHub spells them: `#a-write` for "A write".

use std::collections::BTreeSet;

use crate::base::percent::decoded_path;

/// The slugs of one document.
#[derive(Debug, Default)]
pub struct Slugs(BTreeSet<String>);

impl Slugs {
    /// Returns the slug of the next heading. One that is taken gets `-1`, `-2` and so on.
    pub fn add(&mut self, heading: &str) -> String {
        let stem = spelled(heading);
        let (mut slug, mut number) = (stem.clone(), 0);
        // The limit keeps a file with thousands of equal headings quick to read.
        while !self.0.insert(slug.clone()) && number < 100 {
            number += 1;
            slug = format!("{stem}-{number}");
        }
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
        Self::is_top(slug) || self.0.contains(slug)
    }
}

fn spelled(heading: &str) -> String {
    let mut slug = heading.trim().to_lowercase().replace(' ', "-");
    slug.retain(|sign| sign.is_alphanumeric() || matches!(sign, '-' | '_'));
    slug
}
