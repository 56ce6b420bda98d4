//! `cargo xtask animation`: regenerates the animations at the top of the two READMEs.

use anyhow::{Result, bail};
use xshell::Shell;

use crate::shell::cargo;

/// The arguments that select what is animated: the first lesson, up to the point where it asks the reader a question.
const MOVES: &str = "leader-dies --animate --from your-write --at power-loss";

pub(crate) fn run(sh: &Shell, args: &[String]) -> Result<()> {
    if let Some(extra) = args.first() {
        bail!("`animation` takes no options, but got `{extra}`");
    }
    for (lang, out) in [("en", "docs/stage.svg"), ("zh-CN", "docs/stage.zh-CN.svg")] {
        cargo(sh, "run --quiet --package=zablab-core")
            .args(["--", "figure"])
            .args(MOVES.split(' '))
            .args(["--lang", lang, "--out", out])
            .run()?;
    }
    Ok(())
}
