//! Draws a client and its connection to the cluster.

use super::labels;
use super::model::{Client, Diagram};
use super::outage::Outage;
use super::svg_writer::{Font, Point, SvgWriter, truncate};
use crate::cluster::reach::{Position, Verdict};
use crate::i18n::Language;

pub(super) fn title(client: &Client, diagram: &Diagram, language: Language) -> String {
    let name = match client.position {
        Position::Outside => labels::OUTSIDE,
        Position::OtherCluster => labels::OTHER_CLUSTER,
        Position::OtherNamespace => labels::OTHER_NAMESPACE,
        Position::SameNamespace => match &diagram.namespace {
            Some(name) => {
                return labels::SAME_NAMESPACE.format(language, &[&truncate(name, 180, Font::Proportional(13))]);
            }
            None => labels::SAME_UNKNOWN_NAMESPACE,
        },
    };
    name.text(language).to_owned()
}

pub(super) fn verdict_label(client: &Client, language: Language) -> String {
    if let Some(outage) = client.outage {
        return outage.text(language);
    }
    match client.verdict {
        _ if client.is_unsure => labels::MAY_WORK.text(language).to_owned(),
        Verdict::Works => labels::WORKS.text(language).to_owned(),
        Verdict::WorksWithNames if client.names == 1 => labels::WORKS_WITH_NAME.text(language).to_owned(),
        Verdict::WorksWithNames => labels::WORKS_WITH_NAMES.format(language, &[&client.names.to_string()]),
        Verdict::Fails => labels::UNREACHABLE.text(language).to_owned(),
    }
}

/// Returns the CSS classes that colour a client.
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
pub(super) fn icon_verdict(client: &Client) -> Verdict {
    match client.outage {
        None if client.is_unsure => Verdict::WorksWithNames,
        None => client.verdict,
        Some(Outage::Pause(..)) => Verdict::Works,
        Some(Outage::CutOff | Outage::ExampleNodes | Outage::HasErrors) => Verdict::WorksWithNames,
        Some(Outage::Stops | Outage::Broken(_)) => Verdict::Fails,
    }
}

/// Draws a tick or a bar in a circle, or an exclamation mark in a diamond. The icons differ in shape, not only colour.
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

/// Draws an arrow to the cluster. It is dashed if the client first needs DNS configuration.
pub(super) fn draw_arrow(svg: &mut SvgWriter, (x, from): Point, to: i32, verdict: Verdict) {
    let down = if to > from { 1 } else { -1 };
    let neck = to - down * 8;
    let dashes = if verdict == Verdict::Works { "way" } else { "way once" };
    svg.path(&format!("M{x} {from}V{neck}"), dashes);
    svg.path(&format!("M{} {neck}h10l-5 {}z", x - 5, down * 8), "sign");
}

/// Draws a blocked connection: a short line that ends in a bar.
pub(super) fn draw_blocked(svg: &mut SvgWriter, (x, from): Point, down: i32) {
    svg.path(&format!("M{x} {from}v{}m-8 0h16", down * 22), "way");
}

/// Draws a client's box and its connection. `tip` is the y coordinate of the cluster's edge.
pub(super) fn draw(
    svg: &mut SvgWriter,
    diagram: &Diagram,
    language: Language,
    client: &Client,
    layout: (Point, i32, i32),
) {
    let ((x, y), width, tip) = layout;
    let down = if tip > y { 1 } else { -1 };
    let (line, from) = (x + 21, if down > 0 { y + 48 } else { y });
    svg.open_group(&[("class", css_class(client)), ("data-from", client.position.as_str())]);
    svg.rect((x, y), (width, 48), 6, "box");
    svg.text((x + 14, y + 20), &title(client, diagram, language), "head");
    draw_icon(svg, (line, y + 34), icon_verdict(client));
    svg.text((x + 36, y + 38), &verdict_label(client, language), "sign");
    let [first, second] = client.hops.map(|step| step.text(language));
    if client.verdict == Verdict::Fails {
        draw_blocked(svg, (line, from), down);
        svg.text((line + 15, from + down * 18 + 4), first, "small quiet");
        return svg.close_group();
    }
    let stops = [from + down * 18, from + down * 38];
    // Without an outage, the hop to the name servers always works.
    let [first_path, first_dot] = if client.outage.is_none() { ["way good", "sign good"] } else { ["way", "sign"] };
    svg.path(&format!("M{line} {from}V{}", stops[0]), first_path);
    draw_arrow(svg, (line, stops[0]), tip, client.verdict);
    svg.circle((line, stops[0]), 4, first_dot);
    if client.verdict == Verdict::Works {
        svg.circle((line, stops[1]), 4, "sign");
    } else {
        svg.path(&format!("M{line} {}l6 6-6 6-6-6z", stops[1] - 6), "sign");
    }
    svg.text((line + 15, stops[0] + 4), first, "small quiet");
    svg.text((line + 15, stops[1] + 4), second, if client.verdict == Verdict::Works { "small quiet" } else { "small" });
    svg.close_group();
}
