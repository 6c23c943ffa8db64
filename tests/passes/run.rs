//! Runs `post-render` passes on a YAML stream through the same library API as the CLI.

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::Sources;
use rmq::diagnostic::{Message, Report};
use rmq::i18n::chinese::translate;
use rmq::k8s::schema;
use rmq::output::report::{self, Translator};
use rmq::pipeline;
use rmq::post_render::Config;
use rmq::yaml::{self, Duplicates, edit};
use support::chinese::{is_chinese, is_translated};

/// The output of `post-render`.
pub(crate) struct Output {
    pub(crate) text: String,
    pub(crate) report: String,
}

/// Runs every hardening pass.
pub(crate) fn harden(stream: &str) -> Output {
    run(stream, &Config { harden: true, ..Config::default() })
}

/// Runs one pass.
pub(crate) fn run_pass(name: &str, stream: &str) -> Output {
    run(stream, &Config { passes: vec![name.to_owned()], ..Config::default() })
}

/// Runs the passes of a configuration. Asserts that they succeed, and that the report has a Chinese translation.
pub(crate) fn run(stream: &str, config: &Config) -> Output {
    let mut sources = Sources::new();
    let source = sources.add("in.yaml", stream);
    let release = RequestedRelease { namespace: Some("prod".to_owned()), ..RequestedRelease::default() };
    let result = pipeline::post_render(&sources, source, config, &release);
    // These two translation hooks only assert that a Chinese translation exists. The report stays in English.
    let check_text = |english: &str| {
        assert!(is_translated(english), "add it to cli.po: {english}");
        None
    };
    let check_message = |sentence: &Message| {
        assert!(translate(sentence).is_some_and(|text| is_chinese(&text)), "add it to cli.po: {sentence}");
        Some(sentence.to_string())
    };
    let report = report::text(&sources, &result, Translator { text: check_text, sentence: check_message });
    let Report { value: Some(rendered), .. } = result else { panic!("{report}") };
    let text: String = rendered.texts(stream).collect();
    // `edits` omits the objects generated from a `RocketMQCluster`, so compare only if none was expanded.
    if rendered.expanded.is_empty() {
        assert_eq!(edit::apply(stream, &rendered.edits), text, "the edits must produce the output");
    }
    Output { text, report }
}

/// Asserts that every object of a stream matches its Kubernetes schema.
pub(crate) fn assert_matches_schema(name: &str, stream: &str) {
    let source = Sources::new().add("out.yaml", stream);
    for chunk in yaml::split(stream).unwrap() {
        let node = yaml::parse(source, stream, chunk.content, Duplicates::LastWins).unwrap();
        let errors = schema::check(&node);
        assert!(errors.is_empty(), "{name}: {errors:#?}\n{}", stream.get(chunk.content.range()).unwrap());
    }
}

/// Returns the text with every line indented by this many spaces.
pub(crate) fn indent(text: &str, spaces: usize) -> String {
    let lines: Vec<String> = text.lines().map(|line| " ".repeat(spaces) + line).collect();
    lines.join("\n") + "\n"
}

/// A test case: an input stream, and the expected effect of the pass.
pub(crate) struct Case {
    pub(crate) name: &'static str,
    pub(crate) stream: String,
    pub(crate) expected: Expected,
}

/// The expected effect of a pass on a stream.
pub(crate) enum Expected {
    /// Exactly these lines are added and removed, ignoring indentation.
    Changed { added: Vec<&'static str>, removed: Vec<&'static str> },
    /// Nothing changes, and the report lists nothing as skipped.
    Unchanged,
    /// Nothing changes, and the report contains this reason.
    Skipped(&'static str),
}

/// Runs one pass on each case, checks the effect, and checks that a second run changes nothing.
pub(crate) fn check_pass(pass_name: &str, cases: Vec<Case>) {
    for Case { name, stream, expected } in cases {
        let output = run_pass(pass_name, &stream);
        let lines = |text: &str| text.lines().map(|line| line.trim_start().to_owned()).collect::<Vec<_>>();
        match expected {
            Expected::Changed { added, removed } => {
                assert_eq!(
                    diff_lines(&lines(&stream), &lines(&output.text)),
                    (to_strings(&removed), to_strings(&added)),
                    "{name}\n{}",
                    output.text
                );
                assert!(output.report.contains(&format!("{pass_name};")), "{name}: {}", output.report);
            }
            Expected::Unchanged => {
                assert_eq!(output.text, stream, "{name}");
                assert!(!output.report.contains("skipped "), "{name}: {}", output.report);
            }
            Expected::Skipped(reason) => {
                assert_eq!(output.text, stream, "{name}");
                assert!(output.report.contains(reason), "{name}: {}", output.report);
            }
        }
        assert_matches_schema(name, &output.text);
        let again = run_pass(pass_name, &output.text);
        assert_eq!(again.text, output.text, "{name}: not idempotent");
    }
}

fn to_strings(lines: &[&str]) -> Vec<String> {
    lines.iter().map(|line| (*line).to_owned()).collect()
}

/// Returns the lines that only `old` has and the lines that only `new` has, in order.
fn diff_lines(old: &[String], new: &[String]) -> (Vec<String>, Vec<String>) {
    (unmatched_lines(old, new), unmatched_lines(new, old))
}

/// Returns the `lines` that have no equal in `others`. Each line of `others` matches at most once.
fn unmatched_lines(lines: &[String], others: &[String]) -> Vec<String> {
    let mut candidates = others.to_vec();
    let mut unmatched = Vec::new();
    for line in lines {
        if let Some(index) = candidates.iter().position(|candidate| candidate == line) {
            candidates.remove(index);
        } else {
            unmatched.push(line.clone());
        }
    }
    unmatched
}
