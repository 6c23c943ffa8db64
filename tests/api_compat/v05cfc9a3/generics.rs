//! The released traits, and the generic trait implementations.
//!
//! The other files check an implementation for one type argument, or for `'static`. This file checks it for all.

use std::borrow::Cow;
use std::fmt::{Debug, Display};
use std::ops::Deref;

use rmq::cluster::model::{Acknowledged, Model};
use rmq::cluster::reach::Access;
use rmq::cluster::{Cluster, Fact};
use rmq::diagnostic::sentence::{Put, PutSentence, PutText};
use rmq::diagnostic::{Diagnostics, Gap, Report, Sentence};
use rmq::yaml::{Entry, FieldPath, Mapping, Node, Value};
use serde::Deserializer;
use serde::de::IntoDeserializer;
use serde::de::value::Error;

use super::Common;

/// Like `traits!`, for any arguments of the generic parameters in brackets.
macro_rules! generic_traits {
    ($([$($generic:tt)+] $name:ty: $bound:path;)+) => {$(
        const _: () = {
            fn check<$($generic)+>(value: $name) -> impl $bound {
                value
            }
        };
    )+};
}

/// Implements both traits as a program would: a new required method or supertrait is a breaking change.
struct Implementor;

impl PutSentence for Implementor {
    fn gap(&self) -> Gap {
        Gap::Text(String::new())
    }
}

impl PutText for Implementor {
    fn gap(&self) -> Gap {
        Gap::Text(String::new())
    }
}

functions! {
    PutSentence::gap(this: &dyn PutSentence) -> Gap;
    PutText::gap(this: &dyn PutText) -> Gap;
    ['a] Model::from(cluster: &'a Cluster) -> Model;
    ['a] Acknowledged::from(cluster: &'a Cluster) -> Acknowledged;
    ['a] Access::from(cluster: &'a Cluster) -> Access;
    ['a] Sentence::from(text: &'a str) -> Sentence;
    ['a] Sentence::from(text: &'a String) -> Sentence;
    ['a] Sentence::from(text: Cow<'a, str>) -> Sentence;
    ['a] Sentence::from(sentence: &'a Sentence) -> Sentence;
    ['a] Sentence::eq(this: &Sentence, text: &&'a str) -> bool;
    ['a] Value::from(text: &'a str) -> Value;
    ['a, const N: usize] FieldPath::from(keys: [&'a str; N]) -> FieldPath;
    [T] Report::from(result: Result<T, Diagnostics>) -> Report<T>;
}

generic_traits! {
    ['a] Put<&'a Sentence>: PutSentence;
    ['a, 'b] Put<&'a &'b Sentence>: PutSentence;
    ['a, 'b, T: Display] &'a Put<&'b T>: PutText;
    [T] Fact<T>: Deref<Target = T>;
    [T: Clone] Fact<T>: Clone;
    [T: Common] Fact<T>: Common;
    [T: Debug] Fact<T>: Debug;
    [T: Eq] Fact<T>: Eq;
    [T: PartialEq] Fact<T>: PartialEq;
    [T: Clone] Report<T>: Clone;
    [T: Common] Report<T>: Common;
    [T: Debug] Report<T>: Debug;
    [T: Default] Report<T>: Default;
    ['a] &'a Mapping: IntoIterator<Item = &'a Entry, IntoIter = std::slice::Iter<'a, Entry>>;
    ['a] &'a mut Mapping: IntoIterator<Item = &'a mut Entry, IntoIter = std::slice::IterMut<'a, Entry>>;
    ['a] &'a Node: Deserializer<'a, Error = Error>;
    ['a] &'a Node: IntoDeserializer<'a, Error, Deserializer = &'a Node>;
}

traits! {
    Mapping: IntoIterator<IntoIter = std::vec::IntoIter<Entry>>;
    Put<String>: Send, Sync, Unpin, std::panic::RefUnwindSafe, std::panic::UnwindSafe;
}
