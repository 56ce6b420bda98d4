//! What every verb that writes a file replaces, keeps and refuses.

use std::fs;
use std::path::PathBuf;

use tempfile::TempDir;

use crate::lesson::zablab;

pub const LESSON: &str = "# Week 4\n\n```zab\nuntil quiet\nclient a\nuntil quiet\n```\n\n\
    ## A write\n\n```zab\na create /x \"1\"\nuntil reply a OK\n```\n\nIt is stored.\n";
const HAND_IN: &str = include_str!("../../../tests/released/homework/hand-in-1.txt");

pub struct Folder(TempDir);

impl Folder {
    pub fn with(files: &[(&str, &str)]) -> Self {
        let folder = Self(TempDir::new().expect("there is a folder for temporary files"));
        for (name, text) in files {
            folder.write(name, text);
        }
        folder
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub fn write(&self, name: &str, text: &str) {
        fs::create_dir_all(self.path(name).with_file_name("")).expect(name);
        fs::write(self.path(name), text).expect(name);
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).expect(name)
    }

    pub fn run(&self, line: &str) -> String {
        let (code, said) = zablab(self.0.path(), line);
        assert_eq!(code, Some(0), "{line}: {said}");
        said
    }

    /// Also checks that no file was changed or left behind.
    pub fn refuses(&self, line: &str, reason: &str) {
        let before = self.files();
        let (code, said) = zablab(self.0.path(), line);
        assert!(code == Some(2) && said.contains(reason), "{line}: {said}");
        assert!(self.files() == before, "{line}");
    }

    fn files(&self) -> Vec<(PathBuf, Option<Vec<u8>>)> {
        let (mut found, mut unread) = (Vec::new(), vec![self.path("")]);
        while let Some(path) = unread.pop() {
            unread.extend(
                path.read_dir()
                    .into_iter()
                    .flatten()
                    .flatten()
                    .map(|it| it.path()),
            );
            found.push((path.clone(), fs::read(path).ok()));
        }
        found.sort();
        found
    }

    /// Runs a line in which `"$0"` is the program, and returns its standard output.
    #[cfg(unix)]
    fn shell(&self, line: &str) -> String {
        let mut shell = std::process::Command::new("sh");
        shell.args(["-ec", line]).arg(crate::program::program());
        let done = shell.current_dir(&self.0).output().expect("it starts");
        assert!(done.status.success(), "{line}: {done:?}");
        String::from_utf8_lossy(&done.stdout).into_owned()
    }
}

#[test]
fn a_named_file_is_replaced_unless_it_is_an_input_a_hand_in_or_read_only() {
    let folder = Folder::with(&[
        ("in.md", LESSON),
        ("script.svg", "zablab 1\nuntil quiet\n"),
        ("class/work.svg", HAND_IN),
        ("class/empty", ""),
        ("locked.svg", "old"),
        ("old.svg", "old"),
    ]);
    fs::hard_link(folder.path("script.svg"), folder.path("same.svg")).expect("it is linked");
    let locked = folder.path("locked.svg");
    let mut permissions = locked.metadata().expect("it exists").permissions();
    permissions.set_readonly(true);
    fs::set_permissions(locked, permissions).expect("it is ours");
    for (out, reason) in [
        ("class/../script.svg", "input"),
        ("same.svg", "input"),
        ("class/work.svg", "hand-in"),
        ("locked.svg", "read-only"),
        ("absent/a.svg", "existing folder"),
    ] {
        // Each of these would fail in another way if it began to work.
        for (verb, rest) in [
            ("figure", "--at x"),
            ("experiment", "--vary x"),
            ("explore", "--from x"),
            ("explore", "--program ./absent"),
        ] {
            folder.refuses(&format!("{verb} script.svg --out {out} {rest}"), reason);
        }
    }
    folder.refuses(
        "lesson grade leader-dies class --csv ./class/empty",
        "input",
    );
    folder.run("figure in.md --out old.svg");
    assert!(folder.read("old.svg").contains("<svg"));
}

#[test]
fn a_new_lesson_does_not_take_the_name_of_a_lesson_folder() {
    Folder::with(&[("a/scenario.toml", "mine")]).refuses("lesson new a", "there already");
}

#[test]
#[cfg(unix)]
fn links_and_permissions_stay() {
    let folder = Folder::with(&[("in.md", LESSON), ("in.zh.md", "# 四"), ("d/old", "")]);
    let listed = folder.shell(
        r#"umask 022; chmod 660 d/old; ln -s old d/a.svg; ln -s new d/b.svg
        ln -s in.zh.md lesson.svg; ln -s cycle.svg cycle.svg
        for link in d/a.svg d/b.svg; do "$0" figure in.md --out $link >log; test -L $link; done
        ls -l d/new d/old | cut -c1-10"#,
    );
    assert_eq!(listed, "-rw-r--r--\n-rw-rw----\n");
    assert!(folder.read("d/old").contains("<svg") && folder.read("d/new").contains("<svg"));
    folder.refuses("figure leader-dies --out lesson.svg", "a lesson");
    folder.shell("cp in.md in.txt; ln -s in.txt text.svg");
    folder.refuses("figure leader-dies --out text.svg", "a lesson");
    folder.refuses("figure in.md --out cycle.svg", "name another file");
    folder.refuses("swarm --seeds 0..1 --save in.md", "name another folder");
    folder.shell(r#": >d/old; chmod 555 d; "$0" figure in.md --out d/a.svg; chmod 755 d"#);
    assert!(folder.read("d/old").contains("<svg"));
}

#[test]
fn a_second_hard_link_gets_the_new_content() {
    let folder = Folder::with(&[("in.md", LESSON), ("a.svg", &"old".repeat(100_000))]);
    fs::hard_link(folder.path("a.svg"), folder.path("b.svg")).expect("it is linked");
    folder.run("figure in.md --out a.svg");
    assert!(folder.read("b.svg").trim_end().ends_with("</svg>"));
    assert_eq!(folder.files().len(), 4, "no draft is left");
}

#[test]
#[cfg(target_os = "linux")]
fn an_access_control_list_is_neither_lost_nor_inherited() {
    use rustix::fs::{XattrFlags, getxattr, setxattr};
    const ACCESS: &str = "system.posix_acl_access";
    // This is the kernel's form of `u::rw,u:4242:rw,g::-,m::rw,o::-`.
    let words = [
        2_u32, 0x6_0001, !0, 0x6_0002, 4242, 4, !0, 0x6_0010, !0, 0x20, !0,
    ];
    let list = words.map(u32::to_le_bytes).concat();
    for (holder, name) in [("a.svg", ACCESS), ("", "system.posix_acl_default")] {
        let folder = Folder::with(&[("in.md", LESSON), ("a.svg", "old")]);
        match setxattr(folder.path(holder), name, &list, XattrFlags::empty()) {
            Err(rustix::io::Errno::NOTSUP) => {
                return eprintln!("skipped: this volume has no lists");
            }
            set => set.expect("the list is valid"),
        }
        let access = || {
            let mut list = [0_u8; 64];
            getxattr(folder.path("a.svg"), ACCESS, &mut list[..]).map(|_| list)
        };
        let before = access();
        folder.run("figure in.md --out a.svg");
        assert_eq!(access(), before, "{name}");
        assert!(folder.read("a.svg").contains("<svg"));
    }
}

#[test]
#[cfg(target_os = "linux")]
fn a_file_that_a_colleague_replaces_keeps_its_owner() {
    use std::os::unix::{fs::MetadataExt, process::CommandExt};
    if !rustix::process::geteuid().is_root() {
        return eprintln!("skipped: only root can act as a second user");
    }
    let folder = Folder::with(&[("in.md", LESSON), ("a.svg", "old")]);
    // The program may lie in a folder that the colleague cannot enter.
    folder.shell(r#"cp "$0" zablab; chmod -R a+rwX ."#);
    let mut figure = std::process::Command::new(folder.path("zablab"));
    figure
        .args(["figure", "in.md", "--out", "a.svg"])
        .current_dir(&folder.0);
    let done = figure.uid(4242).gid(4242).output().expect("it starts");
    assert!(folder.read("a.svg").contains("<svg"), "{done:?}");
    assert_eq!(folder.path("a.svg").metadata().expect("it exists").uid(), 0);
}

#[test]
#[cfg(unix)]
fn pipes_and_redirected_output_get_everything_in_order() {
    let folder = Folder::with(&[("a.txt", HAND_IN)]);
    let grade = r#""$0" lesson grade leader-dies a.txt --csv"#;
    let table = folder.shell(&format!("{grade} a.csv"));
    let csv = folder.read("a.csv");
    for line in [
        format!("echo first; {grade} /dev/stdout"),
        format!("(echo first; {grade} /dev/stdout) >all; cat all"),
        format!("echo first >all; {grade} /dev/fd/3 3>>all >rest; cat all rest"),
        format!("echo first; mkfifo p; {grade} p >rest & cat p; wait; test -p p; cat rest"),
    ] {
        assert_eq!(
            folder.shell(&line),
            format!("first\n{csv}{table}"),
            "{line}"
        );
    }
}

#[test]
#[cfg(unix)]
fn a_failed_write_leaves_all_earlier_files_whole() {
    for format in ["", " --markdown"] {
        let folder = Folder::with(&[("in.md", LESSON)]);
        let render = format!("lesson render in.md --out site{format}");
        folder.run(&render);
        // The changed pictures fit into the limit, and the document after them does not.
        folder.write(
            "in.md",
            &(LESSON.replace("/x", "/y") + &"Long text. ".repeat(4_000)),
        );
        let before = folder.files();
        let said = folder.shell(&format!(
            r#"trap '' XFSZ; ulimit -f 40; ! "$0" {render} 2>&1"#
        ));
        assert!(
            said.contains("site/in.") && folder.files() == before,
            "{said}"
        );
        folder.run(&render);
    }
}
