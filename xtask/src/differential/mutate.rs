//! Mutates valid multi-document YAML into invalid or unusual input.

/// A deterministic pseudo-random number generator (`SplitMix64`).
pub(super) struct Rng(u64);

impl Rng {
    pub(super) fn new(seed: u64) -> Self {
        Self(seed)
    }

    /// Returns a pseudo-random number below `limit`, or 0 if `limit` is 0. The constants are those of `SplitMix64`.
    pub(super) fn next_below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        let limit = u64::try_from(limit.max(1)).unwrap_or(u64::MAX);
        usize::try_from((mixed ^ (mixed >> 31)) % limit).unwrap_or_default()
    }

    pub(super) fn choose<'a, T>(&mut self, items: &'a [T]) -> Option<&'a T> {
        items.get(self.next_below(items.len()))
    }
}

/// Fragments to insert, chosen to exercise a YAML parser's edge cases.
const MUTATION_FRAGMENTS: [&str; 30] = [
    "\"", "'", ":", ": ", "- ", "#", " #", "&a ", "*a", "!!str ", "|\n", ">-\n", "{", "}", "[", "]", ",", "? ", "\n",
    "\r\n", "\t", " ", "---\n", "...\n", "\u{feff}", "\u{85}", "\u{2028}", "中", "<<: *a\n", "\\",
];

/// Takes one or two documents from the seeds, and applies up to three mutations.
pub(super) fn mutated_input(seeds: &[String], rng: &mut Rng) -> String {
    let mut input = random_document(seeds, rng);
    if rng.next_below(3) == 0 {
        input = format!("{input}---\n{}", random_document(seeds, rng));
    }
    for _ in 0..=rng.next_below(3) {
        input = mutate(&input, rng);
    }
    input
}

fn random_document(seeds: &[String], rng: &mut Rng) -> String {
    let seed = rng.choose(seeds).map_or("", String::as_str);
    let documents: Vec<&str> = seed.split("---\n").collect();
    let text = (*rng.choose(&documents).unwrap_or(&"")).to_owned();
    if text.is_empty() || text.ends_with('\n') { text } else { text + "\n" }
}

/// Applies one random mutation: uses CRLF, drops the final newline, or deletes, duplicates or changes a line.
fn mutate(input: &str, rng: &mut Rng) -> String {
    let mut lines: Vec<String> = input.split_inclusive('\n').map(str::to_owned).collect();
    let line_index = rng.next_below(lines.len());
    let fragment = rng.choose(&MUTATION_FRAGMENTS).copied().unwrap_or_default();
    match rng.next_below(8) {
        0 => return input.replace('\n', "\r\n"),
        1 => return input.trim_end_matches('\n').to_owned(),
        2 => {
            if line_index < lines.len() {
                lines.remove(line_index);
            }
        }
        // Insert a copy of a random line.
        3 => lines.insert(line_index, rng.choose(&lines.clone()).cloned().unwrap_or_default()),
        mutation_kind => {
            if let Some(line) = lines.get_mut(line_index) {
                *line = mutate_line(line, mutation_kind, fragment, rng);
            }
        }
    }
    lines.concat()
}

/// Changes a line as `mutation_kind` selects. If that kind is unknown or does not apply, inserts `fragment`.
fn mutate_line(line: &str, mutation_kind: usize, fragment: &str, rng: &mut Rng) -> String {
    const CHANGE_INDENTATION: usize = 4;
    const RESTYLE_VALUE: usize = 5;
    const REPLACE_OR_DELETE_CHARACTER: usize = 6;
    match (mutation_kind, line.trim_end().split_once(": ")) {
        (CHANGE_INDENTATION, _) => " ".repeat(rng.next_below(4)) + line.strip_prefix("  ").unwrap_or(line),
        (RESTYLE_VALUE, Some((key, value))) => {
            let forms = [
                format!("{key}: \"{value}\"\n"),
                format!("{key}: '{value}'\n"),
                format!("{key}: &a {value}\n"),
                format!("{key}: !!str {value}\n"),
                format!("{key}:   {value}   # {fragment}\n"),
                format!("{key}:\n\n              {value}\n"),
                format!("{key}: >-\n              {value}\n"),
                format!("{key}: {{a: {value}}}\n"),
            ];
            rng.choose(&forms).cloned().unwrap_or_default()
        }
        _ => {
            let offsets: Vec<usize> = line.char_indices().map(|(offset, _)| offset).collect();
            let start = rng.choose(&offsets).copied().unwrap_or_default();
            let (before, after) = line.split_at(start);
            if mutation_kind != REPLACE_OR_DELETE_CHARACTER {
                return format!("{before}{fragment}{after}");
            }
            let replacement = if rng.next_below(2) == 0 { "" } else { fragment };
            let after_character: String = after.chars().skip(1).collect();
            format!("{before}{replacement}{after_character}")
        }
    }
}
