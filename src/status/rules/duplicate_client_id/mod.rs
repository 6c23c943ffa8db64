//! Two consumers of one group that have the same client ID, or the same queue.

use std::collections::BTreeMap;

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::consumers;
use crate::status::format::{list, printable};
use crate::status::outcome::Outcome;
use crate::status::snapshot::Client;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 809, name: "duplicate-client-id" };

/// Reports each consumer group in which several clients have the same client ID.
pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    for (group, clients) in consumers::assessable(topology, outcome) {
        // The ID matters only where it assigns the queues.
        let assigns_queues = !group.is_broadcasting() && !group.shares_queues();
        let Some((id, addresses)) = consumers::duplicate_id(clients).filter(|_| assigns_queues) else {
            match check_owners(&group.name, clients).filter(|_| assigns_queues) {
                Some(finding) => outcome.report_consumer(&group.name, finding),
                None => outcome.pass(),
            }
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

/// Reports the first queue that is assigned to two client IDs.
fn check_owners(group: &str, clients: &[Client]) -> Option<Diagnostic> {
    let mut owners = BTreeMap::new();
    for client in clients {
        for queue in client.queues.iter().flatten() {
            let owner = *owners.entry((&queue.topic, &queue.broker_group, queue.id)).or_insert(&client.id);
            if *owner != client.id {
                let message = msg!(
                    "`{}` and `{}` of consumer group `{}` read the same queue, so messages are consumed twice",
                    printable(owner),
                    printable(&client.id),
                    printable(group)
                );
                let help = msg!("check again after 30 s; then give all its consumers the same allocation strategy");
                return Some(Diagnostic::warning(CODE, message).help(help));
            }
        }
    }
    None
}
