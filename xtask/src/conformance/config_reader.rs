//! Loads every config file that `rmq` renders with RocketMQ's own config classes.
//!
//! The examples and tests/tools/rocketmq/stress.yaml are rendered by the native program, for every version in
//! [`ROCKETMQ_VERSIONS`]. The files are kept in target/config-reader for debugging.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, anyhow, bail, ensure};
use rmq::diagnostic::source::{Sources, Span};
use rmq::rocketmq::{Version, keys};
use rmq::yaml::edit::{self, Change};
use rmq::yaml::{Duplicates, FieldPath, Value, parse};

use crate::process;
use crate::support::build::{self, Profile};
use crate::tools::rocketmq::{self, KeyReadResult, KeyVerdict};

/// The versions to test: three widely used ones and the newest. The newest needs `acceptKnownDataLoss` for DLedger.
const ROCKETMQ_VERSIONS: [&str; 4] = ["4.9.3", "4.9.7", "5.1.4", "5.5.0"];

/// The file stem of `tests/tools/rocketmq/stress.yaml`, a values file that stress-tests `broker.config`.
const STRESS_CASE_NAME: &str = "stress";

/// The keys that `rmq` renders for its agent. No config class of RocketMQ reads them.
const AGENT_KEYS: [&str; 3] = ["rmqConsumerGroups", "rmqReplicationGuard", "rmqReservedHours"];

/// A test case: the text of a values file and its `broker.config` settings. RocketMQ must read them back unchanged.
struct Case {
    name: String,
    values: String,
    settings: BTreeMap<String, String>,
}

/// The contents of one role's config files, by file name.
type ConfigFiles = BTreeMap<String, String>;

/// How many files and keys were checked.
#[derive(Clone, Copy, Debug, Default)]
struct CheckedCounts {
    files: usize,
    keys: usize,
}

/// Renders all cases, and fails if RocketMQ reads a value that differs from the value in the config file.
pub fn run() -> Result<()> {
    rocketmq::check_time_zones()?;
    let program = build::native_binary("rmq", Profile::Dev)?;
    let dir = build::target().join("config-reader");
    if dir.is_dir() {
        std::fs::remove_dir_all(&dir)?;
    }
    let mut untested_keys: BTreeSet<String> = read_stress_case()?.settings.into_keys().collect();
    for version in ROCKETMQ_VERSIONS {
        let mut cases = read_example_cases()?;
        let stress = read_stress_case()?.without_unsupported_settings(version)?;
        untested_keys.retain(|key| !stress.settings.contains_key(key));
        cases.push(stress);
        let counts = check_version_configs(&program, &dir.join(version), version, &cases);
        let CheckedCounts { files, keys } = counts.with_context(|| format!("the config of RocketMQ {version}"))?;
        println!("    {version}: {} values, {files} files, {keys} keys read as they are written", cases.len());
    }
    ensure!(untested_keys.is_empty(), "no version knows these keys of {STRESS_CASE_NAME}.yaml: {untested_keys:?}");
    Ok(())
}

/// Renders every case for one RocketMQ version, and checks that this version reads each config file as written.
fn check_version_configs(program: &Path, dir: &Path, version: &str, cases: &[Case]) -> Result<CheckedCounts> {
    // By role and path: the case that each config file belongs to, and the number of lines in the file.
    let mut written: BTreeMap<&str, BTreeMap<PathBuf, (&Case, usize)>> = BTreeMap::new();
    for case in cases {
        let roles = render_configs(program, version, case).with_context(|| case.name.clone())?;
        for (role, files) in roles {
            std::fs::create_dir_all(dir.join(role))?;
            for (name, text) in files {
                let path = dir.join(role).join(format!("{}-{name}", case.name));
                std::fs::write(&path, &text)?;
                written.entry(role).or_default().insert(path, (case, text.lines().count()));
            }
        }
    }
    let mut count = CheckedCounts::default();
    for (role, files) in &written {
        let paths: Vec<PathBuf> = files.keys().cloned().collect();
        let key_results = rocketmq::read_configs(version, role, &paths)?;
        let for_rocketmq = key_results.iter().filter(|key_result| !AGENT_KEYS.contains(&key_result.key.as_str()));
        rocketmq::check_read_as_written(&for_rocketmq.cloned().collect::<Vec<_>>())?;
        for (path, (case, lines)) in files {
            let in_file: Vec<&KeyReadResult> =
                key_results.iter().filter(|key_result| key_result.file == *path).collect();
            ensure!(in_file.len() == *lines, "{}: {lines} lines, {} keys", path.display(), in_file.len());
            if *role == "broker" {
                check_settings(case, &in_file).with_context(|| path.display().to_string())?;
            }
        }
        count.files += files.len();
        count.keys += key_results.len();
    }
    Ok(count)
}

/// Fails unless the Java properties parser reads each setting of `case` exactly as the values file gives it.
fn check_settings(case: &Case, key_results: &[&KeyReadResult]) -> Result<()> {
    for (key, value) in &case.settings {
        let find = |key: &str| key_results.iter().find(|key_result| key_result.key == key);
        // With the agent's cleaner, the user's retention has a key that RocketMQ ignores.
        let moved = find("rmqReservedHours").filter(|_| key == "fileReservedTime");
        let key_result = moved.or_else(|| find(key)).with_context(|| format!("no {key}"))?;
        let escaped = value.replace('\\', "\\\\");
        ensure!(key_result.written == escaped, "{key} is {} instead of {escaped}", key_result.written);
        ensure!(moved.is_some() || key_result.verdict == KeyVerdict::Ok, "{key} is {:?}", key_result.verdict);
    }
    Ok(())
}

impl Case {
    fn read(path: &Path) -> Result<Self> {
        let values = std::fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))?;
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let settings = parse_broker_config(&values).with_context(|| format!("cannot parse {}", path.display()))?;
        Ok(Self { name, values, settings })
    }

    /// Removes the settings that this RocketMQ version does not have.
    fn without_unsupported_settings(mut self, version: &str) -> Result<Self> {
        let parsed = Version::parse(version).context("no version")?;
        let table = keys::for_version(parsed).table().with_context(|| format!("no key table for {version}"))?;
        let unknown: Vec<String> =
            self.settings.keys().filter(|key| table.broker_key(key).is_none()).cloned().collect();
        let path = |key: &String| FieldPath::root().key("broker").key("config").key(key.as_str());
        let changes: Vec<Change> = unknown.iter().map(|key| Change::Remove(path(key))).collect();
        self.values = edit::apply_changes(&self.values, &changes).map_err(|error| anyhow!("{}: {error}", self.name))?;
        self.settings.retain(|key, _| !unknown.contains(key));
        Ok(self)
    }
}

fn read_stress_case() -> Result<Case> {
    Case::read(&process::project_root().join(format!("tests/tools/rocketmq/{STRESS_CASE_NAME}.yaml")))
}

fn read_example_cases() -> Result<Vec<Case>> {
    casebook::example_files()?.iter().map(|path| Case::read(path)).collect()
}

/// Returns the `broker.config` of a values file.
fn parse_broker_config(values: &str) -> Result<BTreeMap<String, String>> {
    let source = Sources::new().add("values.yaml", values);
    let node = parse(source, values, Span::new(0, values.len()), Duplicates::Refuse).map_err(|diagnostics| {
        anyhow!("{:?}", diagnostics.iter().map(|diagnostic| diagnostic.message.as_str()).collect::<Vec<_>>())
    })?;
    let path = FieldPath::root().key("broker").key("config");
    let mut settings = BTreeMap::new();
    let Some(config) = node.at(&path).and_then(|config| config.as_mapping()) else { return Ok(settings) };
    for entry in config {
        settings.insert(entry.key.clone(), scalar_to_string(&entry.value.value)?);
    }
    Ok(settings)
}

fn scalar_to_string(value: &Value) -> Result<String> {
    Ok(match value {
        Value::Bool(value) => value.to_string(),
        Value::Int(value) => value.to_string(),
        Value::Float(value) => value.to_string(),
        Value::String(value) => value.clone(),
        _ => bail!("a setting is a {}", value.type_name()),
    })
}

/// The components whose config files are checked.
const ROLES: [&str; 3] = ["broker", "controller", "namesrv"];

/// Returns an `rmq render` command that reads values from stdin, and disables the features that `version` may lack.
fn render_command(program: &Path, version: &str) -> Command {
    let mut rmq = Command::new(program);
    rmq.args(["render", "-q", "-f", "-", "-o", "json", "--set", "acceptKnownDataLoss=true"]);
    rmq.args(["--set", &format!("version={version}")]);
    // Older versions have no proxy, no built-in metrics, and no ACL login for the Dashboard.
    let monitoring = ["podMonitor", "alerts", "dashboard"].map(|feature| format!("metrics.{feature}.enabled=false"));
    rmq.args(["--set", "proxy.enabled=false,console.enabled=false,networkPolicy=null", "--set", &monitoring.join(",")]);
    for (feature, oldest) in [("acl", Version::new(5, 3, 0)), ("tls", Version::new(5, 4, 0))] {
        let is_supported = Version::parse(version).is_some_and(|parsed| parsed >= oldest);
        if !is_supported {
            rmq.arg("--set").arg(format!("{feature}.enabled=false"));
        }
    }
    // DLedger is the only example mode that RocketMQ 4 supports.
    if version.starts_with("4.") {
        rmq.args(["--set", "mode=dledger,broker.rollout.forward=false"]);
    }
    rmq
}

/// Renders one case and returns its config files by role.
/// Fails unless the ConfigMaps hold exactly the config files that the StatefulSets read.
fn render_configs(program: &Path, version: &str, case: &Case) -> Result<BTreeMap<&'static str, ConfigFiles>> {
    let mut rmq = render_command(program, version);
    let output = process::output_with_input(&mut rmq, case.values.clone().into_bytes())?;
    let list: serde_json::Value = serde_json::from_slice(&output)?;
    let objects = list["items"].as_array().context("`rmq render -o json` prints no list")?;
    let mut roles: BTreeMap<&str, ConfigFiles> = BTreeMap::new();
    let mut referenced: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for object in objects {
        let Some(role) = component_role(object) else { continue };
        match object["kind"].as_str() {
            Some("ConfigMap") => roles.entry(role).or_default().extend(config_files(object)?),
            Some("StatefulSet") => referenced.entry(role).or_default().extend(referenced_config_files(object)?),
            _ => {}
        }
    }
    let rendered: BTreeMap<&str, BTreeSet<String>> =
        roles.iter().map(|(role, files)| (*role, files.keys().cloned().collect())).collect();
    ensure!(rendered == referenced, "expected the files {referenced:?}, found {rendered:?}");
    ensure!(rendered.contains_key("broker") && rendered.contains_key("namesrv"), "files for {:?}", rendered.keys());
    Ok(roles)
}

/// Returns the object's `app.kubernetes.io/component` label, if it is one of `ROLES`.
fn component_role(object: &serde_json::Value) -> Option<&'static str> {
    let component = object["metadata"]["labels"]["app.kubernetes.io/component"].as_str()?;
    ROLES.into_iter().find(|role| *role == component)
}

/// Returns the `.conf` entries of a ConfigMap.
fn config_files(config_map: &serde_json::Value) -> Result<ConfigFiles> {
    let data = config_map["data"].as_object().context("a ConfigMap without data")?;
    let is_config = |name: &str| Path::new(name).extension().is_some_and(|extension| extension == "conf");
    let texts = data.iter().filter(|(name, _)| is_config(name));
    texts
        .map(|(name, text)| {
            Ok((name.clone(), text.as_str().context("ConfigMap data that is not a string")?.to_owned()))
        })
        .collect()
}

/// Returns the names of the config files that a StatefulSet's Pods read at startup.
fn referenced_config_files(stateful_set: &serde_json::Value) -> Result<Vec<String>> {
    let arguments = stateful_set["spec"]["template"]["spec"]["containers"][0]["args"].as_array();
    // The last argument of the container is the path of its config file.
    let last_argument = arguments.and_then(|arguments| arguments.last());
    let path = last_argument.and_then(serde_json::Value::as_str).context("no file")?;
    let file_name = path.rsplit('/').next().unwrap_or(path);
    if !file_name.contains("$(POD_NAME)") {
        return Ok(vec![file_name.to_owned()]);
    }
    let name = stateful_set["metadata"]["name"].as_str().context("a StatefulSet without a name")?;
    let replicas = stateful_set["spec"]["replicas"].as_u64().context("a StatefulSet without replicas")?;
    Ok((0..replicas).map(|ordinal| format!("{name}-{ordinal}.conf")).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    const VALUES: &str = "broker:\n  config:\n    regionId: 'a\\b'\n    fileReservedTime: 48\n    metricsLabel: x\n";

    fn case() -> Case {
        Case { name: "case".to_owned(), values: VALUES.to_owned(), settings: parse_broker_config(VALUES).unwrap() }
    }

    fn key_result(key: &str, verdict: KeyVerdict, written: &str) -> KeyReadResult {
        let (key, written) = (key.to_owned(), written.to_owned());
        KeyReadResult { file: "broker.conf".into(), verdict, key, written, read: String::new() }
    }

    #[test]
    fn removes_settings_that_the_rocketmq_version_lacks() {
        // RocketMQ 5.1.4 has the key `metricsLabel`, but 4.9.3 does not.
        let old = case().without_unsupported_settings("4.9.3").unwrap();
        assert_eq!(old.settings.keys().collect::<Vec<_>>(), ["fileReservedTime", "regionId"]);
        assert_eq!(old.values, VALUES.replace("    metricsLabel: x\n", ""));
        assert_eq!(case().without_unsupported_settings("5.1.4").unwrap().values, VALUES);
    }

    #[test]
    fn detects_an_altered_setting() {
        let case = case().without_unsupported_settings("4.9.3").unwrap();
        // The case sets `fileReservedTime` to 48 and `regionId` to `a\b`, whose backslash the config file escapes.
        let time = key_result("fileReservedTime", KeyVerdict::Ok, "48");
        let region = key_result("regionId", KeyVerdict::Ok, "a\\\\b");
        assert!(check_settings(&case, &[&time, &region]).is_ok());
        for wrong in [
            key_result("regionId", KeyVerdict::Ok, "ab"),
            key_result("regionId", KeyVerdict::Different, "a\\\\b"),
            key_result("regionIds", KeyVerdict::Ok, "a\\\\b"),
        ] {
            assert!(check_settings(&case, &[&time, &wrong]).is_err(), "{wrong:?}");
        }
    }

    #[test]
    fn pod_name_in_the_config_path_gives_one_file_per_replica() {
        let object = |file: &str| {
            let container = serde_json::json!({"args": ["-c", format!("/etc/rocketmq/{file}")]});
            serde_json::json!({
                "metadata": {"name": "b-g1"},
                "spec": {"replicas": 2, "template": {"spec": {"containers": [container]}}},
            })
        };
        assert_eq!(referenced_config_files(&object("$(POD_NAME).conf")).unwrap(), ["b-g1-0.conf", "b-g1-1.conf"]);
        assert_eq!(referenced_config_files(&object("namesrv.conf")).unwrap(), ["namesrv.conf"]);
    }
}
