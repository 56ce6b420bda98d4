//! The practice question "What is left after a restart?". A server's writes are in a snapshot, in its log, or not yet on disk.

use super::trial::{CaseRun, PracticeEnsemble, ScriptBuilder};
use super::{CaseQuestion, PracticeAnswer, explained};
use crate::content::gallery::Group;
use zablab_sim::protocol::Decision;
use zablab_store::base::{Dice, ServerId, Text};
use zablab_store::model::{Epoch, Zxid};

const PATHS: [&str; 4] = ["/a", "/b", "/c", "/d"];
const LOG: &str = "log.100000001";

#[derive(Clone, Copy, PartialEq, Eq)]
enum DamagedPart {
    Snapshot,
    Record,
}

/// The situation of one case: how many of the server's writes are in its snapshot, committed, and on disk, and how it fails. The
/// server has appended every write to its log, but may not have fsynced the last ones.
struct RestartPlan {
    in_snapshot: usize,
    committed: usize,
    on_disk: usize,
    loses_power: bool,
    damage: Option<DamagedPart>,
}

/// The zxid of the n-th write. Its counter is n + 1, because the first transaction creates the client's session.
const fn zxid_of(writes: usize) -> Zxid {
    Zxid::new(Epoch(1), writes as u32 + 1)
}

pub(super) fn question(level: u8, dice: &mut Dice) -> CaseQuestion {
    let plan = plan(level, dice);
    let (setup, server) = setup(&plan, dice);
    let holds = |writes: usize| {
        let has = format!("data {} \"1\" on={}", PATHS[writes - 1], server.0);
        let lacks = PATHS.get(writes);
        let lacks = lacks.map(|path| format!("absent {path} on={}", server.0));
        let text = text!("Up to {zxid}", "到 {zxid} 为止"; zxid = zxid_of(writes).on_page());
        PracticeAnswer::new(text, [has].into_iter().chain(lacks))
    };
    let mut answers: Vec<PracticeAnswer> = (1..=PATHS.len()).map(holds).collect();
    if level == 3 {
        let text = text!("It refuses to start", "拒绝启动");
        answers.push(PracticeAnswer::new(
            text,
            [format!("started {} no", server.0)],
        ));
    }
    let mut trial = CaseRun::new(&setup);
    let before = trial.process(server).status();
    let unforced = trial.world().unforced(server);
    let mut outcome = ScriptBuilder::default();
    let crash = match plan.loses_power {
        true => "crash # power keep=none",
        false => "crash # process",
    };
    outcome.each(crash, &[server]);
    outcome.each("restart #", &[server]);
    // The wait of 1 ms is too short for a message from another server to arrive, so only the server's own recovery counts.
    trial.judge(&outcome, "run 1ms", &mut answers);
    // End the lesson's script as soon as the recovery is done, before the server looks for a leader.
    let right = answers.iter().filter(|it| it.is_right);
    right.for_each(|it| outcome.line(format!("until {}", it.facts[0])));

    let recovered = trial.decisions().find_map(|(_, it)| match it {
        Decision::Recovered { snapshot, zxid, .. } => Some((snapshot.unwrap_or(Zxid::ZERO), *zxid)),
        _ => None,
    });
    let (summary, why) = match recovered {
        Some((snapshot, end)) => {
            let mut why = vec![recovery(snapshot, end)];
            why.extend(unforced.map(|(first, _)| fate_of_unforced(first, end)));
            if !plan.loses_power && end < zxid_of(PATHS.len()) {
                why.push(text!(
                    "What came after it was still queued inside the process, and is lost.",
                    "它之后的写入还在进程里排队，随进程一起丢失。"
                ));
            }
            if end > before.committed {
                why.push(text!(
                    "A log does not say what was committed, so all of it is replayed.",
                    "日志不记录哪些写入已提交，所以全部重放。"
                ));
            }
            let summary = text!("{server} holds the writes up to {end}.", "{server} 有到 {end} 为止的写入。"; server, end = end.on_page());
            (summary, why)
        }
        None => {
            let why = text!(
                "A record after the snapshot has a wrong checksum. {server} must not drop it, because it may have sent an ACK for it.",
                "快照之后有一条记录的校验和不对。{server} 可能为它回复过 ACK，所以不能丢弃它。"; server
            );
            let summary = text!("{server} refuses to start.", "{server} 拒绝启动。"; server);
            (summary, vec![why])
        }
    };
    CaseQuestion {
        setup: setup.into_text(),
        outcome: outcome.into_text(),
        group: Group::Persistence,
        show: server.to_string(),
        hides_counts: false,
        situation: situation(&plan, server),
        stem: text!(
            "Which writes does it hold before it talks to anyone?",
            "在联系其他服务器之前，它有哪些写入？"
        ),
        summary,
        answers: explained(answers, why),
    }
}

fn plan(level: u8, dice: &mut Dice) -> RestartPlan {
    let damage = match level {
        3 => *dice.pick(&[None, Some(DamagedPart::Snapshot), Some(DamagedPart::Record)]),
        _ => None,
    };
    // A damaged record must be followed by another one, or recovery could take it for a torn write at the end of the log.
    let after_snapshot = if damage == Some(DamagedPart::Record) {
        2
    } else {
        0
    };
    let loses_power = level == 1 || dice.chance(3, 4);
    let most = PATHS.len() as u64 - u64::from(!loses_power);
    let on_disk = dice.between(1 + after_snapshot, most);
    let in_snapshot = dice.between(1, (on_disk - after_snapshot).min(2));
    let committed = match level {
        1 => on_disk,
        _ => dice.between(in_snapshot, on_disk),
    };
    RestartPlan {
        in_snapshot: in_snapshot as usize,
        committed: committed as usize,
        on_disk: on_disk as usize,
        loses_power,
        damage,
    }
}

/// Returns the script that sets up the situation, and the server that will restart.
fn setup(plan: &RestartPlan, dice: &mut Dice) -> (ScriptBuilder, ServerId) {
    let PracticeEnsemble {
        mut script,
        voters,
        leader,
        followers,
    } = PracticeEnsemble::new(dice, 3, "");
    // A write that is on disk but uncommitted requires the server to be a leader that is cut off from its followers.
    let is_cut_off = plan.committed < plan.on_disk;
    let server = match is_cut_off {
        true => leader,
        false => *dice.pick(&voters),
    };
    let mut end_of_snapshots_records = 0;
    for (done, path) in PATHS.into_iter().enumerate() {
        if done == plan.in_snapshot {
            script.each("snapshot #\nrun 100ms", &[server]);
            if plan.damage == Some(DamagedPart::Record) {
                let trial = CaseRun::new(&script);
                let log = trial.world().host(server).disk.file(LOG);
                end_of_snapshots_records = log.map_or(0, |it| it.data_end());
            }
        }
        if done == plan.committed && is_cut_off {
            script.each(&format!("cut # {}", leader.0), &followers);
        }
        if done == plan.on_disk {
            script.each("disk # slow=100x", &[server]);
        }
        script.line(format!("a create {path} \"1\"\nrun 15ms"));
    }
    // Each offset skips a header (of the snapshot file, or of the log record), so that the damage hits the content.
    let place = plan.damage.map(|it| match it {
        DamagedPart::Snapshot => format!("snapshot.{:x} offset=40", zxid_of(plan.in_snapshot)),
        DamagedPart::Record => format!("{LOG} offset={}", end_of_snapshots_records + 46),
    });
    if let Some(place) = place {
        script.each(&format!("disk # flip file={place} bit=0"), &[server]);
    }
    (script, server)
}

fn situation(plan: &RestartPlan, server: ServerId) -> Text {
    let snapshot = zxid_of(plan.in_snapshot).on_page();
    let crash = match plan.loses_power {
        true => text!(
            "Now it loses power and starts again.",
            "它马上断电，然后重启。"
        ),
        false => text!(
            "Now its process is killed and starts again.",
            "它的进程马上被杀掉，然后重启。"
        ),
    };
    let state = match plan.damage {
        None => {
            text!("{server} has a snapshot up to {snapshot}.", "{server} 有一份到 {snapshot} 的快照。"; server, snapshot)
        }
        Some(DamagedPart::Snapshot) => text!(
            "{server} has its first, empty snapshot and a damaged one up to {snapshot}.",
            "{server} 有最初的空快照，还有一份到 {snapshot} 的快照，但已损坏。"; server, snapshot
        ),
        Some(DamagedPart::Record) => text!(
            "{server} has a snapshot up to {snapshot}, and a bit of {record} has flipped in its log.",
            "{server} 有一份到 {snapshot} 的快照，日志里 {record} 翻转了一位。";
            server, snapshot, record = zxid_of(plan.in_snapshot + 1).on_page()
        ),
    };
    Text::joined([state, crash], " ", "")
}

fn recovery(snapshot: Zxid, end: Zxid) -> Text {
    match snapshot {
        Zxid::ZERO => text!(
            "It skips the damaged snapshot, loads the empty one and replays its whole log.",
            "它跳过损坏的快照，加载空快照，再重放全部日志。"
        ),
        _ if snapshot == end => text!(
            "It loads the snapshot and finds nothing newer in its log.",
            "它加载快照，日志里没有更新的记录。"
        ),
        _ => text!(
            "It loads the snapshot and replays its log up to {end}.",
            "它加载快照，再把日志重放到 {end}。"; end = end.on_page()
        ),
    }
}

fn fate_of_unforced(first: Zxid, end: Zxid) -> Text {
    match first <= end {
        true => text!(
            "{first} was not on disk yet, but the operating system kept it.",
            "{first} 虽未落盘，但还在操作系统的缓存里。"; first = first.on_page()
        ),
        false => text!(
            "{first} was not on disk yet when the power failed.",
            "断电时 {first} 还没有落盘。"; first = first.on_page()
        ),
    }
}
