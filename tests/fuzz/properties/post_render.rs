//! `post-render` never panics, is idempotent, and keeps the bytes of unchanged documents.

use rmq::diagnostic::{Diagnostics, code};
use rmq::pipeline::PostRendered;
use rmq::post_render::Config;
use rmq::yaml::{self, edit};
use support::post_render::{
    FAST_PATH, FULL_PATH, harden_config, mirror_config, output_text, run, run_with_diagnostics,
};
use support::yaml_oracle::ParseResult;

/// Checks the `post-render` properties on a YAML stream. The first character of `input` is a bit mask that selects the
/// passes: 1 rewrites images, 2 hardens.
pub fn check(input: &str) {
    let Some(first) = input.chars().next() else { return };
    let stream = input.get(first.len_utf8()..).unwrap_or_default();
    let config = config_from_bits(u32::from(first));
    let result = run_with_diagnostics(FAST_PATH, stream, &config);
    assert_no_internal_error(&result.diagnostics);
    assert_eq!(result.value.is_none(), result.diagnostics.has_errors(), "{:?}", result.diagnostics);
    let fast = result.value.as_ref().map(|rendered| output_text(stream, rendered));
    let full = run(FULL_PATH, stream, &config);
    // The two paths may differ in one case. Only the full path rejects an invalid `---` line in a stream without
    // RocketMQ objects.
    let is_passed_through = full.is_none() && fast.as_deref() == Some(stream);
    assert!(fast == full || is_passed_through, "the fast path gives {fast:?}, the full path {full:?}");
    if let Some(rendered) = result.value {
        check_edits(stream, &rendered);
    }
    if let Some(output) = fast {
        assert_eq!(run(FAST_PATH, &output, &config).as_ref(), Some(&output), "not idempotent");
    }
}

/// Returns a config that rewrites images if `bits & 1` is set, and hardens if `bits & 2` is set.
fn config_from_bits(bits: u32) -> Config {
    let images = if bits & 1 == 1 { mirror_config().images } else { Config::default().images };
    let harden = if bits & 2 == 2 { harden_config().harden } else { false };
    // Set `allow_empty` so that both paths agree: only the fast path rejects empty input.
    Config { images, harden, allow_empty: true, ..Config::default() }
}

/// Checks that no diagnostic reports a bug in `rmq` itself.
fn assert_no_internal_error(diagnostics: &Diagnostics) {
    // `NOT_READ_BACK` means that an edited document failed `rmq`'s own verification.
    let internal_error =
        diagnostics.iter().find(|error| [code::NOT_READ_BACK, code::TEMPLATE_FAILURE].contains(&error.code));
    assert!(internal_error.is_none(), "{internal_error:?}");
}

/// Checks that every edited document parses to a different value than before.
fn check_edits(stream: &str, result: &PostRendered) {
    for chunk in yaml::split(stream).unwrap_or_default() {
        // The byte range of the document, including its `---` line.
        let document = chunk.whole.range();
        let relative_edits: Vec<edit::Edit> = result
            .edits
            .iter()
            .filter(|(range, _)| range.start >= document.start && range.end <= document.end)
            .map(|(range, text)| (range.start - document.start..range.end - document.start, text.clone()))
            .collect();
        let before = stream.get(document).unwrap();
        let after = edit::apply(before, &relative_edits);
        let is_changed = ParseResult::from_rmq(before).documents != ParseResult::from_rmq(&after).documents;
        assert!(relative_edits.is_empty() || is_changed, "{relative_edits:?} change nothing in {before:?}");
    }
}
