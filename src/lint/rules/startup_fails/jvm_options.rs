//! Finds the JVM options that every Java rejects, and those that the official image's Java 8 rejects.

use std::collections::BTreeSet;

use super::CODE;
use crate::cluster::threads::runs_java_8;
use crate::cluster::{Cluster, Process};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, msg};
use crate::rocketmq::jvm::java_size;

/// The starts of options that need a newer Java.
const AFTER_JAVA_8: [&str; 9] = [
    "--",
    "-Xlog:",
    "-XX:+UseZGC",
    "-XX:+ZGenerational",
    "-XX:+UseShenandoahGC",
    "-XX:G1PeriodicGC",
    "-XX:SoftMaxHeapSize",
    "-XX:+UseCompactObjectHeaders",
    "-XX:+EnableDynamicAgentLoading",
];

const EXPERIMENTAL: [&str; 4] =
    ["G1NewSizePercent", "G1MaxNewSizePercent", "G1MixedGCLiveThresholdPercent", "UseCGroupMemoryLimitForHeap"];

/// Each entry lists the options of one garbage collector.
const COLLECTORS: [&[&str]; 5] = [
    &["-XX:+UseG1GC"],
    &["-XX:+UseSerialGC"],
    &["-XX:+UseZGC"],
    &["-XX:+UseParallelGC", "-XX:+UseParallelOldGC"],
    &["-XX:+UseConcMarkSweepGC", "-XX:+UseParNewGC"],
];

const UNLOCK_OPTION: &str = "-XX:+UnlockExperimentalVMOptions";

pub(super) fn check(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for process in cluster.processes() {
        let Some(jvm) = &process.memory.jvm else { continue };
        let is_lenient = jvm.options.iter().any(|option| option == "-XX:+IgnoreUnrecognizedVMOptions");
        let is_unlocked = jvm.options.iter().any(|option| option == UNLOCK_OPTION);
        let mut collectors = BTreeSet::new();
        for (index, option) in jvm.options.iter().enumerate() {
            collectors.extend(COLLECTORS.iter().position(|options| options.contains(&option.as_str())));
            let fix = match option {
                _ if collectors.len() > 1 => Some(msg!("select only one garbage collector")),
                _ if is_lenient || option.contains("$(") => None,
                _ => find_fix(process, option, is_unlocked),
            };
            if let Some(help) = fix {
                let field = format!("{}.jvm.options[{index}]", process.role.section());
                let error =
                    Diagnostic::error(CODE, msg!("the JVM rejects `{}`, so the server exits at startup", &field));
                let location = process.jvm_option_locations.get(index).copied().flatten();
                diagnostics.push(error.at(location).path(field).help(help));
                break;
            }
        }
    }
}

fn find_fix(process: &Process, option: &str, is_unlocked: bool) -> Option<Message> {
    let flag = option.strip_prefix("-XX:");
    let (name, value) = flag.unwrap_or_default().split_once('=').unwrap_or((flag.unwrap_or_default(), ""));
    let size = ["-Xss", "-Xmn"].iter().find_map(|start| option.strip_prefix(start));
    let size = size.or(name.ends_with("Size").then_some(value).filter(|value| !value.is_empty()));

    if flag.is_some() && !option.contains('=') && !name.starts_with(['+', '-']) {
        Some(msg!("write a switch as `-XX:+NAME` or `-XX:-NAME`"))
    } else if size.is_some_and(|size| !is_java_size(size)) {
        Some(msg!("write a size as an integer with `k`, `m` or `g`, such as `512m`"))
    } else if java_size(option, "-Xss").is_some_and(|bytes| (1..128 << 10).contains(&bytes)) {
        Some(msg!("use a thread stack of at least `256k`"))
    } else if EXPERIMENTAL.contains(&name.trim_start_matches(['+', '-'])) && !is_unlocked {
        Some(msg!("add `{}` before it", UNLOCK_OPTION))
    } else if !runs_java_8(process) {
        None
    } else if AFTER_JAVA_8.iter().any(|start| option.starts_with(start)) {
        Some(msg!("remove it: the official image has Java 8, which lacks this option"))
    } else if name.ends_with("RAMPercentage") && !value.contains('.') {
        Some(msg!("remove it: `jvm.heap` sets the heap, and Java 8 needs a decimal point here"))
    } else {
        None
    }
}

fn is_java_size(text: &str) -> bool {
    let number = text.strip_suffix(['k', 'K', 'm', 'M', 'g', 'G', 't', 'T']).unwrap_or(text);
    number.starts_with("0x") || number.parse::<i128>().is_ok()
}
