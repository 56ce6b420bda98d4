//! Parses what a real program did, such as `outside c1 connect server=1` and `outside c1 get /a`.

use std::sync::Arc;

use super::super::ast::Action;
use super::super::error::{Phrase, ScriptError};
use super::super::{print, token, typed};
use super::args::Args;
use super::{Scope, client, expected, fresh_name, value};
use zablab_sim::protocol::framing::ConnectRequest;
use zablab_sim::world::Command;
use zablab_sim::world::outside::OutsideAction;
use zablab_store::base::{SessionId, Text};
use zablab_store::model::{Request, Zxid};

const ACTION: Phrase = sentence!(
    "connect, hang-up, ping, send, or a request of one line",
    "connect、hang-up、ping、send，或单行请求"
);

pub fn command(args: &mut Args, scope: &mut Scope) -> Result<Command, ScriptError> {
    let name = args.word(expected::CLIENT)?;
    if args.take("connect") {
        let client = fresh_name(&name, expected::NEW_CLIENT)?;
        let action = connect(args, scope)?;
        scope.clients.insert(client.clone());
        return Ok(Command::Outside { client, action });
    }
    let client = scope.client(&name)?;
    let action = if args.take("hang-up") {
        OutsideAction::HangUp
    } else if args.take("send") {
        OutsideAction::Encoded {
            op: int(args, "op")?,
            body: value::data(&args.next(sentence!("bytes like hex:00ff", "字节，如 hex:00ff"))?)?
                .into(),
        }
    } else {
        OutsideAction::Request(request(args)?)
    };
    Ok(Command::Outside { client, action })
}

fn connect(args: &mut Args, scope: &Scope) -> Result<OutsideAction, ScriptError> {
    let server = scope.server(&args.required("server")?)?;
    let session = SessionId(long(args, "session")?);
    let password = match args.option("password") {
        Some(piece) => value::data(&piece)?
            .try_into()
            .map_err(|_| piece.expected(sentence!("a password of 16 bytes", "16 字节的密码")))?,
        None => ConnectRequest::usual_password(session),
    };
    let request = ConnectRequest {
        last_zxid: Zxid(long(args, "seen")?),
        timeout_ms: int(args, "timeout")?,
        session,
        password,
        read_only: args.take("read-only"),
    };
    Ok(OutsideAction::Connect { server, request })
}

fn int(args: &mut Args, key: &'static str) -> Result<i32, ScriptError> {
    let piece = args.required(key)?;
    piece.text.parse().map_err(|_| {
        piece.expected(sentence!(
            "a whole number of 32 bits, without a unit",
            "不带单位的 32 位整数"
        ))
    })
}

/// Any 64 bits, or zero if the key is missing.
fn long(args: &mut Args, key: &'static str) -> Result<i64, ScriptError> {
    let bits = args
        .option(key)
        .map_or(Ok(0), |it| value::number(&it, Text::same(key), 0, u64::MAX));
    bits.map(u64::cast_signed)
}

fn request(args: &mut Args) -> Result<Arc<Request>, ScriptError> {
    if args.take("ping") {
        return Ok(Arc::new(Request::Ping));
    }
    let verb = args.peek(0).cloned().ok_or_else(|| args.missing(ACTION))?;
    if client::has_last_version(args) {
        return Err(args
            .required("version")?
            .expected(sentence!("a version number", "版本号")));
    }
    if !verb.text.starts_with("multi")
        && let Action::Perform(command) = client::action(String::new(), args)?
    {
        match &*command {
            Command::Invoke { request, .. } => return Ok(Arc::clone(request)),
            Command::Close { .. } => return Ok(Arc::new(Request::CloseSession)),
            _ => {}
        }
    }
    Err(verb.expected(ACTION))
}

/// Whether `wanted` is printed as one line of at most `length` bytes, from which exactly the same request is parsed.
pub(crate) fn is_printable(wanted: &Request, length: usize) -> bool {
    let line = print::request(wanted);
    let parsed = || {
        let mut args = Args::new(1, token::tokens(&line, 1)?, 0, 1)?;
        let found = request(&mut args)?;
        args.finish().map(|()| found)
    };
    line.len() <= length
        && !line.contains('\n')
        && typed::as_meant(&line) == line
        && parsed().is_ok_and(|it| *it == *wanted)
}
