//! Writes scripts as a lecturer improvises them: a few faults, each followed by requests.

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::protocol::Switch;

/// Each with its number of servers.
const ENSEMBLES: [(&str, u64); 11] = [
    ("servers=3", 3),
    ("servers=3", 3),
    ("servers=3 commit-log=2 snap-count=4", 3),
    ("servers=5", 5),
    ("servers=3 observers=1", 4),
    ("servers=3 groups=1,2,3 weights=1:3", 3),
    ("servers=5 groups=1,2,3/4,5 weights=5:0", 5),
    ("servers=4", 4),
    ("servers=3 protocol=gossip", 3),
    ("servers=3 profile=3.8.0", 3),
    ("servers=3 protocol=wait-for-all", 3),
];

/// Some of the lines may turn out to be impossible, such as restarting a server that runs.
pub(super) fn script(seed: u64) -> Vec<String> {
    let dice = &mut Dice::new(seed, Subject::Generator);
    let (settings, count) = *dice.pick(&ENSEMBLES);
    let mut text = format!("ensemble {settings} seed={seed}");
    if dice.chance(1, 4) {
        text += &format!(" off={}", dice.pick(Switch::ALL).card().name);
    }
    let [a, b] = [0; 2].map(|_| dice.between(1, count));
    text += &format!("\nrun 500ms\nclient a server={a}\nclient b server={b}\nrun 500ms\n");
    let mut repairs = Vec::new();
    for round in 0..dice.between(2, 4) {
        let (fault, repair) = fault(dice, count);
        text += &format!("{fault}\n");
        repairs.push(repair);
        for nth in 0..dice.between(1, 3) {
            let path = format!("/n{round}{nth}");
            let read = *dice.pick(&["get", "exists", "create", "ls"]);
            let wait = *dice.pick(&["step 1", "run 8ms", "run 20ms", "run 60ms"]);
            text += &format!("a create {path}\n{wait}\nb {read} {path}\nb ls /\n");
        }
        text += *dice.pick(&[
            "step 3\n",
            "run 30ms\n",
            "run 300ms\n",
            "run 3s\n",
            "run 8s\n",
        ]);
        if dice.chance(1, 2) {
            let repair = repairs.remove(dice.below(repairs.len() as u64) as usize);
            text += &format!("{repair}\nrun {}ms\n", dice.pick(&[10, 25, 40, 800]));
        }
    }
    text += &format!("{}\nrun 3s", repairs.join("\n"));
    text.lines().map(str::to_owned).collect()
}

/// A fault and its repair.
pub(super) fn fault(dice: &mut Dice, count: u64) -> (String, String) {
    // The last server usually leads.
    let s = dice.between(1, count + 2).min(count);
    let t = (s + dice.below(count - 1)) % count + 1;
    let kind = *dice.pick(&["power", "process"]);
    let leg = *dice.pick(&["request", "reply"]);
    let earlier = *dice.pick(&["lost", "arrive"]);
    let delay = *dice.pick(&["40ms", "800ms", "2500ms"]);
    let down = *dice.pick(&[
        "proposal",
        "proposal",
        "commit",
        "commit",
        "ping",
        "newleader",
    ]);
    let up = *dice.pick(&["ack", "ack", "request", "notification"]);
    let packet = dice
        .pick(&[format!("{s} {t} {down}"), format!("{t} {s} {up}")])
        .clone();
    let point = *dice.pick(&[
        "after-write",
        "after-fsync",
        "after-ack",
        "before-commit",
        "after-commit",
    ]);
    let others =
        Vec::from_iter((1..=count).filter(|it| *it != s).map(|it| it.to_string())).join(",");
    let (restart, heal, none) = (
        format!("restart {s}"),
        "heal".to_owned(),
        "run 1ms".to_owned(),
    );
    match dice.below(22) {
        0 | 1 => (format!("crash {s} {kind}"), restart),
        2 | 3 => (format!("crash {s} {kind} at={point}"), restart),
        4 => (format!("crash {s} {kind}\nwipe {s}"), restart),
        5 => (
            format!("crash {s} power\ncrash {t} power\nwipe {s}\nwipe {t}"),
            format!("{restart}\nrestart {t}"),
        ),
        6 => (format!("cut {s} {t}"), heal),
        7 => (format!("cut {t} {s} one-way"), heal),
        8 | 9 => (format!("partition {others} {s},a"), heal),
        10 => (format!("pause {s}"), format!("resume {s}")),
        11 => (format!("slow {s} {t} {delay}"), format!("slow {s} {t} 0ms")),
        12 | 13 => (format!("lose {packet} earlier={earlier}"), none),
        14 | 15 => (format!("late {packet} {delay}"), none),
        16 => (format!("lose next {leg} nth=2 earlier={earlier}"), none),
        17 => (
            format!("late next {leg} {delay}\ncrash next reply {kind} nth=3"),
            restart,
        ),
        18 => (
            format!("disk {t} full\ncrash {s} {kind}\n{restart}"),
            format!("disk {t} ok"),
        ),
        19 => (
            format!("disk {s} {}", dice.pick(&["full", "lying", "slow=100x"])),
            format!("disk {s} ok"),
        ),
        20 => (
            (*dice.pick(&["expire b", "b drop", "cut a 1"])).to_owned(),
            heal,
        ),
        _ => (
            "a create /frozen\npause a".to_owned(),
            "resume a".to_owned(),
        ),
    }
}
