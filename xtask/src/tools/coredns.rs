//! Compares the library's lists of CoreDNS plugins and options with the CoreDNS sources. Also checks at which line the
//! real CoreDNS rejects Corefiles with unknown plugins or options.

#![expect(clippy::disallowed_methods, reason = "the rule is for the library")]

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use rmq::clients::coredns::plugins::{OPTIONS, PLUGINS, VERSION};

use super::kubernetes;
use crate::process;
use crate::support::build;

const COREDNS_GO_MODULE: &str = "github.com/coredns/coredns";
/// The JSON file that maps each test Corefile to the line that CoreDNS rejects, or to null.
const CASES_FILE: &str = "tests/corefile/words.json";
/// Words in the `case` labels of a plugin's setup.go that look like options, but are arguments of an option.
const NON_OPTION_KEYWORDS: [&str; 7] =
    ["no_rec", "domain", "random", "round_robin", "sequential", "until-ready", "continuously"];
/// A server block with a deliberate error in `whoami`, the plugin that CoreDNS sets up last. If CoreDNS reports this
/// error, it has accepted all other plugins.
const SENTINEL_SERVER_BLOCK: &str = "sentinel.test {\n    whoami stop\n}\n";

/// Compares the plugin and option names, then starts CoreDNS with each Corefile.
pub fn check() -> Result<()> {
    let sources = coredns_source_dir()?;
    let plugins = extract_quoted_strings(&read(&sources.join("core/dnsserver/zdirectives.go"))?, "\t\"");
    ensure!(plugins == PLUGINS.split(' ').map(str::to_owned).collect(), "the plugins of CoreDNS are {plugins:?}");
    for line in OPTIONS {
        let (plugin, known_options) = line.split_once(' ').context("a plugin without options")?;
        check_plugin_options(&sources, plugin, known_options).with_context(|| format!("the options of `{plugin}`"))?;
    }
    check_rejected_lines()
}

/// Returns the source directory of CoreDNS. Building the control plane downloads these sources.
fn coredns_source_dir() -> Result<PathBuf> {
    kubernetes::build()?;
    let mut go = Command::new("go");
    go.args(["list", "-m", "-f", "{{.Version}} {{.Dir}}", COREDNS_GO_MODULE]).current_dir(kubernetes::source_dir());
    let stdout = String::from_utf8(process::output(&mut go)?)?;
    let (version, dir) = stdout.trim().split_once(' ').context("`go list` printed no directory")?;
    ensure!(
        version.starts_with(&format!("v{VERSION}.")),
        "the plugin list is for CoreDNS {VERSION}, but go.mod pins {version}"
    );
    Ok(dir.into())
}

fn read(path: &Path) -> Result<String> {
    std::fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
}

/// Returns the double-quoted strings on the lines that begin with `prefix`.
fn extract_quoted_strings(text: &str, prefix: &str) -> BTreeSet<String> {
    let lines = text.lines().filter(|line| line.starts_with(prefix));
    // After splitting at the quotes, every second piece is a quoted string.
    lines.flat_map(|line| line.split('"').skip(1).step_by(2)).map(str::to_owned).collect()
}

/// Compares `known_options`, a space-separated list, with a plugin's source code.
/// Fails if setup.go has an unlisted option, or if a listed option appears nowhere in the plugin's code.
fn check_plugin_options(sources: &Path, plugin: &str, known_options: &str) -> Result<()> {
    // The sources of the `prometheus` plugin are in the directory `metrics`.
    let dir = sources.join("plugin").join(if plugin == "prometheus" { "metrics" } else { plugin });
    let setup = read(&dir.join("setup.go"))?;
    let setup: String = setup.lines().flat_map(|line| [line.trim_start(), "\n"]).collect();
    let known_options: Vec<&str> = known_options.split(' ').collect();
    let unlisted: Vec<String> = extract_quoted_strings(&setup, "case \"")
        .into_iter()
        .filter(|word| !known_options.contains(&word.as_str()) && !NON_OPTION_KEYWORDS.contains(&word.as_str()))
        .collect();
    ensure!(unlisted.is_empty(), "unknown to rmq: {unlisted:?}");
    let mut code = String::new();
    for entry in std::fs::read_dir(&dir)? {
        let path = entry?.path();
        let name = path.to_string_lossy();
        if name.ends_with(".go") && !name.ends_with("_test.go") {
            code += &read(&path)?;
        }
    }
    let removed: Vec<&&str> = known_options.iter().filter(|word| !code.contains(&format!("\"{word}\""))).collect();
    ensure!(removed.is_empty(), "removed from CoreDNS: {removed:?}");
    Ok(())
}

/// Starts CoreDNS with each Corefile in `CASES_FILE`, and checks that it rejects the expected line, if any.
fn check_rejected_lines() -> Result<()> {
    let program = kubernetes::build()?.join("coredns");
    let file = build::target().join("words.corefile");
    let cases: BTreeMap<String, Option<usize>> =
        serde_json::from_str(&read(&process::project_root().join(CASES_FILE))?).context(CASES_FILE)?;
    let mut failures = 0;
    for (corefile, line) in &cases {
        std::fs::write(&file, corefile.clone() + SENTINEL_SERVER_BLOCK)?;
        let output = Command::new(&program).env_clear().arg("-conf").arg(&file).output()?;
        let output_text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        if parse_rejected_line(&output_text)? != *line {
            eprintln!("{corefile}expected an error at line {line:?}, but CoreDNS says: {output_text}");
            failures += 1;
        }
    }
    println!("    {} Corefiles: {failures} wrong", cases.len());
    ensure!(failures == 0, "CoreDNS rejects other lines than expected");
    Ok(())
}

/// Returns the number of the line that CoreDNS rejected, or `None` if the Corefile is valid.
/// With a valid Corefile, CoreDNS fails only on `SENTINEL_SERVER_BLOCK` or on the missing API server.
fn parse_rejected_line(output_text: &str) -> Result<Option<usize>> {
    if output_text.contains("plugin/whoami") || output_text.contains("in-cluster") {
        return Ok(None);
    }
    let line = line_number_in_error(output_text).with_context(|| format!("CoreDNS names no line: {output_text}"))?;
    Ok(Some(line))
}

/// Returns the 12 of a CoreDNS error that contains `words.corefile:12`.
fn line_number_in_error(error: &str) -> Option<usize> {
    let (_, after_file_name) = error.split_once("words.corefile:")?;
    let digits: String = after_file_name.chars().take_while(char::is_ascii_digit).collect();
    digits.parse().ok()
}
