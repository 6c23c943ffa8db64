//! docs/harden.md: each pass changes the example exactly as the diff in its section shows.

use std::path::Path;

use rmq::post_render;

use crate::run::{assert_matches_schema, run_pass};

fn read(path: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the last YAML example in a Markdown text. A code block that begins with `---` continues the previous block.
fn last_yaml_example(text: &str) -> String {
    let mut example = String::new();
    for block in casebook::markdown::blocks(text, "yaml") {
        if !block.starts_with("---") {
            example.clear();
        }
        example.push_str(block);
    }
    example
}

/// Returns the lines of `stream` plus the lines of `diff` that start with `sign` (`+` or `-`), sorted.
fn with_diff_lines<'a>(stream: &'a str, diff: &'a str, sign: char) -> Vec<&'a str> {
    let mut lines: Vec<&str> = stream.lines().chain(diff.lines().filter_map(|line| line.strip_prefix(sign))).collect();
    lines.sort_unstable();
    lines
}

#[test]
fn every_hardening_pass_has_a_section_with_a_correct_example() {
    for path in ["docs/harden.md", "docs/zh/harden.md"] {
        let page = read(path);
        for name in post_render::ALL.iter().filter(|entry| entry.trigger.is_hardening()).map(|entry| entry.name) {
            let (above, below) =
                page.split_once(&format!("\n### {name}\n")).unwrap_or_else(|| panic!("{path}: {name}"));
            let section = below.split("\n##").next().unwrap();
            let [diff] = casebook::markdown::blocks(section, "diff")[..] else {
                panic!("{path}: {name} needs one diff")
            };
            let input = last_yaml_example(&format!("{above}{section}"));
            let output = run_pass(name, &input);
            assert_ne!(output.text, input, "{path}: {name}\n{}", output.report);
            // The output plus the removed lines must equal the input plus the added lines.
            assert_eq!(with_diff_lines(&output.text, diff, '-'), with_diff_lines(&input, diff, '+'), "{path}: {name}");
            assert_matches_schema(name, &output.text);
        }
    }
}
