//! The files of `charts/rocketmq` that are generated from the field table and the smoke test.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use rmq::diagnostic::source::{Sources, Span};
use rmq::i18n::Language;
use rmq::values::{self, Exposure, Mode, Profile, Starter, Storage};
use rmq::yaml::{self, Duplicates};
use serde_json::{Map, Value, json};

use super::GeneratedFiles;

const CHART_DIR: &str = "charts/rocketmq";

/// JSON pointers to the values that the smoke test template reads.
const SMOKE_TEST_VALUE_POINTERS: &[&str] = &[
    "/version",
    "/clusterName",
    "/image",
    "/timezone",
    "/nodes",
    "/namesrv/replicas",
    "/namesrv/port",
    "/broker/groups",
    "/broker/replicas",
    "/smokeTest",
    "/acl/enabled",
    "/acl/adminSecret",
    "/tls",
    "/external",
    "/dns",
];

pub fn generate(root: &Path) -> Result<GeneratedFiles> {
    let script = |name: &str| {
        let path = root.join("templates").join(name);
        fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))
    };
    let files = [
        ("values.yaml", values_file()),
        ("values.schema.json", chart_values_schema()?),
        ("files/defaults.json", smoke_test_defaults()?),
        ("files/smoke-test.sh", script("smoke-test.sh")?),
        ("files/credentials.sh", script("credentials.sh")?),
    ];
    Ok(files.into_iter().map(|(name, text)| (format!("{CHART_DIR}/{name}"), text)).collect())
}

/// Returns the chart's values.yaml: the `rmq init` output, with every line after `version` commented out.
/// Helm passes each uncommented key to `rmq` as if the user had set it.
fn values_file() -> String {
    let options = Starter {
        language: Language::English,
        name: String::new(),
        namespace: String::new(),
        file: String::new(),
        mode: Mode::Controller,
        nodes: Vec::new(),
        registry: String::new(),
        storage: Storage::Claim(String::new()),
        external: Exposure::Inside,
        schema: None,
    };
    let starter = values::starter(&options, None, Profile::Basic);
    // The first two lines show an `rmq render` command, which does not apply to a chart.
    let lines: Vec<&str> = starter.lines().skip(2).collect();
    let after_version = lines.iter().position(|line| line.starts_with("version:")).map_or(0, |line| line + 1);
    let (head, rest) = lines.split_at(after_version);
    let commented = rest.iter().map(|line| if line.is_empty() { String::new() } else { format!("# {line}") });
    // Leave `mode` unset, because its default depends on `version`. Users who pin an old version then keep their mode.
    let active_head =
        head.iter().map(|line| if line.starts_with("mode:") { format!("# {line}") } else { (*line).to_owned() });
    let lines: Vec<String> = active_head.chain(commented).collect();
    format!("{VALUES_HEADER}{}\n", lines.join("\n"))
}

/// The comment at the top of the chart's values.yaml.
const VALUES_HEADER: &str = "\
# This file accepts every value in docs/values.md. After `version`, the most common keys are commented out, with
# their defaults. Uncomment a block to set it. The chart adds two keys:
# fullnameOverride: orders   # the cluster name; defaults to the release name
# inheritGlobal: true        # apply the registry, pull Secrets and StorageClass in `global`; defaults to false
#
";

/// Returns the values schema with the additional keys of Helm and of the chart.
fn chart_values_schema() -> Result<String> {
    let mut schema: Value =
        serde_json::from_str(&values::schema(Language::English)).context("the schema is not valid JSON")?;
    let properties = schema["properties"].as_object_mut().context("the schema has no properties")?;
    properties.extend(into_json_object(json!({
        "global": {"description": "Global values from a parent chart; see `inheritGlobal`.", "type": ["object", "null"]},
        "inheritGlobal": {
            "description": "Whether the registry, pull Secrets and StorageClass in `global` are the defaults of \
                            `image.registry`, `image.pullSecrets` and `broker.persistence.storageClass`.",
            "type": ["boolean", "null"],
            "default": false,
        },
        "enabled": {
            "description": "For a parent chart's `condition`. This chart ignores it.",
            "type": ["boolean", "null"],
        },
        "fullnameOverride": {
            "description": "The cluster name, which prefixes all object names. \
                            Defaults to the release name; in a subchart, the chart's name or alias is appended.",
            "type": ["string", "null"],
            "pattern": "^$|^[a-z]([a-z0-9-]*[a-z0-9])?$",
            "maxLength": 52,
            "default": "",
        },
    })));
    to_pretty_json(&schema)
}

/// Returns the entries of a JSON object, or an empty map if `value` is not an object.
fn into_json_object(value: Value) -> Map<String, Value> {
    if let Value::Object(map) = value { map } else { Map::new() }
}

/// Returns the defaults of the values in `SMOKE_TEST_VALUE_POINTERS`, as JSON.
fn smoke_test_defaults() -> Result<String> {
    let mut sources = Sources::new();
    let loaded = values::load(&sources, &[]).value.context("the default values are invalid")?;
    let text = values::show(&loaded, &sources);
    let span = Span::new(0, text.len());
    let source = sources.add("defaults", text.as_str());
    let node = yaml::parse(source, &text, span, Duplicates::Refuse).ok().context("cannot parse the default values")?;
    let all_defaults = serde_json::to_value(&node)?;
    let mut selected_defaults = json!({});
    for pointer in SMOKE_TEST_VALUE_POINTERS {
        let value = all_defaults.pointer(pointer).with_context(|| format!("no default value at {pointer}"))?;
        let keys = pointer.split('/').skip(1);
        *keys.fold(&mut selected_defaults, |node, key| &mut node[key]) = value.clone();
    }
    to_pretty_json(&selected_defaults)
}

fn to_pretty_json(value: &Value) -> Result<String> {
    Ok(serde_json::to_string_pretty(value)? + "\n")
}
