//! `rmq explain`: documents a diagnostic code, a RocketMQ config key or a client error.

use clap::{Arg, ArgMatches, Command};

use super::{Subcommand, flags, string_arg, string_args};
use crate::cli::emit::Session;
use crate::cli::{client_errors, io, links, pages};

use crate::cli::language::label;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg, nearest};
use crate::i18n::Language;
use crate::lint;
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, ConfigFile, DefaultValue, Key, KeyType, Table};

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "explain",
    about: "Explain an error code, an alert, a RocketMQ config key or a client error",
    examples: "\
Examples:
  {program} explain RMQ601
  {program} explain \"CODE: 14\"
  {program} explain RocketMQNoMaster
  {program} explain brokerIP1
  {program} explain broker.conf haListenPort --version 4.9.7",
    define,
    run,
    ..Subcommand::EMPTY
};

const CONFIG_FILES: [(&str, ConfigFile); 4] = [
    ("broker.conf", ConfigFile::Broker),
    ("namesrv.conf", ConfigFile::NameServer),
    ("controller.conf", ConfigFile::Controller),
    ("rmq-proxy.json", ConfigFile::Proxy),
];

fn define(command: Command) -> Command {
    let arguments = Arg::new("word").value_name("CODE|KEY|ERROR").num_args(1..).required(true);
    let version_help = "RocketMQ version; default: the latest supported version";
    command.args([
        arguments.help(
            "A code such as RMQ601, a rule name, an alert, a client error, or a config key with an optional \
             file name",
        ),
        flags::option("version", "VERSION", version_help),
    ])
}

/// Explains the arguments as a code, rule name or alert, or else as a config key. If both fail, looks them up as a client
/// error.
fn run(matches: &ArgMatches, _: &mut Session) -> Result<(), Diagnostics> {
    let (arguments, language) = (string_args(matches, "word"), io::language());
    let text = match arguments.as_slice() {
        // A first word such as `java.lang.Exception:` starts a client error, and is not a file name.
        [file, key] if file.contains('.') && !file.ends_with(':') => parse_config_file_name(file)
            .and_then(|file| explain_key(&[file], key, parse_version_flag(matches)?, language)),
        [name] => match find_page(name, language) {
            Some(page) => Ok(page),
            // Text with spaces, or such as `CODE: 14`, cannot be a config key.
            None if key_name(name).contains(' ') || key_name(name).eq_ignore_ascii_case("code") => {
                Err(unknown_client_error())
            }
            None => explain_key(&CONFIG_FILES, name, parse_version_flag(matches)?, language),
        },
        _ => Err(unknown_client_error()),
    };
    match text {
        Ok(text) => io::write_stdout(&text),
        Err(error) => match client_errors::section(&arguments.join(" "), language) {
            Some(section) => io::write_stdout(&links::for_terminal(&section, "client-errors.md", language)),
            None => Err(error),
        },
    }
}

fn find_page(name: &str, language: Language) -> Option<String> {
    match pages::documentation(name, language) {
        Some(page) => Some(links::for_terminal(&page, "rules/README.md", language)),
        None => Some(links::for_terminal(&pages::runbook(name, language)?, "metrics.md", language)),
    }
}

/// Returns the error for an unrecognised client error. The message does not repeat the arguments, because a pasted log
/// line can contain credentials.
fn unknown_client_error() -> Diagnostics {
    Diagnostic::error(code::INVALID_VALUE, msg!("`rmq` does not know this client error")).help(usage_help()).into()
}

/// Returns the key of a pasted `key=value` line.
fn key_name(line: &str) -> &str {
    line.split(['=', ':']).next().unwrap_or_default().trim_matches([' ', '"', '`'])
}

fn usage_help() -> Message {
    msg!(
        "pass a code (`RMQ510`), a rule name (`loopback-address`), a config key (`brokerIP1`) or a client error \
         (`CODE: 14`)"
    )
}

fn parse_version_flag(matches: &ArgMatches) -> Result<Option<Version>, Diagnostics> {
    let Some(text) = string_arg(matches, "version") else { return Ok(None) };
    let invalid = || Diagnostic::error(code::INVALID_VALUE, msg!("`{}` is not a valid RocketMQ version", text));
    Version::parse(text)
        .map(Some)
        .ok_or_else(|| invalid().help("use the format MAJOR.MINOR.PATCH, such as `5.5.0`").into())
}

fn parse_config_file_name(name: &str) -> Result<(&'static str, ConfigFile), Diagnostics> {
    CONFIG_FILES.into_iter().find(|(known, _)| *known == name).ok_or_else(|| {
        let names = CONFIG_FILES.map(|(known, _)| format!("`{known}`")).join(", ");
        let message = msg!("`{}` is not a RocketMQ config file", name);
        Diagnostic::error(code::INVALID_VALUE, message).help(msg!("specify one of: {}", names)).into()
    })
}

/// Describes the config key `name`, once for each config file in `files` that supports it. Stops after `broker.conf` if
/// that file has the key.
fn explain_key(
    files: &[(&str, ConfigFile)],
    name: &str,
    version: Option<Version>,
    language: Language,
) -> Result<String, Diagnostics> {
    let name = key_name(name);
    let newest = Table::all().last();
    let table = version.and_then(|version| keys::for_version(version).table()).or(newest);
    let mut descriptions = String::new();
    for (file_name, config_file) in files {
        let in_selected_version = table.and_then(|table| table.key(*config_file, name));
        let in_any_version = || Table::all().filter_map(|table| table.key(*config_file, name)).last();
        if let Some(key) = in_selected_version.or_else(in_any_version) {
            let table_with_key = if in_selected_version.is_some() { table } else { None };
            descriptions += &describe_key(file_name, *config_file, &key, table_with_key, language);
            if config_file == &ConfigFile::Broker {
                break;
            }
        }
    }
    if !descriptions.is_empty() {
        return Ok(descriptions);
    }
    let known_keys =
        table.into_iter().flat_map(|table| files.iter().flat_map(move |(_, config_file)| table.keys(*config_file)));
    let error =
        Diagnostic::error(code::INVALID_VALUE, msg!("`{}` is not a known error code or RocketMQ config key", name));
    let suggestion = nearest(name, known_keys.map(|key| key.name)).or_else(|| lint::nearest_rule_name(name));
    Err(error.help(suggestion.map_or_else(usage_help, |intended| Message::suggestion(name, intended))).into())
}

/// Formats a key's description, type, default and supported versions. `table` is the key list of the selected RocketMQ
/// version. It is `None` if that version lacks the key, and the default is then omitted.
fn describe_key(
    file_name: &str,
    config_file: ConfigFile,
    key: &Key,
    table: Option<Table>,
    language: Language,
) -> String {
    let mut lines = vec![format!("{} ({file_name})", key.name)];
    if let Some([english, chinese]) = keys::about(key.name) {
        lines.push(language.pick(english, chinese).to_owned());
    }
    let value_type = match key.kind {
        KeyType::Bool => label("true or false").text(language).to_owned(),
        KeyType::Int | KeyType::Long => label("an integer").text(language).to_owned(),
        KeyType::Double => label("a number").text(language).to_owned(),
        KeyType::Enum(choices) => choices.names().collect::<Vec<_>>().join(", "),
        KeyType::String => label("text").text(language).to_owned(),
    };
    let default = match key.default {
        DefaultValue::Value("") | DefaultValue::Null => label("none").text(language),
        DefaultValue::Value(text) => text,
        DefaultValue::Computed => label("depends on the host").text(language),
    };
    let format_bound = |version: Option<Version>| version.map_or_default(|version| version.to_string());
    let versions =
        keys::versions_with(config_file, key.name).into_iter().map(|range| match (range.first, range.last) {
            (None, None) => label("all supported versions").text(language).to_owned(),
            (first, last) => format!("{} – {}", format_bound(first), format_bound(last)),
        });
    let versions: Vec<String> = versions.collect();
    lines.push(label("type: {}").format(language, &[&value_type]));
    if let Some(table) = table {
        let line = label("default in {}: {}");
        lines.push(line.format(language, &[&table.version().to_string(), default]));
    }
    lines.push(label("versions: {}").format(language, &[&versions.join(", ")]));
    lines.join("\n") + "\n"
}
