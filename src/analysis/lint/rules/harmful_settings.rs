//! Settings that do harm where they look harmless: one row of a table each.

use super::{BROKERS, Extent, Rule, Said, Scene, Server, Settings, files_of_pods, hosts};
use crate::analysis::lint::checks;
use crate::analysis::lint::code::{
    ACCOUNTS_NOT_KEPT, ACL_WITHOUT_EFFECT, METRICS_ADDRESS, MODES_EXCLUDE, SYNC_WAITS_FOR_NOBODY, TOPICS_BY_MISTAKE,
    UNCLEAN_MASTER,
};
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Code, Severity, say};
use crate::rocketmq::Version;
use crate::rocketmq::keys::Table;

pub(super) const RULES: &[Rule] = &[
    Rule::Line(trap),
    Rule::Server(BROKERS, metrics_elsewhere),
    Rule::Server(BROKERS, pool_too_large),
    Rule::Server(BROKERS, one_copy),
];

/// A setting that does harm.
struct Trap {
    /// The key, and the value with which it harms; without one, any does.
    line: &'static str,
    /// What must hold beside it.
    when: fn(&Settings) -> bool,
    is: (Severity, Code),
    message: &'static str,
    help: &'static str,
}

/// Returns true from a version on.
fn since(file: &Settings, first: Version) -> bool {
    file.version.is_some_and(|version| version >= first)
}

/// Returns true from a version on, and for an unknown one: who writes the key has a version that knows it.
fn unless_before(file: &Settings, first: Version) -> bool {
    file.version.is_none_or(|version| version >= first)
}

const FIVE: Version = Version::new(5, 0, 0);
const WITH_ACCOUNTS: Version = Version::new(5, 3, 0);

const TRAPS: &[Trap] = &[
    Trap {
        line: "aclEnable=true",
        when: |file| file.version.is_some_and(|version| !version.reads_acl_file()),
        is: (Severity::Error, ACL_WITHOUT_EFFECT),
        message: "this broker takes messages from everybody: from 5.3.3 on RocketMQ does nothing with `aclEnable`",
        help: "use the accounts of 5.3: `authenticationEnabled`, `authorizationEnabled` and their providers",
    },
    Trap {
        line: "authenticationEnabled=true",
        when: |file| unless_before(file, WITH_ACCOUNTS) && file.lacks("authenticationMetadataProvider"),
        is: (Severity::Error, ACCOUNTS_NOT_KEPT),
        message: "the broker ends when it starts, or lets nobody in: `authenticationMetadataProvider` is missing",
        help: "add `authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider`",
    },
    Trap {
        line: "authorizationEnabled=true",
        when: |file| unless_before(file, WITH_ACCOUNTS) && file.lacks("authorizationMetadataProvider"),
        is: (Severity::Error, ACCOUNTS_NOT_KEPT),
        message: "nobody may send or read: `authorizationMetadataProvider` is missing",
        help: "add `authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider`",
    },
    Trap {
        line: "brokerRole=SYNC_MASTER",
        when: |file| {
            since(file, FIVE)
                && !file.is_elected()
                && (file.lacks("inSyncReplicas") || file.number("inSyncReplicas") == Some(1))
        },
        is: (Severity::Warning, SYNC_WAITS_FOR_NOBODY),
        message: "`SYNC_MASTER` waits for no slave on RocketMQ 5: a message counts as stored when only the master has it",
        help: "add `inSyncReplicas=2`",
    },
    Trap {
        line: "enableControllerMode=true",
        when: |file| unless_before(file, FIVE) && file.is_on("enableDLegerCommitLog"),
        is: (Severity::Error, MODES_EXCLUDE),
        message: "the broker ends when it starts: `enableControllerMode` and `enableDLegerCommitLog` exclude each other",
        help: "take one of them out",
    },
    Trap {
        line: "flushDiskType=SYNC_FLUSH",
        when: |file| file.is_on("enableDLegerCommitLog"),
        is: (Severity::Info, checks::INEFFECTIVE_KEY),
        message: "`flushDiskType` has no effect in DLedger mode",
        help: "take it out, so that nobody relies on it",
    },
    Trap {
        line: "flushIntervalCommitLog",
        when: |file| file.says("flushDiskType") == Some("SYNC_FLUSH"),
        is: (Severity::Info, checks::INEFFECTIVE_KEY),
        message: "`flushIntervalCommitLog` has no effect with `SYNC_FLUSH`: each message is written at once",
        help: "take it out, so that nobody relies on it",
    },
    Trap {
        line: "enableElectUncleanMaster=true",
        when: |_| true,
        is: (Severity::Warning, UNCLEAN_MASTER),
        message: "acknowledged messages are lost: a broker that lacks them may become the master",
        help: "take `enableElectUncleanMaster` out",
    },
    Trap {
        line: "autoCreateTopicEnable=true",
        when: |_| true,
        is: (Severity::Info, TOPICS_BY_MISTAKE),
        message: "whoever misspells a topic makes a new one, on one broker only",
        help: "set `autoCreateTopicEnable=false`, and make topics with `mqadmin updateTopic`",
    },
];

fn trap(file: &Settings, entry: &ConfigEntry) -> Said {
    let is_its = |trap: &&Trap| match trap.line.strip_prefix(entry.key.as_str()) {
        Some("") => true,
        Some(value) => value.strip_prefix('=').is_some_and(|value| value.eq_ignore_ascii_case(&entry.value)),
        None => false,
    };
    let trap = TRAPS.iter().filter(is_its).find(|trap| (trap.when)(file))?;
    let is_last = !file.is_whole() || file.get(&entry.key).is_some_and(|last| std::ptr::eq(last, entry));
    // A proxy asks the brokers for its accounts.
    let is_read = file.role != Role::Proxy && Table::all().any(|table| table.key(file.file(), &entry.key).is_some());
    (is_last && is_read).then(|| entry.value.finding(trap.is.0, trap.is.1, trap.message).help(trap.help))
}

fn metrics_elsewhere(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let file = &server.settings;
    let kind = file.get("metricsExporterType").filter(|kind| matches!(kind.value.trim(), "PROM" | "2"))?;
    let address = file.says("brokerIP1")?;
    let is_of_pod = address.starts_with(&server.workload.pod_name(0)) || address.contains(['$', '{']);
    let is_elsewhere = if hosts::is_address(address) {
        !hosts::is_loopback(address)
    } else {
        address.contains('.') && !address.contains(".svc") && !is_of_pod
    };
    let message =
        "the broker ends when it starts: it opens the port for metrics at `brokerIP1`, which its Pod does not have";
    (is_elsewhere
        && unless_before(file, Version::new(5, 1, 0))
        && file.lacks("metricsPromExporterHost")
        && !server.workload.is_on_host_network)
        .then(|| kind.value.error(METRICS_ADDRESS, message).help("add `metricsPromExporterHost=0.0.0.0`"))
}

/// The pool holds `transientStorePoolSize` buffers of the size of a commit log file, in direct memory.
fn pool_too_large(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let direct = server.container.memory.jvm.as_ref()?.direct.as_ref()?.value;
    let finding = |file: &Settings| {
        let pool = file.switch("transientStorePoolEnable").filter(|_| has_pool(file))?;
        let number = |key, default| file.says_or(key, default)?.parse::<u64>().ok();
        let size =
            number("transientStorePoolSize", "5")?.saturating_mul(number("mappedFileSizeCommitLog", "1073741824")?);
        if direct >= size {
            return None;
        }
        let mebibytes = size.div_ceil(1 << 20);
        let message = say!(
            "the broker exits at startup: `transientStorePoolEnable` needs {} MiB of direct memory, and the JVM allows {} MiB",
            mebibytes,
            direct >> 20
        );
        let help = say!(
            "remove `transientStorePoolEnable`, or raise `-XX:MaxDirectMemorySize` above {} MiB and the memory limit with it",
            mebibytes
        );
        Some(pool.value.error(checks::HEAP_ABOVE_LIMIT, message).help(help))
    };
    if server.settings.extent == Extent::PerPod {
        files_of_pods(scene, server).find_map(|file| finding(&file))
    } else {
        finding(&server.settings)
    }
}

/// `isTransientStorePoolEnable` of 4.9.7, 5.0.0 and 5.1.0: a static slave has no pool, nor has 4.x with `SYNC_FLUSH`.
fn has_pool(file: &Settings) -> bool {
    let is_static_slave = file.says("brokerRole") == Some("SLAVE") && !file.is_on("enableControllerMode");
    !is_static_slave && (unless_before(file, FIVE) || file.says("flushDiskType") != Some("SYNC_FLUSH"))
}

/// In values of `rmq` that is a choice, and `broker.acknowledge` says so.
fn one_copy(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let file = &server.settings;
    if file.is_on("enableDLegerCommitLog") {
        return None;
    }
    let mode = file.switch("enableControllerMode")?;
    let is_default = |key, default| file.says_or(key, default).is_some_and(|value| value.eq_ignore_ascii_case(default));
    let message = "a failover loses acknowledged messages: they count as stored when only the master has them";
    (unless_before(file, FIVE)
        && is_default("allAckInSyncStateSet", "false")
        && is_default("inSyncReplicas", "1")
        && !server.is_rendered())
    .then(|| mode.value.warning(SYNC_WAITS_FOR_NOBODY, message).help("add `allAckInSyncStateSet=true`"))
}
