//! A zip of texts, stored as they are: what a learning platform takes.
//!
//! It is not for large files or many: those are packed by the browser (see [`crate::download`]).

/// Names and contents as one zip.
pub(crate) fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let (mut out, mut list) = (Vec::new(), Vec::new());
    for (name, bytes) in files {
        let begins = out.len() as u32;
        let (crc, size) = (crc32fast::hash(bytes), bytes.len() as u32);
        // Version 1.0; names in UTF-8; stored; 1 January 1980.
        let common = [
            &[10, 0, 0, 8, 0, 0, 0, 0, 33, 0][..],
            &crc.to_le_bytes(),
            &size.to_le_bytes(),
            &size.to_le_bytes(),
            &(name.len() as u16).to_le_bytes(),
            &[0, 0],
        ]
        .concat();
        out.extend([b"PK\x03\x04", &common[..], name.as_bytes(), bytes].concat());
        // No comment, first disk, no attributes.
        let entry = [
            b"PK\x01\x02\x0a\x00",
            &common[..],
            &[0; 10],
            &begins.to_le_bytes(),
        ];
        list.extend([&entry.concat(), name.as_bytes()].concat());
    }
    let (begins, count) = (out.len() as u32, files.len() as u16);
    out.extend(&list);
    out.extend(
        [
            b"PK\x05\x06",
            &[0; 4][..],
            &count.to_le_bytes(),
            &count.to_le_bytes(),
        ]
        .concat(),
    );
    out.extend([(list.len() as u32).to_le_bytes(), begins.to_le_bytes()].concat());
    out.extend([0, 0]);
    out
}

#[cfg(test)]
mod tests {
    use super::zip;

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn a_zip_has_its_files_one_after_another_and_a_list() {
        let zip = zip(&[("a.txt", b"123456789"), ("\u{e9}", b"")]);
        let crc = 0xcbf4_3926_u32.to_le_bytes();
        assert_eq!(zip[14..18], crc);
        assert_eq!(zip[30..44], *b"a.txt123456789");
        assert!(zip.ends_with(&[0, 0]));
        let list = 30 + 5 + 9 + 30 + 2;
        assert_eq!(zip[list..list + 4], *b"PK\x01\x02");
        assert_eq!(zip.len(), list + 46 + 5 + 46 + 2 + 22);
    }
}
