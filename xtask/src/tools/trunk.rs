//! Finds or installs trunk, which builds the page.

use std::path::PathBuf;

use anyhow::Result;
use xshell::Shell;

/// The version that we install. Newer versions cannot be built with the project's Rust version.
const VERSION: &str = "0.21.14";
/// The oldest version that reads all options in `web/index.html`.
const OLDEST: [u32; 3] = [0, 21, 0];

pub(super) fn any(sh: &Shell) -> Result<PathBuf> {
    // Trunk needs no TLS, because we provide all tools that it would download.
    super::find_or_install(
        sh,
        "trunk",
        VERSION,
        is_compatible,
        &["--no-default-features"],
    )
}

fn is_compatible(version: &str) -> bool {
    let numbers: Result<Vec<u32>, _> = version.split('.').map(str::parse).collect();
    numbers.is_ok_and(|numbers| numbers[..] >= OLDEST[..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_release_from_the_oldest_one_on_is_compatible() {
        for version in [VERSION, "0.21.0", "0.22.1", "1.0.0"] {
            assert!(is_compatible(version), "{version}");
        }
        for version in ["0.20.3", "0.9.30", "0.21.0-alpha.1", "unknown", ""] {
            assert!(!is_compatible(version), "{version}");
        }
    }
}
