//! The additions to `diagnostic`, `i18n`, `output`.

use std::ops::Range;

use rmq::analysis::plan;
use rmq::analysis::status::Status;
use rmq::analysis::survival::{Failure, Outcome};
use rmq::clients::addresses::Address;
use rmq::clients::connectivity::{Answer, Connectivity};
use rmq::cluster::Cluster;
use rmq::cluster::model::{Model, WorkloadFinding};
use rmq::cluster::reach::Access;
use rmq::diagnostic::redact::TextKind;
use rmq::diagnostic::source::{LineIndex, Source, Sources};
use rmq::diagnostic::{Code, Diagnostic, Diagnostics, Message, MessageArg, Report, Severity, code, redact, source};
use rmq::i18n::{Language, Localized, chinese};
use rmq::output::diagram::{Diagram, SvgOptions, Width};
use rmq::output::images::CopyTool;
use rmq::output::report::{Section, Translator};
use rmq::output::text::Colour;
use rmq::output::{MessageFormat, addresses, assessment, diagram, reach, report, status};
use rmq::pipeline::PostRendered;
use rmq::{analysis, output};
use serde::Serialize;

use super::Common;

constants! {
    Severity::NAMES: &'static [&'static str];
    code::FILE_NOT_CHECKED: Code;
    code::INVALID_SNAPSHOT: Code;
    code::PASTED_TEXT: Code;
    redact::MASK: &str;
    Language::NAMES: &'static [&'static str];
    MessageFormat::NAMES: &'static [&'static str];
    Width::NAMES: &'static [&'static str];
    CopyTool::NAMES: &'static [&'static str];
}

functions! {
    Diagnostic::with_message(this: Diagnostic, message: impl Into<Message>) -> Diagnostic;
    Message::args(this: &Message) -> &[MessageArg];
    [T] Report::ok(value: T) -> Report<T>;
    [T] Report::prepend(this: Report<T>, earlier: Diagnostics) -> Report<T>;
    [T] Report::fail_on_errors(this: Report<T>) -> Report<T>;
    Severity::as_str(this: Severity) -> &'static str;
    redact::find_secrets(text: &str, kind: TextKind) -> Vec<Range<usize>>;
    redact::hide(text: &str, kind: TextKind) -> String;
    redact::hide_in_quotes(message: &str) -> String;
    redact::is_secret_name(name: &str) -> bool;
    redact::is_secret_reference_key(name: &str) -> bool;
    ['a] LineIndex::new(source: &'a Source) -> LineIndex<'a>;
    source::sorted_indexes(keys: impl Iterator<Item = [usize; 3]>) -> Vec<usize>;
    Language::as_str(this: Language) -> &'static str;
    Localized::format(this: Localized, language: Language, args: &[&str]) -> String;
    chinese::code_description(code: Code) -> Option<&'static str>;
    chinese::translate(message: &Message) -> Option<String>;
    chinese::translate_diagnostics(diagnostics: &Diagnostics) -> Diagnostics;
    chinese::translate_formatted(english: &str) -> Option<String>;
    MessageFormat::as_str(this: MessageFormat) -> &'static str;
    addresses::firewalld_in(addresses: &[Address], translator: Translator) -> String;
    addresses::table_in(addresses: &[Address], translator: Translator) -> String;
    assessment::json(assessment: &plan::Assessment) -> String;
    assessment::markdown(assessment: &plan::Assessment, language: Language) -> String;
    assessment::text(assessment: &plan::Assessment, language: Language) -> String;
    Diagram::from_config(text: &str, findings: &Diagnostics) -> Option<Diagram>;
    Diagram::from_manifests(model: &Model, access: Option<&Access>, findings: &[WorkloadFinding]) -> Diagram;
    Diagram::from_cluster(cluster: &Cluster, findings: &Diagnostics) -> Diagram;
    Diagram::with_connectivity(this: Diagram, connectivity: &Connectivity) -> Diagram;
    Diagram::with_example_nodes(this: Diagram) -> Diagram;
    Diagram::with_outcome(this: Diagram, failed: &[String], model: &Model, outcome: Option<&Outcome>) -> Diagram;
    Diagram::with_assessment(
        this: Diagram, failed: &[String], assessment: Option<&analysis::survival::Assessment>,
    ) -> Diagram;
    Diagram::node_zones(this: &Diagram) -> Vec<(String, String)>;
    Width::as_str(this: Width) -> &'static str;
    diagram::svg(diagram: &Diagram, options: SvgOptions) -> String;
    CopyTool::as_str(this: CopyTool) -> &'static str;
    reach::answer_json(answer: &Answer) -> String;
    reach::answer_text(answer: &Answer, language: Language) -> String;
    Translator::new(language: Language) -> Translator;
    report::outline(sources: &Sources, output: &PostRendered, translator: Translator) -> Vec<Section>;
    status::coverage(status: &Status, translator: Translator) -> String;
    status::json(status: &Status) -> String;
    status::overview(status: &Status, translator: Translator) -> String;
    status::text(status: &Status, language: Language, colour: Colour) -> String;
    output::survival::report(assessments: &[(&Failure, &analysis::survival::Assessment)], language: Language) -> String;
    output::survival::report_json(assessment: &analysis::survival::Assessment) -> String;
}

traits! {
    Section: Common, Clone, Default, Serialize;
}
