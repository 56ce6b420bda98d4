//! Plays one run again, to describe it in sentences and as a script.

use zablab_script::scenario::ast::{Claim, Fact, On, ReplyOutcome, TxnTarget};
use zablab_script::scenario::{Action, Program, print};
use zablab_store::base::{ServerId, Text};
use zablab_store::model::ErrorCode;
use zablab_store::phrase::{Phrase, ToPhrase, Wording, you};
use zablab_view::guarantee;
use zablab_view::outcome::{Service, WriteOutcome};
use zablab_view::writes::{Told, WriteId, WriteState};

use super::event::Event;
use super::fork::Fork;
use super::plan::Plan;
use super::request::FaultKind;
use super::rows::Row;
use super::stretch::Judged;
use super::trial::{FaultyRun, Trial, is_refused, is_skipped};
use super::view::{MapRun, Outcome};

pub(super) fn explain(plan: &Plan, trial: &Trial, wording: &Wording<'_>) -> MapRun {
    let mut run = FaultyRun::new(plan, trial);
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
    match after_fault.filter(|_| outcome != Outcome::Unavailable) {
        Some(then) => sentences.extend(reason(fork, outcome, &then, fault_at)),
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
        verdict: verdict(plan, outcome, wording).worded(wording),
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

fn verdict(plan: &Plan, outcome: Outcome, wording: &Wording<'_>) -> Phrase {
    let gets = match writer(plan).unwrap_or_default() {
        name if is_reader(name, wording) => phrase!("You get", "你"),
        name => phrase!("{who} gets", "{who}"; who = Phrase::client(name)),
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
        (None, _) => phrase!("The fault finds nothing to hit", "故障的对象并未运行"),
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

/// Why the write has its outcome. `then` is its state right after the last fault.
fn reason(fork: &Fork, outcome: Outcome, then: &WriteState, fault_at: u64) -> Option<Phrase> {
    let (now, writes) = (fork.state(then.id), fork.writes());
    let general = WriteOutcome::of(&now, &writes)?;
    let holders = then.places.iter().filter(|it| it.is_held());
    let holders: Vec<ServerId> = holders.map(|it| it.server).collect();
    let have = servers_with(&holders, "still has", "still have");
    let is_gone = matches!(outcome, Outcome::Dropped | Outcome::Lost);
    Some(if is_refused(&now) {
        phrase!("The request is refused anyway.", "这个请求本来就会被拒绝。")
    } else if is_skipped(&now, fork) {
        phrase!(
            "It is in the logs, but the leader has not applied it.",
            "日志里有这次写入，Leader 却没有应用它。"
        )
    } else if is_gone && holders.is_empty() && then.zxid.is_some() {
        phrase!(
            "No server had it on disk, so no copy is left.",
            "还没有服务器落盘，所以一份副本也没留下。"
        )
    } else if is_gone {
        general.reason(None)?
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
        phrase!("{have} the write.", "{have} 仍保存着这次写入。"; have)
    } else if then.fate.was_committed() {
        phrase!(
            "The write was committed already; only the answer is lost.",
            "写入已经提交，丢的只是响应。"
        )
    } else {
        let mut leaders = fork.seen.leaders.iter();
        match leaders.rfind(|(since, _)| *since > fault_at && Some(*since) <= now.committed_in) {
            Some((_, leader)) => {
                phrase!("{have} the write, and {leader} commits it after the next election.", "{have} 仍保存着这次写入，{leader} 当选后将它提交。"; have, leader)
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
            let txn = fork.state(*id).zxid.map(TxnTarget::Zxid);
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
