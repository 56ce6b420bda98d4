//! Checks the settings of `zoo.cfg` as a server does before it opens any other file. The member list (the `server.N` lines)
//! is not checked here.
//!
//! In ZooKeeper: `QuorumPeerConfig.parseProperties`.

use std::net::{IpAddr, Ipv6Addr};

use zablab_core::protocol::Profile;

use super::ConfigFault;
use super::properties::{ConfigEntry, Properties};
use crate::server_files::release::Release;

/// Settings that are 32-bit numbers.
const NUMBERS: [&str; 16] = [
    "autopurge.purgeInterval",
    "autopurge.snapRetainCount",
    "clientPort",
    "clientPortListenBacklog",
    "connectToLearnerMasterLimit",
    "electionAlg",
    "initLimit",
    "maxClientCnxns",
    "maxSessionTimeout",
    "minSessionTimeout",
    "multiAddress.reachabilityCheckTimeoutMs",
    "observerMasterPort",
    "quorum.cnxn.threads.size",
    "secureClientPort",
    "syncLimit",
    "tickTime",
];
/// Settings that are 64-bit numbers.
const LONG_NUMBERS: [&str; 3] = [
    "jvm.pause.info-threshold.ms",
    "jvm.pause.sleep.time.ms",
    "jvm.pause.warn-threshold.ms",
];
/// Settings that must be `true` or `false`. All other boolean settings treat an unknown word as false.
const SWITCHES: [&str; 15] = [
    "jvm.pause.monitor",
    "localSessionsEnabled",
    "localSessionsUpgradingEnabled",
    "multiAddress.enabled",
    "multiAddress.reachabilityCheckEnabled",
    "portUnification",
    "quorum.auth.enableSasl",
    "quorum.auth.learnerRequireSasl",
    "quorum.auth.serverRequireSasl",
    "quorumListenOnAllIPs",
    "reconfigEnabled",
    "sslQuorum",
    "sslQuorumReloadCertFiles",
    "standaloneEnabled",
    "syncEnabled",
];
/// Pairs of boolean settings in which the first may be true only if the second is.
const NEEDS: [(&str, &str); 3] = [
    ("quorum.auth.learnerRequireSasl", "quorum.auth.enableSasl"),
    ("quorum.auth.serverRequireSasl", "quorum.auth.enableSasl"),
    (
        "quorum.auth.serverRequireSasl",
        "quorum.auth.learnerRequireSasl",
    ),
];
/// The providers of metrics that come with ZooKeeper, below `org.apache.zookeeper.metrics`.
const PROVIDERS: [&str; 3] = [
    "impl.DefaultMetricsProvider",
    "impl.NullMetricsProvider",
    "prometheus.PrometheusMetricsProvider",
];
/// The default `tickTime` in milliseconds.
const TICK: i32 = 3_000;
/// An hour in milliseconds.
const HOUR: i64 = 3_600_000;
const PURGE_INTERVAL: &str = "autopurge.purgeInterval";

/// The errors for which the ZooKeeper version `release` would reject these settings.
pub fn faults(settings: &Properties, release: Release) -> Vec<ConfigFault> {
    let entries = settings.all().into_iter();
    let mut faults: Vec<ConfigFault> = entries.filter_map(value_fault).collect();
    for (key, needed) in NEEDS {
        if let Some(entry) = settings.get(key)
            && settings.is(key, false)
            && !settings.is(needed, false)
        {
            let why = format!("{key} needs {needed}=true");
            faults.push(entry.fault(why, format!("set {needed}=true, or remove this line")));
        }
    }
    for port in ["clientPort", "secureClientPort"] {
        if let Some(address) = settings.get(&format!("{port}Address"))
            && !has_port(settings, port, release)
        {
            let why = format!("{port}Address is set, and {port} is not");
            faults.push(address.fault(why, format!("set {port}, or remove this line")));
        }
    }
    faults.extend(timeouts(settings));
    faults.extend(ssl_provider(settings, release));
    faults
}

/// Whether the port `key` is set. Release 3.8.0 treats port 0 as unset, while later releases let the system choose a port.
pub fn has_port(settings: &Properties, key: &str, release: Release) -> bool {
    let is_none = release == Profile::V3_8_0.into() && settings.number(key) == Some(0);
    settings.get(key).is_some() && !is_none
}

/// Checks that `initLimit` and `syncLimit` are set and not 0, which only a member of an ensemble needs. In ZooKeeper:
/// `QuorumPeerConfig.checkValidity`.
pub fn limits(settings: &Properties) -> impl Iterator<Item = ConfigFault> {
    let usual = [("initLimit", 10), ("syncLimit", 5)].into_iter();
    usual.filter_map(|(key, ticks)| {
        let next = format!("set it, as in {key}={ticks}");
        let why = |state: &str| format!("{key} is {state}, and a member of an ensemble needs it");
        match settings.get(key) {
            None => Some(ConfigFault::new(&settings.file, why("not set"), next)),
            Some(entry) => (settings.number(key) == Some(0)).then(|| entry.fault(why("0"), next)),
        }
    })
}

/// The fault that releases up to 3.9 find in a setting that later ones accept.
pub fn too_new(settings: &Properties) -> Option<ConfigFault> {
    let entry = settings
        .all()
        .into_iter()
        .find(|entry| is_interval_with_unit(entry))?;
    Some(entry.fault(
        format!(
            "the unit in {} needs ZooKeeper 3.10 or later; 3.8 and 3.9 refuse the line",
            entry.key
        ),
        "if the server is that new, use --as 3.10.0; otherwise give whole hours without a unit",
    ))
}

/// Notes a purge interval that overflows, because 3.10 holds it as milliseconds in 32 bits.
pub fn purge_note(settings: &Properties, release: Release) -> Option<String> {
    let entry = settings.get(PURGE_INTERVAL)?;
    let hours = settings.number(PURGE_INTERVAL);
    let ms = ms_by_unit(entry.value()).or(hours.map(|it| i64::from(it) * HOUR))?;
    (release == Release::V3_10_0 && ms > i32::MAX.into()).then(|| {
        format!(
            "{}: {PURGE_INTERVAL} overflows in 3.10, so the server purges at another interval or \
             never; give at most 596 hours",
            entry.at
        )
    })
}

/// Whether this is a purge interval such as `30m`.
fn is_interval_with_unit(entry: &ConfigEntry) -> bool {
    entry.key == PURGE_INTERVAL && ms_by_unit(entry.value()).is_some()
}

/// Parses a time with a unit into milliseconds. In ZooKeeper: `Time.parseTimeInterval`.
fn ms_by_unit(value: &str) -> Option<i64> {
    let (number, unit) = value.split_at(value.find(char::is_alphabetic)?);
    let unit = match unit {
        "ms" | "MS" => 1,
        "s" | "S" => 1_000,
        "m" | "M" => 60_000,
        "h" | "H" => HOUR,
        "d" | "D" => 24 * HOUR,
        _ => return None,
    };
    Some(i64::from(number.parse::<i32>().ok()?) * unit)
}

fn value_fault(entry: &ConfigEntry) -> Option<ConfigFault> {
    let (key, value) = (entry.key.as_str(), entry.value());
    let number = value.parse::<i32>().ok();
    let is_either = |words: [&str; 2]| words.iter().any(|it| value.eq_ignore_ascii_case(it));
    let wanted = match key {
        _ if is_interval_with_unit(entry) => return None,
        _ if NUMBERS.contains(&key) && number.is_none() => "a whole number of 32 bits",
        _ if LONG_NUMBERS.contains(&key) && value.parse::<i64>().is_err() => "a whole number",
        _ if SWITCHES.contains(&key) && !is_either(["true", "false"]) => "true or false",
        "peerType" if !is_either(["observer", "participant"]) => "observer or participant",
        "electionAlg" if number != Some(3) => "3",
        "tickTime" if number == Some(0) => "above 0",
        "clientPort" | "secureClientPort" if port(value).is_none() => "a port up to 65535",
        "clientPortAddress" | "secureClientPortAddress" if !may_be_host(value) => {
            "a host name or an address, without a port"
        }
        // ZooKeeper's parser looks at the first two characters of a relative path, and fails when there are fewer.
        "dataDir" | "dataLogDir"
            if !value.starts_with('/') && value.trim_end_matches('/').chars().count() < 2 =>
        {
            "an absolute path, or a relative one of two characters or more"
        }
        "metricsProvider.className" if !may_be_provider(value) => "the name of a class that exists",
        _ => return None,
    };
    Some(entry.is_not(wanted))
}

/// Parses a port number as Java does: first as a signed integer, and then with a range check.
pub fn port(text: &str) -> Option<u16> {
    text.parse::<i32>().ok()?.try_into().ok()
}

/// Parses a host that is written as an IP address.
pub fn literal(host: &str) -> Option<IpAddr> {
    let bare = host.strip_circumfix('[', ']');
    let without_zone = bare.unwrap_or(host).split('%').next()?;
    let six = without_zone.parse::<Ipv6Addr>().ok().map(IpAddr::from);
    six.or_else(|| host.parse().ok())
}

/// Names are not looked up, so this refuses only text that cannot be a host name or an address.
fn may_be_host(host: &str) -> bool {
    let is_of_name = |sign: char| sign.is_ascii_alphanumeric() || ".-_".contains(sign);
    let is_too_large = |part: &str| part.parse::<u32>().is_ok_and(|part| part > 255);
    let is_numeric = host
        .chars()
        .all(|sign| sign.is_ascii_digit() || sign == '.');
    let is_bad_address = is_numeric && host.contains('.') && host.split('.').any(is_too_large);
    literal(host).is_some() || (host.chars().all(is_of_name) && !is_bad_address)
}

/// Whether `class` could name a metrics provider. The class path is unknown, so any well-formed third-party class is accepted.
fn may_be_provider(class: &str) -> bool {
    match class.strip_prefix("org.apache.zookeeper.metrics.") {
        Some(own) => PROVIDERS.contains(&own),
        None => is_class_name(class),
    }
}

pub fn is_class_name(class: &str) -> bool {
    let is_of_name = |sign: char| sign.is_ascii_alphanumeric() || "._$".contains(sign);
    !class.is_empty() && class.chars().all(is_of_name)
}

fn timeouts(settings: &Properties) -> Option<ConfigFault> {
    let tick = settings.number("tickTime").unwrap_or(TICK);
    let limit = |key: &str, ticks: i32| {
        let set = settings.number(key).filter(|ms| *ms != -1);
        set.unwrap_or(tick.wrapping_mul(ticks))
    };
    let (min, max) = (
        limit("minSessionTimeout", 2),
        limit("maxSessionTimeout", 20),
    );
    let keys = ["minSessionTimeout", "maxSessionTimeout", "tickTime"];
    let entry = keys.iter().find_map(|key| settings.get(key))?;
    (min > max).then(|| {
        entry.fault(
            format!("minSessionTimeout ({min}) is above maxSessionTimeout ({max})"),
            "correct one of them; unless set, they are 2 and 20 times tickTime",
        )
    })
}

fn ssl_provider(settings: &Properties, release: Release) -> Option<ConfigFault> {
    let entry = settings.get("ssl.authProvider")?;
    let key = format!("authProvider.{}", entry.value());
    let is_known = entry.value() == "x509" || settings.get(&key).is_some();
    (has_port(settings, "secureClientPort", release) && !is_known).then(|| {
        let why = format!("ssl.authProvider names a scheme, and there is no {key}");
        entry.fault(why, format!("set {key} to the class of that scheme"))
    })
}
