//! The additions to `cli`, `pipeline`, `post_render`, `render`, `sys`.

use std::io;
use std::path::Path;

use rmq::analysis::status::Status;
use rmq::analysis::survival::{Failure, Setup};
use rmq::analysis::{plan, survival};
use rmq::cli::NoFileAccess;
use rmq::clients::connectivity::Connectivity;
use rmq::cluster::{Cluster, RequestedRelease};
use rmq::diagnostic::source::{SourceId, Sources};
use rmq::diagnostic::{Code, Diagnostics, Message, Report};
use rmq::i18n::Language;
use rmq::k8s::documents::Object;
use rmq::pipeline::import::Imported;
use rmq::pipeline::{PostRendered, import};
use rmq::post_render::{Config, Context, Effect, ObjectPlan, Pass, Steps, config};
use rmq::render::install_notes::{ApplyCommands, InstallMethod, Phase};
use rmq::render::rationale::{Annotation, Reason};
use rmq::render::{Component, Rendered, install_notes, rationale};
use rmq::sys::closed::Stream;
use rmq::sys::{atomic_write, closed};
use rmq::values::Input;
use rmq::values::schema::Fields;
use rmq::yaml::Node;
use rmq::{cli, pipeline, post_render, render};

constants! {
    post_render::ALL: &[&Pass];
    Effect::NAMES: &'static [&'static str];
    post_render::PLACEMENT: &str;
    config::API_VERSION: &str;
    config::FIELDS: Fields;
    config::KIND: &str;
    render::SOURCE_PREFIX: &str;
    render::TEMPLATE_SOURCE_PREFIX: &str;
    Phase::NAMES: &'static [&'static str];
    atomic_write::TEMP_SUFFIX: &str;
}

functions! {
    cli::declare_no_file_access(messages: NoFileAccess) -> ();
    pipeline::add_chart_origins(sources: &Sources, findings: &Diagnostics, templates: &[SourceId]) -> Diagnostics;
    pipeline::assess(
        sources: &Sources, old: &Input, new: &Input, release: &RequestedRelease,
    ) -> Report<plan::Assessment>;
    pipeline::assessments(
        sources: &Sources, inputs: &[Input], release: &RequestedRelease, failures: &[Failure],
    ) -> Report<Vec<survival::Assessment>>;
    pipeline::cluster_without_notes(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Cluster>;
    pipeline::connectivity(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Connectivity>;
    import::import(sources: &Sources, files: &[SourceId], release: &str) -> Report<Imported>;
    pipeline::setup(sources: &Sources, inputs: &[Input], release: &RequestedRelease) -> Report<Setup>;
    pipeline::status(sources: &Sources, snapshot: SourceId, ignored: &[Code]) -> Report<Status>;
    pipeline::try_pass_through(input: &[u8], config: &Config) -> Option<Report<PostRendered>>;
    Effect::as_str(this: Effect) -> &'static str;
    Steps::skip(this: &mut Steps, reason: impl Into<Message>) -> ();
    config::load(sources: &Sources, source: SourceId) -> Report<Config>;
    config::read(object: &Node, sources: &Sources) -> Report<Config>;
    post_render::enabled(config: &Config) -> Vec<&'static Pass>;
    post_render::may_change(passes: &[&'static Pass], document: &str) -> bool;
    post_render::plan(passes: &[&'static Pass], context: &Context<'_>, object: &Object<'_>) -> ObjectPlan;
    Component::names() -> impl Iterator<Item = &'static str>;
    Component::matches(this: Component, selector: &str) -> bool;
    Rendered::matches(this: &Rendered, selector: &str) -> bool;
    Phase::as_str(this: Phase) -> &'static str;
    install_notes::install_methods(cluster: &Cluster) -> Vec<InstallMethod>;
    install_notes::next_steps(cluster: &Cluster, invocation: &ApplyCommands, language: Language) -> String;
    rationale::all(template: &str) -> Vec<&'static Reason>;
    rationale::annotate(object: &Rendered) -> Vec<Annotation>;
    render::shell_quote(arg: &str) -> String;
    atomic_write::is_temp_file(name: &str) -> bool;
    atomic_write::parent_dir(file: &Path) -> &Path;
    atomic_write::replace(temp_file: &Path, file: &Path) -> io::Result<()>;
    closed::is_closed(stream: Stream) -> bool;
}
