//! Faults in healthy manifests, each with what `rmq lint` says to it; `tests/data/lint/kinds.txt` tells how they are written.

use std::fs;
use std::io::{Error, Result};
use std::path::Path;

/// One fault in a healthy cluster.
#[derive(Clone, Debug)]
pub struct Fault {
    /// The file with the cluster.
    pub base: String,
    /// What was done to it.
    pub about: String,
    /// The manifests with the fault.
    pub text: String,
    /// The findings.
    pub wanted: Vec<String>,
}

/// Returns the findings that the comments of a file expect.
pub fn expected(text: &str) -> Vec<String> {
    text.lines().filter_map(|line| line.strip_prefix("#! ")).map(str::to_owned).collect()
}

/// Returns the faults of `kinds.txt` in a folder.
pub fn read(folder: &Path) -> Result<Vec<Fault>> {
    fs::read_to_string(folder.join("kinds.txt"))?.split("\n== ").skip(1).map(|case| fault(folder, case)).collect()
}

fn fault(folder: &Path, case: &str) -> Result<Fault> {
    let mut lines = case.lines().take_while(|line| !line.is_empty() && !line.starts_with('#')).peekable();
    let head = lines.next().unwrap_or_default();
    let wrong = |line: &str| Error::other(format!("{head}: `{line}` does not fit"));
    let (base, about) = head.split_once(": ").ok_or_else(|| wrong(head))?;
    let mut text = fs::read_to_string(folder.join(base))?;
    let mut wanted = expected(&text);
    while let Some(line) = lines.next() {
        match line.split_at_checked(2) {
            Some(("- ", old)) => {
                let new = std::iter::from_fn(|| lines.next_if(|line| line.starts_with('+')));
                let new: Vec<&str> = new.map(|line| line.get(2..).unwrap_or_default()).collect();
                change(&mut text, old, &new.join("\n")).ok_or_else(|| wrong(line))?;
            }
            Some(("! ", finding)) => wanted.push(finding.to_owned()),
            Some(("? ", mended)) => {
                wanted.remove(wanted.iter().position(|it| it == mended).ok_or_else(|| wrong(line))?);
            }
            _ => return Err(wrong(line)),
        }
    }
    Ok(Fault { base: base.to_owned(), about: about.to_owned(), text, wanted })
}

/// Replaces a text that stands once; a line of which nothing is left goes too.
fn change(text: &mut String, old: &str, new: &str) -> Option<()> {
    let (old, start) = match old.split_once(" | ") {
        Some((old, behind)) => (old, text.get(..text.rfind(behind)?)?.rfind(old)?),
        None => (old, text.find(old).filter(|first| text.rfind(old) == Some(*first))?),
    };
    text.replace_range(start..start + old.len(), new);
    let before = text.get(..start)?.rfind('\n').map_or(0, |end| end + 1);
    let after = text.get(start..)?.find('\n').map_or(text.len(), |end| start + end + 1);
    if new.trim_matches('\n').is_empty() && text.get(before..after)?.trim().is_empty() {
        text.replace_range(before..after, "");
    }
    Some(())
}
