//! The effect of a failure on a cluster that values or manifests describe.

use super::input_kind::{InputKind, classify_inputs, several_clusters_warning};
use crate::cluster::{Cluster, RequestedRelease};
use crate::connectivity;
use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, Report, code, msg, nearest};
use crate::lint;
use crate::lint::files::check_items;
use crate::load::rendered::MultiDocumentYaml;
use crate::load::{LoadedInput, load};
use crate::survival::{Assessment, Failure, Setup};
use crate::values::Input;

/// Returns the outcome of each failure, with its assumptions. The inputs are values or third-party manifests.
///
/// # Diagnostics
/// Reports the diagnostics of [`setup`], RMQ062 for an unknown node or Pod, and RMQ063 if the manifests
/// do not determine the outcome.
///
/// # Examples
/// ```
/// use rmq::{Failure, Input, Language, RequestedRelease, Sources, pipeline};
///
/// let mut sources = Sources::new();
/// let values = [Input::File(sources.add("values.yaml", "mode: controller"))];
/// let release = RequestedRelease::default();
/// let assessments = pipeline::assessments(&sources, &values, &release, &[Failure::OneNode]).value.unwrap();
/// let report = rmq::output::survival::report(&[(&Failure::OneNode, &assessments[0])], Language::English);
/// assert!(report.contains("no acknowledged message is lost"));
/// ```
pub fn assessments(
    sources: &Sources,
    inputs: &[Input],
    release: &RequestedRelease,
    failures: &[Failure],
) -> Report<Vec<Assessment>> {
    load_worst_affected_cluster(sources, inputs, release, failures.first().map(Question::Failure))
        .try_map(|setup| failures.iter().map(|failure| assess(&setup, failure)).collect())
}

/// Returns the outcomes that `rmq survives` shows if the user names no nodes or Pods. The first one is the verdict.
///
/// The verdict is about a zone failure if `is_zone_requested` or if the values set `zones`. Otherwise it is about a
/// node failure, and the zone failure follows if the input has zones.
#[cfg(feature = "cli")]
pub(crate) fn default_assessments(
    sources: &Sources,
    inputs: &[Input],
    release: &RequestedRelease,
    is_zone_requested: bool,
) -> Report<Vec<(Failure, Assessment)>> {
    let question = Question::Default { is_zone_requested };
    load_worst_affected_cluster(sources, inputs, release, Some(question)).try_map(|setup| {
        let mut all = Vec::new();
        if question.is_about_zone(&setup) {
            all.push((Failure::AnyZone, assess(&setup, &Failure::AnyZone)?));
        }
        if is_zone_requested {
            return Ok(all);
        }
        let one_node = assess(&setup, &Failure::OneNode)?;
        let survives_one_node = one_node.outcome().is_survived();
        all.push((Failure::OneNode, one_node));
        if survives_one_node {
            all.push((Failure::TwoNodes, assess(&setup, &Failure::TwoNodes)?));
        }
        if survives_one_node && setup.has_zones() && !question.is_about_zone(&setup) {
            all.extend(setup.assess(&Failure::AnyZone).ok().map(|zone| (Failure::AnyZone, zone)));
        }
        Ok(all)
    })
}

/// Loads the cluster whose failures are assessed. Values are rendered first, and the resulting manifests are assessed.
///
/// # Diagnostics
/// For values, reports errors in user patches and the diagnostics of [`super::cluster_without_notes`].
/// For manifests, reports `INVALID_YAML`.
#[doc(hidden)]
pub fn setup(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Setup> {
    load_worst_affected_cluster(sources, inputs, release, Some(Question::Failure(&Failure::OneNode)))
}

/// The failure that the verdict is about.
#[derive(Clone, Copy)]
enum Question<'a> {
    Failure(&'a Failure),
    /// Any one zone if that is requested or the values set `zones`; otherwise any one node.
    #[cfg_attr(not(feature = "cli"), expect(dead_code, reason = "only the command line has a default"))]
    Default {
        is_zone_requested: bool,
    },
}

impl Question<'_> {
    fn is_about_zone(self, setup: &Setup) -> bool {
        matches!(self, Self::Default { is_zone_requested } if is_zone_requested || setup.declares_zones)
    }
}

/// How a failure affects one of several clusters in the input. The cluster with the lowest rank is reported.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum ClusterRank {
    InvalidValues,
    Fails,
    /// The cluster's RocketMQ version is untested, so it may fail.
    Untested,
    Survives,
    /// The cluster has none of the named nodes or Pods, and fails if they are assumed to be its nodes.
    UnrelatedAndFails,
    /// The cluster has none of the named nodes or Pods, and its RocketMQ version is untested.
    UnrelatedAndUntested,
    /// The cluster has none of the named nodes or Pods, and survives.
    UnrelatedAndSurvives,
    CannotBeAssessed,
}

/// Loads the cluster to assess, like [`setup`].
/// If the input has several `RocketMQCluster` objects, prefers the first that does not survive.
fn load_worst_affected_cluster(
    sources: &Sources,
    inputs: &[Input],
    release: &RequestedRelease,
    question: Option<Question<'_>>,
) -> Report<Setup> {
    let for_values = |values: &[Input]| {
        super::cluster_without_notes(sources, values, release).and_then(|cluster| setup_from_rendered(&cluster))
    };
    let clusters = match classify_inputs(sources, inputs, release) {
        Ok(InputKind::Values(values)) => return for_values(&values),
        Ok(InputKind::Clusters(clusters)) => clusters,
        Ok(InputKind::Manifests(files)) => return load_survival_setup(sources, &files),
        Err(error) => return Report::failed(error),
    };
    let rank = |report: &Report<Setup>| {
        let Some(setup) = &report.value else { return ClusterRank::InvalidValues };
        match question {
            Some(question) if clusters.len() > 1 => rank_cluster(setup, question),
            // With a single cluster or no failure, there is nothing to compare.
            _ => ClusterRank::Survives,
        }
    };
    let reports = clusters.iter().map(|(identity, input)| {
        for_values(std::slice::from_ref(input)).prepend(several_clusters_warning(&clusters, identity))
    });
    reports.min_by_key(rank).unwrap_or_else(|| Report::failed(Diagnostics::new()))
}

fn rank_cluster(setup: &Setup, question: Question<'_>) -> ClusterRank {
    let failure = match question {
        Question::Failure(failure) => failure,
        Question::Default { .. } if question.is_about_zone(setup) => &Failure::AnyZone,
        Question::Default { .. } => &Failure::OneNode,
    };
    let is_unrelated = matches!(failure, Failure::Named(names) if !names.iter().any(|name| setup.is_known_name(name)));
    if setup.untested_version.is_some() {
        return if is_unrelated { ClusterRank::UnrelatedAndUntested } else { ClusterRank::Untested };
    }
    let Ok(assessment) = assess(setup, failure) else { return ClusterRank::CannotBeAssessed };
    let survives = assessment.is_survived();
    if is_unrelated {
        return if survives { ClusterRank::UnrelatedAndSurvives } else { ClusterRank::UnrelatedAndFails };
    }
    if survives { ClusterRank::Survives } else { ClusterRank::Fails }
}

/// Returns the cluster that manifests describe, with its live status and the lint findings that affect a failure.
///
/// # Diagnostics
/// Reports `INVALID_YAML` for a file that cannot be parsed.
fn load_survival_setup(sources: &Sources, files: &[SourceId]) -> Report<Setup> {
    let loaded = load(sources, files);
    let LoadedInput { inventory, trees, config_files, .. } = &loaded;
    let mut setup = Setup::from_manifests(
        inventory,
        sources,
        &connectivity::clusters(inventory, trees),
        &connectivity::isolated_pods(inventory, trees),
    );
    let mut findings = lint::check_model(setup.model());
    findings.extend(lint::check_manifests(inventory, sources, trees, config_files).findings);
    setup.add_findings(&lint::root_causes(&findings), &lint::MESSAGE_LOSS_CODES);
    Report::ok(setup).prepend(check_items(sources, &loaded).findings).fail_on_errors()
}

/// Renders a cluster with its patches, and builds the `Setup` from the resulting manifests.
fn setup_from_rendered(cluster: &Cluster) -> Report<Setup> {
    super::render_patched(cluster, &[]).map(|objects| {
        let yaml = MultiDocumentYaml::new(&objects);
        let setup = load_survival_setup(&yaml.sources, &[yaml.file]).value;
        setup.map_or_else(|| Setup::from(cluster), |setup| setup.with_values(cluster))
    })
}

fn assess(setup: &Setup, failure: &Failure) -> Result<Assessment, Diagnostics> {
    if let Failure::Named(names) = failure
        && let Some(name) = names.iter().find(|name| !may_be_node_or_pod(setup, name))
    {
        return Err(unknown_name_error(setup, name).into());
    }
    setup.assess(failure).map_err(unknown_outcome_error)
}

fn unknown_outcome_error(reason: Message) -> Diagnostics {
    let message = "cannot determine the effect of the failure";
    Diagnostic::error(code::OUTCOME_UNKNOWN, message).note(reason).into()
}

/// Returns true if `name` may be a node or a Pod of the cluster.
///
/// If the cluster lists no nodes, every name may be a node name. The exception is `WORKLOAD-N` for a known workload,
/// which must be an existing Pod.
fn may_be_node_or_pod(setup: &Setup, name: &str) -> bool {
    let model = setup.model();
    let is_known_workload =
        |workload: &str| model.names().any(|pod| pod.rsplit_once('-').is_some_and(|(prefix, _)| prefix == workload));
    let looks_like_pod_name = name
        .rsplit_once('-')
        .is_some_and(|(workload, ordinal)| ordinal.parse::<u32>().is_ok() && is_known_workload(workload));
    let may_be_unlisted_node = model.nodes.is_empty() && !name.is_empty() && !looks_like_pod_name;
    setup.is_known_name(name) || may_be_unlisted_node
}

fn unknown_name_error(setup: &Setup, name: &str) -> Diagnostic {
    let model = setup.model();
    let excerpt: String = name.chars().take(80).collect();
    let error =
        Diagnostic::error(code::NOT_THERE, msg!("the cluster has no node or Pod named `{}`", excerpt.escape_debug()));
    let help = match nearest(name, model.names()) {
        Some(suggestion) => Message::suggestion(name, suggestion),
        None if model.nodes.is_empty() => "specify a Pod name or a node name".into(),
        None => msg!("available nodes: {}", model.nodes.join(", ")),
    };
    error.help(help)
}

#[cfg(test)]
mod manifest_tests;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::survival::{CutOff, Messages, Outcome, Reason, Sending};

    /// Returns the outcome of `failure` for the cluster that the values in `text` describe.
    fn outcome(text: &str, failure: &Failure) -> Outcome {
        let mut sources = Sources::default();
        let file = sources.add("values.yaml", text);
        let report =
            assessments(&sources, &[Input::File(file)], &RequestedRelease::default(), std::slice::from_ref(failure));
        let outcomes = report.value.unwrap_or_else(|| panic!("{text}: {:?}", report.diagnostics));
        outcomes[0].outcome().clone()
    }

    #[test]
    fn each_mode_has_its_documented_outcome() {
        use Messages::{Kept, Lost, Wait};
        use Reason::{HeirGone, MasterLeft, NoElection, NoHeir, NoNameServer, TakenOver, TooFewLeft, Untouched};
        let named = |names: &[&str]| Failure::Named(names.iter().map(|name| (*name).to_owned()).collect());
        let pod = |name: &str| named(&[&format!("rocketmq-{name}")]);
        // Columns: the values, what fails, the expected effect on stored messages, and the reason for the outcome.
        // `Wait`: unavailable until recovery. `TakenOver`: failover succeeds. `MasterLeft`: the master keeps running.
        // `NoHeir`: no automatic failover. `HeirGone`: a failed broker may be elected. `TooFewLeft`: too few replicas.
        for (values, failure, messages, reason) in [
            ("", Failure::OneNode, Kept, TakenOver),
            ("", Failure::TwoNodes, Kept, TooFewLeft),
            ("", pod("broker-0"), Kept, TakenOver),
            ("", pod("namesrv-0"), Kept, Untouched),
            ("", named(&["rocketmq-controller-0", "rocketmq-controller-1"]), Kept, Untouched),
            ("", named(&["rocketmq-controller-0", "rocketmq-controller-1", "rocketmq-broker-2"]), Kept, NoElection),
            ("broker: {acknowledge: oneCopy}", Failure::TwoNodes, Kept, NoElection),
            ("broker: {acknowledge: oneCopy}", named(&["rocketmq-broker-0", "rocketmq-broker-1"]), Kept, HeirGone),
            ("broker: {replicas: 2}", Failure::OneNode, Kept, TooFewLeft),
            ("broker: {antiAffinity: none}", Failure::OneNode, Wait, TooFewLeft),
            ("broker: {antiAffinity: none, config: {flushDiskType: ASYNC_FLUSH}}", Failure::OneNode, Lost, TooFewLeft),
            (
                "{acceptKnownDataLoss: true, broker: {antiAffinity: none, persistence: {type: emptyDir}}}",
                Failure::OneNode,
                Lost,
                TooFewLeft,
            ),
            ("namesrv: {replicas: 1}", Failure::OneNode, Kept, NoNameServer),
            ("{mode: dledger, version: 4.9.7, acl: {enabled: false}}", Failure::OneNode, Kept, TakenOver),
            ("{mode: dledger, version: 4.9.7, acl: {enabled: false}}", Failure::TwoNodes, Lost, TooFewLeft),
            (
                "{mode: dledger, version: 4.9.7, acl: {enabled: false}, broker: {replicas: 5}}",
                Failure::TwoNodes,
                Kept,
                TakenOver,
            ),
            ("mode: replicated", Failure::OneNode, Kept, NoHeir),
            ("mode: replicated", pod("broker-2"), Kept, MasterLeft),
            ("{mode: replicated, broker: {acknowledge: oneCopy}}", Failure::OneNode, Wait, NoHeir),
            ("{mode: replicated, broker: {acknowledge: oneCopy}}", pod("broker-0"), Wait, NoHeir),
            ("mode: standalone", Failure::OneNode, Wait, NoHeir),
            ("mode: standalone", pod("broker-0"), Wait, NoHeir),
        ] {
            let outcome = outcome(values, &failure);
            let [group] = outcome.groups.as_slice() else { panic!("{values}: {outcome:?}") };
            assert_eq!((group.messages, group.reason), (messages, reason), "{values} without {failure:?}");
        }
    }

    #[test]
    fn producers_use_the_remaining_groups() {
        let failure = Failure::Named(vec!["rocketmq-broker-0".to_owned()]);
        let outcome = outcome("{mode: standalone, broker: {groups: 3}}", &failure);
        // Producers continue, and the failed group's messages are unavailable until it recovers.
        assert_eq!((outcome.sending, outcome.messages), (Sending::GoesOn, Messages::Wait));
        // Groups with the same outcome share an entry: one group has failed, and two are unaffected.
        let counts: Vec<usize> = outcome.groups.iter().map(|group| group.count).collect();
        assert_eq!(counts, [1, 2]);
    }

    #[test]
    fn node_failure_cuts_off_node_port_clients_unless_the_broker_is_pinned() {
        let nodes = "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]";
        // Local storage pins each broker to its node.
        for (extra_values, cuts_off) in [("", true), (", broker: {persistence: {type: local}}", false)] {
            let values = format!("{{{nodes}, external: {{type: nodePort, advertise: name}}{extra_values}}}");
            let outcome = outcome(&values, &Failure::Named(vec!["b".to_owned()]));
            let expected: &[CutOff] = if cuts_off { &[CutOff::AtBrokers] } else { &[] };
            assert_eq!((outcome.sending, &*outcome.cut_off), (Sending::GoesOn, expected), "{values}");
            assert_eq!(outcome.is_survived(), !cuts_off);
        }
    }

    #[test]
    fn proxy_clients_need_a_running_proxy_and_a_reachable_endpoint() {
        use CutOff::{AtProxies, NoProxy};
        let nodes = "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]";
        // By default, a `NodePort` proxy advertises the address of the first node, `a`.
        // `AtProxies` means that this address has failed, and `NoProxy` that no proxy remains.
        for (proxy, failure, expected) in [
            ("", "a", &[][..]),
            (", replicas: 1", "a", &[NoProxy]),
            (", service: NodePort", "a", &[AtProxies]),
            (", service: NodePort", "b", &[]),
            (", service: NodePort, address: mq.example.com", "a", &[]),
        ] {
            let values = format!("{{{nodes}, proxy: {{enabled: true{proxy}}}}}");
            let outcome = outcome(&values, &Failure::Named(vec![failure.to_owned()]));
            assert_eq!(outcome.cut_off, expected, "{values} without {failure}");
        }
    }
}
