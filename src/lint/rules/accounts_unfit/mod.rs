//! ACL with a RocketMQ version or a header format with which brokers cannot authenticate to each other.
//!
//! Sources:
//! - RocketMQ 4.9.7, `broker/.../out/BrokerOuterAPI.java`: requests carry no credentials.
//! - RocketMQ 5.5.0, `broker/.../out/BrokerOuterAPI.java`, `newAclRPCHook`: requests are signed as the internal user.
//! - RocketMQ 5.5.0, `BrokerOuterAPI.getAllTopicConfig` and `remoting/.../RocketMQSerializable.java`: the first request
//!   for topics signs an empty field, which the binary header format decodes as null.

use super::{Check, LintContext, ModelCheck, Rule, Server};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, msg};
use crate::lint::shared::BROKER_ROLES;
use crate::lint::shared::harmful_setting::version_may_be_at_least;
use crate::rocketmq::{Version, jvm};
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 408, name: "accounts-unfit" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "an ACL file does not record which tool created it")),
    manifest_checks: &[Check::Server(BROKER_ROLES, check_server_headers)],
    suppresses: &[],
};

/// The first version whose replicas request topics in pages, starting with an empty `dataVersion`.
const PAGED_TOPICS_VERSION: Version = Version::new(5, 4, 0);

/// The system property that selects the header format. It takes precedence over the variable.
const FORMAT_PROPERTY: &str = "-Drocketmq.serialize.type=";
const FORMAT_VARIABLE: &str = "ROCKETMQ_SERIALIZE_TYPE";
const BINARY_FORMAT: &str = "ROCKETMQ";

const BINARY_HEADERS_MESSAGE: &str =
    "replicas cannot copy topics: with ACL, a master rejects their requests in the `ROCKETMQ` serialization format";

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    check_version(cluster, diagnostics);
    if let Some(finding) = check_values_headers(cluster) {
        diagnostics.push(finding);
    }
}

fn check_values_headers(cluster: &Cluster) -> Option<Diagnostic> {
    let (acl, brokers) = (cluster.acl.as_ref()?, &cluster.brokers);
    let property = brokers.process.user_jvm_options().flatten().filter_map(|text| jvm::property(text, FORMAT_PROPERTY));
    let format = property.last().or_else(|| brokers.process.user_variable(FORMAT_VARIABLE)?.get("value")?.as_str());
    let is_rejected = format == Some(BINARY_FORMAT)
        && brokers.config_switch("authenticationEnabled").unwrap_or(acl.enforce)
        && *brokers.replicas > 1
        && cluster.version.value >= PAGED_TOPICS_VERSION;
    is_rejected.then(|| explain_binary_headers(acl.warning(CODE, BINARY_HEADERS_MESSAGE)))
}

fn check_server_headers(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let (format, location) = if let Some(format) = server.jvm_property(FORMAT_PROPERTY) {
        let variable = server.environment.variables.iter().rfind(|variable| variable.text().contains(FORMAT_PROPERTY));
        (format, variable.map_or_else(|| server.argument_location(FORMAT_PROPERTY), |variable| variable.location))
    } else {
        let variable = server.environment.get(FORMAT_VARIABLE)?;
        (variable.text(), variable.location)
    };
    let config = &server.config;
    let may_be_replica = config.has_master_election() || config.values_of("brokerRole").any(|role| **role == "SLAVE");
    let is_rejected = format == BINARY_FORMAT
        && config.is_on("authenticationEnabled")
        && may_be_replica
        && version_may_be_at_least(config, PAGED_TOPICS_VERSION);
    is_rejected.then(|| explain_binary_headers(Diagnostic::warning(CODE, BINARY_HEADERS_MESSAGE).at(location)))
}

fn explain_binary_headers(finding: Diagnostic) -> Diagnostic {
    finding
        .note("a failover then loses topics; with the replication guard, a new broker group accepts no messages")
        .help("remove `-Drocketmq.serialize.type` and `ROCKETMQ_SERIALIZE_TYPE` from the brokers")
}

/// Reports `acl` in the values if the RocketMQ version is too old for brokers to authenticate to each other.
fn check_version(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.version.value < Version::FIRST_WITH_ACL
        && let Some(acl) = cluster.acl.as_ref()
    {
        diagnostics.push(
            acl.error(
                CODE,
                msg!("`acl` requires RocketMQ {} or later, but the version is {}", Version::FIRST_WITH_ACL, *cluster.version),
            )
            .note(
                "in earlier versions, a broker with ACL rejects the other brokers in its group, so topics are \
                     missing after a failover",
            )
            .note("on 4.9.7, ACL 1.0 also lets every user read all passwords")
            .help(if *cluster.mode == Mode::Dledger {
                msg!("move to a cluster in `controller` mode (docs/guides/move.md), or set `acl.enabled: false` to run an open cluster")
            } else {
                msg!("set `{}`, or set `acl.enabled: false` to run an open cluster", Edit::set("version", "5.5.0"))
            }),
        );
    }
}
