//! Reads the files under a directory. Each file is checked, reported as unreadable, or skipped with a reason.

use std::collections::BTreeSet;
use std::path::Path;

use super::lint_together;
use super::summary::{SkipReason, SkippedPaths};
use crate::cli::emit::Session;
use crate::cli::io;
use crate::cli::io::text::{Decoded, decode_input};
use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, code, msg};
use crate::k8s::documents::{self, CleanedText};
use crate::lint::{self, Relevance};
use crate::pipeline::LintReport;

/// Path substrings that suggest a RocketMQ file. If a file cannot be read, its path decides whether it is relevant.
const ROCKETMQ_PATH_HINTS: [&str; 7] =
    ["mq", "broker", "namesrv", "nameserver", "controller.conf", "values", "plain_acl"];

/// Lints the files under a directory.
pub(super) fn lint(
    session: &mut Session,
    root: &Path,
    skipped: &mut SkippedPaths,
) -> Result<Vec<LintReport>, Diagnostics> {
    let listing = io::search_directory(root)?;
    let chart_dirs = listing.files.iter().chain(&listing.linked_files).filter(|path| is_third_party_chart(path));
    let chart_dirs: BTreeSet<_> = chart_dirs.filter_map(|path| path.parent()).collect();
    let mut reader =
        DirectoryReader { root, chart_dirs, skipped, files: Vec::new(), findings: Diagnostics::new(), digests: None };
    for path in &listing.files {
        reader.read(&mut session.sources, path);
    }
    // Record the content of the regular files, so that a symlink to one of them is not linted twice.
    if !listing.linked_files.is_empty() {
        let texts = reader.files.iter().map(|file| session.sources.text(*file));
        reader.digests = Some(texts.map(digest).collect::<BTreeSet<_>>());
    }
    for path in &listing.linked_files {
        reader.read(&mut session.sources, path);
    }
    for (path, reason) in &listing.failed_links {
        let message = msg!("symbolic link `{}` was not checked: {}", path.display(), reason);
        let error = Diagnostic::error(code::FILE_NOT_CHECKED, message);
        reader
            .report_unreadable(path, &error.help(msg!("fix the link, or pass its target on the command line")).into());
    }
    let DirectoryReader { files, findings, .. } = reader;
    for (reason, paths) in [
        (SkipReason::OtherExtension, &listing.other_extensions),
        (SkipReason::ExcludedDirectory, &listing.excluded_dirs),
        (SkipReason::NestedLink, &listing.nested_links),
        (SkipReason::SpecialFile, &listing.special_files),
    ] {
        for path in paths {
            skipped.add(reason, path.display().to_string());
        }
    }
    if files.is_empty() && findings.is_empty() {
        let message = msg!("no RocketMQ files found in `{}`", root.display());
        let help = "specify a directory that contains manifests, values or config files; for a Helm chart, run `helm \
             template . | rmq lint -`";
        session.print_escaped_lines(&skipped.lines(io::language()));
        return Err(Diagnostic::error(code::NOTHING_TO_LINT, message).help(help).into());
    }
    let mut reports = lint_together(&session.sources, &files);
    reports.push(LintReport { findings, ..LintReport::default() });
    Ok(reports)
}

/// Returns true for the `Chart.yaml` of a chart that does not use `rmq` values.
fn is_third_party_chart(path: &Path) -> bool {
    let uses_rmq_values = || {
        let templates = io::search_directory(&path.with_file_name("templates")).unwrap_or_default().files;
        templates.iter().filter_map(|file| io::read_file(file).ok()).any(|text| text.contains("\"rmq.values\""))
    };
    path.ends_with("Chart.yaml") && !uses_rmq_values()
}

fn digest(text: &str) -> String {
    crate::k8s::digest::hex(text.as_bytes())
}

/// Reads the files under `root`, and records which ones to lint and which ones are skipped.
struct DirectoryReader<'a> {
    root: &'a Path,
    /// The directories of third-party charts.
    chart_dirs: BTreeSet<&'a Path>,
    skipped: &'a mut SkippedPaths,
    /// The files to lint.
    files: Vec<SourceId>,
    /// The findings from reading the files, before any lint rule runs.
    findings: Diagnostics,
    /// The content digests of `files`, used to skip symlinks to files that were already read. `None` until all regular
    /// files have been read.
    digests: Option<BTreeSet<String>>,
}

impl DirectoryReader<'_> {
    /// Reads one file and adds it to `files`, or records why it is skipped or unreadable.
    fn read(&mut self, sources: &mut Sources, path: &Path) {
        let name = path.display().to_string();
        if self.is_chart_values(path) {
            return self.skipped.add(SkipReason::ChartValues, name);
        }
        let bytes = match io::read(path, &io::MANIFEST_LIMITS) {
            Ok((_, bytes)) => bytes,
            Err(error) => return self.report_unreadable(path, &error),
        };
        // For a file that is not UTF-8, use its ASCII characters to decide whether it concerns RocketMQ.
        let is_other_encoding = std::str::from_utf8(&bytes).is_err() || bytes.contains(&0);
        let ascii = is_other_encoding.then(|| Decoded::new(&bytes).text.replace('\0', "").replace('\u{fffd}', "?"));
        let cleaned = match decode_input(&name, bytes) {
            Ok(text) => CleanedText::new(text),
            Err(error) if lint::classify_relevance(&name, &ascii.unwrap_or_default()) == Relevance::RocketMq => {
                self.findings.extend(error);
                return self.skipped.add(SkipReason::Unreadable, name);
            }
            Err(_) => return self.skipped.add(SkipReason::NotText, name),
        };
        // A file that holds the error output of a tool, instead of manifests, must be reported and not skipped.
        let is_failed_export = cleaned.has_tool_error() && self.path_suggests_rocketmq(path);
        let relevance =
            if is_failed_export { Relevance::RocketMq } else { lint::classify_relevance(&name, &cleaned.text) };
        match relevance {
            Relevance::Empty => self.skipped.add(SkipReason::Empty, name),
            Relevance::Unrelated => self.skipped.add(SkipReason::Unrelated, name),
            Relevance::Invalid => self.skipped.add(SkipReason::InvalidYaml, name),
            // `insert` returns false if a file with the same content was already read.
            _ if self.digests.as_mut().is_some_and(|known| !known.insert(digest(&cleaned.text))) => {
                self.skipped.add(SkipReason::DuplicateLink, name);
            }
            Relevance::RocketMq | Relevance::Context => {
                let is_template = lint::SkippedFile::classify(&cleaned.text, None).is_some();
                let (file, notices) = cleaned.add_to_sources(sources, name);
                // A Helm template repeats keys in its `if` and `else` branches, so drop the notices if the file is a
                // template.
                if !is_template {
                    self.findings.extend(notices);
                }
                self.files.push(file);
            }
        }
    }

    /// Returns true for a `*values*` file next to a third-party `Chart.yaml`, or a file in that chart's `ci` directory.
    fn is_chart_values(&self, path: &Path) -> bool {
        let is_in_chart = |path: &Path| path.parent().is_some_and(|directory| self.chart_dirs.contains(directory));
        let is_values = path.file_name().is_some_and(|name| name.to_string_lossy().contains("values"));
        let is_in_ci_dir = path.parent().is_some_and(|parent| parent.ends_with("ci") && is_in_chart(parent));
        (is_values && is_in_chart(path)) || is_in_ci_dir
    }

    fn path_suggests_rocketmq(&self, path: &Path) -> bool {
        let relative = path.strip_prefix(self.root).unwrap_or(path).to_string_lossy().to_lowercase();
        ROCKETMQ_PATH_HINTS.iter().any(|name| relative.contains(name))
    }

    /// Reports an unreadable file: as an error if it appears to concern RocketMQ, and otherwise as a warning.
    fn report_unreadable(&mut self, path: &Path, errors: &Diagnostics) {
        let is_too_large = errors.iter().any(|error| error.code == code::INPUT_TOO_LARGE);
        let has_relevant_prefix = || io::read_file_prefix(path).is_some_and(|start| !documents::is_unrelated(&start));
        let is_relevant = self.path_suggests_rocketmq(path) || (is_too_large && has_relevant_prefix());
        let severity = if is_relevant { Severity::Error } else { Severity::Warning };
        self.findings.extend(errors.iter().map(|error| Diagnostic { severity, ..error.clone() }).collect());
        self.skipped.add(SkipReason::Unreadable, path.display().to_string());
    }
}
