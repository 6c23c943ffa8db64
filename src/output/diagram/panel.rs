//! The elements that both layouts share: the cluster panel, Pod boxes and badges.

use super::pen::{Font, Pen, Point, fit, width};
use super::picture::{Mark, Office, Picture, Pod};
use super::ports::{ports, room_for_name};
use super::said;
use crate::diagnostic::{Diagnostic, Severity};
use crate::i18n::Language;
use crate::values::Mode;

/// The cluster panel. It is drawn from top to bottom in three layers, and `y` is the current position.
pub(super) struct Panel<'a> {
    pub(super) picture: &'a Picture,
    pub(super) language: Language,
    /// The cached result of [`Picture::columns`].
    pub(super) columns: usize,
    pub(super) below: Pen,
    pub(super) pen: Pen,
    above: Pen,
    pub(super) y: i32,
}

impl<'a> Panel<'a> {
    pub(super) fn new(picture: &'a Picture, language: Language, y: i32) -> Self {
        let (below, pen, above) = (Pen::default(), Pen::default(), Pen::default());
        Self { picture, language, columns: picture.columns(), below, pen, above, y }
    }

    /// Writes the panel's background and layers to `svg`, with this top left corner.
    pub(super) fn put(self, pen: &mut Pen, (left, top): Point, width: i32) {
        pen.rect((left, top), (width, self.y - top), 6, "panel");
        for layer in [self.below, self.pen, self.above] {
            pen.raw(&layer.into_text());
        }
    }

    /// Opens the group of a node header, and draws its clickable area.
    pub(super) fn begin_node(&mut self, number: usize, left: i32, size: Point) {
        let name = self.picture.node_name(number);
        let gone = if self.picture.gone.contains(&name) { "gone" } else { "" };
        self.pen.begin(&[("class", gone), ("data-node", &name), ("data-at", &number.to_string())]);
        self.pen.rect((left, self.y), size, 0, "hit");
    }

    /// Returns the text next to a node's name, with its font and CSS classes: "off", the address, or `unnamed_note`.
    pub(super) fn beside_node(&self, number: usize, room: i32, picker: &str) -> (String, Font, &'static str) {
        match self.picture.nodes.get(number) {
            _ if self.picture.gone.contains(&self.picture.node_name(number)) => {
                (said::OFF.text(self.language).to_owned(), Font::Plain(13), "head shut sign end")
            }
            Some(node) => (fit(&node.address, room, Font::Mono(12)), Font::Mono(12), "mono quiet end"),
            None => (picker.to_owned(), Font::Plain(12), "quiet end"),
        }
    }

    /// Returns the note that Kubernetes picks the node, for nodes without a name.
    pub(super) fn picker(&self) -> &'static str {
        if self.picture.is_one_node { said::PICKED_OR_MORE } else { said::PICKED }.text(self.language)
    }

    /// Opens the group of a Pod. `node` is the index of its node, if it has one.
    pub(super) fn begin_pod(&mut self, pod: &Pod, node: Option<usize>) {
        let gone = if self.picture.is_gone(pod, node) { "gone" } else { "" };
        let at = node.map(|node| node.to_string()).unwrap_or_default();
        // The servers in a config file are not Pods, so the web UI cannot select them or simulate their failure.
        let name = if self.picture.is_placed { self.picture.pod_name(pod) } else { String::new() };
        self.pen.begin(&[("class", gone), ("data-pod", &name), ("data-at", &at)]);
    }

    /// Draws Pods as a single-line box that is named after the first Pod. The ports are omitted if the name is long.
    pub(super) fn line(&mut self, pods: &[&Pod], node: Option<usize>, (x, y): Point, room: i32, is_roomy: bool) {
        let [first, more @ ..] = pods else { return };
        let name = if more.is_empty() { first.label() } else { format!("{} +{}", first.name, more.len()) };
        self.begin_pod(first, node);
        self.pen.rect((x, y), (room, 30), 4, "box");
        self.pen.text((x + 10, y + 20), &fit(&name, room - 20, Font::Mono(12)), "mono");
        if width(&name, Font::Mono(12)) <= room_for_name(room, &first.ports, is_roomy) {
            ports(&mut self.pen, (x + room - 8, y + 19), &first.ports, is_roomy);
        }
        self.pen.end();
        self.faults(pods, (x, y), room);
    }

    /// Draws one badge on the upper edge of a box, with the number of findings about its Pods.
    ///
    /// The badge has the colour, code and line of the most severe finding. `data-findings` lists all as `CODE:LINE`.
    pub(super) fn faults(&mut self, pods: &[&Pod], (x, y): Point, room: i32) {
        let mut all: Vec<&Mark> = Vec::new();
        for severity in [Severity::Error, Severity::Warning] {
            for fault in pods.iter().flat_map(|pod| &pod.faults).filter(|fault| fault.severity == severity) {
                if !all.contains(&fault) {
                    all.push(fault);
                }
            }
        }
        let Some(worst) = all.first() else { return };
        let each = |text: fn(&Mark) -> String| all.iter().map(|fault| text(fault)).collect::<Vec<_>>();
        self.above.begin(&[
            ("class", state(worst.severity)),
            ("data-finding", &worst.code.to_string()),
            ("data-line", &worst.line.to_string()),
            ("data-findings", &each(|fault| format!("{}:{}", fault.code, fault.line)).join(" ")),
        ]);
        self.above.title(&each(|fault| format!("{}: {}", fault.code, fault.message)).join("\n"));
        let count = all.len().to_string();
        let size = width(&count, Font::Plain(11)) + 26;
        let left = x + room - 6 - size;
        self.above.rect((left, y - 9), (size, 16), 8, "sign rim");
        self.above.path(&format!("M{} {}l5.5 10h-11z", left + 11, y - 6), "in-open");
        self.above.path(&format!("M{} {}v3.5m0 1v1.3", left + 11, y - 3), "way");
        self.above.text((left + 20, y + 3), &count, "small in-open");
        self.above.end();
    }

    /// Draws the code of the first finding and the number of further ones, right-aligned.
    pub(super) fn findings(&mut self, found: &[&Diagnostic], (right, y): Point) {
        let [first, more @ ..] = found else { return };
        let more = if more.is_empty() { String::new() } else { format!(" +{}", more.len()) };
        self.pen.begin(&[("class", state(first.severity)), ("data-finding", &first.code.to_string())]);
        self.pen.title(&first.message);
        self.pen.path(&format!("M{} {}l7 12h-14z", right - 7, y - 10), "sign");
        self.pen.path(&format!("M{} {}v4m0 1.2v1.4", right - 7, y - 6), "cut");
        self.pen.text((right - 20, y), &format!("{} {}{more}", first.code, first.code.name), "small sign end");
        self.pen.end();
    }

    /// Draws a badge on the lower edge of a box if its broker loses or gains the master role.
    pub(super) fn office(&mut self, pod: &Pod, (right, y): Point) {
        let (said, class) = match (pod.office, self.picture.groups.mode == Some(Mode::Dledger)) {
            (None, _) => return,
            (Some(Office::Lost), false) => (said::WAS_MASTER, "shut lost"),
            (Some(Office::Lost), true) => (said::WAS_LEADER, "shut lost"),
            (Some(Office::Won), false) => (said::NEW_MASTER, "won"),
            (Some(Office::Won), true) => (said::NEW_LEADER, "won"),
        };
        let room = width(said.text(self.language), Font::Plain(11)) + 12;
        self.above.begin(&[("class", class)]);
        self.above.rect((right - 8 - room, y - 6), (room, 15), 7, "sign");
        self.above.text((right - 8 - room / 2, y + 5), said.text(self.language), "small middle in-open");
        self.above.end();
    }
}

fn state(severity: Severity) -> &'static str {
    if severity == Severity::Error { "bad" } else { "care" }
}
