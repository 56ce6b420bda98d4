//! Prompts like that of zkCli.sh: below the stage, and as a panel of the full view. Entered lines go to the lab, which adds them to
//! the run and prints the output.

mod field;
mod panel;
mod row;
mod terminal;
mod words;

pub(crate) use panel::ConsolePanel;
pub(crate) use row::{ConsoleRow, switch};

fn load_styles() {
    crate::browser::styles::load_once(
        "console",
        include_str!("../../../../static/styles/features/console.css"),
    );
}
