//! Reads the part of a file that the reader has opened, field by field, with the parser that
//! recovery uses.

use std::ops::Range;

use super::focus::{PartOfFile, UpperBox};
use super::subject::Subject;
use crate::Lang;
use crate::panels::disk::meaning::{self, FieldContext, Tone};
use zablab_store::storage::{
    Anatomy, Content, Field, FileName, Name, PartKind, PartStatus, ReadFiles, Value,
};

pub(super) struct OpenedPart {
    pub(super) file: FileName,
    pub(super) at: Range<u64>,
    /// The longest form first.
    pub(super) titles: Vec<String>,
    pub(super) is_damaged: bool,
    pub(super) is_record: bool,
    pub(super) fields: Vec<ShownField>,
    /// The offset of the byte whose bits are offered.
    pub(super) byte: Option<u64>,
}

pub(super) struct ShownField {
    pub(super) name: &'static str,
    pub(super) at: Range<u64>,
    pub(super) meaning: String,
    pub(super) about: String,
    pub(super) is_wrong: bool,
    /// The fields with the lowest number are the last to be folded.
    pub(super) fold_order: u8,
}

impl Subject<'_> {
    pub(super) fn opened_part(&self, lang: Lang) -> Option<OpenedPart> {
        let UpperBox::Bytes(file, wanted) = self.upper() else {
            return None;
        };
        let mut anatomy = Anatomy::new(file.clone(), self.disk.files.content(&file)?.clone());
        let part = match &wanted {
            PartOfFile::At(offset) | PartOfFile::Byte(offset) => {
                anatomy.advance(offset.saturating_add(1));
                anatomy.part(anatomy.part_at(*offset)?)?
            }
            PartOfFile::Znode(path) => {
                anatomy.advance(u64::MAX);
                let is_it = |it: &Field| matches!(&it.value, Value::Text(own) if **own == **path);
                let mut parts = (0..anatomy.len()).filter_map(|it| anatomy.part(it));
                parts.find(|it| anatomy.dissect(it).0.iter().any(is_it))?
            }
        };
        let (parsed, status) = anatomy.dissect(&part);
        let context = FieldContext::new(&self.history.world, &part, &status);
        let shown = |field: &Field| ShownField {
            name: field_name(field.name, lang).unwrap_or(meaning::name(&context, field)),
            at: field.at.clone(),
            meaning: meaning::meaning(&context, field).get(lang).to_owned(),
            about: meaning::about(&context, field).get(lang).to_owned(),
            is_wrong: meaning::tone(&context, field) == Tone::Bad,
            fold_order: match field.name {
                Name::Checksum | Name::Length | Name::End | Name::Rest => 1,
                Name::Zxid | Name::Mzxid | Name::Path | Name::Data => 2,
                _ => 3,
            },
        };
        let mut fields = Vec::from_iter(parsed.iter().map(shown));
        if let (PartKind::Record(_), PartStatus::Torn(kept)) = (part.kind, &status) {
            split_torn_end(&mut fields, part.at.start + kept, lang);
        }
        let (word, about) = meaning::title(&part, &parsed);
        let is_record = !matches!(part.kind, PartKind::Header | PartKind::Zeros);
        let zxid = self.opened_zxid(&file, part.at.start).filter(|_| is_record);
        let zxid = zxid.map(|it| self.shot.outline.zxids().of(it));
        let name = zxid.map_or_else(
            || match part.kind {
                PartKind::Text => file.to_string(),
                _ => format!("{} {about}", word.get(lang)).trim_end().to_owned(),
            },
            |it| say!(lang, "Record {it}", "记录 {it}"; it),
        );
        let (len, offset, verdict) = (
            part.at.end - part.at.start,
            part.at.start,
            meaning::verdict(&status),
        );
        let mut titles = vec![
            say!(
                lang,
                "{name}: {len} bytes at offset {offset} of {file}",
                "{name}：共 {len} 字节，位于 {file} 的偏移量 {offset} 处";
                name, len, offset, file
            ),
            say!(lang, "{name}: {len} bytes", "{name}：{len} 字节"; name, len),
            name,
        ];
        if matches!(status, PartStatus::Torn(_) | PartStatus::Short) {
            titles.insert(
                0,
                say!(
                    lang,
                    "{it}, {verdict}",
                    "{it}，{verdict}";
                    it = titles[1], verdict = verdict.get(lang)
                ),
            );
        }
        Some(OpenedPart {
            file,
            at: part.at,
            titles,
            is_damaged: status != PartStatus::Whole,
            is_record,
            fields,
            byte: if let PartOfFile::Byte(it) = wanted {
                Some(it)
            } else {
                None
            },
        })
    }

    /// The parts before and after one. They continue in the neighbouring files, so that every byte
    /// of the disk can be reached.
    pub(super) fn neighbours(&self, part: &OpenedPart) -> [Option<UpperBox>; 2] {
        let files = &self.disk.files;
        let len = |name: &FileName| files.content(name).map_or(0, Content::len);
        let mut names = files.names();
        names.retain(|it| len(it) > 0);
        let previous = match part.at.start.checked_sub(1) {
            Some(offset) => Some((&part.file, offset)),
            None => (names.iter().rfind(|it| **it < part.file)).map(|it| (it, len(it) - 1)),
        };
        let next = match part.at.end < len(&part.file) {
            true => Some((&part.file, part.at.end)),
            false => names.iter().find(|it| **it > part.file).map(|it| (it, 0)),
        };
        let opened = |(file, at): (&FileName, _)| UpperBox::Bytes(file.clone(), PartOfFile::At(at));
        [previous.map(opened), next.map(opened)]
    }

    /// The zxid of the record that has the byte at this offset, as the tape names it.
    pub(super) fn opened_zxid(
        &self,
        file: &FileName,
        offset: u64,
    ) -> Option<zablab_store::model::Zxid> {
        let mut runs = self.disk.runs().filter(|(name, _)| *name == file);
        let (run, from) = runs
            .by_ref()
            .rev()
            .find_map(|(_, it)| Some((it.clone(), it.zxid_before(offset)?)))?;
        let earlier = self
            .disk
            .records((file, run), from)
            .take_while(|it| it.0 <= offset);
        Some(earlier.last().map_or(from, |it| it.1.zxid()))
    }
}

/// The parser leaves the end of a torn record unnamed. It has what was written of the last field,
/// then zeros, and no end mark.
fn split_torn_end(fields: &mut Vec<ShownField>, written: u64, lang: Lang) {
    let Some(Range { start, end }) = fields.pop().map(|it| it.at) else {
        return;
    };
    let parts = [
        (lang.pick("cut off", "断在这里"), start..written, "", false),
        (
            lang.pick("zeros", "零"),
            written.max(start)..end - 1,
            lang.pick("never written", "从未写入"),
            false,
        ),
        (
            field_name(Name::End, lang).unwrap_or_default(),
            end - 1..end,
            lang.pick("should be 42", "应为 42"),
            true,
        ),
    ];
    let field = |(name, at, meaning, is_wrong): (_, Range<u64>, &str, _)| {
        let meaning = meaning.to_owned();
        (!at.is_empty()).then_some(ShownField {
            name,
            at,
            meaning,
            about: String::new(),
            is_wrong,
            fold_order: 1,
        })
    };
    fields.extend(parts.into_iter().filter_map(field));
}

/// The fields that only some kinds of record have keep ZooKeeper's names.
const fn field_name(name: Name, lang: Lang) -> Option<&'static str> {
    Some(match name {
        Name::Checksum => lang.pick("checksum", "校验和"),
        Name::Length => lang.pick("length", "长度"),
        Name::Session => lang.pick("session", "会话"),
        Name::Cxid => lang.pick("request", "请求序号"),
        Name::Time => lang.pick("time", "时间"),
        Name::Type => lang.pick("type", "类型"),
        Name::Path => lang.pick("path", "路径"),
        Name::Data => lang.pick("data", "数据"),
        Name::Version => lang.pick("version", "版本号"),
        Name::Digest => lang.pick("digest", "数据摘要"),
        Name::End => lang.pick("end mark", "结束标记"),
        _ => return None,
    })
}
