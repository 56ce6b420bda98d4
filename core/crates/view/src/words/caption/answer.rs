//! Describes the body of a reply.

use super::{member_list, quoted};
use zablab_store::base::Text;
use zablab_store::model::{Acl, Members, ReplyBody, Request};

/// The maximum number of list items that a caption shows.
const NAMED: usize = 8;

/// Describes a reply's body in a few words, such as `"1", version 3`. Returns `None` if the body has nothing worth showing.
pub(super) fn text(asked: &Request, body: &ReplyBody) -> Option<Text> {
    Some(match body {
        ReplyBody::Data {
            data: Some(data), ..
        } if asked.is_reconfig() => member_list(&Members::parse(data)?.ensemble),
        // These bodies have nothing worth showing. For a create, the caption already names the created path.
        ReplyBody::Empty
        | ReplyBody::Stat(_)
        | ReplyBody::Session { .. }
        | ReplyBody::Created { .. } => return None,
        ReplyBody::Data { data, stat } => text!(
            "{data}, version {version}", "{data}，版本 {version}";
            data = data.as_deref().map_or_else(|| "null".to_owned(), quoted), version = stat.version
        ),
        ReplyBody::Children { names, .. } => list(names.iter()),
        ReplyBody::Acl { list: all, .. } => list(all.iter().map(Acl::to_string)),
        ReplyBody::Paths(paths) => list(paths.iter()),
        ReplyBody::Number(number) => Text::same(number.to_string()),
        ReplyBody::Identities(ids) => list(ids.iter().map(|(scheme, id)| format!("{scheme}:{id}"))),
        ReplyBody::Multi(results) => list(results.iter().map(|(code, _)| code.name())),
    })
}

fn list<T: ToString>(all: impl ExactSizeIterator<Item = T>) -> Text {
    let more = all.len().saturating_sub(NAMED);
    let named: Vec<String> = all.take(NAMED).map(|one| one.to_string()).collect();
    let named = named.join(", ");
    match more {
        0 => Text::same(format!("[{named}]")),
        more => text!("[{named}] and {more} more", "[{named}] 等，另有 {more} 个"; named, more),
    }
}
