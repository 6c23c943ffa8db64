//! Objects without what the API server adds, and the differences between two of them.

use std::collections::{BTreeMap, BTreeSet};

use crate::secret::{self, MASK, Text, hide};
use crate::settings::Quantity;
use crate::yaml::{Node, Value};

/// An object as it was chosen: without what the API server and others have added.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Chosen {
    Word(String),
    List(Vec<Self>),
    Map(BTreeMap<String, Self>),
}

/// One difference.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Change {
    /// Where: `spec.template.spec.containers[broker].image`.
    pub(super) path: String,
    pub(super) old: Option<String>,
    pub(super) new: Option<String>,
}

/// Fields that the API server fills in, and that nobody chooses.
const ADDED: [&str; 14] = [
    "status",
    "managedFields",
    "resourceVersion",
    "uid",
    "creationTimestamp",
    "generation",
    "selfLink",
    "clusterIPs",
    "ipFamilies",
    "healthCheckNodePort",
    "finalizers",
    "ownerReferences",
    "volumeName",
    "serviceAccount",
];

/// What a field is when nobody says it.
const DEFAULTS: [(&str, &str); 45] = [
    ("allocateLoadBalancerNodePorts", "true"),
    ("apiVersion", "v1"),
    ("backoffLimit", "6"),
    ("completionMode", "NonIndexed"),
    ("completions", "1"),
    ("defaultMode", "420"),
    ("divisor", "0"),
    ("dnsPolicy", "ClusterFirst"),
    ("enableServiceLinks", "true"),
    ("externalTrafficPolicy", "Cluster"),
    ("failureThreshold", "3"),
    ("imagePullPolicy", "IfNotPresent"),
    ("internalTrafficPolicy", "Cluster"),
    ("ipFamilyPolicy", "SingleStack"),
    ("kind", "PersistentVolumeClaim"),
    ("maxSurge", "25%"),
    ("maxUnavailable", "25%"),
    ("minReadySeconds", "0"),
    ("nodeAffinityPolicy", "Honor"),
    ("nodeTaintsPolicy", "Ignore"),
    ("parallelism", "1"),
    ("partition", "0"),
    ("periodSeconds", "10"),
    ("podManagementPolicy", "OrderedReady"),
    ("podReplacementPolicy", "TerminatingOrFailed"),
    ("progressDeadlineSeconds", "600"),
    ("protocol", "TCP"),
    ("readOnly", "false"),
    ("replicas", "1"),
    ("restartPolicy", "Always"),
    ("revisionHistoryLimit", "10"),
    ("schedulerName", "default-scheduler"),
    ("scheme", "HTTP"),
    ("sessionAffinity", "None"),
    ("successThreshold", "1"),
    ("suspend", "false"),
    ("terminationGracePeriodSeconds", "30"),
    ("terminationMessagePath", "/dev/termination-log"),
    ("terminationMessagePolicy", "File"),
    ("timeoutSeconds", "1"),
    ("type", "ClusterIP"),
    ("type", "RollingUpdate"),
    ("volumeMode", "Filesystem"),
    ("whenDeleted", "Retain"),
    ("whenScaled", "Retain"),
];

const AMOUNTS: [&str; 5] = ["cpu", "memory", "storage", "ephemeral-storage", "sizeLimit"];

/// Prefixes of the annotations and labels that tools write for themselves.
const BOOKKEEPING: [&str; 8] = [
    "kubectl.kubernetes.io/",
    "deployment.kubernetes.io/",
    "meta.helm.sh/",
    "pv.kubernetes.io/",
    "volume.kubernetes.io/",
    "volume.beta.kubernetes.io/",
    "argocd.argoproj.io/",
    "helm.sh/chart",
];

impl Chosen {
    /// Takes what was chosen out of an object; nothing is left of a field that says what is true without it.
    pub(super) fn of(key: &str, node: &Node) -> Option<Self> {
        match &node.value {
            Value::Null => None,
            Value::Sequence(items) => {
                let items: Vec<Self> = items.iter().filter_map(|item| Self::of("", item)).collect();
                (!items.is_empty()).then_some(Self::List(items))
            }
            Value::Mapping(fields) => {
                let is_kept =
                    |key: &str| !ADDED.contains(&key) && !BOOKKEEPING.iter().any(|book| key.starts_with(book));
                let own = fields.iter().filter(|entry| is_kept(&entry.key));
                let mut own: BTreeMap<String, Self> =
                    own.filter_map(|entry| Some((entry.key.clone(), Self::of(&entry.key, &entry.value)?))).collect();
                // Without another one, a Service leads to the port of the same number.
                if own.contains_key("port") && own.get("port") == own.get("targetPort") {
                    own.remove("targetPort");
                }
                (!own.is_empty()).then_some(Self::Map(own))
            }
            value => {
                let word = match value {
                    Value::Float(number) => number.to_string(),
                    Value::Uint(number) => number.to_string(),
                    _ => node.as_word().unwrap_or_default(),
                };
                let amount = AMOUNTS.contains(&key).then(|| Quantity::parse(&word)).flatten();
                let is_usual = |(name, usual): &(&str, &str)| *name == key && *usual == word;
                // The API server gives every Service an address of its own.
                let is_given = key == "clusterIP" && word != "None";
                let is_left = word.is_empty() || is_given || DEFAULTS.iter().any(is_usual);
                (!is_left).then(|| Self::Word(amount.map_or(word, |amount| shown(&amount))))
            }
        }
    }

    /// Returns what a list calls one of its items.
    fn name(&self) -> Option<&str> {
        let Self::Map(fields) = self else { return None };
        match fields.get("name").or_else(|| fields.get("metadata")?.field("name")) {
            Some(Self::Word(name)) => Some(name),
            _ => None,
        }
    }

    /// Returns the word at a path.
    pub(super) fn word(&self, path: &str) -> Option<&str> {
        match path.split('.').try_fold(self, |chosen, key| chosen.field(key))? {
            Self::Word(word) => Some(word),
            _ => None,
        }
    }

    fn field(&self, key: &str) -> Option<&Self> {
        if let Self::Map(fields) = self { fields.get(key) } else { None }
    }
}

/// Returns an amount in one spelling: `1000m` and `1` are the same.
fn shown(amount: &Quantity) -> String {
    const UNITS: [(u64, &str); 4] = [(1 << 40, "Ti"), (1 << 30, "Gi"), (1 << 20, "Mi"), (1 << 10, "Ki")];
    let milli = amount.milli();
    if !milli.is_multiple_of(1000) {
        return format!("{milli}m");
    }
    let units = milli / 1000;
    let fits = UNITS.iter().find(|(size, _)| units >= *size && units.is_multiple_of(*size));
    fits.map_or(units.to_string(), |(size, unit)| format!("{}{unit}", units / size))
}

/// Adds the differences between two objects.
pub(super) fn compare(path: &str, old: Option<&Chosen>, new: Option<&Chosen>, changes: &mut Vec<Change>) {
    let below = |key: &str| if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") };
    match (old, new) {
        (Some(old), Some(new)) if old == new => {}
        (Some(Chosen::Map(old)), Some(Chosen::Map(new))) => {
            let keys: BTreeSet<&String> = old.keys().chain(new.keys()).collect();
            for key in keys {
                compare(&below(key), old.get(key), new.get(key), changes);
            }
        }
        (Some(Chosen::List(old)), Some(Chosen::List(new))) => items(path, old, new, changes),
        _ => {
            let text = |side: Option<&Chosen>| side.map(|side| written(path, side));
            changes.push(Change { path: path.to_owned(), old: text(old), new: text(new) });
        }
    }
}

/// Compares items of one name with each other, words as a whole, and others by their place.
fn items(path: &str, old: &[Chosen], new: &[Chosen], changes: &mut Vec<Change>) {
    if old.iter().chain(new).all(|item| matches!(item, Chosen::Word(_))) {
        let only = |one: &[Chosen], other: &[Chosen]| {
            let own: Vec<String> =
                one.iter().filter(|word| !other.contains(word)).map(|word| written(path, word)).collect();
            (!own.is_empty()).then(|| own.join(" "))
        };
        return changes.push(Change { path: path.to_owned(), old: only(old, new), new: only(new, old) });
    }
    let is_named = old.iter().chain(new).all(|item| item.name().is_some());
    if !is_named {
        for index in 0..old.len().max(new.len()) {
            compare(&format!("{path}[{index}]"), old.get(index), new.get(index), changes);
        }
        return;
    }
    let before = changes.len();
    let names: BTreeSet<&str> = old.iter().chain(new).filter_map(Chosen::name).collect();
    for name in names {
        let [one, other] = [old, new].map(|side| side.iter().find(|item| item.name() == Some(name)));
        compare(&format!("{path}[{name}]"), one, other, changes);
    }
    // Only the order differs, which Kubernetes counts as a change.
    if changes.len() == before {
        changes.push(Change { path: path.to_owned(), old: None, new: None });
    }
}

/// Returns a value for people: short, and without secrets.
fn written(path: &str, value: &Chosen) -> String {
    // The value of a variable is as secret as its name says.
    let variable = path.strip_suffix("].value").and_then(|path| path.rsplit_once('['));
    let key = variable.map_or_else(|| path.rsplit(['.', '[']).next().unwrap_or(path), |(_, name)| name);
    match value {
        Chosen::Word(_) if secret::is_name(key) => MASK.to_owned(),
        Chosen::Word(word) => short(&hide(word, Text::Value)),
        Chosen::List(_) | Chosen::Map(_) => "…".to_owned(),
    }
}

fn short(word: &str) -> String {
    const MOST: usize = 80;
    let line = word.lines().next().unwrap_or_default();
    let cut: String = line.chars().take(MOST).collect();
    if cut.len() < word.len() { cut + "…" } else { cut }
}

impl Change {
    /// Returns true when Pods have to be made anew for it.
    pub(super) fn is_in_pods(&self) -> bool {
        self.path.starts_with("spec.template")
    }

    /// Returns it as one line.
    pub(super) fn text(&self) -> String {
        const FRONT: [&str; 3] = ["spec.template.spec.", "spec.template.", "spec."];
        let path = FRONT.iter().find_map(|front| self.path.strip_prefix(front)).unwrap_or(&self.path);
        let key = path.rsplit('.').next().unwrap_or_default();
        let usual =
            DEFAULTS.iter().find(|(name, _)| *name == key && key != "type").map(|(_, usual)| (*usual).to_owned());
        let or_usual = |side: &Option<String>| side.clone().or_else(|| usual.clone());
        match (&or_usual(&self.old), &or_usual(&self.new)) {
            (Some(old), Some(new)) => format!("{path}: {old} → {new}"),
            (None, Some(new)) => format!("{path}: {new}"),
            (Some(_), None) => format!("{path} is taken out"),
            (None, None) => format!("{path}: another order"),
        }
    }
}

/// Returns the first lines that a file has gained or, if there are none, has lost.
pub(super) fn lines(file: &str, old: &str, new: &str) -> Vec<String> {
    const MOST: usize = 5;
    // In these, no word beside a password says that it is one. The second holds the logins of the dashboard.
    if old != new && (secret::is_name(file) || file == "users.properties") {
        return vec![format!("{file}: {MASK}")];
    }
    let known: BTreeSet<&str> = old.lines().collect();
    let added = new.lines().filter(|line| !line.trim().is_empty() && !known.contains(line));
    let mut shown: Vec<String> = added.map(|line| short(&hide(line.trim(), Text::Lines))).collect();
    if shown.is_empty() {
        let kept: BTreeSet<&str> = new.lines().collect();
        let gone = old.lines().filter(|line| !line.trim().is_empty() && !kept.contains(line));
        shown = gone.map(|line| format!("{} is taken out", short(&hide(line.trim(), Text::Lines)))).collect();
    }
    let rest = shown.len().saturating_sub(MOST);
    shown.truncate(MOST);
    if rest > 0 {
        shown.push(format!("… {rest}"));
    }
    shown
}
