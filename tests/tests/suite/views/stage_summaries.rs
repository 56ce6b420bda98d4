//! Checks that the stage stays readable and true in a box of any size. The drawn picture is compared with the engine's disks.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use zablab_core::base::{Dice, Lang, rng::Subject};
use zablab_core::history::Timeline;
use zablab_core::lab::Lab;
use zablab_core::model::{Epoch, Zxid};
use zablab_core::scenario::generate::{self, Class};
use zablab_core::scenario::parse;
use zablab_core::storage::scan::{self, LastLog};
use zablab_core::storage::{Disk, ReadFiles, snapshot};
use zablab_core::view::stage::{
    Animation, Overlay, Picture, Shot, Stage, StageLayout, Story, SvgGroup,
};
use zablab_core::view::writes::Notes;
use zablab_core::world::Host;
use zablab_tests::sweep::spread;
use zablab_tests::{Extent, scripts, sweep};

use super::stage::{can_be_read, forward, seeds, with_engine};
use super::stage_pictures::{attribute, unfolded};

/// The width of the stage in a frame on a phone.
const PHONE: u32 = 346;

type Size = ((u32, u32), Lang);

sweep!(
    #[ignore = "slow"]
    random_runs_are_readable_and_true_in_any_box
);
fn random_runs_are_readable_and_true_in_any_box(extent: Extent) {
    let mut wrong = Vec::new();
    for seed in seeds(extent) {
        for (class, runner) in [
            ("A", generate::play(seed, Class::A).0),
            ("B", generate::play(seed, Class::B).0),
            ("members", generate::play_with_reconfigurations(seed).0),
        ] {
            let why = check_run(runner.timeline(), seed).err();
            wrong.extend(why.map(|why| format!("seed {seed} {class}: {why}")));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

sweep!(
    #[ignore = "slow"]
    lessons_are_readable_and_true_in_any_box
);
fn lessons_are_readable_and_true_in_any_box(extent: Extent) {
    let wrong = |id| Some(format!("{id}: {}", check_lesson(id).err()?));
    let wrong: Vec<String> = extent.lessons().map(|it| it.id).filter_map(wrong).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[ignore = "slow"]
fn a_snapshot_from_the_start_of_an_epoch_is_drawn() {
    assert_eq!(check_lesson("grow-to-five"), Ok(()));
}

#[test]
fn a_range_does_not_name_a_record_that_only_the_minority_has() {
    let script = "zablab 1\nensemble servers=5\nuntil quiet\nclient a server=1\nclient b server=5\nuntil quiet\n\
        a create /stock\nuntil quiet\npartition 1,2,3,a 4,5,b\nb set /stock \"0\"\na set /stock \"1\"\n\
        until reply a within=30s\nuntil session a connected within=20s\nrepeat 20 {\na set /stock \"$i\"\nrun 250ms\n}\n\
        expect not stored 1.4 on=1\nexpect stored 1.4 on=4,5\n";
    let runner = scripts::run(parse(script).expect("it is valid"), |_, _| {});
    assert_eq!(check_run(runner.timeline(), 1), Ok(()));
}

#[test]
#[ignore = "slow"]
fn a_ballot_keeps_its_three_fields_on_a_phone() {
    let mut ballots = 0;
    for Moment { shot, .. } in moments("election") {
        for (width, lang) in [(308, Lang::En), (PHONE, Lang::Zh), (378, Lang::En)] {
            for height in [shot.min_height(width, lang), 290, 400] {
                let picture = shot.animation(width, height, lang).at(u32::MAX);
                for ballot in marks(&picture, "ballot", "S") {
                    assert_eq!(
                        texts(ballot).count(),
                        3,
                        "{width}x{height}: {}",
                        shot.line.en
                    );
                    ballots += 1;
                }
            }
        }
    }
    assert!(ballots > 100);
}

#[test]
fn a_sandbox_keeps_its_targets_in_the_lowest_box() {
    let shot = Lab::open_story(Some("sandbox-5"))
        .shot()
        .expect("it has a stage");
    let ids = |height| -> BTreeSet<String> {
        let things = shot.animation(PHONE, height, Lang::En).pressables();
        things.into_iter().map(|it| it.id).collect()
    };
    assert_eq!(ids(shot.min_height(PHONE, Lang::En)), ids(400));
}

struct Moment {
    shot: Arc<Shot>,
    beside: Option<Arc<Shot>>,
    is_chapter: bool,
    is_interactive: bool,
    is_asking: bool,
}

/// A lesson that uses the client's view or the chart is played twice, the second time with the
/// servers unfolded.
fn moments(id: &str) -> Vec<Moment> {
    let mut moments = moments_of(Lab::open_story(Some(id)));
    if moments.iter().any(|it| {
        matches!(
            it.shot.layout(),
            StageLayout::Clients | StageLayout::Messages
        )
    }) {
        moments.extend(moments_of(unfolded(id)));
    }
    moments
}

fn moments_of(mut lab: Lab) -> Vec<Moment> {
    let mut moments = Vec::new();
    loop {
        moments.push(Moment {
            shot: lab.shot().expect("it has a stage"),
            beside: lab.beside().and_then(|it| it.shot),
            is_chapter: lab.story_view().here,
            is_interactive: lab.story_view().plays,
            is_asking: lab.is_asking(),
        });
        if !forward(&mut lab) {
            return moments;
        }
    }
}

/// A box that is at least as high as the picture asks. Narrow and low boxes are the most likely.
fn random_size(shot: &Shot, dice: &mut Dice) -> Size {
    let (widest, spare) = (
        *dice.pick(&[410, 700, 1_400]),
        *dice.pick(&[0, 60, 150, 500]),
    );
    let (width, lang) = (
        dice.between(308, widest) as u32,
        *dice.pick(&[Lang::En, Lang::Zh]),
    );
    (
        (
            width,
            shot.min_height(width, lang) + dice.between(0, spare) as u32,
        ),
        lang,
    )
}

fn check_run(timeline: &Timeline, seed: u64) -> Result<(), String> {
    let stage = Stage::of(
        timeline,
        &Notes::of(timeline),
        0..timeline.len(),
        &[],
        Story::default(),
    );
    let (mut dice, mut pictures) = (Dice::new(seed, Subject::Generator), Vec::new());
    for moves in 0..=stage.moves().len() {
        let shot = stage.still(moves, Overlay::default());
        pictures.push(readable(&shot, random_size(&shot, &mut dice))?);
    }
    with_engine(&stage, timeline, |moves, host| {
        shows_disk(&pictures[moves], host, timeline)
    })
}

fn check_lesson(id: &str) -> Result<(), String> {
    let runner = scripts::run(scripts::read(&scripts::lesson(id)), |_, _| {});
    let timeline = runner.timeline();
    let (mut walk, mut heights) = (timeline.walk(0), BTreeMap::new());
    let mut dice = Dice::new(spread(id) as u64, Subject::Generator);
    for Moment {
        shot,
        beside,
        is_chapter,
        is_interactive,
        is_asking,
    } in moments(id)
    {
        if let Some(other) = &beside {
            readable(other, random_size(other, &mut dice))?;
        }
        let (size, steps) = (random_size(&shot, &mut dice), shot.scene().steps);
        let (picture, least) = (readable(&shot, size)?, shot.min_height(PHONE, Lang::En));
        let chapter = timeline
            .recording()
            .beats
            .partition_point(|it| it.at_step < steps);
        // Within a chapter, the height changes only when free play begins or an answer reveals more of a second run.
        if *heights
            .entry((
                chapter,
                shot.layout().word(),
                is_interactive,
                beside.is_some() && is_asking,
            ))
            .or_insert(least)
            != least
            || least > 240
        {
            return Err(format!("{:?} asks for {least} pixels", shot.line.en));
        }
        if !is_chapter || shot.layout() != StageLayout::Servers {
            continue;
        }
        if walk.at() > steps {
            walk = timeline.walk(0);
        }
        while walk.at() < steps && walk.next(timeline).is_some() {}
        for picture in [picture, readable(&shot, ((PHONE, least), Lang::En))?] {
            let (world, place) = (walk.world(), |why| {
                format!("chapter {}: {why}", chapter + 1)
            });
            let mut hosts = world.hosts().iter();
            hosts
                .try_for_each(|it| shows_disk(&picture, it, timeline))
                .map_err(place)?;
            if world.vault().iter().next().is_some() && marks(&picture, "backup", "").count() == 0 {
                return Err(place("no backup is drawn".to_owned()));
            }
        }
    }
    Ok(())
}

/// The final picture of a move, if nothing keeps it from being read.
fn readable(shot: &Shot, ((width, height), lang): Size) -> Result<Picture, String> {
    can_be_read(shot, (width, height), lang)?;
    let animation = shot.animation(width, height, lang);
    let picture = animation.at(u32::MAX);
    let checked = buttons_cover_nothing(&animation, width).and(znodes_are_named(&picture));
    checked.map_err(|why| format!("{width}x{height} {lang:?}, {:?}: {why}", shot.line.en))?;
    Ok(picture)
}

fn buttons_cover_nothing(animation: &Animation, width: u32) -> Result<(), String> {
    let radius = (animation.button_size() / 2.0 - 2.1) * animation.area().width / width as f32;
    let power = animation.power_buttons().into_iter().map(|(_, at)| at);
    let sites = animation.site_buttons().into_iter().map(|it| it.center);
    let labels = animation.labels();
    for (x, y) in power.chain(sites) {
        for label in &labels {
            let it = label.area;
            if (x - x.clamp(it.x, it.right())).hypot(y - y.clamp(it.y, it.bottom())) < radius {
                return Err(format!("a button covers {label:?}"));
            }
        }
    }
    Ok(())
}

fn znodes_are_named(picture: &Picture) -> Result<(), String> {
    for znode in marks(picture, "znode", "S") {
        let (path, label) = (
            attribute(znode, "data-id"),
            texts(znode).next().unwrap_or(""),
        );
        let name = label.split([':', ' ']).next().unwrap_or("");
        if name.is_empty() || !name.split('…').all(|it| path.contains(it)) {
            return Err(format!("{path} is called {label:?}"));
        }
    }
    Ok(())
}

/// Checks that the picture names only what a disk holds, and leaves out nothing of it.
fn shows_disk(picture: &Picture, host: &Host, timeline: &Timeline) -> Result<(), String> {
    let (own, disk) = (format!("{}/", host.id), OnDisk::of(&host.disk, timeline));
    let fail = |what: String| Err(format!("{} in {}: {what}", host.id, picture.view_box));
    let mut drawn = Vec::new();
    for mark in marks(picture, "entry", &own) {
        let (written, state) = (attribute(mark, "data-zxids"), attribute(mark, "data-state"));
        let ranges: Vec<(Zxid, Zxid)> = written.split(", ").map(range).collect();
        let label = texts(mark).next().unwrap_or("");
        let is_number = label.chars().all(|it| "e0123456789·–…, ".contains(it));
        let ends = || ranges.iter().flat_map(|it| [it.0, it.1]);
        let is_end = |name: &str| {
            ends().any(|it| name == it.on_page().to_string() || name == it.counter().to_string())
        };
        if is_number
            && !label
                .split(['–', '…', ',', ' '])
                .all(|it| it.is_empty() || is_end(it))
        {
            return fail(format!("{written} is labelled {label}"));
        }
        let is_on_disk =
            matches!(state, "dur" | "com" | "purged") && !mark.content.contains("record-floats");
        let inner = ranges.iter().filter(|it| it.0.epoch() == it.1.epoch());
        let mut named = ends().chain(inner.flat_map(|it| it.0.0..it.1.0).map(Zxid));
        if is_on_disk && let Some(lacking) = named.find(|it| !disk.may_hold(*it)) {
            return fail(format!(
                "{written} ({state}) is drawn, but the disk lacks {}",
                lacking.on_page()
            ));
        }
        if state != "trunc" {
            drawn.extend(ranges);
        }
    }
    for mark in marks(picture, "snapshot", &own) {
        let (zxid, _) = range(&attribute(mark, "data-id")[own.len()..]);
        if !host
            .disk
            .names()
            .iter()
            .any(|it| snapshot::zxid_of(it) == zxid)
        {
            return fail(format!("there is no snapshot {}", zxid.on_page()));
        }
        if zxid == disk.snapshot
            || zxid > disk.snapshot && attribute(mark, "data-state") == "unforced"
        {
            drawn.push((Zxid::ZERO, zxid));
        }
    }
    // A record at or below the snapshot is either in that snapshot or never read again.
    let replayed = disk.logged.iter().filter(|it| **it > disk.snapshot);
    let is_drawn = |zxid: &Zxid| drawn.iter().any(|it| (it.0..=it.1).contains(zxid));
    match disk.saved.iter().chain(replayed).find(|it| !is_drawn(it)) {
        Some(hidden) => fail(format!("{} is not drawn", hidden.on_page())),
        None => Ok(()),
    }
}

/// What a disk holds, read without the code of the views.
struct OnDisk {
    logged: BTreeSet<Zxid>,
    /// The bytes after the last readable record of each log. Intact records may follow a damaged one.
    unread: Vec<u8>,
    /// The newest readable snapshot, and the writes that the checker knows to lead to it.
    snapshot: Zxid,
    saved: BTreeSet<Zxid>,
    /// The writes in a complete snapshot that may still have its temporary name.
    pending: BTreeSet<Zxid>,
}

impl OnDisk {
    fn of(disk: &Disk, timeline: &Timeline) -> Self {
        let (mut logged, mut unread) = (BTreeSet::new(), Vec::new());
        for (_, name) in scan::log_files(disk) {
            let content = disk.content(&name).expect("it is listed");
            let (alone, mut end) = (Disk::holding([(name.clone(), content.clone())]), 0);
            for found in scan::records(&alone, Zxid::ZERO, LastLog::MayBeTorn).map_while(Result::ok)
            {
                logged.insert(found.record.zxid());
                end = found.end;
            }
            unread.extend_from_slice(&content.read(end..content.data_end().max(end)));
        }
        let (mut snapshot, mut newest) = (Zxid::ZERO, Zxid::ZERO);
        for name in &disk.names() {
            let zxid = snapshot::zxid_of(name);
            if zxid > snapshot
                && snapshot::is_sound(disk.content(name).expect("it is listed"), name)
            {
                newest = newest.max(zxid);
                if !name.ends_with(".tmp") {
                    snapshot = zxid;
                }
            }
        }
        let leading_to = |end| {
            let seen = timeline.monitor().seen().map(|(it, _)| it.zxid());
            seen.filter(|it| timeline.monitor().leads_to(*it, end))
                .collect()
        };
        Self {
            logged,
            unread,
            snapshot,
            saved: leading_to(snapshot),
            pending: leading_to(newest),
        }
    }

    fn may_hold(&self, zxid: Zxid) -> bool {
        self.logged.contains(&zxid)
            || self.saved.contains(&zxid)
            || self.pending.contains(&zxid)
            || self.unread.windows(8).any(|it| it == zxid.0.to_be_bytes())
    }
}

/// Reads `e1·4`, `e1·4–6` or `e1·4–e2·1`.
fn range(text: &str) -> (Zxid, Zxid) {
    let zxid = |text: &str, epoch: Epoch| {
        let parts = text.trim_start_matches('e').split_once('·');
        let epoch = parts.map_or(epoch, |it| Epoch(it.0.parse().expect("an epoch")));
        Zxid::new(
            epoch,
            parts.map_or(text, |it| it.1).parse().expect("a counter"),
        )
    };
    let (first, last) = text.split_once('–').unwrap_or((text, text));
    let first = zxid(first, Epoch(0));
    (first, zxid(last, first.epoch()))
}

/// The groups of this `data-kind` whose `data-id` starts with `id`.
fn marks<'a>(picture: &'a Picture, kind: &str, id: &str) -> impl Iterator<Item = &'a SvgGroup> {
    let groups = picture.groups.iter();
    groups.filter(move |it| {
        attribute(it, "data-kind") == kind && attribute(it, "data-id").starts_with(id)
    })
}

fn texts(group: &SvgGroup) -> impl Iterator<Item = &str> {
    let elements = group.content.split("<text").skip(1);
    elements.filter_map(|it| it.split(['>', '<']).nth(1))
}
