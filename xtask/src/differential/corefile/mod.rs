//! A differential test on mutated Corefiles. CoreDNS and `rmq` must reject the same files, and parse all other files
//! identically. Merging a cluster's entries must not change how CoreDNS parses the rest of a Corefile.

mod merged;

use anyhow::{Result, ensure};

use super::answer::{self, INVALID_RESULT, NEEDS_IMPORTS_RESULT};
use super::mutate::Rng;
use crate::process;
use crate::tools::go_oracle;

/// A fixed seed, so that every run tests the same inputs.
const SEED: u64 = 6;
const MUTATED_INPUT_COUNT: usize = 10_000;

/// Fragments to insert, chosen to exercise the parser's edge cases.
const MUTATION_FRAGMENTS: [&str; 40] = [
    "{",
    "}",
    " { ",
    " } ",
    "{\n",
    "}\n",
    "\n",
    "\r\n",
    "\r",
    " ",
    "\t",
    "#",
    " # ",
    "\"",
    "\\\"",
    "\\",
    ",",
    ", ",
    ":",
    ":53",
    ".",
    "..",
    "//",
    "import ",
    "import s\n",
    "import *.conf\n",
    "import a.conf\n",
    "(s) {\n errors\n}\n",
    "(s)",
    "{$A}",
    "{%A%}",
    "{$}",
    "\u{feff}",
    "\u{a0}",
    "中",
    "dns://",
    "tls://",
    "/24",
    "\"\"",
    "\u{85}",
];

/// Parses mutated Corefiles with both CoreDNS and `rmq`, and fails if the results differ.
pub fn run() -> Result<()> {
    let oracle = go_oracle::build()?;
    let cases = casebook::read(&process::project_root().join("tests/corefile/cases.txt"))?;
    let seeds: Vec<String> = cases.into_iter().map(|case| case.text).collect();
    let mut rng = Rng::new(SEED);
    let texts: Vec<String> = (0..MUTATED_INPUT_COUNT).map(|_| mutated_input(&seeds, &mut rng)).collect();
    let borrowed: Vec<&str> = texts.iter().map(String::as_str).collect();
    let mut rejected = 0;
    let mut undecided = 0;
    let mut failures = Vec::new();
    for (text, coredns_result) in texts.iter().zip(go_oracle::parse_corefiles(&oracle, &borrowed)?) {
        let rmq_result = answer::parse_to_json(text);
        rejected += usize::from(coredns_result.as_str() == Some(INVALID_RESULT));
        undecided += usize::from(coredns_result.as_str() == Some(NEEDS_IMPORTS_RESULT));
        if !answer::parsers_agree(text, &rmq_result, &coredns_result) {
            failures.push((text, rmq_result, coredns_result));
        }
    }
    println!(
        "    {MUTATED_INPUT_COUNT} mutated inputs: {rejected} rejected by both, {undecided} depend on files, {} wrong",
        failures.len()
    );
    for (text, rmq_result, coredns_result) in failures.iter().take(5) {
        eprintln!("    {text:?}\n      ours   {rmq_result}\n      theirs {coredns_result}");
    }
    ensure!(failures.is_empty(), "{} Corefiles are parsed differently by CoreDNS", failures.len());
    let one_percent = MUTATED_INPUT_COUNT / 100;
    ensure!(undecided < 5 * one_percent, "{undecided} inputs are inconclusive, because they import files");
    ensure!(
        rejected > 10 * one_percent && rejected < 90 * one_percent,
        "{rejected} inputs are rejected; expected between 10 % and 90 %"
    );
    merged::run(&oracle, &seeds, &texts)
}

/// Picks one Corefile from `seeds`, or splices two together, and applies up to four mutations.
fn mutated_input(seeds: &[String], rng: &mut Rng) -> String {
    let seed = |rng: &mut Rng| rng.choose(seeds).cloned().unwrap_or_default();
    let mut text = seed(rng);
    if rng.next_below(4) == 0 {
        let other = seed(rng);
        let (head, _) = text.split_at(random_offset(&text, rng));
        let (_, tail) = other.split_at(random_offset(&other, rng));
        text = format!("{head}{tail}");
    }
    for _ in 0..=rng.next_below(4) {
        text = mutate(&text, rng);
    }
    text
}

/// Returns a random character boundary.
fn random_offset(text: &str, rng: &mut Rng) -> usize {
    let offsets: Vec<usize> = text.char_indices().map(|(offset, _)| offset).chain([text.len()]).collect();
    rng.choose(&offsets).copied().unwrap_or_default()
}

/// Mutates at random: CRLF line endings, truncation, a deletion, a line or whitespace change, or an insertion.
fn mutate(text: &str, rng: &mut Rng) -> String {
    let start = random_offset(text, rng);
    let fragment = rng.choose(&MUTATION_FRAGMENTS).copied().unwrap_or_default();
    match rng.next_below(10) {
        0 => text.replace('\n', "\r\n"),
        1 => text.split_at(start).0.to_owned(),
        2 => delete_a_few_bytes(text, start, rng),
        3 | 4 => mutate_lines(text, rng),
        5 => mutate_whitespace(text, rng),
        _ => {
            let (before, after) = text.split_at(start);
            format!("{before}{fragment}{after}")
        }
    }
}

/// Deletes a few bytes at `start`. Returns the text unchanged if the deletion would split a character.
fn delete_a_few_bytes(text: &str, start: usize, rng: &mut Rng) -> String {
    let two_random_chars = text.chars().skip(rng.next_below(text.len())).take(2);
    let end = start + two_random_chars.map(char::len_utf8).sum::<usize>();
    let mut mutated = text.to_owned();
    if text.is_char_boundary(end) {
        mutated.replace_range(start..end, "");
    }
    mutated
}

/// Removes a random line, or duplicates it at a random position.
fn mutate_lines(text: &str, rng: &mut Rng) -> String {
    let mut lines: Vec<&str> = text.split_inclusive('\n').collect();
    let (from, to) = (rng.next_below(lines.len()), rng.next_below(lines.len()));
    let Some(line) = lines.get(from).copied() else { return text.to_owned() };
    if rng.next_below(2) == 0 {
        lines.remove(from);
    } else {
        lines.insert(to, line);
    }
    lines.concat()
}

/// Replaces a random space with a newline, or the reverse.
fn mutate_whitespace(text: &str, rng: &mut Rng) -> String {
    let (from, to) = if rng.next_below(2) == 0 { (' ', '\n') } else { ('\n', ' ') };
    let offsets: Vec<usize> = text.match_indices(from).map(|(offset, _)| offset).collect();
    let Some(offset) = rng.choose(&offsets).copied() else { return text.to_owned() };
    let mut text = text.to_owned();
    text.replace_range(offset..=offset, &to.to_string());
    text
}
