//! `post-render`: a result or an error, twice is once, and what is not changed keeps its bytes.

use rmq::diagnostic::{Diagnostics, code};
use rmq::pipeline::PostRendered;
use rmq::post_render::Config;
use rmq::yaml::{self, edit};

use super::answer::Answer;
use super::stream::{FULL, QUICK, harden, images, report, run, text};

/// Tries a stream behind a first character, whose lowest bits say what is done: 1 images, 2 hardening.
pub fn check(input: &str) {
    let Some(first) = input.chars().next() else { return };
    let stream = input.get(first.len_utf8()..).unwrap_or_default();
    let config = config(u32::from(first));
    let done = report(QUICK, stream, &config);
    check_findings(&done.diagnostics);
    assert_eq!(done.value.is_none(), done.diagnostics.has_errors(), "{:?}", done.diagnostics);
    let once = done.value.as_ref().map(|done| text(stream, done));
    let full = run(FULL, stream, &config);
    // A broken separator line passes in a stream of others: Kubernetes refuses it.
    let is_passed_by = full.is_none() && once.as_deref() == Some(stream);
    assert!(once == full || is_passed_by, "the quick way gives {once:?}, the whole way {full:?}");
    if let Some(done) = done.value {
        check_edits(stream, &done);
    }
    if let Some(once) = once {
        assert_eq!(run(QUICK, &once, &config).as_ref(), Some(&once), "twice is not once");
    }
}

fn config(bits: u32) -> Config {
    let images = if bits & 1 == 1 { images().images } else { Config::default().images };
    let harden = if bits & 2 == 2 { harden().harden } else { false };
    // Only the quick way looks whether there is anything at all.
    Config { images, harden, allow_empty: true, ..Config::default() }
}

/// Some findings say that `rmq` itself is wrong.
fn check_findings(found: &Diagnostics) {
    let defect = found.iter().find(|found| [code::NOT_READ_BACK, code::TEMPLATE_FAILURE].contains(&found.code));
    assert!(defect.is_none(), "{defect:?}");
}

/// Wherever bytes were replaced, Kubernetes reads something else than before.
fn check_edits(stream: &str, done: &PostRendered) {
    for chunk in yaml::split(stream).unwrap_or_default() {
        let range = chunk.whole.range();
        let is_inside = |edit: &&edit::Edit| edit.0.start >= range.start && edit.0.end <= range.end;
        let inside = done.edits.iter().filter(is_inside);
        let moved: Vec<edit::Edit> =
            inside.map(|(at, new)| (at.start - range.start..at.end - range.start, new.clone())).collect();
        let before = stream.get(range).unwrap();
        let after = edit::apply(before, &moved);
        let is_other = Answer::ours(before).documents != Answer::ours(&after).documents;
        assert!(moved.is_empty() || is_other, "{moved:?} change nothing in {before:?}");
    }
}
