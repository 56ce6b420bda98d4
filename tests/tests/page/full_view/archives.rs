//! Tests dropping archives of data directories onto the page. Every archive format must give the same imported disk, and the
//! page must show a note about anything that it cannot read.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use rawzip::{CompressionMethod, ZipArchiveWriter};
use serde_json::json;
use tar::{Builder, EntryType, Header};
use tempfile::TempDir;
use zablab_tests::browser::{Page, in_browser, temp_folder};

use super::disks::{drop_on, recorded, unpack, wait_judged};
use crate::{assert_sound, of, open_at};

type Files = Vec<(String, Vec<u8>)>;

/// The files of the recorded data directory `name`, with their paths placed below `dir`.
fn server(scratch: &TempDir, name: &str, dir: &str) -> Files {
    let listed = fs::read_dir(scratch.path().join(name).join("version-2")).expect("a directory");
    let names = listed.map(|entry| entry.expect("an entry").file_name());
    let paths = names.map(|name| format!("version-2/{}", name.display()));
    let read = |path: String| {
        let bytes = fs::read(scratch.path().join(name).join(&path)).expect("it can be read");
        (format!("{dir}/{path}"), bytes)
    };
    paths.chain(["myid".to_owned()]).map(read).collect()
}

/// Builds a tar archive of `files`, followed by `links`. Each link is given as its kind, path and target.
fn tar(files: &Files, links: &[(EntryType, String, String)]) -> Vec<u8> {
    let mut tar = Builder::new(Vec::new());
    let header = |kind, size: usize| {
        let mut header = Header::new_gnu();
        header.set_entry_type(kind);
        header.set_size(size as u64);
        header
    };
    for (path, bytes) in files {
        let mut header = header(EntryType::Regular, bytes.len());
        tar.append_data(&mut header, path, &bytes[..])
            .expect("in memory");
    }
    for (kind, path, target) in links {
        tar.append_link(&mut header(*kind, 0), path, target)
            .expect("in memory");
    }
    tar.into_inner().expect("in memory")
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).expect("in memory");
    encoder.finish().expect("in memory")
}

fn zip(files: &Files, method: CompressionMethod) -> Vec<u8> {
    let mut zip = ZipArchiveWriter::new(Vec::new());
    for (path, bytes) in files {
        let file = zip.new_file(path.as_str()).compression_method(method);
        let (mut entry, sums) = file.start().expect("in memory");
        let mut writer = sums.wrap(io::sink());
        writer.write_all(bytes).expect("in memory");
        let written = match method {
            CompressionMethod::DEFLATE => {
                DeflateEncoder::new(&mut entry, Compression::fast()).write_all(bytes)
            }
            _ => entry.write_all(bytes),
        };
        written.expect("in memory");
        let (_, descriptor) = writer.finish().expect("in memory");
        entry.finish(descriptor).expect("in memory");
    }
    zip.finish().expect("in memory")
}

fn write(scratch: &TempDir, name: &str, bytes: &[u8]) -> PathBuf {
    let path = scratch.path().join(name);
    fs::create_dir_all(path.parent().expect("it has a directory")).expect("it can be made");
    fs::write(&path, bytes).expect("it can be written");
    path
}

/// What the import panel shows after files were dropped onto the page.
struct Shown {
    names: Vec<String>,
    /// The text shown for each disk: the result of its recovery, and its files with their lengths.
    disks: Vec<String>,
    notes: String,
}

async fn dropped(page: &Page, paths: &[PathBuf], disks: usize) -> Shown {
    if page.count("[data-kind=brought]").await > 0 {
        page.press("import", "close").await;
        wait_judged(page, 0).await;
    }
    drop_on(page, &Vec::from_iter(paths.iter().map(PathBuf::as_path))).await;
    wait_judged(page, disks).await;
    let all = async |css: &str, what: &str| -> Vec<String> {
        let list = format!("[...document.querySelectorAll('{css}')].map(it => it.{what})");
        serde_json::from_value(page.value(&list).await).expect("texts")
    };
    let cards = "[data-kind=brought]";
    Shown {
        names: all(cards, "dataset.id").await,
        disks: all(cards, "textContent.slice(it.dataset.id.length)").await,
        notes: all(".files > .znote", "textContent").await.join("\n"),
    }
}

#[test]
#[ignore = "long page test"]
fn every_kind_of_archive_gives_the_disks_of_its_directories() {
    in_browser(async |site, browser| {
        let scratch = temp_folder();
        unpack(&recorded("ensemble.tar.gz"), scratch.path());
        let page = open_at(&browser, &site, "ui=full", "").await;
        let servers = ["s1", "s2", "s3"];
        let plain = dropped(&page, &servers.map(|dir| scratch.path().join(dir)), 3).await;
        let [one, two, three] = servers.map(|name| server(&scratch, name, "data"));
        let write = |name: &str, bytes: &[u8]| write(&scratch, name, bytes);

        // Three archives with the same paths inside. Two of them also have the same file name.
        let whole = tar(&two, &[]);
        let in_members = [gzip(&whole[..700]), gzip(&whole[700..]), vec![0; 9_000]].concat();
        let drop = [
            write("a/zk.tar.gz", &gzip(&tar(&one, &[]))),
            write("b/zk.tar.gz", &in_members),
            write("zk.zip", &zip(&three, CompressionMethod::DEFLATE)),
        ];
        let shown = dropped(&page, &drop, 3).await;
        // The two archives with the same file name must give different disk names. Chromium renames the second file itself, while
        // other browsers leave that to the page.
        assert_eq!(
            [&shown.names[0], &shown.names[2]],
            ["zk.tar.gz/data", "zk.zip/data"]
        );
        assert_ne!(shown.names[0], shown.names[1]);
        assert_eq!((&shown.disks, shown.notes.as_str()), (&plain.disks, ""));

        // Archives whose file name suggests another format, or none.
        let drop = [
            write("ZK.TAR.GZ", &tar(&one, &[])),
            write("zk.tar (1).gz", &zip(&two, CompressionMethod::STORE)),
            write("download", &gzip(&tar(&three, &[]))),
        ];
        assert_eq!(dropped(&page, &drop, 3).await.disks, plain.disks);

        // Two dropped directories that have the same name must both be imported.
        for (dir, files) in [("c", &one), ("d", &two)] {
            for (path, bytes) in files {
                write(&format!("{dir}/{path}"), bytes);
            }
        }
        let drop = ["c/data", "d/data"].map(|dir| scratch.path().join(dir));
        assert_eq!(dropped(&page, &drop, 2).await.disks, plain.disks[..2]);

        // An archive that holds a data directory and a hard-linked copy of it. When only one archive is dropped, the disk
        // names do not include the archive's name, because scripts refer to the disks by these names.
        let link = |(path, _): &(String, _)| (EntryType::Link, format!("old/{path}"), path.clone());
        let linked = tar(&one, &Vec::from_iter(one.iter().map(link)));
        let shown = dropped(&page, &[write("linked.tar", &linked)], 2).await;
        assert_eq!(shown.names, ["data", "old/data"]);
        assert_eq!(shown.disks, [&*plain.disks[0]; 2]);
        assert_sound(&page, &site).await;
    });
}

#[test]
fn what_an_archive_does_not_give_is_named_with_the_next_step() {
    in_browser(async |site, browser| {
        let scratch = temp_folder();
        unpack(&recorded("ensemble.tar.gz"), scratch.path());
        let page = open_at(&browser, &site, "ui=full", "").await;
        let write = |name: &str, bytes: &[u8]| write(&scratch, name, bytes);
        let mut files = server(&scratch, "s2", "data");
        let mut flipped = zip(&files, CompressionMethod::STORE);
        let log = flipped.windows(4).position(|bytes| bytes == b"ZKLG");
        flipped[log.expect("it has a log") + 99] ^= 1;
        let xz = write("zk.tar.xz", b"\xfd7zXZ\0");
        for (path, says) in [
            (xz.clone(), "zk.tar.xz. Unpack it and drop the directory."),
            (
                write("cut.zip", &flipped[..9_999]),
                "the end of the zip is missing",
            ),
            (write("flipped.zip", &flipped), "is damaged in the zip"),
            (
                write("xz.zip", &zip(&files, CompressionMethod::XZ)),
                "another method",
            ),
        ] {
            drop_on(&page, &[&path]).await;
            let toast = of("notice", "toast");
            page.wait_until(&format!("{toast}?.textContent.includes({})", json!(says)))
                .await;
            assert_eq!(page.count("[data-kind=brought]").await, 0);
            page.press("notice", "close").await;
        }

        files.push(("more.tgz".to_owned(), Vec::new()));
        let link = (EntryType::Symlink, "datalog".to_owned(), "/logs".to_owned());
        let joined = [tar(&files, &[link]), tar(&files, &[])].concat();
        let snapshot =
            fs::read(scratch.path().join("tail/version-2/snapshot.0")).expect("it is there");
        let drop = [
            write("zk.tar", &joined),
            xz,
            write("snapshot.0.gz", &gzip(&snapshot)),
        ];
        let shown = dropped(&page, &drop, 2).await;
        assert!(
            shown.disks[1].contains("snapshot.0.gz"),
            "{}",
            shown.disks[1]
        );
        for note in [
            "zk.tar.xz. Unpack it",
            "zk.tar/more.tgz. Unpack the outer one",
            "zk.tar/datalog. If they stand for a server's data, pack it again with tar -h",
            "zk.tar. If several archives were joined",
        ] {
            assert!(shown.notes.contains(note), "{note} in {}", shown.notes);
        }
        assert_sound(&page, &site).await;
    });
}

#[test]
fn a_script_finds_its_disks_in_archives_that_are_dropped_together() {
    in_browser(async |site, browser| {
        let scratch = temp_folder();
        unpack(&recorded("ensemble.tar.gz"), scratch.path());
        let page = open_at(&browser, &site, "ui=full", "").await;
        let archives = [("a.tar", "s1"), ("b.tar", "s2")];
        let [a, b] = archives
            .map(|(name, dir)| write(&scratch, name, &tar(&server(&scratch, dir, dir), &[])));
        let script = format!("{}.value", of("script", "text"));

        dropped(&page, std::slice::from_ref(&a), 1).await;
        page.press("import", "use").await;
        page.press("tab", "script").await;
        page.wait_until(&format!("{script}.includes('load s1 server=1 sha256=')"))
            .await;
        let made = page.value(&script).await;
        let by_digest = made
            .as_str()
            .expect("a text")
            .lines()
            .find(|line| line.starts_with("load"));
        let by_digest = by_digest.expect("it loads a disk").replace("s1", "first");
        let text = format!("zablab 1\nensemble servers=3\n{by_digest}\nload s2 server=2\nrun 1s\n");

        let own = write(&scratch, "own.zab", text.as_bytes());
        let page = open_at(&browser, &site, "ui=full", "").await;
        let drop: [&Path; 3] = [&own, &a, &b];
        drop_on(&page, &drop).await;
        page.press("tab", "script").await;
        page.wait_until(&format!("{script} === {}", json!(text)))
            .await;
    });
}
