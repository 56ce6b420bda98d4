//! The practice question "Does this write survive?". The write has reached some servers when all of them stop, and only some
//! restart to elect the next leader.

use super::trial::{CaseRun, PracticeEnsemble, ScriptBuilder, ids};
use super::{CaseQuestion, PracticeAnswer, explained, listed, some_of, without};
use crate::content::gallery::Group;
use zablab_store::base::{Dice, ServerId, Text};

const SLOW: &str = "disk # slow=100x";

/// Which servers have the write, how they stop, and which of them restart.
struct SurvivalPlan {
    on_disk: Vec<ServerId>,
    /// The servers that have appended the write to their logs and are waiting for a slow fsync.
    unforced: Vec<ServerId>,
    /// The servers whose process is killed, which keeps data that was not fsynced. All other servers lose power.
    killed: Vec<ServerId>,
    returning: Vec<ServerId>,
}

pub(super) fn question(level: u8, dice: &mut Dice) -> CaseQuestion {
    let mut ensemble = PracticeEnsemble::new(dice, if level == 1 { 3 } else { 5 }, "");
    let plan = plan(level, dice, &ensemble);
    let (setup, leader) = (&mut ensemble.script, ensemble.leader);
    let unreached = without(&without(&ensemble.voters, &plan.on_disk), &plan.unforced);
    setup.each(&format!("cut # {}", leader.0), &unreached);
    setup.each(SLOW, &plan.unforced);
    let holders = ids(&plan.on_disk);
    setup.line(format!("a create /x \"1\"\nuntil stored /x on={holders}"));
    let mut trial = CaseRun::new(setup);
    let zxid = trial.process(leader).status().logged;

    let mut outcome = ScriptBuilder::default();
    let powerless = without(&ensemble.voters, &plan.killed);
    outcome.each("crash # power keep=none", &powerless);
    outcome.each("crash # process", &plan.killed);
    outcome.each("disk # ok", &plan.unforced);
    if !unreached.is_empty() {
        outcome.line("heal");
    }
    outcome.each("restart #", &plan.returning);
    outcome.each("until synced #", &plan.returning);
    let on = ids(&plan.returning);
    let mut answers = vec![
        PracticeAnswer::new(
            text!("It survives", "保得住"),
            [format!("data /x \"1\" on={on}")],
        ),
        PracticeAnswer::new(
            text!("It is gone", "保不住"),
            [format!("absent /x on={on}")],
        ),
    ];
    trial.judge(&outcome, "", &mut answers);

    let winner = trial.elected().expect("a majority has started");
    let write = zxid.on_page();
    let has_survived = answers[0].is_right;
    // The word "epoch" in only one of these would show in the picture, and betray the answer.
    let mut why = vec![match has_survived {
        true => text!(
            "{winner} starts with {write} in its log and wins the election, so the write is committed with that log.",
            "{winner} 启动时日志里有 {write}，又赢得了选举，所以这个写入随它的日志一起提交。"; winner, write
        ),
        false => text!(
            "No server that starts has {write} in its log, so {winner} becomes the leader without it. Other copies no longer count, and the client got no OK.",
            "启动的服务器日志里都没有 {write}，所以 {winner} 当选后也没有它。别处的副本不再算数，客户端也没有收到过 OK。"; write, winner
        ),
    }];
    if has_survived && plan.unforced.contains(&winner) {
        why.push(text!(
            "Only its process ended, and the operating system still had the record.",
            "它只是进程退出，那条记录还在操作系统的缓存里。"
        ));
    }
    CaseQuestion {
        setup: ensemble.script.into_text(),
        outcome: outcome.into_text(),
        group: Group::Start,
        show: "/x".to_owned(),
        hides_counts: false,
        situation: situation(&plan, !unreached.is_empty()),
        stem: text!("Does {write} survive?", "{write} 保得住吗？"; write),
        summary: match has_survived {
            true => text!("{write} survives.", "{write} 保住了。"; write),
            false => text!("{write} is gone.", "{write} 没有保住。"; write),
        },
        answers: explained(answers, why),
    }
}

fn plan(level: u8, dice: &mut Dice, ensemble: &PracticeEnsemble) -> SurvivalPlan {
    let majority = ensemble.voters.len() as u64 / 2 + 1;
    let returning = some_of(dice, &ensemble.voters, majority);
    let key = *dice.pick(&returning);
    let is_kept = dice.chance(1, 2);
    let mut plan = SurvivalPlan {
        on_disk: Vec::new(),
        unforced: Vec::new(),
        killed: Vec::new(),
        returning,
    };
    // Servers that stay down cannot affect the answer, so they get the write at random. The answer depends on whether one of the
    // restarting servers, `key`, keeps it.
    let absent = without(&ensemble.voters, &plan.returning);
    let surely = *dice.pick(&absent);
    for &server in &ensemble.voters {
        let decides = server == key && is_kept;
        let is_absent = absent.contains(&server);
        if decides && level == 3 && dice.chance(2, 3) {
            plan.unforced.push(server);
            plan.killed.push(server);
        } else if decides || server == surely || is_absent && dice.chance(1, 2) {
            plan.on_disk.push(server);
        } else if server == ensemble.leader || level > 1 && dice.chance(1, 2) {
            plan.unforced.push(server);
        }
    }
    if level == 3 && plan.killed.is_empty() {
        let mut harmless = without(&plan.returning, &plan.unforced);
        harmless.extend(absent);
        plan.killed.push(*dice.pick(&harmless));
    }
    plan
}

fn situation(plan: &SurvivalPlan, has_cuts: bool) -> Text {
    let crash = match plan.killed.first() {
        None => text!("All servers lose power now.", "所有服务器马上同时断电。"),
        Some(killed) => text!(
            "Now the process of {killed} is killed, and all others lose power.",
            "{killed} 的进程马上被杀掉，其余服务器同时断电。"; killed
        ),
    };
    let names = listed(&plan.returning);
    let start = match has_cuts {
        true => text!(
            "Then the cut links are repaired, and only {names} start again.",
            "随后断开的链路修好，只有 {names} 重新启动。"; names
        ),
        false => text!("Then only {names} start again.", "随后只有 {names} 重新启动。"; names),
    };
    Text::joined([crash, start], " ", "")
}
