//! The annotations that keep Argo CD, Flux and Helm from deleting an object.
//!
//! Sources: Argo CD documentation, "Sync Options"; Flux documentation, "Kustomization".

use std::collections::BTreeMap;

/// A comma-separated list of `NAME=VALUE` options for Argo CD.
pub(crate) const SYNC_OPTIONS: &str = "argocd.argoproj.io/sync-options";

/// Keep an object when it leaves the manifests, and when its Application is deleted.
pub(crate) const KEEP_OPTIONS: [&str; 2] = ["Prune=false", "Delete=false"];

/// Deletes an object only after all others are healthy. Argo CD reads it from the live object.
pub(crate) const PRUNE_LAST_OPTION: &str = "PruneLast=true";

pub(crate) const FLUX_KEEP: (&str, &str) = ("kustomize.toolkit.fluxcd.io/prune", "disabled");

/// Keeps an object when it leaves a release, and in an uninstall. In an upgrade, Helm reads it from the live object.
pub(crate) const HELM_KEEP: (&str, &str) = ("helm.sh/resource-policy", "keep");

/// Without this annotation, a kept object leaves its Application `OutOfSync`.
pub(crate) const IGNORE_EXTRANEOUS: (&str, &str) = ("argocd.argoproj.io/compare-options", "IgnoreExtraneous");

pub(crate) fn split_options(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|option| !option.is_empty())
}

/// Adds a sync option, unless the annotations already have a value for it.
pub(crate) fn add_sync_option(annotations: &mut BTreeMap<String, String>, option: &str) {
    let list = annotations.entry(SYNC_OPTIONS.to_owned()).or_default();
    let mut options: Vec<&str> = split_options(list).collect();
    if options.iter().all(|other| other.split('=').next() != option.split('=').next()) {
        options.push(option);
    }
    *list = options.join(",");
}

/// Keeps both tools from deleting an object, unless its annotations say otherwise.
pub(crate) fn protect(annotations: &mut BTreeMap<String, String>) {
    for option in KEEP_OPTIONS {
        add_sync_option(annotations, option);
    }
    keep_from_flux(annotations);
}

pub(crate) fn keep_from_flux(annotations: &mut BTreeMap<String, String>) {
    let (key, value) = FLUX_KEEP;
    annotations.entry(key.to_owned()).or_insert_with(|| value.to_owned());
}

/// Returns true if the change of an annotation can only prevent or delay a deletion.
pub(crate) fn only_adds_protection(key: &str, old: Option<&str>, new: Option<&str>) -> bool {
    let Some(new) = new else { return false };
    if key != SYNC_OPTIONS {
        return [FLUX_KEEP, HELM_KEEP].contains(&(key, new));
    }

    let mut remaining: Vec<&str> = split_options(old.unwrap_or_default()).collect();
    for option in split_options(new) {
        if let Some(index) = remaining.iter().position(|other| *other == option) {
            remaining.swap_remove(index);
        } else if option != PRUNE_LAST_OPTION && !KEEP_OPTIONS.contains(&option) {
            return false;
        }
    }
    remaining.is_empty()
}
