//! Lists the records of a transaction log, and goes on past a damaged one where it can.

use std::collections::BTreeSet;

use zablab_core::model::Zxid;
use zablab_core::storage::{Content, Found, LogFile, Stop, Why};
use zablab_core::view::{findings, text};

use super::InspectFilter;
use super::input::Input;
use super::printer::{Line, Printer, Verdict};
use crate::backup::contents::offset_in_log;
use crate::output::CliError;
use crate::output::values::ZnodeValue;

/// `seen` has the zxids and checksums of the records that were printed from a vault.
pub fn print(
    input: &Input,
    filter: &InspectFilter<'_>,
    seen: &mut BTreeSet<(Zxid, u32)>,
    printer: &mut Printer,
) -> Result<Verdict, CliError> {
    let content = input.content()?;
    let from = offset_in_log(&input.path);
    let opened = match from {
        0 => LogFile::open(input.name.clone(), content),
        _ => Ok(LogFile::resume(
            input.name.clone(),
            moved(&content, from),
            from,
        )),
    };
    let mut log = match opened {
        Ok(log) => log,
        Err(corrupt) => {
            return Ok(Verdict {
                text: corrupt.to_string(),
                is_whole: false,
            });
        }
    };
    let len = log.data_end();
    let (mut records, mut damaged) = (0_u64, 0_u64);
    let mut is_whole = false;
    let end = loop {
        let offset = log.offset();
        printer.progress(offset, len);
        let (why, may_go_on) = match log.next_record() {
            Ok(Ok(found)) => {
                records += 1;
                if filter.takes_record(&found)
                    && (!input.is_of_vault || seen.insert((found.record.zxid(), found.checksum)))
                {
                    printer.line(&record(&found, filter))?;
                }
                continue;
            }
            Ok(Err(why)) => {
                let hides = log.hidden_record(why);
                is_whole = why.is_ordinary() && damaged == 0;
                let file = input.name.clone();
                let stop = Stop {
                    file,
                    offset,
                    why,
                    hides,
                };
                (
                    findings::stop_phrase(&stop).english(text::Notation::Hex),
                    hides.is_some(),
                )
            }
            Err(corrupt) => (
                corrupt.to_string(),
                matches!(corrupt.why, Why::Checksum { .. }),
            ),
        };
        // A real server stops reading at the damage, but the records after it are still worth showing, so try to skip the
        // damaged one.
        if !may_go_on || !matches!(log.pass(), Ok(Ok(_))) {
            break why;
        }
        damaged += 1;
        printer.line(&Line {
            offset: Some(offset),
            text: format!("DAMAGED: a server stops here: {why}"),
            ..Line::default()
        })?;
    };
    let damaged = match damaged {
        0 => String::new(),
        damaged => format!("{damaged} damaged; "),
    };
    let text = format!("{records} records; {damaged}{end}");
    Ok(Verdict { text, is_whole })
}

/// Puts the bytes of an increment where they were in the server's log, so that offsets agree.
fn moved(part: &Content, to: u64) -> Content {
    let mut log = Content::default();
    log.write(to, &part.read(0..part.len()));
    log
}

fn record(found: &Found, filter: &InspectFilter<'_>) -> Line {
    let mut values = ZnodeValue::in_txn(&found.record.txn.body);
    values.retain(|value| filter.takes_path(value.path()));
    Line {
        values,
        offset: Some(found.offset),
        zxid: Some(format!("{:#x}", found.record.zxid().0)),
        checksum: Some(format!("{:08x}", found.checksum)),
        text: text::record(&found.record),
    }
}
