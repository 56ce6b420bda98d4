//! `cargo xtask animation`: regenerates the animations at the top of the two READMEs.

use crate::{places, shell};

/// The arguments that select what is animated: the first lesson, up to the point where it asks the reader a question.
const MOVES: &str = "leader-dies --animate --from your-write --at power-loss";

pub(crate) fn run(args: &[String]) -> Result<(), String> {
    if let Some(extra) = args.first() {
        return Err(format!("`animation` takes no options, but got `{extra}`"));
    }
    for (lang, out) in [("en", "docs/stage.svg"), ("zh-CN", "docs/stage.zh-CN.svg")] {
        let mut cargo = shell::command(shell::cargo_program());
        cargo
            .args(["run", "--quiet", "-p", "zablab-core", "--", "figure"])
            .args(MOVES.split(' '))
            .args(["--lang", lang, "--out", out])
            .current_dir(places::root());
        shell::run(&mut cargo)?;
    }
    Ok(())
}
