//! Connects the author's links to the headings and footnotes of the same article.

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
    article.visit(&mut |part| {
        let Some(link @ (Role::HeadingLink(_) | Role::FootnoteLink(_))) = &part.role else {
            return;
        };
        let is_top = matches!(link, Role::HeadingLink(slug) if Slugs::is_top(slug));
        let target = targets.iter().find(|(known, _)| known == link);
        if let Some((_, id)) = target.or(targets.first().filter(|_| is_top)) {
            part.tag = "a";
            part.attributes.push(("href", format!("#{id}")));
        }
    });
    article
}
