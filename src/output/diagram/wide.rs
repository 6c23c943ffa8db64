//! The 800-pixel layout, with one column per node. If there are zones and many nodes, it has one column per zone.

use super::model::{Diagram, Pod, Row, format_bytes};
use super::panel::{Panel, ZONE_HEIGHT, brokers_title};
use super::ports::{draw_port_range, draw_ports, name_width, port_width};
use super::svg_writer::{Font, SvgWriter, truncate, width};
use super::{Drawing, client, labels};
use crate::i18n::Language;

const WIDTH: i32 = 800;
/// The x coordinate of the cluster panel's left edge.
const PANEL_LEFT: i32 = 36;
const PANEL_WIDTH: i32 = 728;
/// The y coordinate of the cluster panel's top edge, if no clients are drawn above it.
const PANEL_TOP: i32 = 56;
/// The height of the client area, both above and below the panel.
const CLIENTS_HEIGHT: i32 = 108;
/// The x coordinate at which right-aligned text in the panel ends.
const TEXT_RIGHT: i32 = PANEL_LEFT + PANEL_WIDTH - 14;

/// The maximum number of node columns. With more nodes, the last column represents all remaining nodes.
const MAX_COLUMNS: usize = 4;
/// The maximum number of broker group rows. More groups are collapsed into one row, with a small square per group.
const MAX_GROUPS: usize = 3;

/// Draws the whole diagram in the wide layout: external clients, the cluster panel, then in-cluster clients. The
/// numbers are pixel coordinates.
pub(super) fn draw(diagram: &Diagram, language: Language) -> Drawing {
    let top = if diagram.clients.is_empty() { PANEL_TOP } else { PANEL_TOP + CLIENTS_HEIGHT };
    let mut panel = Panel::new(diagram, language, top);
    draw_header(&mut panel);
    panel.draw_example_zones_note(PANEL_LEFT + 14);
    draw_nodes(&mut panel);
    for row in &diagram.rows {
        draw_row(&mut panel, row);
    }
    draw_brokers(&mut panel);
    draw_unpinned_pods(&mut panel);
    let bottom = panel.y;
    let lower_clients_y = bottom + 66;
    let height = bottom + 42 + if diagram.clients.is_empty() { 0 } else { CLIENTS_HEIGHT };
    let mut svg = SvgWriter::default();
    if diagram.has_placement {
        svg.rect((20, top - 36), (WIDTH - 40, height - top + 16), 10, "frame");
        svg.text((WIDTH - 36, top - 14), labels::KUBERNETES.text(language), "quiet end");
    }
    panel.write_layers(&mut svg, (PANEL_LEFT, top), PANEL_WIDTH);
    // For each client: the x, y and width of its box, and the y coordinate of the cluster edge that it connects to.
    let client_bounds = [
        (20, 20, 372, top),
        (408, 20, 372, top),
        (PANEL_LEFT, lower_clients_y, 356, bottom),
        (408, lower_clients_y, 356, bottom),
    ];
    for (item, (x, y, width, cluster_edge_y)) in diagram.clients.iter().zip(client_bounds) {
        client::draw(&mut svg, diagram, language, item, ((x, y), width, cluster_edge_y));
    }
    Drawing { svg, width: WIDTH, height }
}

/// Returns true if each column shows a whole zone, because there are too many nodes for one column each.
fn has_zone_columns(panel: &Panel) -> bool {
    panel.diagram.zone_count > 0 && panel.columns > MAX_COLUMNS
}

/// Returns the number of columns that are drawn.
fn column_count(panel: &Panel) -> usize {
    let needed = if has_zone_columns(panel) { panel.diagram.zone_count } else { panel.columns };
    needed.min(MAX_COLUMNS)
}

/// Returns the column that shows a node. The nodes of a zone are adjacent.
fn column_of(panel: &Panel, node: usize) -> usize {
    let diagram = panel.diagram;
    let column = match diagram.zone_of(node) {
        None => node,
        Some(zone) if has_zone_columns(panel) => zone,
        Some(zone) => {
            // Order the nodes by zone, then by index. `panel.columns` is the number of nodes.
            let comes_before = |other: &usize| (diagram.zone_of(*other), *other) < (Some(zone), node);
            (0..panel.columns).filter(comes_before).count()
        }
    };
    column.min(MAX_COLUMNS - 1)
}

/// Returns the zone of a column. Returns `None` if there are no zones, or if the column represents several zones.
fn zone_of_column(panel: &Panel, column: usize) -> Option<usize> {
    let shows_several_zones = column + 1 == MAX_COLUMNS && panel.diagram.zone_count > MAX_COLUMNS;
    if shows_several_zones { None } else { panel.diagram.zone_of(node_index(panel, column)) }
}

/// Returns the left and right edge of each column.
fn column_edges(panel: &Panel) -> Vec<(i32, i32)> {
    let count = i32::try_from(column_count(panel)).unwrap_or(1);
    (0..count)
        .map(|column| (PANEL_LEFT + column * PANEL_WIDTH / count, PANEL_LEFT + (column + 1) * PANEL_WIDTH / count))
        .collect()
}

/// Returns the left edge and the width of a Pod's box in each column.
fn pod_box_bounds(panel: &Panel) -> Vec<(i32, i32)> {
    let (margin, max_width) = (14, 300);
    let box_bounds = |(left, right): (i32, i32)| (left + margin, (right - left - 2 * margin).min(max_width));
    column_edges(panel).into_iter().map(box_bounds).collect()
}

/// Returns true if there are so few columns that a Pod's box has room for details, such as both port numbers.
fn has_wide_columns(panel: &Panel) -> bool {
    column_count(panel) < MAX_COLUMNS
}

/// Returns the Pods of a row or broker group that belong in a column.
fn pods_in_column<'a>(panel: &Panel, pods: &'a [Pod], column: usize) -> Vec<&'a Pod> {
    let is_in_column = |(ordinal, pod): &(usize, &Pod)| {
        // A Pod without an assigned node runs on the node with its ordinal, wrapping around after the last node.
        let node = pod.column.unwrap_or(*ordinal) % panel.columns;
        column_of(panel, node) == column
    };
    pods.iter().enumerate().filter(is_in_column).map(|(_, pod)| pod).collect()
}

/// Returns the index of the first node in a column. If the brokers may share a node, every column shows node 0.
fn node_index(panel: &Panel, column: usize) -> usize {
    let first_node = (0..panel.columns).find(|node| column_of(panel, *node) == column);
    if panel.diagram.may_share_node { 0 } else { first_node.unwrap_or(0) }
}

/// Returns the node that decides whether a box is drawn as failed. In a zone column, a box can have Pods of several
/// nodes, and fails only with all of them.
fn box_node(panel: &Panel, pods: &[&Pod], column: usize) -> usize {
    if !has_zone_columns(panel) {
        return node_index(panel, column);
    }
    let mut nodes = pods.iter().filter_map(|pod| pod.column);
    let running_node = nodes.clone().find(|node| !panel.diagram.is_node_failed(*node));
    running_node.or_else(|| nodes.next()).unwrap_or_else(|| node_index(panel, column))
}

/// Draws one line with the cluster name, the subtitle and the replication summary. The numbers are pixels.
fn draw_header(panel: &mut Panel) {
    let (diagram, language) = (panel.diagram, panel.language);
    let name = truncate(&diagram.name, 200, Font::Mono(13));
    let replication = diagram.replication.map_or_default(|replication| replication.text(language));
    let name_width_with_gap = if name.is_empty() { 0 } else { width(&name, Font::Mono(13)) + 10 };
    let subtitle_x = PANEL_LEFT + 14 + name_width_with_gap;
    let max_subtitle_width = TEXT_RIGHT - width(&replication, Font::Proportional(12)) - 16 - subtitle_x;
    for (x, text, classes) in [
        (PANEL_LEFT + 14, name, "mono head"),
        (subtitle_x, truncate(&diagram.subtitle(language), max_subtitle_width, Font::Proportional(12)), "quiet"),
        (TEXT_RIGHT, replication, "end"),
    ] {
        if !text.is_empty() {
            panel.svg.text((x, panel.y + 23), &text, classes);
        }
    }
    panel.y += 36;
}

/// Draws the row of node headers. If there are too many nodes, the last header counts the remaining ones.
fn draw_nodes(panel: &mut Panel) {
    let top = panel.y;
    panel.background.path(&format!("M{PANEL_LEFT} {top}h{PANEL_WIDTH}"), "line");
    if !panel.diagram.has_placement {
        panel.y += 6;
        return;
    }
    let header_bounds =
        if panel.diagram.may_share_node { vec![(PANEL_LEFT, PANEL_LEFT + PANEL_WIDTH)] } else { column_edges(panel) };
    draw_zones(panel);
    let nodes_top = panel.y;
    for (column, (begin, end)) in header_bounds.into_iter().enumerate() {
        let count = (0..panel.columns).filter(|node| column_of(panel, *node) == column).count();
        if count > 1 {
            let label = if has_zone_columns(panel) { labels::NODE_COUNT } else { labels::MORE_NODES };
            panel.svg.text((begin + 14, panel.y + 22), &label.format(panel.language, &[&count.to_string()]), "head");
        } else {
            draw_node(panel, node_index(panel, column), (begin, end));
        }
    }
    panel.y += 34;
    draw_dividers(panel, nodes_top);
}

/// Draws the header of each zone above the columns of its nodes.
fn draw_zones(panel: &mut Panel) {
    if panel.diagram.zone_count == 0 {
        return;
    }
    let edges = column_edges(panel).into_iter().enumerate();
    let columns: Vec<_> = edges.map(|(column, edges)| (zone_of_column(panel, column), edges)).collect();
    for zone_columns in columns.chunk_by(|(left_zone, _), (right_zone, _)| left_zone == right_zone) {
        let Some(&(zone, (begin, _))) = zone_columns.first() else { continue };
        let Some(&(_, (_, end))) = zone_columns.last() else { continue };
        if let Some(zone) = zone {
            panel.draw_zone_header(zone, (begin, end), (14, 14));
        } else {
            // The last column represents all zones that have no column of their own.
            let count = (panel.diagram.zone_count + 1 - MAX_COLUMNS).to_string();
            panel.svg.text((begin + 14, panel.y + 19), &labels::MORE_ZONES.format(panel.language, &[&count]), "head");
        }
    }
    draw_zone_borders(panel, panel.y, panel.y + ZONE_HEIGHT);
    panel.y += ZONE_HEIGHT;
}

/// Draws the lines between the zones.
fn draw_zone_borders(panel: &mut Panel, top: i32, bottom: i32) {
    for (column, (x, _)) in column_edges(panel).into_iter().enumerate().skip(1) {
        if zone_of_column(panel, column) != zone_of_column(panel, column - 1) {
            panel.background.path(&format!("M{x} {top}V{bottom}"), "frame");
        }
    }
}

/// Draws the header of a node: its name, and its address or a note that Kubernetes picks the node.
fn draw_node(panel: &mut Panel, node_index: usize, (begin, end): (i32, i32)) {
    let (diagram, y, max_width) = (panel.diagram, panel.y + 22, end - begin - 28);
    let unnamed_note = if has_wide_columns(panel) && node_index == 0 { panel.unnamed_node_note() } else { "" };
    let (full_note, note_font, classes) = panel.node_note(node_index, max_width, unnamed_note);
    let note = truncate(&full_note, max_width * 65 / 100, note_font);
    let max_name_width = max_width - width(&note, note_font) - 8;
    let name = truncate(&diagram.node_label(node_index, panel.language), max_name_width, Font::Proportional(13));
    panel.open_node_group(node_index, begin, (end - begin, 34));
    panel.svg.text((begin + 14, y), &name, "head");
    if !note.is_empty() {
        panel.svg.text((end - 14, y), &note, classes);
    }
    panel.svg.close_group();
}

/// Draws the lines between the columns, from `top` down to the current y position.
fn draw_dividers(panel: &mut Panel, top: i32) {
    let edges = if panel.diagram.may_share_node { Vec::new() } else { column_edges(panel) };
    for (x, _) in edges.into_iter().skip(1) {
        panel.background.path(&format!("M{x} {top}V{}", panel.y), "line");
    }
    draw_zone_borders(panel, top, panel.y);
}

/// Draws the title, findings and Pods of the name server row or the controller row.
fn draw_row(panel: &mut Panel, row: &Row) {
    // With narrow columns the title is wider than the first column, so the dividers start below it.
    let top = if has_wide_columns(panel) { panel.y } else { panel.y + 20 };
    panel.svg.text((PANEL_LEFT + 14, panel.y + 14), row.title.text(panel.language), "small quiet");
    draw_findings(panel, panel.y + 14, &[row.role.section()]);
    panel.y += 22;
    for (column, (x, width)) in pod_box_bounds(panel).into_iter().enumerate() {
        let column_pods = pods_in_column(panel, &row.pods, column);
        let node = box_node(panel, &column_pods, column);
        panel.draw_pods(&column_pods, Some(node), (x, panel.y), width, has_wide_columns(panel));
    }
    panel.y += 42;
    draw_dividers(panel, top);
}

/// Draws the broker section on a shaded band: its title, findings and broker groups. The numbers are pixels.
fn draw_brokers(panel: &mut Panel) {
    let groups = &panel.diagram.groups;
    let start = panel.y;
    let is_collapsed = groups.brokers.len() > MAX_GROUPS;
    panel.svg.text((PANEL_LEFT + 14, panel.y + 18), &brokers_title(panel, is_collapsed), "small");
    draw_findings(panel, panel.y + 18, &["broker", "external", "mode", "zones"]);
    panel.y += 26;
    let row_count = if is_collapsed { 1 } else { groups.brokers.len() };
    for group_index in 0..row_count {
        draw_group(panel, group_index, is_collapsed);
    }
    let groups_bottom = panel.y;
    if is_collapsed {
        draw_group_squares(panel, groups.brokers.len());
    }
    let band = format!("M{} {start}h{}v{}h{}z", PANEL_LEFT + 1, PANEL_WIDTH - 2, panel.y - start, 2 - PANEL_WIDTH);
    panel.background.path(&band, "band");
    draw_zone_borders(panel, start + 26, groups_bottom);
}

/// Draws the brokers of one group. If `is_collapsed` is true, draws the brokers of all groups as one stack per node.
fn draw_group(panel: &mut Panel, group_index: usize, is_collapsed: bool) {
    let groups = &panel.diagram.groups;
    let boxes = pod_box_bounds(panel);
    let members = groups.brokers.get(group_index).map_or(&[][..], Vec::as_slice);
    let is_connected = |column: usize| match panel.diagram.zone_count {
        0 => column < members.len(),
        _ => !pods_in_column(panel, members, column).is_empty(),
    };
    let connected_boxes = boxes.iter().enumerate().filter(|(column, _)| is_connected(*column));
    let left_edges: Vec<i32> = connected_boxes.map(|(_, (x, _))| *x).collect();
    // Draw the replication line from the group's first box to its last.
    if groups.is_replicated()
        && let [first_x, .., last_x] = left_edges.as_slice()
    {
        panel.svg.path(&format!("M{} {}H{}", first_x + 40, panel.y + 22, last_x + 9), "copies");
    }
    let rows =
        if is_collapsed { &groups.brokers } else { groups.brokers.get(group_index..=group_index).unwrap_or_default() };
    for (column, (x, width)) in boxes.into_iter().enumerate() {
        let column_pods: Vec<&Pod> = rows.iter().flat_map(|row| pods_in_column(panel, row, column)).collect();
        if let (Some(first), Some(last)) = (column_pods.first(), column_pods.last()) {
            panel.open_pod_group(first, Some(box_node(panel, &column_pods, column)));
            draw_broker_stack(panel, (x, width), (first, last), column_pods.len());
            panel.svg.close_group();
            panel.draw_pod_findings(&column_pods, (x, panel.y), width);
            panel.draw_role_change(first, (x + width, panel.y + 44));
        }
    }
    panel.y += 54;
}

/// Draws `count` brokers as one box. The box shows the port range from the broker `first` to the broker `last`.
fn draw_broker_stack(panel: &mut Panel, (x, width): (i32, i32), (first, last): (&Pod, &Pod), count: usize) {
    let (y, has_wide_columns, language) = (panel.y, has_wide_columns(panel), panel.language);
    if count > 1 {
        panel.svg.rect((x + 4, y + 4), (width, 44), 4, "box");
    }
    panel.svg.rect((x, y), (width, 44), 4, "box");
    let right = (x + width - 8, y + 18);
    if count == 1 {
        let name = truncate(&first.label(), name_width(width, &first.ports, has_wide_columns), Font::Mono(12));
        panel.svg.text((x + 10, y + 18), &name, "mono");
        draw_ports(&mut panel.svg, right, &first.ports, has_wide_columns);
    } else {
        panel.svg.text((x + 10, y + 18), &labels::BROKER_COUNT.format(language, &[&count.to_string()]), "");
        if has_wide_columns {
            draw_port_range(&mut panel.svg, right, first, last);
        }
    }
    let resources_label = resources_label(panel, count);
    if !resources_label.is_empty() {
        panel.svg.text((x + 10, y + 35), &resources_label, "small quiet");
    }
}

/// Returns the label with the total storage and memory of `count` brokers. The label is empty if the storage type is
/// unknown, and omits the memory in narrow columns.
fn resources_label(panel: &Panel, count: usize) -> String {
    let groups = &panel.diagram.groups;
    let total = |bytes: u64| format_bytes(bytes.saturating_mul(u64::try_from(count).unwrap_or(1)));
    let Some((store_label, store_bytes)) = groups.store else { return String::new() };
    let store = store_label.format(panel.language, &[&store_bytes.map_or_default(total)]);
    let memory_bytes = if has_wide_columns(panel) { groups.memory } else { None };
    let memory = memory_bytes.map(|bytes| labels::MEMORY.format(panel.language, &[&total(bytes)]));
    (store + &memory.unwrap_or_default()).trim().to_owned()
}

/// Draws one square per broker group, in blocks of ten. Above 100 groups, each square represents several groups.
fn draw_group_squares(panel: &mut Panel, group_count: usize) {
    let groups_per_square = group_count.div_ceil(100);
    let count = i32::try_from(group_count.div_ceil(groups_per_square)).unwrap_or(100);
    let (block_spacing, square_spacing) = (70, 6);
    let square_x = |square: i32| PANEL_LEFT + 14 + square / 10 * block_spacing + square % 10 * square_spacing;
    let paths: Vec<String> =
        (0..count).map(|square| format!("M{} {}v8h4v-8z", square_x(square), panel.y + 6)).collect();
    panel.svg.path(&paths.concat(), "square");
    for square in (0..count).step_by(10) {
        let group = usize::try_from(square).unwrap_or(0) * groups_per_square;
        panel.svg.text((square_x(square), panel.y + 26), &format!("g{group}"), "mono small quiet");
    }
    panel.y += 34;
}

/// Draws the panel's last row: the Pods that can run on any node, and the legend for external ports.
fn draw_unpinned_pods(panel: &mut Panel) {
    let (diagram, language) = (panel.diagram, panel.language);
    panel.background.path(&format!("M{PANEL_LEFT} {}h{PANEL_WIDTH}", panel.y), "line");
    let is_exposed = |pod: &Pod| pod.ports.iter().any(|port| port.external.is_some());
    let mut all = diagram.rows.iter().flat_map(|row| &row.pods).chain(diagram.groups.brokers.iter().flatten());
    let has_exposed = all.any(is_exposed) || diagram.unpinned.iter().any(is_exposed);
    if diagram.unpinned.is_empty() && !has_exposed {
        return;
    }
    if !diagram.unpinned.is_empty() {
        panel.svg.text((PANEL_LEFT + 14, panel.y + 18), labels::ANY_NODE.text(language), "small quiet");
    }
    if has_exposed {
        panel.svg.text((TEXT_RIGHT - 28, panel.y + 18), labels::EXPOSED_PORT.text(language), "small quiet end");
        panel.svg.rect((TEXT_RIGHT - 22, panel.y + 8), (22, 12), 3, "open");
    }
    panel.y += 26;
    let shows_both_ports = true;
    let mut x = PANEL_LEFT + 14;
    for pod in &diagram.unpinned {
        let ports_width: i32 = pod.ports.iter().map(|port| port_width(*port)).sum();
        let box_width = width(&pod.label(), Font::Mono(12)) + 24 + ports_width;
        if x + box_width > TEXT_RIGHT {
            // Wrap to the next line.
            (x, panel.y) = (PANEL_LEFT + 14, panel.y + 38);
        }
        panel.draw_pods(&[pod], None, (x, panel.y), box_width, shows_both_ports);
        x += box_width + 12;
    }
    panel.y += if diagram.unpinned.is_empty() { 4 } else { 42 };
}

/// Draws the findings whose field path starts with one of `sections`. They appear at the right end of the row at `y`.
fn draw_findings(panel: &mut Panel, y: i32, sections: &[&str]) {
    let is_in_row = |path: &str| path.split(['.', '[']).next().is_some_and(|section| sections.contains(&section));
    let findings = panel.diagram.findings.iter().filter(|finding| finding.path.as_deref().is_some_and(is_in_row));
    panel.draw_row_findings(&findings.collect::<Vec<_>>(), (TEXT_RIGHT, y));
}
