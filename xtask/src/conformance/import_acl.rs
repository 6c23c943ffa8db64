//! Compares the permissions before and after `rmq import`, using the ACL code in RocketMQ's published jars.
//!
//! ACL 1.0 reads `plain_acl.yml`. ACL 2.0 reads the files that the init container of a rendered broker writes.
//! The imported cluster must allow no additional request.
//! An account may lose a permission only if a warning names the account.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::process;
use crate::support::build::{self, Profile};
use crate::tools::rocketmq::{self, Release};

/// The RocketMQ versions that test ACL 1.0. Only 4.9.7 has the untyped YAML loader and restricts administrators.
const ACL_1_VERSIONS: [&str; 2] = ["4.9.7", "5.2.0"];
/// The RocketMQ versions that test ACL 2.0, with the imported accounts.
const ACL_2_VERSIONS: [&str; 2] = ["5.3.3", "5.5.0"];
const BROKER_POD_NAME: &str = "rocketmq-broker-0";

/// The topics in the test requests. The imported metadata omits the topic `later` and the consumer group `later`.
const TOPICS: [&str; 4] = ["orders", "audit", "%DLQ%billing", "later"];
const CONSUMER_GROUPS: [&str; 3] = ["billing", "readers", "later"];

/// Requests that ACL 1.0 denies and that ACL 2.0 would allow without `rmq`'s provider.
const STOCK_PERMISSION_GAINS: [&str; 3] = [
    "known-gaps pw-known-gaps update-broker config",
    "known-gaps pw-known-gaps update-group readers",
    "known-gaps pw-known-gaps pull %RETRY%readers/billing",
];

/// Lines of the form `ACCOUNT PASSWORD ACTION RESOURCE`.
type Requests = BTreeSet<String>;

/// Imports generated ACL 1.0 accounts, and compares the requests that RocketMQ allows before and after the import.
pub fn run() -> Result<()> {
    let rmq = build::native_binary("rmq", Profile::Dev)?;
    let work_dir = build::recreate_target_subdir("import-acl")?;
    let accounts = generate_plain_acl()?;
    let requests = generate_requests(&accounts);
    fs::write(work_dir.join("requests"), &requests)?;
    fs::write(work_dir.join("plain_acl.yml"), &accounts)?;
    let topic = json!({"perm": 6, "writeQueueNums": 4});
    let metadata = json!({
        "topicConfigTable": {"orders": topic, "audit": topic},
        "subscriptionGroupTable": {"billing": {}, "readers": {}},
    });
    fs::write(work_dir.join("metadata.json"), metadata.to_string())?;

    let mut allowed_before = Vec::new();
    for version in ACL_1_VERSIONS {
        let broker_home = work_dir.join(version);
        write(&broker_home.join("conf/plain_acl.yml"), &accounts)?;
        allowed_before.push((version, probe_allowed_requests(version, &work_dir, &broker_home)?));
    }
    // Import with and without metadata.json: `rmq import` needs it to expand a default permission into topic names.
    let import_inputs: [&[&str]; 2] = [&["plain_acl.yml"], &["plain_acl.yml", "metadata.json"]];
    for (version, files) in ACL_2_VERSIONS.into_iter().zip(import_inputs) {
        let broker_home = work_dir.join(version);
        let warnings = run_rmq_import(&rmq, &work_dir, &broker_home, files)?;
        configure_broker(&rmq, &broker_home, version)?;
        let allowed_after = probe_allowed_requests(version, &work_dir, &broker_home)?;
        let names: BTreeSet<&str> = requests.lines().filter_map(|request| request.split(' ').next()).collect();
        // Accounts that no warning names must keep all their permissions, so enough of them must exist.
        let unwarned = names.iter().filter(|name| !warnings.contains(&format!("`{name}`"))).count();
        ensure!(unwarned >= 40, "only {unwarned} accounts are imported without a warning");
        println!("    {unwarned} of {} accounts are imported without a warning", names.len());
        for (old_version, old_allowed) in &allowed_before {
            let lost = compare_permissions(old_allowed, &allowed_after, &warnings)
                .with_context(|| format!("from {old_version} to {version}"))?;
            let (all, before, after) = (requests.lines().count(), old_allowed.len(), allowed_after.len());
            println!(
                "    {old_version} to {version}: {all} requests, {before} allowed before, {after} after, {lost} lost"
            );
        }
    }
    Ok(())
}

/// Returns a `plain_acl.yml` with the hand-written accounts and generated ones.
/// The generated accounts cover every combination of default permission, rule and `admin`.
fn generate_plain_acl() -> Result<String> {
    let mut text = fs::read_to_string(process::project_root().join("tests/tools/acl/plain_acl.yml"))?;
    // Each row is `(fixed default permission, key of the varied default permission, rule list, resource)`.
    let kinds = [
        ("defaultGroupPerm: SUB", "defaultTopicPerm", "topicPerms", "orders"),
        ("defaultTopicPerm: SUB", "defaultGroupPerm", "groupPerms", "billing"),
        ("defaultTopicPerm: SUB", "defaultGroupPerm", "topicPerms", "%RETRY%billing"),
    ];
    let permissions = ["", "DENY", "PUB", "SUB", "PUB|SUB", "ANY"];
    let mut number = 0_usize;
    for default in permissions {
        for granted in permissions {
            for (fixed_default, default_key, rule_list, resource) in kinds {
                let rule = if granted.is_empty() { String::new() } else { format!("'{resource}={granted}'") };
                let access = format!("{fixed_default}, {default_key}: '{default}', {rule_list}: [{rule}]");
                for admin in [false, true] {
                    let credentials = format!("accessKey: account-{number}, secretKey: pw-account-{number}");
                    writeln!(text, "- {{{credentials}, admin: {admin}, {access}}}")?;
                    number += 1;
                }
            }
        }
    }
    Ok(text)
}

/// Returns the account name and the password on a line of the form `- {accessKey: NAME, secretKey: PASSWORD, …}`.
fn parse_credentials(line: &str) -> Option<(&str, &str)> {
    let (_, after_access_key) = line.split_once("accessKey: ")?;
    let (_, after_secret_key) = line.split_once("secretKey: ")?;
    let account = after_access_key.split(',').next()?;
    let password = after_secret_key.split(',').next()?;
    Some((account, password))
}

/// Returns the requests to test, one per line, for each account in `accounts`, the text of a `plain_acl.yml`.
fn generate_requests(accounts: &str) -> String {
    let all_credentials = accounts.lines().filter_map(parse_credentials);
    let mut actions: Vec<String> = CONSUMER_GROUPS.iter().map(|group| format!("retry {group}")).collect();
    actions.push("delete-group billing".to_owned());
    for topic in TOPICS {
        actions.extend(["send", "query", "delete"].map(|action| format!("{action} {topic}")));
        actions.extend(CONSUMER_GROUPS.map(|group| format!("pull {topic}/{group}")));
    }
    let mut lines = Requests::from(STOCK_PERMISSION_GAINS.map(|request| format!("{request}\n")));
    for (account, password) in all_credentials {
        lines.extend(actions.iter().map(|action| format!("{account} {password} {action}\n")));
        lines.insert(format!("{account} wrong-password send orders\n"));
    }
    lines.into_iter().collect()
}

/// Runs `rmq import`, and writes values.yaml and secrets.yaml to `broker_home`. Returns the import's warnings,
/// followed by the comments in values.yaml.
fn run_rmq_import(rmq: &Path, work_dir: &Path, broker_home: &Path, files: &[&str]) -> Result<String> {
    fs::create_dir_all(broker_home)?;
    let mut import = Command::new(rmq);
    import.arg("import").args(files).arg("--secrets").arg(broker_home.join("secrets.yaml")).current_dir(work_dir);
    let output = import.output()?;
    let values = String::from_utf8(output.stdout)?;
    let warnings = String::from_utf8(output.stderr)?;
    ensure!(output.status.success(), "rmq import failed: {warnings}");
    fs::write(broker_home.join("values.yaml"), &values)?;
    let comments: String = values.lines().filter(|line| line.starts_with('#')).collect();
    Ok(format!("{warnings}{comments}"))
}

/// Renders the values, mounts the Secrets as the kubelet would, and runs the init container's script.
fn configure_broker(rmq: &Path, broker_home: &Path, version: &str) -> Result<()> {
    let mut render = Command::new(rmq);
    render.args([
        "render",
        "-q",
        "-f",
        "values.yaml",
        "-o",
        "json",
        "--set",
        &format!("version={version},acl.sync=create"),
    ]);
    render.args(["--set", "mode=standalone,broker.replicas=1"]);
    let rendered: Value = serde_json::from_slice(&process::output(render.current_dir(broker_home))?)?;
    let objects = rendered["items"].as_array().context("no objects")?;
    let mut config_map_data = objects.iter().filter_map(|object| object["data"].as_object());
    let files = config_map_data.find(|data| data.contains_key("users.yml")).context("no ConfigMap has users.yml")?;
    for (name, text) in files {
        write(&broker_home.join("etc").join(name), text.as_str().unwrap_or_default())?;
    }
    let is_broker =
        |object: &&Value| object["kind"] == "StatefulSet" && object["metadata"]["name"] == "rocketmq-broker";
    let broker = objects.iter().find(is_broker).context("no broker")?;
    mount_secrets(&broker["spec"]["template"]["spec"], broker_home)?;
    // Redirect the absolute paths of the container into `broker_home`.
    let script = fs::read_to_string(process::project_root().join("templates/credentials.sh"))?;
    let script =
        script.replace("/secrets/", "../secrets/").replace("/etc/rocketmq", "../etc").replace("/run/rocketmq", "conf");
    fs::create_dir_all(broker_home.join("conf"))?;
    process::output(
        Command::new("bash").args(["-c", &script]).env("POD_NAME", BROKER_POD_NAME).current_dir(broker_home),
    )?;
    // Give the script's output the file names that the ACL probe reads.
    fs::rename(broker_home.join("conf/users.yml"), broker_home.join("conf/plain_acl.yml"))?;
    Ok(fs::rename(broker_home.join(format!("conf/{BROKER_POD_NAME}.conf")), broker_home.join("broker.conf"))?)
}

/// Writes the Secret keys of the Pod's projected volumes as files in the `secrets` directory of `broker_home`.
fn mount_secrets(pod: &Value, broker_home: &Path) -> Result<()> {
    let secrets = read_secrets(broker_home)?;
    let elements = |array: &Value| array.as_array().cloned().unwrap_or_default();
    let sources = elements(&pod["volumes"]).into_iter().flat_map(|volume| elements(&volume["projected"]["sources"]));
    for projection in sources.filter(|source| source["secret"].is_object()) {
        let name = &projection["secret"]["name"];
        let secret =
            secrets.iter().find(|secret| secret["metadata"]["name"] == *name).context("a Secret is missing")?;
        for item in elements(&projection["secret"]["items"]) {
            let (key, path) = item["key"].as_str().zip(item["path"].as_str()).context("no key or path")?;
            let contents = secret["stringData"][key].as_str().context("a key is missing")?;
            write(&broker_home.join("secrets").join(path), contents)?;
        }
    }
    Ok(())
}

fn read_secrets(broker_home: &Path) -> Result<Vec<Value>> {
    let text = fs::read_to_string(broker_home.join("secrets.yaml"))?;
    // `split` needs a source ID only to label locations. No diagnostic is printed here, so the source can be empty.
    let source = rmq::diagnostic::source::Sources::new().add("secrets.yaml", "");
    let mut secrets = Vec::new();
    for document in rmq::k8s::documents::split(source, &text).ok().context("secrets.yaml is invalid")? {
        let secret = document.read().ok().context("a Secret is invalid")?;
        secrets.push(serde_json::to_value(secret)?);
    }
    Ok(secrets)
}

/// Writes a file, and creates its parent directories if they are missing.
fn write(path: &Path, text: &str) -> Result<()> {
    fs::create_dir_all(path.parent().context("no directory")?)?;
    Ok(fs::write(path, text)?)
}

/// Returns the requests that RocketMQ's ACL check allows, given the ACL files in `broker_home`.
fn probe_allowed_requests(version: &str, work_dir: &Path, broker_home: &Path) -> Result<Requests> {
    let is_server = rocketmq::E2E_SERVER_VERSIONS.contains(&version);
    let jars: PathBuf =
        if is_server { rocketmq::fetch_server_jars(version)? } else { Release::find(version)?.fetch_jars()? };
    let output = broker_home.join("allowed");
    process::output(
        rocketmq::acl_probe_command(version, &jars)?.arg(broker_home).arg(work_dir.join("requests")).arg(&output),
    )?;
    let allowed: Requests = fs::read_to_string(output)?.lines().map(str::to_owned).collect();
    ensure!(allowed.contains("the-admin pw-the-admin delete orders"), "{version} rejects the administrator");
    ensure!(!allowed.iter().any(|request| request.contains("wrong-password")), "{version} checks no signature");
    Ok(allowed)
}

/// Fails if the import adds a permission, or removes one without a warning. Returns the number of lost permissions.
fn compare_permissions(allowed_before: &Requests, allowed_after: &Requests, warnings: &str) -> Result<usize> {
    let account = |request: &str| request.split(' ').next().unwrap_or_default().to_owned();
    // ACL 1.0 may alter a password while loading it, and then rejects the literal password. `rmq import` warns about
    // these accounts. ACL 2.0 accepts the literal password, which does not count as a gained permission.
    let has_altered_password = |request: &str| warnings.contains(&format!("`{}` (secretKey)", account(request)));
    let gained: Vec<&String> =
        allowed_after.difference(allowed_before).filter(|request| !has_altered_password(request)).collect();
    ensure!(gained.is_empty(), "{} permissions are gained: {gained:#?}", gained.len());
    let is_silent = |request: &&String| !warnings.contains(&format!("`{}`", account(request)));
    let silent: Vec<&String> = allowed_before.difference(allowed_after).filter(is_silent).collect();
    ensure!(silent.is_empty(), "{} permissions are lost without a warning: {silent:#?}", silent.len());
    Ok(allowed_before.difference(allowed_after).count())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gained_permission_fails_and_lost_permission_needs_a_warning() {
        let nothing = Requests::new();
        let shop_may_send = Requests::from(["shop pw send orders".to_owned()]);
        let (warns_about_shop, warns_about_other_account) = ("`shop`", "`shop-2`");
        assert!(compare_permissions(&nothing, &shop_may_send, warns_about_shop).is_err());
        assert!(compare_permissions(&shop_may_send, &nothing, warns_about_other_account).is_err());
        let lost_count = compare_permissions(&shop_may_send, &nothing, warns_about_shop).unwrap();
        assert_eq!(lost_count, 1);
    }
}
