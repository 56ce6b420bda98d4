//! The versions of the tools, and where each can be had.

use super::download::{Archive, Checksum};

pub(crate) struct Tool {
    /// The first one names the tool and its crate. All of them must be in one folder.
    pub(super) programs: &'static [&'static str],
    /// The version that we download or compile.
    pub(super) version: &'static str,
    /// Judges the version that an installed program reports.
    pub(super) is_compatible: fn(&str) -> bool,
    pub(super) archive: Archive,
    /// The compatible packages on conda-forge, whose newest can be older than `version`.
    pub(super) conda: Option<&'static str>,
    pub(super) source: Source,
}

/// What is compiled if no ready program can be had. Each variant holds more arguments for Cargo.
pub(super) enum Source {
    Registry(&'static [&'static str]),
    /// Our own package `xtask/NAME`, which leaves out the parts of the tool that we do not need.
    Wrapper(&'static [&'static str]),
}

impl Tool {
    pub(super) const fn name(&self) -> &'static str {
        self.programs[0]
    }
}

pub(super) const TRUNK: Tool = Tool {
    programs: &["trunk"],
    version: "0.22.1",
    // This is the oldest version that reads all options in `web/index.html`.
    is_compatible: |version| {
        let numbers: Result<Vec<u32>, _> = version.split('.').map(str::parse).collect();
        numbers.is_ok_and(|numbers| numbers[..] >= [0, 21, 0][..])
    },
    archive: Archive {
        path: "trunk-rs/trunk/releases/download/v{version}/trunk-{target}",
        windows_extension: "zip",
        checksum: Checksum::Pinned([
            "a1fe5cd6b053f5a76f66b598d296022a7f06f56def6013cc16cd6897d53f5363",
            "8c84a939aaf48bbdac2d78195c932adb319e610fb2cbf791bae07b2660cf3e46",
            "55b5cf2d6a23201f555cc561cc07157989581cc720a260505f8e98aae67abcf7",
            "18e381936c848700fefb9ee3f64f362419fab700200eefee323ebc0d00a8e9db",
            "1cc65012a9df60b02db948f5a3f0601e594ce952efb1cfd23147c9021c9f7d75",
        ]),
    },
    conda: Some("trunk>=0.21"),
    // Trunk does not compile without TLS. Unlike `native-tls`, `rustls` needs no system library.
    source: Source::Registry(&["--no-default-features", "--features=rustls"]),
};

pub(crate) const MDBOOK: Tool = Tool {
    programs: &["mdbook"],
    version: "0.5.4",
    // Our template uses the ids and the scripts of mdBook 0.5, which other series name differently.
    is_compatible: |version| {
        let patch = version.strip_prefix("v0.5.");
        patch.is_some_and(|patch| patch.parse().is_ok_and(|patch: u32| patch >= 2))
    },
    archive: Archive {
        path: "rust-lang/mdBook/releases/download/v{version}/mdbook-v{version}-{target}",
        windows_extension: "zip",
        checksum: Checksum::Pinned([
            "5222beabd3e37dc5be0d18ff99b79058469354db5c220153a1b92db5ba12be89",
            "753e5c5c363ee8a56972344dcf91466f005a51db84a7aeffe427ae3ef83d6d44",
            "a47d7bf0d5d670cff9ee6cce95537cbeb62dc10704d9e7131ffbd13e2b59a5de",
            "03e8a6d8b13a2971e0b3280affd03b388373c1485e26f73407c3a76b0b1838df",
            "8a6b2421aa522de06d746871d2b8fff9c8d71773467e310a4516d2566e7f2de4",
        ]),
    },
    conda: Some("mdbook>=0.5.2,<0.6"),
    // The other default features are a web server and a file watcher.
    source: Source::Registry(&["--no-default-features", "--features=search"]),
};

/// Its version must equal the one in `Cargo.lock`. If trunk finds any other version, it tries to
/// download the right one.
pub(super) const BINDGEN: Tool = Tool {
    programs: &["wasm-bindgen"],
    version: "0.2.132",
    is_compatible: |version| version == BINDGEN.version,
    archive: Archive {
        path: "wasm-bindgen/wasm-bindgen/releases/download/\
               {version}/wasm-bindgen-{version}-{target}",
        windows_extension: "tar.gz",
        checksum: Checksum::Published("sha256sum"),
    },
    conda: None,
    source: Source::Wrapper(&["--bin=wasm-bindgen"]),
};

pub(super) const BINDGEN_WITH_TEST_RUNNER: Tool = Tool {
    programs: &["wasm-bindgen", "wasm-bindgen-test-runner"],
    source: Source::Wrapper(&["--features=test-runner"]),
    ..BINDGEN
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::places;

    #[test]
    fn any_trunk_from_the_oldest_one_on_is_compatible() {
        for version in [TRUNK.version, "0.21.0", "0.22.1", "1.0.0"] {
            assert!((TRUNK.is_compatible)(version), "{version}");
        }
        for version in ["0.20.3", "0.9.30", "0.21.0-alpha.1", "unknown", ""] {
            assert!(!(TRUNK.is_compatible)(version), "{version}");
        }
    }

    #[test]
    fn only_the_mdbook_series_of_our_template_is_compatible() {
        for version in [&format!("v{}", MDBOOK.version), "v0.5.10"] {
            assert!((MDBOOK.is_compatible)(version), "{version}");
        }
        for version in ["v0.4.52", "v0.5.0-beta.1", "v0.6.0", ""] {
            assert!(!(MDBOOK.is_compatible)(version), "{version}");
        }
    }

    fn locked_version(lock: &str, package: &str) -> Option<String> {
        let text = std::fs::read_to_string(places::root().join(lock)).expect(lock);
        let text = text.replace("\r\n", "\n");
        let (_, rest) = text.split_once(&format!("name = \"{package}\"\nversion = \""))?;
        rest.split('"').next().map(str::to_owned)
    }

    #[test]
    fn the_page_and_the_tools_agree_on_the_version_of_wasm_bindgen() {
        for (lock, package) in [
            ("Cargo.lock", "wasm-bindgen"),
            ("xtask/wasm-bindgen/Cargo.lock", "wasm-bindgen-cli"),
            ("xtask/wasm-bindgen/Cargo.lock", "zablab-wasm-bindgen"),
        ] {
            let locked = locked_version(lock, package);
            assert_eq!(locked.as_deref(), Some(BINDGEN.version), "{package}");
        }
    }
}
