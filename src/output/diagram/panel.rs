//! The elements that both layouts share: the cluster panel, Pod boxes and badges.

use super::labels;
use super::model::{Diagram, Pod, PodFinding, RoleChange};
use super::ports::{draw_ports, name_width};
use super::svg_writer::{Font, Point, SvgWriter, truncate, width};
use super::zones::zone_name;
use crate::diagnostic::{Diagnostic, Severity};
use crate::i18n::Language;
use crate::values::Mode;

/// The height of a zone's header.
pub(super) const ZONE_HEIGHT: i32 = 28;

/// The box that contains the cluster's nodes and Pods. It is drawn from top to bottom, in three layers.
pub(super) struct Panel<'a> {
    pub(super) diagram: &'a Diagram,
    pub(super) language: Language,
    /// The cached result of [`Diagram::column_count`].
    pub(super) columns: usize,
    /// The bottom layer, with dividers and shading.
    pub(super) background: SvgWriter,
    /// The middle layer, with boxes and text.
    pub(super) svg: SvgWriter,
    /// The top layer, with the badges on Pod boxes.
    overlay: SvgWriter,
    /// The y coordinate at which the next element is drawn.
    pub(super) y: i32,
}

impl<'a> Panel<'a> {
    pub(super) fn new(diagram: &'a Diagram, language: Language, y: i32) -> Self {
        let (background, svg, overlay) = (SvgWriter::default(), SvgWriter::default(), SvgWriter::default());
        Self { diagram, language, columns: diagram.column_count(), background, svg, overlay, y }
    }

    /// Writes the panel's rectangle and its three layers to `svg`. `(left, top)` is the top left corner of the panel.
    pub(super) fn write_layers(self, svg: &mut SvgWriter, (left, top): Point, width: i32) {
        svg.rect((left, top), (width, self.y - top), 6, "panel");
        for layer in [self.background, self.svg, self.overlay] {
            svg.push_raw(&layer.into_text());
        }
    }

    /// Draws the clickable header of a zone. `padding` is the space to the left and to the right of its text.
    pub(super) fn draw_zone_header(&mut self, zone: usize, (left, right): (i32, i32), padding: (i32, i32)) {
        let (left_padding, right_padding) = padding;
        let is_failed = self.diagram.is_zone_failed(zone);
        let size = (right - left, ZONE_HEIGHT);
        let text_y = self.y + 19;
        self.background.rect((left + 1, self.y + 1), (right - left - 2, ZONE_HEIGHT - 1), 0, "ground");
        self.svg.open_group(&[("class", if is_failed { "gone" } else { "" }), ("data-zone", &zone_name(zone))]);
        self.svg.rect((left, self.y), size, 0, "hit");
        self.svg.text((left + left_padding, text_y), &self.diagram.zone_label(zone, self.language), "head");
        if is_failed {
            let failed_label = labels::NODE_FAILED.text(self.language);
            self.svg.text((right - right_padding, text_y), failed_label, "head shut sign end");
        }
        self.svg.close_group();
    }

    /// Draws a line that says that the zones are examples, if the diagram shows the user's own nodes in zones.
    pub(super) fn draw_example_zones_note(&mut self, x: i32) {
        if self.diagram.has_example_zones() {
            self.svg.text((x, self.y + 7), labels::EXAMPLE_ZONES_NOTE.text(self.language), "small quiet");
            self.y += 17;
        }
    }

    /// Opens the SVG `<g>` element of a node header, and draws the header's clickable area.
    pub(super) fn open_node_group(&mut self, node_index: usize, left: i32, size: Point) {
        let name = self.diagram.node_name(node_index);
        let failed_class = if self.diagram.is_node_failed(node_index) { "gone" } else { "" };
        self.svg.open_group(&[("class", failed_class), ("data-node", &name), ("data-at", &node_index.to_string())]);
        self.svg.rect((left, self.y), size, 0, "hit");
    }

    /// Returns the note next to a node's name, with the note's font and CSS classes.
    ///
    /// The note is "down" for a failed node, the address for a named node, and `unnamed_note` otherwise.
    pub(super) fn node_note(
        &self,
        node_index: usize,
        box_width: i32,
        unnamed_note: &str,
    ) -> (String, Font, &'static str) {
        if self.diagram.is_node_failed(node_index) {
            return (labels::NODE_FAILED.text(self.language).to_owned(), Font::Proportional(13), "head shut sign end");
        }
        match self.diagram.nodes.get(node_index) {
            Some(node) => (truncate(&node.address, box_width, Font::Mono(12)), Font::Mono(12), "mono quiet end"),
            None => (unnamed_note.to_owned(), Font::Proportional(12), "quiet end"),
        }
    }

    /// Returns the note for an unnamed node, which says that the scheduler picks the node.
    pub(super) fn unnamed_node_note(&self) -> &'static str {
        let note =
            if self.diagram.may_share_node { labels::SCHEDULER_PICKS_NODES } else { labels::SCHEDULER_PICKS_NODE };
        note.text(self.language)
    }

    /// Opens the SVG `<g>` element of a Pod. `node` is the index of the Pod's node, if it has one.
    pub(super) fn open_pod_group(&mut self, pod: &Pod, node: Option<usize>) {
        let failed_class = if self.diagram.is_failed(pod, node) { "gone" } else { "" };
        let node_index = node.map_or_default(|node| node.to_string());
        // The servers in a config file are not Pods, so the web UI cannot select them or simulate their failure.
        let name = if self.diagram.has_placement { self.diagram.pod_name(pod) } else { String::new() };
        self.svg.open_group(&[("class", failed_class), ("data-pod", &name), ("data-at", &node_index)]);
    }

    /// Draws `pods` as one single-line box, labelled with the first Pod's name.
    /// The ports are omitted if the name leaves no room for them.
    pub(super) fn draw_pods(
        &mut self,
        pods: &[&Pod],
        node: Option<usize>,
        (x, y): Point,
        box_width: i32,
        has_wide_columns: bool,
    ) {
        let [first, rest @ ..] = pods else { return };
        let name = if rest.is_empty() { first.label() } else { format!("{} +{}", first.name, rest.len()) };
        self.open_pod_group(first, node);
        self.svg.rect((x, y), (box_width, 30), 4, "box");
        self.svg.text((x + 10, y + 20), &truncate(&name, box_width - 20, Font::Mono(12)), "mono");
        if width(&name, Font::Mono(12)) <= name_width(box_width, &first.ports, has_wide_columns) {
            draw_ports(&mut self.svg, (x + box_width - 8, y + 19), &first.ports, has_wide_columns);
        }
        self.svg.close_group();
        self.draw_pod_findings(pods, (x, y), box_width);
    }

    /// Draws one badge on the upper edge of a box, with the number of findings about its Pods.
    ///
    /// The badge has the colour, code and line of the most severe finding.
    /// Its `data-findings` attribute lists every finding as `CODE:LINE`.
    pub(super) fn draw_pod_findings(&mut self, pods: &[&Pod], (x, y): Point, box_width: i32) {
        let mut findings: Vec<&PodFinding> = Vec::new();
        for severity in [Severity::Error, Severity::Warning] {
            for finding in pods.iter().flat_map(|pod| &pod.findings).filter(|finding| finding.severity == severity) {
                if !findings.contains(&finding) {
                    findings.push(finding);
                }
            }
        }
        let Some(worst) = findings.first() else { return };
        let format_each =
            |text: fn(&PodFinding) -> String| findings.iter().map(|finding| text(finding)).collect::<Vec<_>>();
        self.overlay.open_group(&[
            ("class", css_class(worst.severity)),
            ("data-finding", &worst.code.to_string()),
            ("data-line", &worst.line.to_string()),
            ("data-findings", &format_each(|finding| format!("{}:{}", finding.code, finding.line)).join(" ")),
        ]);
        self.overlay.push_tooltip(&format_each(|finding| format!("{}: {}", finding.code, finding.message)).join("\n"));
        let count = findings.len().to_string();
        let badge_width = width(&count, Font::Proportional(11)) + 26;
        let left = x + box_width - 6 - badge_width;
        // The badge consists of a rounded rectangle, a warning triangle, its exclamation mark, and the count.
        self.overlay.rect((left, y - 9), (badge_width, 16), 8, "sign rim");
        self.overlay.path(&format!("M{} {}l5.5 10h-11z", left + 11, y - 6), "in-open");
        self.overlay.path(&format!("M{} {}v3.5m0 1v1.3", left + 11, y - 3), "way");
        self.overlay.text((left + 20, y + 3), &count, "small in-open");
        self.overlay.close_group();
    }

    /// Draws the code of the first finding and the count of the remaining findings, right-aligned.
    pub(super) fn draw_row_findings(&mut self, findings: &[&Diagnostic], (right, y): Point) {
        let [first, rest @ ..] = findings else { return };
        let more = if rest.is_empty() { String::new() } else { format!(" +{}", rest.len()) };
        self.svg.open_group(&[("class", css_class(first.severity)), ("data-finding", &first.code.to_string())]);
        self.svg.push_tooltip(&first.message);
        // A warning triangle, and its exclamation mark.
        self.svg.path(&format!("M{} {}l7 12h-14z", right - 7, y - 10), "sign");
        self.svg.path(&format!("M{} {}v4m0 1.2v1.4", right - 7, y - 6), "cut");
        self.svg.text((right - 20, y), &format!("{} {}{more}", first.code, first.code.name), "small sign end");
        self.svg.close_group();
    }

    /// Draws a badge on the lower edge of a box if its broker loses or gains the master role.
    pub(super) fn draw_role_change(&mut self, pod: &Pod, (right, y): Point) {
        let is_dledger = self.diagram.groups.mode == Some(Mode::Dledger);
        let (label, class) = match (pod.role_change, is_dledger) {
            (None, _) => return,
            (Some(RoleChange::Demoted), false) => (labels::WAS_MASTER, "shut lost"),
            (Some(RoleChange::Demoted), true) => (labels::WAS_LEADER, "shut lost"),
            (Some(RoleChange::Promoted), false) => (labels::NEW_MASTER, "won"),
            (Some(RoleChange::Promoted), true) => (labels::NEW_LEADER, "won"),
        };
        let box_width = width(label.text(self.language), Font::Proportional(11)) + 12;
        self.overlay.open_group(&[("class", class)]);
        self.overlay.rect((right - 8 - box_width, y - 6), (box_width, 15), 7, "sign");
        self.overlay.text((right - 8 - box_width / 2, y + 5), label.text(self.language), "small middle in-open");
        self.overlay.close_group();
    }
}

/// Returns the title of the broker section. `is_collapsed` is true if all broker groups are drawn as one row.
pub(super) fn brokers_title(panel: &Panel, is_collapsed: bool) -> String {
    let groups = &panel.diagram.groups;
    let count = groups.brokers.len().to_string();
    let shows_failover = groups.brokers.iter().flatten().any(|pod| pod.role_change.is_some());
    if shows_failover {
        return labels::WORST_CASE_FAILOVER.text(panel.language).to_owned();
    }
    let label = match groups.mode {
        Some(Mode::Standalone) if is_collapsed => return labels::STANDALONE_GROUPS.format(panel.language, &[&count]),
        Some(_) if is_collapsed => return labels::BROKER_GROUP_COUNT.format(panel.language, &[&count]),
        Some(Mode::Dledger) => labels::MODE_DLEDGER,
        Some(Mode::Controller) => labels::MODE_CONTROLLER,
        Some(Mode::Replicated) => labels::MODE_REPLICATED,
        Some(Mode::Standalone) => labels::MODE_STANDALONE,
        None => labels::MODE_UNKNOWN,
    };
    label.text(panel.language).to_owned()
}

/// Returns the CSS class that colours a finding: `bad` for an error, and `care` for a warning.
fn css_class(severity: Severity) -> &'static str {
    if severity == Severity::Error { "bad" } else { "care" }
}
