//! Connects the author's links to the headings and footnotes of the same article.

use std::collections::BTreeMap;

use zablab_lab::Slugs;

use crate::tree::{Element, Role};

/// A link stays text if its target is missing, or is withheld behind a scored question.
pub(super) fn connected(mut article: Element) -> Element {
    let (mut slugs, mut targets, mut by_id) = (Slugs::default(), Vec::new(), Vec::new());
    let named = |name: &str, id: &str| (Role::HeadingLink(name.to_lowercase()), id.to_owned());
    article.visit(&mut |part| {
        // The prefixes keep an author's names apart from the ids of the page.
        let (link, id) = match &part.role {
            Some(Role::Heading { words, id: written }) => {
                let slug = slugs.add(words);
                let id = format!("heading-{slug}");
                by_id.extend(written.as_deref().map(|name| named(name, &id)));
                (Role::HeadingLink(slug), id)
            }
            Some(Role::Footnote(label)) => (
                Role::FootnoteLink(label.clone()),
                format!("footnote-{}", targets.len()),
            ),
            _ => return by_id.extend(part.attribute("id").map(|id| named(id, id))),
        };
        part.attributes.push(("id", id.clone()));
        targets.push((link, id));
    });
    targets.append(&mut by_id);
    let (mut headings, mut footnotes) = (BTreeMap::new(), BTreeMap::new());
    // Of two targets with one name, the first is inserted last, and stays.
    for (link, id) in targets.iter().rev() {
        match link {
            Role::HeadingLink(slug) => headings.insert(slug, id),
            Role::FootnoteLink(label) => footnotes.insert(label, id),
            _ => None,
        };
    }
    let top = targets.first().map(|(_, id)| id);
    article.visit(&mut |part| {
        let target = match &part.role {
            Some(Role::HeadingLink(slug)) => headings
                .get(slug)
                .copied()
                .or(top.filter(|_| Slugs::is_top(slug))),
            Some(Role::FootnoteLink(label)) => footnotes.get(label).copied(),
            _ => None,
        };
        if let Some(id) = target {
            part.tag = "a";
            part.attributes.push(("href", format!("#{id}")));
        }
    });
    article
}
