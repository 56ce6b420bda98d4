//! The frames that a ZooKeeper client sends, written apart from the engine's codecs.

pub fn ints(numbers: &[i32]) -> Vec<u8> {
    numbers.iter().flat_map(|it| it.to_be_bytes()).collect()
}

pub fn sized(bytes: &[u8]) -> Vec<u8> {
    [&ints(&[bytes.len() as i32]), bytes].concat()
}

/// Asks for a new session with the longest timeout that the server allows.
pub fn handshake() -> Vec<u8> {
    sized(&[ints(&[0, 0, 0, i32::MAX, 0, 0]), sized(&[0; 16]), vec![0]].concat())
}

/// Asks for the session that a server has granted with the frame `granted`, which includes its length.
pub fn resume(granted: &[u8]) -> Vec<u8> {
    sized(&[&ints(&[0, 0, 0]), &granted[8..]].concat())
}

pub fn request(xid: i32, op: i32, body: &[Vec<u8>]) -> Vec<u8> {
    sized(&[ints(&[xid, op]), body.concat()].concat())
}

pub fn get(xid: i32, path: &str) -> Vec<u8> {
    request(xid, 4, &[sized(path.as_bytes()), vec![0]])
}

pub fn set(xid: i32, path: &str, data: &[u8]) -> Vec<u8> {
    request(xid, 5, &[sized(path.as_bytes()), sized(data), ints(&[-1])])
}

pub fn create(xid: i32, path: &str, data: &[u8]) -> Vec<u8> {
    request(xid, 1, &[new_node(path, data), ints(&[0])])
}

pub fn create_ephemeral(xid: i32, path: &str) -> Vec<u8> {
    request(xid, 1, &[new_node(path, b""), ints(&[1])])
}

pub fn close(xid: i32) -> Vec<u8> {
    request(xid, -11, &[])
}

fn new_node(path: &str, data: &[u8]) -> Vec<u8> {
    [sized(path.as_bytes()), sized(data), open_acl()].concat()
}

fn open_acl() -> Vec<u8> {
    [ints(&[1, 31]), sized(b"world"), sized(b"anyone")].concat()
}

/// One request of each shape, none of which ends the connection.
pub fn assorted(path: &str, data: &[u8]) -> Vec<Vec<u8>> {
    let name = || sized(path.as_bytes());
    let part = |op| [ints(&[op]), vec![u8::from(op < 0)], ints(&[-1])].concat();
    vec![
        create(1, path, data),
        request(2, 3, &[name(), vec![1]]),
        set(3, path, data),
        get(4, path),
        request(5, 15, &[new_node(path, data), ints(&[3])]),
        request(6, 12, &[sized(b"/"), vec![1]]),
        request(
            7,
            14,
            &[
                part(13),
                name(),
                ints(&[-1]),
                part(1),
                new_node(path, data),
                ints(&[2]),
                part(-1),
            ],
        ),
        request(
            -4,
            100,
            &[ints(&[0]), sized(b"digest"), sized(b"user:secret")],
        ),
        request(8, 7, &[name(), open_acl(), ints(&[-1])]),
        request(9, 101, &[ints(&[0, 0, 1]), name(), ints(&[0, 0])]),
        request(10, 106, &[name(), ints(&[1])]),
        request(11, 9, &[name()]),
        request(-2, 11, &[]),
        request(12, 2, &[name(), ints(&[-1])]),
    ]
}
