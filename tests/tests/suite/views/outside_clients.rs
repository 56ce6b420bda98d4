//! Tests that the views treat real programs like any client, and are not crowded by those that have left.

use zablab_core::base::Lang;
use zablab_core::view::stage::{Overlay, Stage, Story};
use zablab_core::view::writes::Notes;
use zablab_tests::outside::{random_run, timeline_of};
use zablab_tests::rig::Rig;
use zablab_tests::{Extent, frames, sweep};

use super::stage::{self, BOXES, can_be_read, seeds};
use super::stage_clients::shots;
use super::stage_pictures::Seen;
use super::writes;

sweep!(
    #[ignore = "slow"]
    the_views_of_random_programs_agree_with_the_engine_and_can_be_read
);
fn the_views_of_random_programs_agree_with_the_engine_and_can_be_read(extent: Extent) {
    let check = |seed| {
        let timeline = random_run(seed);
        writes::check(&timeline)?;
        stage::check(seed, &timeline)?;
        shots(&timeline)
            .iter()
            .try_for_each(|it| can_be_read(it, BOXES[0], Lang::En))
    };
    let wrong: Vec<_> = seeds(extent)
        .filter_map(|seed| Some((seed, check(seed).err()?)))
        .collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[ignore = "slow"]
fn after_hundreds_of_sessions_both_layouts_show_only_the_open_one() {
    let mut rig = Rig::new("until quiet");
    for _ in 0..300 {
        rig.open(1, &[frames::handshake(), frames::close(1)].concat());
        rig.pass(100);
    }
    rig.open(
        2,
        &[frames::handshake(), frames::create(1, "/a", b"1")].concat(),
    );
    rig.pass(100);
    let timeline = timeline_of(&mut rig);
    let stage = Stage::of(
        &timeline,
        &Notes::of(&timeline),
        0..timeline.len(),
        &[],
        Story::default(),
    );
    let servers = Seen::of(
        &stage.shot(stage.moves().len(), Overlay::default()),
        BOXES[0],
    )
    .states("client");
    assert!(
        matches!(&servers[..], [one] if one.starts_with("c301")),
        "{servers:?}"
    );
    let last = shots(&timeline).pop().expect("the run has moves");
    assert_eq!(
        Seen::of(&last, BOXES[0]).states("session"),
        ["c301 connected"]
    );
}

#[test]
fn only_the_owner_of_a_watched_znode_is_said_to_watch_its_own() {
    let mut rig = Rig::new("until quiet");
    let watch = frames::request(2, 3, &[frames::sized(b"/a"), vec![1]]);
    for _ in 0..2 {
        rig.open(
            1,
            &[
                frames::handshake(),
                frames::create_ephemeral(1, "/a"),
                watch.clone(),
            ]
            .concat(),
        );
        rig.pass(200);
    }
    let last = shots(&timeline_of(&mut rig))
        .pop()
        .expect("the run has moves");
    assert_eq!(
        Seen::of(&last, BOXES[0]).states("standing"),
        ["c1 watches-own"]
    );
}
