//! How the setting `picture` names the topic of a move, as in `replay e1·4` or `refusal S1`.

use zablab_view::moves::{MoveEvent, MoveTopic};

use super::settings::letters;
use crate::base::anchor::written_zxid;

/// Whether the setting's first word is an event of the move, and each further word is one of its
/// writes, servers or names.
pub(crate) fn names(setting: &str, topic: &MoveTopic) -> bool {
    let setting = setting.to_ascii_lowercase().replace("catch up", "catch-up");
    let mut words = setting
        .split(|it: char| it.is_whitespace() || ",，、`“”()（）".contains(it))
        .filter(|it| !it.is_empty());
    let event = letters(words.next().unwrap_or_default());
    let has = |word: &str| {
        let mut servers = topic.servers.iter().map(ToString::to_string);
        let write = written_zxid(word).zip(topic.zxids);
        topic.has_name(word)
            || servers.any(|it| it.eq_ignore_ascii_case(word))
            || write.is_some_and(|(zxid, (first, last))| (first..=last).contains(&zxid))
    };
    topic.events.iter().any(|it| letters(word(*it)) == event) && words.all(has)
}

/// A setting that names this topic, to show to an author.
pub(crate) fn spelled(topic: &MoveTopic) -> Option<String> {
    let mut words = vec![word(*topic.events.first()?).to_owned()];
    words.extend(topic.servers.first().map(ToString::to_string));
    words.extend(topic.zxids.map(|(_, last)| last.on_page().to_string()));
    let name = topic.names.first().filter(|it| letters(it) != words[0]);
    words.extend(name.cloned());
    Some(words.join(" "))
}

const fn word(event: MoveEvent) -> &'static str {
    match event {
        MoveEvent::Request => "request",
        MoveEvent::Reply => "reply",
        MoveEvent::Session => "session",
        MoveEvent::Expiry => "expiry",
        MoveEvent::Notification => "notification",
        MoveEvent::Refusal => "refusal",
        MoveEvent::Proposal => "proposal",
        MoveEvent::Fsync => "fsync",
        MoveEvent::Ack => "ack",
        MoveEvent::Commit => "commit",
        MoveEvent::Election => "election",
        MoveEvent::Vote => "vote",
        MoveEvent::Discovery => "discovery",
        MoveEvent::CatchUp => "catch-up",
        MoveEvent::Reconfig => "reconfig",
        MoveEvent::Crash => "crash",
        MoveEvent::Pause => "pause",
        MoveEvent::Start => "start",
        MoveEvent::Load => "load",
        MoveEvent::Replay => "replay",
        MoveEvent::Snapshot => "snapshot",
        MoveEvent::Disk => "disk",
        MoveEvent::Network => "network",
        MoveEvent::Backup => "backup",
        MoveEvent::Copy => "copy",
        MoveEvent::Trial => "trial",
        MoveEvent::Restore => "restore",
        MoveEvent::Wait => "wait",
    }
}
