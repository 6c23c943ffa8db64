//! The 800-pixel layout, with one column per node.

use super::panel::Panel;
use super::pen::{Font, Pen, fit, width};
use super::picture::{Picture, Pod, Row, amount};
use super::ports::{ports, room, room_for_name, span};
use super::{Drawing, client, said};
use crate::i18n::Language;
use crate::values::Mode;

const WIDTH: i32 = 800;
/// The left edge, width and top of the cluster panel. `TOP` applies if no clients are drawn above it.
const LEFT: i32 = 36;
const ROOM: i32 = 728;
const TOP: i32 = 56;
/// The height of the client area, both above and below the panel.
const CLIENTS: i32 = 108;
const RIGHT: i32 = LEFT + ROOM - 14;

/// With more nodes than this, the last column represents all remaining nodes.
const COLUMNS: usize = 4;
/// More broker groups than this are collapsed into one row, with a small square per group.
const GROUPS: usize = 3;

pub(super) fn draw(picture: &Picture, language: Language) -> Drawing {
    let top = if picture.clients.is_empty() { TOP } else { TOP + CLIENTS };
    let mut panel = Panel::new(picture, language, top);
    head(&mut panel);
    nodes(&mut panel);
    for one in &picture.rows {
        row(&mut panel, one);
    }
    brokers(&mut panel);
    loose(&mut panel);
    let bottom = panel.y;
    let low = bottom + 66;
    let height = bottom + 42 + if picture.clients.is_empty() { 0 } else { CLIENTS };
    let mut pen = Pen::default();
    if picture.is_placed {
        pen.rect((20, top - 36), (WIDTH - 40, height - top + 16), 10, "frame");
        pen.text((WIDTH - 36, top - 14), said::KUBERNETES.text(language), "quiet end");
    }
    panel.put(&mut pen, (LEFT, top), ROOM);
    let places = [(20, 20, 372, top), (408, 20, 372, top), (LEFT, low, 356, bottom), (408, low, 356, bottom)];
    for (one, (x, y, width, tip)) in picture.clients.iter().zip(places) {
        client::way_in(&mut pen, picture, language, one, ((x, y), width, tip));
    }
    Drawing { pen, width: WIDTH, height }
}

/// Returns the left and right edge of each column.
fn columns(panel: &Panel) -> Vec<(i32, i32)> {
    let count = i32::try_from(panel.columns.min(COLUMNS)).unwrap_or(1);
    (0..count).map(|column| (LEFT + column * ROOM / count, LEFT + (column + 1) * ROOM / count)).collect()
}

/// Returns the left edge and the width of a Pod's box in each column.
fn boxes(panel: &Panel) -> Vec<(i32, i32)> {
    columns(panel).into_iter().map(|(begin, end)| (begin + 14, (end - begin - 28).min(300))).collect()
}

fn is_roomy(panel: &Panel) -> bool {
    panel.columns < COLUMNS
}

/// Returns the Pods of a row or broker group that belong in a column.
fn in_column<'a>(panel: &Panel, pods: &'a [Pod], column: usize) -> Vec<&'a Pod> {
    let is_here =
        |(number, pod): &(usize, &Pod)| (pod.at.unwrap_or(*number) % panel.columns).min(COLUMNS - 1) == column;
    pods.iter().enumerate().filter(is_here).map(|(_, pod)| pod).collect()
}

fn node_of(panel: &Panel, column: usize) -> usize {
    if panel.picture.is_one_node { 0 } else { column }
}

fn head(panel: &mut Panel) {
    let (picture, language) = (panel.picture, panel.language);
    let name = fit(&picture.name, 200, Font::Mono(13));
    let copies = picture.copies.map(|copies| copies.text(language)).unwrap_or_default();
    let after = if name.is_empty() { 0 } else { width(&name, Font::Mono(13)) + 10 };
    let x = LEFT + 14 + after;
    let room = RIGHT - width(&copies, Font::Plain(12)) - 16 - x;
    for (x, text, classes) in [
        (LEFT + 14, name, "mono head"),
        (x, fit(&picture.about(language), room, Font::Plain(12)), "quiet"),
        (RIGHT, copies, "end"),
    ] {
        if !text.is_empty() {
            panel.pen.text((x, panel.y + 23), &text, classes);
        }
    }
    panel.y += 36;
}

fn nodes(panel: &mut Panel) {
    let rule = panel.y;
    panel.below.path(&format!("M{LEFT} {rule}h{ROOM}"), "line");
    if !panel.picture.is_placed {
        panel.y += 6;
        return;
    }
    let heads = if panel.picture.is_one_node { vec![(LEFT, LEFT + ROOM)] } else { columns(panel) };
    for (number, (begin, end)) in heads.into_iter().enumerate() {
        if number + 1 == COLUMNS && panel.columns > COLUMNS {
            let rest = said::MORE_NODES.with(panel.language, &[&(panel.columns - number).to_string()]);
            panel.pen.text((begin + 14, panel.y + 22), &rest, "head");
        } else {
            node(panel, number, (begin, end));
        }
    }
    panel.y += 34;
    dividers(panel, rule);
}

/// Draws the header of a node: its name, and its address or a note that Kubernetes picks the node.
fn node(panel: &mut Panel, number: usize, (begin, end): (i32, i32)) {
    let (picture, y, room) = (panel.picture, panel.y + 22, end - begin - 28);
    let picker = if is_roomy(panel) && number == 0 { panel.picker() } else { "" };
    let (address, font, classes) = panel.beside_node(number, room, picker);
    let address = fit(&address, room * 65 / 100, font);
    let name = fit(&picture.node_label(number, panel.language), room - width(&address, font) - 8, Font::Plain(13));
    panel.begin_node(number, begin, (end - begin, 34));
    panel.pen.text((begin + 14, y), &name, "head");
    if !address.is_empty() {
        panel.pen.text((end - 14, y), &address, classes);
    }
    panel.pen.end();
}

/// Draws the lines between the columns, from `from` down to the current y position.
fn dividers(panel: &mut Panel, from: i32) {
    for (x, _) in columns(panel).into_iter().skip(1).filter(|_| !panel.picture.is_one_node) {
        panel.below.path(&format!("M{x} {from}V{}", panel.y), "line");
    }
}

fn row(panel: &mut Panel, row: &Row) {
    // With narrow columns the title is wider than the first column, so the dividers start below it.
    let from = if is_roomy(panel) { panel.y } else { panel.y + 20 };
    panel.pen.text((LEFT + 14, panel.y + 14), row.title.text(panel.language), "small quiet");
    mark(panel, panel.y + 14, &[row.role.section()]);
    panel.y += 22;
    for (column, (x, width)) in boxes(panel).into_iter().enumerate() {
        let here = in_column(panel, &row.pods, column);
        panel.line(&here, Some(node_of(panel, column)), (x, panel.y), width, is_roomy(panel));
    }
    panel.y += 42;
    dividers(panel, from);
}

fn brokers(panel: &mut Panel) {
    let groups = &panel.picture.groups;
    let start = panel.y;
    let is_folded = groups.brokers.len() > GROUPS;
    panel.pen.text((LEFT + 14, panel.y + 18), &about_brokers(panel, is_folded), "small");
    mark(panel, panel.y + 18, &["broker", "external", "mode"]);
    panel.y += 26;
    let drawn = if is_folded { 1 } else { groups.brokers.len() };
    for number in 0..drawn {
        group(panel, number, is_folded);
    }
    if is_folded {
        squares(panel, groups.brokers.len());
    }
    let band = format!("M{} {start}h{}v{}h{}z", LEFT + 1, ROOM - 2, panel.y - start, 2 - ROOM);
    panel.below.path(&band, "band");
}

fn about_brokers(panel: &Panel, is_folded: bool) -> String {
    let groups = &panel.picture.groups;
    let count = groups.brokers.len().to_string();
    let said = match groups.mode {
        _ if groups.brokers.iter().flatten().any(|pod| pod.office.is_some()) => said::AT_WORST,
        Some(Mode::Standalone) if is_folded => return said::LONE_GROUPS.with(panel.language, &[&count]),
        Some(_) if is_folded => return said::GROUPS.with(panel.language, &[&count]),
        Some(Mode::Dledger) => said::BY_RAFT,
        Some(Mode::Controller) => said::BY_ELECTION,
        Some(Mode::Replicated) => said::BY_FIRST,
        Some(Mode::Standalone) => said::ALONE,
        None => said::KEEPERS,
    };
    said.text(panel.language).to_owned()
}

/// Draws the brokers of one group. If the groups are collapsed, draws all of them as one stack per node.
fn group(panel: &mut Panel, number: usize, is_folded: bool) {
    let groups = &panel.picture.groups;
    let boxes = boxes(panel);
    let members = groups.brokers.get(number).map_or(0, Vec::len).min(boxes.len());
    if let ([(first, _), .., (last, _)], true) = (boxes.get(..members).unwrap_or_default(), groups.has_copies()) {
        panel.pen.path(&format!("M{} {}H{}", first + 40, panel.y + 22, last + 9), "copies");
    }
    let shown = if is_folded { &groups.brokers } else { groups.brokers.get(number..=number).unwrap_or_default() };
    for (column, (x, width)) in boxes.into_iter().enumerate() {
        let here: Vec<&Pod> = shown.iter().flat_map(|members| in_column(panel, members, column)).collect();
        if let (Some(first), Some(last)) = (here.first(), here.last()) {
            panel.begin_pod(first, Some(node_of(panel, column)));
            stack(panel, (x, width), (first, last), here.len());
            panel.pen.end();
            panel.faults(&here, (x, panel.y), width);
            panel.office(first, (x + width, panel.y + 44));
        }
    }
    panel.y += 54;
}

fn stack(panel: &mut Panel, (x, width): (i32, i32), (first, last): (&Pod, &Pod), count: usize) {
    let (y, is_roomy, language) = (panel.y, is_roomy(panel), panel.language);
    if count > 1 {
        panel.pen.rect((x + 4, y + 4), (width, 44), 4, "box");
    }
    panel.pen.rect((x, y), (width, 44), 4, "box");
    let right = (x + width - 8, y + 18);
    if count == 1 {
        let name = fit(&first.label(), room_for_name(width, &first.ports, is_roomy), Font::Mono(12));
        panel.pen.text((x + 10, y + 18), &name, "mono");
        ports(&mut panel.pen, right, &first.ports, is_roomy);
    } else {
        panel.pen.text((x + 10, y + 18), &said::BROKERS.with(language, &[&count.to_string()]), "");
        if is_roomy {
            span(&mut panel.pen, right, first, last);
        }
    }
    let keeps = keeps(panel, count);
    if !keeps.is_empty() {
        panel.pen.text((x + 10, y + 35), &keeps, "small quiet");
    }
}

/// Returns the label with the total storage and memory of `count` brokers.
fn keeps(panel: &Panel, count: usize) -> String {
    let groups = &panel.picture.groups;
    let times = |bytes: u64| amount(bytes.saturating_mul(u64::try_from(count).unwrap_or(1)));
    let size = |size: Option<u64>| size.map(times).unwrap_or_default();
    let store = groups.store.map(|(store, bytes)| store.with(panel.language, &[&size(bytes)]));
    let memory = groups.memory.filter(|_| is_roomy(panel) && store.is_some());
    let memory = memory.map(|memory| said::MEMORY.with(panel.language, &[&times(memory)]));
    (store.unwrap_or_default() + &memory.unwrap_or_default()).trim().to_owned()
}

/// Draws one square per group, in blocks of ten. Above 100 groups, each square represents several.
fn squares(panel: &mut Panel, groups: usize) {
    let each = groups.div_ceil(100);
    let count = i32::try_from(groups.div_ceil(each)).unwrap_or(100);
    let place = |square: i32| LEFT + 14 + square / 10 * 70 + square % 10 * 6;
    let ways: Vec<String> = (0..count).map(|square| format!("M{} {}v8h4v-8z", place(square), panel.y + 6)).collect();
    panel.pen.path(&ways.concat(), "square");
    for square in (0..count).step_by(10) {
        let group = usize::try_from(square).unwrap_or(0) * each;
        panel.pen.text((place(square), panel.y + 26), &format!("g{group}"), "mono small quiet");
    }
    panel.y += 34;
}

fn loose(panel: &mut Panel) {
    let (picture, language) = (panel.picture, panel.language);
    panel.below.path(&format!("M{LEFT} {}h{ROOM}", panel.y), "line");
    let is_open = |pod: &Pod| pod.ports.iter().any(|port| port.outside.is_some());
    let mut all = picture.rows.iter().flat_map(|row| &row.pods).chain(picture.groups.brokers.iter().flatten());
    let has_open = all.any(is_open) || picture.loose.iter().any(is_open);
    if picture.loose.is_empty() && !has_open {
        return;
    }
    if !picture.loose.is_empty() {
        panel.pen.text((LEFT + 14, panel.y + 18), said::ANY_NODE.text(language), "small quiet");
    }
    if has_open {
        panel.pen.text((RIGHT - 28, panel.y + 18), said::OPEN.text(language), "small quiet end");
        panel.pen.rect((RIGHT - 22, panel.y + 8), (22, 12), 3, "open");
    }
    panel.y += 26;
    let mut x = LEFT + 14;
    for one in &picture.loose {
        let width = width(&one.label(), Font::Mono(12)) + 24 + one.ports.iter().map(|port| room(*port)).sum::<i32>();
        if x + width > RIGHT {
            (x, panel.y) = (LEFT + 14, panel.y + 38);
        }
        panel.line(&[one], None, (x, panel.y), width, true);
        x += width + 12;
    }
    panel.y += if picture.loose.is_empty() { 4 } else { 42 };
}

/// Draws the findings about these values sections at the right end of a row.
fn mark(panel: &mut Panel, y: i32, sections: &[&str]) {
    let is_in_row = |path: &str| path.split(['.', '[']).next().is_some_and(|section| sections.contains(&section));
    let here = panel.picture.findings.iter().filter(|found| found.path.as_deref().is_some_and(is_in_row));
    panel.findings(&here.collect::<Vec<_>>(), (RIGHT, y));
}
