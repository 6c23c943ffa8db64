//! Generates the library's tables of RocketMQ config keys from the config classes in the published jars.

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::{Context, Result, bail, ensure};
use rmq::rocketmq::Version;

use crate::process;
use crate::tools::rocketmq::Release;

const KEY_TABLES_DIR: &str = "src/rocketmq/keys/data";

/// A config class: the name of its data file, its Java names across versions, and the artifact that contains it.
struct ConfigClass {
    name: &'static str,
    java_names: &'static [&'static str],
    artifact: &'static str,
}

const CONFIG_CLASSES: [ConfigClass; 10] = [
    ConfigClass { name: "AuthConfig", java_names: &["auth.config.AuthConfig"], artifact: "auth" },
    ConfigClass { name: "BrokerConfig", java_names: &["common.BrokerConfig"], artifact: "common" },
    ConfigClass { name: "ControllerConfig", java_names: &["common.ControllerConfig"], artifact: "common" },
    ConfigClass { name: "JraftConfig", java_names: &["common.JraftConfig"], artifact: "common" },
    ConfigClass { name: "MessageStoreConfig", java_names: &["store.config.MessageStoreConfig"], artifact: "store" },
    ConfigClass { name: "NamesrvConfig", java_names: &["common.namesrv.NamesrvConfig"], artifact: "common" },
    ConfigClass { name: "NettyClientConfig", java_names: &["remoting.netty.NettyClientConfig"], artifact: "remoting" },
    ConfigClass { name: "NettyServerConfig", java_names: &["remoting.netty.NettyServerConfig"], artifact: "remoting" },
    ConfigClass { name: "ProxyConfig", java_names: &["proxy.config.ProxyConfig"], artifact: "proxy" },
    ConfigClass {
        name: "TieredStoreConfig",
        java_names: &["tieredstore.MessageStoreConfig", "tieredstore.common.TieredMessageStoreConfig"],
        artifact: "tiered-store",
    },
];

/// Keys that default to the IP address or host name of the machine.
/// They are listed by hand, because two dumps on the same machine give the same default.
const HOST_DEPENDENT_KEYS: [&str; 5] = ["brokerIP1", "brokerIP2", "brokerName", "localServeAddr", "proxyName"];

/// The Java type and the default value of a config key in one RocketMQ version.
type KeyDefinition = (String, String);

/// The keys of one class, each with its definition by release index.
type KeyTable = BTreeMap<String, BTreeMap<usize, KeyDefinition>>;

/// What to do with the generated tables.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum OutputMode {
    /// Write them into the source tree.
    Write,
    /// Fail if a table in the source tree differs.
    Check,
}

/// Generates the tables of RocketMQ config keys from the published jars, and writes or checks them.
pub fn generate(mode: OutputMode) -> Result<()> {
    let releases = Release::read_all()?;
    write_or_check_tables(&releases, &build_key_tables(&releases, |_| true)?, mode)
}

/// Adds a version to the data files, from its jars.
pub fn add_version(version: &str) -> Result<()> {
    ensure!(Version::parse(version).is_some(), "`{version}` is not a version");
    let mut releases = Release::read_all()?;
    ensure!(releases.iter().all(|release| release.version != version), "RocketMQ {version} already has a key table");
    releases.push(Release::query_maven(version)?);
    releases.sort_by_key(|release| Version::parse(&release.version));
    let tables = build_key_tables(&releases, |release| release.version == version)?;
    write_or_check_tables(&releases, &tables, OutputMode::Write)?;
    Release::save_all(&releases)?;
    println!("the keys of RocketMQ {version} are in {KEY_TABLES_DIR}; `git diff` shows the added and removed keys");
    Ok(())
}

/// Returns the key table of every config class. `should_dump` selects the releases whose keys are read from jars.
/// The keys of other releases and of unpublished artifacts are copied from the existing data files.
fn build_key_tables(
    releases: &[Release],
    should_dump: impl Fn(&Release) -> bool,
) -> Result<BTreeMap<&'static str, KeyTable>> {
    let mut tables: BTreeMap<&str, KeyTable> =
        CONFIG_CLASSES.iter().map(|class| (class.name, KeyTable::new())).collect();
    for (release_index, release) in releases.iter().enumerate().filter(|(_, release)| should_dump(release)) {
        let version = &release.version;
        let dumped_keys = process::timed_step(&format!("keys of {version}"), || dump_config_keys(release))?;
        for (class, key, definition) in dumped_keys {
            let definitions = tables.entry(class).or_default().entry(key).or_default();
            let duplicate = definitions.insert(release_index, definition);
            ensure!(duplicate.is_none(), "{class} has a duplicate key in {version}");
        }
    }
    for class in &CONFIG_CLASSES {
        let was_dumped = |release: &Release| should_dump(release) && release.has_published(class.artifact);
        let should_keep = |release: &Release| !was_dumped(release);
        copy_existing_definitions(class.name, releases, should_keep, tables.entry(class.name).or_default())?;
    }
    copy_existing_definitions(
        PLUG_INS,
        releases,
        |release| !should_dump(release),
        tables.entry(PLUG_INS).or_default(),
    )?;
    Ok(tables)
}

/// The table of the classes that a broker's config can name. It has the format of a key table.
const PLUG_INS: &str = "PlugIns";

fn dump_plug_ins(release: &Release) -> Result<Vec<(&'static str, String, KeyDefinition)>> {
    let output = process::output(release.java_command("PlugInDump", &[])?.arg(release.fetch_jars()?))?;
    let entry = |class: &str| (PLUG_INS, class.to_owned(), ("class".to_owned(), "null".to_owned()));
    Ok(String::from_utf8(output)?.lines().map(entry).collect())
}

fn table_path(class: &str) -> PathBuf {
    process::project_root().join(KEY_TABLES_DIR).join(format!("{class}.txt"))
}

/// Writes the key table of each config class to its data file. With `OutputMode::Check`, fails if a file differs.
fn write_or_check_tables(releases: &[Release], tables: &BTreeMap<&str, KeyTable>, mode: OutputMode) -> Result<()> {
    for (class, table) in tables {
        let (path, text) = (table_path(class), format_key_table(releases, table));
        if mode == OutputMode::Write {
            std::fs::write(&path, text).with_context(|| format!("cannot write {}", path.display()))?;
            continue;
        }
        let current = std::fs::read_to_string(&path).unwrap_or_default();
        let differing = current.lines().zip(text.lines()).find(|(current, generated)| current != generated);
        if current != text {
            bail!("{class}.txt differs from the jars; run `cargo xtask keys` (first difference: {differing:?})");
        }
    }
    Ok(())
}

/// Dumps a release's keys twice, with different JVM options and environments. A default that differs between the two
/// dumps is marked `computed`.
fn dump_config_keys(release: &Release) -> Result<Vec<(&'static str, String, KeyDefinition)>> {
    let first = dump_keys_in_environment(release, "first", &["-XX:ActiveProcessorCount=1", "-Xmx128m"])?;
    let second = dump_keys_in_environment(release, "second", &["-XX:ActiveProcessorCount=64", "-Xmx256m"])?;
    ensure!(first.keys().eq(second.keys()), "the keys depend on the machine");
    let mut keys = dump_plug_ins(release)?;
    for ((class, key), first_definition) in first {
        let (kind, first_default) = first_definition;
        let (_, second_default) = &second[&(class, key.clone())];
        let is_computed = first_default != *second_default || HOST_DEPENDENT_KEYS.contains(&key.as_str());
        let default = if is_computed { "computed".to_owned() } else { first_default };
        keys.push((class, key, (kind, default)));
    }
    Ok(keys)
}

/// Returns a release's key definitions, by config class and key.
/// The JVM's `user.home`, `ROCKETMQ_HOME` and `NAMESRV_ADDR` are all derived from the name `dummy_home`.
fn dump_keys_in_environment(
    release: &Release,
    dummy_home: &str,
    jvm_options: &[&str],
) -> Result<BTreeMap<(&'static str, String), KeyDefinition>> {
    let user_home = format!("-Duser.home=/{dummy_home}");
    let mut java = release.java_command("KeyDump", &[jvm_options, &[user_home.as_str()]].concat())?;
    java.env("ROCKETMQ_HOME", format!("/{dummy_home}/rocketmq")).env("NAMESRV_ADDR", format!("{dummy_home}:1"));
    for class in CONFIG_CLASSES.iter().filter(|class| release.has_published(class.artifact)) {
        // The proxy's config file is JSON. The prefix `json:` tells `KeyDump` so.
        let prefix = if class.artifact == "proxy" { "json:" } else { "" };
        java.args(class.java_names.iter().map(|class_name| format!("{prefix}org.apache.rocketmq.{class_name}")));
    }
    String::from_utf8(process::output(&mut java)?)?.lines().map(parse_dump_line).collect()
}

/// Parses a line of `KeyDump` output into `((config class, key), definition)`.
fn parse_dump_line(line: &str) -> Result<((&'static str, String), KeyDefinition)> {
    let fields: Vec<&str> = line.split('\t').collect();
    let [java_class, key, kind, default] = fields[..] else { bail!("the key dump printed: {line}") };
    let java_class = java_class.trim_start_matches("org.apache.rocketmq.");
    let class = CONFIG_CLASSES
        .iter()
        .find(|class| class.java_names.contains(&java_class))
        .context("the key dump names an unknown class")?;
    Ok(((class.name, key.to_owned()), (kind.to_owned(), default.to_owned())))
}

/// Copies key definitions from the current data file into `table`, for the releases that `should_keep` selects.
fn copy_existing_definitions(
    class: &str,
    releases: &[Release],
    should_keep: impl Fn(&Release) -> bool,
    table: &mut KeyTable,
) -> Result<()> {
    for line in std::fs::read_to_string(table_path(class))?.lines() {
        let fields: Vec<&str> = line.split('\t').collect();
        let [key, kind, versions, default] = fields[..] else { bail!("{class}.txt: {line}") };
        let release_indexes = parse_version_range(releases, versions)?;
        for release_index in release_indexes.filter(|index| should_keep(&releases[*index])) {
            let definition = (kind.to_owned(), default.to_owned());
            table.entry(key.to_owned()).or_default().insert(release_index, definition);
        }
    }
    Ok(())
}

/// Parses `VERSION` or `FIRST..LAST` into indexes of `releases`. Either end of a range may be omitted.
fn parse_version_range(releases: &[Release], text: &str) -> Result<std::ops::RangeInclusive<usize>> {
    let release_index = |version: &str| {
        let index = releases.iter().position(|release| release.version == version);
        index.with_context(|| format!("no release {version}"))
    };
    let (first, last) = text.split_once("..").unwrap_or((text, text));
    let first = if first.is_empty() { 0 } else { release_index(first)? };
    let last = if last.is_empty() { releases.len() - 1 } else { release_index(last)? };
    Ok(first..=last)
}

/// Formats a data file. Each line covers one key over consecutive versions with the same type and default.
fn format_key_table(releases: &[Release], table: &KeyTable) -> String {
    let mut lines = Vec::new();
    for (key, definitions) in table {
        let definitions: Vec<(usize, &KeyDefinition)> =
            definitions.iter().map(|(release_index, definition)| (*release_index, definition)).collect();
        let unchanged_runs = definitions.chunk_by(|(index, definition), (next_index, next_definition)| {
            index + 1 == *next_index && definition == next_definition
        });
        for run in unchanged_runs {
            let (first, (kind, default)) = run[0];
            let (last, _) = run[run.len() - 1];
            lines.push(format!("{key}\t{kind}\t{}\t{default}\n", format_version_range(releases, first, last)));
        }
    }
    lines.concat()
}

/// Formats the releases at indexes `first` to `last` as `VERSION` or `FIRST..LAST`.
/// Omits an end of the range if it is the oldest or the newest release.
fn format_version_range(releases: &[Release], first: usize, last: usize) -> String {
    let (oldest, newest) = (0, releases.len() - 1);
    if first == last && first != oldest && last != newest {
        return releases[first].version.clone();
    }
    let from = if first == oldest { "" } else { &releases[first].version };
    let to = if last == newest { "" } else { &releases[last].version };
    format!("{from}..{to}")
}
