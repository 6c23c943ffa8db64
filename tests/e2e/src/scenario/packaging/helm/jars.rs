//! Upgrades a release across two builds of the agent, and rolls it back.

use std::sync::Arc;

use anyhow::{Result, ensure};

use crate::helm::Helm;
use crate::release::Release;
use crate::scenario::upgrades::unpinned::Upgrade;
use crate::scenario::upgrades::upgrade::{self, PIN};
use crate::testbed::Testbed;

/// Checks that neither direction deletes a jar, because Pods mount it until their rollout ends.
pub(super) fn check_kept_and_rolled_back(testbed: &Arc<Testbed>, helm: &Helm) -> Result<()> {
    let cluster = Upgrade::prepare(testbed)?;
    let namespace = &cluster.old.namespace;
    upgrade::install(helm, &cluster.old, &cluster.old_manifests)?;
    let (old_jar, new_jar) = (Upgrade::jar(&cluster.old)?, Upgrade::jar(&cluster.new)?);
    ensure!(old_jar["metadata"]["name"] != new_jar["metadata"]["name"], "both builds have the same agent");

    upgrade::keep_jars(testbed, namespace)?;
    helm.run_with_post_renderer(&cluster.helm_arguments(&["--set", PIN]))?;
    let kept = testbed.client().get_live(old_jar)?;

    helm.roll_back(Release::DEFAULT_NAME, namespace)?;
    let restored = testbed.client().get_live(old_jar)?;
    ensure!(restored["metadata"]["uid"] == kept["metadata"]["uid"], "the rollback has replaced the old jar");
    testbed.client().get_live(new_jar)?;
    cluster.ensure_old_templates()?;
    testbed.delete_namespace(namespace)
}
