//! Draws a cluster as an SVG diagram: Pod placement, replication, and client connectivity.
//!
//! [`Diagram`] is the model. `panel` draws the elements, `wide` and `narrow` lay them out, and `labels` has the text.
//!
//! **Invariant:** text widths are estimated without font metrics, so the same values give the same bytes everywhere.

mod client;
mod config;
mod hops;
mod labels;
mod manifests;
mod model;
mod narrow;
mod outage;
mod panel;
mod ports;
mod svg_writer;
mod wide;
mod zones;

pub use model::Diagram;

use svg_writer::SvgWriter;

use crate::i18n::Language;
use crate::macros::string_enum;

string_enum! {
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
pub struct SvgOptions {
    /// The width, which selects the layout.
    pub width: Width,
    /// The language of the labels.
    pub language: Language,
    /// True for a standalone SVG file, which embeds its CSS. False for the web UI, which forbids inline styles.
    pub is_alone: bool,
}

/// The colours of a standalone SVG. The web UI defines CSS variables with the same names.
const COLOURS_CSS: &str = include_str!("colours.css");
const SHAPES_CSS: &str = include_str!("shapes.css");

/// The SVG elements that a layout has drawn, with the total size in pixels.
struct Drawing {
    svg: SvgWriter,
    width: i32,
    height: i32,
}

/// Returns the diagram as an SVG document.
pub fn svg(diagram: &Diagram, options: SvgOptions) -> String {
    let Drawing { svg: content, width, height } = match options.width {
        Width::Wide => wide::draw(diagram, options.language),
        Width::Narrow => narrow::draw(diagram, options.language),
    };
    // The element IDs start with the layout's name, so that one page can contain both layouts.
    let key = options.width.as_str();
    let title = labels::TITLE.format(options.language, &[&diagram.name]);
    let mut svg = SvgWriter::default();
    svg.push_raw(&format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" \
         role=\"img\" aria-labelledby=\"{key}-title {key}-text\">"
    ));
    svg.push_element("title", &format!("{key}-title"), &title);
    svg.push_element("desc", &format!("{key}-text"), &alt_text(diagram, options.language));
    let is_standalone_file = options.is_alone;
    if is_standalone_file {
        svg.push_raw("<style>");
        svg.push_raw(COLOURS_CSS);
        svg.push_raw(SHAPES_CSS.trim_end());
        svg.push_raw("</style>");
    }
    let (corner_radius, background_class) = (12, "ground");
    svg.rect((0, 0), (width, height), corner_radius, background_class);
    svg.push_raw(&content.into_text());
    svg.push_raw("</svg>\n");
    svg.into_text()
}

/// Returns the alternative text for screen readers: the replication summary, the zones and every client verdict.
fn alt_text(diagram: &Diagram, language: Language) -> String {
    let clients = diagram.clients.iter().map(|client| {
        let title = client::title(client, diagram, language);
        format!("{title}: {}", client::verdict_label(client, language))
    });
    let replication = diagram.replication.map(|replication| replication.text(language));
    let zones =
        (diagram.zone_count > 0).then(|| labels::ZONE_COUNT.format(language, &[&diagram.zone_count.to_string()]));
    let all: Vec<String> = replication.into_iter().chain(zones).chain(clients).collect();
    all.join("; ")
}
