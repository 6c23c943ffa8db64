//! The released API of `passes`, `pipeline`, `plan`, `reasons`, `render`.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::ops::Range;
use std::panic::UnwindSafe;

use rmq::cluster::model::{Fault, Model};
use rmq::cluster::reach::Access;
use rmq::cluster::survival::{Loss, Outcome};
use rmq::cluster::{Cluster, RequestedRelease, Role};
use rmq::coredns::Strategy;
use rmq::coredns::merge::Job;
use rmq::diagnostic::{Diagnostics, Report, Sentence};
use rmq::documents::{Identity, Object, Origin};
use rmq::install::Typed;
use rmq::passes::config::Images;
use rmq::passes::{Added, Checksums, Config, Context, Effect, Extent, Left, Pass, Plan, Planned, Steps, config};
use rmq::pipeline::{Changed, Expansion, ImageUse, Linted, Manifests, MergedCorefile, PostRendered, Survey};
use rmq::plan::{Severity, Side};
use rmq::reasons::{At, Reason};
use rmq::render::{Component, Rendered};
use rmq::settings::{Fields, Language};
use rmq::source::{SourceId, Sources};
use rmq::values::Input;
use rmq::yaml::edit::{CannotEdit, Change, Edit};
use rmq::yaml::{FieldPath, Node, Value};
use rmq::{foreign, lint, passes, pipeline, plan, reasons, render};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

structs! {
    Added { pass: &'static str, identity: Identity, effect: Effect }
    Config { allow_empty: bool, harden: bool, passes: Vec<String>, images: Images }
    Context<'static> {
        config: &'static Config, found: &'static foreign::Found, checksums: &'static Checksums, document: usize,
        namespace: Option<&'static str>,
    }
    Left { pass: &'static str, why: Sentence }
    Planned {
        pass: &'static str, path: Box<str>, before: Option<Box<str>>, after: Option<Box<str>>, why: Option<Sentence>,
        effect: Effect,
    }
    Images { registry: String, pull_secrets: Vec<String>, digests: BTreeMap<String, String> }
    Changed {
        identity: Identity, origin: Origin, changes: Vec<Planned>, added: Vec<Added>, left: Vec<Left>,
        anew: Option<CannotEdit>,
    }
    Expansion { identity: Identity, origin: Origin, objects: Vec<String>, anew: Option<CannotEdit> }
    ImageUse { reference: String, source_reference: String, used_by: Vec<String> }
    Linted {
        findings: Diagnostics, seen: usize, unseen: Vec<String>, unseen_said: Vec<Sentence>,
        left: Vec<(SourceId, lint::Left)>, has_twins: bool,
    }
    MergedCorefile { text: String, compared: (String, String) }
    Survey { model: Model, access: Option<Access>, faults: Vec<Fault> }
    plan::Effect {
        severity: Severity, message: Sentence, objects: Vec<String>, changes: Vec<String>, help: Vec<Sentence>,
        commands: Vec<String>, guide: Option<&'static str>,
    }
    plan::Plan { effects: Vec<plan::Effect>, changed: usize, added: usize, same: usize, unknown: Vec<Sentence> }
    reasons::Found { range: Range<usize>, reason: &'static Reason }
    Reason { at: At, text: &'static str, text_zh: &'static str, rule: Option<&'static str> }
    Rendered {
        template: &'static str, component: Component, api_version: &'static str, kind: &'static str, name: String,
        namespace: Option<String>, text: String,
    }
}

open_structs! {
    Pass { name: &'static str, about: &'static str, extent: Extent }
    Plan { planned: Vec<Planned>, left: Vec<Left>, added: Vec<Added> }
    Manifests { objects: Vec<Rendered> }
    PostRendered { found: foreign::Found, expanded: Vec<Expansion>, objects: Vec<Changed>, edits: Vec<Edit> }
}

enums! {
    Effect { None, RollingRestart, FullRestart, Immutable }
    Extent { Configured { 0: fn(&Config) -> bool, 1: &'static str }, Hardening }
    Severity { Small, Behind, Clients, Restart, Stop, Refused, Unread, Loss }
    At { Field { 0: &'static str }, Line { 0: &'static str } }
    Component { Shared, Broker { 0: u32 }, Part { 0: Role } }
}

constants! {
    passes::ALL: &[&Pass];
    Effect::ALL: &'static [Effect];
    Effect::WORDS: &'static [&'static str];
    passes::PLACEMENT: &str;
    config::API_VERSION: &str;
    config::FIELDS: Fields;
    config::KIND: &str;
    pipeline::SENTINEL: &str;
    Severity::ALL: &'static [Severity];
    Severity::WORDS: &'static [&'static str];
    render::MARK: &str;
    render::SOURCE: &str;
    render::UID: i64;
}

functions! {
    Effect::word(this: Effect) -> &'static str;
    Effect::parse(word: &str) -> Option<Effect>;
    Extent::is_hardening(this: Extent) -> bool;
    Plan::is_empty(this: &Plan) -> bool;
    Plan::changed(this: &Plan) -> Option<&Node>;
    Plan::new_objects(this: &Plan) -> &[Node];
    Plan::in_document(this: &Plan, place: &FieldPath) -> impl Iterator<Item = Change>;
    Steps::set(this: &mut Steps, path: FieldPath, value: impl Into<Value>, effect: Effect) -> ();
    Steps::set_because(
        this: &mut Steps, path: FieldPath, value: impl Into<Value>, effect: Effect, why: impl Into<Sentence>,
    ) -> ();
    Steps::remove(this: &mut Steps, path: FieldPath, effect: Effect) -> ();
    Steps::remove_because(this: &mut Steps, path: FieldPath, effect: Effect, why: impl Into<Sentence>) -> ();
    Steps::add(this: &mut Steps, object: Node, effect: Effect) -> ();
    Steps::leave(this: &mut Steps, why: impl Into<Sentence>) -> ();
    passes::may_change(passes: &[&'static Pass], document: &str) -> bool;
    passes::plan(passes: &[&'static Pass], context: &Context<'_>, object: &Object<'_>) -> Plan;
    passes::wanted(config: &Config) -> Vec<&'static Pass>;
    ['s] Images::digest(this: &'s Images, reference: &str) -> Option<&'s str>;
    config::load(sources: &Sources, source: SourceId) -> Report<Config>;
    config::read(object: &Node, sources: &Sources) -> Report<Config>;
    Manifests::next_steps(this: &Manifests, typed: &Typed, language: Language) -> String;
    ['a] PostRendered::texts(this: &'a PostRendered, stream: &'a str) -> impl DoubleEndedIterator<Item = &'a str>;
    PostRendered::lint(this: &PostRendered, sources: &Sources) -> Diagnostics;
    pipeline::access(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Access>;
    pipeline::cluster(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Cluster>;
    pipeline::cluster_documents(sources: &Sources, stream: SourceId) -> Vec<Input>;
    pipeline::coredns(cluster: &Access, strategy: Option<Strategy>, port: u16, language: Language) -> Report<String>;
    pipeline::images(cluster: &Cluster) -> Report<Vec<ImageUse>>;
    pipeline::in_charts(sources: &Sources, findings: &Diagnostics, templates: &[SourceId]) -> Diagnostics;
    pipeline::known(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Cluster>;
    pipeline::lint(sources: &Sources, files: &[SourceId]) -> Linted;
    pipeline::merge_corefile(
        cluster: &Access, sources: &Sources, given: SourceId, job: Option<Job>, port: Option<u16>,
    ) -> Report<MergedCorefile>;
    pipeline::pass_by(stream: &[u8], config: &Config) -> Option<Report<PostRendered>>;
    pipeline::plan(sources: &Sources, old: &Input, new: &Input, release: &RequestedRelease) -> Report<plan::Plan>;
    pipeline::post_render(
        sources: &Sources, stream: SourceId, config: &Config, release: &RequestedRelease,
    ) -> Report<PostRendered>;
    pipeline::post_render_config(sources: &Sources, stream: SourceId, file: Option<SourceId>) -> Report<Config>;
    pipeline::post_render_in_full(
        sources: &Sources, stream: SourceId, config: &Config, release: &RequestedRelease,
    ) -> Report<PostRendered>;
    pipeline::render(
        sources: &Sources, inputs: &[Input], release: &RequestedRelease, only: &[String],
    ) -> Report<Manifests>;
    pipeline::survey(sources: &Sources, files: &[SourceId]) -> Report<Survey>;
    pipeline::survival(
        sources: &Sources, inputs: &[Input], release: &RequestedRelease, losses: &[Loss],
    ) -> Report<Vec<Outcome>>;
    Severity::word(this: Severity) -> &'static str;
    Severity::parse(word: &str) -> Option<Severity>;
    ['a] Side::read(sources: &'a Sources, files: &[SourceId]) -> Result<Side<'a>, Diagnostics>;
    ['a] Side::has_servers(this: &Side<'a>) -> bool;
    ['a] Side::meets(this: &Side<'a>, other: &Side<'a>) -> bool;
    plan::plan(old: &Side<'_>, new: &Side<'_>) -> plan::Plan;
    reasons::all(template: &str) -> Vec<&'static Reason>;
    reasons::of(object: &Rendered) -> Vec<reasons::Found>;
    Component::words() -> impl Iterator<Item = &'static str>;
    Component::is_meant_by(this: Component, word: &str) -> bool;
    Component::role(this: Component) -> Option<Role>;
    Component::label(this: Component) -> &'static str;
    Rendered::is_meant_by(this: &Rendered, word: &str) -> bool;
    Rendered::rename_job(this: &mut Rendered) -> ();
    render::deadline(cluster: &Cluster) -> u32;
    render::render(cluster: &Cluster, words: &[String]) -> Result<Vec<Rendered>, Diagnostics>;
    render::shell_word(word: &str) -> String;
}

traits! {
    PostRendered: Clone, Debug, Default, Send, Unpin, UnwindSafe;
    Pass: Common;
    Changed, Expansion, Manifests, Survey, reasons::Found: Common, Clone;
    Linted: Common, Clone, Default;
    Config, Images: Common, Clone, Default, DeserializeOwned, Eq;
    plan::Plan: Common, Clone, Default, Eq, Serialize;
    Plan: Common, Clone, Default, PartialEq;
    Added, ImageUse, MergedCorefile, Rendered: Common, Clone, Eq;
    Left, Planned, plan::Effect: Common, Clone, Eq, Serialize;
    Extent: Common, Copy;
    Effect, Severity: Common, Copy, DeserializeOwned, Ord, Serialize;
    At: Common, Copy, Eq, Serialize;
    Component: Common, Copy, Ord;
    Reason: Common, Copy, Serialize;
    Steps: Common, Default;
    Context<'static>: Copy, Debug, Unpin;
    Checksums: Debug, Default, Unpin, UnwindSafe;
    Side<'static>: Send, Unpin, UnwindSafe;
}
