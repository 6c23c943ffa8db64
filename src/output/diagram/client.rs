//! Draws a client and its connection to the cluster.

use super::labels;
use super::model::{Client, Diagram};
use super::outage::Outage;
use super::svg_writer::{Font, Point, SvgWriter, truncate};
use crate::cluster::reach::{Position, Verdict};
use crate::i18n::Language;

/// Returns the heading of a client's box, which says where the client runs.
pub(super) fn title(client: &Client, diagram: &Diagram, language: Language) -> String {
    let name = match client.position {
        Position::Outside => labels::OUTSIDE,
        Position::OtherCluster => labels::OTHER_CLUSTER,
        Position::OtherNamespace => labels::OTHER_NAMESPACE,
        Position::SameNamespace => match &diagram.namespace {
            Some(name) => {
                let (max_width_px, font) = (180, Font::Proportional(13));
                return labels::SAME_NAMESPACE.format(language, &[&truncate(name, max_width_px, font)]);
            }
            None => labels::SAME_NAMESPACE_UNNAMED,
        },
    };
    name.text(language).to_owned()
}

/// Returns the status text in a client's box: the outage if there is one, and otherwise whether it can connect.
pub(super) fn verdict_label(client: &Client, language: Language) -> String {
    if let Some(outage) = client.outage {
        return outage.text(language);
    }
    if client.is_uncertain {
        return labels::MAY_WORK.text(language).to_owned();
    }
    match client.verdict {
        Verdict::Works => labels::WORKS.text(language).to_owned(),
        Verdict::WorksWithNames if client.unconfigured_names == 1 => labels::WORKS_WITH_NAME.text(language).to_owned(),
        Verdict::WorksWithNames => labels::WORKS_WITH_NAMES.format(language, &[&client.unconfigured_names.to_string()]),
        Verdict::Fails => labels::UNREACHABLE.text(language).to_owned(),
    }
}

/// Returns the CSS classes that colour a client: `good` if it works, `care` if it needs attention, `bad` during an
/// outage, and `shut` if it has no access. `back` marks a client that resumes after a pause.
pub(super) fn css_class(client: &Client) -> &'static str {
    match (client.outage, icon_verdict(client)) {
        (Some(Outage::Pause(..)), _) => "good back",
        (Some(_), Verdict::Fails) => "bad",
        (None, Verdict::Fails) => "shut",
        (_, Verdict::WorksWithNames) => "care",
        (_, Verdict::Works) => "good",
    }
}

/// Returns the verdict that the status icon shows. A short pause counts as working.
///
/// `WorksWithNames` selects the warning icon, so it also stands for every state that is uncertain or needs attention.
pub(super) fn icon_verdict(client: &Client) -> Verdict {
    match client.outage {
        None if client.is_uncertain => Verdict::WorksWithNames,
        None => client.verdict,
        Some(Outage::Pause(..)) => Verdict::Works,
        Some(Outage::CutOff | Outage::ExampleNodes | Outage::HasErrors) => Verdict::WorksWithNames,
        Some(Outage::Stops | Outage::Broken(_)) => Verdict::Fails,
    }
}

/// Draws the status icon: a tick, an exclamation mark or a bar. The shapes differ, so colour is not the only cue.
/// The CSS class `sign` fills the background shape with the status colour, and `cut` draws the symbol on it.
pub(super) fn draw_icon(svg: &mut SvgWriter, (x, y): Point, verdict: Verdict) {
    match verdict {
        Verdict::Works => {
            svg.circle((x, y), 7, "sign");
            svg.path(&format!("M{} {y}l2 2.5 4-5", x - 3), "cut");
        }
        Verdict::WorksWithNames => {
            svg.path(&format!("M{x} {}l8 8-8 8-8-8z", y - 8), "sign");
            svg.path(&format!("M{x} {}v4.5m0 2v1.6", y - 4), "cut");
        }
        Verdict::Fails => {
            svg.circle((x, y), 7, "sign");
            svg.path(&format!("M{} {y}h8", x - 4), "cut");
        }
    }
}

/// Draws a vertical arrow from a client to the cluster. `from` and `to` are the y coordinates of its start and its tip.
/// The arrow is dashed if the client needs DNS configuration before it can connect.
pub(super) fn draw_arrow(svg: &mut SvgWriter, (x, from): Point, to: i32, verdict: Verdict) {
    let direction = if to > from { 1 } else { -1 };
    let arrowhead_height = 8;
    let arrowhead_y = to - direction * arrowhead_height;
    // The CSS class `way` draws a connection line, `once` makes it dashed, and `sign` fills with the status colour.
    let line_classes = if verdict == Verdict::Works { "way" } else { "way once" };
    svg.path(&format!("M{x} {from}V{arrowhead_y}"), line_classes);
    svg.path(&format!("M{} {arrowhead_y}h10l-5 {}z", x - 5, direction * arrowhead_height), "sign");
}

/// Draws a blocked connection: a short line that ends in a bar.
/// The line starts at `(x, from)`. `direction` is 1 to draw it downwards, and -1 to draw it upwards.
pub(super) fn draw_blocked(svg: &mut SvgWriter, (x, from): Point, direction: i32) {
    // A line of 22 pixels, then a bar of 16 pixels across it. `way` is the CSS class of connection lines.
    svg.path(&format!("M{x} {from}v{}m-8 0h16", direction * 22), "way");
}

/// Draws a client's box and its connection to the cluster.
///
/// `layout` holds the top left corner of the box, the width of the box, and the y coordinate of the cluster's edge.
/// In the CSS classes, `way` is a connection line, `sign` takes the status colour, and `quiet` is muted text.
pub(super) fn draw(
    svg: &mut SvgWriter,
    diagram: &Diagram,
    language: Language,
    client: &Client,
    layout: (Point, i32, i32),
) {
    let ((x, y), width, cluster_edge_y) = layout;
    let direction = if cluster_edge_y > y { 1 } else { -1 };
    let box_height = 48;
    // The connection leaves the box on the side that faces the cluster.
    let line_x = x + 21;
    let start_y = if direction > 0 { y + box_height } else { y };
    let (first_hop_y, second_hop_y) = (start_y + direction * 18, start_y + direction * 38);
    svg.open_group(&[("class", css_class(client)), ("data-from", client.position.as_str())]);
    svg.rect((x, y), (width, box_height), 6, "box");
    svg.text((x + 14, y + 20), &title(client, diagram, language), "head");
    draw_icon(svg, (line_x, y + 34), icon_verdict(client));
    svg.text((x + 36, y + 38), &verdict_label(client, language), "sign");
    let [first_hop, second_hop] = client.hops.map(|hop| hop.text(language));
    if client.verdict == Verdict::Fails {
        draw_blocked(svg, (line_x, start_y), direction);
        svg.text((line_x + 15, first_hop_y + 4), first_hop, "small quiet");
        return svg.close_group();
    }
    // Unless an outage is shown, the first hop (to the name servers) is drawn as working.
    let (line_class, dot_class) = if client.outage.is_none() { ("way good", "sign good") } else { ("way", "sign") };
    svg.path(&format!("M{line_x} {start_y}V{first_hop_y}"), line_class);
    draw_arrow(svg, (line_x, first_hop_y), cluster_edge_y, client.verdict);
    svg.circle((line_x, first_hop_y), 4, dot_class);
    if client.verdict == Verdict::Works {
        svg.circle((line_x, second_hop_y), 4, "sign");
    } else {
        // A diamond instead of a dot marks a hop that needs DNS configuration.
        svg.path(&format!("M{line_x} {}l6 6-6 6-6-6z", second_hop_y - 6), "sign");
    }
    svg.text((line_x + 15, first_hop_y + 4), first_hop, "small quiet");
    svg.text(
        (line_x + 15, second_hop_y + 4),
        second_hop,
        if client.verdict == Verdict::Works { "small quiet" } else { "small" },
    );
    svg.close_group();
}
