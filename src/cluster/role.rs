//! The parts of RocketMQ: a row for each, and whoever treats them one by one is told by the compiler when one is new.

use serde::Serialize;

macro_rules! roles {
    ($($(#[doc = $doc:literal])+ $role:ident = $word:literal, $label:literal, $section:literal;)+) => {
        /// What a part of RocketMQ does.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
        #[serde(rename_all = "camelCase")]
        pub enum Role { $($(#[doc = $doc])+ $role,)+ }

        impl Role {
            /// Every part.
            pub const ALL: &'static [Self] = &[$(Self::$role),+];

            /// Returns the word for messages.
            pub fn word(self) -> &'static str {
                match self { $(Self::$role => $word,)+ }
            }

            /// Returns the value of the label `app.kubernetes.io/component`, which `--only` takes too.
            pub fn label(self) -> &'static str {
                match self { $(Self::$role => $label,)+ }
            }

            /// Returns the section of the values that is about it.
            pub fn section(self) -> &'static str {
                match self { $(Self::$role => $section,)+ }
            }
        }
    };
}

roles! {
    /// It tells clients where topics are.
    NameServer = "name server", "namesrv", "namesrv";
    /// It stores messages.
    Broker = "broker", "broker", "broker";
    /// It elects masters.
    Controller = "controller", "controller", "controller";
    /// It speaks for the brokers to clients that do not reach them, and to those that speak gRPC.
    Proxy = "proxy", "proxy", "proxy";
    /// The web console.
    Console = "console", "console", "console";
    /// The metrics exporter.
    Exporter = "exporter", "metrics", "metrics.exporter";
    /// The Pod for `mqadmin`.
    Toolbox = "toolbox", "toolbox", "toolbox";
    /// The Job that sends a message and reads it back.
    SmokeTest = "smoke test", "smoke-test", "smokeTest";
    /// The Job that makes topics and groups of consumers.
    Topics = "topics job", "topics", "topicsJob";
}
