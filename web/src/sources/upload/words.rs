//! The messages about dropped files that are not read. Each says what to do next.

use std::collections::BTreeMap;

use zablab_view::Text;

use super::picked::ENTRIES_MAX;

/// How many paths a message names. The others are only counted.
const NAMED: usize = 3;

/// Why something was not read, although it may hold a server's data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Skipped {
    Unreadable,
    TooMany,
    Twice,
    Unsupported,
    Nested,
    Link,
    Outside,
    AfterEnd,
}

/// For each reason to skip a file, the first few skipped paths and a count of the rest.
#[derive(Default)]
pub(crate) struct Skips(BTreeMap<Skipped, (Vec<String>, usize)>);

impl Skips {
    pub(super) fn add(&mut self, why: Skipped, path: &str) {
        let (paths, more) = self.0.entry(why).or_default();
        if paths.iter().any(|known| known == path) {
            return;
        }
        match paths.len() < NAMED {
            true => paths.push(path.to_owned()),
            false => *more += 1,
        }
    }

    pub(crate) fn notes(&self) -> Vec<Text> {
        let note = |(why, (paths, more)): (&Skipped, &(Vec<String>, usize))| match more {
            0 => why.note(&paths.join(", ")),
            _ => why.note(&format!("{} +{more}", paths.join(", "))),
        };
        self.0.iter().map(note).collect()
    }
}

impl Skipped {
    fn note(self, names: &str) -> Text {
        match self {
            Self::Unreadable => text!(
                "The browser cannot read {names}. Check the permissions and drop it again.",
                "浏览器无法读取 {names}。请检查权限后重新拖入。"; names
            ),
            Self::TooMany => text!(
                "Not read, because there are more than {max} files: {names}. Drop only the data directories.",
                "文件超过 {max} 个，以下内容未读取：{names}。请只拖入数据目录。"; names, max = ENTRIES_MAX
            ),
            Self::Twice => text!(
                "Read only once, although the name came twice: {names}. Put each server's files in a directory of their own.",
                "同名文件只读取了第一个：{names}。请把每台服务器的文件放在各自的目录里。"; names
            ),
            Self::Unsupported => text!(
                "Not read, because the page opens only tar, tar.gz and zip: {names}. Unpack it and drop the directory.",
                "页面只能打开 tar、tar.gz 和 zip，以下文件未读取：{names}。请先解压，再拖入目录。"; names
            ),
            Self::Nested => text!(
                "Archives inside an archive are not read: {names}. Unpack the outer one and drop its contents.",
                "压缩包里的压缩包未读取：{names}。请先解开外层，再拖入其中的内容。"; names
            ),
            Self::Link => text!(
                "Links and special files are not read: {names}. If they stand for a server's data, pack it again with \
                 tar -h or with zip without -y.",
                "链接和特殊文件未读取：{names}。如果它们指向服务器的数据，请用 tar -h 或不带 -y 的 zip 重新打包。"; names
            ),
            Self::Outside => text!(
                "Paths with “..” are not read: {names}. Pack the directory again from its parent.",
                "含“..”的路径未读取：{names}。请在上一级目录重新打包。"; names
            ),
            Self::AfterEnd => text!(
                "The bytes after the end of the archive are not read: {names}. If several archives were joined, drop \
                 them as separate files.",
                "归档结束之后的内容未读取：{names}。如果它由多个归档拼接而成，请拖入拼接前的各个文件。"; names
            ),
        }
    }
}

pub(super) fn no_zip_list() -> Text {
    text!(
        "the list of files at the end of the zip is missing, damaged or too long. Copy the zip again, or unpack it and \
         drop the directory",
        "zip 末尾的文件列表缺失、损坏或过长。请重新复制，或先解压再拖入目录"
    )
}

pub(super) fn encrypted(path: &str) -> Text {
    text!(
        "{path} needs a password. Unpack the zip and drop the directory",
        "{path} 已加密。请先解压，再拖入目录"; path
    )
}

pub(super) fn unknown_method(path: &str) -> Text {
    text!(
        "{path} is packed with another method than deflate. Unpack the zip and drop the directory",
        "{path} 的压缩方式不是 deflate。请先解压，再拖入目录"; path
    )
}

pub(super) fn damaged(path: &str) -> Text {
    text!(
        "{path} is damaged in the zip. Copy or pack it again",
        "其中的 {path} 已损坏。请重新复制或打包"; path
    )
}
