//! The new public items.

use std::collections::BTreeMap;
use std::fmt::Debug;

use rmq::analysis::status::{Answers, CheckState, ConsumerGroupStatus, Status, collector};
use rmq::diagnostic::Report;
use rmq::diagnostic::source::{SourceId, Sources};
use rmq::output::report::Translator;
use rmq::sys::live::{self, Failure, Fetched, Query, Request};
use rmq::{import, output, pipeline, values};
use serde::Serialize;
use serde::de::DeserializeOwned;

open_structs! {
    Status { answers: Answers, consumer_groups: Vec<ConsumerGroupStatus>, proxies: BTreeMap<String, bool> }
    Answers { production: CheckState, replication: CheckState, consumption: CheckState, retention: CheckState }
    ConsumerGroupStatus {
        name: String, lag: Option<i64>, oldest_unconsumed_seconds: Option<u64>, retries: Option<i64>,
        dead_letters: Option<u64>,
    }
}

structs! {
    Fetched { text: String, denied_kinds: Vec<String> }
}

enums! {
    Query { Snapshot, Objects }
    Failure {
        NoProcesses, HelmApiServer, NoKubectl, Denied { 0: String }, Timeout { 0: u32, 1: String }, TooLarge,
        Failed { 0: String, 1: String }, NoSingleCluster { 0: Vec<String> }, NoToolbox { 0: String },
        ToolboxNotRunning { 0: String },
    }
}

aliases! {
    import::Imported = pipeline::import::Imported;
    live::Response = Result<Fetched, Failure>;
}

constants! {
    live::GUEST_FD: u32;
    live::DEFAULT_TIMEOUT_SECONDS: u32;
    live::MAX_OUTPUT_BYTES: usize;
    live::REQUIRED_KINDS: &'static str;
}

functions! {
    collector::toolbox_script() -> String;
    import::import(sources: &Sources, files: &[SourceId], release: &str) -> Report<import::Imported>;
    live::fetch(request: &Request, collector: fn() -> String) -> live::Response;
    output::status::overview_sections(status: &Status, translator: Translator) -> Vec<String>;
    Request::new(query: Query, option: fn(&str) -> Option<String>) -> Request;
}

traits! {
    Answers: Debug, Copy, Serialize;
    ConsumerGroupStatus: Debug, Clone, Serialize;
    Query: Debug, Copy, Eq;
    Request: Debug, Clone, Eq;
    Failure, Fetched: Debug, DeserializeOwned, Serialize;
    values::Resolved: Debug, Clone, Default, PartialEq;
}
