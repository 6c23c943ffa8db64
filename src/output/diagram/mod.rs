//! The map of a cluster as SVG: who runs where, how messages are copied, and who comes in from where.
//!
//! [`Picture`] says what is drawn, `panel` how, `wide` and `narrow` where; `said` holds the words.
//!
//! **Invariant:** no font is measured: every place is counted, so the same values give the same bytes everywhere.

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
    /// The room that a map has.
    Width {
        /// 800 pixels.
        Wide = "wide",
        /// 360 pixels, for a telephone.
        Narrow = "narrow",
    }
}

/// How a map is drawn.
#[derive(Clone, Copy, Debug)]
pub struct Look {
    /// The room that it has.
    pub width: Width,
    /// Its language.
    pub language: Language,
    /// Whether it stands alone, with its own colours. A page has them in its style sheet, and forbids others.
    pub is_alone: bool,
}

/// The colours of a map that stands alone; a page has its own of the same names.
const COLOURS: &str = include_str!("colours.css");
const SHAPES: &str = include_str!("shapes.css");

struct Drawing {
    pen: Pen,
    width: i32,
    height: i32,
}

/// Returns the map as one SVG document.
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

/// Says every verdict, for whoever does not see the picture.
fn description(picture: &Picture, language: Language) -> String {
    let clients = picture.clients.iter().map(|client| {
        let who = client::who(client, picture, language);
        format!("{who}: {}", client::verdict(client, language))
    });
    let all: Vec<String> = picture.copies.map(|copies| copies.text(language)).into_iter().chain(clients).collect();
    all.join("; ")
}
