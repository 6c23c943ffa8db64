//! Installs empty values, and checks the generated Secrets and the Job that creates them.

use std::collections::BTreeSet;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::control_plane::client::{Client, has_status};
use crate::credentials::{ANONYMOUS, Credentials};
use crate::manifest;
use crate::process::{capture_stdout, wait_for};
use crate::release::{NAME_SERVER_PORT, Release};
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::harness::{BROKER_GROUP, Harness, OPEN, await_cluster_ready, check_smoke_test, log_note};
use crate::scenario::installation::deployments::{ensure_stored, send_messages};
use crate::scenario::traffic::{ClientKind, Traffic, create_topic};
use crate::scenario::{ROCKETMQ_5, Scenario, faults, observability::status};

pub const SCENARIO: Scenario = Scenario {
    name: "acl-defaults",
    description: "empty values need the generated password; the Job can only create Secrets, and replaces none that is \
            in use; a reinstall with new Secrets keeps the messages",
    tools: &[ROCKETMQ_5],
    run,
};

const NAMESPACE: &str = "defaults";
const SECRETS: [&str; 2] = ["rocketmq-user-app", "rocketmq-admin"];
const TIMEOUT: Duration = Duration::from_mins(3);

/// How much longer a first install may take than that of an open cluster.
const INSTALL_BUDGET: Duration = Duration::from_secs(30);

/// How long the Job must leave a deleted Secret alone, after it has logged why.
const OBSERVATION_TIME: Duration = Duration::from_secs(20);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let open = harness.install_dedicated_cluster("open", &["--set", OPEN], measured)?;
    let open_time = open.applied.elapsed();
    harness.delete_release(&open)?;
    let mut release = harness.install_dedicated_cluster(NAMESPACE, &[], measured)?;
    let default_time = release.applied.elapsed();
    let times = format!("ready after {default_time:.1?} with ACL, and after {open_time:.1?} without");
    log_note(measured, times.clone());
    check_smoke_test(&release)?;
    status::expect_healthy(&release, measured)?;
    Assertion::Accounts.label_error(check_api_access(&release))?;

    // Only the namespace of this release matters: its clients resolve names as a Pod in `shop` does.
    let shop = Release::from_objects(&harness.testbed, "shop", release.objects.clone());
    let topic = create_topic(&release, BROKER_GROUP, TIMEOUT)?;
    let old_users = generated_users(&release)?;
    let journal = send_messages(&connect(&shop, &topic, old_users[0])?)?;
    ensure_rejected(&shop, &topic, &[ANONYMOUS, ["app", "wrong-password"]])?;
    for (secret, user) in SECRETS.into_iter().zip(old_users) {
        Assertion::Accounts.label_error(check_lost_secret(&release, secret, user).context(secret))?;
    }

    reinstall_without_secrets(&mut release, measured)?;
    let [app, _] = generated_users(&release)?;
    ensure_stored(&connect(&shop, &topic, app)?, journal, measured)?;
    send_messages(&connect(&shop, &topic, app)?)?;
    ensure_rejected(&shop, &topic, &old_users)?;
    check_smoke_test(&release)?;
    harness.delete_release(&release)?;
    Assertion::Boot.check_budget(default_time <= open_time + INSTALL_BUDGET, || times)
}

/// Returns the users in [`SECRETS`].
fn generated_users(release: &Release) -> Result<[Credentials; 2]> {
    let [app, admin] = SECRETS.map(|secret| release.credentials_in(secret)?.with_context(|| format!("no {secret}")));
    Ok([app?, admin?])
}

fn connect<'a>(shop: &'a Release, topic: &str, credentials: Credentials) -> Result<Traffic<'a>> {
    let domain = format!("rocketmq-namesrv-headless.{NAMESPACE}.svc.cluster.local");
    let name_servers = [0, 1, 2].map(|pod| format!("rocketmq-namesrv-{pod}.{domain}:{NAME_SERVER_PORT}")).join(";");
    Traffic::connect_to_topic(shop, topic, &ClientKind::Authenticated { name_servers, credentials })
}

/// Fails unless the broker denies each user's sends. A timeout is not a denial.
fn ensure_rejected(shop: &Release, topic: &str, users: &[Credentials]) -> Result<()> {
    for user in users {
        let client = connect(shop, topic, *user)?;
        Assertion::Accounts.label_error(wait_for(&format!("denial of `{}`", user[0]), TIMEOUT, || {
            let sent = client.driver().send(topic, 3, Duration::ZERO, TIMEOUT)?;
            ensure!(sent.acknowledged == 0, "`{}` can send", user[0]);
            Ok(sent.summary().contains("CODE: 16").then_some(()))
        }))?;
    }
    Ok(())
}

/// Checks that only the Job's Pod has a token, and that the token can only create Secrets in its namespace.
fn check_api_access(release: &Release) -> Result<()> {
    let testbed = &release.testbed;
    for pod in testbed.client().list("v1", "Pod", Some(NAMESPACE))? {
        let has_token = pod["spec"]["volumes"].to_string().contains("serviceAccountToken");
        let is_job = pod["metadata"]["labels"]["app.kubernetes.io/component"] == "secrets";
        ensure!(has_token == is_job, "{} has a token: {has_token}", pod["metadata"]["name"]);
    }

    let rules = |account: &str| -> Result<BTreeSet<String>> {
        let user = format!("--as=system:serviceaccount:{NAMESPACE}:{account}");
        let table = capture_stdout(testbed.kubectl().args(["auth", "can-i", "--list", "-n", NAMESPACE, &user]))?;
        Ok(String::from_utf8(table)?.lines().map(|rule| rule.split_whitespace().collect()).collect())
    };
    let granted = &rules("rocketmq-secrets")? - &rules("default")?;
    ensure!(granted.iter().eq(["secrets[][][create]"]), "the Job has the rules {granted:?}");

    let (host, port) = testbed.control_plane.address();
    let token = testbed.client().request_token(NAMESPACE, "rocketmq-secrets", &json!({}))?;
    let job = Client::new(&format!("https://{host}:{port}"), &token);
    job.create_dry_run(&secret(NAMESPACE, "new"))?;
    let existing = secret(NAMESPACE, SECRETS[1]);
    for (action, result) in [
        ("read a Secret", job.get_live(&existing).map(drop)),
        ("change a Secret", job.apply(&existing).map(drop)),
        ("delete a Secret", job.delete(&existing, &json!({}))),
        ("create a Secret in another namespace", job.create_dry_run(&secret("default", "new")).map(drop)),
    ] {
        ensure!(result.is_err_and(|error| has_status(&error, 403)), "the Job's token can {action}");
    }
    Ok(())
}

fn secret(namespace: &str, name: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name, "namespace": namespace}})
}

/// Deletes a Secret and runs the Job again. The Job must wait until the Secret is restored.
fn check_lost_secret(release: &Release, name: &str, [username, password]: Credentials) -> Result<()> {
    let (client, job_name) = (release.testbed.client(), release.job_name("secrets")?);
    let job = manifest::find(&release.objects, "Job", job_name)?;
    client.delete(job, &json!({"propagationPolicy": "Foreground"}))?;
    wait_for("end of the old Job", TIMEOUT, || Ok(client.get_live(job).is_err().then_some(())))?;
    client.delete(&secret(NAMESPACE, name), &json!({}))?;
    client.apply(job)?;

    wait_for("the Job's reason to wait", TIMEOUT, || {
        let pod = release.pods("secrets").into_iter().find(|pod| pod.snapshot().is_running);
        Ok(pod.filter(|pod| release.pod_logs(&pod.name).contains(name)))
    })?;
    sleep(OBSERVATION_TIME);
    ensure!(release.credentials_in(name)?.is_none(), "the Job has replaced it:\n{}", release.pod_logs(job_name));

    release.add_secret(name, &json!({"username": username, "password": password}))?;
    let (succeeded, log) = release.await_job(job_name)?;
    ensure!(succeeded && !log.contains(password), "the Job has failed, or has logged a password:\n{log}");
    Ok(())
}

/// Deletes the rendered objects, which must leave the Secrets, and then the Secrets. Applies the objects again.
fn reinstall_without_secrets(release: &mut Release, measured: &mut Measurements) -> Result<()> {
    let (client, old_users) = (release.testbed.client().clone(), generated_users(release)?);
    let background = json!({"propagationPolicy": "Background"});
    release.objects.iter().try_for_each(|object| client.delete(object, &background))?;
    wait_for("end of the servers", 2 * TIMEOUT, || {
        let pods = release.testbed.kubelet.pods(NAMESPACE);
        Ok(pods.iter().all(|pod| pod.name.contains("smoke-test")).then_some(()))
    })?;
    ensure!(generated_users(release)? == old_users, "the uninstall has changed a Secret");
    SECRETS.iter().try_for_each(|name| client.delete(&secret(NAMESPACE, name), &json!({})))?;

    Assertion::ApiServer.label_error(release.apply(&release.objects))?;
    release.applied = Instant::now();
    await_cluster_ready(release, measured)?;
    faults::await_full_group(release)
}
