//! The script that shows a run in a code block of another page.

use zablab_script::scenario::{Action, print, recorded};
use zablab_view::moves::OPENING_BEAT;
use zablab_view::stage::StageLayout;

use crate::base::script_head;
use crate::content::lesson::script::verb_of;
use crate::features::demonstration::first_own_step;
use crate::playing::player::Player;

/// A block needs this line to be recognised where its page drops the name of the language.
const HEADER: &str = "zablab 1\n";

/// A plain script as it was written, or the reader's own run as it was recorded. The latter opens
/// before the reader's first action. An unchanged lesson has none, because its texts would be lost.
pub(crate) fn script(player: &Player) -> Option<String> {
    let (script, layout) = (commands(player)?, player.layout());
    Some(match player.run.layout_as_script() == Some(layout) {
        true => script,
        false => with_layout(&script, layout),
    })
}

fn with_layout(script: &str, layout: StageLayout) -> String {
    let mut lines: Vec<&str> = script.split_inclusive('\n').collect();
    let comment = format!("# layout: {layout}\n");
    match script_head::layout(script) {
        Some((index, _)) => lines[index] = &comment,
        None => lines.insert(0, &comment),
    }
    lines.concat()
}

fn commands(player: &Player) -> Option<String> {
    let branch = player.run.branch();
    if let (None, Some(source)) = (player.run.lesson(), &branch.source) {
        let has_header = source.lines().find_map(verb_of).as_deref() == Some("zablab");
        let header = if has_header { "" } else { HEADER };
        return Some(format!("{header}{}\n", source.trim_end()));
    }
    let first = first_own_step(player)?;
    let commands = branch.timeline.recording().commands.iter();
    let mut steps = commands.map(|done| done.at_step);
    let mut script = HEADER.to_owned();
    for action in recorded(&branch.timeline).actions() {
        match action {
            Action::Beat(_) | Action::Note(_) => continue,
            Action::Perform(_) | Action::Load { .. } if steps.next() == Some(first) => {
                script += &format!("beat {OPENING_BEAT}\n");
            }
            _ => {}
        }
        script += &(print::action(action) + "\n");
    }
    Some(script)
}
