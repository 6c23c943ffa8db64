//! Lines of a config file that say something else than they seem to.

use super::{Extent, Rule, Said, Settings};
use crate::analysis::lint::checks;
use crate::analysis::lint::code::CONFIG_LINE;
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Diagnostic, Severity, say};
use crate::rocketmq::keys::{ConfigFile, Table};
use crate::yaml::slip;

pub(super) const RULES: &[Rule] = &[Rule::Line(misread), Rule::Line(twice), Rule::File(invalid_json)];

/// How the placeholders of shells and template engines begin.
const PLACEHOLDERS: [&str; 2] = ["$", "{{"];

/// Straight quotes, and what word processors and input methods replace them with.
const QUOTES: [char; 14] = ['"', '\'', '“', '”', '„', '‘', '’', '‚', '«', '»', '「', '」', '＂', '＇'];

/// No finding quotes the value, which can be a password.
fn misread(file: &Settings, entry: &ConfigEntry) -> Said {
    let (key, value) = (entry.key.as_str(), entry.value.as_str());
    if matches!(file.extent, Extent::Completed(_)) || file.role == Role::Proxy || value.starts_with("{\"") {
        return None;
    }
    // A line that has no key at all is reported as an unknown key.
    if !key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte)) {
        return None;
    }
    let is_key = |name: &&str| Table::all().any(|table| table.key(ConfigFile::Broker, name).is_some());
    let mut other_keys = value.split(' ').skip(1).filter_map(|word| Some(word.split_once('=')?.0)).filter(is_key);
    let has_comment = [" #", "\t#", " //"].iter().any(|mark| value.contains(mark));
    let is_quoted = value.trim_end().strip_prefix(QUOTES).is_some_and(|rest| rest.ends_with(QUOTES));
    let is_advertised = key == "brokerIP1";
    // A value that its type rejects is reported as that.
    let is_accepted = || {
        checks::newest_key(file.file(), key)
            .is_none_or(|key| checks::misread(&key, &entry.value, file.version).is_none())
    };
    let stray_text = if is_advertised { Severity::Error } else { Severity::Warning };
    let (severity, message, help) = match other_keys.next() {
        // `>` in YAML makes one line of a whole file.
        Some(_) if file.entries.len() == 1 && other_keys.next().is_some() => (
            Severity::Error,
            say!("the whole file is one line, so only `{}` is set, to all the rest of it", key),
            "write `|` in place of `>` behind the name of the file",
        ),
        Some(second) if !has_comment => (
            Severity::Error,
            say!("`{}` is ignored: it is part of the value of `{}`", second, key),
            "give each key a line of its own",
        ),
        _ if PLACEHOLDERS.iter().any(|opening| value.contains(opening)) => (
            Severity::Error,
            say!("the value of `{}` contains a variable or a command, which RocketMQ does not expand", key),
            "let a script write the file when the Pod starts, or write the value itself",
        ),
        _ if is_advertised && value.contains(['\n', '\r']) => {
            (Severity::Error, say!("the value of `{}` contains a line break", key), "write only the address")
        }
        _ if has_comment => (
            stray_text,
            say!("the comment is part of the value of `{}`: RocketMQ has no inline comments", key),
            "move the comment to a line of its own that starts with `#`",
        ),
        // Quotes in the list of name servers have their own finding.
        _ if is_quoted && key != "namesrvAddr" && (value.starts_with('"') || is_accepted()) => {
            (stray_text, say!("the quotes are part of the value of `{}`", key), "remove the quotes")
        }
        _ if value.contains(slip::is_invisible) && is_accepted() => (
            stray_text,
            say!("the value of `{}` contains an invisible character, such as a no-break space", key),
            "delete the value and type it again",
        ),
        _ => return None,
    };
    Some(entry.value.finding(severity, CONFIG_LINE, message).help(help))
}

/// The parser of the proxy accepts some invalid JSON, such as comments, but no truncated file.
fn invalid_json(file: &Settings) -> Said {
    let (place, is_truncated) = file.json_error.filter(|_| file.role == Role::Proxy)?;
    let found = if is_truncated {
        Diagnostic::error(CONFIG_LINE, "the proxy exits at startup: the JSON in its config file is incomplete")
    } else {
        Diagnostic::warning(CONFIG_LINE, "the config file of the proxy is not valid JSON, so its keys are not checked")
    };
    Some(found.at(place).help("check the quotes, commas and braces, and remove any comments"))
}

/// Several Pods read several files, of which each may say something else.
fn twice(file: &Settings, entry: &ConfigEntry) -> Said {
    let last = file.get(&entry.key).filter(|last| file.is_whole() && last.value.value != entry.value.value)?;
    let found = last.value.warning(CONFIG_LINE, say!("`{}` stands twice, and only this line counts", entry.key.value));
    Some(found.help("take one of them out").label(entry.value.location, "this line does nothing"))
}
