//! The 360-pixel layout, with one row per node. Replication is drawn vertically.

use super::panel::Panel;
use super::pen::{Font, Pen, Point, fit, width};
use super::picture::{Client, Picture, Pod};
use super::{Drawing, client, said};
use crate::cluster::reach::Verdict;
use crate::i18n::Language;

const WIDTH: i32 = 360;
/// The top of the cluster panel, and the height of the client area above and below it.
const TOP: i32 = 38;
const CLIENTS: i32 = 118;
/// The left edge and the width of the left column, the right column, and a full-width column.
const LEFT: (i32, i32) = (26, 150);
const RIGHT: (i32, i32) = (184, 150);
const WHOLE: (i32, i32) = (26, 308);
const LINE: i32 = 40;
/// The maximum number of nodes that are drawn, and of boxes in one column of a node.
const NODES: usize = 9;
const PODS: usize = 4;

pub(super) fn draw(picture: &Picture, language: Language) -> Drawing {
    let around = if picture.clients.is_empty() { 0 } else { CLIENTS };
    let top = TOP + around;
    let mut panel = Panel::new(picture, language, top);
    head(&mut panel);
    let brokers: Vec<[i32; 2]> = (0..picture.node_count().min(NODES)).filter_map(|at| node(&mut panel, at)).collect();
    loose(&mut panel);
    if let ([first, .., last], true) = (brokers.as_flattened(), picture.groups.has_copies()) {
        panel.below.path(&format!("M322 {first}V{last}"), "copies");
    }
    let bottom = panel.y;
    let height = bottom + around + 20;
    let mut pen = Pen::default();
    if picture.is_placed {
        pen.rect((10, top - 28), (340, height - top + 18), 10, "frame");
        pen.text((334, top - 10), said::KUBERNETES.text(language), "small quiet end");
    }
    panel.put(&mut pen, (18, top), 324);
    if let Some((far, near)) = picture.clients.split_at_checked(2) {
        clients(&mut pen, picture, language, far, (10, 10, 340));
        way(&mut pen, far, (30, 102), top);
        clients(&mut pen, picture, language, near, (18, bottom + 28, 324));
        way(&mut pen, near, (38, bottom + 28), bottom);
    }
    Drawing { pen, width: WIDTH, height }
}

fn head(panel: &mut Panel) {
    let (picture, language) = (panel.picture, panel.language);
    let name = if picture.name.is_empty() { picture.about(language) } else { picture.name.clone() };
    panel.pen.text((26, panel.y + 21), &fit(&name, 300, Font::Mono(13)), "mono head");
    panel.y += 31;
    if let Some(copies) = picture.copies {
        panel.pen.text((26, panel.y + 7), &fit(&copies.text(language), 300, Font::Plain(12)), "quiet");
        panel.y += 17;
    }
    if !picture.findings.is_empty() {
        panel.findings(&picture.findings.iter().collect::<Vec<_>>(), (334, panel.y + 8));
        panel.y += 18;
    }
}

/// Draws a node, and returns the y coordinates of its first and last broker box.
fn node(panel: &mut Panel, number: usize) -> Option<[i32; 2]> {
    let picture = panel.picture;
    panel.below.path(&format!("M18 {}h324", panel.y), "line");
    if picture.is_placed {
        name(panel, number);
    }
    panel.y += if picture.is_placed { 34 } else { 14 };
    let rows = picture.rows.iter().flat_map(|row| row.pods.iter().enumerate());
    let groups = picture.groups.brokers.iter().flat_map(|members| members.iter().enumerate());
    let is_here = |member: &(usize, &Pod)| picture.node_of(*member) == number;
    let servers: Vec<&Pod> = rows.filter(is_here).map(|(_, pod)| pod).collect();
    let brokers: Vec<&Pod> = groups.filter(is_here).map(|(_, pod)| pod).collect();
    let heights = [panel.y + 15, panel.y + 15 + (lines(&brokers) - 1) * LINE];
    column(panel, LEFT, &servers, Some(number));
    column(panel, if picture.rows.is_empty() { WHOLE } else { RIGHT }, &brokers, Some(number));
    panel.y += lines(&servers).max(lines(&brokers)) * LINE + 2;
    (!brokers.is_empty()).then_some(heights)
}

/// Draws the header of a node: its name, and its address or a note that Kubernetes picks the node.
fn name(panel: &mut Panel, number: usize) {
    let (y, (address, font, classes)) = (panel.y, panel.beside_node(number, 150, panel.picker()));
    let name = fit(&panel.picture.node_label(number, panel.language), 278 - width(&address, font), Font::Plain(13));
    panel.begin_node(number, 18, (324, 32));
    panel.pen.text((26, y + 19), &name, "head");
    panel.pen.text((312, y + 19), &address, classes);
    panel.pen.end();
}

/// Draws Pods in a column. If there are too many, the last box represents the rest.
fn column(panel: &mut Panel, (x, room): (i32, i32), pods: &[&Pod], node: Option<usize>) {
    let (single, rest) = pods.split_at(pods.len().min(PODS - 1));
    for (here, y) in single.chunks(1).chain([rest]).zip((panel.y..).step_by(LINE as usize)) {
        let Some(first) = here.first() else { continue };
        panel.line(here, node, (x, y), room, false);
        panel.office(first, (x + room - 12, y + 30));
    }
}

fn loose(panel: &mut Panel) {
    if panel.picture.loose.is_empty() {
        return;
    }
    panel.below.path(&format!("M18 {}h324", panel.y), "line");
    panel.pen.text((26, panel.y + 18), said::ANY_NODE.text(panel.language), "small quiet");
    panel.y += 28;
    let pods: Vec<&Pod> = panel.picture.loose.iter().collect();
    let (left, right) = pods.split_at(pods.len().div_ceil(2));
    column(panel, LEFT, left, None);
    column(panel, RIGHT, right, None);
    panel.y += lines(left) * LINE;
}

fn lines(pods: &[&Pod]) -> i32 {
    i32::try_from(pods.len().min(PODS)).unwrap_or(1)
}

fn clients(pen: &mut Pen, picture: &Picture, language: Language, clients: &[Client], (x, y, width): (i32, i32, i32)) {
    pen.rect((x, y), (width, 92), 6, "box");
    pen.path(&format!("M{x} {}h{width}", y + 46), "line");
    for (one, top) in clients.iter().zip([y, y + 46]) {
        pen.begin(&[("class", client::state(one)), ("data-from", one.position.word())]);
        client::sign(pen, (x + 20, top + 23), client::signed(one));
        pen.text((x + 38, top + 19), &client::who(one, picture, language), "head");
        pen.text((x + 38, top + 36), &client::verdict(one, language), "sign");
        pen.end();
    }
}

/// Draws one connection for these clients, with the best of their verdicts.
fn way(pen: &mut Pen, clients: &[Client], from: Point, tip: i32) {
    let of = |wanted| clients.iter().find(|one| one.verdict == wanted);
    let best = of(Verdict::Works).or_else(|| of(Verdict::WorksWithNames));
    pen.begin(&[("class", best.map_or("shut", client::state))]);
    match best {
        Some(best) => client::arrow(pen, from, tip, best.verdict),
        None => client::stump(pen, from, if tip > from.1 { 1 } else { -1 }),
    }
    pen.end();
}
