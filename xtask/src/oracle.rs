//! Finds or installs what the tests against real ZooKeeper servers need: Java, ZooKeeper's jars, Python and kazoo.
//!
//! It uses Debian's ZooKeeper 3.8.0, which starts no service. On other systems, `ZK_CLASSPATH` can name any release.

use std::path::Path;
use std::process::Command;

use anyhow::{Result, bail};
use xshell::Shell;

use crate::packages::{Missing, apt_get, root_on_debian};
use crate::places;

/// ZooKeeper's jars, a logger for them, and Python for the scripts that drive the servers. The lessons' samples need a JDK and kazoo.
/// Their shell recipes need `nc` and `curl`.
const PACKAGES: [&str; 7] = [
    "libzookeeper-java",
    "libslf4j-java",
    "default-jdk-headless",
    "python3",
    "python3-kazoo",
    "netcat-openbsd",
    "curl",
];
/// Where Debian puts the jars.
const JARS: [&str; 2] = [
    "/usr/share/java/zookeeper.jar",
    "/usr/share/java/slf4j-simple.jar",
];

/// Makes sure that real servers can be started on this machine.
pub(crate) fn ready(sh: &Shell) -> Result<()> {
    if is_here() {
        return Ok(());
    }
    if root_on_debian(sh) {
        apt_get(sh, &PACKAGES)?;
    }
    if is_here() {
        return Ok(());
    }
    let how = if places::on_path("apt-get").is_some() {
        format!("sudo apt-get install {}", PACKAGES.join(" "))
    } else {
        "a JDK, Python 3 with kazoo, nc, curl, and ZK_CLASSPATH=<the jars of a ZooKeeper release>"
            .to_owned()
    };
    bail!(Missing(format!(
        "a real ZooKeeper to compare with. Install it with\n  {how}"
    )))
}

fn is_here() -> bool {
    let given = std::env::var_os("ZK_CLASSPATH").is_some();
    let jars = given || JARS.iter().all(|jar| Path::new(jar).is_file());
    let programs = ["java", "javac", "python3", "nc", "curl"];
    jars && programs.iter().all(|name| places::on_path(name).is_some()) && has_kazoo()
}

/// Debian installs kazoo for its own Python, which need not be the first on `PATH`.
fn has_kazoo() -> bool {
    ["python3", "/usr/bin/python3"].iter().any(|python| {
        let import = Command::new(python).args(["-c", "import kazoo"]).output();
        import.is_ok_and(|it| it.status.success())
    })
}
