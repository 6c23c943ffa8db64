//! Generates a `HelmChartConfig` with values for RKE2's chart `rke2-coredns`.

use super::object::{config_map, list, mapping, multiline_string, object, to_yaml_document};
use super::{COREDNS_HEADING, Context, Distribution, DnsConfig, NodeLocalDnsMode};
use crate::clients::coredns::snippet::zones;
use crate::clients::coredns::{Snippet, Strategy};
use crate::diagnostic::Diagnostics;
use crate::i18n::Localized;
use crate::yaml::Value;

pub(super) const DISTRIBUTION: Distribution = Distribution {
    word: "rke2",
    title: "RKE2",
    default_strategy: Strategy::Zone,
    unsupported_strategies: &[],
    node_local: NodeLocalDnsMode::Bypasses,
    generate,
};

/// The mount path of the extra server blocks, separate from the directory of the Corefile.
const MOUNT_PATH: &str = "/etc/coredns-custom";

const MERGE_EXISTING_NOTE: Localized = Localized(
    "Only one HelmChartConfig rke2-coredns can exist. If you have one, merge these values into it and apply only the \
     rest.",
    "HelmChartConfig rke2-coredns 只有一个。如果已经存在，请把这些 values 合并进去，然后只部署其余部分。",
);
const FULL_BLOCK_NOTE: Localized = Localized(
    "A list in the values replaces the chart's default, so this is the complete server block (CoreDNS chart 1.45).",
    "values 中的列表会整体替换 chart 中的列表，因此这里是完整的 server block（CoreDNS chart 1.45）。",
);
const FORWARDING_NOTE: Localized = Localized(
    "nodelocal.extraClusterDomains makes NodeLocal DNSCache forward these names to CoreDNS. It requires RKE2 from \
     July 2026\nor later (v1.33.13, v1.35.7, v1.36.3); older releases ignore it and have no equivalent setting.",
    "nodelocal.extraClusterDomains 让 NodeLocal DNSCache 向 CoreDNS 查询这些名称。RKE2 从 2026 年 7 月起支持它\n\
     （v1.33.13、v1.35.7、v1.36.3）；更早的版本会忽略它，也无法让 NodeLocal DNSCache 解析这些名称。",
);

/// Returns the `HelmChartConfig` and, for the `zone` strategy, the ConfigMap with the server block that it imports.
fn generate(context: &Context<'_>) -> Result<DnsConfig, Diagnostics> {
    let mut comments = vec![
        context.heading(COREDNS_HEADING),
        context.apply_comment(),
        context.localized_comment(MERGE_EXISTING_NOTE, &[]),
    ];
    let mut values = Vec::new();
    let mut config_map_document = String::new();
    match context.strategy {
        Strategy::Zone => {
            values.extend(chart_import_values());
            let zone = config_map(
                "coredns-custom",
                &context.config_map_key("server"),
                multiline_string(&context.snippet()?.lines),
            );
            config_map_document = "---\n".to_owned() + &to_yaml_document(zone);
        }
        Strategy::Hosts | Strategy::Rewrite => {
            comments.push(context.localized_comment(FULL_BLOCK_NOTE, &[]));
            values.push(("servers", list([server_block(context)?])));
        }
    }
    if context.has_node_local_dns {
        comments.extend([String::new(), context.localized_comment(FORWARDING_NOTE, &[])]);
        let zones = zones(context.access)?.into_iter().map(Value::from);
        values.push(("nodelocal", mapping([("enabled", Value::Bool(true)), ("extraClusterDomains", list(zones))])));
    }
    let spec = mapping([("valuesContent", Value::from(to_yaml_document(mapping(values))))]);
    let config = object("helm.cattle.io/v1", "HelmChartConfig", ("kube-system", "rke2-coredns"), ("spec", spec));
    Ok(DnsConfig::with_comments(&comments, &(to_yaml_document(config) + &config_map_document)))
}

/// Returns the chart values that make the Corefile import server blocks from a ConfigMap.
fn chart_import_values() -> [(&'static str, Value); 3] {
    let import = mapping([("parameters", Value::from(format!("{MOUNT_PATH}/*.server")))]);
    let source = mapping([("name", Value::from("coredns-custom")), ("optional", Value::Bool(true))]);
    let volume = mapping([("name", Value::from("custom")), ("configMap", source)]);
    let mount = mapping([
        ("name", Value::from("custom")),
        ("mountPath", Value::from(MOUNT_PATH)),
        ("readOnly", Value::Bool(true)),
    ]);
    [
        ("extraConfig", mapping([("import", import)])),
        ("extraVolumes", list([volume])),
        ("extraVolumeMounts", list([mount])),
    ]
}

/// Returns the chart's default server block, with the strategy's plugins added.
fn server_block(context: &Context<'_>) -> Result<Value, Diagnostics> {
    let kubernetes_zones = format!("{} in-addr.arpa ip6.arpa", context.access.cluster_domain);
    // Builds one item of the chart's `plugins` list. Empty arguments are omitted.
    let plugin = |name: &str, parameters: &str, block: &str| {
        let fields = [("name", name), ("parameters", parameters), ("configBlock", block)];
        mapping(fields.into_iter().filter(|(_, text)| !text.is_empty()).map(|(key, text)| (key, Value::from(text))))
    };
    let mut plugins = vec![
        plugin("errors", "", ""),
        plugin("health", "", "lameduck 10s"),
        plugin("ready", "", ""),
        plugin("kubernetes", &kubernetes_zones, "pods insecure\nfallthrough in-addr.arpa ip6.arpa\nttl 30"),
        plugin("prometheus", "0.0.0.0:9153", ""),
        plugin("forward", ". /etc/resolv.conf", ""),
        plugin("cache", "30", ""),
        plugin("loop", "", ""),
        plugin("reload", "", ""),
        plugin("loadbalance", "", ""),
    ];
    let Snippet { lines, .. } = context.snippet()?;
    if context.strategy == Strategy::Hosts {
        // Only the lines between the braces of `hosts { … }` are indented.
        let hosts_body: Vec<&str> = lines.iter().filter_map(|line| line.strip_prefix("    ")).collect();
        plugins.push(plugin("hosts", "", &hosts_body.join("\n")));
    } else {
        plugins.extend(lines.iter().filter_map(|line| line.split_once(' ')).map(|(name, rest)| plugin(name, rest, "")));
    }
    let zone = mapping([("zone", Value::from(".")), ("use_tcp", Value::Bool(true))]);
    Ok(mapping([("zones", list([zone])), ("port", Value::from(53_i64)), ("plugins", list(plugins))]))
}
