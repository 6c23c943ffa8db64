//! Runs the commands of docs/guides/renew.md while clients with ACL and TLS keep running.

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::accounts::{certificate, deliver};
use super::authority::Authority;
use super::guide::{Guide, NAMESPACE};
use super::stage::{Stage, boot};
use super::traffic::{From, Traffic};
use super::{Extent, FIVE, Scenario, topics};
use crate::manifest;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::rocketmq::driver::replies::Sent;
use crate::world::World;

pub const SCENARIO: Scenario = Scenario {
    name: "renewed",
    about: "docs/guides/renew.md under load: the certificate, the CA, an ACL user and the administrator are rotated \
            without an outage",
    extent: Extent::All,
    tools: &[FIVE],
    run,
};

/// The ACL user name and password, as in the guide.
const OLD: [&str; 2] = ["orders", "0rders"];
const NEW: [&str; 2] = ["orders-2", "NEW-PASSWORD"];
const KNOWN: Duration = Duration::from_mins(1);

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    stage.spend()?;
    let world = &stage.world;
    let guide = Guide::open(world, "docs/guides/renew.md")?;
    let [company, successor] = ["company", "successor"].map(|name| Authority::new(&world.scratch, name));
    let reader = Reader { world, guide, small: fs::read_to_string(manifest::small_values(&world.tools))? };
    let (company, successor) = (company?, successor?);
    reader.write("old-ca.crt", &company.text()?)?;
    reader.write("new-ca.crt", &successor.text()?)?;
    let release = reader.installed(&company, measured)?;
    reader.guide.follow(&["authorities"])?;
    let authorities = fs::read_to_string(reader.guide.desk.folder.join("ca.crt"))?;
    let client =
        |topic, account| Traffic::join(&release, topic, &From::Signed { account, authorities: authorities.clone() });

    let mut old = working(client("orders", OLD)?)?;
    old.flows()?;
    old.fault("a certificate of another authority")?;
    reader.renews_certificate(&release, &successor)?;
    old.flows()?;
    old.fault("another account and another administrator beside the old ones")?;
    reader.guide.follow(&["account"])?;
    let made = reader.guide.printed("administrator")?;
    Assertion::Accounts.check(made.matches("success").count() == 3, || made)?;
    reader.accounts("rocketmq-admin-2", &["orders", "orders-2"])?;
    reader.guide.follow(&["apply"])?;
    let mut new = working(client("payments", NEW)?)?;
    new.flows()?;
    old.flows()?;
    let mut of_old = Measured::default();
    old.settle(&mut of_old)?;
    measured.notes.push(format!("{} messages of the old account, none lost", of_old.acknowledged.unwrap_or_default()));
    measured.faults.append(&mut of_old.faults);

    new.fault("the old account and the old administrator go")?;
    reader.guide.follow(&["old-account", "old-administrator"])?;
    new.flows()?;
    let late = client("orders", OLD)?;
    let refused = wait_for("refusal of the old account", KNOWN, || {
        Ok(sends(&late)?.errors_text().contains("User:orders is not found").then_some(()))
    });
    Assertion::Accounts.holds_if(refused)?;
    new.settle(measured)?;
    stage.end(&release)
}

fn sends(client: &Traffic) -> Result<Sent> {
    client.driver().send(client.topic(), 1, Duration::ZERO, KNOWN)
}

fn working(client: Traffic) -> Result<Traffic> {
    client.await_first_message()?;
    client.begin()
}

/// A user who follows the guide, with a directory of values and certificates.
struct Reader<'a> {
    world: &'a Arc<World>,
    guide: Guide<'a>,
    small: String,
}

impl Reader<'_> {
    fn write(&self, name: &str, text: &str) -> Result<()> {
        fs::write(self.guide.desk.folder.join(name), text).with_context(|| format!("cannot write {name}"))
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

    fn signed(&self, release: &Release, authority: &Authority) -> Result<Value> {
        let data = authority.sign(&certificate(release)?)?;
        for name in ["tls.crt", "tls.key"] {
            self.write(name, data[name].as_str().unwrap_or_default())?;
        }
        Ok(data)
    }

    fn installed(&self, authority: &Authority, measured: &mut Measured) -> Result<Release> {
        self.accounts("rocketmq-admin", &["orders"])?;
        let values = self.guide.desk.folder.join("values.yaml").display().to_string();
        let release = Release::prepared(self.world, NAMESPACE, &["-f", &values], |_| Ok(()))?;
        self.signed(&release, authority)?;
        self.guide.desk.typed("kubectl -n mq create secret tls rocketmq-tls --cert=tls.crt --key=tls.key", 0)?;
        release.add_secret("rocketmq-admin", &json!({"username": "admin", "password": "admin-12345"}))?;
        release.add_secret("orders-account", &json!({"password": OLD[1]}))?;
        Assertion::ApiServer.holds_if(release.apply(&release.objects))?;
        boot(&release, measured)?;
        topics::made(&release)?;
        Ok(release)
    }

    fn renews_certificate(&self, release: &Release, authority: &Authority) -> Result<()> {
        let data = self.signed(release, authority)?;
        self.guide.follow(&["certificate"])?;
        deliver(release, &data)?;
        let is_shown = || Ok(self.guide.printed("dates")?.contains("Issuer: CN=successor").then_some(()));
        Assertion::Tls.holds_if(wait_for("renewed certificate", KNOWN, is_shown))
    }
}
