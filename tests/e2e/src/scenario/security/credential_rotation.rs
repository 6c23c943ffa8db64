//! Runs the commands of docs/guides/renew.md while clients with ACL and TLS keep running.

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::accounts::{install_certificate, render_certificate};
use crate::manifest;
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::driver::replies::ProducerStats;
use crate::scenario::authority::CertificateAuthority;
use crate::scenario::guide::{GuideSession, NAMESPACE};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_cluster_ready};
use crate::scenario::traffic::{ClientKind, Traffic};
use crate::scenario::{ROCKETMQ_5, Scenario, installation::deployments, installation::topics};
use crate::testbed::Testbed;

pub const SCENARIO: Scenario = Scenario {
    name: "renewed",
    description: "docs/guides/renew.md under load: the certificate, the CA, an ACL user and the administrator are rotated \
            without an outage",
    tools: &[ROCKETMQ_5],
    run,
};

/// The ACL user name and password, as in the guide.
const OLD_CREDENTIALS: [&str; 2] = ["orders", "0rders"];
const NEW_CREDENTIALS: [&str; 2] = ["orders-2", "NEW-PASSWORD"];
/// The timeout for one send, for the old ACL user to be rejected, and for a renewed certificate to be served.
const TIMEOUT: Duration = Duration::from_mins(1);

/// Rotates the CA and the certificate, adds a new ACL user and administrator, and then deletes the old ones.
/// Clients must keep working throughout. The strings passed to `run_steps` name the guide's code blocks.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let testbed = &harness.testbed;
    let guide = GuideSession::open(testbed, "docs/guides/renew.md")?;
    let old_ca = CertificateAuthority::new(&testbed.scratch, "company")?;
    let new_ca = CertificateAuthority::new(&testbed.scratch, "successor")?;
    let small_values = fs::read_to_string(manifest::small_values_path(&testbed.tools))?;
    let runner = GuideRunner { testbed, guide, small_values };
    runner.write_file("old-ca.crt", &old_ca.certificate_pem()?)?;
    runner.write_file("new-ca.crt", &new_ca.certificate_pem()?)?;
    let release = runner.install(&old_ca, measured)?;
    runner.guide.run_steps(&["authorities"])?;
    let ca_bundle = fs::read_to_string(runner.guide.shell.dir.join("ca.crt"))?;
    let client = |topic, credentials| {
        Traffic::connect_to_topic(&release, topic, &ClientKind::Secured { credentials, ca_bundle: ca_bundle.clone() })
    };

    let mut old_traffic = start_traffic(client("orders", OLD_CREDENTIALS)?)?;
    old_traffic.await_acknowledgements()?;
    old_traffic.record_fault("every workload restarts with the CA bundle")?;
    runner.guide.run_steps(&["bundle"])?;
    old_traffic.await_acknowledgements()?;
    old_traffic.record_fault("a certificate of another authority")?;
    runner.renew_certificate(&release, &new_ca)?;
    old_traffic.await_acknowledgements()?;
    old_traffic.record_fault("every workload restarts without the old CA")?;
    runner.guide.run_steps(&["new-authority", "bundle"])?;
    old_traffic.await_acknowledgements()?;
    old_traffic.record_fault("another account and another administrator beside the old ones")?;
    runner.guide.run_steps(&["account"])?;
    let printed = runner.guide.step_output("administrator")?;
    // The step must succeed on each of the three brokers.
    Assertion::Accounts.check(printed.matches("success").count() == 3, || printed)?;
    runner.write_acl_values("rocketmq-admin-2", &["orders", "orders-2"])?;
    runner.guide.run_steps(&["apply"])?;
    let mut new_traffic = start_traffic(client("payments", NEW_CREDENTIALS)?)?;
    new_traffic.await_acknowledgements()?;
    old_traffic.await_acknowledgements()?;
    let mut old_measurements = Measurements::default();
    old_traffic.verify(&mut old_measurements)?;
    let old_acknowledged = old_measurements.acknowledged.unwrap_or_default();
    measured.notes.push(format!("{old_acknowledged} messages of the old account, none lost"));
    measured.faults.append(&mut old_measurements.faults);

    new_traffic.record_fault("the old account and the old administrator go")?;
    runner.write_acl_values("rocketmq-admin-2", &["orders-2"])?;
    runner.guide.run_steps(&["apply", "old-administrator"])?;
    new_traffic.await_acknowledgements()?;
    let late_client = client("orders", OLD_CREDENTIALS)?;
    let rejected = wait_for("refusal of the old account", TIMEOUT, || {
        Ok(send_one(&late_client)?.summary().contains("User:orders is not found").then_some(()))
    });
    Assertion::Accounts.label_error(rejected)?;
    // The sync has deleted the user, so this only shows that the command is valid.
    runner.guide.run_steps(&["old-account"])?;
    new_traffic.verify(measured)?;
    runner.ensure_distrusted(&release, &old_ca)?;
    harness.delete_release(&release)
}

fn send_one(client: &Traffic) -> Result<ProducerStats> {
    client.driver().send(client.topic(), 1, Duration::ZERO, TIMEOUT)
}

fn start_traffic(client: Traffic) -> Result<Traffic> {
    client.await_first_message()?;
    client.start_workload()
}

/// Performs the manual steps of the credential rotation guide, in a directory with values files and certificates.
struct GuideRunner<'a> {
    testbed: &'a Arc<Testbed>,
    guide: GuideSession<'a>,
    /// The content of the values file that reduces the cluster's resource use.
    small_values: String,
}

impl GuideRunner<'_> {
    fn write_file(&self, name: &str, text: &str) -> Result<()> {
        fs::write(self.guide.shell.dir.join(name), text).with_context(|| format!("cannot write {name}"))
    }

    /// Writes a values file with these ACL users.
    fn write_acl_values(&self, admin_secret: &str, users: &[&str]) -> Result<()> {
        let rules = json!([{"topic": "*"}, {"group": "*", "allow": "sub"}]);
        let user = |name: &&str| json!({"name": name, "secret": format!("{name}-account"), "rules": rules});
        let users: Vec<Value> = users.iter().map(user).collect();
        let acl = json!({"adminSecret": admin_secret, "users": users});
        let rest =
            "topics: [{name: orders}, {name: payments}]\ntls: {enabled: true, secret: rocketmq-tls, verify: true}\n";
        // The Dashboard's image cannot run here, so the guide would wait for its restart in vain.
        let console = "console: {enabled: false}";
        self.write_file("values.yaml", &format!("{}\n{rest}{console}\nacl: {acl}\n", self.small_values))
    }

    /// Signs a new certificate, writes `tls.crt` and `tls.key`, and returns the Secret data.
    fn issue_certificate(&self, release: &Release, authority: &CertificateAuthority) -> Result<Value> {
        let data = authority.sign(&render_certificate(release)?)?;
        for name in ["tls.crt", "tls.key"] {
            self.write_file(name, data[name].as_str().unwrap_or_default())?;
        }
        Ok(data)
    }

    /// Installs a cluster with ACL and TLS, with the Secrets that the guide assumes to exist.
    fn install(&self, authority: &CertificateAuthority, measured: &mut Measurements) -> Result<Release> {
        self.write_acl_values("rocketmq-admin", &["orders"])?;
        let values = self.guide.shell.dir.join("values.yaml").display().to_string();
        let release = Release::prepare(self.testbed, NAMESPACE, &["-f", &values], |_| Ok(()))?;
        self.issue_certificate(&release, authority)?;
        self.write_file("ca.crt", &authority.certificate_pem()?)?;
        let create_tls_secret = "kubectl -n mq create secret generic rocketmq-tls --type=kubernetes.io/tls --from-file=tls.crt,tls.key,ca.crt";
        self.guide.shell.run(create_tls_secret, EXIT_SUCCESS)?;
        release.add_secret("rocketmq-admin", &json!({"username": "admin", "password": "admin-12345"}))?;
        let [_, old_password] = OLD_CREDENTIALS;
        release.add_secret("orders-account", &json!({"password": old_password}))?;
        Assertion::ApiServer.label_error(release.apply(&release.objects))?;
        await_cluster_ready(&release, measured)?;
        topics::await_topics_created(&release)?;
        Ok(release)
    }

    /// Installs a new certificate from `authority`, which must be the CA named `successor`. Waits until the guide's
    /// `dates` step shows that issuer.
    fn renew_certificate(&self, release: &Release, authority: &CertificateAuthority) -> Result<()> {
        let data = self.issue_certificate(release, authority)?;
        self.guide.run_steps(&["certificate"])?;
        install_certificate(release, &data)?;
        let is_shown = || Ok(self.guide.step_output("dates")?.contains("Issuer: CN=successor").then_some(()));
        Assertion::Tls.label_error(wait_for("renewed certificate", TIMEOUT, is_shown))
    }

    /// Gives the servers a certificate from the CA named `company`, and fails unless the toolbox then rejects them.
    fn ensure_distrusted(&self, release: &Release, authority: &CertificateAuthority) -> Result<()> {
        let list = || deployments::toolbox_output(release, "sh mqadmin clusterList");
        wait_for("the list of brokers", TIMEOUT, || Ok(list()?.contains(BROKER_GROUP).then_some(())))?;

        install_certificate(release, &self.issue_certificate(release, authority)?)?;
        let is_shown = || Ok(self.guide.step_output("dates")?.contains("Issuer: CN=company").then_some(()));
        wait_for("old certificate", TIMEOUT, is_shown)?;
        let is_rejected = || Ok((!list()?.contains(BROKER_GROUP)).then_some(()));
        Assertion::Tls.label_error(wait_for("rejection of the old certificate", TIMEOUT, is_rejected))
    }
}
