//! `config-keys`: config files hold only what their version reads, and values as it reads them.
//!
//! What is taken out was ignored anyway. What is corrected is a value that is read today as it is corrected to, or a
//! number that blanks made unreadable; where a correction would move a store, a name or an address, it is left alone.

use super::{Context, Effect, Extent, Pass, Steps};
use crate::analysis::discovery::{Config, FileId, Found, Image, Part, Place};
use crate::analysis::lint::checks;
use crate::cluster::Role;
use crate::diagnostic::{Sentence, nearest, say};
use crate::k8s::documents::Object;
use crate::rocketmq::Version;
use crate::rocketmq::keys::{
    self, ConfigFile, DefaultValue, Key, KeyType, Table, TableMatch, ValueProblem, check_value,
};
use crate::rocketmq::properties;
use crate::yaml::{FieldPath, Node, Value};

pub(super) const PASS: Pass = Pass {
    name: "config-keys",
    about: "Takes keys that the version does not read out of config files, and corrects values that it misreads",
    extent: Extent::Hardening,
    run,
};

/// Keys that say which broker this is, where its messages lie and how it is reached: what they are today, others rely on.
const RELIED_ON: [&str; 20] = [
    "brokerClusterName",
    "brokerIP1",
    "brokerIP2",
    "brokerId",
    "brokerName",
    "brokerRole",
    "controllerAddr",
    "dLegerGroup",
    "dLegerPeers",
    "dLegerSelfId",
    "enableControllerMode",
    "enableDLegerCommitLog",
    "haListenPort",
    "listenPort",
    "namesrvAddr",
    "storePathCommitLog",
    "storePathDLedgerCommitLog",
    "storePathRootDir",
    "storePathEpochFile",
    "storePathBrokerIdentity",
];

/// Keys by which messages are deleted.
const DELETING: [&str; 3] = ["deleteWhen", "diskMaxUsedSpaceRatio", "fileReservedTime"];

fn run(context: &Context<'_>, object: &Object<'_>, steps: &mut Steps) {
    let place = Place { document: context.document, path: object.path.clone() };
    let Some((map, files)) = context.found.config_map_at(&place) else { return };
    let is_immutable = object.node.get("immutable").is_some_and(|flag| flag.value == Value::Bool(true));
    for entry in 0..files.entries.len() {
        let file = FileId { map, entry };
        let Some(key) = context.found.file(file).map(|file| file.key.clone()) else { continue };
        let path = FieldPath::from(["data"]).key(key.as_str());
        let Some(text) = object.node.at(&path).and_then(Node::as_str) else { continue };
        match reader(context.found, file) {
            Reader::Nobody => {}
            Reader::Unknown(why) => steps.leave(say!("`{}` stays as it is: {}", key, why)),
            Reader::Known(kind, version) => {
                let Some(corrected) = corrected(text, kind, version) else {
                    steps.leave(say!("`{}`, all of it: rmq does not know the keys of {}", key, version));
                    continue;
                };
                for (line, why) in corrected.left.iter().rev() {
                    steps.leave(say!("`{}`, line {}: {}", key, line, why));
                }
                if corrected.text != text {
                    let effect = if is_immutable { Effect::Immutable } else { corrected.effect };
                    let why = corrected.why();
                    steps.set_because(path, corrected.text, effect, why);
                }
            }
        }
    }
}

/// Who reads a file.
enum Reader {
    /// Nobody who is known.
    Nobody,
    /// Somebody, but not enough is known; why, as a clause.
    Unknown(Sentence),
    /// Programs of one kind and version.
    Known(ConfigFile, Version),
}

fn reader(found: &Found, file: FileId) -> Reader {
    let mut readers = found.readers(file);
    let Some(first) = readers.next() else { return unread(found, file) };
    let kind = match first.role {
        Role::Broker => ConfigFile::Broker,
        Role::NameServer => ConfigFile::NameServer,
        Role::Controller => ConfigFile::Controller,
        Role::Proxy => return Reader::Unknown("rmq changes no JSON inside a text".into()),
        Role::Console | Role::Exporter | Role::Toolbox | Role::SmokeTest | Role::Topics => return Reader::Nobody,
    };
    let version = match official_version(first) {
        Ok(version) => version,
        Err(why) => return Reader::Unknown(why),
    };
    if readers.any(|other| other.role != first.role || official_version(other) != Ok(version)) {
        return Reader::Unknown("several programs or versions read it".into());
    }
    Reader::Known(kind, version)
}

/// A file can be mounted and still not be the one that is read.
fn unread(found: &Found, file: FileId) -> Reader {
    match found.holder(file).map(|part| (part.role, &part.config)) {
        Some((role, Config::Unknown(why))) => {
            Reader::Unknown(say!("it may be another file that the {} reads, because {}", role.word(), why))
        }
        _ => Reader::Nobody,
    }
}

/// Returns the version, where the tag of an official image names it: other images may read keys of their own.
fn official_version(part: &Part) -> Result<Version, Sentence> {
    let image = part.image().ok_or("its container has no image")?;
    if !image.is_official() {
        return Err(say!("`{}` is no official image, so it may read other keys", image.reference));
    }
    Image::version(image).ok_or_else(|| say!("the tag of `{}` names no version", image.reference))
}

/// What becomes of a file.
struct Corrected {
    text: String,
    /// What was done, the last line first.
    notes: Vec<(usize, Sentence)>,
    /// What was left alone, the last line first.
    left: Vec<(usize, Sentence)>,
    effect: Effect,
}

impl Corrected {
    fn why(&self) -> Sentence {
        let mut notes = self.notes.iter().rev();
        let first = notes.next().map(|(line, why)| say!("line {}: {}", line, why)).unwrap_or_default();
        notes.fold(first, |all, (line, why)| say!("{}, line {}: {}", all, line, why))
    }
}

/// What becomes of an entry.
enum Verdict {
    /// It stays.
    Fine,
    /// It goes; why.
    Out(Sentence),
    /// Its value is written so; why, and what that costs.
    Better(String, Sentence, Effect),
    /// It is wrong and stays; why.
    Left(Sentence),
}

/// Returns nothing when the keys of the version are not known.
fn corrected(text: &str, kind: ConfigFile, version: Version) -> Option<Corrected> {
    let mut out = Corrected { text: text.to_owned(), notes: Vec::new(), left: Vec::new(), effect: Effect::None };
    let matched = keys::for_version(version);
    let table = matched.table()?;
    let is_exact = matches!(matched, TableMatch::Exact(_));
    // From the end, so that the places of the entries before stay right.
    for entry in properties::read(text).iter().rev() {
        let verdict = judge(table, kind, is_exact, version, &entry.key, &entry.value);
        match verdict {
            Verdict::Fine => {}
            Verdict::Left(why) => out.left.push((entry.line, why)),
            Verdict::Out(why) => {
                out.text.replace_range(entry.lines.clone(), "");
                out.notes.push((entry.line, why));
            }
            Verdict::Better(value, why, effect) => {
                out.text.replace_range(entry.written.clone(), &value);
                out.notes.push((entry.line, why));
                out.effect = out.effect.max(effect);
            }
        }
    }
    Some(out)
}

fn judge(table: Table, kind: ConfigFile, is_exact: bool, version: Version, name: &str, value: &str) -> Verdict {
    let shown: String = checks::shown_key(name, value).chars().take(80).collect();
    let Some(key) = table.key(kind, name) else {
        if !is_exact {
            return Verdict::Left(say!("rmq does not know whether {} reads `{}`", version, shown));
        }
        return Verdict::Out(unread_key(table, kind, version, &shown));
    };
    match check_value(&key, value) {
        Ok(()) => Verdict::Fine,
        Err(problem) => misread(&key, value, version, problem),
    }
}

fn unread_key(table: Table, kind: ConfigFile, version: Version, name: &str) -> Sentence {
    let known: Vec<&str> = table.keys(kind).map(|key| key.name).collect();
    let reason = match table.absence(kind, name) {
        Some(absence) => say!("`{}` {}", name, checks::absent(absence)),
        None => say!("{} does not read `{}`", version, name),
    };
    match nearest(name, known) {
        Some(near) => say!("{}, taken out (did you mean `{}`?)", reason, near),
        None => say!("{}, taken out", reason),
    }
}

fn misread(key: &Key, value: &str, version: Version, problem: ValueProblem) -> Verdict {
    let name = key.name;
    match problem {
        ValueProblem::BoolCase(flag) => {
            Verdict::Better(flag.to_string(), say!("`{}` in lower case", name), Effect::None)
        }
        ValueProblem::NotBool if nearest(value, ["true", "false"]) == Some("false") => {
            let why = say!("`{}` is read as false, and now says so", name);
            Verdict::Better("false".to_owned(), why, Effect::None)
        }
        ValueProblem::OuterBlanks => blanks(key, value.trim(), version),
        ValueProblem::ControlCharacter('\t') if value.trim() != value => blanks(key, value.trim(), version),
        _ => Verdict::Left(say!("`{}` is not read as it is written: {}", name, checks::expected(problem))),
    }
}

/// Blanks belong to a text before 5.2.0, and hide a number or a word in every version.
fn blanks(key: &Key, trimmed: &str, version: Version) -> Verdict {
    let name = key.name;
    let is_text = matches!(key.kind, KeyType::String);
    if key.is_text() && version.trims_text_values() {
        return Verdict::Better(trimmed.to_owned(), say!("blanks behind `{}`", name), Effect::None);
    }
    if RELIED_ON.contains(&name) || is_text && name.starts_with("storePath") {
        let today = if is_text { "the blanks are part of it today" } else { "the blanks hide it today" };
        return Verdict::Left(say!("`{}` keeps its blanks: {}, and others rely on what it is", name, today));
    }
    if check_value(key, trimmed).is_err() {
        return Verdict::Left(say!("`{}` cannot be read, with or without its blanks", name));
    }
    if DELETING.contains(&name) && !keeps_as_much(key, trimmed) {
        return Verdict::Left(say!(
            "`{}` keeps its blanks: they hide it today, and once it counts, messages are deleted that are kept now",
            name
        ));
    }
    let why = say!("`{}` counts from now on: blanks hid its value", name);
    Verdict::Better(trimmed.to_owned(), why, Effect::RollingRestart)
}

/// Returns true when a number keeps messages for as long as the default that counted in its place.
fn keeps_as_much(key: &Key, value: &str) -> bool {
    let number = |text: &str| text.parse::<u64>().ok();
    let DefaultValue::Value(default) = key.default else { return false };
    let is_number = !matches!(key.kind, KeyType::String);
    is_number && number(value).zip(number(default)).is_some_and(|(value, default)| value >= default)
}
