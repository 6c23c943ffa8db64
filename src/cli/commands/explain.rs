//! `rmq explain`: documents a diagnostic code or a RocketMQ config key.

use clap::{Arg, ArgMatches, Command};

use super::{Subcommand, flags, string_arg, string_args};
use crate::cli::emit::Session;
use crate::cli::{io, pages};

use crate::analysis::lint;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg, nearest};
use crate::i18n::{Language, Localized};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, ConfigFile, DefaultValue, Key, KeyType, Table};

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "explain",
    about: "Tell what is behind a code, or what a config key of RocketMQ does",
    examples: "\
Examples:
  {program} explain RMQ601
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
    let arguments = Arg::new("word").value_name("CODE|KEY").num_args(1..=2).required(true);
    let version = "Version of RocketMQ; default: the newest that is known";
    command.args([
        arguments.help("A code such as RMQ601, a rule name, or a config key, optionally preceded by its file name"),
        flags::option("version", "VERSION", version),
    ])
}

fn run(matches: &ArgMatches, _: &mut Session) -> Result<(), Diagnostics> {
    let (arguments, language) = (string_args(matches, "word"), io::language());
    let text = match arguments.as_slice() {
        [file, key] => explain_key(&[parse_config_file_name(file)?], key, parse_version_flag(matches)?, language)?,
        [name] => match pages::documentation(name, language) {
            Some(page) => page,
            None => explain_key(&CONFIG_FILES, name, parse_version_flag(matches)?, language)?,
        },
        _ => String::new(),
    };
    io::write_stdout(&text)
}

fn parse_version_flag(matches: &ArgMatches) -> Result<Option<Version>, Diagnostics> {
    let Some(text) = string_arg(matches, "version") else { return Ok(None) };
    let invalid = || Diagnostic::error(code::INVALID_VALUE, msg!("`{}` is no version of RocketMQ", text));
    Version::parse(text).map(Some).ok_or_else(|| invalid().help("write three numbers, such as `5.5.0`").into())
}

fn parse_config_file_name(name: &str) -> Result<(&'static str, ConfigFile), Diagnostics> {
    CONFIG_FILES.into_iter().find(|(known, _)| *known == name).ok_or_else(|| {
        let names = CONFIG_FILES.map(|(known, _)| format!("`{known}`")).join(", ");
        let message = msg!("`{}` is no config file of RocketMQ", name);
        Diagnostic::error(code::INVALID_VALUE, message).help(msg!("name one of {}", names)).into()
    })
}

/// Describes the config key `name` for each RocketMQ config file in `files` that supports the key.
fn explain_key(
    files: &[(&str, ConfigFile)],
    name: &str,
    version: Option<Version>,
    language: Language,
) -> Result<String, Diagnostics> {
    // The user may have pasted a whole `key=value` line, so keep only the key.
    let name = name.split(['=', ':']).next().unwrap_or_default().trim_matches([' ', '"', '`']);
    let newest = Table::all().last();
    let table = version.map_or(newest, |version| keys::for_version(version).table()).or(newest);
    let mut out = String::new();
    for (file_name, config_file) in files {
        let known = table.and_then(|table| table.key(*config_file, name));
        let in_any_version = || Table::all().filter_map(|table| table.key(*config_file, name)).last();
        if let Some(key) = known.or_else(in_any_version) {
            out += &describe_key(file_name, *config_file, &key, known.and(table), language);
            if config_file == &ConfigFile::Broker {
                break;
            }
        }
    }
    if !out.is_empty() {
        return Ok(out);
    }
    let all =
        table.into_iter().flat_map(|table| files.iter().flat_map(move |(_, config_file)| table.keys(*config_file)));
    let error =
        Diagnostic::error(code::INVALID_VALUE, msg!("`{}` is neither a code nor a config key of RocketMQ", name));
    let suggestion = nearest(name, all.map(|key| key.name)).or_else(|| lint::nearest_rule_name(name));
    let examples = || msg!("give a code (`RMQ510`), a rule name (`loopback-address`) or a config key (`brokerIP1`)");
    Err(error.help(suggestion.map_or_else(examples, Message::suggestion)).into())
}

fn describe_key(
    file_name: &str,
    config_file: ConfigFile,
    key: &Key,
    table: Option<Table>,
    language: Language,
) -> String {
    let mut lines = vec![format!("{} ({file_name})", key.name)];
    if let Some([english, chinese]) = keys::about(key.name) {
        lines.push(Localized(english, chinese).text(language).to_owned());
    }
    let value_type = match key.kind {
        KeyType::Bool => Localized("true or false", "true 或 false").text(language).to_owned(),
        KeyType::Int | KeyType::Long => Localized("a whole number", "整数").text(language).to_owned(),
        KeyType::Double => Localized("a number", "数字").text(language).to_owned(),
        KeyType::Enum(choices) => choices.names().collect::<Vec<_>>().join(", "),
        KeyType::String => Localized("text", "文本").text(language).to_owned(),
    };
    let default = match key.default {
        DefaultValue::Value("") | DefaultValue::Null => Localized("none", "无").text(language),
        DefaultValue::Value(text) => text,
        DefaultValue::Computed => Localized("from the machine", "取自机器").text(language),
    };
    let end = |version: Option<Version>| version.map(|version| version.to_string()).unwrap_or_default();
    let versions =
        keys::versions_with(config_file, key.name).into_iter().map(|range| match (range.first, range.last) {
            (None, None) => Localized("all that are known", "所有已知版本").text(language).to_owned(),
            (first, last) => format!("{} – {}", end(first), end(last)),
        });
    let versions: Vec<String> = versions.collect();
    lines.push(Localized("value: {}", "值: {}").format(language, &[&value_type]));
    if let Some(table) = table {
        let line = Localized("default in {}: {}", "默认值，版本 {}: {}");
        lines.push(line.format(language, &[&table.version().to_string(), default]));
    }
    lines.push(Localized("versions: {}\n", "版本: {}\n").format(language, &[&versions.join(", ")]));
    lines.join("\n")
}
