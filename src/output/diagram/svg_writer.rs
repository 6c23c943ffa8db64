//! Writes SVG elements, and estimates text widths.

use std::fmt::Write;

/// The x and y coordinates in pixels, from the top left corner.
pub(super) type Point = (i32, i32);

/// Accumulates SVG markup.
#[derive(Clone, Debug, Default)]
pub(super) struct SvgWriter(String);

impl SvgWriter {
    pub(super) fn into_text(self) -> String {
        self.0
    }

    /// Appends markup without escaping it.
    pub(super) fn push_raw(&mut self, markup: &str) {
        self.0.push_str(markup);
    }

    /// Appends the element `<name id="id">text</name>`. Only `text` is escaped.
    pub(super) fn push_element(&mut self, name: &str, id: &str, text: &str) {
        // Writing to a String cannot fail.
        let _ = write!(self.0, "<{name} id=\"{id}\">{}</{name}>", escape(text));
    }

    /// Adds the tooltip of the enclosing group.
    pub(super) fn push_tooltip(&mut self, text: &str) {
        let _ = write!(self.0, "<title>{}</title>", escape(text));
    }

    /// Adds text at a point. The CSS classes decide whether the text starts, is centred or ends at that point.
    pub(super) fn text(&mut self, (x, y): Point, text: &str, classes: &str) {
        let class = if classes.is_empty() { String::new() } else { format!(" class=\"{classes}\"") };
        let _ = write!(self.0, "<text x=\"{x}\" y=\"{y}\"{class}>{}</text>", escape(text));
    }

    pub(super) fn rect(&mut self, (x, y): Point, (width, height): Point, radius: i32, class: &str) {
        let _ = write!(
            self.0,
            "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"{radius}\" class=\"{class}\"/>"
        );
    }

    /// Adds a `<path>` element. `data` is its `d` attribute.
    pub(super) fn path(&mut self, data: &str, classes: &str) {
        let _ = write!(self.0, "<path d=\"{data}\" class=\"{classes}\"/>");
    }

    pub(super) fn circle(&mut self, (x, y): Point, radius: i32, classes: &str) {
        let _ = write!(self.0, "<circle cx=\"{x}\" cy=\"{y}\" r=\"{radius}\" class=\"{classes}\"/>");
    }

    /// Opens a `<g>` element. Attributes with an empty value are omitted.
    pub(super) fn open_group(&mut self, attributes: &[(&str, &str)]) {
        self.0.push_str("<g");
        for (name, value) in attributes.iter().filter(|(_, value)| !value.is_empty()) {
            let _ = write!(self.0, " {name}=\"{}\"", escape(value));
        }
        self.0.push('>');
    }

    pub(super) fn close_group(&mut self) {
        self.0.push_str("</g>");
    }
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// A font family with its size in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Font {
    /// A proportional font.
    Proportional(i32),
    /// A monospace font.
    Mono(i32),
}

/// Estimates the width of a text in pixels, rounded up.
///
/// A character counts as 0.61 em in a monospace font and 0.58 em otherwise. A Chinese character counts as 1 em.
pub(super) fn width(text: &str, font: Font) -> i32 {
    let (size, em_percent) = match font {
        Font::Proportional(size) => (size, 58),
        Font::Mono(size) => (size, 61),
    };
    let is_cjk = |ch: char| ch > '\u{2e80}';
    let total_em_percent: i32 = text.chars().map(|ch| if is_cjk(ch) { 100 } else { em_percent }).sum();
    (total_em_percent * size + 99) / 100
}

/// Truncates a text with an ellipsis if it is wider than `max_width`.
pub(super) fn truncate(text: &str, max_width: i32, font: Font) -> String {
    if width(text, font) <= max_width {
        return text.to_owned();
    }
    let mut kept: String = text.to_owned();
    while kept.pop().is_some() {
        let cut = format!("{kept}…");
        if width(&cut, font) <= max_width {
            return cut;
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_text_is_truncated_with_an_ellipsis() {
        for (text, max_width, expected) in [
            ("broker-0", 100, "broker-0"),
            ("broker-0", 40, "brok…"),
            ("节点一二三", 40, "节点…"),
            ("broker-0", 3, ""),
            ("", 0, ""),
        ] {
            assert_eq!(truncate(text, max_width, Font::Mono(12)), expected, "{text} in {max_width}");
        }
    }

    #[test]
    fn text_is_escaped() {
        let mut svg = SvgWriter::default();
        svg.text((1, 2), "<a b=\"c\">&", "");
        assert_eq!(svg.into_text(), "<text x=\"1\" y=\"2\">&lt;a b=&quot;c&quot;&gt;&amp;</text>");
    }
}
