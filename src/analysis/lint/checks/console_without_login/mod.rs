//! A console that people outside can open, and that asks nobody for a password.
//!
//! Sources:
//! - apache/rocketmq-dashboard 2.1.0: login by `loginRequired`, with `users.properties` in its data path or with
//!   `authMode: acl`.

use super::Check;
use crate::cluster::model::Model;
use crate::diagnostic::Diagnostics;

pub(super) const CHECK: Check = Check::of_model(701, "console-without-login", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for console in model.consoles.iter().filter(|console| *console.is_outside && !console.is_guarded) {
        diagnostics.push(
            console
                .is_outside
                .error(CHECK.code, "everyone who reaches the console from outside can use it without a login")
                .note("the console can delete topics, reset the offsets of consumers and send messages")
                .help(model.road.sentence(
                    "set `console.auth.existingSecret` to a Secret with a key `users.properties`, or `console.auth.open: true` if the network is trusted",
                    "make the dashboard ask for a login, or let nobody outside reach its Service",
                )),
        );
    }
}
