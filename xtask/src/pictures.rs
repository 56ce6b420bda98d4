//! `cargo xtask pictures`: makes the pictures of the READMEs and the manual from the product itself.

use std::path::PathBuf;

use anyhow::{Result, ensure};
use xshell::Shell;

use crate::shell::cargo;
use crate::tools::Toolbox;
use crate::{browser, page, places};

/// Each picture's path in `docs/`, and the arguments that make it: those of `zablab` for an SVG, and those of
/// `cargo xtask shot` for a PNG. They are split at spaces.
#[rustfmt::skip]
const PICTURES: &[(&str, &str)] = &[
    ("stage.svg", "figure leader-dies --animate --from your-write --at power-loss --lang en"),
    ("stage.zh-CN.svg", "figure leader-dies --animate --from your-write --at power-loss --lang zh-CN"),
    ("images/map.svg", "explore static/scenarios/every-moment.md"),
    ("images/chart.svg", "figure leader-dies --from your-write --at power-loss"),
    ("images/chart.zh-CN.svg", "figure leader-dies --from your-write --at power-loss --lang zh-CN"),
    ("images/mistake.svg", "figure undo-a-delete --layout storage --at saved --no-caption --lang en"),
    ("images/mistake.zh-CN.svg", "figure undo-a-delete --layout storage --at saved --no-caption --lang zh-CN"),
    ("images/restore.svg", "figure undo-a-delete --layout storage --animate --at restored --lang en"),
    ("images/restore.zh-CN.svg", "figure undo-a-delete --layout storage --animate --at restored --lang zh-CN"),
    ("images/storage.svg", "figure automatic-recovery --layout storage --at fuzzy --no-caption --lang en"),
    ("images/storage.zh-CN.svg", "figure automatic-recovery --layout storage --at fuzzy --no-caption --lang zh-CN"),
    ("images/plot.svg", "experiment pipeline --lang en"),
    ("images/plot.zh-CN.svg", "experiment pipeline --lang zh-CN"),
    ("images/messages.svg", "figure stale-read --at stale"),
    ("images/clients.svg", "figure lock-by-hand --at waiting"),
    ("images/story.png", "--query s=leader-dies&ui=story --hash at=beat:power-loss"),
    ("images/story.zh-CN.png", "--lang zh-CN --query s=leader-dies&ui=story --hash at=beat:power-loss"),
    ("images/rule.png", "--size 1280x720 --query s=leader-dies&ui=story --hash at=beat:copies&rule=commit --click [data-kind=target][data-id=S2] --click [data-kind=verb][data-id=crash-power] --wait 1000 --click [data-kind=move][data-id=back] --click [data-kind=move][data-id=back] --click [data-kind=move][data-id=back] --click [data-kind=move][data-id=back]"),
    ("images/rule.zh-CN.png", "--lang zh-CN --size 1280x720 --query s=leader-dies&ui=story --hash at=beat:copies&rule=commit --click [data-kind=target][data-id=S2] --click [data-kind=verb][data-id=crash-power] --wait 1000 --click [data-kind=move][data-id=back] --click [data-kind=move][data-id=back] --click [data-kind=move][data-id=back] --click [data-kind=move][data-id=back]"),
    ("images/lost-reply.png", "--drop tests/clients/reply-lost-5.zabrun --wait 3000"),
    ("images/lost-reply.zh-CN.png", "--lang zh-CN --drop tests/clients/reply-lost-5.zabrun --wait 3000"),
    ("images/book.png", "--query s=leader-dies&ui=read --hash at=beat:copies --wait 3000"),
    ("images/book.zh-CN.png", "--lang zh-CN --query s=leader-dies&ui=read --hash at=beat:copies --wait 3000"),
    ("images/menu.png", "--query s=playground-3&ui=story --click [data-kind=target][data-id=S3]"),
    ("images/full-view.png", "--size 1366x768 --query s=leader-power-loss&ui=full&picture=table --hash at=beat:power-loss"),
    ("images/console.png", "--query s=watches&ui=story --hash at=beat:notified"),
    ("images/share.png", "--query s=leader-dies --hash at=beat:power-loss --click [data-kind=tool][data-id=share] --wait 500"),
    ("images/share.zh-CN.png", "--lang zh-CN --query s=leader-dies --hash at=beat:power-loss --click [data-kind=tool][data-id=share] --wait 500"),
    ("images/editor.png", "--size 1366x768 --query s=leader-dies --click [data-kind=tool][data-id=menu] --click [data-id=teachers] --click [data-kind=tool][data-id=edit] --wait 3000"),
    ("images/editor.zh-CN.png", "--lang zh-CN --size 1366x768 --query s=leader-dies --click [data-kind=tool][data-id=menu] --click [data-id=teachers] --click [data-kind=tool][data-id=edit] --wait 3000"),
    ("images/image-and-formula.png", "--query lesson=examples/quorums.md --hash at=beat:quorums-overlap"),
    ("images/exam.png", "--size 1100x750 --query s=leader-dies&exam=4711 --wait 3000"),
    ("images/practice.png", "--query practice=election-2-4711"),
];

/// A row can override these, because the last value of an option counts.
const SHOT_DEFAULTS: &str = "--size 1100x660 --theme light --lang en --reduced-motion";

pub(crate) fn run(
    sh: &Shell,
    names: &[String],
    mut page: Option<PathBuf>,
    zablab: Option<PathBuf>,
    shot: Option<PathBuf>,
) -> Result<()> {
    page.as_deref().map(page::expect_in).transpose()?;
    let is_wanted = |path: &str| names.is_empty() || names.iter().any(|it| path.contains(it));
    let wanted: Vec<_> = PICTURES
        .iter()
        .filter(|(path, _)| is_wanted(path))
        .collect();
    ensure!(!wanted.is_empty(), "no picture has such a name");
    if page.is_none() && wanted.iter().any(|(path, _)| path.ends_with(".png")) {
        page = Some(page::build_quickly(sh, &Toolbox::for_page(sh)?)?);
    }
    let program = |given: &Option<PathBuf>, selection: &str| match given {
        Some(program) => sh.cmd(program),
        None => cargo(sh, &format!("run --quiet --profile=test {selection}")).arg("--"),
    };
    sh.create_dir(places::root().join("docs/images"))?;
    for (path, args) in wanted {
        let command = match path.ends_with(".svg") {
            true => program(&zablab, "--bin=zablab").ignore_stdout(),
            false => program(
                &shot,
                "--package=zablab-tests --features=tools --bin=page-shot",
            )
            .args(SHOT_DEFAULTS.split(' '))
            .envs(page.as_ref().map(|it| ("ZABLAB_DIST", it)))
            .envs(browser::font_config().map(|it| ("FONTCONFIG_FILE", it))),
        };
        let out = format!("docs/{path}");
        command
            .args(args.split_whitespace())
            .args(["--out", &out])
            .run()?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files;

    #[test]
    fn the_table_lists_exactly_the_pictures_in_docs() -> Result<()> {
        let mut found = files::below(&places::root().join("docs"))?;
        found.retain(|it| !it.ends_with(".md"));
        let mut listed: Vec<&str> = PICTURES.iter().map(|(path, _)| *path).collect();
        found.sort();
        listed.sort_unstable();
        assert_eq!(found, listed);
        Ok(())
    }
}
