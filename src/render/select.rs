//! Selects the objects to print, by `--only` and `agent.embed`.

use crate::cluster::{Cluster, Role};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, Report, code, msg, nearest};
use crate::render::{self, Rendered};

/// Keeps the objects that `only` selects, or all objects if `only` is empty. Fails if a selector matches no object.
///
/// A component comes with the jars that it mounts. Their names change between `rmq` versions, so they may not exist in
/// the cluster yet.
pub(super) fn select_objects(cluster: &Cluster, objects: Vec<Rendered>, only: &[String]) -> Report<Vec<Rendered>> {
    for selector in only {
        if !objects.iter().any(|object| object.matches(selector)) {
            return Report::failed(nothing_selected_error(selector, &objects));
        }
    }
    let mut roles = Vec::new();
    for object in &objects {
        if only.is_empty() || only.iter().any(|selector| object.component.matches(selector)) {
            roles.extend(object.component.role());
            // These Pods mount the same jar as the topics Job.
            roles.extend(render::objects::ACL_POD_TEMPLATES.contains(&object.template).then_some(Role::Topics));
        }
    }
    roles.dedup();

    let (mut selected, mut required_jars) = (Vec::new(), Vec::new());
    for object in objects {
        let is_named = only.iter().any(|selector| object.matches(selector));
        if !is_named && object.is_jar_config_map() && roles.iter().any(|role| object.is_jar_for(cluster, *role)) {
            required_jars.push(object.name.clone());
            if cluster.embeds_jars() {
                selected.push(object);
            }
        } else if is_named || only.is_empty() {
            selected.push(object);
        }
    }
    Report::ok(selected).prepend(describe_jars(cluster, &required_jars.join(", "), only))
}

/// Names the jars' ConfigMaps if the output omits them, or includes them although `only` does not name them.
fn describe_jars(cluster: &Cluster, names: &str, only: &[String]) -> Diagnostics {
    if names.is_empty() || (cluster.embeds_jars() && only.is_empty()) {
        return Diagnostics::new();
    }
    let info = if cluster.embeds_jars() {
        Diagnostic::info(code::SHARED_JARS, msg!("the output includes ConfigMaps that components share: {}", names))
            .help("before you pass it to `kubectl delete`, omit them with `--set agent.embed=false`")
    } else {
        Diagnostic::info(code::SHARED_JARS, msg!("the Pods need ConfigMaps that are not in the output: {}", names))
            .help("apply them first; `rmq render --only agent` prints them from the same values")
    };
    info.into()
}

fn nothing_selected_error(selector: &str, objects: &[Rendered]) -> Diagnostic {
    let names = objects.iter().map(|object| format!("{}/{}", object.kind, object.name));
    let candidates: Vec<String> = render::selectors().map(str::to_owned).chain(names).collect();
    let help = match nearest(selector, candidates.iter().map(String::as_str)) {
        // The selector is a valid component name, yet it matches no object.
        Some(suggestion) if suggestion == selector => {
            "these values do not render that component; use `-o name` to list the rendered objects".into()
        }
        Some(suggestion) => Message::suggestion(selector, suggestion),
        None => msg!(
            "specify KIND/NAME as listed by `-o name`, or one of: {}",
            render::selectors().collect::<Vec<_>>().join(", ")
        ),
    };
    let excerpt: String = selector.chars().take(80).collect();
    Diagnostic::error(code::NOTHING_SELECTED, msg!("`--only {}` matches no objects", excerpt.escape_debug())).help(help)
}
