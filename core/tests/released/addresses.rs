//! Every link in the archives is parsed as the page parses it.

use std::fs;

use serde_json::Value;
use zablab_core::base::Lang;
use zablab_lab::Library;
use zablab_lab::navigation::{Address, Key, UrlSettings};
use zablab_lab::scenarios::{SCENARIOS, Scenario};

use super::Release;

fn strings(value: &Value) -> Vec<String> {
    match value {
        Value::String(text) => vec![text.clone()],
        Value::Array(all) => all.iter().flat_map(strings).collect(),
        Value::Object(all) => all
            .values()
            .flat_map(strings)
            .chain(all.keys().cloned())
            .collect(),
        _ => Vec::new(),
    }
}

fn links(release: &Release) -> Vec<String> {
    let folders = [release.root().to_owned(), release.root().join("links")];
    let mut texts = Vec::new();
    for file in folders.iter().flat_map(fs::read_dir).flatten().flatten() {
        let text = fs::read_to_string(file.path()).unwrap_or_default();
        match serde_json::from_str(&text) {
            Ok(value) => texts.extend(strings(&value)),
            Err(_) => texts.extend(text.lines().map(str::to_owned)),
        }
    }
    texts.retain(|text| text.starts_with(['?', '#']) && text.contains('=') && !text.contains(' '));
    texts
}

#[test]
fn each_released_link_prints_as_it_was_and_opens_without_complaint() {
    let mut all: Vec<String> = Release::all().flat_map(|release| links(&release)).collect();
    all.sort();
    all.dedup();
    assert!(all.len() > 100, "only {} links were found", all.len());
    // The default library would read every lesson again for each link.
    let entry = |scenario: &Scenario| {
        let files = scenario.lesson().files().clone();
        [
            "",
            scenario.id,
            &files.lesson,
            &files.translation.unwrap_or_default(),
        ]
        .join("\u{c}")
    };
    let index: String = SCENARIOS.iter().map(entry).collect();
    let library = Library::from_index(&index).expect("it is an index");
    for link in all {
        let address = Address::parse(&link);
        assert_eq!(address.to_string(), link);
        let (settings, complaints) = UrlSettings::read(&address, &library, &|_| None, Lang::En);
        assert_eq!(complaints, [], "{link}");
        if let Some(rest) = link.strip_prefix("?s=") {
            assert_eq!(settings.scenario.as_deref(), rest.split(['&', '#']).next());
        }
        for name in link
            .split(['?', '#', '&'])
            .skip(1)
            .filter_map(|pair| pair.split('=').next())
        {
            let is_known = Key::ALL
                .iter()
                .any(|key| key.name() == name && address.has(*key));
            assert!(is_known || address.has(Key::Map), "{name} in {link}");
        }
    }
}
