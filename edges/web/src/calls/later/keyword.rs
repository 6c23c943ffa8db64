//! Deserialises CLI keywords, such as `java`, into entries of the library's tables.

use rmq::clients::code::{self, Language};
use rmq::clients::coredns::distribution::Distribution;
use serde::de::{Deserialize, Deserializer, Error};

/// A table entry that is deserialised from its keyword.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Keyword<T>(pub(crate) T);

/// A type that can be looked up by keyword.
pub(crate) trait FromKeyword: Sized {
    /// Returns `None` for an unknown keyword.
    fn parse(keyword: &str) -> Option<Self>;
}

impl FromKeyword for &'static Language {
    fn parse(keyword: &str) -> Option<Self> {
        code::language(keyword)
    }
}

impl FromKeyword for &'static Distribution {
    fn parse(keyword: &str) -> Option<Self> {
        Distribution::parse(keyword)
    }
}

impl<'de, T: FromKeyword> Deserialize<'de> for Keyword<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let keyword = String::deserialize(deserializer)?;
        T::parse(&keyword)
            .map(Self)
            .ok_or_else(|| D::Error::custom(format!("unknown keyword `{}`", keyword.escape_debug())))
    }
}
