//! The note which tells a lesson's reader that the simulation includes ZabLab's bug fixes, which no ZooKeeper release has.

use zablab_sim::protocol::Profile;
use zablab_store::base::Text;

use crate::group::Group;
use crate::player::Player;

/// Returns the note that the simulation includes ZabLab's bug fixes. There is none if the run simulates a real release, or if a
/// labelled second run is shown beside it for comparison. The beginners' course gets no note either, because it comes before the
/// lessons on releases and their defects.
pub(super) fn corrections_note(player: &Player) -> Option<Text> {
    let is_corrected = player.screen.frame().ensemble.profile == Profile::Zablab.name();
    (is_corrected && !player.beside.is_shown() && player.reader.group() != Some(Group::Start)).then(
        || {
            text!(
                "This run is ZooKeeper 3.9 with known bugs fixed by ZabLab, not a release.",
                "本课运行的是 ZabLab 修正了已知缺陷的 3.9，不是官方版本。"
            )
        },
    )
}
