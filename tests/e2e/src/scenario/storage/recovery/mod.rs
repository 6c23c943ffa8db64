//! Runs docs/guides/recover.md with ACL and TLS, while clients send every kind of message.

pub mod behind;
pub mod clone;
pub mod controllers_lost;

use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};
use serde_json::json;

use crate::kubelet::pods::PodHandle;
use crate::process::wait_for;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::rocketmq::history::History;
use crate::rocketmq::ledger::parse_read_messages;
use crate::scenario::aging::store_of;
use crate::scenario::applications::Applications;
use crate::scenario::authority::CertificateAuthority;
use crate::scenario::guide::{GuideSession, NAMESPACE, values_arguments};
use crate::scenario::harness::{BROKER_GROUP, Harness, await_groups};
use crate::scenario::security::accounts::{self, ORDERS_PASSWORD};
use crate::scenario::traffic::{ClientKind, Traffic, unix_millis};
use crate::scenario::workload::{Client, Part, Workload};
use crate::testbed::BROKERS_PER_GROUP;

const PAGE: &str = "docs/guides/recover.md";

/// The Pod whose volume the guides replace.
const EXAMPLE: &str = "rocketmq-broker-1";
const AHEAD: &str = "this store is ahead of the master";
const CREDENTIALS: [&str; 2] = ["orders", ORDERS_PASSWORD];
const JAVA: Part =
    Part(Client::Java, &["normal", "ordered", "delayed", "timer", "transactional", "retried", "dead-lettered"]);
const DEAD_LETTERS: &str = "%DLQ%mixture-dead-lettered";
const SEND_INTERVAL: Duration = Duration::from_millis(400);

/// A master's preStop hook can take 135 s, and a broker checks an open transaction only every 30 s.
const TIMEOUT: Duration = Duration::from_mins(4);

const SETTINGS: &str = "acl.adminSecret=rocketmq-admin,acl.users[0].name=orders,acl.users[0].secret=orders-account,\
    tls.enabled=true,tls.issuer=company,tls.verify=true,broker.jvm.direct=null,broker.resources.limits.memory=8Gi";

/// A cluster, and the shell of the operator who recovers it.
struct Recovery<'a> {
    release: Release,
    guide: GuideSession<'a>,
    authority: CertificateAuthority,
}

impl<'a> Recovery<'a> {
    /// Installs a cluster whose ACL user has a rule for each topic, including the dead letters.
    fn install(
        harness: &'a Harness,
        workload: Workload,
        groups: &[&str],
        settings: &str,
        measured: &mut Measurements,
    ) -> Result<Self> {
        let mut rules = vec![json!({"group": "*", "allow": "sub"}), json!({"topic": DEAD_LETTERS, "allow": "sub"})];
        rules.extend(workload.topics().iter().map(|topic| json!({"topic": topic})));
        let declaration = format!("{},acl.users[0].rules={}", workload.declaration(), json!(rules));
        let arguments =
            ["-f", "tests/e2e/values/chaos.yaml", "--set-json", &declaration, "--set", SETTINGS, "--set", settings];
        let release = Release::prepare(&harness.testbed, NAMESPACE, &arguments, |_| Ok(()))?;
        let authority = CertificateAuthority::new(&harness.testbed.scratch, "company")?;
        accounts::add_secrets(&release, &authority)?;

        let guide = GuideSession::open(&harness.testbed, PAGE)?;
        guide.run_edited(PAGE, "apply", &[("-f values.yaml", &values_arguments(&release))])?;
        await_groups(&release, groups, BROKERS_PER_GROUP, measured)?;
        Ok(Self { release, guide, authority })
    }

    fn client(&self) -> Result<ClientKind> {
        Ok(ClientKind::Secured { credentials: CREDENTIALS, ca_bundle: self.authority.certificate_pem()? })
    }

    fn start_applications<'b>(&self, release: &'b Release, workload: Workload) -> Result<Applications<'b>> {
        let mut applications =
            Applications::start_with(release, workload, &self.client()?, CREDENTIALS, SEND_INTERVAL)?;
        applications.await_acknowledgements(TIMEOUT)?;
        Ok(applications)
    }

    fn step(&self, name: &str, edits: &[(&str, &str)]) -> Result<String> {
        self.guide.run_edited(PAGE, name, edits)
    }

    /// On a busy machine, the first request of `mqadmin` can outlast its timeout.
    fn forget_group(&self, edits: &[(&str, &str)]) -> Result<()> {
        wait_for("controllers that forget the group", TIMEOUT, || {
            Ok(self.step("forget", edits)?.contains("success").then_some(()))
        })
    }

    /// Applies the guide's value for the first broker group.
    fn apply_value(&self, survivor: &str, id: &str) -> Result<()> {
        let value = self.guide.shell.read_code_block(PAGE, "step: value")?;
        let value = value.replace("rocketmq-broker-0", survivor).replace("incident-42", id);
        fs::write(self.guide.shell.dir.join("rebuild.yaml"), value)?;

        let arguments = format!("{} -f rebuild.yaml", values_arguments(&self.release));
        self.step("apply", &[("-f values.yaml", &arguments)]).map(drop)
    }

    /// Waits until the survivor's new Pod is the ready master, and every other old store is refused.
    fn await_rebuild(&self, survivor: &str, id: &str, old_stores: &[&str]) -> Result<()> {
        self.await_log(survivor, &format!("Rebuild {id}: starting as the first master"))?;
        self.await_ready(survivor)?;
        for pod in old_stores {
            self.await_log(pod, &format!("PVC store-{pod} holds a store that is not part of rebuild {id}"))?;
        }
        self.ensure_only_master(survivor)
    }

    /// Fails unless all name servers list this master.
    fn ensure_only_master(&self, expected: &str) -> Result<()> {
        let (_, master) = crate::scenario::faults::await_master(&self.release, BROKER_GROUP)?;
        Assertion::OneMaster.check(master.name == expected, || format!("{} is the master", master.name))
    }

    /// Waits for the verdict on an old store, and gives its broker a new volume.
    fn replace_volume(&self, pod: &str) -> Result<()> {
        self.await_verdict(pod, "The master has all its messages")?;
        self.step("replace", &[(EXAMPLE, pod)]).map(drop)
    }

    fn await_verdict(&self, pod: &str, verdict: &str) -> Result<()> {
        let mut printed = String::new();
        let result = wait_for(&format!("`{verdict}` for {pod}"), TIMEOUT, || {
            std::thread::sleep(Duration::from_secs(2));
            printed = self.step("check", &[("rocketmq-broker-{0..2}", pod)]).unwrap_or_default();
            Ok(printed.contains(verdict).then_some(()))
        });
        result.context(printed)
    }

    /// Fails unless both deletion steps of the guide stop. `judge` is a running broker Pod.
    fn ensure_kept(&self, pod: &str, judge: &str, [in_rebuild, in_disk]: [&str; 2]) -> Result<()> {
        self.guide.ensure_refused(PAGE, "replace", &[(EXAMPLE, pod)], in_rebuild)?;
        let exec = format!("exec {judge}");
        self.guide.ensure_refused(PAGE, "replace-broker", &[(EXAMPLE, pod), ("exec rocketmq-broker-0", &exec)], in_disk)
    }

    /// Gives a broker a new volume, and fails unless the old one remains despite the policy of a cloud disk.
    fn set_aside(&self, pod: &str) -> Result<()> {
        let client = self.release.testbed.client();
        let claim = format!("/api/v1/namespaces/{NAMESPACE}/persistentvolumeclaims/store-{pod}");
        let name = client.find(&claim)?.context("no PVC")?["spec"]["volumeName"].take();
        let path = format!("/api/v1/persistentvolumes/{}", name.as_str().unwrap_or_default());
        let volume = client.find(&path)?.context("no PV")?;
        client.patch(&volume, "", &json!({"spec": {"persistentVolumeReclaimPolicy": "Delete"}}))?;

        self.step("set-aside", &[(EXAMPLE, pod)])?;
        let volume = client.find(&path)?.unwrap_or_default();
        Assertion::NothingLost.check(volume["spec"]["persistentVolumeReclaimPolicy"] == "Retain", || volume.to_string())
    }

    fn await_log(&self, pod: &str, text: &str) -> Result<()> {
        wait_for(&format!("`{text}` from {pod}"), TIMEOUT, || {
            self.release.testbed.kubelet.ensure_no_failures()?;
            Ok(self.release.pod_logs(&format!("{pod}_")).contains(text).then_some(()))
        })
    }

    fn await_ready(&self, name: &str) -> Result<Arc<PodHandle>> {
        Assertion::Ready.label_error(wait_for(&format!("ready {name}"), TIMEOUT, || {
            Ok(self.release.pod(name).ok().filter(|pod| !pod.is_deleted() && pod.snapshot().is_ready))
        }))
    }
}

fn broker(ordinal: u32) -> String {
    format!("{BROKER_GROUP}-{ordinal}")
}

fn now_ms() -> Result<u64> {
    unix_millis(SystemTime::now())
}

/// Returns the numbers of the messages that a topic holds.
fn stored_numbers(reader: &Traffic, topic: &str) -> Result<BTreeSet<u64>> {
    // On a busy machine, loading the library can exceed the 3 s timeout of the first request, so retry once.
    let read = || reader.driver().read_whole_topic(topic, Duration::from_mins(1));
    let contents = read().or_else(|_| read())?;
    Ok(parse_read_messages(&contents.file)?.iter().filter_map(|message| message.id.trim().parse().ok()).collect())
}

/// Fails unless the topics hold every message that was acknowledged in a period, even if it was already consumed.
/// Returns the number of these messages.
fn ensure_stored(reader: &Traffic, history: &mut History, workload: Workload, period_ms: &Range<u64>) -> Result<usize> {
    let mut total = 0;
    for topic in workload.topics() {
        let expected = history.acknowledged_numbers(&topic, period_ms)?;
        Assertion::Coverage.check(!expected.is_empty(), || format!("{topic} has no acknowledged message"))?;
        total += expected.len();

        await_stored(reader, &topic, &expected)?;
        if topic == "dead-lettered" {
            await_stored(reader, DEAD_LETTERS, &expected)?;
        }
    }
    Ok(total)
}

fn await_stored(reader: &Traffic, topic: &str, expected: &BTreeSet<u64>) -> Result<()> {
    let mut missing = 0;
    let result = wait_for("complete topic", TIMEOUT / 2, || {
        missing = expected.difference(&stored_numbers(reader, topic)?).count();
        Ok((missing == 0).then_some(()))
    });
    Assertion::NothingLost.label_error(result.with_context(|| format!("{topic} lacks {missing} of {}", expected.len())))
}
