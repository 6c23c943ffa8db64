//! Formats diagnostics for humans: the message, a source excerpt, notes and help.

use std::ops::Range;

use annotate_snippets::{Annotation, AnnotationKind, Element, Group, Level, Origin, Renderer, Snippet};

use super::free_text::ExcerptMasker;
use super::{excerpt, one_line};
use crate::diagnostic::redact;
use crate::diagnostic::source::{Location, Source, SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Severity};
use crate::i18n::{Language, Localized};

const TERMINAL_WIDTH: usize = 120;

/// Whether the output is coloured.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Colour {
    /// Plain text.
    Off,
    /// Text with ANSI escape sequences.
    On,
}

/// The sources and settings that are needed to print diagnostics.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Context<'a> {
    /// The sources that the diagnostics point into.
    pub(crate) sources: &'a Sources,
    /// The locations to mask in source excerpts, as returned by `values::secret_locations`.
    pub(crate) secrets: &'a [Location],
    /// The language of the text that the formatter adds.
    pub(crate) language: Language,
}

const FIELD_PATH_NOTE: Localized = Localized("the field is `{}`", "字段为 `{}`");

/// Returns the diagnostics in order, each followed by an empty line.
pub(crate) fn blocks(context: Context<'_>, diagnostics: &Diagnostics, colour: Colour) -> String {
    let mut secrets = context.secrets.to_vec();
    secrets.extend(detect_secrets(context.sources, diagnostics));
    let context = Context { secrets: &secrets, ..context };
    diagnostics.iter().map(|diagnostic| render_diagnostic(context, diagnostic, colour)).collect()
}

/// Finds secrets in the sources that excerpts will show. The search is textual, because a source may not parse.
fn detect_secrets(sources: &Sources, diagnostics: &Diagnostics) -> Vec<Location> {
    let mut excerpted: Vec<SourceId> = Vec::new();
    for diagnostic in diagnostics.iter().filter(|diagnostic| !diagnostic.secret) {
        let locations = diagnostic.location.into_iter().chain(diagnostic.labels.iter().map(|label| label.location));
        for source in locations.map(|location| location.source) {
            if !excerpted.contains(&source) {
                excerpted.push(source);
            }
        }
    }
    let secrets = |source: SourceId| {
        let text = sources.text(source);
        let location = move |secret: Range<usize>| Location { source, span: Span::new(secret.start, secret.end) };
        redact::find_secrets(text, redact::TextKind::Lines).into_iter().map(location)
    };
    excerpted.into_iter().flat_map(secrets).collect()
}

fn render_diagnostic(context: Context<'_>, diagnostic: &Diagnostic, colour: Colour) -> String {
    let renderer = match colour {
        Colour::Off => Renderer::plain(),
        Colour::On => Renderer::styled(),
    };
    renderer.term_width(TERMINAL_WIDTH).render(&[diagnostic_group(context, diagnostic)]) + "\n\n"
}

fn diagnostic_group<'a>(context: Context<'a>, diagnostic: &'a Diagnostic) -> Group<'a> {
    let title = level(diagnostic.severity).primary_title(one_line(&diagnostic.message)).id(diagnostic.code.to_string());
    let field = diagnostic.path.iter().filter(|path| !mentions_field(&diagnostic.message, path));
    Group::with_title(title)
        .elements(location_elements(context, diagnostic))
        .elements(
            field.map(|path| Level::NOTE.message(FIELD_PATH_NOTE.format(context.language, &[one_line(path).as_ref()]))),
        )
        .elements(diagnostic.notes.iter().map(|note| Level::NOTE.message(one_line(note))))
        .elements(diagnostic.help.iter().map(|help| Level::HELP.message(one_line(help))))
}

/// Returns true if the message contains the field path, or its last segment in backticks.
fn mentions_field(message: &str, path: &str) -> bool {
    let last = path.rsplit('.').next().unwrap_or_default();
    message.contains(path) || message.contains(&format!("`{last}`"))
}

fn level(severity: Severity) -> Level<'static> {
    match severity {
        Severity::Error => Level::ERROR,
        Severity::Warning => Level::WARNING,
        Severity::Info => Level::INFO,
    }
}

/// Returns one excerpt for the primary location and nearby labels, and one for each distant label.
fn location_elements<'a>(context: Context<'a>, diagnostic: &'a Diagnostic) -> Vec<Element<'a>> {
    let primary = diagnostic.location.map(|location| (location, None));
    let labels = diagnostic.labels.iter().map(|label| (label.location, Some(label.text.as_str())));
    let mut excerpts: Vec<Vec<LabelledLocation<'a>>> = Vec::new();
    for (location, text) in primary.into_iter().chain(labels) {
        let nearby_excerpt = excerpts.first_mut().filter(|excerpt| {
            let (first_location, _) = excerpt[0];
            is_near(context.sources, first_location, location)
        });
        match nearby_excerpt {
            Some(excerpt) => excerpt.push((location, text)),
            None => excerpts.push(vec![(location, text)]),
        }
    }
    excerpts.iter().flat_map(|locations| excerpt_elements(context, locations, diagnostic)).collect()
}

/// A location with its label text. The primary location has no text.
type LabelledLocation<'a> = (Location, Option<&'a str>);

/// Returns true if both locations are in the same source, and close enough to share an excerpt.
fn is_near(sources: &Sources, main: Location, other: Location) -> bool {
    main.source == other.source
        && sources.get(main.source).is_some_and(|source| excerpt::fit_in_one_excerpt(source, main.span, other.span))
}

/// Renders locations in one source as an excerpt.
/// If the diagnostic is secret or the lines cannot be shown, renders only the file name, line and column.
fn excerpt_elements<'a>(
    context: Context<'a>,
    locations: &[LabelledLocation<'a>],
    diagnostic: &Diagnostic,
) -> Vec<Element<'a>> {
    let Some((first_location, _)) = locations.first() else { return Vec::new() };
    let Some(source) = context.sources.get(first_location.source) else { return Vec::new() };
    let secrets = context.secrets.iter().filter(|secret| secret.source == first_location.source);
    let secret_spans: Vec<Span> = secrets.map(|secret| secret.span).collect();
    let spans: Vec<Span> = locations.iter().map(|(location, _)| location.span).collect();
    let masker = ExcerptMasker::new(diagnostic);
    match excerpt::extract(source, &spans, &secret_spans, &|before, line| masker.ranges_to_mask(before, line)) {
        Some(excerpt) if !diagnostic.secret => {
            let annotations = locations.iter().zip(excerpt.ranges).map(|((_, text), range)| annotation(*text, range));
            let snippet = Snippet::source(excerpt.text).line_start(excerpt.first_line).annotations(annotations);
            vec![snippet.path(one_line(&source.name)).into()]
        }
        _ => locations.iter().flat_map(|labelled| position_elements(source, labelled)).collect(),
    }
}

fn annotation(text: Option<&str>, range: Range<usize>) -> Annotation<'_> {
    match text {
        Some(text) => AnnotationKind::Context.span(range).label(one_line(text)),
        None => AnnotationKind::Primary.span(range),
    }
}

/// Renders a location as its file name, line and column, without source text. Its label becomes a note.
fn position_elements<'a>(source: &'a Source, (location, text): &LabelledLocation<'a>) -> Vec<Element<'a>> {
    let position = source.position(location.span.start);
    let origin = Origin::path(one_line(&source.name)).line(position.line).char_column(position.column);
    let text = text.map(|text| Level::NOTE.message(one_line(text)).into());
    std::iter::once(origin.into()).chain(text).collect()
}

#[cfg(test)]
mod tests {
    use insta::assert_snapshot;

    use super::*;
    use crate::diagnostic::code;

    /// Adds `text` as the source `name`, and returns the location of the last `needle` in it.
    fn add_and_locate(sources: &mut Sources, name: &str, text: &str, needle: &str) -> Location {
        let start = text.rfind(needle).unwrap();
        Location { source: sources.add(name, text), span: Span::new(start, start + needle.len()) }
    }

    /// Formats one diagnostic in English, without colours.
    fn plain(sources: &Sources, diagnostic: Diagnostic) -> String {
        blocks(Context { sources, secrets: &[], language: Language::English }, &diagnostic.into(), Colour::Off)
    }

    #[test]
    fn a_diagnostic_shows_its_line_and_help() {
        let mut sources = Sources::new();
        let location = add_and_locate(&mut sources, "values.yaml", "mode: dledger\n\nbrokr:\n  port: 1\n", "brokr");
        let diagnostic = Diagnostic::error(code::UNKNOWN_KEY, "unknown key `brokr`").at(location);
        assert_snapshot!(plain(
            &sources,
            diagnostic.path("brokr").note("keys are case-sensitive").help("did you mean `broker`?")
        ));
    }

    #[test]
    fn distant_labels_get_their_own_excerpt() {
        let mut sources = Sources::new();
        let text = format!("a: 1\nb: 2\n{}a: 3\n", "# x\n".repeat(40));
        let source = sources.add("values.yaml", text.clone());
        let other = add_and_locate(&mut sources, "--set[0]", "a=4", "a");
        let here = |start: usize| Location { source, span: Span::new(start, start + 1) };
        let diagnostic = Diagnostic::error(code::DUPLICATE_KEY, "the key `a` stands twice")
            .at(here(5))
            .label(here(0), "near")
            .label(here(text.len() - 5), "far")
            .label(other, "elsewhere");
        assert_snapshot!(plain(&sources, diagnostic));
    }

    #[test]
    fn a_diagnostic_without_location_shows_message_and_help() {
        let diagnostic = Diagnostic::error(code::UNREADABLE_FILE, "cannot read `x`").help("check the path");
        assert_snapshot!(plain(&Sources::new(), diagnostic));
    }

    #[test]
    fn secrets_are_not_shown() {
        // A diagnostic that is marked as secret has no excerpt. Otherwise the value of `accessKey` is masked.
        let mut sources = Sources::new();
        let location = add_and_locate(&mut sources, "values.yaml", "acl:\n  accessKey: hunter2 \n", "hunter2");
        let flagged = add_and_locate(&mut sources, "b.yaml", "x: hunter2\n", "hunter2");
        let diagnostic = Diagnostic::error(code::WRONG_TYPE, "expected a list").at(location).label(flagged, "and here");
        assert_snapshot!(plain(&sources, diagnostic.clone().at(flagged).label(location, "there").secret()));
        let unmarked = Diagnostic::error(code::WRONG_TYPE, "expected a list").at(location);
        assert_snapshot!(plain(&sources, unmarked));
    }

    #[test]
    fn a_long_line_and_control_characters_stay_harmless() {
        let mut sources = Sources::new();
        let text = format!("{}bad\u{1b}[31m{}", "a".repeat(4000), "b".repeat(4000));
        let location = add_and_locate(&mut sources, "v\u{1b}.yaml", &text, "bad");
        let output =
            plain(&sources, Diagnostic::error(code::INVALID_YAML, "no \u{1b}[31m").at(location).help("a\u{7}b"));
        assert!(!output.contains(['\u{1b}', '\u{7}']), "{output:?}");
        assert_snapshot!(output);
    }
}
