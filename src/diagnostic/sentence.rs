//! A user-facing message: an English template with `{}` placeholders, and the arguments that fill them.
//!
//! The template is the message's key in the Chinese catalogue (`i18n::chinese`). User input goes into the arguments.

use std::borrow::Cow;
use std::fmt;
use std::ops::Deref;

use serde::{Serialize, Serializer};

use crate::diagnostic::redact::{Text, hide, hide_in_quotes};

/// A formatted English message that keeps its template and arguments, so that it can be translated later.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sentence {
    english: Box<str>,
    /// `None` if the message was created from plain text.
    template: Option<&'static str>,
    args: Box<[Gap]>,
}

/// The argument for one placeholder of a message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Gap {
    /// A name, a number or user input.
    Text(String),
    /// A nested message.
    Sentence(Sentence),
}

/// The template of [`Sentence::suggestion`]. It identifies a suggestion, whatever its wording.
const SUGGESTION: &str = "did you mean `{}`?";

impl Sentence {
    /// Formats a template with its arguments. Secrets between backticks are masked.
    pub fn new(template: &'static str, arguments: Vec<Gap>) -> Self {
        let mut pieces = template.split("{}");
        let mut english = pieces.next().unwrap_or_default().to_owned();
        let mut masked_args = Vec::with_capacity(arguments.len());
        for (piece, argument) in pieces.zip(arguments) {
            let is_quoted = english.matches('`').count() % 2 == 1;
            let argument = match argument {
                Gap::Text(text) if is_quoted => Gap::Text(hide(&text, Text::Value)),
                argument => argument,
            };
            english += argument.english();
            english += piece;
            masked_args.push(argument);
        }
        // A key and its secret value can be in different arguments. Such a message keeps only its masked text.
        let masked = hide_in_quotes(&english);
        if masked == english {
            Self { english: english.into(), template: Some(template), args: masked_args.into() }
        } else {
            masked.into()
        }
    }

    /// Returns the "did you mean" message for a misspelt name.
    pub(crate) fn suggestion(name: &str) -> Self {
        Self::new(SUGGESTION, vec![Gap::Text(name.to_owned())])
    }

    pub(crate) fn is_suggestion(&self) -> bool {
        self.template == Some(SUGGESTION)
    }

    /// Returns the template, with `{}` for each argument.
    pub fn template(&self) -> &str {
        self.template.unwrap_or(&self.english)
    }

    /// Returns the formatted English text.
    pub fn as_str(&self) -> &str {
        &self.english
    }

    /// Returns the arguments, in the order of the placeholders.
    pub fn gaps(&self) -> &[Gap] {
        &self.args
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

/// Keeps comparisons with string literals compiling for the public fields that the first release typed as `String`.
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
        Self { english: hide_in_quotes(&text).into(), template: None, args: Box::default() }
    }
}

/// Implements `From` for string types. The resulting message has no arguments.
macro_rules! impl_from_text {
    ($($text:ty),+) => {$(
        impl From<$text> for Sentence {
            fn from(text: $text) -> Self {
                String::from(text).into()
            }
        }
    )+};
}

impl_from_text!(&str, &String, Cow<'_, str>, Box<str>, char);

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

/// Wraps a macro argument. Method resolution then prefers the impl for nested messages to the one for `Display`.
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

/// Creates a message from a template and its arguments.
///
/// The template needs an entry in the catalogue in src/i18n/chinese; tests/chinese.rs lists the missing ones.
macro_rules! say {
    ($template:literal $(, $arg:expr)* $(,)?) => {
        $crate::diagnostic::Sentence::new($template, vec![$({
            #[allow(unused_imports, reason = "each argument uses only one of the two traits")]
            use $crate::diagnostic::sentence::{PutSentence as _, PutText as _};
            (&$crate::diagnostic::sentence::Put(&$arg)).gap()
        }),*])
    };
}
pub(crate) use say;
