//! Draws a cluster as an SVG diagram: Pod placement, replication, and client connectivity.
//!
//! [`Picture`] is the model. `panel` draws the elements, `wide` and `narrow` lay them out, and `labels` has the text.
//!
//! **Invariant:** text widths are estimated without font metrics, so the same values give the same bytes everywhere.

mod client;
mod config;
mod loss;
mod manifests;
mod narrow;
mod panel;
mod pen;
mod picture;
mod ports;
mod said;
mod steps;
mod wide;

pub use picture::Picture;

use pen::Pen;

use crate::i18n::Language;
use crate::macros::words;

words! {
    /// The width of a diagram.
    Width {
        /// 800 pixels.
        Wide = "wide",
        /// 360 pixels, for phones.
        Narrow = "narrow",
    }
}

/// The options for drawing a diagram.
#[derive(Clone, Copy, Debug)]
pub struct Look {
    /// The width, which selects the layout.
    pub width: Width,
    /// The language of the labels.
    pub language: Language,
    /// True to embed the styles. The web UI has them in its style sheet, and forbids inline styles.
    pub is_alone: bool,
}

/// The colours of a standalone SVG. The web UI defines CSS variables with the same names.
const COLOURS: &str = include_str!("colours.css");
const SHAPES: &str = include_str!("shapes.css");

struct Drawing {
    pen: Pen,
    width: i32,
    height: i32,
}

/// Returns the diagram as an SVG document.
pub fn svg(picture: &Picture, look: Look) -> String {
    let Drawing { pen: drawn, width, height } = match look.width {
        Width::Wide => wide::draw(picture, look.language),
        Width::Narrow => narrow::draw(picture, look.language),
    };
    let (key, title) = (look.width.word(), said::TITLE.with(look.language, &[&picture.name]));
    let mut pen = Pen::default();
    pen.raw(&format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" \
         role=\"img\" aria-labelledby=\"{key}-title {key}-text\">"
    ));
    pen.element("title", &format!("{key}-title"), &title);
    pen.element("desc", &format!("{key}-text"), &description(picture, look.language));
    if look.is_alone {
        pen.raw("<style>");
        pen.raw(COLOURS);
        pen.raw(SHAPES.trim_end());
        pen.raw("</style>");
    }
    pen.rect((0, 0), (width, height), 12, "ground");
    pen.raw(&drawn.into_text());
    pen.raw("</svg>\n");
    pen.into_text()
}

/// Returns the alternative text for screen readers: the replication summary and every client verdict.
fn description(picture: &Picture, language: Language) -> String {
    let clients = picture.clients.iter().map(|client| {
        let who = client::who(client, picture, language);
        format!("{who}: {}", client::verdict(client, language))
    });
    let all: Vec<String> = picture.copies.map(|copies| copies.text(language)).into_iter().chain(clients).collect();
    all.join("; ")
}
