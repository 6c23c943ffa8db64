//! Two consumers of one group that have the same client ID.

use crate::analysis::status::consumers;
use crate::analysis::status::format::{list, printable};
use crate::analysis::status::outcome::Outcome;
use crate::analysis::status::topology::Topology;
use crate::diagnostic::{Code, Diagnostic, msg};

pub(super) const CODE: Code = Code { number: 809, name: "duplicate-client-id" };

/// Reports each consumer group in which several clients have the same client ID.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    for (group, clients) in consumers::assessable(topology, outcome) {
        // The ID matters only where it assigns the queues.
        let assigns_queues = !group.is_broadcasting() && !group.shares_queues();
        let Some((id, addresses)) = consumers::duplicate_id(clients).filter(|_| assigns_queues) else {
            outcome.pass();
            continue;
        };
        let (name, id) = (printable(&group.name), printable(id));
        let message = msg!("consumer group `{}` has {} clients with the ID `{}`", name, addresses.len(), id);
        let finding = Diagnostic::error(CODE, message)
            .note(msg!("they consume the same queues, and other queues are not consumed"))
            .note(msg!("their addresses are {}", list(addresses.iter().copied())))
            .help(msg!("remove `rocketmq.client.name` and `setInstanceName`, or include the Pod name in the value"));
        outcome.report_consumer(&group.name, finding);
    }
}
