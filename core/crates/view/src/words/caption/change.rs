//! Summarizes how a step changed the state of the server that executed it, such as `following → looking`.

use super::recipe;
use super::z;
use zablab_sim::protocol::Effect;
use zablab_sim::protocol::zab::state::{Phase, Role, Status};
use zablab_sim::world::{Actor, Outcome, Step};
use zablab_store::base::Text;

/// The most important change of state in a step, or an empty text if there is none.
pub fn change(step: &Step) -> Text {
    let Actor::Server(me) = step.actor else {
        return client_change(step);
    };
    let died = step
        .outcomes
        .iter()
        .any(|o| matches!(o, Outcome::Died { server, .. } if *server == me));
    // A record that the disk refused is not in the log.
    let refused = |o: &Outcome| matches!(o, Outcome::Refused(Effect::Append { .. }));
    let refused = step.outcomes.iter().any(refused);
    match (step.before, step.after) {
        (Some(before), _) if died => arrow(&role(before.role), &down()),
        (None, Some(after)) => arrow(&down(), &role(after.role)),
        (Some(before), Some(mut after)) => {
            if refused {
                after.logged = before.logged;
            }
            between(&before, &after)
        }
        _ => Text::default(),
    }
}

fn between(before: &Status, after: &Status) -> Text {
    let numbers =
        |what: Text, a, b| text!("{what} {a} → {b}", "{what} {a} → {b}"; what, a = z(a), b = z(b));
    if before.role != after.role {
        arrow(&role(before.role), &role(after.role))
    } else if before.phase != after.phase {
        arrow(&phase(before.phase), &phase(after.phase))
    } else if before.current != after.current {
        Text::same(format!(
            "currentEpoch {} → {}",
            before.current, after.current
        ))
    } else if before.accepted != after.accepted {
        Text::same(format!(
            "acceptedEpoch {} → {}",
            before.accepted, after.accepted
        ))
    } else if before.applied != after.applied {
        numbers(text!("applied", "已应用"), before.applied, after.applied)
    } else if before.committed != after.committed {
        numbers(
            text!("committed", "已提交"),
            before.committed,
            after.committed,
        )
    } else if before.logged != after.logged {
        numbers(text!("logged", "已写日志"), before.logged, after.logged)
    } else {
        Text::default()
    }
}

fn client_change(step: &Step) -> Text {
    let of = |outcome: &Outcome| match outcome {
        Outcome::Told { .. } => Some(text!("waiting → answered", "等待 → 已响应")),
        Outcome::Unknown { entries, .. } if !entries.is_empty() => {
            Some(text!("waiting → unknown", "等待 → 未知"))
        }
        Outcome::Recipe { standing, .. } => Some(recipe::state(standing.state)),
        Outcome::Notified { .. } => Some(text!("watching → notified", "监听 → 已通知")),
        _ => None,
    };
    let recipes = |o: &&Outcome| matches!(o, Outcome::Recipe { .. });
    let mut story_view = step.outcomes.iter().filter(recipes).rev();
    let plain = || step.outcomes.iter().find_map(of);
    story_view.find_map(of).or_else(plain).unwrap_or_default()
}

fn arrow(from: &Text, to: &Text) -> Text {
    text!("{from} → {to}", "{from} → {to}"; from, to)
}

fn down() -> Text {
    text!("down", "宕机")
}

pub fn role(role: Role) -> Text {
    match role {
        Role::Looking => text!("looking", "选举中"),
        Role::Following => text!("following", "跟随"),
        Role::Leading => text!("leading", "Leader"),
        Role::Observing => text!("observing", "Observer"),
    }
}

pub(crate) fn phase(phase: Phase) -> Text {
    match phase {
        Phase::Election => text!("election", "选举"),
        Phase::Discovery => text!("discovery", "发现"),
        Phase::Synchronization => text!("synchronisation", "同步"),
        Phase::Broadcast => text!("broadcast", "广播"),
    }
}
