//! Clients that observe and exercise a RocketMQ cluster.
//!
//! ```text
//! remoting      sends one request to a name server, broker or controller
//!   loose_json  parses the non-standard JSON of the responses
//! cluster       queries the name servers for broker groups and masters, and waits for changes
//!   topics      creates topics and consumer groups, and waits for their replication
//! controllers   queries the `SyncStateSet` and requests elections (RocketMQ 5)
//! driver        controls the Java test client, which runs for a whole scenario
//! history       checks what the clients of a mixed workload have recorded
//! ledger        compares acknowledged with readable messages, and measures gaps in sending
//!   audit       rereads a topic until no acknowledged message is missing or the timeout expires
//! ```
//!
//! In printed messages, "leader" means the master of a broker group in any mode, and "member" any of its brokers.
//!
//! **Invariant:** this module does not depend on Kubernetes, Pods or network namespaces. The caller must be able to
//! reach the addresses, and must resolve host names.

pub mod audit;
pub mod cluster;
pub mod controllers;
pub mod driver;
pub mod history;
pub mod ledger;
pub mod loose_json;
pub mod remoting;
pub mod topics;
