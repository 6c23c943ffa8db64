//! The codes of findings that only manifests of others can give; `docs/lint.md` says what each means.

use crate::diagnostic::Code;

macro_rules! codes {
    ($($constant:ident = $number:literal $name:literal;)+) => {
        $(pub(crate) const $constant: Code = Code { number: $number, name: $name };)+
        /// Every code that only manifests of others can give.
        pub const CODES: &[Code] = &[$($constant),+];
    };
}

codes! {
    REMOVED_API = 120 "removed-api";
    SELECTOR_MISMATCH = 121 "selector-mismatch";
    SERVICE_NAME_MISSING = 122 "service-name-missing";
    OBJECT_TWICE = 123 "object-twice";
    OBJECT_REFUSED = 124 "object-refused";
    NAME_SERVER_ADDRESS = 203 "name-server-address";
    ROLE_AND_ID = 314 "role-and-id";
    SLAVE_WITHOUT_MASTER = 315 "slave-without-master";
    CLUSTERS_MIXED = 316 "clusters-mixed";
    SCALED_BY_LOAD = 317 "scaled-by-load";
    ROLES_IN_ONE_POD = 318 "roles-in-one-pod";
    BARE_POD = 319 "bare-pod";
    CONFIG_NOT_READ = 320 "config-not-read";
    CONFIG_FOLDER_HIDDEN = 321 "config-folder-hidden";
    IGNORED_WORD = 322 "ignored-word";
    IGNORED_VARIABLE = 323 "ignored-variable";
    OVERRIDDEN_OPTION = 324 "overridden-option";
    CONFIG_LINE = 325 "config-line";
    NO_HEAP = 326 "no-heap";
    SHELL_IN_FRONT = 327 "shell-in-front";
    TIME_TO_STOP = 328 "time-to-stop";
    HOOK_FAILS = 329 "hook-fails";
    ENDS_AT_ONCE = 330 "ends-at-once";
    FLOATING_TAG = 331 "floating-tag";
    VERSIONS_APART = 332 "versions-apart";
    TOPICS_BY_MISTAKE = 333 "topics-by-mistake";
    BROKER_NAME_CHANGES = 334 "broker-name-changes";
    PROXY_WITHOUT_CLUSTER = 335 "proxy-without-cluster";
    ROLLOUT_STUCK = 336 "rollout-stuck";
    BROKER_IN_DEPLOYMENT = 337 "broker-in-deployment";
    PROBE_KILLS_RECOVERY = 338 "probe-kills-recovery";
    SYNC_WAITS_FOR_NOBODY = 410 "sync-waits-for-nobody";
    MODES_EXCLUDE = 411 "modes-exclude";
    UNCLEAN_MASTER = 413 "unclean-master";
    RAFT_ID = 414 "raft-id";
    MEMBER_ADDRESS = 415 "member-address";
    LOOPBACK_ADDRESS = 510 "loopback-address";
    INSIDE_ADDRESS = 511 "inside-address";
    NODE_PORT_DIFFERS = 512 "node-port-differs";
    HOST_NETWORK_NAMES = 513 "host-network-names";
    ROLES_BEHIND_SERVICE = 514 "roles-behind-service";
    PROXY_ADDRESS = 515 "proxy-address";
    NOBODY_LISTENS = 516 "nobody-listens";
    METRICS_ADDRESS = 517 "metrics-address";
    NO_HTTP = 518 "no-http";
    BROKER_ADDRESS = 519 "broker-address";
    POLICY_BLOCKS_PORT = 520 "policy-blocks-port";
    HOST_PORT_CLASH = 521 "host-port-clash";
    STORE_SHARED = 605 "store-shared";
    STORE_NOT_WRITABLE = 606 "store-not-writable";
    ACL_WITHOUT_EFFECT = 703 "acl-without-effect";
    ACCOUNTS_NOT_KEPT = 704 "accounts-not-kept";
    COPIES_OPEN = 705 "copies-open";
    ACL_FILE_UNREADABLE = 706 "acl-file-unreadable";
    DEFAULT_LOGIN = 707 "default-login";
}

/// The findings that report a way to lose acknowledged messages.
pub(crate) const MESSAGE_LOSS: [Code; 3] = [SYNC_WAITS_FOR_NOBODY, UNCLEAN_MASTER, STORE_SHARED];
