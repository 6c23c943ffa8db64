//! Builds a container's environment and command line, with the downward API and `$(NAME)` expansion.

use std::collections::BTreeMap;

use anyhow::{Result, bail};

use super::spec::{Container, EnvSource, KeyRef, Pod};
use super::volumes::{DataByKey, KeySource};
use crate::control_plane::API_SERVICE_IP;

/// The downward API fields that are known only at run time.
#[derive(Clone, Debug)]
pub struct RuntimeFields {
    pub pod_address: String,
    pub node_address: String,
}

/// Returns a container's environment variables. A variable in the manifest overrides the image's variable.
pub fn resolve_variables(
    image_variables: Vec<(String, String)>,
    container: &Container,
    pod: &Pod,
    runtime_fields: &RuntimeFields,
    key_source: &dyn KeySource,
) -> Result<Vec<(String, String)>> {
    let mut variables: BTreeMap<String, String> = image_variables.into_iter().collect();
    variables.insert("HOSTNAME".into(), pod.spec.hostname.clone().unwrap_or_else(|| pod.metadata.name.clone()));
    variables.insert("KUBERNETES_SERVICE_HOST".into(), API_SERVICE_IP.into());
    variables.insert("KUBERNETES_SERVICE_PORT".into(), "443".into());
    for variable in &container.env {
        let value = match &variable.value_from {
            None => Some(expand_variables(&variable.value, &variables)),
            Some(EnvSource::Field { field_path, .. }) => Some(resolve_field_ref(field_path, pod, runtime_fields)?),
            Some(EnvSource::ConfigMapKey(key)) => resolve_key_ref(key_source.config_map(&key.name)?, key)?,
            Some(EnvSource::SecretKey(key)) => resolve_key_ref(key_source.secret(&key.name)?, key)?,
        };
        if let Some(value) = value {
            variables.insert(variable.name.clone(), value);
        }
    }
    Ok(variables.into_iter().collect())
}

/// Returns the command line with `$(NAME)` references expanded. Fails if the container sets no `command`, because the
/// simulated images have no entrypoint.
pub fn command_line(container: &Container, variables: &[(String, String)]) -> Result<Vec<String>> {
    if container.command.is_empty() {
        bail!("container {} relies on the image's entrypoint, which no judge knows", container.name);
    }
    let defined_variables: BTreeMap<String, String> = variables.iter().cloned().collect();
    Ok(container.command.iter().chain(&container.args).map(|arg| expand_variables(arg, &defined_variables)).collect())
}

/// Returns a key's value from the `data` of a ConfigMap or Secret. A missing key is `None` if optional, else an error.
fn resolve_key_ref(data: Option<DataByKey>, key: &KeyRef) -> Result<Option<String>> {
    let bytes = data.and_then(|data| data.get(&key.key).cloned());
    match bytes {
        Some(bytes) => Ok(Some(String::from_utf8(bytes)?)),
        None if key.optional => Ok(None),
        None => bail!("couldn't find key {} in {}", key.key, key.name),
    }
}

/// Returns the value of a downward API `fieldRef`, such as `status.podIP` or `metadata.labels['app']`.
fn resolve_field_ref(path: &str, pod: &Pod, runtime_fields: &RuntimeFields) -> Result<String> {
    let metadata = &pod.metadata;
    let in_map = |prefix: &str, map: &BTreeMap<String, String>| {
        let key = path.strip_prefix(prefix)?.strip_prefix("['")?.strip_suffix("']")?;
        Some(map.get(key).cloned().unwrap_or_default())
    };
    let label_value = in_map("metadata.labels", &metadata.labels);
    if let Some(value) = label_value.or_else(|| in_map("metadata.annotations", &metadata.annotations)) {
        return Ok(value);
    }
    Ok(match path {
        "metadata.name" => metadata.name.clone(),
        "metadata.namespace" => metadata.namespace.clone(),
        "metadata.uid" => metadata.uid.clone(),
        "spec.nodeName" => pod.spec.node_name.clone().unwrap_or_default(),
        "spec.serviceAccountName" => pod.spec.service_account_name.clone().unwrap_or_default(),
        "status.podIP" => runtime_fields.pod_address.clone(),
        "status.hostIP" => runtime_fields.node_address.clone(),
        _ => bail!("the kubelet of these tests has no field {path} for an environment variable"),
    })
}

/// Like Kubernetes, replaces `$(NAME)` with the value of a defined variable, and `$$` with `$`. Keeps all other text.
pub fn expand_variables(text: &str, defined_variables: &BTreeMap<String, String>) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('$') {
        out.push_str(before);
        let reference = after.strip_prefix('(').and_then(|rest_of_reference| rest_of_reference.split_once(')'));
        rest = if let Some(after_escape) = after.strip_prefix('$') {
            out.push('$');
            after_escape
        } else if let Some((name, after_reference)) = reference
            && let Some(value) = defined_variables.get(name)
        {
            out.push_str(value);
            after_reference
        } else {
            out.push('$');
            after
        };
    }
    out + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variable_references_expand_as_in_kubernetes() {
        let defined_variables = BTreeMap::from([("POD".to_owned(), "b-0".to_owned())]);
        for (text, expected) in [
            ("/etc/$(POD).conf", "/etc/b-0.conf"),
            ("$(NONE)/$(POD)", "$(NONE)/b-0"),
            ("$$(POD)", "$(POD)"),
            ("$POD $", "$POD $"),
            ("$(POD", "$(POD"),
            ("$(POD)$(POD)", "b-0b-0"),
        ] {
            assert_eq!(expand_variables(text, &defined_variables), expected, "{text}");
        }
    }
}
