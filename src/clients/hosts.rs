//! Generates hosts file entries for external clients. Each entry maps an advertised name to a node's address.

use std::net::Ipv4Addr;
use std::ops::Range;

use crate::clients::coredns::{Record, records_with_addresses};
use crate::clients::managed_block::{self, ManagedBlock, Markers};
use crate::cluster::Release;
use crate::cluster::reach::Access;
use crate::diagnostic::source::{Location, SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, msg};
use crate::macros::string_enum;

string_enum! {
    /// The operating system of the client machine.
    Os {
        /// Linux.
        Linux = "linux",
        /// macOS.
        Macos = "macos",
        /// Windows.
        Windows = "windows",
    }
}

impl Os {
    /// Returns the path of the hosts file.
    pub(crate) fn path(self) -> &'static str {
        match self {
            Self::Linux | Self::Macos => "/etc/hosts",
            Self::Windows => r"C:\Windows\System32\drivers\etc\hosts",
        }
    }

    /// Returns the command that flushes the DNS cache. Linux needs no flush: it reads the hosts file at every lookup.
    fn flush_command(self) -> Option<&'static str> {
        match self {
            Self::Linux => None,
            Self::Macos => Some("sudo dscacheutil -flushcache; sudo killall -HUP mDNSResponder"),
            Self::Windows => Some("ipconfig /flushdns"),
        }
    }

    fn line_end(self) -> &'static str {
        match self {
            Self::Linux | Self::Macos => "\n",
            Self::Windows => "\r\n",
        }
    }
}

/// Whether the entries are wrapped in markers, so that `rmq` can find them again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// Entries without markers.
    Lines,
    /// Entries between markers.
    Block,
}

/// Returns the hosts file entries for an external machine, preceded by comments.
///
/// # Errors
///
/// RMQ029 if there is no name to resolve; RMQ030 if a node's address is a host name.
pub fn lines(access: &Access, os: Os, form: Form) -> Result<String, Diagnostics> {
    let mut content = vec![format!("{}, for {}", title_comment(&access.release), os.path())];
    content.extend(os.flush_command().map(|command| format!("# flush the DNS cache: {command}")));
    content.extend(records_with_addresses(access)?.iter().map(format_entry));
    Ok(match form {
        Form::Lines => content.iter().flat_map(|line| [line, os.line_end()]).collect(),
        Form::Block => Markers::new(&access.release).around(&content, "", os.line_end()),
    })
}

/// Returns the hosts file with the cluster's entries updated in place. Appends the entries if the file has none.
///
/// # Errors
///
/// Returns the errors of [`lines`]; RMQ035 if a line outside the markers maps an advertised name to another address;
/// RMQ036 for an unmatched marker; RMQ007 if the input is not a hosts file.
pub fn upsert(access: &Access, sources: &Sources, file: SourceId) -> Result<String, Diagnostics> {
    let records = records_with_addresses(access)?;
    let text = validated_text(sources, file)?;
    let markers = Markers::new(&access.release);
    let existing_block = markers.block_range(text).map_err(|marker| broken_marker_error(file, &marker, &markers))?;
    let managed_range = existing_block.unwrap_or(0..0);
    let user_lines = managed_block::lines(text).filter(|(_, range)| !managed_range.contains(&range.start));
    let conflicts: Diagnostics =
        user_lines.filter_map(|(line, range)| find_conflict(&records, line, range.start, file)).collect();
    if !conflicts.is_empty() {
        return Err(conflicts);
    }
    let lines: Vec<String> =
        [title_comment(&access.release)].into_iter().chain(records.iter().map(format_entry)).collect();
    markers.upsert(text, &lines).map_err(|marker| broken_marker_error(file, &marker, &markers))
}

/// Returns a hosts file with the cluster's entries removed.
///
/// # Diagnostics
///
/// RMQ036 is an error for an unmatched marker, and an info finding if the file has no entries to remove. RMQ007 means
/// that the input is not a hosts file.
pub fn remove(access: &Access, sources: &Sources, file: SourceId) -> Report<String> {
    let markers = Markers::new(&access.release);
    let text = match validated_text(sources, file) {
        Ok(text) => text,
        Err(diagnostics) => return Report::failed(diagnostics),
    };
    let diagnostics = match markers.find(text) {
        ManagedBlock::Nowhere => markers.nothing_to_remove().into(),
        _ => Diagnostics::new(),
    };
    Report::from(markers.remove(text).map_err(|marker| broken_marker_error(file, &marker, &markers)))
        .prepend(diagnostics)
}

/// Returns the text of a hosts file. Rejects NUL bytes and bare carriage returns.
fn validated_text(sources: &Sources, file: SourceId) -> Result<&str, Diagnostics> {
    let text = sources.text(file);
    let is_invalid =
        |(offset, byte): (usize, u8)| byte == 0 || (byte == b'\r' && text.as_bytes().get(offset + 1) != Some(&b'\n'));
    let Some(offset) = text.bytes().enumerate().position(is_invalid) else { return Ok(text) };
    let message = "not a hosts file: it contains a NUL byte, or a carriage return without a line feed";
    let location = Location { source: file, span: Span::new(offset, offset + 1) };
    Err(Diagnostic::error(code::UNREADABLE_FILE, message)
        .at(location)
        .help("pass a hosts file, such as `/etc/hosts`")
        .into())
}

fn title_comment(release: &Release) -> String {
    format!("# rmq: names of the RocketMQ cluster {}/{}", release.namespace, release.name)
}

fn format_entry((address, record): &(Ipv4Addr, Record)) -> String {
    format!("{address} {}", record.name)
}

/// Reports an existing hosts entry that maps an advertised name to a different address.
///
/// Appending our entry would not override it: resolvers use either the first matching line or all matching lines.
/// `start` is the byte offset of `line` in `file`.
fn find_conflict(records: &[(Ipv4Addr, Record)], line: &str, start: usize, file: SourceId) -> Option<Diagnostic> {
    let mut fields = line.split('#').next().unwrap_or_default().split_ascii_whitespace();
    // The first line of the file may start with a byte order mark.
    let address = fields.next()?.trim_start_matches('\u{feff}');
    let names: Vec<&str> = fields.collect();
    let is_named = |record: &Record| names.iter().any(|name| name.eq_ignore_ascii_case(&record.name));
    let (expected, record) =
        records.iter().find(|(expected, record)| is_named(record) && expected.to_string() != address)?;
    let location = Location { source: file, span: Span::new(start, start + line.trim_end().len()) };
    Some(conflict_error(record, address, *expected, location))
}

fn conflict_error(record: &Record, address: &str, expected: Ipv4Addr, location: Location) -> Diagnostic {
    // The field may be arbitrary text. Quote at most 45 characters, the length of the longest IPv6 address.
    let excerpt: String = address.chars().take(45).collect();
    let message = msg!("this hosts entry maps `{}` to {} instead of {}", record.name, excerpt.escape_debug(), expected);
    Diagnostic::error(code::NAME_TAKEN, message)
        .at(Some(location))
        .note("resolvers use either the first entry for a name or all of its entries")
        .help(
            "remove the name from this line, or fix `nodes` in the values; `rmq` updates only the lines between its \
             markers",
        )
}

fn broken_marker_error(file: SourceId, marker: &Range<usize>, markers: &Markers) -> Diagnostics {
    let location = Location { source: file, span: Span::new(marker.start, marker.end) };
    let help = msg!(
        "keep exactly one `{}` before the entries and one `{}` after them, or remove the entries and both markers",
        markers.begin(),
        markers.end()
    );
    let message = "this `rmq` marker comment is unmatched or duplicated";
    Diagnostic::error(code::BROKEN_MARKERS, message).at(Some(location)).help(help).into()
}
