//! Connects unchanged ZooKeeper clients to `zablab live`.
//!
//! The tests themselves are in `tests/clients`, and each of them also replays the run that it saved. They need Java, the
//! jars of ZooKeeper and Curator, and kazoo and pytest in `PYTHONPATH`, which `cargo xtask test oracle` provides.

use std::process::Command;
use std::{env, iter};

use crate::datadirs::test_data;
use crate::program::program;

/// Runs pytest, and fails unless exactly `count` tests pass, so that a skipped test does not go unnoticed.
fn pytest(args: &[&str], count: usize) {
    let path = env::var_os("PATH").unwrap_or_default();
    let folders = iter::once(program().with_file_name("")).chain(env::split_paths(&path));
    // `-S` hides the user's packages, since kazoo's tests and pytest use whichever event loops and plugins they find.
    let done = Command::new("python3")
        .args(["-B", "-S", "-m", "pytest", "-c", "pytest.ini"])
        .args(args)
        .current_dir(test_data().join("clients"))
        .env("PATH", env::join_paths(folders).expect("they were in PATH"))
        .output()
        .expect("Python is installed");
    let [stdout, stderr] = [&done.stdout, &done.stderr].map(|it| String::from_utf8_lossy(it));
    let all_passed = stdout.contains(&format!("\n{count} passed"));
    assert!(
        done.status.success() && all_passed,
        "{count} tests should pass\n{stderr}{stdout}"
    );
}

mod kazoos_own_tests_pass {
    #[test]
    #[ignore = "starts real clients: cargo xtask test oracle"]
    fn sample() {
        super::pytest(&["-p", "kazoo_suite", "--sample"], 89);
    }

    #[test]
    #[ignore = "starts real clients: cargo xtask test all oracle"]
    fn whole() {
        super::pytest(&["-p", "kazoo_suite"], 230);
    }
}

mod the_lessons_code_is_safe_under_faults {
    #[test]
    #[ignore = "starts real clients: cargo xtask test oracle"]
    fn sample() {
        super::pytest(&["test_lessons.py", "-m", "quick"], 2);
    }

    #[test]
    #[ignore = "starts real clients: cargo xtask test all oracle"]
    fn whole() {
        super::pytest(&["test_lessons.py"], 30);
    }
}

mod fifty_clients_lose_nothing {
    #[test]
    #[ignore = "starts real clients: cargo xtask test oracle"]
    fn sample() {
        super::pytest(&["test_load.py", "-k", "sample"], 1);
    }

    #[test]
    #[ignore = "starts real clients: cargo xtask test all oracle"]
    fn whole() {
        super::pytest(&["test_load.py", "-k", "whole"], 1);
    }
}

#[test]
#[ignore = "starts real clients: cargo xtask test oracle"]
fn zkcli_survives_a_power_loss_and_renews_its_watches() {
    pytest(&["test_java.py", "-k", "zkcli"], 2);
}

#[test]
#[ignore = "starts real clients: cargo xtask test oracle"]
fn curators_lock_survives_a_power_loss() {
    pytest(&["test_java.py", "-k", "curator"], 1);
}

#[test]
#[ignore = "starts real clients: cargo xtask test oracle"]
fn kazoo_survives_a_power_loss_and_sees_an_expiry() {
    pytest(&["test_kazoo.py"], 3);
}

#[test]
#[ignore = "starts real clients: cargo xtask test oracle"]
fn only_the_naive_lock_of_the_lab_deadlocks() {
    pytest(&["../../static/examples/lock-lab"], 7);
}

#[test]
fn the_manual_shows_the_fixture_that_the_lab_uses() {
    let fixture = include_str!("../../../static/examples/lock-lab/conftest.py");
    assert!(include_str!("../../../docs/reference/live.md").contains(fixture));
}

mod the_map_of_a_program_finds_its_bug {
    #[test]
    #[ignore = "starts real clients: cargo xtask test oracle"]
    fn sample() {
        super::pytest(&["test_explore.py", "-m", "quick"], 5);
    }

    #[test]
    #[ignore = "starts real clients: cargo xtask test all oracle"]
    fn whole() {
        super::pytest(&["test_explore.py"], 23);
    }
}

#[test]
fn the_manual_shows_the_programs_that_are_tested() {
    let manual = include_str!("../../../docs/reference/programs.md");
    let guide = include_str!("../../../docs/guides/test-your-program.md");
    assert!(guide.contains(include_str!("../../../tests/clients/count_once.py")));
    assert!(manual.contains(include_str!("../../../tests/clients/programs/all.sh")));
}

#[test]
#[ignore = "starts real clients: cargo xtask test oracle"]
fn it_runs_on_as_a_background_job() {
    pytest(&["test_terminal.py"], 1);
}
