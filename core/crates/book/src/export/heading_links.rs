//! Markdown has no ids, so a link to one is redirected to the slug of the heading there.

use std::collections::BTreeMap;

use zablab_lab::Slugs;

use crate::tree::Element;

/// Each article comes with the name of its file. A link to an unknown id leads to the title.
pub(super) fn redirect(mut articles: Vec<(String, &mut Element)>) {
    let targets: BTreeMap<_, _> = articles
        .iter_mut()
        .map(|(file, article)| (file.clone(), slugs_by_id(article)))
        .collect();
    for (own, article) in articles {
        article.visit(&mut |link| {
            if let Some((_, href)) = link.attributes.iter_mut().find(|(name, _)| *name == "href")
                && let Some((file, id)) = href.split_once('#')
                && let Some(slugs) = targets.get(if file.is_empty() { own.as_str() } else { file })
                && let Some(slug) = slugs.get(id).or_else(|| slugs.get(""))
            {
                *href = format!("{file}#{slug}");
            }
        });
    }
}

/// A section's id leads to its own heading, and any other to the last heading before it. The empty
/// id leads to the title.
fn slugs_by_id(article: &mut Element) -> BTreeMap<String, String> {
    let (mut slugs, mut all) = (Slugs::default(), Vec::<(String, String)>::new());
    let (mut last, mut section) = (String::new(), None);
    article.visit(&mut |part| {
        let id = part.attribute("id").map(str::to_owned);
        if part.heading_level().is_some() {
            last = slugs.add(&part.text());
            all.push((section.take().unwrap_or_default(), last.clone()));
        }
        match part.tag {
            "section" => section = id,
            _ => all.extend(id.map(|id| (id, last.clone()))),
        }
    });
    let title = all.first().map(|(_, slug)| (String::new(), slug.clone()));
    let mut by_id = BTreeMap::new();
    for (id, slug) in title.into_iter().chain(all) {
        by_id.entry(id).or_insert(slug);
    }
    by_id
}
