//! Parses the facts about one znode and about the requests that a client has made.

use super::super::ast::{Fact, RequestFact, ZnodeFact};
use super::super::error::ScriptError;
use super::args::Args;
use super::fact::{on, outcome, path};
use super::{Scope, expected, value};

/// The verbs that the fact `request` can name.
const VERBS: [&str; 7] = ["create", "set", "delete", "get", "ls", "exists", "sync"];

/// `znode /lock/* owner=a version=0 children=0 data="x"`.
pub fn znode(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    Ok(Fact::Znode(Box::new(ZnodeFact {
        path: path(args)?,
        data: data(args)?,
        version: version(args)?,
        children: count(args, "children")?,
        owner: client(args, scope, "owner")?,
        on: on(args, scope)?,
    })))
}

/// `request a create /lock/* OK ephemeral sequential after=ls`.
pub fn request(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let what = sentence!(
        "create, set, delete, get, ls, exists or sync",
        "create、set、delete、get、ls、exists 或 sync"
    );
    let verb = |piece| value::choice(&piece, what, &VERBS.map(|it| (it, it)));
    let result = sentence!("a result, like OK", "结果，如 OK");
    let mut fact = RequestFact {
        client: scope.client(&args.word(expected::CLIENT)?)?,
        verb: verb(args.word(what)?)?,
        path: path(args)?,
        outcome: outcome(&args.word(result)?)?,
        ephemeral: false,
        sequential: false,
        data: data(args)?,
        version: version(args)?,
        first: client(args, scope, "first")?,
        after: args
            .option("after")
            .into_iter()
            .flat_map(|it| it.split(','))
            .map(verb)
            .collect::<Result<_, _>>()?,
    };
    while let Some(flag) = args.next_word_if(|it| matches!(it, "ephemeral" | "sequential")) {
        fact.ephemeral |= flag.text == "ephemeral";
        fact.sequential |= flag.text == "sequential";
    }
    Ok(Fact::Request(Box::new(fact)))
}

fn data(args: &mut Args) -> Result<Option<Vec<u8>>, ScriptError> {
    args.option("data").map(|it| value::data(&it)).transpose()
}

fn version(args: &mut Args) -> Result<Option<i32>, ScriptError> {
    let piece = args.option("version");
    piece.map(|it| value::version(&it)).transpose()
}

fn count(args: &mut Args, key: &'static str) -> Result<Option<u64>, ScriptError> {
    let number = |it| value::number(&it, expected::COUNT, 0, 1_000_000);
    args.option(key).map(number).transpose()
}

fn client(
    args: &mut Args,
    scope: &Scope,
    key: &'static str,
) -> Result<Option<String>, ScriptError> {
    args.option(key).map(|it| scope.client(&it)).transpose()
}
