//! Assigns imported files to servers by their directories.
//!
//! For example, `s1/version-2/log.1` and `s1/myid` belong to the disk `s1`, and `a/b/snapshot.0` to the disk `a/b`. Files at the
//! top level, or in a top-level `version-2`, form a disk of their own. If there is a script such as `run.zab` among the files, it
//! is run with the disks.
//!
//! A directory that holds only logs is joined to its server by `storage::pairing`. Every file that is left out gets a note.

use super::servers::{self, ImportedFiles};
use super::{Purpose, Unread};
use zablab_script::scenario::ast::Action;
use zablab_script::scenario::parser::SCRIPT_FILE_BYTES;
use zablab_script::scenario::{decode_lossy, parse};
use zablab_store::base::{Mix, Order, Text};
use zablab_store::storage::judge::RestoreNote;
use zablab_store::storage::recovery::INITIALIZE;
use zablab_store::storage::{Content, MyId};

/// The limit on the total size of all files in bytes, not counting the zeros at the end of each file.
pub(super) const CONTENT_MAX: u64 = 64 << 20;
/// The limit on the total size of all files in bytes, including the zeros at the end of each file.
const APPARENT_MAX: u64 = 1 << 30;
/// The maximum number of files that are read.
const FILES_MAX: usize = 1_000;
/// The maximum number of characters in the name of a disk.
const NAME_MAX: usize = 80;
/// The maximum number of servers in an ensemble.
const DISKS_MAX: usize = 9;
/// The maximum number of file names that a note lists.
const LISTED: usize = 3;
/// The name of the disk for files that are in no directory.
const NAMELESS: &str = "dropped";

/// Why an import failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Refused {
    /// A limit was reached.
    Limit(Text),
    /// None of the files is a ZooKeeper data file. The string lists some of their names.
    Nothing(String),
    /// An archive cannot be read. The fields are its name and the reason.
    Archive(String, Text),
    /// A file could not be read.
    Unread(String, Unread),
}

/// Collects files as they arrive.
#[derive(Clone, Debug, Default)]
pub(super) struct Sorting {
    files: Vec<(String, Content)>,
    /// Whether the bytes of the current file are wanted.
    open: bool,
    apparent: u64,
    content: u64,
    left_out: Vec<String>,
    left_out_more: usize,
}

/// The imported files, grouped by server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct SortedFiles {
    /// The files of each server.
    pub(super) disks: Vec<ImportedFiles>,
    pub(super) goal: Purpose,
    pub(super) notes: Vec<Text>,
}

impl Refused {
    pub(super) fn text(&self) -> Text {
        match self {
            Self::Limit(text) => text.clone(),
            Self::Nothing(names) => text!(
                "No server files were found ({names}). Drop a version-2 \
                     directory, a .tar.gz of one, or files such as log.1 and snapshot.0.",
                "没有找到服务器的文件（{names}）。请拖入 version-2 目录、它的 .tar.gz，\
                     或 log.1、snapshot.0 这样的文件。";
                names
            ),
            Self::Archive(name, why) => {
                text!("{name} cannot be read: {why}.", "无法读取 {name}：{why}。"; name, why)
            }
            Self::Unread(name, Unread::Gzip) => text!(
                "{name} cannot be unpacked: it is not gzip, or it is cut off.",
                "无法解压 {name}：不是 gzip，或内容不完整。";
                name
            ),
            Self::Unread(name, Unread::File) => {
                text!("The browser cannot read {name}.", "浏览器无法读取 {name}。"; name)
            }
        }
    }

    fn too_large() -> Self {
        Self::Limit(text!(
            "Too large. Files may have 64 MiB of content, without the zeros at their ends, and \
             1 GiB of length in all. For more, use the command line: zablab recover.",
            "文件太大。内容最多 64 MiB（末尾的零不计），总长度最多 1 GiB。更大的目录请用命令行 \
             zablab recover。"
        ))
    }

    fn too_many() -> Self {
        Self::Limit(
            text!("At most {it} files of servers are read.", "最多读取 {it} 个服务器文件。"; it = FILES_MAX),
        )
    }
}

/// Whether an import keeps the file at this path: a file that a ZooKeeper server reads, the note
/// of a restore, or a script.
pub(super) fn belongs(path: &str) -> bool {
    let name = base(path);
    is_of_disk(name) || matches!(name, "myid" | "initialize" | RestoreNote::FILE) || is_script(path)
}

/// Whether the path names a script. The `._NAME` files in which macOS archives store file attributes are excluded.
fn is_script(path: &str) -> bool {
    path.ends_with(".zab") && !base(path).starts_with("._")
}

pub(super) fn is_of_disk(name: &str) -> bool {
    ["log.", "snapshot.", "acceptedEpoch", "currentEpoch"]
        .iter()
        .any(|prefix| name.starts_with(prefix))
}

fn base(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Removes empty and `.` components from a path. Returns `None` if it contains `..`.
fn clean(path: &str) -> Option<String> {
    let parts = path
        .split('/')
        .filter(|part| !part.is_empty() && *part != ".");
    let parts: Vec<&str> = parts.collect();
    (!parts.contains(&"..")).then(|| parts.join("/"))
}

/// The directory of the server that a file belongs to.
fn server_of(path: &str) -> &str {
    let dir = path.rsplit_once('/').map_or("", |(dir, _)| dir);
    match dir.rsplit_once('/') {
        Some((outer, "version-2")) => outer,
        None if dir == "version-2" => "",
        _ => dir,
    }
}

impl Sorting {
    pub(super) fn leave_out(&mut self, path: &str) {
        self.open = false;
        if self.left_out.len() < LISTED {
            self.left_out.push(base(path).to_owned());
        } else {
            self.left_out_more += 1;
        }
    }

    /// Starts a new file.
    pub(super) fn file(&mut self, path: &str, len: u64) -> Result<(), Refused> {
        if path.ends_with('/') {
            self.open = false;
            return Ok(());
        }
        let wanted = clean(path).filter(|path| belongs(path));
        let Some(path) = wanted else {
            self.leave_out(path);
            return Ok(());
        };
        self.apparent = self.apparent.saturating_add(len);
        if self.apparent > APPARENT_MAX {
            return Err(Refused::too_large());
        }
        if self.files.len() >= FILES_MAX {
            return Err(Refused::too_many());
        }
        let mut content = Content::default();
        content.set_len(len);
        self.files.push((path, content));
        self.open = true;
        Ok(())
    }

    /// Adds bytes to the current file.
    pub(super) fn bytes(&mut self, offset: u64, bytes: &[u8]) -> Result<(), Refused> {
        let Some((_, file)) = self.files.last_mut().filter(|_| self.open) else {
            return Ok(());
        };
        if offset.saturating_add(bytes.len() as u64) > APPARENT_MAX {
            return Err(Refused::too_large());
        }
        let before = file.data_end();
        file.write(offset, bytes);
        self.content += file.data_end().saturating_sub(before);
        if self.content > CONTENT_MAX {
            return Err(Refused::too_large());
        }
        Ok(())
    }

    /// Groups the files once all have arrived.
    pub(super) fn finish(mut self, goal: Purpose) -> Result<SortedFiles, Refused> {
        let mut notes = Vec::new();
        let (inside, goal) = match self.script(&mut notes).filter(|_| goal == Purpose::Show) {
            Some((dir, script)) => (dir, Purpose::Run(script)),
            None => (String::new(), goal),
        };
        let mut disks = self.directories(&mut notes);
        if goal == Purpose::Show {
            servers::join_logs(&mut disks, &mut notes);
        }
        for disk in &mut disks {
            disk.name = name_of(&disk.name, &inside);
        }
        let empty = servers::take_empty(&mut disks);
        if disks.is_empty() && goal == Purpose::Show {
            empty.iter().for_each(|name| self.leave_out(name));
            return Err(Refused::Nothing(self.names_left_out()));
        }
        if !empty.is_empty() {
            notes.push(text!(
                "Left out, because there is no snapshot and no log in them: {names}.",
                "没有快照和事务日志的目录已略过：{names}。";
                names = Text::list(empty)
            ));
        }
        disks.order_by_key(|disk| (disk.number().is_none(), disk.number(), disk.name.clone()));
        match &goal {
            Purpose::Show => {
                keep_an_ensemble(&mut disks, &mut notes);
                notes.extend(servers::about_numbers(&disks));
            }
            Purpose::Run(script) => notes.extend(not_loaded(&disks, script)),
            Purpose::Restore(_) => {}
        }
        if !self.left_out.is_empty() {
            let names = self.names_left_out();
            notes.push(text!("Left out, because no server reads them: {names}.", "服务器不读的文件已略过：{names}。"; names));
        }
        Ok(SortedFiles { disks, goal, notes })
    }

    /// Groups the files by server directory. If a directory has two files with the same name, the first is kept.
    fn directories(&mut self, notes: &mut Vec<Text>) -> Vec<ImportedFiles> {
        let mut disks: Vec<ImportedFiles> = Vec::new();
        let mut twice = Vec::new();
        for (path, content) in std::mem::take(&mut self.files) {
            if is_script(&path) {
                continue;
            }
            let disk = disk_of(&mut disks, server_of(&path));
            let name = match base(&path) {
                "initialize" => INITIALIZE,
                name => name,
            };
            if name == RestoreNote::FILE {
                disk.restore = RestoreNote::read(&content.read(0..RestoreNote::BYTES));
            } else if name == "myid" && disk.myid.is_none() {
                disk.myid = Some(MyId::read(&content.read(0..MyId::BYTES)));
            } else if name != "myid" && !disk.files.contains_key(name) {
                disk.files.insert(name.into(), content);
            } else {
                twice.push(path);
            }
        }
        if !twice.is_empty() {
            notes.push(text!(
                "Left out, because their server has a file of that name already: {names}. Give each server a folder of its own.",
                "同一台服务器已有同名文件，已略过：{names}。请把每台服务器的文件放在各自的目录中。";
                names = first_few(&twice)
            ));
        }
        disks
    }

    /// Returns the directory and the text of the script among the imported files. If there are several, `run.zab` is preferred.
    fn script(&self, notes: &mut Vec<Text>) -> Option<(String, String)> {
        let scripts = self.files.iter().filter(|(path, _)| is_script(path));
        let mut scripts: Vec<&(String, Content)> = scripts.collect();
        scripts.order_by_key(|(path, _)| base(path) != "run.zab");
        let ((path, content), others) = scripts.split_first()?;
        if !others.is_empty() {
            let others: Vec<String> = others.iter().map(|(path, _)| path.clone()).collect();
            notes.push(text!(
                "Only one script is played, {path}. Left out: {names}.",
                "只运行一个脚本：{path}。已略过：{names}。";
                path, names = first_few(&others)
            ));
        }
        let bytes = content.read(0..SCRIPT_FILE_BYTES as u64);
        let dir = path.rsplit_once('/').map_or("", |(dir, _)| dir);
        Some((dir.to_owned(), decode_lossy(&bytes).into_owned()))
    }

    fn names_left_out(&self) -> String {
        let mut names = self.left_out.join(", ");
        if self.left_out_more > 0 {
            names.push_str(&format!(" +{}", self.left_out_more));
        }
        if names.is_empty() {
            "–".to_owned()
        } else {
            names
        }
    }
}

fn first_few(names: &[String]) -> String {
    let listed = names[..names.len().min(LISTED)].join(", ");
    match names.len().saturating_sub(LISTED) {
        0 => listed,
        more => format!("{listed} +{more}"),
    }
}

fn keep_an_ensemble(disks: &mut Vec<ImportedFiles>, notes: &mut Vec<Text>) {
    let all = disks.len();
    if all > DISKS_MAX {
        let rest: Vec<String> = disks.drain(DISKS_MAX..).map(|disk| disk.name).collect();
        notes.push(text!(
            "{all} directories were found; the first {it} are shown. Left out: {names}.",
            "发现 {all} 个目录，只显示前 {it} 个。已略过：{names}。";
            all, it = DISKS_MAX, names = first_few(&rest)
        ));
    }
}

/// Returns a note that lists the imported disks which the script does not load. When a script is imported, it is run and the list
/// of disks is not shown, so the user would otherwise never notice these disks.
fn not_loaded(disks: &[ImportedFiles], script: &str) -> Option<Text> {
    let program = parse(script).ok()?;
    let mut names: Vec<String> = disks.iter().map(|disk| disk.name.clone()).collect();
    for action in program.actions() {
        if let Action::Load { dir, .. } = action {
            names.retain(|name| name != dir);
        }
    }
    (!names.is_empty()).then(|| {
        text!(
            "The script does not load {names}. To look at these disks, drop them without the script.",
            "脚本没有加载 {names}。要查看这些磁盘，请不带脚本再拖入一次。";
            names = first_few(&names)
        )
    })
}

/// Returns the name that scripts use for the disk in the directory `path`: that path relative to `inside`, the directory of
/// the imported script. A name that is too long is shortened and ends with a hash, so that two long paths get different
/// names.
pub(super) fn name_of(path: &str, inside: &str) -> String {
    let path = path.strip_prefix(inside).unwrap_or(path);
    let path = path.trim_start_matches('/');
    let signs = || path.chars().filter(|c| !c.is_control() && *c != '"');
    match signs().count() {
        0 => NAMELESS.to_owned(),
        1..=NAME_MAX => signs().collect(),
        _ => {
            let hash = format!("~{:08x}", Mix::new().bytes(path.as_bytes()).value() as u32);
            signs()
                .take(NAME_MAX - hash.len())
                .chain(hash.chars())
                .collect()
        }
    }
}

/// Returns the disk of a directory, and creates it if necessary.
fn disk_of<'a>(disks: &'a mut Vec<ImportedFiles>, dir: &str) -> &'a mut ImportedFiles {
    let place = disks.iter().position(|disk| disk.name == dir);
    let place = place.unwrap_or_else(|| {
        disks.push(ImportedFiles {
            name: dir.to_owned(),
            ..ImportedFiles::default()
        });
        disks.len() - 1
    });
    &mut disks[place]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sorted(paths: &[&str]) -> Result<SortedFiles, Refused> {
        let mut sorting = Sorting::default();
        for path in paths {
            let bytes: &[u8] = if path.ends_with("myid") { b"2\n" } else { b"x" };
            sorting.file(path, bytes.len() as u64)?;
            sorting.bytes(0, bytes)?;
        }
        sorting.finish(Purpose::Show)
    }

    fn shape(found: &SortedFiles) -> Vec<(&str, Option<i64>, Vec<&str>)> {
        let disks = found.disks.iter();
        disks
            .map(|disk| {
                let files = disk.files.keys().map(|name| &**name);
                (disk.name.as_str(), disk.number(), files.collect())
            })
            .collect()
    }

    #[test]
    fn files_belong_to_the_server_whose_directory_they_lie_in() {
        let paths = [
            "./a/version-2/log.1",
            "a/version-2/snapshot.0",
            "b/version-2/log.1",
            "b/myid",
            "b/initialize",
            "c/log.2",
            "c/notes.txt",
        ];
        let found = sorted(&paths).expect("there are disks");
        let wanted = [
            ("b", Some(2), vec!["../initialize", "log.1"]),
            ("a", None, vec!["log.1", "snapshot.0"]),
            ("c", None, vec!["log.2"]),
        ];
        assert_eq!(shape(&found), wanted);
        assert!(
            found.notes[1].en.contains("c has logs"),
            "{:?}",
            found.notes
        );
        assert!(found.notes[2].en.contains("notes.txt"), "{:?}", found.notes);
    }

    #[test]
    fn what_lies_in_no_directory_is_one_disk() {
        let found = sorted(&["version-2/log.1", "myid", "currentEpoch"]).expect("a disk");
        assert_eq!(
            shape(&found),
            [("dropped", Some(2), vec!["currentEpoch", "log.1"])]
        );
    }

    #[test]
    fn a_directory_of_logs_alone_belongs_to_the_one_of_snapshots() {
        let found = sorted(&["data/version-2/snapshot.0", "datalog/version-2/log.1"]);
        let found = found.expect("a disk");
        assert_eq!(shape(&found), [("data", None, vec!["log.1", "snapshot.0"])]);
        assert!(found.notes[0].en.contains("datalog is taken"));
    }

    #[test]
    fn a_run_file_is_a_script_with_its_disks() {
        let paths = [
            "x/run.zab",
            "x/disks/2/version-2/log.1",
            "x/disks/1/version-2/log.1",
        ];
        let found = sorted(&paths).expect("a run");
        assert_eq!(found.goal, Purpose::Run("x".to_owned()));
        let names: Vec<&str> = found.disks.iter().map(|disk| disk.name.as_str()).collect();
        assert_eq!(names, ["disks/1", "disks/2"]);
        let lone = sorted(&["mine.zab"]).expect("a script");
        assert_eq!(
            (lone.goal, lone.disks.len()),
            (Purpose::Run("x".to_owned()), 0)
        );
    }

    #[test]
    fn nothing_of_a_server_is_refused_and_no_path_leads_out() {
        for paths in [
            &["a.png", "b", "c", "d", "e"][..],
            &[],
            &["../log.1"],
            &["a/myid"],
        ] {
            let refused = sorted(paths).expect_err("no server reads it");
            assert!(matches!(refused, Refused::Nothing(_)), "{refused:?}");
            assert!(!refused.text().zh.is_empty());
        }
    }

    #[test]
    fn long_paths_that_differ_at_their_ends_get_different_names() {
        let [one, two] = [1, 2].map(|n| name_of(&format!("{}/zk{n}", "x".repeat(90)), ""));
        assert_ne!(one, two);
        assert_eq!((one.len(), name_of(&one, "")), (NAME_MAX, one));
    }

    #[test]
    fn a_preallocated_log_loads_and_too_much_content_does_not() {
        let mut sorting = Sorting::default();
        sorting.file("log.1", 64 << 20).expect("it is one file");
        sorting.bytes(0, b"ZKLG").expect("it is short");
        for mib in 0..64 {
            sorting
                .bytes(mib << 20, &[0; 1 << 10])
                .expect("zeros are no content");
        }
        assert_eq!(sorting.content, 4);
        let full = sorting.bytes((64 << 20) - 1, b"xy");
        assert!(matches!(full, Err(Refused::Limit(_))), "{full:?}");
        let mut sorting = Sorting::default();
        let long = sorting.file("log.1", (1 << 30) + 1);
        assert!(matches!(long, Err(Refused::Limit(_))), "{long:?}");
        let mut sorting = Sorting::default();
        let all = (0..=FILES_MAX).map(|i| sorting.file(&format!("log.{i}"), 0));
        std::assert_matches!(all.last(), Some(Err(Refused::Limit(_))));
    }
}
