//! Finds the security settings that differ from the reference: in config files, JVM options and variables.
//!
//! Sources, in RocketMQ 5.5.0:
//! - `TlsHelper.extractTlsConfigFromFile`: /etc/rocketmq/tls.properties replaces the TLS system properties.
//! - `Configuration.loadProxyConfig`: fastjson matches a key without regard to case, `_` and `-`.

use std::collections::BTreeMap;

use serde_json::Value;

use super::objects::{Weakness, WeaknessKind};
use crate::cluster::acl_users::SYNC_FILE;
use crate::k8s::json::{Lookup, scalar_to_string};
use crate::lint::shared::config_keys::newest_key_definition;
use crate::rocketmq::keys::{ConfigFile, DefaultValue};
use crate::rocketmq::properties;

/// The settings that each protection relies on, as the starts of their names in lower case, without separators.
/// The first match counts, and `None` marks an exception.
const PROTECTED_NAMES: [(Option<WeaknessKind>, &str); 5] = [
    (None, "tlscertwatch javasecurityegd"),
    (Some(WeaknessKind::Tls), "tls usetls grpctls rmqtls javaxnet jdktls rocketmqconfigusetls"),
    (
        Some(WeaknessKind::Acl),
        "authentication authorization aclenable enableacl initauth innerclient migrateauth authconfig configblacklist \
         rocketmqacl rmqacl",
    ),
    (
        Some(WeaknessKind::Login),
        "rocketmqconfiglogin rocketmqconfigauth rocketmqconfigaccess rocketmqconfigsecret rocketmqconfigdata \
         managementendpoint managementserver serverforward springapplicationjson springconfig springprofiles \
         springautoconfigure springmain",
    ),
    (
        Some(WeaknessKind::Unknown),
        "javasecurity javasystemclassloader javaextdirs javaendorseddirs comsunmanagementjmxremote xbootclasspath \
         agentlib:jdwp xrunjdwp xx:flags xx:vmoptionsfile patchmodule rocketmqhome comrocketmqproxyconfigpath \
         brokerconfigpath bashenv",
    ),
];

/// The generated config keys that must keep their value. A larger number is safe.
const GENERATED_KEYS: [(WeaknessKind, &str); 3] = [
    (
        WeaknessKind::Durability,
        "allAckInSyncStateSet brokerRole cleanFileForciblyEnable commitLogRecoverMaxNum enableControllerMode \
         flushDiskType inSyncReplicas minInSyncReplicas rmqConsumerGroups rmqReplicationGuard \
         timerEnableRetryUntilSuccess transactionCheckMax",
    ),
    (WeaknessKind::Groups, "autoCreateSubscriptionGroup"),
    (WeaknessKind::Monitoring, "metricsExporterType metricsPromExporterHost"),
];

/// The variables with JVM options that the command line overrides. RocketMQ Dashboard's image reads the last one.
const OPTION_VARIABLES: [&str; 3] = ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "JAVA_OPTS"];

/// The variable with JVM options that override the command line.
const FINAL_OPTION_VARIABLE: &str = "_JAVA_OPTIONS";

/// The effective value of each setting, by its exact name.
type Settings = BTreeMap<String, String>;

fn protection_of(name: &str) -> Option<WeaknessKind> {
    let name = name.replace(['.', '_', '-'], "").to_ascii_lowercase();
    let (kind, _) =
        PROTECTED_NAMES.iter().find(|(_, starts)| starts.split(' ').any(|start| name.starts_with(start)))?;
    *kind
}

/// Returns the protected settings that are added, changed or removed.
fn compare(expected: &Settings, actual: &Settings) -> Vec<Weakness> {
    let mut weaknesses = Vec::new();
    for name in expected.keys().chain(actual.keys()) {
        if let Some(kind) = protection_of(name)
            && expected.get(name) != actual.get(name)
            && (expected.contains_key(name) || !actual.get(name).is_some_and(|value| is_safe_addition(name, value)))
        {
            weaknesses.push(kind.of(name));
        }
    }
    for (kind, keys) in GENERATED_KEYS {
        weaknesses.extend(keys.split(' ').filter(|key| is_weakened(expected, actual, key)).map(|key| kind.of(key)));
    }
    weaknesses
}

fn is_weakened(expected: &Settings, actual: &Settings, key: &str) -> bool {
    let Some(old) = expected.get(key) else { return false };
    actual.get(key).is_none_or(|new| match (old.parse::<u64>(), new.trim().parse::<u64>()) {
        (Ok(old), Ok(new)) => new < old,
        _ => !new.trim().eq_ignore_ascii_case(old),
    })
}

/// Returns true for RocketMQ's own default, and for a restriction to current TLS versions.
fn is_safe_addition(name: &str, value: &str) -> bool {
    if name == "tls.protocols" {
        return value.split(',').all(|protocol| ["TLSv1.2", "TLSv1.3"].contains(&protocol));
    }
    let default = newest_key_definition(ConfigFile::Broker, name).map(|key| key.default);
    matches!(default, Some(DefaultValue::Value(text)) if text == value)
}

/// Compares the files of two ConfigMaps.
pub(super) fn check_files(expected: &Value, actual: &Value) -> Vec<Weakness> {
    let mut weaknesses = Vec::new();
    for field in ["data", "binaryData"] {
        for (name, old) in expected.field(field).as_object().into_iter().flatten() {
            let new = actual.field(field).field(name);
            if old == new || name.ends_with("logback.xml") {
                continue;
            }
            match read_config(name, old).zip(read_config(name, new)) {
                Some((old, new)) => weaknesses.extend(compare(&old, &new)),
                None if name == SYNC_FILE => weaknesses.push(WeaknessKind::Sync.of(name)),
                None => weaknesses.push(WeaknessKind::Unknown.of(name)),
            }
        }
        if !actual.field(field).field("tls.properties").is_null() {
            weaknesses.push(WeaknessKind::Tls.of("tls.properties"));
        }
    }
    weaknesses
}

/// Returns `None` unless the file is a server's config, and can be parsed.
fn read_config(name: &str, content: &Value) -> Option<Settings> {
    let text = content.as_str()?;
    let mut settings = Settings::new();
    match name.rsplit_once('.')? {
        (_, "conf") => settings.extend(properties::read(text).into_iter().map(|entry| (entry.key, entry.value))),
        (_, "json") => {
            for (key, value) in serde_json::from_str::<Value>(text).ok()?.as_object()? {
                settings.insert(key.clone(), scalar_to_string(value).unwrap_or_else(|| value.to_string()));
            }
        }
        _ => return None,
    }
    Some(settings)
}

/// How a container starts its program.
#[derive(Default)]
struct Launch {
    /// The command line without the JVM's options.
    program: Vec<String>,
    options: Settings,
    variables: Settings,
    /// The fields and variables that can add any option.
    unreadable: Vec<String>,
}

/// Compares the command lines and the variables of two containers.
pub(super) fn check_launch(expected: &Value, actual: &Value) -> Vec<Weakness> {
    let expected = Launch::new(expected);
    let actual = Launch::new(actual);
    let mut weaknesses = compare(&expected.options, &actual.options);
    weaknesses.extend(compare(&expected.variables, &actual.variables));
    weaknesses.extend(actual.unreadable.iter().map(|name| WeaknessKind::Unknown.of(name)));
    if expected.program != actual.program {
        weaknesses.push(WeaknessKind::Unknown.of("args"));
    }
    if expected.options.keys().any(|name| name.starts_with("-javaagent:") && !actual.options.contains_key(name)) {
        weaknesses.push(WeaknessKind::Unknown.of("-javaagent"));
    }
    // This variable selects the config file.
    if expected.variables.get("POD_NAME").is_some_and(|value| actual.variables.get("POD_NAME") != Some(value)) {
        weaknesses.push(WeaknessKind::Unknown.of("POD_NAME"));
    }
    weaknesses
}

impl Launch {
    fn new(container: &Value) -> Self {
        let mut launch = Self::default();
        let mut texts = Settings::new();
        for variable in container.items("env") {
            let name = variable.text("name").unwrap_or_default();
            match known_text(variable, &texts) {
                Some(text) => texts.insert(name.to_owned(), text),
                None => texts.remove(name),
            };
            // Only the agent's `TLS` is a setting. Other programs have variables that start alike.
            if !name.starts_with("TLS_") {
                launch.variables.insert(name.to_owned(), variable.to_string());
            }
        }
        if !container.items("envFrom").is_empty() {
            launch.unreadable.push("envFrom".to_owned());
        }

        for name in OPTION_VARIABLES {
            launch.read_option_variable(name, &texts);
        }
        launch.read_command_line(container, &texts);
        launch.read_option_variable(FINAL_OPTION_VARIABLE, &texts);
        launch
    }

    fn read_command_line(&mut self, container: &Value, texts: &Settings) {
        let words = container.items("command").iter().chain(container.items("args"));
        self.program = words.map(|word| word.as_str().unwrap_or_default().to_owned()).collect();
        let runs_java = self.program.first().is_some_and(|program| program == "java");
        let Some(end) = self.program.iter().rposition(|word| word == "-cp").filter(|_| runs_java) else { return };

        for option in self.program.drain(1..end).collect::<Vec<_>>() {
            self.read_option(&expand(&option, texts), "jvm.options");
        }
    }

    fn read_option_variable(&mut self, name: &str, texts: &Settings) {
        if !self.variables.contains_key(name) {
            return;
        }
        // A shell or the JVM splits the text, so any unknown part can be another option.
        match texts.get(name).filter(|text| !text.contains(['$', '`'])) {
            Some(text) => {
                for option in text.replace(['"', '\''], "").split_whitespace() {
                    self.read_option(option, name);
                }
            }
            None => self.unreadable.push(name.to_owned()),
        }
    }

    /// `source` is the field or variable that holds the option.
    fn read_option(&mut self, option: &str, source: &str) {
        let (name, value) = option.split_once('=').unwrap_or((option, ""));
        // Such a word starts another program, names a file with options, or has an unknown name.
        let is_unreadable = name == "-jar" || name.starts_with('@') || (name.contains("$(") && !name.contains(':'));
        let is_main_class = !name.starts_with('-') && source == "jvm.options" && !option.contains('=');
        if is_unreadable || is_main_class {
            self.unreadable.push(source.to_owned());
        }
        self.options.insert(name.strip_prefix("-D").unwrap_or(name).to_owned(), value.to_owned());
    }
}

/// Returns the text of a variable, unless it comes from a Secret or a ConfigMap.
fn known_text(variable: &Value, earlier: &Settings) -> Option<String> {
    let source = variable.at("valueFrom");
    if source.is_null() {
        return Some(expand(variable.text("value").unwrap_or_default(), earlier));
    }
    // A name, an address or an amount is one word that is no option. Labels and annotations can hold any text.
    let is_one_word = source.text("fieldRef.fieldPath").is_some_and(|path| !path.contains('['))
        || !source.at("resourceFieldRef").is_null();
    is_one_word.then(|| "x".to_owned())
}

/// Replaces `$(NAME)` as the kubelet does, for the variables whose text is known.
fn expand(text: &str, variables: &Settings) -> String {
    /// Stops variables that repeat each other from growing exponentially. An unexpanded reference is a finding.
    const MAX_BYTES: usize = 4096;

    let mut pieces = text.split("$(");
    let mut expanded = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let known = piece.split_once(')').and_then(|(name, rest)| Some([variables.get(name)?.as_str(), rest]));
        expanded.extend(known.filter(|[value, _]| expanded.len() + value.len() < MAX_BYTES).unwrap_or(["$(", piece]));
    }
    expanded
}
