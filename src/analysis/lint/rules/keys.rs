//! Keys that do nothing, and values that RocketMQ does not take.

use std::collections::BTreeSet;

use super::{Rule, Said, Scene, Settings};
use crate::analysis::lint::checks::{self, newest_key};
use crate::analysis::lint::code::CONFIG_LINE;
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Diagnostic, Sentence, say};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, Absence, ConfigFile, Table};

pub(super) const RULES: &[Rule] = &[Rule::Line(wrong_line), Rule::Line(blank_behind), Rule::Scene(in_unread_files)];

const FILES: [(ConfigFile, &str); 4] = [
    (ConfigFile::Broker, "broker"),
    (ConfigFile::NameServer, "name server"),
    (ConfigFile::Controller, "controller"),
    (ConfigFile::Proxy, "proxy"),
];

/// From here on, `mapedFileSize…` is spelt `mappedFileSize…`; no other key has gone between 4.2.0 and the oldest table.
const RESPELT: Version = Version::new(4, 5, 2);

fn wrong_line(settings: &Settings, entry: &ConfigEntry) -> Said {
    let (file, name) = (settings.file(), entry.key.as_str());
    if settings.is_checked {
        return None;
    }
    if name.starts_with("mapedFileSize")
        || (name.starts_with("mappedFileSizeCo") && settings.version.is_some_and(|it| it < RESPELT))
    {
        return respelt(settings.version, entry);
    }
    // A name server with a controller in it has one file for both.
    let is_embedded = settings.get("enableControllerInNamesrv").is_some();
    let embedded =
        || [ConfigFile::NameServer, ConfigFile::Controller].into_iter().find_map(|file| newest_key(file, name));
    let Some(key) = newest_key(file, name).or_else(|| is_embedded.then(embedded)?) else {
        return if is_spelt_freely(settings, name) { None } else { Some(unknown(settings, entry)) };
    };
    renamed(settings, entry)
        .or_else(|| absent(settings, entry))
        .or_else(|| checks::misread(&key, &entry.value, settings.version))
}

/// Who mends the command should not meet the next fault only then.
fn in_unread_files(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let mut seen = BTreeSet::new();
    for server in scene.servers.iter().filter(|server| !server.part.can_read_mounted) {
        let unread =
            server.part.mounted.iter().filter(|id| scene.found.readers(**id).next().is_none() && seen.insert(**id));
        for text in unread.filter_map(|id| scene.found.file(*id)) {
            let file =
                Settings { version: server.settings.version, ..Settings::of_file(scene.sources, server.role, text) };
            found.extend(file.entries.iter().filter_map(|entry| wrong_line(&file, entry)));
        }
    }
}

/// Where the version is known, so is whether the blank counts.
fn blank_behind(settings: &Settings, entry: &ConfigEntry) -> Said {
    let is_name = ["brokerName", "brokerClusterName", "brokerIP1"].contains(&entry.key.as_str())
        || entry.key.starts_with("storePath");
    (settings.version.is_none() && is_name && entry.value.ends_with([' ', '\t']) && !entry.value.trim().is_empty())
        .then(|| {
            let message = say!("before 5.2.0, the blank at the end is a part of the value of `{}`", entry.key.value);
            entry.value.info(CONFIG_LINE, message).help("take the blanks out")
        })
}

const REMOVE: &str = "remove the key";

fn respelt(version: Option<Version>, entry: &ConfigEntry) -> Said {
    let (key, is_old) = (checks::shown_key(&entry.key, &entry.value), checks::is_better_ignored(&entry.key));
    let message = match version {
        Some(version) if version < RESPELT && is_old => return None,
        Some(version) if version < RESPELT => say!("`{}` is ignored: it was added in RocketMQ {}", key, RESPELT),
        _ => say!("`{}` is ignored: it was removed in RocketMQ {}", key, RESPELT),
    };
    Some(entry.key.warning(checks::UNKNOWN_KEY, message).help(REMOVE))
}

/// Up to 5.3.3, a proxy ignores case, `_` and `-` in its keys.
fn is_spelt_freely(settings: &Settings, name: &str) -> bool {
    let is_early =
        settings.role == Role::Proxy && settings.version.is_none_or(|version| version < Version::new(5, 4, 0));
    let table = settings.version.and_then(|version| keys::for_version(version).table()).or_else(|| Table::all().last());
    is_early
        && !name.contains('.')
        && table.is_some_and(|table| table.keys(ConfigFile::Proxy).any(|known| checks::is_same_key(known.name, name)))
}

/// Reports a key that this version reads under another name. An unknown version counts as a current one.
fn renamed(settings: &Settings, entry: &ConfigEntry) -> Said {
    let (key, rename) = (entry.key.as_str(), keys::rename(settings.file(), &entry.key)?);
    let (message, name) = match settings.version.is_none_or(|version| version >= rename.since) {
        true if key == rename.old => {
            (say!("`{}` is ignored: RocketMQ {} renamed it to `{}`", key, rename.since, rename.new), rename.new)
        }
        false if key == rename.new => {
            (say!("`{}` is ignored: before RocketMQ {} its name is `{}`", key, rename.since, rename.old), rename.old)
        }
        _ => return None,
    };
    let help = if settings.get(name).is_some() { REMOVE.into() } else { say!("write `{}`", name) };
    Some(entry.key.warning(checks::UNKNOWN_KEY, message).help(help))
}

/// Reports a key that only other versions have.
fn absent(settings: &Settings, entry: &ConfigEntry) -> Said {
    let (file, key, version) = (settings.file(), entry.key.as_str(), settings.version?);
    let table = keys::for_version(version)
        .table()
        .or_else(|| Table::all().find(|oldest| oldest.version().major == version.major))?;
    // A program that this version does not have at all has its own finding.
    if table.key(file, key).is_some() || is_spelt_freely(settings, key) || table.keys(file).next().is_none() {
        return None;
    }
    if let Some(exact) = table.keys(file).find(|known| known.name.eq_ignore_ascii_case(key)) {
        return Some(wrong_case(settings, entry, exact.name));
    }
    let (message, help) = match table.absence(file, key)? {
        // A key can be older than the first table that has it.
        Absence::Until(first) if first.major == version.major && table.version() != version => return None,
        Absence::Until(first) => (
            say!("`{}` is ignored: it was added in RocketMQ {}", key, first),
            say!("remove the key, or upgrade to RocketMQ {} or later", first),
        ),
        Absence::Since(last) => {
            let acl = "use ACL 2.0: set `authenticationEnabled`, `authorizationEnabled` and their providers";
            let help = if key == "enableACL" && settings.is_on(key) { acl } else { REMOVE };
            (say!("`{}` is ignored: it was removed in RocketMQ {}", key, last), help.into())
        }
    };
    Some(entry.key.warning(checks::UNKNOWN_KEY, message).help(help))
}

fn wrong_case(settings: &Settings, entry: &ConfigEntry, name: &str) -> Diagnostic {
    let severity = checks::ignored_severity(settings.file(), Some(name), entry, settings);
    let message = say!("`{}` is ignored: keys are case-sensitive", entry.key.value);
    entry.key.finding(severity, checks::UNKNOWN_KEY, message).help(say!("write `{}`", name))
}

/// Reports a key that no version reads from this file.
fn unknown(settings: &Settings, entry: &ConfigEntry) -> Diagnostic {
    let (file, key) = (settings.file(), entry.key.as_str());
    let meant = Table::all().last().and_then(|table| checks::meant_key(table, file, key));
    if let Some(name) = meant.filter(|name| name.eq_ignore_ascii_case(key)) {
        return wrong_case(settings, entry, name);
    }
    if let Some((other, word)) = FILES.iter().find(|(other, _)| newest_key(*other, key).is_some()) {
        // Name servers and controllers are often given a copy of the file of the brokers.
        let is_copy = *other == ConfigFile::Broker && matches!(settings.role, Role::NameServer | Role::Controller);
        let severity = checks::ignored_severity(*other, (!is_copy).then_some(key), entry, settings);
        let message = say!("`{}` is ignored here: only the {} reads it", key, Sentence::from(*word));
        return entry
            .key
            .finding(severity, checks::UNKNOWN_KEY, message)
            .help("move it to the config file of that server");
    }
    let shown = checks::shown_key(key, &entry.value);
    let message = if checks::key_prefix(key) == key {
        say!("`{}` is ignored: RocketMQ 4.9 and later have no such key", shown)
    } else {
        say!("`{}` is ignored: it contains a character that no key has", shown)
    };
    let found = entry.key.finding(checks::ignored_severity(file, meant, entry, settings), checks::UNKNOWN_KEY, message);
    found.help(meant.map_or_else(|| REMOVE.into(), Sentence::suggestion))
}
