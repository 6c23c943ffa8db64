//! Draws the ports of a Pod: the container port as plain text, followed by the external port in a filled badge.

use super::model::{Pod, Port};
use super::svg_writer::{Point, SvgWriter};

/// The width in pixels that a container port's number occupies, including the gap next to it.
const CONTAINER_PORT_WIDTH: i32 = 38;
/// The width in pixels that an external port's badge occupies, including the gap next to it.
const EXTERNAL_PORT_WIDTH: i32 = 46;
/// The width in pixels of a badge with one port number.
const BADGE_WIDTH: i32 = 40;
/// The width in pixels of a badge with a port range.
const RANGE_BADGE_WIDTH: i32 = 86;

/// Returns the width that a port occupies in a Pod's box. If both port numbers are equal, only the badge is drawn.
pub(super) fn port_width(port: Port) -> i32 {
    match port.external {
        None => CONTAINER_PORT_WIDTH,
        Some(external) if external == port.container => EXTERNAL_PORT_WIDTH,
        Some(_) => CONTAINER_PORT_WIDTH + EXTERNAL_PORT_WIDTH,
    }
}

/// Returns the width that remains for the Pod name in a box of this width, after its ports are drawn.
/// Unless `has_wide_columns` is true, an exposed port shows only its external number.
pub(super) fn name_width(width: i32, ports: &[Port], has_wide_columns: bool) -> i32 {
    let occupied =
        |port: &Port| if has_wide_columns || port.external.is_none() { port_width(*port) } else { EXTERNAL_PORT_WIDTH };
    let padding = 20;
    width - padding - ports.iter().map(occupied).sum::<i32>()
}

/// Draws the ports of a Pod, right-aligned.
/// Unless `has_wide_columns` is true, an exposed port shows only its external number.
pub(super) fn draw_ports(svg: &mut SvgWriter, (mut right, y): Point, ports: &[Port], has_wide_columns: bool) {
    for port in ports.iter().rev() {
        if let Some(external) = port.external {
            draw_badge(svg, (right, y), &external.to_string(), BADGE_WIDTH);
            right -= EXTERNAL_PORT_WIDTH;
        }
        let shows_container_port = match port.external {
            None => true,
            Some(external) => has_wide_columns && external != port.container,
        };
        if shows_container_port {
            svg.text((right, y), &port.container.to_string(), "mono small quiet end");
            right -= CONTAINER_PORT_WIDTH;
        }
    }
}

/// Draws the filled badge of an external port. The badge ends at the x coordinate `right`.
fn draw_badge(svg: &mut SvgWriter, (right, y): Point, text: &str, width: i32) {
    svg.rect((right - width, y - 12), (width, 16), 3, "open");
    svg.text((right - width / 2, y), text, "mono small middle in-open");
}

/// Draws the ports of several brokers as a range, from the port of `first` to the port of `last`.
pub(super) fn draw_port_range(svg: &mut SvgWriter, position: Point, first: &Pod, last: &Pod) {
    let (Some(first_port), Some(last_port)) = (first.ports.first(), last.ports.first()) else { return };
    let range_text = |from: u32, to: u32| if from == to { from.to_string() } else { format!("{from}–{to}") };
    match first_port.external.zip(last_port.external) {
        Some((from, to)) => {
            let badge_width = if from == to { BADGE_WIDTH } else { RANGE_BADGE_WIDTH };
            draw_badge(svg, position, &range_text(from, to), badge_width);
        }
        None => svg.text(position, &range_text(first_port.container, last_port.container), "mono small quiet end"),
    }
}
