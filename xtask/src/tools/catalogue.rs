//! The versions of the tools, and where each can be had.

use super::download::{Archive, Checksum};

pub(crate) struct Tool {
    /// The first one names the tool. All of them must be in one folder.
    pub(super) programs: &'static [&'static str],
    /// The name on both crates.io and conda-forge.
    pub(super) package: &'static str,
    /// The version that we install.
    pub(super) version: &'static str,
    /// Judges the version that an installed program reports.
    pub(super) is_compatible: fn(&str) -> bool,
    pub(super) archive: Option<Archive>,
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
    package: "trunk",
    // conda-forge has no newer version, and compiling one would keep a newcomer waiting.
    version: "0.21.14",
    // This is the oldest version that reads all options in `web/index.html`.
    is_compatible: |version| {
        let numbers: Result<Vec<u32>, _> = version.split('.').map(str::parse).collect();
        numbers.is_ok_and(|numbers| numbers[..] >= [0, 21, 0][..])
    },
    archive: Some(Archive {
        path: "trunk-rs/trunk/releases/download/v{version}/trunk-{target}",
        windows_extension: "zip",
        checksum: Checksum::Pinned([
            "a67f4054b249fe9acc5fabc25de1aebf19783aca3ad6ff64bf34d7da44d0ea20",
            "e8e2a2bb423ce6702ab9f4f02f8c9ae99d790f0301f7634e986b2dd8706019cc",
            "f1ba0e3bbe24e0ae219c6d22c33e24e2825c1608dd27c2556e323495110f1a95",
            "764e299dd50d89442a4e96a236349f57961984b701e74d3dbdb39cd1c9f5101e",
            "cd6ac15b9daff0365e5695036791ef2ce3c63f61c014f5a8c532363266e4569c",
        ]),
    }),
    // Trunk needs no TLS, because we provide all tools that it would download.
    source: Source::Registry(&["--no-default-features"]),
};

pub(crate) const MDBOOK: Tool = Tool {
    programs: &["mdbook"],
    package: "mdbook",
    version: "0.5.2",
    // Our template uses the ids and the scripts of mdBook 0.5, which other series name differently.
    is_compatible: |version| {
        let patch = version.strip_prefix("v0.5.");
        patch.is_some_and(|patch| patch.parse().is_ok_and(|patch: u32| patch >= 2))
    },
    archive: Some(Archive {
        path: "rust-lang/mdBook/releases/download/v{version}/mdbook-v{version}-{target}",
        windows_extension: "zip",
        checksum: Checksum::Pinned([
            "8e9d802bbecea34380aabfc65bec4fdba23c07453ef2c7e06fa34c282082e2c4",
            "fb229bfdc68dd6c93692e64c502a67a8d3d2fc35c37c61fc72768843e6476add",
            "17cc64478ec279a73881420e850bd8f9d460552e56b50159ff465bc97eb90d6c",
            "da2f55653e96e3f6e1c53e2e13e91cc0cfbce8ab971c2e0de792c0f1f8d24222",
            "e78fa1159bfc381d03f9c6659c48c883706497dc63c9153007a8a4c8df8da166",
        ]),
    }),
    // The other default features are a web server and a file watcher.
    source: Source::Registry(&["--no-default-features", "--features=search"]),
};

#[cfg(test)]
mod tests {
    use super::*;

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
}
