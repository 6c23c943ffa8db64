//! ACL that is enabled, but leaves requests unchecked.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};

pub(crate) const CODE: Code = Code { number: 712, name: "acl-incomplete" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "only values can request the ACL provider of `rmq`")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(acl) = &cluster.acl else { return };
    if !acl.enforce {
        let warning = acl.warning(CODE, "`acl.enforce` is false: servers accept clients without credentials");
        return diagnostics.push(warning.help("remove `acl.enforce` as soon as every Pod has restarted with ACL"));
    }
    if acl.open_replication {
        let warning =
            acl.warning(CODE, "`acl.openReplication` is true: any Pod that reaches a broker can read all messages");
        diagnostics.push(
            warning.help("stop the network from translating Pod addresses, and remove this key; see docs/security.md"),
        );
    }
    for key in ["authenticationEnabled", "authorizationEnabled"] {
        if cluster.brokers.config_switch(key) == Some(false)
            && let Some(entry) = cluster.brokers.config_entry(key)
        {
            let message = msg!("`{}` overrides `acl.enabled`: brokers do not enforce the ACL rules", key);
            diagnostics.push(entry.key.warning(CODE, message).help("remove this key from the values"));
        }
    }
    if let Some(entry) = cluster.custom_acl_provider() {
        let message = "`authorizationProvider` replaces the provider that denies unchecked requests on the brokers";
        diagnostics.push(
            entry
                .key
                .warning(CODE, message)
                .note("unless your class denies them too, any ACL user may read the administrator's password")
                .help("remove this key from the values"),
        );
    }
}
