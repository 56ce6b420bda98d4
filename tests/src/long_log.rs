//! Writes a server's directory whose log is longer than any script could make it.

use std::fs;
use std::io::Read;
use std::path::Path;

use flate2::read::GzDecoder;
use simd_adler32::Adler32;

/// The znode that the first record creates with [`VALUE`], and that the middle one deletes.
pub const DELETED: &str = "/precious";
pub const VALUE: &str = "keep";

/// The other records create this many znodes, and then write to them in turn.
const NODES: u64 = 1_000;

/// Writes an empty snapshot and a log of `records` records into `dir/version-2`.
///
/// # Panics
///
/// If the files cannot be written.
pub fn write(dir: &Path, records: u64, value_bytes: usize) {
    let (dir, value) = (dir.join("version-2"), vec![b'Z'; value_bytes]);
    let mut log = b"ZKLG\0\0\0\x02\0\0\0\0\0\0\0\0".to_vec();
    for zxid in 1..=records {
        let record = record(zxid, records / 2, &value);
        let mut sum = Adler32::new();
        sum.write(&record);
        log.extend(u64::from(sum.finish()).to_be_bytes());
        log.extend(sized(&record));
        log.push(b'B');
    }
    fs::create_dir_all(&dir).expect("it can be made");
    fs::write(dir.join("snapshot.0"), empty_snapshot()).expect("it can be written");
    fs::write(dir.join("log.1"), log).expect("it can be written");
}

fn record(zxid: u64, delete_at: u64, value: &[u8]) -> Vec<u8> {
    let written = zxid - 1 - u64::from(zxid > delete_at);
    let (path, value) = match zxid == 1 || zxid == delete_at {
        true => (DELETED.to_owned(), VALUE.as_bytes()),
        false => (format!("/node{:06}", written % NODES), value),
    };
    let (kind, rest): (u32, Vec<u8>) = if zxid == delete_at {
        (2, Vec::new())
    } else if written <= NODES {
        // The ACL that lets anyone do anything, the flag "not ephemeral" and the parent's cversion.
        let acl = [
            vec![0, 0, 0, 1, 0, 0, 0, 31],
            sized(b"world"),
            sized(b"anyone"),
        ]
        .concat();
        let cversion = (zxid as u32).to_be_bytes();
        (1, [&sized(value)[..], &acl, &[0], &cversion].concat())
    } else {
        let version = (((written - 1) / NODES) as u32).to_be_bytes();
        (5, [&sized(value)[..], &version].concat())
    };
    let mut record = 0x0100_0000_0000_0001_u64.to_be_bytes().to_vec();
    record.extend((zxid as u32).to_be_bytes());
    record.extend(zxid.to_be_bytes());
    record.extend((1_795_168_080_000 + zxid).to_be_bytes());
    record.extend(kind.to_be_bytes());
    [record, sized(path.as_bytes()), rest].concat()
}

/// The bytes with their length in front.
fn sized(bytes: &[u8]) -> Vec<u8> {
    [&(bytes.len() as u32).to_be_bytes()[..], bytes].concat()
}

/// The first snapshot of a real server.
fn empty_snapshot() -> Vec<u8> {
    let packed = Path::new(env!("CARGO_MANIFEST_DIR")).join("datadirs/standalone.tar.gz");
    let packed = fs::File::open(packed).expect("it is recorded");
    let mut archive = tar::Archive::new(GzDecoder::new(packed));
    let mut entries = archive.entries().expect("it is an archive").flatten();
    let found = entries.find(|it| it.path_bytes().ends_with(b"trace/version-2/snapshot.0"));
    let mut bytes = Vec::new();
    let read = found.expect("it has a snapshot").read_to_end(&mut bytes);
    read.expect("it is whole");
    bytes
}
