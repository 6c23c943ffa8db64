//! Every reason why an entry is not imported exactly (RMQ045), with its message and help.

/// Defines the enum `Reason` from rows of the form `Variant: "message", "help";`.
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
        "`globalWhiteRemoteAddresses` is not imported, so clients at these addresses now need an ACL user",
        "create ACL users for these clients before they connect to the new brokers";
    AccountAllowlist:
        "`whiteRemoteAddress` is not imported, so clients at these addresses now need the password and matching rules",
        "verify the password and ACL rules of these clients: the old brokers skip both checks for them";
    InvalidAccountName:
        "skipped ACL users with a missing or unsupported name",
        "use up to 64 letters, digits, `-`, `_` and `.`; the name `admin` is reserved for the administrator";
    InvalidPassword:
        "skipped ACL users with a missing or unsupported password",
        "use only printable ASCII characters";
    ImplicitlyTyped:
        "unquoted credentials are imported as written, but RocketMQ up to 5.1.0 may read them as a number, boolean or \
         date",
        "check which value the clients send, quote that value in the file, and import again";
    DuplicateAccount:
        "these ACL users have conflicting definitions; the import keeps the first password and only the permissions \
         common to all definitions",
        "keep one definition of each ACL user, and import again";
    NoAdmin:
        "no imported ACL user qualifies as the administrator, so this Secret was not generated",
        "create the Secret with the keys `username` and `password`; for a migration, this user must also be an \
         administrator on the old brokers";
    AdditionalAdmin:
        "the values support only one administrator, so these ACL users can only produce and consume",
        "to restore `admin: true`, run `mqadmin updateUser -t Super` on the new cluster";
    RestrictedAdmin:
        "these ACL users lose `admin: true`, because RocketMQ 4 restricts them by their rules, while the new \
         administrator is unrestricted",
        "to make one of them the administrator, remove its `topicPerms` and `groupPerms`, and import again";
    DefaultPermissionReduced:
        "the values cannot express exceptions to a default permission, so the default is narrowed to what these rules \
         allow",
        "before you apply the values, add `rules` for the other topics and consumer groups that these ACL users need";
    DefaultPermissionExpanded:
        "the values cannot express exceptions to a default permission, so the full default is granted only on the \
         imported topics and consumer groups",
        "grant these ACL users access to any other topic or consumer group with `mqadmin updateAcl`";
    MalformedRule:
        "skipped malformed ACL rules, and the default permission that they might restrict",
        "use a list with one `NAME=PERMISSION` per item, such as `- orders=SUB`, and import again";
    UnknownPermission:
        "these permission values are not recognised and grant no access",
        "use `PUB`, `SUB`, `PUB|SUB` or `DENY`; for `admin`, use `true` or `false`";
    WildcardRule:
        "skipped ACL rules with `*`, which match nothing because the old brokers do not support wildcards",
        "list each topic or group by name, or set `defaultTopicPerm` or `defaultGroupPerm`";
    DuplicateRule:
        "these ACL rules override an earlier rule for the same resource, as they do on the old brokers",
        "keep one rule for each topic or group";
    InvalidRuleName:
        "these ACL rules are skipped, because their resource names are not valid in values",
        "add them with `mqadmin updateAcl` after the new brokers have started";
    InvalidTopicName:
        "skipped topics whose name is unsupported or reserved in the new cluster",
        "create them with `mqadmin updateTopic`, or rename them in your applications";
    TopicInaccessible:
        "skipped topics whose `perm` and queue counts allow neither producing nor consuming",
        "if you still need them, add them to `topics`";
    PermissionBits:
        "only the read and write bits of `perm` are imported",
        "if a topic is named after an old broker or cluster, remove it from the values";
    QueuesDiffer:
        "these topics have different read and write queue counts, and are imported with one count for both",
        "review `queues` for these topics, and drain all their old queues before you shut down the old brokers";
    QueuesUnknown:
        "these topics have no valid `writeQueueNums`, so their queue count may change",
        "set `queues` for these topics";
    TooManyQueues:
        "these topics are capped at the maximum of 1024 queues per broker group",
        "increase `broker.groups` to get more queues in total";
    MessageType:
        "these topics have an unsupported message type, and are imported as `normal`",
        "set `type` if gRPC clients send messages of a type other than normal";
    TopicSetting:
        "these topic settings are not imported",
        "set them with `mqadmin updateTopic` after the topics are created";
    StaticTopic:
        "the queue mappings of static topics are not imported",
        "remove these topics from the values, and create them with `mqadmin updateStaticTopic`";
    MessageOrder:
        "messages in these topics may arrive out of order during the migration",
        "set `allow: pub` for them until the old brokers are drained";
    DeadLetters:
        "the dead-letter messages of these consumer groups remain on the old brokers",
        "if you need them, consume them before you shut down the old brokers";
    Tracing:
        "the message trace topic is not imported",
        "set `traceTopicEnable` in `broker.config`, and add a `pub` rule for this topic to each ACL user that sends \
         traces";
    GroupBlocked:
        "skipped consumer groups whose consumption is disabled, because the values cannot express that restriction",
        "to keep them blocked, leave them out of `groups`, `transientGroups` and ACL rules, and keep \
         `autoCreateSubscriptionGroup` off";
    BlockedGroupRule:
        "skipped ACL rules that name a blocked consumer group, because such a rule would create the group",
        "add these rules when the groups may consume again";
    InvalidGroupName:
        "skipped consumer groups with a name that the values do not support",
        "create them with `mqadmin updateSubGroup`, or rename them in your applications";
    GroupSetting:
        "these consumer group settings are not imported",
        "set them with `mqadmin updateSubGroup` after the groups are created";
    RetryQueues:
        "these consumer groups get one retry queue per broker group, which may differ from the total in the export",
        "`mqadmin exportMetadata` sums the retry queues of all masters: if the total equals the number of masters, \
         nothing changes";
    BrokersDiffer:
        "these settings differ between brokers; the import uses the intersection for `perm`, and the first value for \
         other settings",
        "review these topics and consumer groups in the values";
    RepeatedInput:
        "these documents duplicate an earlier one, so the queues of their topics are counted more than once",
        "pass each master's files once, and omit the files from slaves";
    WrongType:
        "skipped entries that are not the mapping or list that RocketMQ expects",
        "correct the file at these lines, and import again";
    DuplicateKey:
        "skipped entries that are overridden by a later entry with the same key",
        "check for a missing `-` before an item in `accounts`; pass files separately instead of concatenating them";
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
