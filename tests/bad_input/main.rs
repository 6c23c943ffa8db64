//! Invalid input. `cases.txt` lists each command with the exact error output that the user sees.

#![allow(clippy::disallowed_methods, reason = "tests do I/O")]
#![allow(clippy::expect_used, clippy::panic, clippy::unwrap_used, reason = "tests fail by panicking")]

use std::path::Path;

use casebook::Case;
use support::chinese::is_chinese;
use support::{CommandOutput, Invocation, TempDir};

const CASES_PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/bad_input/cases.txt");

/// The values file for the `coredns merge` cases.
const COREFILE_CASE_VALUES: &str = "\
external: {type: nodePort, advertise: name, domain: mq.example}
nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]
broker: {persistence: {type: local}}
";

/// The cases whose error concerns the whole file and therefore has no line or column.
const CASES_WITHOUT_LOCATION: [&str; 2] = ["a-large-file", "config-too-large"];

fn cases() -> Vec<Case> {
    casebook::read(Path::new(CASES_PATH)).unwrap()
}

#[test]
fn error_output_matches_the_case_file() {
    let actual = cases().into_iter().map(|mut case| {
        let output = run_case(&case, "C");
        check_error_output(&case, &output);
        // The first `=> ` line is the command. Replace the lines after it with the actual exit code.
        case.results.truncate(1);
        let document_count = output.stdout.lines().filter(|line| *line == "---").count();
        case.results.push(match document_count {
            0 => format!("exit {}", output.code),
            documents => format!("exit {}, {documents} documents", output.code),
        });
        // `after` is the output text of a case.
        Case { after: output.stderr.trim_end().to_owned() + "\n", ..case }
    });
    casebook::assert_matches(Path::new(CASES_PATH), &actual.collect::<Vec<_>>());
}

#[test]
fn error_output_is_translated_to_chinese() {
    // The first line of `results` is the command of a case.
    for case in cases().into_iter().filter(|case| case.results[0].starts_with("rmq render ")) {
        let output = run_case(&case, "zh_CN.UTF-8");
        // Check only the message lines: source excerpts quote the user's file.
        let messages = output.stderr.lines().filter(|line| {
            let line = line.trim_start();
            ["error[", "warning[", "info[", "= note: ", "= help: "].iter().any(|prefix| line.starts_with(prefix))
        });
        let english: Vec<&str> = messages.filter(|line| !is_chinese(line)).collect();
        assert!(english.is_empty(), "{}, add them to diagnostics.po:\n{}", case.name, english.join("\n"));
    }
}

/// Runs the command of a case in a directory that contains only its input files.
fn run_case(case: &Case, locale: &str) -> CommandOutput {
    // The first `=> ` line is the command, starting with `rmq`.
    let args: Vec<&str> = case.results[0].split(' ').skip(1).collect();
    let dir = match case.name.as_str() {
        "a-directory" => TempDir::new().with_file("values.yaml/file", ""),
        "random-bytes" => TempDir::new().with_file("values.yaml", random_bytes()),
        "config-too-large" => TempDir::new().with_file("values.yaml", oversized_config_values()),
        _ if args.contains(&"Corefile") => {
            TempDir::new().with_file("values.yaml", COREFILE_CASE_VALUES).with_file("Corefile", &case.text)
        }
        _ if case.text.is_empty() => TempDir::new(),
        _ => TempDir::new().with_file("values.yaml", &case.text),
    };
    Invocation::new(env!("CARGO_BIN_EXE_rmq"), args).current_dir(dir.path()).env("LC_ALL", locale).run()
}

/// Asserts the properties that every case shares:
/// - The command exits with 2 and prints nothing on stdout, or exits with 0 and prints its result.
/// - Stderr has a `help:` line and no secret.
/// - A diagnostic about the content of `values.yaml` has a location, except in `CASES_WITHOUT_LOCATION`.
fn check_error_output(case: &Case, output: &CommandOutput) {
    let transcript = output.transcript();
    let is_all_or_nothing = if output.stdout.is_empty() { output.code == 2 } else { output.code == 0 };
    assert!(is_all_or_nothing && output.stderr.contains("help: "), "{}: {transcript}", case.name);
    assert!(!output.stderr.contains("s3cr3t"), "{}: {transcript}", case.name);
    let command = &case.results[0];
    let is_about_content = command.ends_with(" -f values.yaml") && !case.text.is_empty();
    let has_location = output.stderr.contains("values.yaml:") || CASES_WITHOUT_LOCATION.contains(&case.name.as_str());
    if is_about_content {
        assert!(has_location, "{}: {transcript}", case.name);
    }
}

/// Returns values whose broker config exceeds the 1 MiB size limit of a ConfigMap.
fn oversized_config_values() -> String {
    let keys: Vec<String> = (0..40_000).map(|i| format!("    someKey{i}: some value\n")).collect();
    format!("broker:\n  configUnchecked:\n{}", keys.concat())
}

/// Returns pseudo-random bytes that are invalid UTF-8. A fixed seed makes them the same in every run.
fn random_bytes() -> Vec<u8> {
    let mut state = 42_u32;
    let next = |_| {
        // A linear congruential generator, with the constants from Numerical Recipes. Its top byte is the most random.
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        state.to_be_bytes()[0]
    };
    (0..4096).map(next).collect()
}
