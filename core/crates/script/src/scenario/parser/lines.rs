//! Splits a script into lines of tokens, and expands every `repeat`.

use super::super::error::{Position, Problem, ScriptError};
use super::super::token::{self, Token, TokenKind, TokenValue};
use super::args::Args;
use super::{COMMANDS_MAX, value};

/// The maximum total size of the copies that `repeat` makes. It also bounds the work for nested repeats.
const REPEATED_BYTES_MAX: usize = 1024 * 1024;
/// The placeholder that is replaced by the iteration number inside a `repeat`.
const ROUND: &str = "$i";

/// The tokens of a line and where it ends.
#[derive(Clone)]
pub(super) struct TokenLine {
    pub(super) line: u32,
    pub(super) end: u32,
    pub(super) tokens: Vec<Token>,
    /// The iteration of the innermost `repeat` around this line, counting from 1.
    pub(super) round: Option<u64>,
}

impl TokenLine {
    /// Returns the line's arguments, which are its tokens after the first `skip`.
    pub(super) fn args(mut self, skip: usize) -> Result<Args, ScriptError> {
        self.fill_in_round();
        Args::new(self.line, self.tokens, skip, self.end)
    }

    pub(super) fn fill_in_round(&mut self) {
        let Some(round) = self.round else {
            return;
        };
        for token in &mut self.tokens {
            let (TokenKind::Word(text)
            | TokenKind::Text(text)
            | TokenKind::Pair {
                value: TokenValue::Word(text) | TokenValue::Text(text),
                ..
            }) = &mut token.kind;
            *text = text.replace(ROUND, &round.to_string());
        }
    }

    /// The token at this index, if it is a bare word.
    pub(super) fn word(&self, at: usize) -> Option<&str> {
        match &self.tokens.get(at)?.kind {
            TokenKind::Word(word) => Some(word),
            _ => None,
        }
    }

    fn opens_block(&self) -> bool {
        self.word(self.tokens.len() - 1) == Some("{")
    }
}

pub(super) struct ScriptLines<'a> {
    text: std::iter::Enumerate<std::str::Lines<'a>>,
    /// A stack of the lines that a `repeat` has produced. They are returned before any more of `text` is read.
    repeated: Vec<TokenLine>,
    repeated_bytes: usize,
}

impl<'a> ScriptLines<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self {
            text: text.lines().enumerate(),
            repeated: Vec::new(),
            repeated_bytes: 0,
        }
    }

    /// The next line that is not empty.
    pub(super) fn next(&mut self) -> Result<Option<TokenLine>, ScriptError> {
        if let Some(copy) = self.repeated.pop() {
            return Ok(Some(copy));
        }
        for (i, text) in self.text.by_ref() {
            let line = i as u32 + 1;
            let tokens = token::tokens(text, line)?;
            if !tokens.is_empty() {
                let end = text.trim_end().chars().count() as u32 + 1;
                return Ok(Some(TokenLine {
                    line,
                    end,
                    tokens,
                    round: None,
                }));
            }
        }
        Ok(None)
    }

    /// Expands `repeat 3 {` with its block, or `repeat 3` with a command on the same line. The copies become the next
    /// lines.
    pub(super) fn repeat(&mut self, mut head: TokenLine) -> Result<(), ScriptError> {
        let at = Position {
            line: head.line,
            column: head.tokens[0].column,
        };
        let rest = TokenLine {
            tokens: head.tokens.split_off(head.tokens.len().min(2)),
            ..head.clone()
        };
        let mut args = head.args(1)?;
        let what = sentence!("the number of rounds", "重复次数");
        let rounds = value::number(&args.word(what)?, what, 1, COMMANDS_MAX as u64)?;
        let body = match rest.tokens.len() {
            1 if rest.opens_block() => self.block(&args)?,
            0 => Vec::new(),
            _ if rest.opens_block() || rest.word(0) == Some("{") => {
                return Err(ScriptError::new(
                    at,
                    Problem::Misplaced(text!(
                        "write repeat {rounds} {open} on a line of its own, and the commands below it",
                        "请把 repeat {rounds} {open} 单独写一行，命令写在下面"; rounds, open = "{"
                    )),
                ));
            }
            _ => vec![rest],
        };
        if body.is_empty() {
            return Err(args.missing(sentence!("a command to repeat", "要重复的命令")));
        }
        let bytes: usize = body.iter().map(|it| it.end as usize).sum();
        self.repeated_bytes += bytes * rounds as usize;
        if self.repeated_bytes > REPEATED_BYTES_MAX {
            let what = text!(
                "bytes in the copies that repeat makes",
                "字节（repeat 展开后的长度）"
            );
            let max = REPEATED_BYTES_MAX as u64;
            return Err(ScriptError::new(at, Problem::Limit { what, max }));
        }
        for round in (1..=rounds).rev().map(Some) {
            let copies = body.iter().rev().map(|it| TokenLine {
                round,
                ..it.clone()
            });
            self.repeated.extend(copies);
        }
        Ok(())
    }

    /// The lines up to the `}` that ends the block, which may hold further blocks.
    fn block(&mut self, head: &Args) -> Result<Vec<TokenLine>, ScriptError> {
        let (mut body, mut depth) = (Vec::new(), 0_usize);
        while let Some(source) = self.next()? {
            match (source.word(0) == Some("}"), depth) {
                (true, 0) => return source.args(1)?.finish().map(|()| body),
                (true, _) => depth -= 1,
                (false, _) => depth += usize::from(source.opens_block()),
            }
            body.push(source);
        }
        Err(head.missing(sentence!(
            "a line with } that ends this repeat",
            "以 } 结束此 repeat 的一行"
        )))
    }
}
