//! Tests of tar archives: round trips, error positions, and streaming without buffering.

use std::collections::BTreeMap;

use super::super::content::Content;
use crate::storage::data_dir::archive::{
    ArchiveFault, Archiving, BadArchive, FileEvent, MemberEvent, Unpacking,
};

type Files = BTreeMap<String, Content>;

fn files() -> Files {
    let mut sparse = Content::default();
    sparse.set_len(300_000);
    sparse.write(0, b"ZKLG");
    let long = format!("disks/{}log.1", "deep/".repeat(40));
    [
        ("myid".to_owned(), Content::from(&b"2\n"[..])),
        ("version-2/empty".to_owned(), Content::default()),
        ("version-2/log.1".to_owned(), sparse),
        ("version-2/block".to_owned(), Content::from(&[7; 1_024][..])),
        (long, Content::from(&b"x"[..])),
    ]
    .into()
}

fn written(files: &Files, piece: u64) -> Vec<u8> {
    let mut archiving = Archiving::new(files.clone().into_iter().collect(), 1_767_225_600);
    let mut bytes = Vec::new();
    while let Some(piece) = archiving.next(piece) {
        bytes.extend(piece);
    }
    bytes
}

/// Reads an archive whose bytes come `piece` at a time.
fn read(bytes: &[u8], piece: usize) -> Result<Files, BadArchive> {
    let mut unpacking = Unpacking::new();
    let mut files = Files::new();
    let mut open = String::new();
    for bytes in bytes.chunks(piece) {
        unpacking.push(bytes, &mut |piece| match piece {
            FileEvent::File { path, len } => {
                assert!(len < 1 << 40, "a length that nobody wrote");
                open = path.to_owned();
                files.insert(open.clone(), Content::default());
            }
            FileEvent::Bytes { offset, bytes } => {
                let file = files.get_mut(&open).expect("a file began before its bytes");
                assert_eq!(file.len(), offset);
                file.write(offset, bytes);
            }
        })?;
    }
    unpacking.finish().map(|()| files)
}

#[test]
fn what_is_written_is_read_again_however_its_bytes_come() {
    let files = files();
    let bytes = written(&files, 1_000);
    assert_eq!(bytes, written(&files, 1 << 20));
    assert_eq!(bytes.len() % 512, 0);
    for piece in [1, 511, 512, 513, 100_000] {
        assert_eq!(read(&bytes, piece), Ok(files.clone()), "{piece} at a time");
    }
}

#[test]
fn a_folder_of_the_v7_format_is_no_file() {
    let mut folder = vec![0; 512];
    folder[..10].copy_from_slice(b"version-2/");
    folder[124] = b'0';
    folder[148..156].fill(b' ');
    let sum: u32 = folder.iter().copied().map(u32::from).sum();
    folder[148..155].copy_from_slice(format!("{sum:06o}\0").as_bytes());
    let bytes = [folder, written(&files(), 1 << 20)].concat();
    assert_eq!(read(&bytes, 4_096), Ok(files()));
}

#[test]
fn damage_is_told_with_its_place() {
    let bytes = written(&files(), 1 << 20);
    let bad = |bytes: &[u8]| read(bytes, 4_096).expect_err("it is damaged");
    let png = b"\x89PNG\r\n\x1a\n".repeat(100);
    assert_eq!(
        (bad(&png).offset, bad(&png).why),
        (0, ArchiveFault::NoHeader)
    );
    assert_eq!(bad(&[0; 2_048]).why, ArchiveFault::NoHeader);
    assert_eq!(bad(b"").why, ArchiveFault::NoHeader);
    let cut = bad(&bytes[..bytes.len() - 100_000]);
    assert_eq!(
        (cut.offset, cut.why),
        (bytes.len() as u64 - 100_000, ArchiveFault::Cut)
    );
    let mut flipped = bytes.clone();
    let second = flipped[512..]
        .windows(4)
        .position(|w| w == b"myid")
        .expect("it is there")
        + 512;
    flipped[second] ^= 1;
    assert_eq!(bad(&flipped).why, ArchiveFault::NoHeader);
    assert_eq!(bad(&flipped).offset, second as u64);
    assert!(
        bad(&flipped)
            .text()
            .en
            .ends_with(&format!("at byte {second}"))
    );
}

#[test]
fn an_archive_without_its_end_mark_is_whole() {
    let bytes = written(&files(), 1 << 20);
    assert_eq!(read(&bytes[..bytes.len() - 1_024], 4_096), Ok(files()));
}

#[test]
fn what_cannot_be_read_is_refused_and_never_collected() {
    let one = written(&[("a".to_owned(), Content::from(&b"1"[..]))].into(), 9);
    let with = |change: &dyn Fn(&mut [u8])| {
        let mut bytes = one.clone();
        change(&mut bytes);
        let sum: u64 = (0..512)
            .map(|i| {
                if (148..156).contains(&i) {
                    32
                } else {
                    u64::from(bytes[i])
                }
            })
            .sum();
        bytes[148..156].copy_from_slice(format!("{sum:06o}\0 ").as_bytes());
        read(&bytes, 512)
            .map(|files| files.len())
            .map_err(|bad| bad.why)
    };
    assert_eq!(with(&|_| {}), Ok(1));
    assert_eq!(with(&|b| b[156] = b'S'), Err(ArchiveFault::Sparse));
    assert_eq!(with(&|b| b[124] = b'9'), Err(ArchiveFault::Size));
    assert_eq!(with(&|b| b[124..136].fill(0xff)), Err(ArchiveFault::Size));
    let huge = |kind: u8| {
        move |b: &mut [u8]| {
            b[156] = kind;
            b[124..136].copy_from_slice(b"77777777777\0");
        }
    };
    assert_eq!(with(&huge(b'L')), Err(ArchiveFault::LongName));
    assert_eq!(with(&huge(b'x')), Err(ArchiveFault::LongName));
    assert_eq!(with(&huge(b'0')), Err(ArchiveFault::Cut));
}

/// Builds an archive member as GNU tar writes it. `fields` sets extra header fields, each given by its offset and bytes.
fn member(name: &str, kind: u8, fields: &[(usize, &[u8])], bytes: &[u8]) -> Vec<u8> {
    let mut all = vec![0; 512];
    let size = format!("{:011o}", bytes.len());
    let usual: [(usize, &[u8]); 5] = [
        (0, name.as_bytes()),
        (124, size.as_bytes()),
        (148, b"        "),
        (156, &[kind]),
        (257, b"ustar  \0"),
    ];
    for (at, field) in usual.iter().chain(fields) {
        all[*at..at + field.len()].copy_from_slice(field);
    }
    let sum: u32 = all.iter().map(|byte| u32::from(*byte)).sum();
    all[148..155].copy_from_slice(format!("{sum:06o}\0").as_bytes());
    all.extend(padded(bytes));
    all
}

fn padded(bytes: &[u8]) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    bytes.resize(bytes.len().next_multiple_of(512), 0);
    bytes
}

fn properties(all: &[String]) -> Vec<u8> {
    // The length counts its own four digits, the blank and the end of the line.
    let record = |text: &String| format!("{:04} {text}\n", text.len() + 6);
    let records: String = all.iter().map(record).collect();
    member("properties", b'x', &[], records.as_bytes())
}

/// Reads an archive, and returns its files, with holes filled with zeros, and descriptions of its other members.
fn members(bytes: &[u8], piece: usize) -> Result<(Files, Vec<String>), ArchiveFault> {
    let (mut unpacking, mut files, mut others) = (Unpacking::new(), Files::new(), Vec::new());
    let mut open = String::new();
    let mut see = |member: MemberEvent<'_>| match member {
        MemberEvent::Piece(FileEvent::File { path, len }) => {
            open = path.to_owned();
            files.entry(open.clone()).or_default().set_len(len);
        }
        MemberEvent::Piece(FileEvent::Bytes { offset, bytes }) => {
            files.entry(open.clone()).or_default().write(offset, bytes);
        }
        MemberEvent::HardLink { path, target } => others.push(format!("{path} = {target}")),
        MemberEvent::Special { path } => others.push(path.to_owned()),
        MemberEvent::AfterEnd => others.push("more".to_owned()),
    };
    let mut pieces = bytes.chunks(piece);
    let read = pieces.try_for_each(|bytes| unpacking.push_members(bytes, &mut see));
    read.and(unpacking.finish()).map_err(|bad| bad.why)?;
    Ok((files, others))
}

/// One file `log.1` with these parts, in every sparse format.
fn sparse(parts: &[(u64, u64)], len: u64, stored: &[u8]) -> [Vec<u8>; 4] {
    let each = |form: fn(&(u64, u64)) -> String| parts.iter().map(form).collect::<Vec<_>>();
    let pairs = each(|(at, size)| format!("{at:011o}\0{size:011o}\0"));
    let (first, later) = pairs.split_at(pairs.len().min(4));
    let (first, real) = (first.concat(), format!("{len:011o}"));
    let more = [u8::from(!later.is_empty())];
    let fields = [
        (386, first.as_bytes()),
        (482, &more),
        (483, real.as_bytes()),
    ];
    let mut gnu = member("log.1", b'S', &fields, stored);
    let blocks = later.chunks(21).enumerate().flat_map(|(n, pairs)| {
        let mut block = padded(pairs.concat().as_bytes());
        block[504] = u8::from((n + 1) * 21 < later.len());
        block
    });
    gnu.splice(512..512, blocks);

    let pax = |keys: &str, name: &str, bytes: &[u8]| {
        let keys: Vec<_> = keys
            .split(' ')
            .map(|key| format!("GNU.sparse.{key}"))
            .collect();
        [properties(&keys), member(name, b'0', &[], bytes)].concat()
    };
    let keys = each(|(at, size)| format!("offset={at} numbytes={size}")).join(" ");
    let map = each(|(at, size)| format!("{at},{size}")).join(",");
    let lines = format!("{}\n{}\n", parts.len(), map.replace(',', "\n"));
    let with_lines = [&padded(lines.as_bytes()), stored].concat();
    [
        gnu,
        pax(&format!("size={len} {keys}"), "log.1", stored),
        pax(&format!("size={len} name=log.1 map={map}"), "x", stored),
        pax(
            &format!("major=1 minor=0 name=log.1 realsize={len}"),
            "x",
            &with_lines,
        ),
    ]
}

#[test]
fn a_sparse_file_gets_its_holes_back_in_every_format() {
    for count in [0, 1, 70] {
        let mut parts: Vec<(u64, u64)> = (0..count).map(|n| (n * 8_192, 512)).collect();
        parts.push((1 << 26, count.min(3)));
        let (mut log, mut stored) = (Content::default(), Vec::new());
        log.set_len((1 << 26) + 3);
        for (n, (offset, size)) in (1..).zip(&parts) {
            let bytes = vec![n; *size as usize];
            log.write(*offset, &bytes);
            stored.extend(bytes);
        }
        let myid = ("myid".to_owned(), Content::from(&b"2"[..]));
        let wanted = Files::from([("log.1".to_owned(), log.clone()), myid]);
        for (format, bytes) in sparse(&parts, log.len(), &stored).iter().enumerate() {
            let bytes = [&bytes[..], &member("myid", b'0', &[], b"2")].concat();
            for piece in [7, 100_000] {
                let read = members(&bytes, piece);
                assert_eq!(read, Ok((wanted.clone(), Vec::new())), "{format} {count}");
            }
        }
    }
}

#[test]
fn a_sparse_map_that_does_not_fit_its_bytes_is_refused() {
    for parts in [[(0, 4), (2, 4)], [(0, 4), (98, 4)], [(0, 4), (8, 5)]] {
        for bytes in sparse(&parts, 100, &[1; 8]) {
            assert_eq!(members(&bytes, 512), Err(ArchiveFault::Sparse), "{parts:?}");
        }
    }
}

#[test]
fn links_and_what_follows_the_end_are_reported() {
    let long = "deep/".repeat(30) + "log.1";
    let archive = [
        member("a/", b'5', &[], b""),
        member("a/log.1", b'0', &[], b"x"),
        member("b/log.1", b'1', &[(157, b"a/log.1")], b""),
        member("@", b'K', &[], long.as_bytes()),
        member("c/log.1", b'1', &[(157, b"deep/")], b""),
        properties(&[format!("linkpath={long}")]),
        member("d/log.1", b'1', &[], b""),
        member("e/version-2", b'2', &[(157, b"/mnt")], b""),
        vec![0; 2_048],
        member("f/log.1", b'0', &[], b"x"),
    ]
    .concat();
    assert!(Unpacking::recognises(&archive) && !Unpacking::recognises(&[0; 512]));
    let (files, others) = members(&archive, 100).expect("it is whole");
    assert_eq!(Vec::from_iter(files.keys()), ["a/log.1"]);
    let [c, d] = ["c", "d"].map(|dir| format!("{dir}/log.1 = {long}"));
    assert_eq!(others, ["b/log.1 = a/log.1", &c, &d, "e/version-2", "more"]);
}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use proptest::collection::{btree_map, vec};
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        #[ignore = "slow"]
        fn any_files_come_back(
            files in btree_map("[a-z/.]{1,120}", vec(any::<u8>(), 0..2_000), 1..8),
            piece in 1_usize..3_000,
        ) {
            let files: Files = files.into_iter().map(|(p, b)| (p, Content::from(&b[..]))).collect();
            prop_assert_eq!(read(&written(&files, piece as u64), piece), Ok(files));
        }

        #[test]
        fn any_bytes_are_read_or_refused(bytes in vec(any::<u8>(), 0..4_000), piece in 1_usize..900) {
            let _ = read(&bytes, piece);
        }

        #[test]
        fn any_damage_is_survived(places in vec((any::<u16>(), any::<u8>()), 1..9), cut in any::<u16>()) {
            let mut bytes = written(&files(), 4_096);
            bytes.drain(8_192..bytes.len() - 8_192);
            let len = bytes.len();
            for (place, byte) in places {
                bytes[usize::from(place) % len] = byte;
            }
            let _ = read(&bytes[..usize::from(cut) % len], 700);
        }
    }
}
