//! What `rmq` says: a sentence with gaps, and what stands in them.
//!
//! The sentence itself is known in both languages (see [`super::chinese`]). What users have written is in the gaps, and stays
//! as it is.

use std::borrow::Cow;
use std::fmt;
use std::ops::Deref;

use serde::{Serialize, Serializer};

use crate::diagnostic::redact::{Text, hide, hide_in_quotes};

/// A sentence that was said.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sentence {
    english: Box<str>,
    /// The sentence with `{}` for each gap; nothing when it has none.
    template: Option<&'static str>,
    gaps: Box<[Gap]>,
}

/// What stands in a gap.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Gap {
    /// Names, numbers, and whatever users have written.
    Text(String),
    /// A sentence again.
    Sentence(Sentence),
}

/// The template of [`Sentence::suggestion`]. It identifies a suggestion, whatever its wording.
const SUGGESTION: &str = "did you mean `{}`?";

impl Sentence {
    /// Fills the gaps of a sentence; a secret between backticks is masked.
    pub fn new(template: &'static str, gaps: Vec<Gap>) -> Self {
        let mut pieces = template.split("{}");
        let mut english = pieces.next().unwrap_or_default().to_owned();
        let mut filled = Vec::with_capacity(gaps.len());
        for (piece, gap) in pieces.zip(gaps) {
            let is_quoted = english.matches('`').count() % 2 == 1;
            let gap = match gap {
                Gap::Text(text) if is_quoted => Gap::Text(hide(&text, Text::Value)),
                gap => gap,
            };
            english += gap.english();
            english += piece;
            filled.push(gap);
        }
        // A name and its secret can stand in two gaps.
        let hidden = hide_in_quotes(&english);
        if hidden == english {
            Self { english: english.into(), template: Some(template), gaps: filled.into() }
        } else {
            hidden.into()
        }
    }

    /// Returns the sentence that proposes the correct spelling of a name.
    pub(crate) fn suggestion(name: &str) -> Self {
        Self::new(SUGGESTION, vec![Gap::Text(name.to_owned())])
    }

    pub(crate) fn is_suggestion(&self) -> bool {
        self.template == Some(SUGGESTION)
    }

    /// Returns the sentence with `{}` for each gap.
    pub fn template(&self) -> &str {
        self.template.unwrap_or(&self.english)
    }

    /// Returns the sentence in English.
    pub fn as_str(&self) -> &str {
        &self.english
    }

    /// Returns what stands in the gaps.
    pub fn gaps(&self) -> &[Gap] {
        &self.gaps
    }
}

impl Gap {
    fn english(&self) -> &str {
        match self {
            Self::Text(text) => text,
            Self::Sentence(sentence) => sentence,
        }
    }
}

impl Deref for Sentence {
    type Target = str;

    fn deref(&self) -> &str {
        &self.english
    }
}

impl AsRef<str> for Sentence {
    fn as_ref(&self) -> &str {
        self
    }
}

/// Programs compare it with texts: some fields had a `String` in the first release.
impl PartialEq<&str> for Sentence {
    fn eq(&self, other: &&str) -> bool {
        self.as_str() == *other
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.english)
    }
}

impl Serialize for Sentence {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self)
    }
}

impl From<String> for Sentence {
    fn from(text: String) -> Self {
        Self { english: hide_in_quotes(&text).into(), template: None, gaps: Box::default() }
    }
}

/// Lets a sentence be made of a text without gaps.
macro_rules! made_of {
    ($($text:ty),+) => {$(
        impl From<$text> for Sentence {
            fn from(text: $text) -> Self {
                String::from(text).into()
            }
        }
    )+};
}

made_of!(&str, &String, Cow<'_, str>, Box<str>, char);

impl From<Sentence> for String {
    fn from(sentence: Sentence) -> Self {
        sentence.english.into()
    }
}

impl From<&Self> for Sentence {
    fn from(sentence: &Self) -> Self {
        sentence.clone()
    }
}

/// Tells a sentence from all else that can stand in a gap: where both traits fit, the compiler takes the first.
#[doc(hidden)]
pub struct Put<T>(pub T);

#[doc(hidden)]
pub trait PutSentence {
    fn gap(&self) -> Gap;
}

#[doc(hidden)]
pub trait PutText {
    fn gap(&self) -> Gap;
}

impl PutSentence for Put<&Sentence> {
    fn gap(&self) -> Gap {
        Gap::Sentence(self.0.clone())
    }
}

impl PutSentence for Put<&&Sentence> {
    fn gap(&self) -> Gap {
        Gap::Sentence((*self.0).clone())
    }
}

impl<T: fmt::Display> PutText for &Put<&T> {
    fn gap(&self) -> Gap {
        Gap::Text(self.0.to_string())
    }
}

/// Returns a sentence with these in its gaps. It must stand in src/i18n/chinese, too; a test names those that do not.
macro_rules! say {
    ($template:literal $(, $gap:expr)* $(,)?) => {
        $crate::diagnostic::Sentence::new($template, vec![$({
            #[allow(unused_imports, reason = "a gap is of one kind")]
            use $crate::diagnostic::sentence::{PutSentence as _, PutText as _};
            (&$crate::diagnostic::sentence::Put(&$gap)).gap()
        }),*])
    };
}
pub(crate) use say;
