//! A volume that messages fill for good.
//!
//! Sources:
//! - RocketMQ 5.5.0, `store/.../DefaultMessageStore.java`, `CleanCommitLogService`: the last file is never deleted.
//! - Kubernetes documentation, "Persistent Volumes", expanding claims.

use super::Check;
use super::memory;
use crate::cluster::model::{Model, Road};
use crate::cluster::{ConfigEntry, Fact};
use crate::diagnostic::{Diagnostic, Diagnostics, say};

pub(super) const CHECK: Check = Check::of_model(604, "store-too-small", run);

/// Messages are deleted file by file, and never the file that is written. Beside it there must be room for one that is still
/// read, for queues and for the index.
const LEAST_FILES: u64 = 3;

/// How large a file of messages gets unless the config says otherwise.
const FILE_SIZE: u64 = 1 << 30;

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        // An unknown config file may set any file size.
        if let (Ok(config), Some(size)) = (&brokers.config, &brokers.claim_size) {
            diagnostics.extend(finding(model.road, size, config).into_iter().collect());
        }
    }
}

/// Returns the finding for a PVC that is too small for the commit log files of this config.
pub(crate) fn finding(road: Road, size: &Fact<u64>, config: &[ConfigEntry]) -> Option<Diagnostic> {
    let least = file_size(config).saturating_mul(LEAST_FILES);
    if **size >= least {
        return None;
    }
    let (size_in_words, least) = (memory::size(**size), memory::size(least.max(1 << 20)));
    Some(
        size.warning(CHECK.code, say!("a broker fills a volume of {} and then takes no more messages", size_in_words))
            .note(say!(
                "RocketMQ never deletes its current commit log file, which grows to {}, so a full volume stays full",
                memory::size(file_size(config))
            ))
            .help(road.sentence(
                say!("set `broker.persistence.size: {}` or more", least),
                say!("ask for {} or more; enlarge claims that exist first", least),
            )),
    )
}

fn file_size(config: &[ConfigEntry]) -> u64 {
    let entry = config.iter().rfind(|entry| entry.key.value == "mappedFileSizeCommitLog");
    entry.and_then(|entry| entry.value.trim().parse().ok()).unwrap_or(FILE_SIZE)
}
