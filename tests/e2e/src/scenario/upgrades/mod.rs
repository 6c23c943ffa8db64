//! Changes, upgrades and migrations lose no message, and have the effects that `rmq plan` predicts.

pub mod groups;
pub mod incompatible_image;
pub mod migration;
pub mod plan;
pub mod unpinned;
pub mod upgrade;
pub mod version_changed;

use super::{Entry, core, durability::chaos, full, security::acl};

pub const SCENARIOS: &[Entry] = &[
    core(&plan::SCENARIO),
    core(&incompatible_image::SCENARIO),
    core(&chaos::profiles::UPGRADED),
    full(&upgrade::SCENARIO),
    full(&unpinned::SCENARIO),
    full(&acl::rollouts::UPGRADED),
    full(&acl::careless::SCENARIO),
    full(&acl::rollouts::VERSION_5_5_1),
    full(&version_changed::VERSION_UPGRADE),
    full(&version_changed::VERSION_DOWNGRADE),
    full(&groups::SCENARIO),
    full(&migration::FROM_DLEDGER),
    full(&migration::FROM_MASTER_SLAVE),
    full(&migration::FROM_ACL_CLUSTER),
];
