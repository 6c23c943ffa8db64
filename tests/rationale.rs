//! Every rationale (the explanation of why `rmq` renders a setting) refers to a field or line that is rendered.

#![allow(clippy::disallowed_methods, reason = "tests do I/O")]
#![allow(clippy::unwrap_used, clippy::string_slice, reason = "tests fail by panicking")]

use std::collections::BTreeSet;

use rmq::cluster::RequestedRelease;
use rmq::diagnostic::source::Sources;
use rmq::lint;
use rmq::pipeline;
use rmq::render::Rendered;
use rmq::render::rationale::{self, Anchor};
use rmq::values::Input;

/// Renders every example, and returns all objects, including the smoke test Jobs.
fn render_example_objects() -> Vec<Rendered> {
    let mut objects = Vec::new();
    for path in casebook::example_files().unwrap() {
        let mut sources = Sources::new();
        let file = sources.add("values.yaml", std::fs::read_to_string(path).unwrap());
        let default_components: &[String] = &[];
        for only in [default_components, &["smoke-test".to_owned()]] {
            let release = RequestedRelease::default();
            objects.extend(pipeline::render(&sources, &[Input::File(file)], &release, only).value.unwrap().objects);
        }
    }
    objects
}

#[test]
fn every_rationale_matches_an_object_of_its_template() {
    let objects = render_example_objects();
    let templates: BTreeSet<&str> = objects.iter().map(|object| object.template).collect();
    for template in templates {
        let template_objects: Vec<&Rendered> = objects.iter().filter(|object| object.template == template).collect();
        // `reason.at` is a rationale's anchor: the manifest field or line that it explains.
        let matched_anchors: Vec<Anchor> = template_objects
            .iter()
            .flat_map(|object| rationale::annotate(object))
            .map(|matched| matched.reason.at)
            .collect();
        let rationales = rationale::all(template);
        assert!(!rationales.is_empty(), "{template} has no reason");
        for reason in rationales {
            assert!(matched_anchors.contains(&reason.at), "{template}: no {:?} in any example", reason.at);
        }
    }
}

#[test]
fn a_rationale_points_at_its_key() {
    for object in render_example_objects() {
        let rationales = rationale::annotate(&object);
        assert!(rationales.windows(2).all(|pair| pair[0].range.start <= pair[1].range.start));
        for matched in rationales {
            let text = &object.text[matched.range.clone()];
            // `at` is the anchor: a field path that ends with the key, or the start of a line.
            let (Anchor::Field(at) | Anchor::Line(at)) = matched.reason.at;
            assert!(at.trim_end_matches(']').ends_with(text) || text.starts_with(at), "{at}: {text}");
        }
    }
}

#[test]
fn every_rationale_is_in_both_languages_and_its_rule_exists() {
    let templates: BTreeSet<&str> = render_example_objects().iter().map(|object| object.template).collect();
    for reason in templates.into_iter().flat_map(rationale::all) {
        assert!(reason.text.ends_with('.') && reason.text_zh.ends_with('。'), "{reason:?}");
        let is_rule = |rule: &str| lint::MODEL_RULES.iter().any(|check| check.code.to_string() == rule);
        assert!(reason.rule.is_none_or(is_rule), "{reason:?}");
    }
}
