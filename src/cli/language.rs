//! What the program says beside findings, in the language of the user.

use crate::cli::io;
use crate::diagnostic::Sentence;
use crate::i18n::Language;
use crate::i18n::chinese;
use crate::output::report::Tongue;

/// Returns a sentence in Chinese, if the user reads Chinese and it is known.
pub(crate) fn translated(english: &str) -> Option<String> {
    if io::language() == Language::Chinese { chinese::sentence(english) } else { None }
}

/// Returns a sentence in the language of the user.
pub(crate) fn sentence(sentence: &Sentence) -> String {
    (TONGUE.sentence)(sentence).unwrap_or_else(|| sentence.to_string())
}

/// Translates reports.
pub(crate) const TONGUE: Tongue = Tongue {
    text: translated,
    sentence: |sentence| match io::language() {
        Language::Chinese => chinese::said_in_chinese(sentence),
        Language::English => None,
    },
};

/// Returns help, hints or questions in the language of the user: only the last column, because the others are commands.
pub(crate) fn lines(text: &str) -> String {
    let line = |line: &str| {
        let (columns, said) = line.rfind("  ").map_or(("", line), |end| line.split_at(end + 2));
        columns.to_owned() + &translated(said.trim_end()).unwrap_or_else(|| said.to_owned())
    };
    text.split('\n').map(line).collect::<Vec<_>>().join("\n")
}
