//! The production checklist, for `rmq lint --production`. It checks choices that are valid for other clusters.

use super::rules::heap_above_request;
use crate::cluster::{self, Cluster, Login, RequestedRelease};
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, code};
use crate::values::{self, Encryption, Input, Loaded, SyncMode, resource};

/// Returns true if `rmq lint --production` can report this code where plain `rmq lint` does not.
pub(super) fn has_code(code: Code) -> bool {
    (code::PRODUCTION_WITHOUT_ACL.number..=code::PRODUCTION_UNPINNED_VERSION.number).contains(&code.number)
        || code == heap_above_request::CODE
}

/// Adds the checklist's findings for each values file and each `RocketMQCluster` in `files`.
#[cfg_attr(not(feature = "cli"), expect(dead_code, reason = "only the command line has the checklist"))]
pub(crate) fn check(sources: &Sources, files: &[SourceId], findings: &mut Diagnostics) {
    let mut checklist = Diagnostics::new();
    let mut is_checked = false;
    for file in files {
        let mut inputs: Vec<Input> =
            resource::candidate_documents(sources, *file).iter().map(resource::document_input).collect();
        if inputs.is_empty() {
            inputs.push(Input::File(*file));
        }
        for input in inputs {
            // The other checks report invalid values.
            let Some(loaded) = values::load(sources, &[input]).value else { continue };
            if let Some(cluster) = cluster::resolve(&loaded, &RequestedRelease::default()).value {
                is_checked = true;
                checklist.extend(check_cluster(&loaded, &cluster, *file));
            }
        }
    }
    if !is_checked && !findings.has_errors() {
        let error = Diagnostic::error(code::OUTCOME_UNKNOWN, "`--production` found no values to check");
        checklist.push(error.help("pass the values file or the `RocketMQCluster`, not the rendered manifests"));
    }
    findings.retain(|finding| finding.code != heap_above_request::CODE);
    findings.extend(checklist);
}

/// One item of the checklist.
struct Item {
    is_met: bool,
    code: Code,
    field: &'static str,
    problem: &'static str,
    fix: &'static str,
}

fn check_cluster(loaded: &Loaded, cluster: &Cluster, file: SourceId) -> Diagnostics {
    let mut findings = Diagnostics::new();
    for item in security_items(cluster).into_iter().chain(operation_items(loaded, cluster)) {
        if !item.is_met {
            let error = Diagnostic::error(item.code, item.problem).at(locate(loaded, item.field, file));
            findings.push(error.path(item.field).help(item.fix));
        }
    }
    for finding in cluster.processes().filter_map(heap_above_request::check_for_production) {
        let location = locate(loaded, finding.path.as_deref().unwrap_or_default(), file);
        findings.push(finding.at(location));
    }
    findings
}

/// Returns the key of the field or of its nearest section, or else the first key, where `rmq:ignore` can stand.
fn locate(loaded: &Loaded, field: &str, file: SourceId) -> Location {
    let key = loaded.key_location(field).filter(|location| Some(*location) != loaded.tree.location);
    let first_key = || loaded.tree.as_mapping()?.iter().next()?.key_location;
    key.or_else(first_key).or(loaded.tree.location).unwrap_or(Location { source: file, span: Span::new(0, 0) })
}

fn security_items(cluster: &Cluster) -> [Item; 5] {
    let has_acl = cluster.acl.is_some();
    [
        Item {
            is_met: cluster.enforces_acl(),
            code: code::PRODUCTION_WITHOUT_ACL,
            field: if has_acl { "acl.enforce" } else { "acl.enabled" },
            problem: "brokers enforce no ACL: any client can read, write and delete messages",
            fix: "set `acl.enabled: true`, without `acl.enforce: false`; see docs/security.md",
        },
        Item {
            is_met: !has_acl || cluster.acl_sync().is_some_and(|sync| sync.mode == SyncMode::Prune),
            code: code::PRODUCTION_WITHOUT_PRUNE,
            field: "acl.sync",
            problem: "an ACL user that you remove from the values keeps its access",
            fix: "list every user in `acl.users`, and set `acl.sync: prune`",
        },
        Item {
            is_met: cluster.tls.as_ref().is_some_and(|tls| tls.mode == Encryption::Required),
            code: code::PRODUCTION_WITHOUT_TLS,
            field: if cluster.tls.is_some() { "tls.mode" } else { "tls.enabled" },
            problem: "servers accept connections without TLS: messages and passwords can be read on the network",
            fix: "set `tls.enabled: true` and `tls.mode: required`; see docs/tls.md",
        },
        Item {
            is_met: cluster.allowed_clients().is_some(),
            code: code::PRODUCTION_WITHOUT_CLIENT_LIST,
            field: "networkPolicy.clients",
            problem: "every Pod can reach the name servers, which have no authentication",
            fix: "set `networkPolicy.enabled: true`, and list your applications in `networkPolicy.clients`",
        },
        Item {
            is_met: cluster.console.as_ref().is_none_or(|console| console.login != Login::Nobody),
            code: code::PRODUCTION_OPEN_DASHBOARD,
            field: "console",
            problem: "RocketMQ Dashboard has no login: anyone who reaches it has full access",
            fix: "enable ACL or the Dashboard's login, or set `console.enabled: false`; see docs/console.md",
        },
    ]
}

fn operation_items(loaded: &Loaded, cluster: &Cluster) -> [Item; 3] {
    [
        Item {
            is_met: cluster.monitoring.alerts.enabled,
            code: code::PRODUCTION_WITHOUT_ALERTS,
            field: "metrics.alerts.enabled",
            problem: "no alert reports a failed broker or a full disk",
            fix: "set `metrics.alerts.enabled: true`; see docs/metrics.md",
        },
        Item {
            is_met: loaded.is_set("traffic.perSecond"),
            code: code::PRODUCTION_WITHOUT_TRAFFIC,
            field: "traffic",
            problem: "the volume size is unchecked: full volumes delete unconsumed messages",
            fix: "set your expected load, such as `traffic: {perSecond: 1000, size: 1Ki}`",
        },
        Item {
            is_met: loaded.is_set("version"),
            code: code::PRODUCTION_UNPINNED_VERSION,
            field: "version",
            problem: "the RocketMQ version is not pinned: a newer `rmq` can upgrade the cluster",
            fix: "set `version` to the version that the cluster runs",
        },
    ]
}
