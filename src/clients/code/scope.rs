//! What a sample client does by default: it uses its user's test topic, or else it only connects.

use super::acl_user::Choice;
use super::{mqadmin_command, topic_command};
use crate::cluster::reach::Access;
use crate::cluster::samples::PREFIX;

/// The defaults of a program, and the texts that explain them.
pub(super) struct Scope {
    /// The ACL user that has the topic. Both are empty if the program only connects.
    pub(super) user: String,
    pub(super) topic: String,
    /// Empty if the program only sends.
    pub(super) group: String,
    pub(super) sends: bool,
    /// The lines of the header comment that say what the program does.
    pub(super) summary: Vec<String>,
    /// What the program prints if it has only connected.
    pub(super) connect_note: String,
    /// What the program prints if it only receives.
    pub(super) receive_note: String,
}

impl Scope {
    pub(super) fn new(access: &Access, choice: Option<&Choice<'_>>) -> Self {
        let Some((user, sample)) = choice.and_then(|choice| Some((choice.user, choice.sample?))) else {
            return Self::only_connecting(access, choice);
        };
        let name = &sample.name;
        let mut summary = vec![match (sample.sends, sample.receives) {
            (true, true) => format!("It sends messages to the test topic {name}, and receives them."),
            (true, false) => format!("It only sends to the test topic {name}, because this user may not consume."),
            _ => format!("It only receives from the test topic {name}, because this user may not send."),
        }];
        summary.push("With other credentials, it only connects.".to_owned());
        let arguments = format!("sendMessage -t {name} -p hello");
        let send = mqadmin_command(access, &arguments).unwrap_or_else(|| format!("mqadmin {arguments}"));
        let receive_note =
            format!("This user may not send, so only a printed message proves delivery. Send one: {send}");
        Self {
            user: user.to_owned(),
            topic: name.clone(),
            group: if sample.receives { name.clone() } else { String::new() },
            sends: sample.sends,
            summary,
            connect_note: connect_note(access, &format!("RMQ_ACCESS_KEY is not {user}")),
            receive_note: if sample.sends { String::new() } else { receive_note },
        }
    }

    fn only_connecting(access: &Access, choice: Option<&Choice<'_>>) -> Self {
        let reason = match choice {
            Some(choice) if choice.is_synced => "this user has no test topic",
            Some(_) => "`acl.sync: create` cannot give an existing user a test topic",
            None if access.has_accounts => "only the users in rmq's values have a test topic",
            None => "a cluster without ACL users has no test topic",
        };
        let name = format!("{PREFIX}test");
        let mut summary = vec![
            format!("It only connects, because {reason}."),
            format!("To send and receive, create a topic such as {name}, and set RMQ_TOPIC to its name."),
        ];
        summary.extend(topic_command(access, &name).map(|command| format!("  {command}")));
        Self {
            user: String::new(),
            topic: String::new(),
            group: name,
            sends: true,
            summary,
            connect_note: connect_note(access, reason),
            receive_note: String::new(),
        }
    }
}

fn connect_note(access: &Access, reason: &str) -> String {
    let untested = if access.has_accounts { "no message or password" } else { "no message" };
    format!("This program only connected, and sent {untested}, because {reason}. Set RMQ_TOPIC to test messages.")
}
