//! Draws the ports of a Pod: the container port as plain text, followed by the external port in a filled badge.

use super::pen::{Pen, Point};
use super::picture::{Pod, Port};

/// Returns the width that a port occupies in a Pod's box.
pub(super) fn room(port: Port) -> i32 {
    let inside = if port.outside == Some(port.inside) { 0 } else { 38 };
    inside + if port.outside.is_some() { 46 } else { 0 }
}

/// Returns the width that remains for the Pod name in a box of this width.
pub(super) fn room_for_name(width: i32, ports: &[Port], is_roomy: bool) -> i32 {
    let taken = |port: &Port| if is_roomy || port.outside.is_none() { room(*port) } else { 46 };
    width - 20 - ports.iter().map(taken).sum::<i32>()
}

/// Draws the ports of a Pod, right-aligned.
pub(super) fn ports(pen: &mut Pen, (mut right, y): Point, ports: &[Port], is_roomy: bool) {
    for port in ports.iter().rev() {
        if let Some(outside) = port.outside {
            field(pen, (right, y), &outside.to_string(), 40);
            right -= 46;
        }
        if port.outside != Some(port.inside) && (is_roomy || port.outside.is_none()) {
            pen.text((right, y), &port.inside.to_string(), "mono small quiet end");
            right -= 38;
        }
    }
}

fn field(pen: &mut Pen, (right, y): Point, text: &str, width: i32) {
    pen.rect((right - width, y - 12), (width, 16), 3, "open");
    pen.text((right - width / 2, y), text, "mono small middle in-open");
}

/// Draws the ports of several brokers as a range from the first to the last.
pub(super) fn span(pen: &mut Pen, at: Point, first: &Pod, last: &Pod) {
    let (Some(first), Some(last)) = (first.ports.first(), last.ports.first()) else { return };
    let text = |first: u32, last: u32| if first == last { first.to_string() } else { format!("{first}–{last}") };
    match first.outside.zip(last.outside) {
        Some((from, to)) => field(pen, at, &text(from, to), if from == to { 40 } else { 86 }),
        None => pen.text(at, &text(first.inside, last.inside), "mono small quiet end"),
    }
}
