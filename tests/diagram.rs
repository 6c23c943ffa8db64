//! The SVG diagram of every example, of large clusters and of third-party manifests.

#![expect(clippy::disallowed_methods, reason = "the examples are files")]

use std::path::Path;

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::output::diagram::{Diagram, SvgOptions, Width, svg};
use rmq::pipeline;
use rmq::survival::{Failure, Outcome, Sending, Setup};
use rmq::values::Input;

fn diagram_from_values(text: &str) -> Diagram {
    let mut sources = Sources::default();
    let file = sources.add("values.yaml", text);
    let report = pipeline::cluster(&sources, &[Input::File(file)], &RequestedRelease::default());
    Diagram::from_cluster(&report.value.unwrap_or_else(|| panic!("{:?}", report.diagnostics)), &report.diagnostics)
}

/// The index of the wide, English image in the result of `svg_variants`.
const WIDE_ENGLISH: usize = 0;
/// The index of the wide, Chinese image in the result of `svg_variants`.
const WIDE_CHINESE: usize = 1;
/// The index of the narrow, English image in the result of `svg_variants`.
const NARROW_ENGLISH: usize = 2;

/// Returns the diagram as a standalone SVG file (`is_alone`) in every combination of width and language.
fn svg_variants(diagram: &Diagram) -> Vec<String> {
    let variants = Width::ALL.iter().flat_map(|width| Language::ALL.iter().map(move |language| (*width, *language)));
    variants.map(|(width, language)| svg(diagram, SvgOptions { width, language, is_alone: true })).collect()
}

/// Returns the diagram as SVG in the wide layout, with English labels.
fn wide_svg(diagram: &Diagram) -> String {
    svg_variants(diagram).swap_remove(WIDE_ENGLISH)
}

/// Returns the attributes and the content of each `<text>` element.
fn text_elements(image: &str) -> Vec<(&str, &str)> {
    let elements = image.split("<text ").skip(1).filter_map(|rest| rest.split_once("</text>"));
    elements.filter_map(|(element, _after)| element.split_once('>')).collect()
}

#[test]
fn every_example_has_a_small_well_formed_diagram() {
    for path in casebook::example_files().unwrap() {
        let Ok(text) = std::fs::read_to_string(&path) else { continue };
        for image in svg_variants(&diagram_from_values(&text)) {
            let count = |part| image.matches(part).count();
            assert!(image.len() < 12_000, "{}: {} bytes", path.display(), image.len());
            assert_eq!(count("<g "), count("</g>"));
            assert_eq!(count("<text "), count("</text>"));
            assert_eq!(count("</svg>"), 1);
        }
    }
}

#[test]
fn the_diagram_of_a_large_cluster_stays_small() {
    for values in ["broker: {groups: 100}", "broker: {groups: 1000, replicas: 9}", "namesrv: {replicas: 9}"] {
        let diagram = diagram_from_values(values);
        assert!(svg_variants(&diagram).iter().all(|image| image.len() < 20_000), "{values}");
    }
}

#[test]
fn the_description_states_which_clients_can_connect() {
    let nodes = "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]";
    let by_name = format!("{{{nodes}, external: {{type: nodePort, advertise: name}}}}");
    let by_address = format!("{{{nodes}, external: {{type: nodePort}}, broker: {{persistence: {{type: local}}}}}}");
    for (values, outside, inside) in [
        ("", "Outside Kubernetes: unreachable", "In namespace default: works"),
        (&by_name, "Outside Kubernetes: works once 3 names resolve", "In other namespaces: works once 3 names resolve"),
        (&by_address, "Outside Kubernetes: works;", "In other namespaces: works"),
        ("proxy: {enabled: true, service: NodePort, address: 10.0.0.9}", "Outside Kubernetes: works;", "works"),
    ] {
        let image = &wide_svg(&diagram_from_values(values));
        let (_, description) = image.split_once("<desc ").unwrap();
        let (description, _) = description.split_once("</desc>").unwrap();
        assert!(description.contains(outside) && description.contains(inside), "{values}: {description}");
    }
}

#[test]
fn the_replica_label_states_how_many_brokers_may_fail() {
    for (values, expected) in [
        ("", "3 replicas, tolerates 1 broker down"),
        (
            "{mode: dledger, version: 4.9.7, acl: {enabled: false}, broker: {replicas: 5}}",
            "5 replicas, tolerates 2 brokers down",
        ),
        ("controller: {replicas: 1}", "3 replicas, no fault tolerance"),
        ("mode: replicated", "3 replicas, no failover"),
        ("mode: standalone", "1 replica, no fault tolerance"),
    ] {
        let image = &wide_svg(&diagram_from_values(values));
        assert!(text_elements(image).iter().any(|(_, text)| *text == expected), "{values}: {:?}", text_elements(image));
    }
}

#[test]
fn a_long_name_is_truncated() {
    let name = "n".repeat(60);
    let node = |digit: u8| format!("{{name: {name}{digit}, address: 10.0.0.{digit}}}");
    let values = format!("nodes: [{}, {}, {}]", node(1), node(2), node(3));
    for image in svg_variants(&diagram_from_values(&values)) {
        assert!(
            text_elements(&image).iter().all(|(_, text)| !text.contains(&name)) && image.contains("nnn…"),
            "{image}"
        );
    }
}

/// Draws the manifests as an SVG diagram with English labels, 800 pixels wide.
fn manifests_svg(manifests: &str) -> String {
    let mut sources = Sources::default();
    let file = sources.add("manifests.yaml", manifests);
    let survey = pipeline::survey(&sources, &[file]).value.unwrap();
    wide_svg(&Diagram::from_manifests(&survey.model, survey.access.as_ref(), &survey.faults))
}

/// Returns the distinct values of an attribute, sorted.
fn attribute_values<'a>(image: &'a str, attribute: &str) -> Vec<&'a str> {
    let prefix = format!("{attribute}=\"");
    let mut values: Vec<&str> = image.split(&prefix).skip(1).filter_map(|rest| rest.split('"').next()).collect();
    values.sort_unstable();
    values.dedup();
    values
}

#[test]
fn rendered_manifests_and_their_values_show_the_same_pods() {
    for example in ["minimal", "by-address", "laptop", "two-groups", "proxies", "console"] {
        let read = |path: String| std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap();
        let from_manifests = manifests_svg(&read(format!("tests/data/golden/{example}.yaml")));
        let from_values = wide_svg(&diagram_from_values(&read(format!("examples/{example}.yaml"))));
        // Ignore the toolbox Pod, which is not a RocketMQ component.
        let pods = |image| {
            attribute_values(image, "data-pod").into_iter().filter(|pod| !pod.contains("toolbox")).map(str::to_owned)
        };
        assert_eq!(pods(&from_manifests).collect::<Vec<_>>(), pods(&from_values).collect::<Vec<_>>(), "{example}");
        // The CSS class `copies` marks the replication line between brokers.
        assert_eq!(from_manifests.contains("class=\"copies\""), from_values.contains("class=\"copies\""), "{example}");
    }
}

#[test]
fn a_finding_is_shown_on_the_affected_pods() {
    let image = manifests_svg(include_str!("data/lint/addresses-inside.yaml"));
    assert_eq!(attribute_values(&image, "data-pod"), ["broker-a-0", "broker-b-0", "dashboard"]);
    assert!(image.contains("data-finding=\"RMQ510\" data-line=\"14\""), "{image}");
    // The manifests do not show how clients connect, so no client is drawn.
    assert!(!image.contains("data-from"));
}

#[test]
fn a_finding_in_a_config_file_is_shown_only_on_the_pods_that_read_it() {
    let image = manifests_svg(include_str!("data/lint/grown.yaml"));
    // One ConfigMap holds the files of three controllers, the proxies and the dashboard. Each finding marks only the
    // boxes that read the faulty file: RMQ414 the three controllers, and RMQ335 the proxies.
    let marked_boxes = |code: &str| image.matches(&format!("{code}: ")).count();
    assert_eq!((marked_boxes("RMQ414"), marked_boxes("RMQ335")), (3, 1), "{image}");
}

#[test]
fn a_pod_with_a_sidecar_is_one_box_with_one_finding_count_badge() {
    let image = manifests_svg(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: broker}\nspec:\n  template:\n    spec:\n      containers:\n      \
         - {name: broker, image: 'apache/rocketmq:latest', command: [sh, mqbroker]}\n      \
         - {name: exporter, image: 'apache/rocketmq-exporter:0.0.2'}\n",
    );
    assert_eq!(image.matches("data-pod=").count(), 1, "{image}");
    assert_eq!(image.matches("data-findings=\"").count(), 1, "{image}");
    // The badge's attribute lists the findings, and the next `<text>` element shows their number.
    let (_, badge) = image.split_once("data-findings=\"").unwrap();
    let (finding_list, _) = badge.split_once('"').unwrap();
    let finding_count = finding_list.split(' ').count();
    assert!(finding_count > 1, "{image}");
    let (_, badge_label) = text_elements(badge)[0];
    assert_eq!(badge_label, finding_count.to_string());
}

#[test]
fn no_client_is_shown_as_working_if_the_manifests_have_errors() {
    // The CSS class `good` marks a client that can connect, and only clients have a `data-from` attribute.
    let healthy = include_str!("data/lint/healthy.yaml");
    assert!(manifests_svg(healthy).contains("class=\"good\" data-from"));
    let unexposed = include_str!("data/lint/healthy-outside.yaml").replace(", nodePort: 30080", "");
    assert!(manifests_svg(&unexposed).contains("name servers are not exposed"));
    let wrong_name_server =
        include_str!("data/lint/healthy-outside.yaml").replace("namesrvAddr=", "namesrvAddr=10.0.0.1:9876,");
    assert!(manifests_svg(&wrong_name_server).contains("unreachable: RMQ203"));
    let with_errors = include_str!("data/lint/grown.yaml");
    assert!(!manifests_svg(with_errors).contains("class=\"good\" data-from"));
}

#[test]
fn a_failed_node_is_shown_with_all_its_pods_down() {
    let diagram = diagram_from_values("");
    let cluster = pipeline::cluster(&Sources::default(), &[], &RequestedRelease::default()).value.unwrap();
    let failed = ["node 2".to_owned()];
    let assessment = Setup::from(&cluster).with_nodes(&failed).assess(&Failure::Named(failed.to_vec())).unwrap();
    let image = wide_svg(&diagram.with_assessment(&failed, Some(&assessment)));
    // The CSS class `gone` marks what has failed: these Pods and the header of their node.
    let pods = ["rocketmq-broker-1", "rocketmq-controller-1", "rocketmq-namesrv-1"];
    assert!(pods.iter().all(|pod| image.contains(&format!("class=\"gone\" data-pod=\"{pod}\""))), "{image}");
    assert_eq!(image.matches("class=\"gone\"").count(), pods.len() + 1);
    assert!(["resumes in 6 s, at most 20 s", "old master", "new master"].iter().all(|text| image.contains(text)));
}

#[test]
fn failover_time_is_shown_only_for_measured_configurations() {
    for (values, pause) in [
        ("", "resumes in 6 s, at most 20 s"),
        ("broker: {coordinator: {enabled: false}}", "resumes after a pause"),
        ("{mode: dledger, version: 4.9.7, acl: {enabled: false}}", "resumes after a pause"),
    ] {
        let mut sources = Sources::default();
        let input = Input::File(sources.add("values.yaml", values));
        let cluster = pipeline::cluster(&sources, &[input], &RequestedRelease::default()).value.unwrap();
        let failed = ["node 2".to_owned()];
        let assessment = Setup::from(&cluster).with_nodes(&failed).assess(&Failure::Named(failed.to_vec())).unwrap();
        let image = wide_svg(&diagram_from_values(values).with_assessment(&failed, Some(&assessment)));
        assert!(image.contains(pause), "{values}");
    }
}

#[test]
fn brokers_without_anti_affinity_are_drawn_on_one_node() {
    let image = &wide_svg(&diagram_from_values("broker: {antiAffinity: none}"));
    assert_eq!(attribute_values(image, "data-node"), ["node 1"]);
    assert!(attribute_values(image, "data-pod").contains(&"rocketmq-broker-2"));
}

#[test]
fn clients_are_not_shown_as_working_without_evidence() {
    let values = "patches: [{target: {kind: StatefulSet, component: namesrv}, strategic: {spec: {replicas: 0}}}]";
    assert!(wide_svg(&diagram_from_values("{}")).contains(": works"));
    // The patch removes all name servers. Clients "may work" until the connectivity analysis shows that they cannot.
    let unchecked = diagram_from_values(values);
    assert!(wide_svg(&unchecked).contains(": may work") && !wide_svg(&unchecked).contains(": works"));
    let mut sources = Sources::default();
    let input = Input::File(sources.add("values.yaml", values));
    let connectivity = pipeline::connectivity(&sources, &[input], &RequestedRelease::default()).value.unwrap();
    let image = &wide_svg(&unchecked.with_connectivity(&connectivity));
    assert!(!image.contains("may work") && !image.contains(": works"), "{image}");
}

/// Simulates the failure of one zone of the diagram. Returns the SVG variants and the outcome.
fn fail_zone(values: &str, zone: &str) -> (Vec<String>, Outcome) {
    let mut sources = Sources::default();
    let input = Input::File(sources.add("values.yaml", values));
    let cluster = pipeline::cluster(&sources, &[input], &RequestedRelease::default()).value.unwrap();
    let (diagram, failed) = (diagram_from_values(values), [zone.to_owned()]);
    let setup = Setup::from(&cluster).with_zones(diagram.node_zones());
    let assessment = setup.assess(&Failure::Named(failed.to_vec())).unwrap();
    (svg_variants(&diagram.with_assessment(&failed, Some(&assessment))), assessment.outcome().clone())
}

/// Returns the number of boxes that are drawn as failed, among the Pods of a component.
fn failed_pod_count(image: &str, component: &str) -> u32 {
    image.matches(&format!("class=\"gone\" data-pod=\"rocketmq-{component}")).count().try_into().unwrap()
}

const THREE_NODES: &str = "nodes: [{name: a}, {name: b}, {name: c}]";

#[test]
fn zones_are_drawn_only_if_the_values_set_them() {
    for (values, expected) in [
        ("", &[][..]),
        ("zones: 2", &["zone 1", "zone 2"]),
        ("zones: 3", &["zone 1", "zone 2", "zone 3"]),
        ("{zones: 3, broker: {replicas: 5, groups: 100}}", &["zone 1", "zone 2", "zone 3"]),
        ("{zones: 3, broker: {antiAffinity: none}}", &["zone 1", "zone 2", "zone 3"]),
    ] {
        for image in svg_variants(&diagram_from_values(values)) {
            assert_eq!(attribute_values(&image, "data-zone"), expected, "{values}");
            assert_eq!(image.matches("data-zone").count(), expected.len(), "{values}");
        }
    }
    let images = svg_variants(&diagram_from_values("zones: 9"));
    // The wide layout draws three zones and summarizes the other six. The narrow layout draws all nine.
    assert!(images[WIDE_ENGLISH].contains(">6 more zones<"));
    assert!(images[WIDE_CHINESE].contains(">可用区 3<"));
    assert!(images[NARROW_ENGLISH].contains(">zone 9<"));
}

#[test]
fn the_zones_of_listed_nodes_are_marked_as_examples() {
    let is_marked = |image: &String| image.contains(">example zone 1<") || image.contains(">示例可用区 1<");
    assert!(svg_variants(&diagram_from_values(&format!("zones: 3\n{THREE_NODES}"))).iter().all(is_marked));
    assert!(!svg_variants(&diagram_from_values("zones: 3")).iter().any(is_marked));
}

#[test]
fn with_two_zones_only_the_failure_of_the_larger_one_stops_sending() {
    // Zone 1 has two of the three brokers, and zone 2 has one. `GoesOn` means that producers can still send.
    for (zone, failed_brokers, sending) in [("zone 1", 2, Sending::Stops), ("zone 2", 1, Sending::GoesOn)] {
        let (images, outcome) = fail_zone("zones: 2", zone);
        let surviving_brokers = outcome.groups[0].left;
        assert_eq!((outcome.sending, surviving_brokers), (sending, 3 - failed_brokers), "{zone}");
        assert!(images.iter().all(|image| failed_pod_count(image, "broker") == failed_brokers), "{zone}");
        assert_eq!(images[WIDE_ENGLISH].contains("cannot send until recovery"), sending == Sending::Stops, "{zone}");
    }
}

#[test]
fn brokers_are_drawn_evenly_across_zones_and_a_zone_failure_loses_at_least_those_drawn_in_it() {
    let pinned = format!("{THREE_NODES}\nbroker: {{persistence: {{type: local}}}}");
    for (values, replicas) in [
        ("", 3_u32),
        ("broker: {replicas: 5}", 5),
        ("broker: {antiAffinity: none}", 3),
        ("namesrv: {replicas: 7}", 3),
        ("mode: replicated", 3),
        (THREE_NODES, 3),
        (&pinned, 3),
    ] {
        for zones in 2..=4 {
            let mut total = 0;
            for zone in 1..=zones {
                let (images, outcome) = fail_zone(&format!("zones: {zones}\n{values}"), &format!("zone {zone}"));
                // The narrow layout has one box per Pod.
                let drawn = failed_pod_count(&images[NARROW_ENGLISH], "broker");
                let context = format!("{values}: zone {zone} of {zones}");
                assert!((replicas / zones..=replicas.div_ceil(zones)).contains(&drawn), "{context}: {drawn}");
                let surviving_brokers = outcome.groups[0].left;
                assert!(surviving_brokers <= replicas - drawn, "{context}: {outcome:?}");
                assert_eq!(failed_pod_count(&images[WIDE_ENGLISH], "broker") > 0, drawn > 0, "{context}");
                total += drawn;
            }
            assert_eq!(total, replicas, "{values} in {zones} zones");
        }
    }
}

#[test]
fn a_box_with_brokers_of_two_nodes_fails_only_with_both() {
    // In the wide layout, node 1 and node 4 are in the same zone, and their brokers share one box.
    for (nodes, failed_boxes) in [(&["node 1"][..], 0), (&["node 4"], 0), (&["node 1", "node 4"], 1)] {
        let failed: Vec<String> = nodes.iter().map(|node| (*node).to_owned()).collect();
        let diagram = diagram_from_values("{zones: 3, broker: {replicas: 5}}").with_assessment(&failed, None);
        assert_eq!(failed_pod_count(&wide_svg(&diagram), "broker"), failed_boxes, "{nodes:?}");
    }
}

#[test]
fn standalone_brokers_fail_with_the_zone_that_they_are_drawn_in() {
    let (images, outcome) = fail_zone("{zones: 3, mode: standalone, broker: {groups: 6}}", "zone 2");
    // Each zone has two of the six groups. `left` is the number of surviving brokers in a group.
    let failed_groups: usize = outcome.groups.iter().filter(|group| group.left == 0).map(|group| group.count).sum();
    assert_eq!(failed_pod_count(&images[NARROW_ENGLISH], "broker"), 2);
    assert!(failed_groups >= 2, "{outcome:?}");
}
