//! The arguments of one line. The parser consumes them one by one, and any that are left over are an error.

use std::collections::VecDeque;

use super::super::error::{Phrase, Position, Problem, ScriptError};
use super::super::token::{Token, TokenKind, TokenValue};
use zablab_store::base::Text;

/// The unconsumed arguments of a line: positional ones in order, and `key=value` pairs.
pub struct Args {
    line: u32,
    end: u32,
    positional: VecDeque<Piece>,
    pairs: Vec<(String, TokenValue, u32, u32)>,
    asked: Vec<&'static str>,
}

/// A piece of text with its position.
#[derive(Clone, Debug)]
pub struct Piece {
    pub at: Position,
    pub text: String,
    /// Whether the text was written in quotes.
    pub quoted: bool,
}

impl Piece {
    /// An error at this piece: `what` was expected here.
    pub(crate) fn expected(&self, what: impl Into<Text>) -> ScriptError {
        ScriptError::new(self.at, Problem::expected(what, Some(&self.text)))
    }

    /// An error at this piece: one of `words` was expected here.
    pub(crate) fn expected_word<'a>(
        &self,
        what: impl Into<Text>,
        words: impl IntoIterator<Item = &'a str>,
    ) -> ScriptError {
        let problem = Problem::expected_word(what, Some(&self.text), words);
        ScriptError::new(self.at, problem)
    }

    /// An error at this piece: the value is not within its bounds.
    pub(crate) fn out_of_bounds(
        &self,
        what: impl Into<Text>,
        lo: impl ToString,
        hi: impl ToString,
    ) -> ScriptError {
        let bounds = Box::new([lo.to_string(), hi.to_string()]);
        let found = self.text.clone();
        let what = what.into();
        ScriptError::new(
            self.at,
            Problem::OutOfBounds {
                what,
                bounds,
                found,
            },
        )
    }

    /// The substring `text` of this piece, which starts `offset` characters into it.
    pub fn part(&self, offset: usize, text: &str) -> Self {
        let mut at = self.at;
        at.column += offset as u32;
        Self {
            at,
            text: text.to_owned(),
            quoted: false,
        }
    }

    /// Splits the piece at `separator`. Each part keeps its position in the script.
    pub fn split(&self, separator: char) -> Vec<Self> {
        let mut offset = 0;
        let mut parts = Vec::new();
        for text in self.text.split(separator) {
            parts.push(self.part(offset, text));
            offset += text.chars().count() + 1;
        }
        parts
    }
}

impl Args {
    /// Collects a line's arguments, which are its tokens after the first `skip`. `end` is the column at which the line ends.
    pub fn new(line: u32, tokens: Vec<Token>, skip: usize, end: u32) -> Result<Self, ScriptError> {
        let mut args = Self {
            line,
            end,
            positional: VecDeque::new(),
            pairs: Vec::new(),
            asked: Vec::new(),
        };
        for token in tokens.into_iter().skip(skip) {
            let at = args.position(token.column);
            let (text, quoted) = match token.kind {
                TokenKind::Word(text) => (text, false),
                TokenKind::Text(text) => (text, true),
                TokenKind::Pair { key, value, column } => {
                    args.add_pair(key, value, token.column, column)?;
                    continue;
                }
            };
            args.positional.push_back(Piece { at, text, quoted });
        }
        Ok(args)
    }

    fn add_pair(
        &mut self,
        key: String,
        value: TokenValue,
        at: u32,
        column: u32,
    ) -> Result<(), ScriptError> {
        if self.pairs.iter().any(|(k, ..)| *k == key) {
            let problem = Problem::Misplaced(text!(
                "the same key stands twice on this line",
                "这一行中同一个键出现了两次"
            ));
            return Err(ScriptError::new(self.position(at), problem));
        }
        self.pairs.push((key, value, at, column));
        Ok(())
    }

    const fn position(&self, column: u32) -> Position {
        Position {
            line: self.line,
            column,
        }
    }

    /// An error at the end of the line: `what` is missing.
    pub(crate) fn missing(&self, what: impl Into<Text>) -> ScriptError {
        ScriptError::new(self.position(self.end), Problem::expected(what, None))
    }

    /// Consumes the next positional argument, quoted or not. If there is none, the error says that `what` was expected.
    pub fn next(&mut self, what: Phrase) -> Result<Piece, ScriptError> {
        self.next_if_any().ok_or_else(|| self.missing(what))
    }

    /// The positional argument after the next `skip`, without consuming any.
    pub(crate) fn peek(&self, skip: usize) -> Option<&Piece> {
        self.positional.get(skip)
    }

    /// The next positional argument, if there is one.
    pub(crate) fn next_if_any(&mut self) -> Option<Piece> {
        self.positional.pop_front()
    }

    /// Consumes the next positional argument, which must be an unquoted word.
    pub(crate) fn word(&mut self, what: Phrase) -> Result<Piece, ScriptError> {
        let piece = self.next(what)?;
        if piece.quoted {
            return Err(piece.expected(
                text!("{what}, without quotes", "{what}（不加引号）"; what = Text::from(what)),
            ));
        }
        Ok(piece)
    }

    /// The next positional argument as a keyword, in lower case.
    pub(crate) fn keyword(&mut self, what: Phrase) -> Result<Piece, ScriptError> {
        let mut piece = self.word(what)?;
        piece.text.make_ascii_lowercase();
        Ok(piece)
    }

    /// Takes the next positional argument if it is this bare word.
    pub fn take(&mut self, word: &str) -> bool {
        self.next_word_if(|w| w.eq_ignore_ascii_case(word))
            .is_some()
    }

    /// Consumes the next positional argument if it is a bare word that satisfies `accept`.
    pub(crate) fn next_word_if(&mut self, accept: impl Fn(&str) -> bool) -> Option<Piece> {
        let piece = self.positional.front()?;
        let liked = !piece.quoted && accept(&piece.text);
        if liked { self.next_if_any() } else { None }
    }

    /// True when the next positional argument is data: quoted, or `hex:`.
    pub(crate) fn data_is_next(&self) -> bool {
        let next = self.positional.front();
        next.is_some_and(|p| p.quoted || p.text.starts_with("hex:"))
    }

    /// Consumes the pair with this `key` and returns its value, if the line has one.
    pub(crate) fn option(&mut self, key: &'static str) -> Option<Piece> {
        self.asked.push(key);
        let i = self.pairs.iter().position(|(k, ..)| k == key)?;
        let (_, value, _, column) = self.pairs.remove(i);
        let at = self.position(column);
        Some(match value {
            TokenValue::Word(text) => Piece {
                at,
                text,
                quoted: false,
            },
            TokenValue::Text(text) => Piece {
                at,
                text,
                quoted: true,
            },
        })
    }

    /// Whether the line has `key=word`. It does not consume the pair.
    pub(crate) fn has_pair(&self, key: &str, word: &str) -> bool {
        let is_word = |it: &TokenValue| matches!(it, TokenValue::Word(it) | TokenValue::Text(it) if it.eq_ignore_ascii_case(word));
        self.pairs
            .iter()
            .any(|(it, value, ..)| it == key && is_word(value))
    }

    /// The value of `key`, which must be there.
    pub(crate) fn required(&mut self, key: &'static str) -> Result<Piece, ScriptError> {
        self.option(key)
            .ok_or_else(|| self.missing(Text::same(format!("{key}=..."))))
    }

    /// The keys that the parser has asked for.
    pub(super) fn into_asked(self) -> Vec<&'static str> {
        self.asked
    }

    /// Fails if any argument is left over.
    pub fn finish(mut self) -> Result<(), ScriptError> {
        if let Some((key, _, at, _)) = self.pairs.first() {
            let asked = &self.asked;
            let what = match asked.as_slice() {
                [] => text!("no key=value here", "此处没有 key=value"),
                keys => {
                    text!("one of the keys {keys}", "以下键之一：{keys}"; keys = keys.join(", "))
                }
            };
            let problem = Problem::expected_word(what, Some(key), asked.iter().copied());
            return Err(ScriptError::new(self.position(*at), problem));
        }
        match self.next_if_any() {
            Some(piece) => Err(piece.expected(sentence!("the end of the line", "行尾"))),
            None => Ok(()),
        }
    }
}
