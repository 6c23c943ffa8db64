//! Formats diagnostics as a SARIF 2.1.0 document, for code scanning services.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::json::document;
use super::positions::Positions;
use super::{escape, message_and_help};
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics, Severity};

const SCHEMA_URL: &str = "https://json.schemastore.org/sarif-2.1.0.json";

/// Returns the SARIF document.
///
/// `describe_code` maps a diagnostic code to its summary and its Markdown help page. GitHub requires both.
pub(crate) fn sarif_document(
    sources: &Sources,
    diagnostics: &Diagnostics,
    describe_code: impl Fn(&str) -> [String; 2],
) -> String {
    let rules: BTreeMap<String, &str> =
        diagnostics.iter().map(|diagnostic| (diagnostic.code.to_string(), diagnostic.code.name)).collect();
    let rules: Vec<Value> = rules.iter().map(|(id, name)| sarif_rule(id, name, describe_code(id))).collect();
    let positions = Positions::new(sources, diagnostics);
    let results: Vec<Value> = diagnostics.iter().map(|diagnostic| sarif_result(&positions, diagnostic)).collect();
    let driver = json!({"name": "rmq", "version": env!("CARGO_PKG_VERSION"), "rules": rules});
    let run = json!({"tool": {"driver": driver}, "columnKind": "unicodeCodePoints", "results": results});
    document(&json!({"$schema": SCHEMA_URL, "version": "2.1.0", "runs": [run]}))
}

fn sarif_rule(id: &str, name: &str, [summary, page]: [String; 2]) -> Value {
    let (summary, help) = (json!({"text": summary}), json!({"text": page, "markdown": page}));
    json!({"id": id, "name": name, "shortDescription": summary, "fullDescription": summary, "help": help})
}

fn sarif_result(positions: &Positions<'_>, diagnostic: &Diagnostic) -> Value {
    let level = match diagnostic.severity {
        Severity::Info => "note",
        Severity::Warning => "warning",
        Severity::Error => "error",
    };
    let text = escape::sarif_message(&message_and_help(diagnostic));
    let location = positions.get(diagnostic.location).map(|(name, start)| {
        let region = json!({"startLine": start.line, "startColumn": start.column});
        json!({"physicalLocation": {"artifactLocation": {"uri": escape::uri(name)}, "region": region}})
    });
    let locations: Vec<Value> = location.into_iter().collect();
    json!({"ruleId": diagnostic.code.to_string(), "level": level, "message": {"text": text}, "locations": locations})
}
