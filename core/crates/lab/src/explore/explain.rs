//! Plays one run again, to describe it in sentences and as a script.

use zablab_script::scenario::ast::{Claim, Fact, On, ReplyOutcome, TxnTarget};
use zablab_script::scenario::{Action, Program, print};
use zablab_store::base::{ServerId, Text};
use zablab_store::model::ErrorCode;
use zablab_store::phrase::{Phrase, ToPhrase, Wording, you};
use zablab_view::guarantee;
use zablab_view::outcome::{Service, WriteOutcome};
use zablab_view::why::Explainer;
use zablab_view::writes::{Told, WriteId, WriteState};

use super::effect::{
    Effect, expired_znode, is_logged, leader, new_members, outcome_of, refusal, written_paths,
};
use super::event::Event;
use super::fact_words::statements;
use super::fork::Fork;
use super::plan::Plan;
use super::request::FaultKind;
use super::rows::Row;
use super::stretch::Judged;
use super::trial::{FaultyRun, MapTrial};
use super::view::{MapRun, Outcome};

pub(super) fn explain(plan: &Plan, trial: &MapTrial, wording: &Wording<'_>) -> MapRun {
    let mut run = FaultyRun::new(plan, trial.event, trial.repeat);
    let fault_at = run.fork.steps();
    let fault_line = print::program(run.fork.runner.program()).lines().count();
    let hit = run.inject(&trial.fault);
    let mut sentences = vec![fault_sentence(
        trial.fault.kind,
        hit,
        &plan.events[trial.event],
    )];
    if let Some((steps, fault)) = &trial.second {
        run.play_up_to(*steps);
        let last = run.fork.runner.timeline().last();
        let event = Event::of(last.expect("the first fault is a step"), run.fork.world());
        sentences.push(fault_sentence(fault.kind, run.inject(fault), &event));
    }
    let after_fault = plan.write().map(|it| run.fork.state(it));
    let ending = run.finish();
    let (fork, outcome) = (&run.fork, ending.outcome);
    let now = plan.write().map(|write| fork.state(write));
    match after_fault
        .zip(now.as_ref())
        .filter(|_| outcome != Outcome::Unavailable)
    {
        Some((then, now)) => sentences.extend(match refusal(now) {
            Some(error) => Some(why_refused(
                now.id,
                error,
                fork,
                &FaultyRun::without_fault(plan, trial.event),
            )),
            None => unlike_the_logs(now, fork, outcome)
                .or_else(|| reason(fork, outcome, &then, now, fault_at)),
        }),
        None if outcome == Outcome::FailsAnyway => sentences.push(phrase!(
            "The script’s later lines are not played.",
            "脚本后面的行不会执行。"
        )),
        None => sentences.push(Service::of(fork.world()).sentence(fork.world())),
    }
    if let Some(property) = ending.broken.first().filter(|_| outcome != Outcome::Lost) {
        sentences.push(phrase!("The guarantee “{name}” is broken.", "“{name}”这项保证已被破坏。"; name = guarantee::name(*property)));
    }
    let mut actions = fork.actions();
    actions.extend(
        expectations(plan, fork, outcome)
            .into_iter()
            .map(Action::Expect),
    );
    MapRun {
        outcome,
        verdict: verdict(plan, outcome, now.map(|write| write.told), wording).worded(wording),
        detail: Text::joined(sentences.iter().map(|it| it.worded(wording)), " ", ""),
        script: print::program(&Program::of(actions)),
        fault_at,
        fault_line,
    }
}

/// The name of the client whose write is the subject.
pub(super) fn writer(plan: &Plan) -> Option<&str> {
    let WriteId::Request { client, .. } = plan.write()? else {
        return None;
    };
    Some(&plan.start().world().clients()[usize::from(client.0)].name)
}

/// Whether the lesson calls this client "You".
pub(super) fn is_reader(client: &str, wording: &Wording<'_>) -> bool {
    wording
        .people
        .iter()
        .any(|(id, name)| id == client && name.en == you().en)
}

fn verdict(plan: &Plan, outcome: Outcome, told: Option<Told>, wording: &Wording<'_>) -> Phrase {
    let gets = match writer(plan).unwrap_or_default() {
        name if is_reader(name, wording) => phrase!("You get", "你"),
        name => phrase!("{who} gets", "{who}"; who = Phrase::client(name)),
    };
    let ok = match told {
        Some(Told::Ok(_)) => phrase!("an OK", "收到了 OK"),
        _ => phrase!("no OK", "没有收到 OK"),
    };
    match outcome {
        Outcome::Dropped => {
            phrase!("{gets} no OK, and the write never happened.", "{gets}没有收到 OK，写入也没有生效。"; gets)
        }
        Outcome::Kept => {
            phrase!("{gets} no OK, yet the write is kept.", "{gets}没有收到 OK，写入却已生效。"; gets)
        }
        Outcome::Confirmed => {
            phrase!("{gets} an OK, and the write is kept.", "{gets}收到了 OK，写入也保住了。"; gets)
        }
        Outcome::Lost => {
            phrase!("{gets} an OK, yet the write is lost.", "{gets}收到了 OK，写入却丢了。"; gets)
        }
        Outcome::Unavailable => phrase!(
            "Even after the repair, the write cannot be served.",
            "故障修复之后，这次写入仍然得不到服务。"
        ),
        Outcome::Expired => {
            phrase!("{gets} {ok}, and the znode is gone with its session.", "{gets}{ok}，znode 已随会话删除。"; gets, ok)
        }
        Outcome::Split => {
            phrase!("{gets} {ok}, and the servers disagree.", "{gets}{ok}，各服务器的数据不一致。"; gets, ok)
        }
        Outcome::FailsAnyway => phrase!(
            "From this moment, the fact fails even without a fault.",
            "停在这个时刻，即使没有故障，条件也不成立。"
        ),
        Outcome::Holds | Outcome::Fails if let Some([holds, fails]) = statements(plan) => {
            let what = if outcome == Outcome::Holds {
                holds
            } else {
                fails
            };
            phrase!("{what} at the end.", "结束时，{what}。"; what)
        }
        Outcome::Holds => phrase!("The fact holds at the end.", "结束时，条件成立。"),
        Outcome::Fails => phrase!("The fact fails at the end.", "结束时，条件不成立。"),
    }
}

/// `S1 and S2`, with the English verb in the matching form.
fn servers_with(ids: &[ServerId], one: &str, several: &str) -> Phrase {
    let (who, verb) = match ids {
        [others @ .., last] if !others.is_empty() => {
            let others = Phrase::list(others.iter().map(ToPhrase::phrase));
            (
                phrase!("{others} and {last}", "{others} 和 {last}"; others, last),
                several,
            )
        }
        _ => (Phrase::list(ids.iter().map(ToPhrase::phrase)), one),
    };
    phrase!("{who} {verb}", "{who}{verb}"; who, verb = Text::new(verb, ""))
}

fn fault_sentence(kind: FaultKind, hit: Option<Row>, event: &Event) -> Phrase {
    let fault = match (hit, kind) {
        (None, _) => phrase!("The fault finds nothing to hit", "这个故障没有可作用的对象"),
        (Some(Row::Client(name)), _) => {
            phrase!("{who} loses its connection", "{who}断开连接"; who = Phrase::client(&name))
        }
        (Some(Row::Servers(ids)), FaultKind::Power) => {
            phrase!("{who} power", "{who} 断电"; who = servers_with(&ids, "loses", "lose"))
        }
        (Some(Row::Servers(ids)), FaultKind::Kill) => {
            phrase!("{who} killed", "{who} 的进程被杀掉"; who = servers_with(&ids, "is", "are"))
        }
        (Some(Row::Servers(ids)), _) => {
            phrase!("{who} cut off", "{who} 被隔离"; who = servers_with(&ids, "is", "are each"))
        }
    };
    phrase!("{fault} just after {event}.", "{event} 之后，{fault}。"; fault, event = event.clause)
}

/// `undisturbed` is the end of the same run without the fault.
fn why_refused(write: WriteId, error: ErrorCode, fork: &Fork, undisturbed: &Fork) -> Phrase {
    let is_refused_anyway = refusal(&undisturbed.state(write)) == Some(error);
    let error = error.name();
    if is_refused_anyway {
        return phrase!("The request is refused with {error}, as it is without the fault.", "请求被拒绝（{error}），没有故障时也是如此。"; error);
    }
    match stopped_write(write, fork, undisturbed) {
        Some(other) => {
            phrase!("The request is refused with {error}, because the fault stopped {other}.", "请求被拒绝（{error}），因为故障使{other}没有生效。"; error, other)
        }
        None => {
            phrase!("The request is refused with {error}, which does not happen without the fault.", "请求被拒绝（{error}），没有故障时则不会。"; error)
        }
    }
}

/// An earlier write to the same znode, or to one above or below it, that only the fault has undone.
fn stopped_write(write: WriteId, fork: &Fork, undisturbed: &Fork) -> Option<Phrase> {
    let writes = undisturbed.writes();
    let (own, zxid) = (
        written_paths(&writes.invocation(write)?.request),
        writes.record(write)?.zxid(),
    );
    let is_within =
        |inner: &str, outer: &str| format!("{inner}/").starts_with(&format!("{outer}/"));
    let is_related = |path: &&str| {
        own.iter()
            .any(|own| is_within(own, path) || is_within(path, own))
    };
    writes
        .transactions()
        .filter(|record| record.zxid() < zxid)
        .find_map(|record| {
            let (other, body) = (writes.id_of(record), &record.txn.body);
            let path = body.paths().into_iter().find(is_related)?;
            let verb = fork.writes().invocation(other)?.request.word();
            let is_undone = |run: &Fork| {
                matches!(
                    outcome_of(&run.state(other), run),
                    Outcome::Dropped | Outcome::Lost
                )
            };
            (is_undone(fork) && !is_undone(undisturbed))
                .then(|| phrase!("the {verb} of {path}", "对 {path} 的 {verb}"; verb, path))
        })
}

/// The reason for an outcome that the copies in the logs do not explain.
fn unlike_the_logs(write: &WriteState, fork: &Fork, outcome: Outcome) -> Option<Phrase> {
    Some(match outcome {
        Outcome::Expired => phrase!(
            "The write took effect, but then the session ended and took {path} with it.",
            "写入已经生效，但随后会话结束，{path} 也被删除。"; path = expired_znode(write, fork)?
        ),
        Outcome::Split => {
            let effect = Effect::of(write, fork);
            let have = servers_with(&effect.shown_by, "has", "have");
            let lack = servers_with(&effect.missing_on, "lacks", "lack");
            phrase!("{have} the write, but {lack} it.", "{have} 有这次写入，{lack} 却没有。"; have, lack)
        }
        Outcome::Dropped | Outcome::Lost if is_logged(write) => phrase!(
            "It is in the logs, but the leader has not applied it.",
            "日志里有这次写入，Leader 却没有应用它。"
        ),
        Outcome::Kept | Outcome::Confirmed if !is_logged(write) => match new_members(write) {
            Some(_) => phrase!(
                "The log lacks the change, but the next leader finds the new member list beside zoo.cfg and activates it.",
                "日志里没有这次变更，但下一任 Leader 在 zoo.cfg 旁找到了新的成员列表，并启用了它。"
            ),
            None => phrase!(
                "It was never committed, yet the servers’ data has it.",
                "它从未提交，却留在了各服务器的数据里。"
            ),
        },
        _ => return None,
    })
}

/// Why the write has its outcome. `then` is its state right after the last fault.
fn reason(
    fork: &Fork,
    outcome: Outcome,
    then: &WriteState,
    now: &WriteState,
    fault_at: u64,
) -> Option<Phrase> {
    let writes = fork.writes();
    let general = WriteOutcome::of(now, &writes)?;
    let holders = then.places.iter().filter(|it| it.is_held());
    let holders: Vec<ServerId> = holders.map(|it| it.server).collect();
    // The sentence before this one may end with a server, so this one does not begin with one.
    let have = servers_with(&holders, "still has", "still have");
    let is_gone = matches!(outcome, Outcome::Dropped | Outcome::Lost);
    Some(if is_gone && holders.is_empty() && then.zxid.is_some() {
        phrase!(
            "No server had it on disk, so no copy is left.",
            "还没有服务器落盘，所以一份副本也没留下。"
        )
    } else if is_gone {
        let explainer = Explainer {
            timeline: fork.runner.timeline(),
            writes: &writes,
        };
        let cause = explainer
            .loss_of(now)
            .map(|it| it.cause(fork.world()).swap_remove(0));
        cause
            .or_else(|| general.copies())
            .unwrap_or_else(|| general.verdict())
    } else if outcome == Outcome::Confirmed && then.told == Told::Waiting {
        match then.fate.was_committed() {
            true => phrase!(
                "The write was committed already, and the answer still gets through.",
                "写入已经提交，响应也照常送达。"
            ),
            false => phrase!(
                "The write still reaches enough servers, and the client keeps its connection.",
                "写入仍然到达了足够多的服务器，客户端的连接也没有断。"
            ),
        }
    } else if holders.is_empty() {
        phrase!(
            "The write was on its way, and still arrives.",
            "写入已经在路上，仍然送达了。"
        )
    } else if outcome == Outcome::Confirmed {
        phrase!("At that point, {have} the write.", "此时 {have} 仍保存着这次写入。"; have)
    } else if then.fate.was_committed() {
        phrase!(
            "The write was committed already; only the answer is lost.",
            "写入已经提交，丢的只是响应。"
        )
    } else {
        let mut leaders = fork.seen.leaders.iter();
        match leaders.rfind(|(since, _)| *since > fault_at && Some(*since) <= now.committed_in) {
            Some((_, leader)) => {
                phrase!("At that point, {have} the write, and {leader} commits it after the next election.", "此时 {have} 仍保存着这次写入，{leader} 当选后将它提交。"; have, leader)
            }
            None => phrase!(
                "The write is still committed; only the answer is lost.",
                "写入照常提交，丢的只是响应。"
            ),
        }
    })
}

/// The claims that end a run's script. They name every broken guarantee, so that `zablab run` passes exactly if it reaches the
/// same end.
fn expectations(plan: &Plan, fork: &Fork, outcome: Outcome) -> Vec<Claim> {
    let mut facts = Vec::new();
    match &plan.stretch.subject {
        Judged::Fact(claim) => facts.push(claim.fact.clone()),
        Judged::Write(id) => {
            let client = writer(plan).and_then(|it| fork.world().client_named(it));
            // The fact `reply` is about a client's last request.
            let client =
                client.filter(|it| WriteId::request(it.id, it.history.len() as u32 - 1) == *id);
            facts.extend(client.map(|it| Fact::Reply {
                client: it.name.clone(),
                outcome: Some(ReplyOutcome::Told(ErrorCode::Ok)),
                path: None,
                data: None,
                czxid: None,
            }));
            let write = fork.state(*id);
            facts.extend(expired_znode(&write, fork).map(|path| Fact::Absent {
                path: path.to_owned(),
                on: On::All,
            }));
            facts.extend(new_members(&write).zip(leader(fork)).map(|(list, leader)| {
                Fact::Members {
                    list,
                    version: None,
                    on: On::Servers(vec![leader]),
                }
            }));
            let txn = write.zxid.map(TxnTarget::Zxid);
            facts.extend(match outcome {
                Outcome::Lost => Some(Fact::Lost(txn)),
                Outcome::Unavailable => Some(Fact::Quiet),
                _ => txn.map(|target| Fact::Applied {
                    target,
                    on: On::All,
                }),
            });
        }
    }
    let broken = fork.broken().into_iter();
    facts.extend(broken.map(|it| Fact::Property {
        name: it.name().to_owned(),
        holds: false,
    }));
    let as_it_is = |fact| {
        let claim = Claim { not: false, fact };
        Claim {
            not: !fork.runner.holds(&claim),
            ..claim
        }
    };
    facts.into_iter().map(as_it_is).collect()
}
