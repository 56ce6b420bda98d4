//! Prints what `inspect` finds as text or JSON, line by line, so that the output is never held in memory.

use std::io::{self, IsTerminal};

use serde::Serialize;

use crate::output::progress::ReadProgress;
use crate::output::values::ZnodeValue;
use crate::output::{CliError, Stdout};

/// One record, session or znode.
#[derive(Default, Serialize)]
pub struct Line {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub offset: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zxid: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub checksum: Option<String>,
    pub text: String,
    /// The complete znode values. `text` shows only the beginning of a long value.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<ZnodeValue>,
}

/// How a file ends.
pub struct Verdict {
    pub text: String,
    /// True if the file is neither damaged nor ends inside a record.
    pub is_whole: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Format {
    Text,
    TextWithWholeValues,
    /// `{"files": [{"file", "kind", "lines": […], "verdict", "whole"}, …]}`
    Json,
}

pub struct Printer {
    out: Stdout,
    format: Format,
    /// True if the lines go to a terminal, where they would run into the progress bar.
    is_terminal: bool,
    progress: ReadProgress,
    /// True while the JSON array that is open has no element yet.
    is_first: bool,
    has_cut_value: bool,
    /// The heading of the current file, while it waits for a line to stand above.
    heading: Option<String>,
}

impl Printer {
    pub fn begin(format: Format) -> Result<Self, CliError> {
        let mut out = Stdout::lock();
        if format == Format::Json {
            out.text(r#"{"files":["#)?;
        }
        Ok(Self {
            out,
            format,
            is_terminal: io::stdout().is_terminal(),
            progress: ReadProgress::new(""),
            is_first: true,
            has_cut_value: false,
            heading: None,
        })
    }

    /// If `may_omit`, the text leaves the file out unless it has a line or is damaged.
    pub fn begin_file(&mut self, file: &str, kind: &str, may_omit: bool) -> Result<(), CliError> {
        self.progress.begin(file);
        if self.format != Format::Json {
            self.heading = Some(format!("== {file}\n"));
            if !may_omit {
                self.print_heading()?;
            }
            return self.out.flush();
        }
        self.separate()?;
        self.is_first = true;
        self.out.text(r#"{"file":"#)?;
        self.out.json(&file)?;
        self.out.text(&format!(r#","kind":"{kind}","lines":["#))
    }

    /// Reports how many bytes of the current file have been read.
    pub fn progress(&mut self, done: u64, all: u64) {
        self.progress.tell(done, all);
    }

    pub fn line(&mut self, line: &Line) -> Result<(), CliError> {
        if self.is_terminal {
            self.progress.hide();
        }
        if self.format == Format::Json {
            self.separate()?;
            return self.out.json(line);
        }
        self.print_heading()?;
        let offset = line.offset.map(|offset| offset.to_string());
        for column in [&offset, &line.zxid, &line.checksum].into_iter().flatten() {
            self.out.text(column)?;
            self.out.text(" ")?;
        }
        self.out.text(&line.text)?;
        self.out.text("\n")?;
        if self.format == Format::Text {
            self.has_cut_value = self.has_cut_value || line.text.contains('…');
            return Ok(());
        }
        let mut values = line.values.iter().filter_map(|it| it.below(&line.text));
        values.try_for_each(|value| self.out.text(&value))
    }

    pub fn end_file(&mut self, verdict: &Verdict) -> Result<(), CliError> {
        self.progress.hide();
        if self.format == Format::Json {
            self.is_first = false;
            self.out.text(r#"],"verdict":"#)?;
            self.out.json(&verdict.text)?;
            self.out
                .text(&format!(r#","whole":{}}}"#, verdict.is_whole))?;
        } else if self.heading.is_none() || !verdict.is_whole {
            self.print_heading()?;
            self.out.text(&format!("{}\n", verdict.text))?;
        }
        self.out.flush()
    }

    pub fn end(mut self) -> Result<(), CliError> {
        if self.format == Format::Json {
            self.out.text("]}\n")?;
        }
        self.out.flush()?;
        if self.has_cut_value {
            eprintln!("long values are cut: --whole-values or --path prints them whole");
        }
        Ok(())
    }

    fn print_heading(&mut self) -> Result<(), CliError> {
        self.heading.take().map_or(Ok(()), |it| self.out.text(&it))
    }

    fn separate(&mut self) -> Result<(), CliError> {
        let is_first = std::mem::take(&mut self.is_first);
        self.out.text(if is_first { "" } else { "," })
    }
}
