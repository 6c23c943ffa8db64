//! The roles of a cluster's components. After you add a role, the compiler lists the `match` expressions to update.

use serde::Serialize;

use crate::diagnostic::{Message, msg};

/// Defines `Role` from lines of the form `Variant = "name in diagnostics", "component label", "values section";`.
macro_rules! roles {
    ($($(#[doc = $doc:literal])+ $role:ident = $name:literal, $label:literal, $section:literal;)+) => {
        /// The role of a component in a RocketMQ cluster.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
        #[serde(rename_all = "camelCase")]
        pub enum Role { $($(#[doc = $doc])+ $role,)+ }

        impl Role {
            /// All roles.
            pub const ALL: &'static [Self] = &[$(Self::$role),+];

            /// Returns the name of the role in diagnostics.
            pub fn as_str(self) -> &'static str {
                match self { $(Self::$role => $name,)+ }
            }

            /// Returns the value of the label `app.kubernetes.io/component`, which `--only` also accepts.
            pub fn label(self) -> &'static str {
                match self { $(Self::$role => $label,)+ }
            }

            /// Returns the section of the values that configures this role.
            pub fn section(self) -> &'static str {
                match self { $(Self::$role => $section,)+ }
            }
        }
    };
}

roles! {
    /// Serves topic routes to clients.
    NameServer = "name server", "namesrv", "namesrv";
    /// Stores messages.
    Broker = "broker", "broker", "broker";
    /// Elects masters.
    Controller = "controller", "controller", "controller";
    /// Serves gRPC clients, and remoting clients that cannot reach the brokers.
    Proxy = "proxy", "proxy", "proxy";
    /// RocketMQ Dashboard.
    Console = "console", "console", "console";
    /// The metrics exporter.
    Exporter = "exporter", "metrics", "metrics.exporter";
    /// The Pod for running `mqadmin`.
    Toolbox = "toolbox", "toolbox", "toolbox";
    /// The Job that produces and consumes a test message.
    SmokeTest = "smoke test", "smoke-test", "smokeTest";
    /// The Job that creates topics and consumer groups.
    Topics = "topics job", "topics", "topicsJob";
}

impl Role {
    /// Returns the role's name with its article, as a translatable message argument.
    ///
    /// The article is needed for translation. A catalogue entry for a bare name, such as `broker`, would also translate
    /// user input that has the same text.
    pub(crate) fn noun_phrase(self) -> Message {
        match self {
            Self::NameServer => msg!("the name server"),
            Self::Broker => msg!("the broker"),
            Self::Controller => msg!("the controller"),
            Self::Proxy => msg!("the proxy"),
            Self::Console => msg!("the console"),
            Self::Exporter => msg!("the exporter"),
            Self::Toolbox => msg!("the toolbox"),
            Self::SmokeTest => msg!("the smoke test"),
            Self::Topics => msg!("the topics job"),
        }
    }
}
