//! Checks that the maps of bundled lessons show what their texts say, and that a handout prints them.

use zablab_sim::check::Property;

use crate::explore::Outcome::{Confirmed, Dropped, Fails, Holds, Kept, Lost};
use crate::explore::{MapRow, MapView, Outcome, figure};
use crate::{Handout, Lab, Library};

fn map(id: &str, chapter: &str) -> MapView {
    let lesson = Library::default().lesson(id).expect("it is bundled");
    let mut explorer = lesson.map_at(chapter).expect("it has a map").explorer();
    explorer.finish();
    let map = lesson
        .with_wording(|it| explorer.view(it))
        .expect("it can be made");
    assert!(map.columns.len() <= 14, "it must fit in place of the stage");
    assert_eq!(map.rows.len(), 7);
    map
}

/// A row's outcomes, each with the event from which it holds.
fn bands<'a>(map: &'a MapView, row: &MapRow) -> Vec<(Outcome, &'a str)> {
    let cells = row.cells.iter().zip(&map.columns);
    let cells =
        cells.filter_map(|(cell, column)| Some((cell.as_ref()?.outcome, &*column.events[0].key)));
    let mut bands: Vec<_> = cells.collect();
    bands.dedup_by_key(|it| it.0);
    bands
}

fn assert_safe(map: &MapView) {
    let seen = map.legend.iter().filter(|it| it.1 > 0).map(|it| it.0);
    assert_eq!(seen.collect::<Vec<_>>(), [Dropped, Kept, Confirmed]);
    assert_eq!(figure::guarantee_notes(map), []);
}

#[test]
fn a_write_is_never_lost_after_its_ok_and_may_be_kept_without_one() {
    let map = map("every-moment", "map");
    assert_safe(&map);
    let leader = map
        .rows
        .iter()
        .find(|it| it.key == "s3")
        .expect("it fails too");
    assert_eq!(
        bands(&map, leader),
        [
            (Dropped, "send-a"),
            (Kept, "proposal-s1"),
            (Confirmed, "commit-s1")
        ]
    );
}

#[test]
fn without_fsync_only_the_last_row_changes_and_loses_the_write() {
    let map = map("every-moment", "no-fsync");
    let changes = |row: &&MapRow| row.cells.iter().flatten().any(|it| it.original.is_some());
    let changed: Vec<&str> = map.rows.iter().filter(changes).map(|it| &*it.key).collect();
    assert_eq!(changed, ["s1-s2-s3"]);
    for pair in &map.rows[3..6] {
        let after_ok = pair
            .cells
            .iter()
            .flatten()
            .next_back()
            .expect("it has cells");
        assert_eq!(after_ok.outcome, Confirmed);
        assert_eq!(after_ok.broken, [Property::S9]);
    }
    assert_eq!(
        bands(&map, &map.rows[6]),
        [(Dropped, "send-a"), (Lost, "reply-a")]
    );
}

#[test]
fn no_step_of_a_snapshot_changes_an_outcome() {
    let map = map("crash-during-backup", "snapshot-map");
    assert_safe(&map);
    // The first fsync on S1 is that of the log. The next two are those of the snapshot and its directory.
    let is_of_snapshot = |key: &str| {
        ["snapshot", "walk", "fsync-s1-"]
            .iter()
            .any(|it| key.starts_with(it))
    };
    let events = map.columns.iter().flat_map(|it| &it.events);
    assert_eq!(events.filter(|it| is_of_snapshot(&it.key)).count(), 5);
    for row in &map.rows {
        assert!(
            !bands(&map, row)[1..].iter().any(|it| is_of_snapshot(it.1)),
            "{}",
            row.key
        );
    }
}

#[test]
fn a_backup_fails_exactly_if_its_source_does_before_the_last_step() {
    let map = map("crash-during-backup", "backup-map");
    let first = &*map.columns[0].events[0].key;
    for row in &map.rows {
        match row.servers[0].fails {
            true => assert_eq!(bands(&map, row), [(Fails, first), (Holds, "taken")]),
            false => assert_eq!(bands(&map, row), [(Holds, first)]),
        }
    }
}

#[test]
fn a_create_without_an_ok_may_exist_and_the_safe_retry_always_leaves_one() {
    assert_safe(&map("create-timed-out", "map"));
    let map = map("create-timed-out", "safe-map");
    for row in &map.rows {
        assert_eq!(bands(&map, row), [(Holds, "recipe-a")], "{}", row.key);
    }
}

#[test]
#[ignore = "slow"]
fn a_handout_has_the_maps_unless_they_answer_an_open_question() {
    let lab = Lab::open_story(Some("every-moment"));
    let printed = |is_scored| {
        let chapters = Handout::of(&lab, is_scored)
            .chapters
            .into_iter()
            .enumerate();
        Vec::from_iter(chapters.filter_map(|(at, it)| Some((at, it.map?))))
    };
    assert_eq!(printed(true), []);
    let maps = printed(false);
    assert_eq!(maps.iter().map(|it| it.0).collect::<Vec<_>>(), [3, 4]);
    assert_eq!(maps[0].1.view, map("every-moment", "map"));
    assert!(maps[1].1.title.en.ends_with("force-sync=no"));
}
