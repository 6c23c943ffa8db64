//! Embedded text files that a plain `render` does not read: translations, manual pages and sample clients.
//!
//! With the feature `compressed-text`, build.rs compresses them into one archive, which is unpacked on first use.

/// The contents of a file. [`embed!`] creates it.
#[cfg(not(feature = "compressed-text"))]
#[derive(Clone, Copy, Debug)]
pub(crate) struct EmbeddedText(pub &'static str);

/// The start and the end of a file in the archive. [`embed!`] creates it.
#[cfg(feature = "compressed-text")]
#[derive(Clone, Copy, Debug)]
pub(crate) struct EmbeddedText(pub [usize; 2]);

impl EmbeddedText {
    #[cfg(not(feature = "compressed-text"))]
    pub(crate) fn text(self) -> &'static str {
        self.0
    }

    #[cfg(feature = "compressed-text")]
    pub(crate) fn text(self) -> &'static str {
        static ARCHIVE: std::sync::LazyLock<Option<String>> = std::sync::LazyLock::new(|| {
            let compressed = include_bytes!(concat!(env!("OUT_DIR"), "/text.deflate"));
            String::from_utf8(miniz_oxide::inflate::decompress_to_vec(compressed).ok()?).ok()
        });
        let [start, end] = self.0;
        // build.rs wrote both the archive and the offsets, so the lookup cannot fail.
        ARCHIVE.as_ref().and_then(|archive| archive.get(start..end)).unwrap_or_default()
    }
}

/// Embeds a file that build.rs lists. The arguments are the parts of its path, from the root of the package.
macro_rules! embed {
    ($($path:literal),+) => {{
        #[cfg(not(feature = "compressed-text"))]
        let file = include_str!(concat!(env!("OUT_DIR"), "/", $($path),+));
        #[cfg(feature = "compressed-text")]
        #[allow(clippy::unreadable_literal, reason = "generated code")]
        let file = include!(concat!(env!("OUT_DIR"), "/", $($path),+));
        $crate::embedded::EmbeddedText(file)
    }};
}

pub(crate) use embed;
