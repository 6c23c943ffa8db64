//! Diagnostic codes. A code is stable, and is never reused for a different problem.
//!
//! Ranges: 0xx the input of `rmq`, 1xx any manifest, 2xx name server, 3xx broker, 4xx controller and peers,
//! 5xx proxy and listeners, 6xx storage, 7xx security, 8xx a running cluster (`rmq status`).
//!
//! The doc comment of each code is output: `rmq explain` prints it, and it is the key in i18n/chinese/codes.po.

use std::fmt;

/// A stable code with its readable name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Code {
    /// The number after `RMQ`, printed with three digits.
    pub number: u16,
    /// The name of the problem, in kebab case.
    pub name: &'static str,
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "RMQ{:03}", self.number)
    }
}

/// Defines a `Code` constant for each line `CONSTANT = NUMBER "name";`, and a table that pairs each code with the text
/// of its doc comment. The text is empty without the feature `docs`. The first item, `TABLE:`, names the table.
macro_rules! codes {
    (
        $(#[doc = $about:literal])+ $table:ident:
        $($(#[doc = $doc:literal])+ $constant:ident = $number:literal $name:literal;)+
    ) => {
        $($(#[doc = $doc])+ pub const $constant: Code = Code { number: $number, name: $name };)+

        $(#[doc = $about])+
        pub const $table: &[(Code, &str)] =
            &[$(($constant, if cfg!(feature = "docs") { concat!($($doc),+) } else { "" }),)+];
    };
}

codes! {
    /// The codes of the range 0xx, each with its description.
    INPUT_CODES:
    /// The input is not valid YAML, or uses syntax that Kubernetes does not accept.
    /// Fix: correct the syntax at the reported line; check the indentation, tabs and quotes.
    INVALID_YAML = 1 "invalid-yaml";
    /// A YAML mapping contains the same key more than once.
    /// Fix: keep one of the entries; if two objects were concatenated, separate them with `---`.
    DUPLICATE_KEY = 2 "duplicate-key";
    /// A values file contains more than one YAML document.
    /// Fix: put each document in its own file, and pass each file with `-f`.
    /// If the file contains manifests, use `rmq lint` instead.
    SEVERAL_DOCUMENTS = 3 "several-documents";
    /// A values file, config file or manifest is not a YAML mapping at the top level.
    /// Fix: use `key: value` lines with an ASCII space after each colon, or remove the document.
    NOT_A_MAPPING = 4 "not-a-mapping";
    /// The input exceeds the size limit of `rmq`.
    /// Fix: check that you passed the correct file; split large manifests into smaller files.
    INPUT_TOO_LARGE = 5 "input-too-large";
    /// The input is not valid UTF-8 or UTF-16 text.
    /// Fix: convert the file to UTF-8, for example with `iconv -f GBK -t UTF-8`.
    NOT_UTF8 = 6 "not-utf8";
    /// A file cannot be read or written, or an output file already exists.
    /// Fix: check the path, the permissions and the free disk space, or choose another output path.
    UNREADABLE_FILE = 7 "unreadable-file";
    /// The command does not support the `apiVersion`, `kind` or structure of a document.
    /// Fix: use the kind or file type that the message names. If a `RocketMQCluster` is inside a `List`, move it out.
    WRONG_KIND = 8 "wrong-kind";
    /// The values or the post-render config contain an unknown key.
    /// Fix: correct its spelling or indentation, or remove it; `rmq schema` lists the valid keys for values.
    UNKNOWN_KEY = 10 "unknown-key";
    /// A value has the wrong type for its field.
    /// Fix: use the type that the message names; quote strings that look like numbers or booleans.
    WRONG_TYPE = 11 "wrong-type";
    /// A number is outside the allowed range of its field.
    /// Fix: use a number between the minimum and maximum shown in the message.
    OUT_OF_RANGE = 12 "out-of-range";
    /// A field or command-line option has an invalid value.
    /// Fix: use one of the values, or the format, that the message shows.
    INVALID_VALUE = 13 "invalid-value";
    /// A `--set` expression cannot be parsed or applied.
    /// Fix: use `PATH=VALUE`, such as `--set broker.groups=2`; use `--set-json` for a whole list or mapping.
    INVALID_SET = 14 "invalid-set";
    /// Two settings or inputs conflict with each other.
    /// Fix: change or remove one of the two inputs named in the message.
    CONTRADICTION = 15 "contradiction";
    /// A name is not a valid Kubernetes or DNS name, or makes a generated object name too long.
    /// Fix: use only lower-case letters, digits and `-`, and shorten the name if necessary.
    INVALID_NAME = 16 "invalid-name";
    /// A key is set but has no effect, usually because another setting disables it.
    /// Fix: remove the key, or enable the setting that it depends on.
    IGNORED_KEY = 17 "ignored-key";
    /// The RocketMQ version is malformed or is not supported by this `rmq` release.
    /// Fix: set `version` to one that `rmq version` lists, or upgrade `rmq`.
    /// To try a later minor version, repeat it in `acceptUntestedVersion`.
    /// If your image tag has a suffix, set the tag in `image.tag`.
    UNKNOWN_VERSION = 18 "unknown-version";
    /// `rmq` has no config key list for this RocketMQ version, so it checks keys against another version.
    /// A newer release keeps the agent and the ACL provider. Servers with the agent check their fit at startup.
    /// Fix: check your config keys against the RocketMQ release notes, or use a version that `rmq version` lists.
    VERSION_BETWEEN_TABLES = 19 "version-between-tables";
    /// `render --only` matches no rendered object, or `client --file` matches no generated file.
    /// Fix: use a name from `rmq render -o name`, or a component or file that the message lists.
    NOTHING_SELECTED = 20 "nothing-selected";
    /// The output directory contains stale manifests from an earlier run, which `kubectl apply -f` would also apply.
    /// Fix: delete the listed files if you no longer need them.
    STALE_FILE = 21 "stale-file";
    /// The output was truncated because there are too many findings.
    /// Fix: resolve the findings shown, or hide some with `rmq lint --ignore`, and run again.
    TOO_MANY_FINDINGS = 22 "too-many-findings";
    /// A rendered object or a Helm release exceeds, or is close to, the size limit of the API server or etcd.
    /// Fix: declare fewer topics, consumer groups or config keys, or move large content to a volume.
    /// For an exported chart, set `agent.embed: false`, or install the chart as a dependency.
    CONFIG_TOO_LARGE = 23 "config-too-large";
    /// A document that `post-render` edited failed verification, which is a bug in `rmq`.
    /// Fix: report the bug and attach the document without secrets; disable the passes until it is fixed.
    NOT_READ_BACK = 24 "not-read-back";
    /// The `target` of a patch matches no rendered object.
    /// Fix: correct its `kind`, `name` or `component`; `rmq render -o name` lists the objects.
    PATCH_WITHOUT_TARGET = 25 "patch-without-target";
    /// A patch cannot be applied to its target object, for example because a path does not exist.
    /// Fix: render the object without the patch, and correct the patch's path or operation to match that output.
    PATCH_NOT_APPLICABLE = 26 "patch-not-applicable";
    /// A patch changes a field that `rmq` generates and that other objects depend on.
    /// Fix: remove that change from the patch, and use the corresponding setting in the values instead.
    PATCHED_FACT = 27 "patched-fact";
    /// The input is empty or contains no Kubernetes objects, usually because the previous command failed.
    /// Fix: check the command that generated the input.
    /// If you intend empty input, write `{}` as the values, or pass `--allow-empty` to `post-render`.
    EMPTY_STREAM = 28 "empty-stream";
    /// The brokers do not advertise hostnames that need custom DNS records or hosts file entries.
    /// Fix: skip this step; to advertise hostnames, set `external.type: nodePort` and `external.advertise: name`.
    NOTHING_TO_RESOLVE = 29 "nothing-to-resolve";
    /// A hosts entry requires an IPv4 address, but the target's address in the input is a hostname or is missing.
    /// Fix: pass values that list each node's IPv4 address in `nodes`, or use `rmq coredns rewrite`.
    NODE_WITHOUT_ADDRESS = 30 "node-without-address";
    /// The Corefile has a syntax error or an unknown plugin, so CoreDNS may fail to load it.
    /// Fix: correct the reported line; keep an unknown plugin only if your CoreDNS build includes it.
    COREFILE_SYNTAX = 31 "corefile-syntax";
    /// The input does not contain exactly one editable Corefile.
    /// Fix: pass one Corefile, or the output of `kubectl -n kube-system get configmap coredns -o yaml`.
    NO_COREFILE = 32 "no-corefile";
    /// No server block in the Corefile serves the broker hostnames, or more than one does.
    /// Fix: select the DNS port with `--port`, or set `external.domain` to a domain that one server block serves.
    SERVER_BLOCK_UNCLEAR = 33 "server-block-unclear";
    /// The Corefile depends on a file, import or environment variable that `rmq` cannot inspect.
    /// Fix: check the file or import for conflicting hostnames, zones or `hosts` blocks.
    /// Replace an environment variable with its literal value.
    COREFILE_UNSEEN = 34 "corefile-unseen";
    /// The Corefile or hosts file already has an entry for a broker hostname, and `rmq` does not manage that entry for
    /// this cluster.
    /// Fix: remove that entry, or change the cluster name or `external.domain`.
    NAME_TAKEN = 35 "name-taken";
    /// The marker comments around this cluster's DNS entries are missing, unpaired or duplicated.
    /// Fix: check the cluster name and namespace.
    /// If both are correct, delete the markers and the entries between them, then add the entries again.
    BROKEN_MARKERS = 36 "broken-markers";
    /// The broker entries cannot be added safely to the existing `hosts` plugin in the Corefile.
    /// Fix: edit the Corefile so that the server block directly contains exactly one `hosts` block.
    /// That `hosts` block must cover the broker domain.
    /// Alternatively, use `--strategy zone`.
    HOSTS_UNFIT = 37 "hosts-unfit";
    /// The selected DNS strategy is incompatible with this Corefile.
    /// Fix: choose another `--strategy`, such as `hosts`, and check that you passed the correct Corefile.
    STRATEGY_UNFIT = 38 "strategy-unfit";
    /// The Corefile or its ConfigMap may not behave as you expect, whether or not `rmq` edits it.
    /// Fix: follow the help in the finding; if your distribution overwrites the ConfigMap, use `rmq coredns custom`.
    COREFILE_BEHAVIOUR = 39 "corefile-behaviour";
    /// The selected DNS strategy is not supported on this Kubernetes distribution.
    /// Fix: set `--strategy` or `dns.strategy` to a strategy that the message suggests.
    STRATEGY_NOT_SUPPORTED = 40 "strategy-not-supported";
    /// `NodeLocal DNSCache` bypasses `CoreDNS` for names outside the cluster domain, such as the broker hostnames.
    /// Fix: if your nodes run `NodeLocal DNSCache`, also run `rmq coredns merge` or `rmq coredns custom` with
    /// `--nodelocaldns`.
    NODE_LOCAL_BYPASS = 41 "node-local-bypass";
    /// The broker domain overlaps the cluster domain, so broker hostnames can shadow Service names.
    /// Fix: set `external.domain` to a domain that does not overlap the cluster domain, such as `mq.example.com`.
    SERVICES_SHADOWED = 42 "services-shadowed";
    /// The broker domain is a public domain that you do not control, or ends in `.local`, which is reserved for mDNS.
    /// Fix: set `external.domain` to a domain that you own, or to one under `.internal`.
    FOREIGN_DOMAIN = 43 "foreign-domain";
    /// Broker hostnames have no domain, so a Service with the same name in the client's namespace takes precedence.
    /// Fix: set `external.domain` if other namespaces have Services with these names.
    SINGLE_LABEL = 44 "single-label";
    /// `rmq import` skipped or changed a topic, consumer group, ACL user or setting from the existing cluster.
    /// Fix: review each listed entry.
    /// Either correct the file and import again, or configure the entry later with `mqadmin`.
    NOT_IMPORTED = 45 "not-imported";
    /// `rmq lint` cannot check this file format, such as a Helm template, kustomization or Docker Compose file.
    /// Fix: lint rendered manifests: `helm template . | rmq lint -` or `kubectl kustomize . | rmq lint -`.
    OTHER_FORMAT = 46 "other-format";
    /// An ignore comment, annotation or `--ignore` value is incomplete or suppresses no finding.
    /// Fix: remove it, or use a valid code. A comment also needs a reason, as in `# rmq:ignore RMQ510 only for tests`.
    IGNORE_WITHOUT_EFFECT = 47 "ignore-without-effect";
    /// The directory contains no RocketMQ manifests, values or config files.
    /// Fix: pass another directory; for a Helm chart, run `helm template . | rmq lint -`.
    NOTHING_TO_LINT = 48 "nothing-to-lint";
    /// The input contains terminal output, such as a shell prompt or log line, or is in a form that kubectl rejects.
    /// Fix: remove the reported text, or export the manifests again with `kubectl get … -o yaml > FILE`.
    PASTED_TEXT = 49 "pasted-text";
    /// A file or directory may contain RocketMQ resources, but `rmq lint` could not check it.
    /// Fix: repair the symbolic link or pass its target.
    /// For a values file, run `rmq render -f FILE` to list its unknown keys.
    FILE_NOT_CHECKED = 50 "file-not-checked";
    /// A later values file replaces a list of an earlier file, and so drops its entries.
    /// Fix: write the list as a map by name in every file, or state the intent with the `rmq:drop` comment that the
    /// finding gives.
    ENTRIES_DROPPED = 52 "entries-dropped";
    /// A client in the selected language cannot connect to the cluster from the `--from` location.
    /// Fix: change the values as the message suggests, or choose another `--from` or `--lang`.
    OUT_OF_REACH = 60 "out-of-reach";
    /// A value cannot be edited automatically because of how it is written in the YAML.
    /// Fix: edit the value directly in the YAML text.
    NOT_EDITABLE = 61 "not-editable";
    /// The node or Pod named in `--without` is not in the input, or required RocketMQ components are missing.
    /// Fix: check the name, and include the broker manifests in the input.
    NOT_THERE = 62 "not-there";
    /// The input is incomplete or ambiguous, so `rmq` cannot determine broker addresses or the effect of a failure.
    /// Fix: include the ConfigMaps and Services; if there are several clusters, select one by name or with `-n`.
    OUTCOME_UNKNOWN = 63 "outcome-unknown";
    /// The two inputs of `rmq plan` do not describe the same RocketMQ cluster.
    /// Fix: pass the old and new state of one cluster.
    /// If an input is a values file, set `--name` and `-n` to that cluster's name and namespace.
    NOTHING_IN_COMMON = 64 "nothing-in-common";
    /// The input of `rmq status` is not a complete snapshot, or has a format that this `rmq` release cannot read.
    /// Fix: collect the snapshot again with the script from `rmq status --collector`, and check that command's errors.
    INVALID_SNAPSHOT = 65 "invalid-snapshot";
    /// `--live` cannot read the running cluster with kubectl, or cannot tell which RocketMQ cluster to read.
    /// Fix: check that kubectl has access, and select the cluster with `--context`, `-n` and `--name`.
    CLUSTER_NOT_READ = 66 "cluster-not-read";
    /// The ConfigMaps with `rmq`'s jars are left out of the output, or are added to the components that `--only` selects.
    /// Fix: apply them before the Pods that mount them, and keep them while such Pods exist.
    SHARED_JARS = 67 "shared-jars";
    /// A patch removes a jar or script that Pods need, or `rmq` does not apply a part of a patch.
    /// Fix: add to lists instead of replacing them. To run without the agent, set `agent.enabled: false`.
    PATCH_REMOVES_JAR = 68 "patch-removes-jar";
    /// Argo CD tracks the cluster by the label `app.kubernetes.io/instance`, so it can delete PVCs that lack protection.
    /// Fix: set `application.resourceTrackingMethod: annotation` in `argocd-cm`, sync, and annotate the PVCs.
    CLAIMS_UNPROTECTED = 69 "claims-unprotected";
    /// `rmq lint --production`: brokers enforce no ACL, so any client can read, write and delete messages.
    /// Fix: remove `acl.enabled: false` and `acl.enforce: false`.
    PRODUCTION_WITHOUT_ACL = 70 "production-without-acl";
    /// `rmq lint --production`: a user that you remove from the values keeps its access.
    /// Fix: remove `acl.sync`, or set it to `prune`.
    PRODUCTION_WITHOUT_PRUNE = 71 "production-without-prune";
    /// `rmq lint --production`: servers accept connections without TLS.
    /// Fix: set `tls.enabled: true` and `tls.mode: required`.
    PRODUCTION_WITHOUT_TLS = 72 "production-without-tls";
    /// `rmq lint --production`: every Pod can reach the name servers, which list all topics and brokers.
    /// Fix: list your applications in `networkPolicy.clients`.
    PRODUCTION_WITHOUT_CLIENT_LIST = 73 "production-without-client-list";
    /// `rmq lint --production`: the Dashboard has no login.
    /// Fix: enable ACL, set `console.auth.existingSecret`, or set `console.enabled: false`.
    PRODUCTION_OPEN_DASHBOARD = 74 "production-open-dashboard";
    /// `rmq lint --production`: no alert reports a failed broker or a full disk.
    /// Fix: set `metrics.alerts.enabled: true`, and remove any patch that the finding names.
    PRODUCTION_WITHOUT_ALERTS = 75 "production-without-alerts";
    /// `rmq lint --production`: the expected load is unknown, so the size of the volumes is unchecked.
    /// Fix: set `traffic.perSecond` and `traffic.size`.
    PRODUCTION_WITHOUT_TRAFFIC = 76 "production-without-traffic";
    /// `rmq lint --production`: the version can change, because the values name none or an image tag is mutable.
    /// Fix: set `version` to the version that the cluster runs, and pin the tag.
    PRODUCTION_UNPINNED_VERSION = 77 "production-unpinned-version";
    /// `rmq lint --production`: an application or an added container can read the administrator's password, another
    /// user's password or the private key.
    /// Fix: give it an ACL user and a Secret of its own.
    PRODUCTION_SHARED_CREDENTIALS = 78 "production-shared-credentials";
    /// `rmq lint --production`: a Pod runs as root, has added capabilities, or can access its node or the Kubernetes
    /// API.
    /// Fix: remove the field that the finding names.
    PRODUCTION_PRIVILEGED_POD = 79 "production-privileged-pod";
    /// `rmq lint --production`: an override can disable a protection, and `rmq` cannot tell whether it does.
    /// Fix: remove the override, or check it yourself and add an `rmq:ignore` comment.
    PRODUCTION_UNKNOWN_OVERRIDE = 80 "production-unknown-override";
    /// A patch or a volume refers to the manifests of an earlier `rmq` version, so `rmq` rewrites it.
    /// Fix: write the text that the finding gives.
    OUTDATED_VALUE = 81 "outdated-value";
    /// `rmq plan --accept` names no change of this plan.
    /// Fix: copy the name from the output of the failing plan, or remove the argument.
    UNMATCHED_ACCEPT = 82 "unmatched-accept";
    /// An ACL user cannot consume, because it lacks `sub` on a topic or on a consumer group.
    /// Fix: give a consumer one rule for its topic and one for its consumer group. A producer needs no group rule.
    INCOMPLETE_ACL_RULES = 83 "incomplete-acl-rules";
    /// `rmq lint --production`: a setting or a patch lets the cluster lose acknowledged or unconsumed messages.
    /// Fix: remove it, or accept the risk with an `rmq:ignore` comment.
    PRODUCTION_MESSAGE_LOSS = 88 "production-message-loss";
    /// `rmq lint --production`: a patch lets one failure, node drain or rolling update stop too many servers.
    /// Fix: remove it, or accept the risk with an `rmq:ignore` comment.
    PRODUCTION_WITHOUT_REDUNDANCY = 89 "production-without-redundancy";
    /// An internal error occurred while rendering, which is a bug in `rmq`.
    /// Fix: report the bug and attach your values without secrets.
    TEMPLATE_FAILURE = 90 "template-failure";
}

codes! {
    /// The codes of the range 1xx, each with its description.
    MANIFEST_CODES:
    /// An object has a field that is not in the Kubernetes schema for its kind.
    /// Fix: correct its spelling or indentation, or remove it; `kubectl explain` lists the valid fields.
    UNKNOWN_FIELD = 101 "unknown-field";
    /// A field has a different type or format than the Kubernetes schema requires.
    /// Fix: use the type that the message names; quote numbers and booleans in string fields, such as `env` values.
    WRONG_FIELD_TYPE = 102 "wrong-field-type";
    /// An object is too large to validate completely, so some of its fields were not checked.
    /// Fix: validate the object with `kubectl apply --dry-run=server`.
    UNCHECKED_OBJECT = 103 "unchecked-object";
    /// Hardening restarts several workloads at the same time, and they may run replicas of the same broker group.
    /// Fix: roll out one workload at a time, and wait until its brokers are ready before you continue.
    RESTARTED_AT_ONCE = 110 "restarted-at-once";
    /// Hardening adds Pod anti-affinity that requires one node per replica; with fewer nodes, a Pod stays Pending.
    /// Fix: provide enough nodes, or omit the anti-affinity pass from the `passes` list in the post-render config.
    NODE_FOR_EACH_MEMBER = 111 "node-for-each-member";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_numbers_are_sorted_and_names_are_unique() {
        let codes = [INPUT_CODES, MANIFEST_CODES].concat();
        let numbers: Vec<u16> = codes.iter().map(|(code, _)| code.number).collect();
        assert!(numbers.is_sorted_by(|a, b| a < b), "{numbers:?}");
        let mut names: Vec<&str> = codes.iter().map(|(code, _)| code.name).collect();
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), codes.len());
        assert_eq!(UNKNOWN_KEY.to_string(), "RMQ010");
    }
}
