//! Checks the properties in `properties/` on the corpus that `cargo xtask fuzz TARGET keep` has saved.

#![allow(clippy::unwrap_used, reason = "tests fail by panicking")]

pub mod properties;

use std::panic::catch_unwind;
use std::path::Path;

use casebook::Case;

/// Checks a property on every corpus input of a target.
fn check_corpus(target: &str, property: fn(&Case)) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fuzz/corpus").join(format!("{target}.txt"));
    let inputs = casebook::read(&path).unwrap();
    assert!(inputs.len() > 50, "{target} has {} inputs only", inputs.len());
    for input in inputs {
        assert!(
            catch_unwind(|| property(&input)).is_ok(),
            "{} in {} violates the property",
            input.name,
            path.display()
        );
    }
}

#[test]
fn the_yaml_corpus_is_parsed_as_kubernetes_parses_it() {
    // `results` holds the recorded output of Kubernetes' parser.
    check_corpus("reader", |input| properties::reader::check(&input.text, &input.results.join("\n")));
}

#[test]
fn the_post_render_corpus_satisfies_the_properties() {
    check_corpus("post-render", |input| properties::post_render::check(&input.text));
}

#[test]
fn the_corefile_corpus_satisfies_the_properties() {
    check_corpus("corefile", |input| properties::corefile::check(&input.text));
}

#[test]
fn the_values_corpus_satisfies_the_properties() {
    check_corpus("values", |input| properties::values::check(&input.text));
}
