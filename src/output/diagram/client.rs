//! Draws a client and its connection to the cluster.

use super::loss::Outage;
use super::pen::{Font, Pen, Point, fit};
use super::picture::{Client, Picture};
use super::said;
use crate::cluster::reach::{Position, Verdict};
use crate::i18n::Language;

pub(super) fn who(client: &Client, picture: &Picture, language: Language) -> String {
    let name = match client.position {
        Position::Outside => said::OUTSIDE,
        Position::OtherCluster => said::OTHER_CLUSTER,
        Position::OtherNamespace => said::OTHER_NAMESPACE,
        Position::SameNamespace => match &picture.namespace {
            Some(name) => return said::SAME_NAMESPACE.with(language, &[&fit(name, 180, Font::Plain(13))]),
            None => said::NEAR,
        },
    };
    name.text(language).to_owned()
}

pub(super) fn verdict(client: &Client, language: Language) -> String {
    if let Some(outage) = client.outage {
        return outage.text(language);
    }
    match client.verdict {
        _ if client.is_unsure => said::MAY_WORK.text(language).to_owned(),
        Verdict::Works => said::WORKS.text(language).to_owned(),
        Verdict::WorksWithNames if client.names == 1 => said::WORKS_WITH_NAME.text(language).to_owned(),
        Verdict::WorksWithNames => said::WORKS_WITH_NAMES.with(language, &[&client.names.to_string()]),
        Verdict::Fails => said::CLOSED.text(language).to_owned(),
    }
}

/// Returns the CSS classes that colour a client.
pub(super) fn state(client: &Client) -> &'static str {
    match (client.outage, signed(client)) {
        (Some(Outage::Pause(..)), _) => "good back",
        (Some(_), Verdict::Fails) => "bad",
        (None, Verdict::Fails) => "shut",
        (_, Verdict::WorksWithNames) => "care",
        (_, Verdict::Works) => "good",
    }
}

/// Returns the verdict that the status icon shows. A short pause counts as working.
pub(super) fn signed(client: &Client) -> Verdict {
    match client.outage {
        None if client.is_unsure => Verdict::WorksWithNames,
        None => client.verdict,
        Some(Outage::Pause(..)) => Verdict::Works,
        Some(Outage::CutOff | Outage::Example | Outage::Doubted) => Verdict::WorksWithNames,
        Some(Outage::Stops | Outage::Broken(_)) => Verdict::Fails,
    }
}

/// Draws a tick or a bar in a circle, or an exclamation mark in a diamond. The icons differ in shape, not only colour.
pub(super) fn sign(pen: &mut Pen, (x, y): Point, verdict: Verdict) {
    match verdict {
        Verdict::Works => {
            pen.dot((x, y), 7, "sign");
            pen.path(&format!("M{} {y}l2 2.5 4-5", x - 3), "cut");
        }
        Verdict::WorksWithNames => {
            pen.path(&format!("M{x} {}l8 8-8 8-8-8z", y - 8), "sign");
            pen.path(&format!("M{x} {}v4.5m0 2v1.6", y - 4), "cut");
        }
        Verdict::Fails => {
            pen.dot((x, y), 7, "sign");
            pen.path(&format!("M{} {y}h8", x - 4), "cut");
        }
    }
}

/// Draws an arrow to the cluster. It is dashed if the client first needs DNS configuration.
pub(super) fn arrow(pen: &mut Pen, (x, from): Point, to: i32, verdict: Verdict) {
    let down = if to > from { 1 } else { -1 };
    let neck = to - down * 8;
    let dashes = if verdict == Verdict::Works { "way" } else { "way once" };
    pen.path(&format!("M{x} {from}V{neck}"), dashes);
    pen.path(&format!("M{} {neck}h10l-5 {}z", x - 5, down * 8), "sign");
}

/// Draws a blocked connection: a short line that ends in a bar.
pub(super) fn stump(pen: &mut Pen, (x, from): Point, down: i32) {
    pen.path(&format!("M{x} {from}v{}m-8 0h16", down * 22), "way");
}

/// Draws a client's box and its connection. `tip` is the y coordinate of the cluster's edge.
pub(super) fn way_in(pen: &mut Pen, picture: &Picture, language: Language, one: &Client, place: (Point, i32, i32)) {
    let ((x, y), width, tip) = place;
    let down = if tip > y { 1 } else { -1 };
    let (line, from) = (x + 21, if down > 0 { y + 48 } else { y });
    pen.begin(&[("class", state(one)), ("data-from", one.position.word())]);
    pen.rect((x, y), (width, 48), 6, "box");
    pen.text((x + 14, y + 20), &who(one, picture, language), "head");
    sign(pen, (line, y + 34), signed(one));
    pen.text((x + 36, y + 38), &verdict(one, language), "sign");
    let [first, second] = one.steps.map(|step| step.text(language));
    if one.verdict == Verdict::Fails {
        stump(pen, (line, from), down);
        pen.text((line + 15, from + down * 18 + 4), first, "small quiet");
        return pen.end();
    }
    let stops = [from + down * 18, from + down * 38];
    // Without an outage, the hop to the name servers always works.
    let [first_way, first_stop] = if one.outage.is_none() { ["way good", "sign good"] } else { ["way", "sign"] };
    pen.path(&format!("M{line} {from}V{}", stops[0]), first_way);
    arrow(pen, (line, stops[0]), tip, one.verdict);
    pen.dot((line, stops[0]), 4, first_stop);
    if one.verdict == Verdict::Works {
        pen.dot((line, stops[1]), 4, "sign");
    } else {
        pen.path(&format!("M{line} {}l6 6-6 6-6-6z", stops[1] - 6), "sign");
    }
    pen.text((line + 15, stops[0] + 4), first, "small quiet");
    pen.text((line + 15, stops[1] + 4), second, if one.verdict == Verdict::Works { "small quiet" } else { "small" });
    pen.end();
}
