//! `backup init`: sets up a vault for one member, and prints the line that schedules its job.

use std::env;
use std::path::{Path, PathBuf};

use serde::Serialize;
use zablab_core::storage::backup::BackupId;

use super::expiry::{self, GOOD_CHAINS};
use super::setup::{self, Member, Policy, Setup};
use crate::args::InitOptions;
use crate::backup::chain::Chain;
use crate::backup::failures::{ends_at, refused};
use crate::backup::judgement::Doubt;
use crate::backup::places::mount_warning;
use crate::backup::retention::Plan;
use crate::backup::vault::VaultDir;
use crate::output::{self, CliError};

#[derive(Serialize)]
struct InitJson<'a> {
    #[serde(flatten)]
    setup: &'a Setup,
    /// Where the job asks the server.
    address: Option<String>,
    would_remove: Vec<&'a BackupId>,
    crontab: &'a str,
}

pub fn init(options: &InitOptions) -> Result<bool, CliError> {
    let dir = setup::whole_path(&options.vault)?;
    let config = setup::whole_path(&options.config)?;
    let crontab = crontab_line(&dir)?;
    let server = setup::locate(&config, &dir)?;
    if let Some(why) = setup::without_log(&server) {
        return Err(refused(&why));
    }
    let before = if dir.is_dir() {
        Setup::read(&dir)?
    } else {
        None
    };
    let mut setup = before.clone().unwrap_or_else(|| Setup {
        source: server.name.clone(),
        ..Setup::default()
    });
    (setup.config, setup.member) = (config, Member::of(&server));
    setup.policy = policy(options, setup.policy);
    setup.has_moved |= options.moved;
    setup.follow(&server);
    if let Some(why) = before.and_then(|it| other_server(&it, &setup, options.moved)) {
        return Err(ends_at(&dir, &why));
    }
    let address = setup
        .policy
        .server_check
        .then(|| setup::client_address(&server));
    let address = address.transpose().map_err(|why| refused(&why))?;
    let address = address.map(|it| it.to_string());
    let new_place = mount_warning(&dir);
    let mut vault = VaultDir::change(&dir)?;
    server.claim(&mut vault, &setup.earlier_sources)?;
    setup.write(&dir)?;
    new_place.iter().for_each(|it| eprintln!("warning: {it}"));
    if let Some(doubt) = vault.catalog_fault().map(Doubt::OrderUnknown) {
        eprintln!(
            "warning: {doubt}. Run init again after the first run, to see what the next deletes"
        );
    }

    // The first run may add a good chain of its own.
    let trust = |chain: &Chain| expiry::known_failure(&setup, chain);
    let plan = Plan::of(&vault, expiry::keep(&setup, GOOD_CHAINS - 1), &trust);
    if options.json {
        output::print_json(&InitJson {
            setup: &setup,
            address,
            would_remove: plan.going().into_iter().map(|it| &it.id).collect(),
            crontab: &crontab,
        })?;
    } else {
        output::print(&in_words(&dir, &setup, address, &plan, &crontab))?;
    }
    Ok(true)
}

fn policy(options: &InitOptions, before: Policy) -> Policy {
    Policy {
        full_every_hours: options.full_every.unwrap_or(before.full_every_hours),
        keep_days: options.keep_days.unwrap_or(before.keep_days),
        server_check: options.server_check.unwrap_or(before.server_check),
        restore_check: options.restore_check.unwrap_or(before.restore_check),
    }
}

/// Says why a vault cannot pass to this server, whose job would prune the earlier backups as its
/// own. Members of two ensembles may have the same `myid`, so only the user can confirm a move.
fn other_server(before: &Setup, new: &Setup, has_moved: bool) -> Option<String> {
    let (was, is) = (&before.member, &new.member);
    let has_other_myid = was.myid.zip(is.myid).is_some_and(|(was, is)| was != is);
    let is_same = was == is && (before.config == new.config || before.source == new.source);
    let next = match has_other_myid {
        true => "",
        false if is_same || has_moved => return None,
        false => " or, if this is the same one, add --moved",
    };
    Some(format!(
        "it was set up for {was} with {}, and this is {is} with {}. Give each server a vault of \
         its own{next}",
        before.config.display(),
        new.config.display()
    ))
}

/// The whole path by which the program was called, because cron searches only a few folders. A
/// symbolic link is kept, as an upgrade often points it at a new release.
fn program() -> Result<PathBuf, CliError> {
    let real = env::current_exe().map_err(|e| refused(&e.to_string()))?;
    let called = PathBuf::from(env::args_os().next().unwrap_or_default());
    let folders = match called.components().count() {
        1 => env::var_os("PATH").unwrap_or_default(),
        _ => ".".into(),
    };
    let paths = env::split_paths(&folders).map(|it| it.join(&called));
    let mut same = paths.filter(|it| same_file::is_same_file(it, &real).unwrap_or(false));
    same.next()
        .map_or(Ok(real.clone()), |it| setup::whole_path(&it))
}

fn crontab_line(vault: &Path) -> Result<String, CliError> {
    let program = program()?;
    let [program, vault] = [&*program, vault].map(Path::to_string_lossy);
    if let Some(path) = [&program, &vault].into_iter().find(|it| it.contains('\n')) {
        let why = format!("a crontab cannot hold the line break in {path:?}: use another path");
        return Err(refused(&why));
    }
    let command = shlex::try_join([&*program, "backup", "run", &*vault]);
    let command = command.map_err(|e| refused(&e.to_string()))?;
    // For cron, a percent sign ends the command.
    Ok(format!(
        "30 * * * * {} >/dev/null",
        command.replace('%', "\\%")
    ))
}

fn in_words(dir: &Path, setup: &Setup, address: Option<String>, plan: &Plan, line: &str) -> String {
    let count = |count: u32, unit: &str| match count {
        1 => format!("1 {unit}"),
        _ => format!("{count} {unit}s"),
    };
    let period = match setup.policy.full_every_hours {
        hours if hours.is_multiple_of(24) => count(hours / 24, "day"),
        hours => count(hours, "hour"),
    };
    let mut lines = vec![
        format!(
            "{} is set up for {}, with {}",
            dir.display(),
            setup.member,
            setup.config.display()
        ),
        format!(
            "a full backup is due after {period}, and a restore can go back {}",
            count(setup.policy.keep_days, "day")
        ),
    ];
    lines.extend(address.map(|it| format!("each run asks {it} for its last zxid")));
    lines.extend(
        setup
            .policy
            .not_checked()
            .iter()
            .map(|it| format!("not checked: {it}")),
    );
    let going = Vec::from_iter(plan.sets.iter().filter(|it| it.reasons.is_empty()));
    lines.extend(
        going
            .iter()
            .map(|it| format!("the first run may delete {}", it.name())),
    );
    if going.is_empty() {
        lines.push("the first run deletes nothing".to_owned());
    }
    lines.push("add this line to the crontab, and alert on any exit code but 0:".to_owned());
    lines.push(line.to_owned());
    lines.into_iter().map(|it| it + "\n").collect()
}
