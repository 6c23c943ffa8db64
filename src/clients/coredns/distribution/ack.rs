//! Generates the `CustomDNSConfig` object, which configures the managed CoreDNS of Alibaba Cloud ACK.

use super::object::{list, mapping, object, to_yaml_document};
use super::{Context, Distribution, DnsConfig, NodeLocalDnsMode, stock};
use crate::clients::coredns::{Strategy, records_with_addresses};
use crate::diagnostic::Diagnostics;
use crate::i18n::Localized;
use crate::yaml::Value;

pub(super) const DISTRIBUTION: Distribution = Distribution {
    word: "ack",
    title: "ACK",
    default_strategy: Strategy::Zone,
    unsupported_strategies: &[(Strategy::Hosts, ZONES_ONLY_REASON), (Strategy::Rewrite, ZONES_ONLY_REASON)],
    node_local: NodeLocalDnsMode::ForwardsToCoreDns(Localized(
        "according to the ACK documentation, only CoreDNS needs to be configured",
        "按 ACK 的文档，它是 CoreDNS 之前的缓存，只需配置 CoreDNS",
    )),
    generate,
};

const ZONES_ONLY_REASON: &str = "managed CoreDNS accepts only zones with host entries, from a CustomDNSConfig";

const MERGE_EXISTING_NOTE: Localized = Localized(
    "There is only one CustomDNSConfig. If `kubectl get customdnsconfig default -o yaml` shows zones, add this zone \
     to them.",
    "CustomDNSConfig 只能有一个。如果 `kubectl get customdnsconfig default -o yaml` 显示已有 zone，请把这个 zone 加进去。",
);
const UNTESTED_NOTE: Localized = Localized(
    "Names without a domain go in the zone `.`, which is untested on ACK. Test it outside production first, or\nset \
     `external.domain`.",
    "不带域的名称放在 zone `.` 中，这在 ACK 上没有测试过：请先在非生产环境试用，或用 `external.domain` 给名称加上域。",
);

/// Returns the `CustomDNSConfig` with one zone of host entries, preceded by instructions.
fn generate(context: &Context<'_>) -> Result<DnsConfig, Diagnostics> {
    let records = records_with_addresses(context.access)?;
    let hosts = records.iter().map(|(address, record)| {
        mapping([("hostName", Value::from(record.name.as_str())), ("ipAddress", Value::from(address.to_string()))])
    });
    let domain = &context.access.external.domain;
    let zone_name = if domain.is_empty() { "." } else { domain.as_str() };
    let zone = mapping([("name", Value::from(zone_name)), ("hosts", list(hosts))]);
    let spec = mapping([("zones", list([zone]))]);
    let (namespace, name) = ("default", "default");
    let object = object("networking.alibabacloud.com/v1beta1", "CustomDNSConfig", (namespace, name), ("spec", spec));
    let mut comments = vec![
        context.heading(Localized("managed CoreDNS on {}", "{} 的托管 CoreDNS")),
        context.apply_comment(),
        context.localized_comment(MERGE_EXISTING_NOTE, &[]),
        context.localized_comment(
            Localized(
                "If CoreDNS is not managed, edit its Corefile instead:",
                "如果 CoreDNS 不是托管的，请改为修改它的 Corefile：",
            ),
            &[],
        ),
    ];
    comments.extend(stock::edit_commands(context, "coredns", ""));
    if domain.is_empty() {
        comments.push(context.localized_comment(UNTESTED_NOTE, &[]));
    }
    comments.extend(context.node_local_instructions()?);
    Ok(DnsConfig::with_comments(&comments, &to_yaml_document(object)))
}
