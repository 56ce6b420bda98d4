//! What an article records about its lesson and its pictures, so that a later render knows its own
//! files. Articles are published, so paths appear only as checksums.

use std::collections::BTreeSet;
use std::fmt;
use std::path::Path;

use zablab_view::Lang;

#[derive(Clone)]
pub struct Origin {
    pub lang: String,
    /// The way from the articles to the lesson, which is the same in every copy of a project.
    path: String,
    /// The name of the lesson's folder, its title and its script.
    features: [String; 3],
    pub pictures: BTreeSet<String>,
}

impl Origin {
    pub fn of_bundled(id: &str, lang: Lang) -> Self {
        Self::new(id, [id; 3], lang)
    }

    /// The page knows no paths, so a later render needs the same title and the same script.
    pub fn of_saved(title: &str, script: &str, lang: Lang) -> Self {
        Self::new("", ["", title, script], lang)
    }

    /// Both paths must be canonical. For a unit, `script` is the list of its lessons.
    pub fn of_file(file: &Path, out: &Path, title: &str, script: &str, lang: Lang) -> Self {
        let shared = file.iter().zip(out).take_while(|(a, b)| a == b).count();
        let up = out.iter().skip(shared).map(|_| "..".into());
        let down = file.iter().skip(shared).map(|name| name.to_string_lossy());
        let path = up.chain(down).collect::<Vec<_>>().join("/");
        // The file's name counts too, because all units write an `index`.
        let names: Vec<_> = file
            .iter()
            .rev()
            .take(2)
            .map(|name| name.to_string_lossy())
            .collect();
        Self::new(&path, [&names.join("/"), title, script], lang)
    }

    fn new(path: &str, features: [&str; 3], lang: Lang) -> Self {
        Self {
            lang: lang.tag().to_owned(),
            path: checksum(path.as_bytes()),
            features: features.map(|feature| checksum(feature.as_bytes())),
            pictures: BTreeSet::new(),
        }
    }

    pub fn parse(line: &str) -> Option<Self> {
        let mut words = line.split(' ').map(str::to_owned);
        Some(Self {
            lang: words.next()?,
            path: words.next()?,
            features: [words.next()?, words.next()?, words.next()?],
            pictures: words.collect(),
        })
    }

    /// A lesson that stays in its place may change entirely. One that has moved needs its title
    /// and one more feature, because different lessons often share a folder's name and a script.
    pub fn is_same_lesson(&self, other: &Self) -> bool {
        let [folder, title, script] = [0, 1, 2].map(|at| self.features[at] == other.features[at]);
        self.path == other.path || title && (folder || script)
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {}", self.lang, self.path, self.features.join(" "))?;
        self.pictures
            .iter()
            .try_for_each(|picture| write!(f, " {picture}"))
    }
}

/// Carriage returns do not count, because Git adds them on Windows.
pub fn checksum(bytes: &[u8]) -> String {
    let mut crc = crc32fast::Hasher::new();
    bytes
        .split(|byte| *byte == b'\r')
        .for_each(|piece| crc.update(piece));
    format!("{:08x}", crc.finalize())
}
