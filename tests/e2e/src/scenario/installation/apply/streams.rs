//! Checks that the API server accepts every field that `rmq post-render --harden` writes into third-party manifests.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::process::capture_stdout;
use crate::testbed::Testbed;

const MANIFESTS_DIR: &str = "tests/data/streams";

/// The API group of the RocketMQ operator, whose CRDs are not installed.
const OPERATOR_API_PREFIX: &str = "apiVersion: rocketmq.apache.org/";

/// Dry-runs every hardened manifest file, and returns the number of validated objects.
pub fn dry_run_hardened_manifests(testbed: &Testbed) -> Result<usize> {
    let mut count = 0;
    let mut namespaces = BTreeSet::new();
    for path in hardened_manifest_paths(&testbed.tools.project.join(MANIFESTS_DIR))? {
        let yaml = std::fs::read_to_string(&path)?;
        let builtin = without_operator_resources(&yaml);
        for namespace in referenced_namespaces(&builtin).filter(|namespace| *namespace != "default") {
            if namespaces.insert(namespace.to_owned()) {
                testbed.create_privileged_namespace(namespace)?;
            }
        }
        count += dry_run(testbed, &builtin).with_context(|| path.display().to_string())?;
        check_misspelt_field_rejected(testbed, &builtin).with_context(|| path.display().to_string())?;
    }
    namespaces.iter().try_for_each(|namespace| testbed.drain_namespace(namespace))?;
    Ok(count)
}

fn hardened_manifest_paths(dir: &Path) -> Result<Vec<std::path::PathBuf>> {
    let entries = std::fs::read_dir(dir).with_context(|| format!("cannot list {}", dir.display()))?;
    let paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    let mut hardened: Vec<_> =
        paths.into_iter().filter(|path| path.to_string_lossy().ends_with(".hardened.yaml")).collect();
    hardened.sort();
    ensure!(!hardened.is_empty(), "there are no hardened streams");
    Ok(hardened)
}

/// Removes the YAML documents that are custom resources of the operator.
fn without_operator_resources(yaml: &str) -> String {
    // Split the text into documents, each starting with its `---` line.
    let mut documents: Vec<String> = Vec::new();
    for line in yaml.split_inclusive('\n') {
        match documents.last_mut() {
            Some(document) if !line.starts_with("---") => document.push_str(line),
            _ => documents.push(line.to_owned()),
        }
    }
    let is_custom_resource = |document: &String| document.lines().any(|line| line.starts_with(OPERATOR_API_PREFIX));
    documents.into_iter().filter(|document| !is_custom_resource(document)).collect()
}

/// Returns the value of every `namespace` key in YAML or JSON text. It searches the text without parsing it.
fn referenced_namespaces(yaml: &str) -> impl Iterator<Item = &str> {
    let suffixes = yaml.split("namespace: ").skip(1).chain(yaml.split("\"namespace\": \"").skip(1));
    suffixes.map(|rest| rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '-').next().unwrap_or_default())
}

/// Returns how many objects pass a server-side dry run. An unknown field or a warning is an error.
fn dry_run(testbed: &Testbed, yaml: &str) -> Result<usize> {
    let file = testbed.scratch.path("stream.yaml");
    std::fs::write(&file, yaml)?;
    let mut kubectl = testbed.kubectl();
    kubectl.args(["apply", "--server-side", "--dry-run=server", "--validate=strict", "--warnings-as-errors", "-f"]);
    let printed = String::from_utf8(capture_stdout(kubectl.arg(file))?)?;
    let count = printed.lines().filter(|line| line.contains("serverside-applied")).count();
    ensure!(count > 0, "kubectl says nothing of any object");
    Ok(count)
}

/// Negative control: the API server must reject a misspelt field.
fn check_misspelt_field_rejected(testbed: &Testbed, yaml: &str) -> Result<()> {
    let broken = yaml.replacen("seccompProfile:", "seccompProfiles:", 1);
    ensure!(broken != yaml, "no pass has written a seccompProfile");
    let rejected = dry_run(testbed, &broken).err().context("a misspelt field was taken")?;
    ensure!(format!("{rejected:#}").contains("seccompProfiles"), "the refusal is another one: {rejected:#}");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_operator_resources_are_removed() {
        let (service, custom_resource) =
            ("---\nkind: Service\n", "---\r\napiVersion: rocketmq.apache.org/v1alpha1\r\n");
        assert_eq!(
            without_operator_resources(&format!("a: 1\n{custom_resource}{service}{custom_resource}")),
            format!("a: 1\n{service}")
        );
    }

    #[test]
    fn namespaces_are_found_in_every_style() {
        let yaml = "  namespace: a\n metadata: {namespace: b-c, name: x}\n\"namespace\": \"d\"}\n";
        assert_eq!(referenced_namespaces(yaml).collect::<Vec<_>>(), ["a", "b-c", "d"]);
    }
}
