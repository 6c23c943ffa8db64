//! Every reason why an entry is not imported exactly (RMQ045), with its message and help.

macro_rules! reasons {
    ($($name:ident: $message:literal, $help:literal;)+) => {
        /// Why an entry is not imported exactly.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub(super) enum Reason {
            $($name),+
        }

        impl Reason {
            #[cfg(all(test, feature = "chinese"))]
            const ALL: &[Self] = &[$(Self::$name),+];

            /// Returns the message, which ends with a placeholder for the list of entries.
            pub(super) fn message(self) -> &'static str {
                match self {
                    $(Self::$name => concat!($message, ": {}")),+
                }
            }

            pub(super) fn help(self) -> &'static str {
                match self {
                    $(Self::$name => $help),+
                }
            }
        }
    };
}

reasons! {
    GlobalAllowlist:
        "`globalWhiteRemoteAddresses` is not imported, so clients at these addresses now need an account",
        "create accounts for these clients before they connect to the new brokers";
    AccountAllowlist:
        "`whiteRemoteAddress` is not imported, so clients at these addresses now need the password and matching rules",
        "check the password and the rules of these clients: the old brokers skip both checks for them";
    InvalidAccountName:
        "accounts are left out because their name is missing or unsupported",
        "use up to 64 letters, digits, `-`, `_` and `.`; the name `admin` is reserved for the administrator";
    InvalidPassword:
        "accounts are left out because their password is missing or unsupported",
        "use 1 to 64 ASCII characters without spaces, quotes or backslashes";
    ImplicitlyTyped:
        "unquoted credentials are imported as written, but RocketMQ up to 5.1.0 may read them as a number, boolean or date",
        "check which text the clients send, put that text in quotes, and import again";
    DuplicateAccount:
        "accounts have conflicting definitions, and get the first password and only the permissions common to all definitions",
        "keep one definition of each account, and import again";
    NoAdmin:
        "no account can become the administrator, so this Secret is missing",
        "create it with the keys `username` and `password`; for a move, the old brokers must accept this account as an administrator";
    AdditionalAdmin:
        "the values support one administrator, so these accounts can only produce and consume",
        "to restore `admin: true`, run `mqadmin updateUser -t Super` on the new cluster";
    RestrictedAdmin:
        "accounts lose `admin: true` because their rules restrict them in RocketMQ 4, and the new administrator is unrestricted",
        "to make one of them the administrator, remove its `topicPerms` and `groupPerms`, and import again";
    DefaultPermissionReduced:
        "the values cannot express exceptions to a default permission, so the default is reduced to what these rules allow",
        "add `rules` for the other topics and groups that these accounts use, before you apply the values";
    DefaultPermissionExpanded:
        "the values cannot express exceptions to a default permission, so the full default covers only the imported topics and groups",
        "grant these accounts access to any other topic or group with `mqadmin updateAcl`";
    MalformedRule:
        "malformed rules are left out, together with the default permission that they might restrict",
        "write a list with one `NAME=PERMISSION` in each item, such as `- orders=SUB`, and import again";
    UnknownPermission:
        "unrecognised permissions grant nothing",
        "write `PUB`, `SUB`, `PUB|SUB` or `DENY`; for `admin`, write `true` or `false`";
    WildcardRule:
        "rules with `*` are left out because the old brokers have no wildcards, so these rules match nothing",
        "list each topic or group by name, or set `defaultTopicPerm` or `defaultGroupPerm`";
    DuplicateRule:
        "these rules override an earlier rule for the same resource, as in the old brokers",
        "keep one rule for each topic or group";
    InvalidRuleName:
        "rules are left out because the values do not support their resource name",
        "add them with `mqadmin updateAcl` after the new brokers have started";
    InvalidTopicName:
        "topics are left out because their name is unsupported or reserved in the new cluster",
        "create them with `mqadmin updateTopic`, or rename them in your applications";
    TopicInaccessible:
        "topics are left out because their `perm` and queue counts allow neither producing nor consuming",
        "if you still need them, add them to `topics`";
    PermissionBits:
        "only the read and write bits of `perm` are imported",
        "if a topic is named after an old broker or cluster, remove it from the values";
    QueuesDiffer:
        "topics have different numbers of read and write queues, and get one number for both",
        "check `queues` of these topics, and drain all their old queues before you shut down the old brokers";
    QueuesUnknown:
        "topics have no valid `writeQueueNums`, so their number of queues may change",
        "set `queues` for these topics";
    TooManyQueues:
        "topics are reduced to the maximum of 1024 queues in each broker group",
        "raise `broker.groups` to get more queues in total";
    MessageType:
        "topics have an unsupported message type, and get the type `normal`",
        "set `type` if gRPC clients send other messages than normal ones";
    TopicSetting:
        "topic settings are not imported",
        "set them with `mqadmin updateTopic` after the topics are created";
    StaticTopic:
        "the queue mappings of static topics are not imported",
        "remove these topics from the values, and create them with `mqadmin updateStaticTopic`";
    MessageOrder:
        "messages of these topics can arrive out of order during the move",
        "set `allow: pub` for them until the old brokers are drained";
    DeadLetters:
        "the dead-letter messages of these consumer groups stay in the old brokers",
        "if you need them, consume them before you shut down the old brokers";
    Tracing:
        "the topic for message traces is not imported",
        "set `traceTopicEnable` in `broker.config`, and give each tracing account a `pub` rule for this topic";
    GroupBlocked:
        "consumer groups are left out because the values cannot express their ban on consuming",
        "set `autoCreateSubscriptionGroup: false` in `broker.config`, or the new brokers create these groups without the ban";
    InvalidGroupName:
        "consumer groups are left out because the values do not support their name",
        "brokers create them when their consumers connect, unless `autoCreateSubscriptionGroup` is off";
    GroupSetting:
        "consumer group settings are not imported",
        "set them with `mqadmin updateSubGroup` after the groups are created";
    RetryQueues:
        "consumer groups get one retry queue in each broker group, and the export has another total",
        "`mqadmin exportMetadata` adds up all masters: if the total equals their number, nothing changes";
    BrokersDiffer:
        "settings differ between brokers, so the import uses the common `perm` and otherwise the first value",
        "check these topics and groups in the values";
    RepeatedInput:
        "documents repeat an earlier one, so the queues of their topics are counted again",
        "pass the files of each master once, and no files of slaves";
    WrongType:
        "entries are left out because they are not the mapping or list that RocketMQ expects",
        "correct the file at these lines, and import again";
    DuplicateKey:
        "entries are left out because a later entry has the same key",
        "check for a missing `-` before an account; pass files separately instead of concatenating them";
    UnknownField:
        "unknown fields are not imported",
        "correct any misspelt field and import again; set the others with `mqadmin`";
}

#[cfg(all(test, feature = "chinese"))]
mod tests {
    use super::Reason;
    use crate::i18n::chinese::translate;

    #[test]
    fn every_reason_has_a_chinese_message_and_help() {
        for text in Reason::ALL.iter().flat_map(|reason| [reason.message(), reason.help()]) {
            assert!(translate(&text.into()).is_some(), "add to import.txt: {text}");
        }
    }
}
