//! The map of every example, and of clusters of any size.

#![expect(clippy::disallowed_methods, reason = "the examples are files")]
#![expect(clippy::panic, reason = "a test fails by a panic")]
#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::Path;

use rmq::analysis::survival::{Loss, Setup, survive};
use rmq::cluster::RequestedRelease;
use rmq::cluster::model::Model;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::diagram::{Look, Picture, Width, svg};
use rmq::pipeline;
use rmq::values::Input;

fn picture(text: &str) -> Picture {
    let mut sources = Sources::default();
    let file = sources.add("values.yaml", text);
    let report = pipeline::cluster(&sources, &[Input::File(file)], &RequestedRelease::default());
    Picture::of(&report.value.unwrap_or_else(|| panic!("{:?}", report.diagnostics)), &report.diagnostics)
}

fn every_look(picture: &Picture) -> Vec<String> {
    let looks = Width::ALL.iter().flat_map(|width| Language::ALL.iter().map(move |language| (*width, *language)));
    looks.map(|(width, language)| svg(picture, Look { width, language, is_alone: true })).collect()
}

/// Returns the texts of a map with the classes of each.
fn texts(map: &str) -> Vec<(&str, &str)> {
    let elements = map.split("<text ").skip(1).filter_map(|rest| rest.split_once("</text>")?.0.split_once('>'));
    elements.collect()
}

#[test]
fn every_example_has_a_small_map_that_is_whole() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples");
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let Ok(text) = std::fs::read_to_string(&path) else { continue };
        for map in every_look(&picture(&text)) {
            let count = |part| map.matches(part).count();
            assert!(map.len() < 12_000, "{}: {} bytes", path.display(), map.len());
            assert_eq!((count("<g "), count("<text "), 1), (count("</g>"), count("</text>"), count("</svg>")));
        }
    }
}

#[test]
fn the_map_of_a_large_cluster_is_not_larger() {
    for values in ["broker: {groups: 100}", "broker: {groups: 1000, replicas: 9}", "namesrv: {replicas: 9}"] {
        let picture = picture(values);
        assert!(every_look(&picture).iter().all(|map| map.len() < 20_000), "{values}");
    }
}

#[test]
fn who_comes_in_is_said_in_words_too() {
    let nodes = "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]";
    let by_name = format!("{{{nodes}, external: {{type: nodePort, advertise: name}}}}");
    let by_address = format!("{{{nodes}, external: {{type: nodePort}}, broker: {{persistence: {{type: local}}}}}}");
    for (values, outside, inside) in [
        ("", "Outside Kubernetes: closed", "In namespace default: works"),
        (&by_name, "Outside Kubernetes: works once 3 names resolve", "In other namespaces: works once 3 names resolve"),
        (&by_address, "Outside Kubernetes: works;", "In other namespaces: works"),
        ("proxy: {enabled: true, service: NodePort, address: 10.0.0.9}", "Outside Kubernetes: works;", "works"),
    ] {
        let map = &every_look(&picture(values))[0];
        let (_, description) = map.split_once("<desc ").unwrap();
        let (description, _) = description.split_once("</desc>").unwrap();
        assert!(description.contains(outside) && description.contains(inside), "{values}: {description}");
    }
}

#[test]
fn copies_are_told_by_what_may_fail() {
    for (values, wanted) in [
        ("", "3 message copies, one broker may fail"),
        ("{mode: dledger, version: 4.9.7, broker: {replicas: 5}}", "5 message copies, 2 brokers may fail"),
        ("controller: {replicas: 1}", "3 message copies, no broker may fail"),
        ("mode: replicated", "3 message copies, no failover"),
        ("mode: standalone", "one message copy, no broker may fail"),
    ] {
        let map = &every_look(&picture(values))[0];
        assert!(texts(map).iter().any(|(_, text)| *text == wanted), "{values}: {:?}", texts(map));
    }
}

#[test]
fn a_long_name_is_cut_before_it_leaves_its_place() {
    let name = "n".repeat(60);
    let node = |digit: u8| format!("{{name: {name}{digit}, address: 10.0.0.{digit}}}");
    let values = format!("nodes: [{}, {}, {}]", node(1), node(2), node(3));
    for map in every_look(&picture(&values)) {
        assert!(texts(&map).iter().all(|(_, text)| !text.contains(&name)) && map.contains("nnn…"), "{map}");
    }
}

/// Returns the map of manifests in English, 800 pixels wide.
fn map_of(manifests: &str) -> String {
    let mut sources = Sources::default();
    let file = sources.add("manifests.yaml", manifests);
    let survey = pipeline::survey(&sources, &[file]).value.unwrap();
    every_look(&Picture::of_manifests(&survey.model, survey.access.as_ref(), &survey.faults)).swap_remove(0)
}

/// Returns every value of an attribute, in order and each once.
fn values_of<'a>(map: &'a str, attribute: &str) -> Vec<&'a str> {
    let mark = format!("{attribute}=\"");
    let mut found: Vec<&str> = map.split(&mark).skip(1).filter_map(|rest| Some(rest.split_once('"')?.0)).collect();
    found.sort_unstable();
    found.dedup();
    found
}

#[test]
fn our_own_manifests_have_the_map_of_their_values() {
    for example in ["minimal", "by-address", "laptop", "two-groups", "proxies", "console"] {
        let read = |path: String| std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap();
        let theirs = map_of(&read(format!("tests/data/golden/{example}.yaml")));
        let ours = every_look(&picture(&read(format!("examples/{example}.yaml")))).swap_remove(0);
        // Who exports metrics is a Pod only of some versions, and the toolbox is a tool.
        let pods =
            |map| values_of(map, "data-pod").into_iter().filter(|pod| !pod.contains("toolbox")).map(str::to_owned);
        assert_eq!(pods(&theirs).collect::<Vec<_>>(), pods(&ours).collect::<Vec<_>>(), "{example}");
        assert_eq!(theirs.contains("class=\"copies\""), ours.contains("class=\"copies\""), "{example}");
    }
}

#[test]
fn a_finding_stands_at_the_pods_that_it_hurts() {
    let map = map_of(include_str!("data/lint/addresses-inside.yaml"));
    assert_eq!(values_of(&map, "data-pod"), ["broker-a-0", "broker-b-0", "dashboard"]);
    assert!(map.contains("data-finding=\"RMQ510\" data-line=\"14\""), "{map}");
    // Nothing says who comes in, so nobody is drawn.
    assert!(!map.contains("data-from"));
}

#[test]
fn a_finding_in_a_config_file_stands_only_at_those_who_read_it() {
    let map = map_of(include_str!("data/lint/grown.yaml"));
    // One ConfigMap holds the files of three controllers, the proxies and the dashboard.
    let marks = |code: &str| map.matches(&format!("{code}: ")).count();
    assert_eq!((marks("RMQ414"), marks("RMQ335")), (3, 1), "{map}");
}

#[test]
fn a_box_has_one_badge_with_a_count_and_a_sidecar_has_no_box() {
    let map = map_of(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: broker}\nspec:\n  template:\n    spec:\n      containers:\n      \
         - {name: broker, image: 'apache/rocketmq:latest', command: [sh, mqbroker]}\n      \
         - {name: exporter, image: 'apache/rocketmq-exporter:0.0.2'}\n",
    );
    assert_eq!(map.matches("data-pod=").count(), 1, "{map}");
    let [_, badge] = map.split("data-findings=\"").collect::<Vec<_>>()[..] else { panic!("{map}") };
    let count = badge.split_once('"').unwrap().0.split(' ').count();
    assert!(count > 1, "{map}");
    assert_eq!(texts(badge)[0].1, count.to_string());
}

#[test]
fn no_client_of_manifests_with_errors_is_said_to_work() {
    let healthy = include_str!("data/lint/healthy.yaml");
    assert!(map_of(healthy).contains("class=\"good\" data-from"));
    let shut = include_str!("data/lint/healthy-outside.yaml").replace(", nodePort: 30080", "");
    assert!(map_of(&shut).contains("the name servers are not open outside"));
    let lost = include_str!("data/lint/healthy-outside.yaml").replace("namesrvAddr=", "namesrvAddr=10.0.0.1:9876,");
    assert!(map_of(&lost).contains("does not work: RMQ203"));
    assert!(!map_of(include_str!("data/lint/grown.yaml")).contains("class=\"good\" data-from"));
}

#[test]
fn a_node_is_off_with_all_that_runs_there() {
    let picture = picture("");
    let (gone, model) = (["node 2".to_owned()], model(""));
    let outcome = survive(&model, &Loss::Named(gone.to_vec())).unwrap();
    let map = every_look(&picture.without(&gone, &model, Some(&outcome))).swap_remove(0);
    let pods = ["rocketmq-broker-1", "rocketmq-controller-1", "rocketmq-namesrv-1"];
    assert!(pods.iter().all(|pod| map.contains(&format!("class=\"gone\" data-pod=\"{pod}\""))), "{map}");
    assert_eq!(map.matches("class=\"gone\"").count(), 4);
    assert!(["goes on after 6 s, at most 20", "was master", "new master"].iter().all(|text| map.contains(text)));
}

#[test]
fn the_map_quotes_only_a_measured_pause() {
    for (values, pause) in [
        ("", "goes on after 6 s, at most 20"),
        ("broker: {coordinator: {enabled: false}}", "resumes after a pause"),
        ("{mode: dledger, version: 4.9.7}", "resumes after a pause"),
    ] {
        let mut sources = Sources::default();
        let input = Input::File(sources.add("values.yaml", values));
        let cluster = pipeline::cluster(&sources, &[input], &RequestedRelease::default()).value.unwrap();
        let gone = ["node 2".to_owned()];
        let assessment = Setup::from(&cluster).with_nodes(&gone).assess(&Loss::Named(gone.to_vec())).unwrap();
        assert!(every_look(&picture(values).after(&gone, Some(&assessment)))[0].contains(pause), "{values}");
    }
}

fn model(text: &str) -> Model {
    let mut sources = Sources::default();
    let file = sources.add("values.yaml", text);
    let report = pipeline::cluster(&sources, &[Input::File(file)], &RequestedRelease::default());
    Model::from(&report.value.unwrap())
}

#[test]
fn brokers_that_nothing_keeps_apart_are_on_one_node() {
    let map = &every_look(&picture("broker: {antiAffinity: none}"))[0];
    assert_eq!(values_of(map, "data-node"), ["node 1"]);
    assert!(values_of(map, "data-pod").contains(&"rocketmq-broker-2"));
}

#[test]
fn clients_are_not_shown_as_working_without_evidence() {
    let values = "patches: [{target: {kind: StatefulSet, component: namesrv}, strategic: {spec: {replicas: 0}}}]";
    assert!(every_look(&picture("{}"))[0].contains(": works"));
    let unchecked = picture(values);
    assert!(every_look(&unchecked)[0].contains(": may work") && !every_look(&unchecked)[0].contains(": works"));
    let mut sources = Sources::default();
    let input = Input::File(sources.add("values.yaml", values));
    let connectivity = pipeline::connectivity(&sources, &[input], &RequestedRelease::default()).value.unwrap();
    let map = &every_look(&unchecked.checked(&connectivity))[0];
    assert!(!map.contains("may work") && !map.contains(": works"), "{map}");
}
