//! Parses the commands and conditions about recipes, which are client programs such as a lock: `a recipe lock /lock hold=5s`.

use super::super::ast::Fact;
use super::super::error::{Phrase, ScriptError};
use super::args::Args;
use super::expected;
use super::{Scope, value};
use zablab_sim::world::command::Command;
use zablab_sim::world::recipe::{Recipe, RecipeState};

/// The maximum number of items that a queue recipe puts or takes.
const ITEMS_MAX: u64 = 1_000;
/// The highest rate of a writer. On three servers, it uses up the steps of a run in a few seconds.
const PER_SECOND_MAX: u64 = 10_000;

/// Parses the command that starts a client's recipe: what follows `recipe` in `a recipe lock /lock hold=5s`.
pub fn begin(client: String, args: &mut Args) -> Result<Command, ScriptError> {
    let what = sentence!("the name of a recipe", "典型用法名（recipe）");
    let name = args.keyword(what)?;
    let words = Recipe::WORDS.into_iter().chain(["write"]);
    if !words.clone().any(|it| it == name.text) {
        return Err(name.expected_word(what, words));
    }
    let path = value::path(args.next(expected::PATH)?)?;
    let recipe = match name.text.as_str() {
        "lock" => Recipe::Lock { hold: hold(args)? },
        "queue" => queue(args)?,
        "config" => Recipe::Config,
        "election" => Recipe::Election,
        "barrier" => Recipe::Barrier {
            size: number(
                args,
                "size",
                sentence!("the number of clients", "客户端数量"),
                64,
            )?
            .ok_or_else(|| args.missing(sentence!("size=...", "size=…（客户端数量）")))?,
            hold: hold(args)?,
        },
        "write" => {
            let what = sentence!("the first value", "起始值");
            let from = args
                .option("from")
                .map(|it| value::number(&it, what, 0, u32::MAX.into()));
            let rate = sentence!("writes per second", "每秒写入次数");
            Recipe::Write {
                from: from.transpose()?.unwrap_or(1) as u32,
                per_second: number(args, "per-second", rate, PER_SECOND_MAX)?,
            }
        }
        _ => Recipe::Group,
    };
    Ok(Command::Recipe {
        client,
        recipe,
        path,
    })
}

/// Parses `produce=3`, `consume=3`, or `consume`, which has no limit.
fn queue(args: &mut Args) -> Result<Recipe, ScriptError> {
    if let Some(items) = number(args, "produce", ITEMS, ITEMS_MAX)? {
        return Ok(Recipe::Produce { items });
    }
    let items = number(args, "consume", ITEMS, ITEMS_MAX)?;
    match items.is_some() || args.take("consume") {
        true => Ok(Recipe::Consume { items }),
        false => Err(args.missing(sentence!(
            "produce=3, consume or consume=3",
            "produce=3、consume 或 consume=3"
        ))),
    }
}

const ITEMS: Phrase = sentence!("the number of items", "元素数量");

fn hold(args: &mut Args) -> Result<Option<zablab_store::base::Duration>, ScriptError> {
    let found = args.option("hold");
    found.map(|p| value::positive_duration(&p)).transpose()
}

fn number(
    args: &mut Args,
    key: &'static str,
    what: Phrase,
    most: u64,
) -> Result<Option<u32>, ScriptError> {
    let found = args.option(key);
    let n = found
        .map(|p| value::number(&p, what, 1, most))
        .transpose()?;
    Ok(n.map(|n| n as u32))
}

/// Parses a condition on the state of a client's recipe: what follows `recipe` in `recipe a holding count=2 data="x"`.
pub fn standing(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let client = scope.client(&args.word(expected::CLIENT)?)?;
    let what = sentence!("a state, like holding", "状态，如 holding");
    let words = RecipeState::ALL.map(|state| (state.word(), state));
    let state = args.next_if_any();
    let state = state.map(|p| value::choice(&p, what, &words)).transpose()?;
    let count = count(args, "count")?;
    let data = args.option("data").map(|p| value::data(&p)).transpose()?;
    if state.is_none() && count.is_none() && data.is_none() {
        return Err(args.missing(what));
    }
    Ok(Fact::Recipe {
        client,
        state,
        count,
        data,
    })
}

/// Parses a condition on the external store (a service outside ZooKeeper that lock holders write to): what follows `store` in
/// `store accepted=3 refused=1 by=a` or `store in-order yes`.
pub fn store(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    if args.take("in-order") {
        let yes = value::yes_no(&args.word(expected::YES_NO)?)?;
        return Ok(Fact::StoreInOrder(yes));
    }
    let by = args.option("by").map(|p| scope.client(&p)).transpose()?;
    let (accepted, refused) = (count(args, "accepted")?, count(args, "refused")?);
    if accepted.is_none() && refused.is_none() {
        return Err(args.missing(sentence!(
            "in-order, accepted=... or refused=...",
            "in-order、accepted=… 或 refused=…"
        )));
    }
    Ok(Fact::Store {
        by,
        accepted,
        refused,
    })
}

fn count(args: &mut Args, key: &'static str) -> Result<Option<u64>, ScriptError> {
    let found = args.option(key);
    found
        .map(|p| value::number(&p, expected::COUNT, 0, 1_000_000))
        .transpose()
}
