//! Chooses the scenarios of a run, and their order.

use anyhow::{Result, bail, ensure};

use crate::node::NodeMode;
use crate::options::{Options, Shard};
use crate::proof::{Record, Status};
use crate::scenario::{BENCHMARKS, CLAIMS, Entry, Level, entries};
use crate::tools::Tool;

/// Returns the selected scenarios. Those that share a cluster are adjacent, and come first.
pub fn select(options: &Options, record: &Record) -> Result<Vec<Entry>> {
    let all: Vec<_> = entries(if options.bench { BENCHMARKS } else { CLAIMS }).collect();
    for name in &options.names {
        if all.iter().any(|(claim, entry)| claim == name || entry.name() == name) {
            continue;
        }
        let is_benchmark = entries(BENCHMARKS).any(|(_, entry)| entry.name() == name);
        ensure!(!is_benchmark, "`{name}` is a benchmark; run `cargo xtask bench --cluster {name}`");
        let task = if options.bench { "bench --cluster" } else { "e2e" };
        bail!("unknown name `{name}`; `cargo xtask {task} --list` shows the valid names");
    }
    let is_named = |name: &str| options.names.iter().any(|it| it == name);
    let is_plain_run = options.names.is_empty() && options.oldest.is_none();
    let level = options.level.unwrap_or(if is_plain_run { Level::Push } else { Level::Full });
    let is_selected = |(claim, entry): &(&str, Entry)| {
        if let Some(batch) = &options.batch {
            return batch.split(',').any(|name| name == entry.name());
        }
        let fits_nodes = options.nodes.is_none_or(|nodes| (nodes == NodeMode::Real) == entry.needs(Tool::RealNodes));
        is_named(entry.name()) || ((options.names.is_empty() || is_named(claim)) && entry.level <= level && fits_nodes)
    };
    let mut selected: Vec<Entry> = all.into_iter().filter(is_selected).map(|(_, entry)| entry).collect();
    selected.sort_by_key(|entry| (entry.shared.is_none(), entry.shared));
    if options.batch.is_none() {
        if let Some(shard) = options.shard {
            selected = take_shard(&selected, shard);
        }
        selected.retain(|entry| !options.skip.iter().any(|name| name == entry.name()));
        selected.retain(|entry| !options.stale || record.status(entry.name()) != Status::Current);
        if let Some(minutes) = options.oldest {
            keep_stalest(&mut selected, minutes, record);
        }
    }
    let takes_version = |entry: &Entry| ["acl-matrix", "forwarding"].contains(&entry.name());
    let is_version_used = options.inputs.rocketmq.is_none() || selected.iter().all(takes_version);
    ensure!(is_version_used, "--rocketmq applies only to `acl-matrix` and `forwarding`; name only those");
    Ok(selected)
}

/// Gives each scenario, or each group that shares a cluster, to the shard with the least estimated time.
fn take_shard(selected: &[Entry], shard: Shard) -> Vec<Entry> {
    let mut shards = vec![Vec::<Entry>::new(); shard.count];
    for group in selected.chunk_by(|a, b| a.shared.is_some() && a.shared == b.shared) {
        let minutes = |entries: &&mut Vec<Entry>| entries.iter().map(|entry| entry.estimated_minutes).sum::<u64>();
        if let Some(shortest) = shards.iter_mut().min_by_key(minutes) {
            shortest.extend(group);
        }
    }
    shards.swap_remove(shard.number - 1)
}

/// Keeps the stalest scenario, and then each next one that fits into the time.
fn keep_stalest(selected: &mut Vec<Entry>, minutes: u64, record: &Record) {
    let mut stalest = selected.clone();
    stalest.sort_by_key(|entry| {
        let status = record.status(entry.name());
        (status, (status != Status::Current).then_some(entry.level), record.row(entry.name()).map(|row| &row.time))
    });
    let (mut total, mut kept) = (0, Vec::new());
    for entry in stalest {
        let seconds = record.row(entry.name()).map_or(entry.estimated_minutes * 60, |row| row.seconds);
        if kept.is_empty() || total + seconds <= minutes.saturating_mul(60) {
            total += seconds;
            kept.push(entry.name());
        }
    }
    selected.retain(|entry| kept.contains(&entry.name()));
}

/// Splits a run by testbed. Real nodes and Java 8 apply to every server of a testbed, so they need their own.
pub fn batches(mut selected: Vec<Entry>) -> Vec<String> {
    let testbed = |entry: &Entry| (entry.needs(Tool::RealNodes), entry.needs(Tool::Java8));
    selected.sort_by_key(testbed);
    let batches = selected.chunk_by(|a, b| testbed(a) == testbed(b));
    batches.map(|batch| batch.iter().map(Entry::name).collect::<Vec<_>>().join(",")).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::options::tests::parse;
    use crate::scenario::{ROCKETMQ_5, SharedMode};

    fn names_with(record: &str, arguments: &str) -> Result<Vec<&'static str>> {
        let selected = select(&parse(arguments)?, &Record::parse(record, "now".to_owned())?)?;
        Ok(selected.iter().map(Entry::name).collect())
    }

    fn names(arguments: &str) -> Vec<&'static str> {
        names_with("", arguments).unwrap()
    }

    #[test]
    fn names_are_unique_and_controller_mode_has_its_jars() {
        let mut seen: BTreeSet<&str> = CLAIMS.iter().map(|(claim, _)| *claim).collect();
        for (_, entry) in entries(CLAIMS).chain(entries(BENCHMARKS)) {
            assert!(seen.insert(entry.name()), "{}", entry.name());
            assert!(entry.shared != Some(SharedMode::Controller) || entry.needs(ROCKETMQ_5), "{}", entry.name());
        }
    }

    #[test]
    fn selects_by_name_claim_level_and_nodes() {
        assert_eq!(names("--real"), ["master-replaced"]);
        assert_eq!(names("storage --level push --simulated"), ["misbehaving"]);
        assert_eq!(names("observability power-cut --level core --skip status"), ["power-cut", "alerts"]);
        assert!(names("observability").contains(&"series") && !names("installation").contains(&"manifests"));
        assert_eq!(names("--oldest 1 --batch zones,boot"), ["boot", "zones"]);
        for (arguments, error) in
            [("boots", "unknown name"), ("agent-cost", "is a benchmark"), ("boot --rocketmq 5.5.1", "applies only")]
        {
            assert!(names_with("", arguments).unwrap_err().to_string().contains(error));
        }
    }

    #[test]
    fn shards_partition_the_run_and_keep_shared_clusters_together() {
        let shards: Vec<_> = (1..=10).map(|number| names(&format!("--all --shard {number}/10"))).collect();
        assert_eq!(shards.concat().len(), names("--all").len());
        assert_eq!(BTreeSet::from_iter(shards.concat()), BTreeSet::from_iter(names("--all")));
        for (_, entry) in entries(CLAIMS) {
            assert!(entry.shared.is_none_or(|mode| shards[mode as usize].contains(&entry.name())));
        }
    }

    #[test]
    fn oldest_prefers_missing_rows_then_stale_rows_then_lower_levels() {
        let record = "alerts c old 2 600\nseries c old 1 60\nstartup-failures c now 4 60\nstatus c now 5 60\n";
        let oldest = |minutes| names_with(record, &format!("observability --oldest {minutes}")).unwrap();
        assert_eq!(oldest(1), ["status-other-chart"]);
        assert_eq!(oldest(15), ["alerts", "status-other-chart"]);
        assert_eq!(oldest(17), ["series", "alerts", "status-other-chart", "startup-failures"]);
        assert_eq!(names("observability --oldest 10"), ["alerts", "status"]);
        assert_eq!(names_with(record, "observability --level core --stale").unwrap(), ["alerts"]);
    }

    #[test]
    fn real_nodes_and_java_8_get_their_own_testbeds() {
        let selected = select(&parse("readme chaos-soak boot zones").unwrap(), &Record::default()).unwrap();
        assert_eq!(batches(selected), ["boot,zones", "chaos-soak", "readme"]);
    }

    #[test]
    fn the_scheduled_workflow_runs_every_scenario_and_benchmark() {
        let workflow =
            include_str!("../../../.github/workflows/scheduled.yml").replace("bench --cluster", "e2e --bench");
        let runs = workflow.lines().filter_map(|line| line.trim().strip_prefix("- e2e "));
        let selected: Vec<&str> = runs.flat_map(names).collect();
        let all = entries(CLAIMS).chain(entries(BENCHMARKS)).map(|(_, entry)| entry.name());
        // The step `page-applied` runs these with the web UI's downloads.
        assert_eq!(all.filter(|name| !selected.contains(name)).collect::<Vec<_>>(), ["manifests", "commands"]);
    }
}
