//! The placeholders of message templates: `{}` takes the next argument, and `{1}` names one.

/// Calls `write` with each piece of literal text, and the index of the argument that follows it.
pub(crate) fn walk(template: &str, write: &mut dyn FnMut(&str, Option<usize>)) {
    let mut next_index = 0..;
    for piece in template.split_inclusive('}') {
        match piece.strip_suffix('}').and_then(|piece| piece.rsplit_once('{')) {
            Some((text, "")) => write(text, next_index.next()),
            Some((text, number)) if let Ok(index) = number.parse() => write(text, Some(index)),
            _ => write(piece, None),
        }
    }
}

/// Inserts the arguments verbatim. A placeholder without an argument is kept.
pub(crate) fn fill(template: &str, args: &[&str]) -> String {
    let mut filled = String::new();
    walk(template, &mut |text, index| {
        filled.extend([text, index.map_or("", |index| args.get(index).unwrap_or(&"{}"))]);
    });
    filled
}
