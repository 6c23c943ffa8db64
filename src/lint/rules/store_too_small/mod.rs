//! A PVC that is too small for the commit log: once it is full, RocketMQ cannot free any space.
//!
//! Sources:
//! - RocketMQ 5.5.0, `store/.../DefaultMessageStore.java`, `CleanCommitLogService`: the last file is never deleted.
//! - Kubernetes documentation, "Persistent Volumes", expanding PVCs.

use std::collections::BTreeMap;

use super::{Check, LintContext, ModelCheck, Rule};
use crate::cluster::model::{Model, ModelSource};
use crate::cluster::retention::DEFAULT_FILE_BYTES;
use crate::cluster::store_size::StoreLayout;
use crate::cluster::{ConfigEntry, Fact, Role};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, msg};
use crate::k8s::size::format_size;
use crate::values::PersistenceType;

pub(crate) const CODE: Code = Code { number: 604, name: "store-too-small" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[Check::Global(check_operator_stores)],
    suppresses: &[],
};

/// The minimum PVC size, measured in commit log files. The PVC must hold the current file, which RocketMQ never
/// deletes, and one file that consumers still read. The consume queues and the index take the space of a third.
const MIN_COMMIT_LOG_FILES: u64 = 3;

/// Reports broker PVCs that are too small. `model.source` is the input kind: values or manifests.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        // An unknown config file may set any file size.
        if let (Ok(config), Some(size)) = (&brokers.config, &brokers.claim_size) {
            let is_v5 = brokers.version.as_ref().ok().is_none_or(|version| version.is_v5());
            let layout = brokers.layout.unwrap_or_else(|| StoreLayout::from_config(is_v5, |key| setting(config, key)));
            diagnostics.extend(check_size(model.source, size, config, layout).into_iter().collect());
        }
    }
}

/// Returns the finding for a PVC that is too small for the store's fixed part and the commit log files of this config.
fn check_size(
    source: ModelSource,
    size: &Fact<u64>,
    config: &[ConfigEntry],
    layout: StoreLayout,
) -> Option<Diagnostic> {
    let file_bytes = setting(config, "mappedFileSizeCommitLog").and_then(|value| value.trim().parse().ok());
    let file_bytes: u64 = file_bytes.unwrap_or(DEFAULT_FILE_BYTES);
    let minimum = file_bytes.saturating_mul(MIN_COMMIT_LOG_FILES).max(layout.minimum_volume_bytes(file_bytes));
    if **size >= minimum {
        return None;
    }
    let (formatted_size, minimum) = (format_size(**size), format_size(minimum));
    Some(
        size.warning(
            CODE,
            msg!("a {} volume is too small: the broker fills it and then rejects new messages", formatted_size),
        )
        .note(msg!(
            "RocketMQ never deletes its current commit log file, which grows to {}, so a full volume stays full",
            format_size(file_bytes)
        ))
        .note(msg!("the store takes about {} without any message", format_size(layout.fixed_bytes())))
        .help(source.select_message(
            msg!("set `{}` or more", Edit::set("broker.persistence.size", &minimum)),
            msg!("request {} or more; expand existing PVCs first", minimum),
        )),
    )
}

fn setting<'a>(config: &'a [ConfigEntry], key: &str) -> Option<&'a str> {
    config.iter().rfind(|entry| entry.key.value == key).map(|entry| entry.value.as_str())
}

/// Checks the PVC size of brokers that the RocketMQ Operator manages. The operator builds broker.conf from the
/// ConfigMap in `spec.volumes`. Without that ConfigMap, the size of commit log files is unknown.
fn check_operator_stores(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mut broker_config_by_map = BTreeMap::new();
    for unmounted in &context.unmounted {
        let identity = &unmounted.map.identity;
        if let Some(config) = unmounted.files.iter().find(|file| file.role == Role::Broker) {
            broker_config_by_map.insert((&identity.namespace, identity.name.as_str()), config);
        }
    }
    findings.extend(context.inventory.workloads.iter().filter_map(|workload| {
        let operator_managed = workload.operated.as_ref()?;
        if operator_managed.role != Role::Broker || operator_managed.store.value != PersistenceType::Claim {
            return None;
        }
        let volumes = context.object(&workload.place)?.get("spec")?.items("volumes");
        let mut map_names = volumes.iter().filter_map(|volume| volume.get_path(&["configMap", "name"])?.as_str());
        let config = map_names.find_map(|name| broker_config_by_map.get(&(&workload.identity.namespace, name)))?;
        let claim_size = workload.volumes.first()?.claim_size.as_ref()?;
        let layout = StoreLayout::from_config(true, |key| setting(&config.entries, key));
        check_size(ModelSource::Manifests, claim_size, &config.entries, layout)
    }));
}
