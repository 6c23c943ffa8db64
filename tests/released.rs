//! A program of a user, written for the first release: it compiles and works with every later one.
//!
//! Calls may be added here; those that stand here stay as they are. `released/` pins the type of every public item.

#![expect(clippy::disallowed_methods, reason = "an integration test is an edge")]
#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use rmq::clients::addresses::{Address, addresses};
use rmq::clients::hosts::{self, Form, Os};
use rmq::cluster::RequestedRelease;
use rmq::cluster::model::Model;
use rmq::cluster::survival::{Loss, survive};
use rmq::coredns::Strategy;
use rmq::coredns::merge::Job;
use rmq::diagnostic::chinese::{findings, sentence};
use rmq::diagnostic::{Diagnostic, Diagnostics, Report, Severity, code};
use rmq::output::{concise, json, manifest, report, survival};
use rmq::passes::Config;
use rmq::pipeline::{self, Linted, Manifests, PostRendered};
use rmq::settings::Language;
use rmq::source::{SourceId, Sources};
use rmq::values::Input;

/// Returns the input of an example, with all texts.
fn given(example: &str) -> (Sources, SourceId) {
    let mut sources = Sources::new();
    let text = std::fs::read_to_string(format!("{}/examples/{example}.yaml", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let file = sources.add("values.yaml", text);
    (sources, file)
}

fn rendered(example: &str) -> String {
    let (sources, file) = given(example);
    let release = RequestedRelease { name: Some("mq".to_owned()), ..RequestedRelease::default() };
    let report: Report<Manifests> = pipeline::render(&sources, &[Input::File(file)], &release, &[]);
    manifest::yaml(&report.value.unwrap().objects)
}

#[test]
fn a_program_renders_lints_and_post_renders() {
    let stream = rendered("minimal");
    assert!(stream.contains("kind: StatefulSet"));
    let mut sources = Sources::new();
    let file = sources.add("stream.yaml", stream.as_str());
    let linted: Linted = pipeline::lint(&sources, &[file]);
    assert!(linted.seen > 0 && !linted.findings.has_errors());
    let done: Report<PostRendered> =
        pipeline::post_render(&sources, file, &Config::default(), &RequestedRelease::default());
    assert!(report::text(&sources, &done, |_| None).contains("found "));
    assert_eq!(done.value.unwrap().texts(&stream).collect::<String>(), stream);
}

#[test]
fn a_program_asks_for_addresses_and_names() {
    let (sources, file) = given("three-nodes");
    let access = pipeline::access(&sources, &[Input::File(file)], &RequestedRelease::default()).value.unwrap();
    let all: Vec<Address> = addresses(&access);
    assert!(!all.is_empty());
    assert!(pipeline::coredns(&access, None, 53, Language::English).value.is_some());
    let (mut texts, corefile) = (Sources::new(), ".:53 {\n    forward . /etc/resolv.conf\n}\n");
    let live = texts.add("Corefile", corefile);
    let merged = pipeline::merge_corefile(&access, &texts, live, Some(Job::Put(Strategy::Hosts)), None);
    assert!(merged.value.is_some(), "{}", concise::lines(&texts, &merged.diagnostics));
    assert!(hosts::lines(&access, Os::Linux, Form::Lines).is_ok());
}

#[test]
fn a_program_asks_what_a_loss_costs() {
    let (sources, file) = given("replicated");
    let cluster = pipeline::cluster(&sources, &[Input::File(file)], &RequestedRelease::default()).value.unwrap();
    let outcome: Result<_, String> = survive(&Model::from(&cluster), &Loss::OneNode);
    assert!(!survival::text(&Loss::OneNode, &outcome.unwrap(), Language::English).is_empty());
}

#[test]
fn a_program_reads_and_makes_findings() {
    let mut sources = Sources::new();
    let file = sources.add("values.yaml", "mode: dledgr\n");
    let found = pipeline::render(&sources, &[Input::File(file)], &RequestedRelease::default(), &[]).diagnostics;
    let first: &Diagnostic = found.iter().next().unwrap();
    let (message, help): (&String, &Option<String>) = (&first.message, &first.help);
    assert!(first.severity == Severity::Error && message.contains("dledgr") && help.is_some());
    assert!(json::lines(&sources, &found).contains("\"code\":\"RMQ"));
    assert_ne!(findings(&found).iter().next().unwrap().message, *message);
    assert!(sentence(message).is_some());
    let finished = Diagnostic::error(code::NOT_UTF8, message.clone());
    assert_eq!(findings(&finished.into()).iter().next().unwrap().message, sentence(message).unwrap());
    let own = Diagnostic::warning(code::NOT_UTF8, "a text".to_owned()).note("a note").help(String::from("a way out"));
    assert_eq!(Diagnostics::from(own).iter().map(|own| own.notes.len()).sum::<usize>(), 1);
}

#[test]
fn a_program_asks_what_was_recognised() {
    let mut sources = Sources::new();
    let file = sources.add("stream.yaml", rendered("minimal"));
    let done = pipeline::post_render(&sources, file, &Config::default(), &RequestedRelease::default());
    let found = done.value.unwrap().found;
    let broker = found.parts.iter().find(|part| part.role == rmq::cluster::Role::Broker).unwrap();
    let workload = found.workload(broker).unwrap();
    let (group, store): (Result<_, String>, Result<_, String>) = (found.group(workload), found.store(broker));
    assert!(group.unwrap().len() == 1 && store.unwrap().1.unwrap().size_limit.is_none());
    assert!(workload.volumes.iter().any(|volume| volume.size_limit.is_some()));
    assert!(broker.evidence.iter().any(|sign| sign.text == "it declares port 10911"));
    let model = Model::of_manifests(&found, &sources);
    assert_eq!(model.brokers.iter().flat_map(|brokers| &brokers.teams).map(|team| team.pods.len()).sum::<usize>(), 3);
    let words: String = model.road.words("values", "manifests");
    assert_eq!(words, "manifests");
}

#[test]
fn the_manual_shows_the_program_that_is_tried() {
    let read = |path: &str| std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let tried: String = read("src/lib.rs")
        .lines()
        .filter_map(|line| line.strip_prefix("//!"))
        .fold(String::new(), |all, line| all + line.strip_prefix(' ').unwrap_or(line) + "\n");
    let program = tried.split("```").nth(1).unwrap();
    for page in ["docs/commands.md", "docs/zh/commands.md"] {
        assert!(read(page).contains(&format!("```rust{program}```")), "{page}");
    }
}

/// Names every type, function and constant of the first release by its path: none may go, or move without a re-export.
macro_rules! released {
    ($($($module:ident)::+ { $($name:ident)+ })+) => {$(
        const _: () = {
            use rmq::$($module)::+ as module;
            #[expect(unused_imports, reason = "it only has to compile")]
            use module::{$($name),+};
        };
    )+};
}

released! {
    cli { Caller Sealed main run seal }
    clients::addresses { Address AtNode addresses }
    clients::code { ALL File Language files language topic_command }
    clients::hosts { Form Os lines put take_out }
    cluster {
        Advertised BrokerGroup Brokers Cluster ClusterNode ConfigEntry Console Controllers DEFAULT_NODE_PORT_RANGE
        Entrance Exporter External Fact Image Jvm KnownKeys Login Logs Member Memory Metrics Monitoring NameServers
        Process Proxies Release Replication RequestedRelease Resources Role SmokeTest Topics certificate_command
        password_command resolve secret_command
    }
    cluster::checks { ALL Check Rule is_derived judge needs_other_range node_ports run }
    cluster::image_reference { Reference behind mirrored }
    cluster::model { Acknowledged Brokers Console Container Controllers Group Known Member Model Proxies Road Team }
    cluster::naming {
        CONFIG_DIR CONTENT_HASH_LENGTH JOINED_CONFIG_DIR LABEL_LIMIT STATEFUL_SET_NAME_LIMIT broker_group certificate
        claim config console controllers dashboard exporter headless local_volume metrics monitoring name_servers
        node_folder outside pod pod_fqdn proxies service_fqdn smoke_test toolbox topics
    }
    cluster::reach { Access Connection Endpoint Name Outside Position Reach Resolver Tls Verdict }
    cluster::recognise {
        Budget Call Config ConfigMap ConfigText Container Counted Evidence Expression FileId Finder Found Image Ingress
        Labels Line Listener Listens Nodes POD_NAME Part Place Program Selector Service ServicePort Sign Spread Start
        TargetPort Unsure Variables Workload includes required texts unquoted
    }
    cluster::recognise::evidence { Evidence Sign Verdict Weight weigh }
    cluster::recognise::shell { Command End Script read }
    cluster::recognise::volume { ConfigMapSource Mount Mounted POD Volume VolumeSource file_at mount_of mounts }
    cluster::survival { CutOff Fate Loss Messages Outcome Reason Sending survive }
    coredns { PORT Record Snippet Strategy addressed printed records snippet }
    coredns::corefile { Corefile Directive Fault Import ImportPlace Key ServerBlock Token Zone }
    coredns::distribution { ALL Distribution Printed }
    coredns::merge { Job Live Places live merge }
    coredns::plugins { OPTIONS PLUGINS VERSION is_plugin option plugin }
    coredns::remarks { AFTERWARDS node_local remarks with_node_local }
    diagnostic { Code Diagnostic Diagnostics Edit Label Report Severity nearest }
    diagnostic::chinese { findings meaning sentence }
    diagnostic::code {
        BROKEN_MARKERS CONFIG_TOO_LARGE CONTRADICTION COREFILE_BEHAVIOUR COREFILE_SYNTAX COREFILE_UNSEEN Code
        DUPLICATE_KEY EMPTY_STREAM FOREIGN_DOMAIN HOSTS_UNFIT IGNORED_KEY INPUT_CODES INPUT_TOO_LARGE INVALID_NAME
        INVALID_SET INVALID_VALUE INVALID_YAML MANIFEST_CODES NAME_TAKEN NODE_FOR_EACH_MEMBER NODE_LOCAL_BYPASS
        NODE_WITHOUT_ADDRESS NOTHING_SELECTED NOTHING_TO_RESOLVE NOT_A_MAPPING NOT_EDITABLE NOT_READ_BACK NOT_THERE
        NOT_UTF8 NO_COREFILE OUTCOME_UNKNOWN OUT_OF_RANGE OUT_OF_REACH PATCHED_FACT PATCH_NOT_APPLICABLE
        PATCH_WITHOUT_TARGET RESTARTED_AT_ONCE SERVER_BLOCK_UNCLEAR SERVICES_SHADOWED SEVERAL_DOCUMENTS SINGLE_LABEL
        STALE_FILE STRATEGY_NOT_SUPPORTED STRATEGY_UNFIT TEMPLATE_FAILURE TOO_MANY_FINDINGS UNCHECKED_OBJECT
        UNKNOWN_FIELD UNKNOWN_KEY UNKNOWN_VERSION UNREADABLE_FILE VERSION_BETWEEN_TABLES WRONG_FIELD_TYPE WRONG_KIND
        WRONG_TYPE
    }
    digest { hex }
    documents {
        CannotWrite Document File Identity Object Origin ResourceList Written file has_settings is_bookkeeping
        is_definition is_empty is_foreign is_local is_passable is_without_objects objects resource_list resource_list_of
        rewrite split utf8 with_results
    }
    editor { Completion Completions FieldInfo Hover complete defaults edit fields given hover place }
    install { Phase Step Typed Way next_steps ways }
    machine::closed { Stream is_closed }
    machine::place { ENDING folder_of is_part replace }
    map { Look Picture Width svg }
    marked { Found Markers line_end lines }
    output { MessageFormat }
    output::addresses { csv firewalld json table }
    output::concise { lines }
    output::diff { unified }
    output::files { ManifestFile files }
    output::images { CopyTool pin_hint script table }
    output::json { FilePlace Finding Note document findings lines }
    output::manifest { MARK document json names pieces yaml }
    output::reach { json text }
    output::report { Translate json text }
    output::results { resource_list }
    output::survival { json text }
    output::text { Colour Context blocks }
    passes {
        ALL Added Checksums Config Context Effect Extent Left PLACEMENT Pass Plan Planned Steps may_change plan wanted
    }
    passes::config { API_VERSION Config FIELDS Images KIND load read }
    patches { Patch Target read }
    pipeline {
        Changed Expansion ImageUse Linted Manifests MergedCorefile PostRendered SENTINEL access cluster
        cluster_documents coredns images known lint merge_corefile pass_by post_render post_render_config
        post_render_in_full render survival
    }
    reasons { At Found Reason all of }
    render { Component MARK Rendered SOURCE UID deadline render shell_word }
    rocketmq { Version }
    rocketmq::keys {
        Absence Choices ConfigClass ConfigFile DefaultValue Key KeyType Table TableMatch ValueProblem VersionRange
        check_value for_version versions_with
    }
    rocketmq::ports {
        BROKER CONTROLLER DLEDGER METRICS NAME_SERVER PROXY_GRPC PROXY_REMOTING REPLICATION replication vip
    }
    rocketmq::properties { Entry escape_key escape_value read write }
    rocketmq::version { Dashboard Version }
    secret { MASK Text hide hide_in_quotes is_group is_name places }
    settings {
        Field Fields Fragment Kind Language Later PortRange Quantity Said default each fields_below find find_path read schema
        without_secrets
    }
    settings::format {
        ABSOLUTE_PATH ADDRESS ANNOTATION_KEY BROKER_NAME CIDR CLUSTER_DOMAIN CONFIG_KEY CONFIG_VALUE CONSUMER_GROUP
        DOMAIN DURATION Format GROUP_INDEX IMAGE INTERVAL JVM_OPTION KIND LABEL_KEY LABEL_VALUE NAME OWN_LABEL_KEY
        PATCH_OPERATION PEER POINTER PORT_RANGE QUANTITY REGISTRY REPOSITORY RESOURCE RESOURCE_NAME Reference Refusal
        SECRET_NAME SIZE TAG TEXT TIMEZONE TOPIC USER_NAME VERSION seconds
    }
    settings::set { file_paths }
    source { Lines Location Position Source SourceId Sources Span in_order }
    typed { Fragment check check_fragment knows }
    values {
        API_VERSION AccessRule Acknowledge Acl Advertise Alerts AntiAffinity Broker BrokerJvm COMMON ClusterNode Console
        ConsoleAuth ConsumerGroup Controller Dashboard Dns DnsStrategy Encryption Exporter Exposure External
        GroupOverride Image Ingress Input IssuerKind Jvm KIND LoadBalancer Loaded Located Logs MessageType Metrics Mode
        Namesrv NetworkPolicy OnConfigChange Pairs Permission Persistence PersistenceType Placement PodMonitor Probes
        PullPolicy ROOT Resources Rollout ServiceType SmokeTest Starter Storage Tls Toolbox Topic TopicsJob
        TrafficPolicy User Values Workload default_at defaults_of_mode load mode_of schema secret_locations show starter
    }
    yaml {
        Chunk Duplicates Entry FieldPath Mapping Node SplitError Step Value is_break list mapping parse skim split
        split_diagnostic
    }
    yaml::colon { advice }
    yaml::edit { CannotEdit Change Edit apply between edited plan plan_all }
    yaml::write { block document flow literal push_block push_block_entry quoted scalar with_line_ends_of }
}

#[path = "released/mod.rs"]
mod api;
