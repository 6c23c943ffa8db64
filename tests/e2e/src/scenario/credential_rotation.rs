//! Runs the commands of docs/guides/renew.md while clients with ACL and TLS keep running.

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::accounts::{certificate, install_certificate};
use super::authority::Authority;
use super::guide::{Guide, NAMESPACE};
use super::harness::{Harness, boot};
use super::traffic::{ClientKind, Traffic};
use super::{Extent, ROCKETMQ_5, Scenario, topics};
use crate::manifest;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::driver::replies::ProducerStats;
use crate::testbed::Testbed;

pub const SCENARIO: Scenario = Scenario {
    name: "renewed",
    about: "docs/guides/renew.md under load: the certificate, the CA, an ACL user and the administrator are rotated \
            without an outage",
    extent: Extent::All,
    tools: &[ROCKETMQ_5],
    run,
};

/// The ACL user name and password, as in the guide.
const OLD: [&str; 2] = ["orders", "0rders"];
const NEW: [&str; 2] = ["orders-2", "NEW-PASSWORD"];
const TIMEOUT: Duration = Duration::from_mins(1);

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    harness.delete_shared_cluster()?;
    let testbed = &harness.testbed;
    let guide = Guide::open(testbed, "docs/guides/renew.md")?;
    let [company, successor] = ["company", "successor"].map(|name| Authority::new(&testbed.scratch, name));
    let guide_user = GuideUser { testbed, guide, small: fs::read_to_string(manifest::small_values(&testbed.tools))? };
    let (company, successor) = (company?, successor?);
    guide_user.write("old-ca.crt", &company.text()?)?;
    guide_user.write("new-ca.crt", &successor.text()?)?;
    let release = guide_user.install(&company, measured)?;
    guide_user.guide.run_steps(&["authorities"])?;
    let authorities = fs::read_to_string(guide_user.guide.shell.dir.join("ca.crt"))?;
    let client = |topic, account| {
        Traffic::join(&release, topic, &ClientKind::Secured { account, authorities: authorities.clone() })
    };

    let mut old = start_traffic(client("orders", OLD)?)?;
    old.await_progress()?;
    old.record_fault("a certificate of another authority")?;
    guide_user.renew_certificate(&release, &successor)?;
    old.await_progress()?;
    old.record_fault("another account and another administrator beside the old ones")?;
    guide_user.guide.run_steps(&["account"])?;
    let printed = guide_user.guide.step_output("administrator")?;
    Assertion::Accounts.check(printed.matches("success").count() == 3, || printed)?;
    guide_user.accounts("rocketmq-admin-2", &["orders", "orders-2"])?;
    guide_user.guide.run_steps(&["apply"])?;
    let mut new = start_traffic(client("payments", NEW)?)?;
    new.await_progress()?;
    old.await_progress()?;
    let mut old_measurements = Measurements::default();
    old.verify(&mut old_measurements)?;
    measured
        .notes
        .push(format!("{} messages of the old account, none lost", old_measurements.acknowledged.unwrap_or_default()));
    measured.faults.append(&mut old_measurements.faults);

    new.record_fault("the old account and the old administrator go")?;
    guide_user.guide.run_steps(&["old-account", "old-administrator"])?;
    new.await_progress()?;
    let late_client = client("orders", OLD)?;
    let rejected = wait_for("refusal of the old account", TIMEOUT, || {
        Ok(send_one(&late_client)?.summary().contains("User:orders is not found").then_some(()))
    });
    Assertion::Accounts.attribute(rejected)?;
    new.verify(measured)?;
    harness.delete_release(&release)
}

fn send_one(client: &Traffic) -> Result<ProducerStats> {
    client.driver().send(client.topic(), 1, Duration::ZERO, TIMEOUT)
}

fn start_traffic(client: Traffic) -> Result<Traffic> {
    client.await_first_message()?;
    client.begin()
}

/// Performs the manual steps of the credential rotation guide, in a directory with values files and certificates.
struct GuideUser<'a> {
    testbed: &'a Arc<Testbed>,
    guide: Guide<'a>,
    small: String,
}

impl GuideUser<'_> {
    fn write(&self, name: &str, text: &str) -> Result<()> {
        fs::write(self.guide.shell.dir.join(name), text).with_context(|| format!("cannot write {name}"))
    }

    /// Writes a values file with these ACL users.
    fn accounts(&self, administrator: &str, users: &[&str]) -> Result<()> {
        let rules = json!([{"topic": "*"}, {"group": "*", "allow": "sub"}]);
        let user = |name: &&str| json!({"name": name, "secret": format!("{name}-account"), "rules": rules});
        let users: Vec<Value> = users.iter().map(user).collect();
        let acl = json!({"enabled": true, "adminSecret": administrator, "users": users});
        let rest = "topics: [{name: orders}, {name: payments}]\ntls: {enabled: true, secret: rocketmq-tls}\n";
        self.write("values.yaml", &format!("{}\n{rest}acl: {acl}\n", self.small))
    }

    fn sign(&self, release: &Release, authority: &Authority) -> Result<Value> {
        let data = authority.sign(&certificate(release)?)?;
        for name in ["tls.crt", "tls.key"] {
            self.write(name, data[name].as_str().unwrap_or_default())?;
        }
        Ok(data)
    }

    fn install(&self, authority: &Authority, measured: &mut Measurements) -> Result<Release> {
        self.accounts("rocketmq-admin", &["orders"])?;
        let values = self.guide.shell.dir.join("values.yaml").display().to_string();
        let release = Release::prepare(self.testbed, NAMESPACE, &["-f", &values], |_| Ok(()))?;
        self.sign(&release, authority)?;
        self.guide.shell.run("kubectl -n mq create secret tls rocketmq-tls --cert=tls.crt --key=tls.key", 0)?;
        release.add_secret("rocketmq-admin", &json!({"username": "admin", "password": "admin-12345"}))?;
        release.add_secret("orders-account", &json!({"password": OLD[1]}))?;
        Assertion::ApiServer.attribute(release.apply(&release.objects))?;
        boot(&release, measured)?;
        topics::await_created(&release)?;
        Ok(release)
    }

    fn renew_certificate(&self, release: &Release, authority: &Authority) -> Result<()> {
        let data = self.sign(release, authority)?;
        self.guide.run_steps(&["certificate"])?;
        install_certificate(release, &data)?;
        let is_shown = || Ok(self.guide.step_output("dates")?.contains("Issuer: CN=successor").then_some(()));
        Assertion::Tls.attribute(wait_for("renewed certificate", TIMEOUT, is_shown))
    }
}
