//! Every example renders, with exactly the findings in `tests/data/findings/examples.findings`.
//! `RMQ_BLESS=1` updates that file.

use std::fmt::Write;

use crate::call::{project_path, read, render, values_files};
use crate::contract::assert_finding_style;

const FINDINGS_PATH: &str = "tests/data/findings/examples.findings";

#[test]
fn example_findings_match_the_golden_file() {
    let mut actual = String::new();
    for name in values_files("examples", "") {
        let outcome = render(&name, &read(&format!("examples/{name}")), None, &[]);
        assert!(outcome.manifests.is_some(), "{name} does not render");
        let _ = writeln!(actual, "{name}");
        for finding in outcome.diagnostics.iter() {
            assert_finding_style(finding, &name);
            let _ = writeln!(actual, "  {}", outcome.format_concise(finding));
        }
    }
    casebook::assert_golden(project_path(FINDINGS_PATH), &actual);
}
