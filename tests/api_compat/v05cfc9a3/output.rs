//! The released API of `cli`, `machine`, `output`.

use std::ffi::OsString;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::Path;
use std::process::ExitCode;

use rmq::cli::{Caller, Sealed};
use rmq::clients::addresses::Address;
use rmq::cluster::reach::Reach;
use rmq::cluster::survival::{Loss, Outcome};
use rmq::diagnostic::{Diagnostics, Edit, Report, Sentence};
use rmq::machine::closed::Stream;
use rmq::machine::{closed, place};
use rmq::output::files::ManifestFile;
use rmq::output::images::CopyTool;
use rmq::output::json::{FilePlace, Finding, Note};
use rmq::output::report::{Tongue, Translate};
use rmq::output::text::{Colour, Context};
use rmq::output::{MessageFormat, concise, diff, files, images, json, manifest, report, results, text};
use rmq::pipeline::{ImageUse, PostRendered};
use rmq::plan::Plan;
use rmq::render::Rendered;
use rmq::settings::Language;
use rmq::source::{Location, SourceId, Sources};
use rmq::{cli, output};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

structs! {
    Caller { program: String, helm_namespace: Option<String> }
    Sealed { reason: &'static str, read: &'static str, write: &'static str, note: &'static str }
    ManifestFile { name: String, text: String }
    FilePlace<'static> { file: &'static str, line: usize, column: usize, offset: u32, end: u32 }
    Note<'static> { place: FilePlace<'static>, text: &'static str }
    Tongue { text: Translate, sentence: fn(&Sentence) -> Option<String> }
    Context<'static> { sources: &'static Sources, secrets: &'static [Location], language: Language }
}

open_structs! {
    Finding<'static> {
        code: String, name: &'static str, severity: &'static str, message: &'static str,
        place: Option<FilePlace<'static>>, path: Option<&'static str>, labels: Vec<Note<'static>>,
        notes: &'static [String], help: Option<&'static str>, edit: Option<Edit<'static>>,
    }
}

enums! {
    Stream { Stdin, Stdout }
    MessageFormat { Text, Concise, Json, Sarif, Github }
    CopyTool { Skopeo, Nerdctl, Ctr }
    Colour { Off, On }
}

aliases! {
    Translate = fn(&str) -> Option<String>;
}

constants! {
    place::ENDING: &str;
    MessageFormat::ALL: &'static [MessageFormat];
    MessageFormat::WORDS: &'static [&'static str];
    CopyTool::ALL: &'static [CopyTool];
    CopyTool::WORDS: &'static [&'static str];
}

functions! {
    Caller::helm(plugin: &str) -> Caller;
    cli::main() -> ExitCode;
    cli::run(words: &[OsString], caller: Caller) -> u8;
    cli::seal(sealed: Sealed) -> ();
    closed::is_closed(stream: Stream) -> bool;
    place::folder_of(file: &Path) -> &Path;
    place::is_part(name: &str) -> bool;
    place::replace(part: &Path, file: &Path) -> std::io::Result<()>;
    MessageFormat::word(this: MessageFormat) -> &'static str;
    MessageFormat::parse(word: &str) -> Option<MessageFormat>;
    output::addresses::csv(addresses: &[Address]) -> String;
    output::addresses::firewalld(addresses: &[Address], translate: Translate) -> String;
    output::addresses::json(addresses: &[Address]) -> String;
    output::addresses::table(addresses: &[Address], translate: Translate) -> String;
    concise::lines(sources: &Sources, diagnostics: &Diagnostics) -> String;
    diff::unified(name: &str, before: &str, after: &str) -> String;
    files::files(objects: &[Rendered]) -> Vec<ManifestFile>;
    CopyTool::word(this: CopyTool) -> &'static str;
    CopyTool::parse(word: &str) -> Option<CopyTool>;
    images::pin_hint(images: &[ImageUse]) -> Option<String>;
    images::script(images: &[ImageUse], tool: CopyTool, registry: Option<&str>) -> String;
    images::table(images: &[ImageUse], translate: Translate) -> String;
    json::document(data: &impl Serialize) -> String;
    ['a] json::findings(sources: &'a Sources, diagnostics: &'a Diagnostics) -> Vec<Finding<'a>>;
    json::lines(sources: &Sources, diagnostics: &Diagnostics) -> String;
    manifest::document(object: &Rendered) -> String;
    manifest::json(objects: &[Rendered]) -> Result<String, Diagnostics>;
    manifest::names(objects: &[Rendered]) -> String;
    manifest::pieces(objects: &[Rendered]) -> impl Iterator<Item = &str>;
    manifest::yaml(objects: &[Rendered]) -> String;
    output::plan::json(plan: &Plan) -> String;
    output::plan::markdown(plan: &Plan, language: Language) -> String;
    output::plan::text(plan: &Plan, language: Language) -> String;
    output::reach::json(reach: &Reach) -> String;
    output::reach::text(reach: &Reach, language: Language) -> String;
    report::json(sources: &Sources, done: &Report<PostRendered>) -> String;
    report::text(sources: &Sources, done: &Report<PostRendered>, translate: Translate) -> String;
    report::text_in(sources: &Sources, done: &Report<PostRendered>, tongue: Tongue) -> String;
    results::resource_list(sources: &Sources, stream: SourceId, done: &Report<PostRendered>) -> Option<String>;
    output::survival::json(outcome: &Outcome) -> String;
    output::survival::text(loss: &Loss, outcome: &Outcome, language: Language) -> String;
    text::blocks(context: Context<'_>, diagnostics: &Diagnostics, colour: Colour) -> String;
}

traits! {
    Caller: Common, Clone, Default;
    Sealed, Tongue, Context<'static>: Common, Copy;
    MessageFormat, CopyTool: Common, Copy, DeserializeOwned, Ord, Serialize;
    Colour: Common, Copy, Eq;
    ManifestFile: Common, Eq;
    FilePlace<'static>, Finding<'static>, Note<'static>: Common, Serialize;
    Stream: Copy, RefUnwindSafe, Send, Sync, Unpin, UnwindSafe;
}
