//! Writes a page at each former address of the manual, which leads on to the present one.
//!
//! mdBook's own redirects use an inline script, which the content security policy forbids. Ours are
//! ordinary links, so the check for broken links covers them too.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::files;

/// `list` has the format of `xtask/book/redirects.txt`.
pub(super) fn write(list: &str, manual: &Path) -> Result<()> {
    let mut pages: BTreeMap<&str, BTreeMap<&str, &str>> = BTreeMap::new();
    for line in list
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
    {
        let (old, new) = line
            .split_once(' ')
            .with_context(|| format!("redirects.txt: add the new address to {line}"))?;
        let (page, anchor) = old.split_once('#').unwrap_or((old, ""));
        pages.entry(page).or_default().insert(anchor, new.trim());
    }
    for (page, mut sections) in pages {
        let whole = sections
            .remove("")
            .with_context(|| format!("redirects.txt: add a line for {page} without an anchor"))?;
        let file = manual.join("docs").join(page).with_extension("html");
        ensure!(
            !file.exists(),
            "redirects.txt: {page} still exists, so remove its lines"
        );
        files::write(&file, html(page, whole, &sections))?;
    }
    Ok(())
}

fn html(page: &str, whole: &str, sections: &BTreeMap<&str, &str>) -> String {
    let docs = "../".repeat(page.matches('/').count());
    let address = |new: &str| docs.clone() + &new.replacen(".md", ".html", 1);
    let whole = address(whole);
    let mut links = format!("<a href=\"{whole}\">This page has moved.</a>\n");
    for (anchor, new) in sections {
        links += &format!("<a hidden id=\"{anchor}\" href=\"{}\"></a>\n", address(new));
    }
    format!(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <title>ZabLab manual</title>\n<link rel=\"icon\" href=\"{docs}../icon.svg\">\n\
         <noscript><meta http-equiv=\"refresh\" content=\"0; url={whole}\"></noscript>\n\
         <script defer src=\"{docs}../redirect.js\"></script>\n\
         </head>\n<body>\n<main>\n{links}</main>\n</body>\n</html>\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;
    use crate::manual::links::broken;

    #[test]
    fn a_redirect_to_a_missing_section_is_a_broken_link() -> Result<()> {
        let page = folder_with(&[
            ("manual/docs/new/b.html", r#"<h2 id="here">"#),
            ("manual/icon.svg", ""),
            ("manual/redirect.js", ""),
        ]);
        let manual = page.path().join("manual");
        let list = "old/a.md new/b.md\nold/a.md#x new/b.md#here\nold/a.md#y new/b.md#gone";
        write(list, &manual)?;
        assert_eq!(
            broken(page.path())?,
            ["manual/docs/old/a.html: ../new/b.html#gone"]
        );
        for wrong in ["c.md", "c.md#x new/b.md", "new/b.md c.md"] {
            assert!(write(wrong, &manual).is_err(), "{wrong}");
        }
        Ok(())
    }
}
