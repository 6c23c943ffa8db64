//! Extracts the examples of the manual, so that tests can run them.

/// Returns the text before each fenced code block, the block's language, and its code.
pub fn all_blocks(page: &str) -> impl Iterator<Item = (&str, &str, &str)> {
    let mut pieces = page.split("```");
    std::iter::from_fn(move || {
        let before = pieces.next()?;
        let (language, code) = pieces.next()?.split_once('\n')?;
        Some((before, language, code))
    })
}

/// Returns the code blocks in one language.
pub fn blocks<'a>(page: &'a str, language: &str) -> Vec<&'a str> {
    all_blocks(page).filter(|(_, found, _)| *found == language).map(|(.., code)| code).collect()
}

/// Returns the code blocks that follow a marker, such as `<!-- runs -->`.
pub fn blocks_after<'a>(page: &'a str, marker: &str) -> Vec<&'a str> {
    all_blocks(page).filter(|(before, ..)| before.contains(marker)).map(|(.., code)| code).collect()
}
