//! The 360-pixel layout, with one row per node. Replication is drawn vertically.

use super::model::{Client, Diagram, Pod};
use super::panel::{Panel, ZONE_HEIGHT};
use super::svg_writer::{Font, Point, SvgWriter, truncate, width};
use super::{Drawing, client, labels};
use crate::cluster::reach::Verdict;
use crate::i18n::Language;

const WIDTH: i32 = 360;
/// The y coordinate of the cluster panel's top edge, if no clients are drawn above it.
const PANEL_TOP: i32 = 38;
/// The height of the client area, both above and below the panel.
const CLIENTS_HEIGHT: i32 = 118;
/// The left edge and the width of the left column of Pod boxes, in pixels.
const LEFT_COLUMN: (i32, i32) = (26, 150);
/// The left edge and the width of the right column of Pod boxes, in pixels.
const RIGHT_COLUMN: (i32, i32) = (184, 150);
/// The left edge and the width of a column that spans the panel, in pixels.
const FULL_WIDTH_COLUMN: (i32, i32) = (26, 308);
/// The vertical distance from one Pod box to the next in a column.
const LINE_HEIGHT: i32 = 40;
/// The maximum number of nodes that are drawn.
const MAX_NODES: usize = 9;
/// The maximum number of Pod boxes in one column of a node.
const MAX_BOXES: usize = 4;

/// Draws the whole diagram in the narrow layout: external clients, the cluster panel, then in-cluster clients. The
/// numbers are pixel coordinates.
pub(super) fn draw(diagram: &Diagram, language: Language) -> Drawing {
    let clients_height = if diagram.clients.is_empty() { 0 } else { CLIENTS_HEIGHT };
    let top = PANEL_TOP + clients_height;
    let mut panel = Panel::new(diagram, language, top);
    draw_header(&mut panel);
    panel.draw_example_zones_note(26);
    let broker_y_ranges = draw_nodes(&mut panel);
    draw_unpinned_pods(&mut panel);
    // Draw the replication line from the first broker box to the last.
    if diagram.groups.is_replicated()
        && let [first_box_y, .., last_box_y] = broker_y_ranges.as_flattened()
    {
        panel.background.path(&format!("M322 {first_box_y}V{last_box_y}"), "copies");
    }
    let bottom = panel.y;
    let height = bottom + clients_height + 20;
    let mut svg = SvgWriter::default();
    if diagram.has_placement {
        svg.rect((10, top - 28), (340, height - top + 18), 10, "frame");
        svg.text((334, top - 10), labels::KUBERNETES.text(language), "small quiet end");
    }
    panel.write_layers(&mut svg, (18, top), 324);
    if let Some((external, internal)) = diagram.clients.split_at_checked(2) {
        draw_clients(&mut svg, diagram, language, external, (10, 10, 340));
        draw_connection(&mut svg, external, (30, 102), top);
        draw_clients(&mut svg, diagram, language, internal, (18, bottom + 28, 324));
        draw_connection(&mut svg, internal, (38, bottom + 28), bottom);
    }
    Drawing { svg, width: WIDTH, height }
}

/// Draws the cluster name, the replication summary and the findings. The numbers are pixel positions and sizes.
fn draw_header(panel: &mut Panel) {
    let (diagram, language) = (panel.diagram, panel.language);
    let name = if diagram.name.is_empty() { diagram.subtitle(language) } else { diagram.name.clone() };
    panel.svg.text((26, panel.y + 21), &truncate(&name, 300, Font::Mono(13)), "mono head");
    panel.y += 31;
    if let Some(replication) = diagram.replication {
        panel.svg.text((26, panel.y + 7), &truncate(&replication.text(language), 300, Font::Proportional(12)), "quiet");
        panel.y += 17;
    }
    if !diagram.findings.is_empty() {
        panel.draw_row_findings(&diagram.findings.iter().collect::<Vec<_>>(), (334, panel.y + 8));
        panel.y += 18;
    }
}

/// Draws the nodes, grouped by zone if there are zones. The numbers are pixel positions and sizes.
///
/// For each node with brokers, returns the y coordinates of its first and last broker box.
fn draw_nodes(panel: &mut Panel) -> Vec<[i32; 2]> {
    let diagram = panel.diagram;
    let mut broker_y_ranges = Vec::new();
    let node_count = diagram.node_count().min(MAX_NODES);
    if diagram.zone_count == 0 {
        broker_y_ranges.extend((0..node_count).filter_map(|node_index| draw_node(panel, node_index)));
    }
    for zone in 0..diagram.zone_count {
        panel.background.path(&format!("M18 {}h324", panel.y), "frame");
        panel.draw_zone_header(zone, (18, 342), (8, 30));
        panel.y += ZONE_HEIGHT;
        let nodes = diagram.nodes_in_zone(zone, node_count);
        broker_y_ranges.extend(nodes.filter_map(|node_index| draw_node(panel, node_index)));
    }
    broker_y_ranges
}

/// Draws a node with its Pods. Returns the y coordinates of its first and last broker box, if it has brokers.
fn draw_node(panel: &mut Panel, node_index: usize) -> Option<[i32; 2]> {
    let diagram = panel.diagram;
    panel.background.path(&format!("M18 {}h324", panel.y), "line");
    if diagram.has_placement {
        draw_node_header(panel, node_index);
    }
    let header_height = if diagram.has_placement { 34 } else { 14 };
    panel.y += header_height;
    // A row holds the name servers or the controllers. Each Pod is paired with its index in its row or broker group.
    let rows = diagram.rows.iter().flat_map(|row| row.pods.iter().enumerate());
    let groups = diagram.groups.brokers.iter().flat_map(|members| members.iter().enumerate());
    let is_on_node = |member: &(usize, &Pod)| diagram.node_index(*member) == node_index;
    let servers: Vec<&Pod> = rows.filter(is_on_node).map(|(_, pod)| pod).collect();
    let brokers: Vec<&Pod> = groups.filter(is_on_node).map(|(_, pod)| pod).collect();
    let first_box_center = panel.y + 15;
    let broker_y_range = [first_box_center, first_box_center + (box_count(&brokers) - 1) * LINE_HEIGHT];
    draw_column(panel, LEFT_COLUMN, &servers, Some(node_index));
    draw_column(
        panel,
        if diagram.rows.is_empty() { FULL_WIDTH_COLUMN } else { RIGHT_COLUMN },
        &brokers,
        Some(node_index),
    );
    panel.y += box_count(&servers).max(box_count(&brokers)) * LINE_HEIGHT + 2;
    (!brokers.is_empty()).then_some(broker_y_range)
}

/// Draws the header of a node: its name, and its address or a note that Kubernetes picks the node.
fn draw_node_header(panel: &mut Panel, node_index: usize) {
    let y = panel.y;
    let (max_address_width, total_text_width) = (150, 278);
    let (note, note_font, classes) = panel.node_note(node_index, max_address_width, panel.unnamed_node_note());
    let max_name_width = total_text_width - width(&note, note_font);
    let name = truncate(&panel.diagram.node_label(node_index, panel.language), max_name_width, Font::Proportional(13));
    panel.open_node_group(node_index, 18, (324, 32));
    panel.svg.text((26, y + 19), &name, "head");
    panel.svg.text((312, y + 19), &note, classes);
    panel.svg.close_group();
}

/// Draws Pods in a column. If there are too many, the last box represents the rest.
fn draw_column(panel: &mut Panel, (x, box_width): (i32, i32), pods: &[&Pod], node: Option<usize>) {
    let (individual, rest) = pods.split_at(pods.len().min(MAX_BOXES - 1));
    let pods_per_box = individual.chunks(1).chain([rest]);
    let box_tops = (panel.y..).step_by(LINE_HEIGHT as usize);
    let has_wide_columns = false;
    for (box_pods, y) in pods_per_box.zip(box_tops) {
        let Some(first) = box_pods.first() else { continue };
        panel.draw_pods(box_pods, node, (x, y), box_width, has_wide_columns);
        panel.draw_role_change(first, (x + box_width - 12, y + 30));
    }
}

/// Draws the Pods that can run on any node, in two columns. The numbers are pixel positions and sizes.
fn draw_unpinned_pods(panel: &mut Panel) {
    if panel.diagram.unpinned.is_empty() {
        return;
    }
    panel.background.path(&format!("M18 {}h324", panel.y), "line");
    panel.svg.text((26, panel.y + 18), labels::ANY_NODE.text(panel.language), "small quiet");
    panel.y += 28;
    let pods: Vec<&Pod> = panel.diagram.unpinned.iter().collect();
    let (left, right) = pods.split_at(pods.len().div_ceil(2));
    draw_column(panel, LEFT_COLUMN, left, None);
    draw_column(panel, RIGHT_COLUMN, right, None);
    panel.y += box_count(left) * LINE_HEIGHT;
}

/// Returns the number of boxes that a column draws for these Pods.
fn box_count(pods: &[&Pod]) -> i32 {
    i32::try_from(pods.len().min(MAX_BOXES)).unwrap_or(1)
}

/// Draws two clients, one above the other, in a box with its top left corner at `(x, y)`.
fn draw_clients(
    svg: &mut SvgWriter,
    diagram: &Diagram,
    language: Language,
    clients: &[Client],
    (x, y, width): (i32, i32, i32),
) {
    let row_height = 46;
    svg.rect((x, y), (width, 2 * row_height), 6, "box");
    svg.path(&format!("M{x} {}h{width}", y + row_height), "line");
    for (entry, top) in clients.iter().zip([y, y + row_height]) {
        svg.open_group(&[("class", client::css_class(entry)), ("data-from", entry.position.as_str())]);
        client::draw_icon(svg, (x + 20, top + 23), client::icon_verdict(entry));
        svg.text((x + 38, top + 19), &client::title(entry, diagram, language), "head");
        svg.text((x + 38, top + 36), &client::verdict_label(entry, language), "sign");
        svg.close_group();
    }
}

/// Draws one shared arrow from these clients to the cluster. The client with the best verdict determines its style.
fn draw_connection(svg: &mut SvgWriter, clients: &[Client], from: Point, cluster_edge_y: i32) {
    let with_verdict = |verdict| clients.iter().find(|entry| entry.verdict == verdict);
    let best = with_verdict(Verdict::Works).or_else(|| with_verdict(Verdict::WorksWithNames));
    // The CSS class `shut` marks a blocked connection.
    svg.open_group(&[("class", best.map_or("shut", client::css_class))]);
    if let Some(best) = best {
        client::draw_arrow(svg, from, cluster_edge_y, best.verdict);
    } else {
        let (_, from_y) = from;
        let y_direction = if cluster_edge_y > from_y { 1 } else { -1 };
        client::draw_blocked(svg, from, y_direction);
    }
    svg.close_group();
}
