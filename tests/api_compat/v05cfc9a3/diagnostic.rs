//! The released API of `diagnostic`, `digest`, `secret`, `source`.

use std::borrow::Cow;
use std::fmt::Display;
use std::hash::Hash;
use std::ops::{Deref, Range};

use rmq::diagnostic::sentence::Put;
use rmq::diagnostic::{Code, Diagnostic, Diagnostics, Edit, Gap, Label, Report, Sentence, Severity, chinese, code};
use rmq::secret::Text;
use rmq::source::{Lines, Location, Position, Source, SourceId, Sources, Span};
use rmq::{diagnostic, digest, secret, source};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::Common;

structs! {
    Code { number: u16, name: &'static str }
    Diagnostic {
        code: Code, severity: Severity, message: String, location: Option<Location>, path: Option<String>,
        labels: Vec<Label>, notes: Vec<String>, help: Option<String>, secret: bool, said: Vec<Sentence>,
    }
    Edit<'static> { field: &'static str, value: Value }
    Label { location: Location, text: String }
    Report<String> { value: Option<String>, diagnostics: Diagnostics }
    Put<String> { 0: String }
    Location { source: SourceId, span: Span }
    Position { line: usize, column: usize }
    Source { name: String, text: String }
    Span { start: u32, end: u32 }
}

enums! {
    Gap { Text { 0: String }, Sentence { 0: Sentence } }
    Severity { Info, Warning, Error }
    Text { Value, Lines }
}

constants! {
    Severity::ALL: &'static [Severity];
    Severity::WORDS: &'static [&'static str];
    code::BROKEN_MARKERS: Code;
    code::CONFIG_TOO_LARGE: Code;
    code::CONTRADICTION: Code;
    code::COREFILE_BEHAVIOUR: Code;
    code::COREFILE_SYNTAX: Code;
    code::COREFILE_UNSEEN: Code;
    code::DUPLICATE_KEY: Code;
    code::EMPTY_STREAM: Code;
    code::FOREIGN_DOMAIN: Code;
    code::HOSTS_UNFIT: Code;
    code::IGNORED_KEY: Code;
    code::IGNORE_WITHOUT_EFFECT: Code;
    code::INPUT_CODES: &[(Code, &str)];
    code::INPUT_TOO_LARGE: Code;
    code::INVALID_NAME: Code;
    code::INVALID_SET: Code;
    code::INVALID_VALUE: Code;
    code::INVALID_YAML: Code;
    code::MANIFEST_CODES: &[(Code, &str)];
    code::NAME_TAKEN: Code;
    code::NODE_FOR_EACH_MEMBER: Code;
    code::NODE_LOCAL_BYPASS: Code;
    code::NODE_WITHOUT_ADDRESS: Code;
    code::NOTHING_IN_COMMON: Code;
    code::NOTHING_SELECTED: Code;
    code::NOTHING_TO_LINT: Code;
    code::NOTHING_TO_RESOLVE: Code;
    code::NOT_A_MAPPING: Code;
    code::NOT_EDITABLE: Code;
    code::NOT_IMPORTED: Code;
    code::NOT_READ_BACK: Code;
    code::NOT_THERE: Code;
    code::NOT_UTF8: Code;
    code::NO_COREFILE: Code;
    code::OTHER_FORMAT: Code;
    code::OUTCOME_UNKNOWN: Code;
    code::OUT_OF_RANGE: Code;
    code::OUT_OF_REACH: Code;
    code::PATCHED_FACT: Code;
    code::PATCH_NOT_APPLICABLE: Code;
    code::PATCH_WITHOUT_TARGET: Code;
    code::RESTARTED_AT_ONCE: Code;
    code::SERVER_BLOCK_UNCLEAR: Code;
    code::SERVICES_SHADOWED: Code;
    code::SEVERAL_DOCUMENTS: Code;
    code::SINGLE_LABEL: Code;
    code::STALE_FILE: Code;
    code::STRATEGY_NOT_SUPPORTED: Code;
    code::STRATEGY_UNFIT: Code;
    code::TEMPLATE_FAILURE: Code;
    code::TOO_MANY_FINDINGS: Code;
    code::UNCHECKED_OBJECT: Code;
    code::UNKNOWN_FIELD: Code;
    code::UNKNOWN_KEY: Code;
    code::UNKNOWN_VERSION: Code;
    code::UNREADABLE_FILE: Code;
    code::VERSION_BETWEEN_TABLES: Code;
    code::WRONG_FIELD_TYPE: Code;
    code::WRONG_KIND: Code;
    code::WRONG_TYPE: Code;
    secret::MASK: &str;
}

functions! {
    Diagnostic::edit(this: &Diagnostic) -> Option<Edit<'_>>;
    Diagnostic::new(severity: Severity, code: Code, message: impl Into<Sentence>) -> Diagnostic;
    Diagnostic::error(code: Code, message: impl Into<Sentence>) -> Diagnostic;
    Diagnostic::warning(code: Code, message: impl Into<Sentence>) -> Diagnostic;
    Diagnostic::info(code: Code, message: impl Into<Sentence>) -> Diagnostic;
    Diagnostic::at(this: Diagnostic, location: impl Into<Option<Location>>) -> Diagnostic;
    Diagnostic::path(this: Diagnostic, path: impl Into<String>) -> Diagnostic;
    Diagnostic::label(this: Diagnostic, location: impl Into<Option<Location>>, text: impl Into<Sentence>) -> Diagnostic;
    Diagnostic::note(this: Diagnostic, note: impl Into<Sentence>) -> Diagnostic;
    Diagnostic::help(this: Diagnostic, help: impl Into<Sentence>) -> Diagnostic;
    Diagnostic::say_instead(this: Diagnostic, message: impl Into<Sentence>) -> Diagnostic;
    Diagnostic::secret(this: Diagnostic) -> Diagnostic;
    Diagnostics::new() -> Diagnostics;
    Diagnostics::push(this: &mut Diagnostics, diagnostic: Diagnostic) -> ();
    Diagnostics::extend(this: &mut Diagnostics, other: Diagnostics) -> ();
    Diagnostics::has_errors(this: &Diagnostics) -> bool;
    Diagnostics::is_empty(this: &Diagnostics) -> bool;
    Diagnostics::retain(this: &mut Diagnostics, is_kept: impl Fn(&Diagnostic) -> bool) -> ();
    Diagnostics::iter(this: &Diagnostics) -> impl Iterator<Item = &Diagnostic>;
    Diagnostics::sort(this: &mut Diagnostics) -> ();
    [T] Report::done(value: T) -> Report<T>;
    [T] Report::failed(found: impl Into<Diagnostics>) -> Report<T>;
    [T, U] Report::map(this: Report<T>, change: impl FnOnce(T) -> U) -> Report<U>;
    [T, U] Report::and_then(this: Report<T>, next: impl FnOnce(T) -> Report<U>) -> Report<U>;
    [T, U] Report::try_map(this: Report<T>, next: impl FnOnce(T) -> Result<U, Diagnostics>) -> Report<U>;
    [T] Report::after(this: Report<T>, before: Diagnostics) -> Report<T>;
    [T] Report::sound(this: Report<T>) -> Report<T>;
    [T] Report::take(this: Report<T>, found: &mut Diagnostics) -> Option<T>;
    Sentence::new(template: &'static str, gaps: Vec<Gap>) -> Sentence;
    Sentence::template(this: &Sentence) -> &str;
    Sentence::as_str(this: &Sentence) -> &str;
    Sentence::gaps(this: &Sentence) -> &[Gap];
    Severity::word(this: Severity) -> &'static str;
    Severity::parse(word: &str) -> Option<Severity>;
    ['a] diagnostic::nearest(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str>;
    chinese::findings(found: &Diagnostics) -> Diagnostics;
    chinese::meaning(code: Code) -> Option<&'static str>;
    chinese::said_in_chinese(sentence: &Sentence) -> Option<String>;
    chinese::sentence(english: &str) -> Option<String>;
    digest::hex(bytes: &[u8]) -> String;
    secret::hide(text: &str, kind: Text) -> String;
    secret::hide_in_quotes(message: &str) -> String;
    secret::is_group(name: &str) -> bool;
    secret::is_name(name: &str) -> bool;
    secret::places(text: &str, kind: Text) -> Vec<Range<usize>>;
    ['a] Lines::of(source: &'a Source) -> Lines<'a>;
    ['a] Lines::position(this: &Lines<'a>, offset: u32) -> Position;
    Source::position(this: &Source, offset: u32) -> Position;
    Sources::new() -> Sources;
    Sources::add(this: &mut Sources, name: impl Into<String>, text: impl Into<String>) -> SourceId;
    Sources::text(this: &Sources, id: SourceId) -> &str;
    Sources::get(this: &Sources, id: SourceId) -> Option<&Source>;
    Sources::ids(this: &Sources) -> impl Iterator<Item = SourceId>;
    Sources::iter(this: &Sources) -> impl Iterator<Item = &Source>;
    Sources::slice(this: &Sources, location: Location) -> Option<&str>;
    Span::new(start: usize, end: usize) -> Span;
    Span::range(this: Span) -> Range<usize>;
    source::in_order(places: impl Iterator<Item = [usize; 3]>) -> Vec<usize>;
}

traits! {
    Diagnostics: From<Diagnostic>;
    Diagnostics: FromIterator<Diagnostic>;
    Report<String>: From<Result<String, Diagnostics>>;
    Sentence: Deref<Target = str>;
    Sentence: AsRef<str>;
    Sentence: PartialEq<&'static str>;
    Sentence: From<String>;
    Sentence: From<&'static str>;
    Sentence: From<&'static String>;
    Sentence: From<Cow<'static, str>>;
    Sentence: From<Box<str>>;
    Sentence: From<char>;
    String: From<Sentence>;
    Sentence: From<&'static Sentence>;
    Lines<'static>, Source: Common, Clone;
    Report<String>, Sources: Common, Clone, Default;
    Sentence: Common, Clone, Default, Display, Hash, Ord, Serialize;
    Diagnostics: Common, Clone, Default, Eq;
    Diagnostic, Label: Common, Clone, Eq;
    Gap: Common, Clone, Hash, Ord;
    Edit<'static>: Common, Clone, PartialEq, Serialize;
    Severity: Common, Copy, DeserializeOwned, Ord, Serialize;
    Code: Common, Copy, Display, Eq;
    Text: Common, Copy, Eq;
    Location, Position, SourceId, Span: Common, Copy, Ord;
}
