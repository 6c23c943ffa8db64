//! Follows the usage of one quota key through a change.

use super::demand::{Demands, ObjectDemand, PodDemand};
use crate::diagnostic::Message;
use crate::k8s::admission::{Consumer, Quota};
use crate::plan::Severity;

/// One key of a ResourceQuota. All amounts are in thousandths.
pub(super) struct Budget<'a> {
    pub(super) quota: Quota<'a>,
    pub(super) key: &'a str,
}

/// An object or workload for which the quota has no room, or may have none.
pub(super) struct Shortage<'a> {
    pub(super) label: &'a str,
    pub(super) severity: Severity,
    /// False if it depends on the order of the rollouts, or on objects outside the input.
    pub(super) is_certain: bool,
}

/// How one workload changes the usage, relative to the usage after it has scaled down.
struct PodUsage {
    /// The highest usage just after the creation of a Pod; `None` if the quota does not count the new Pods.
    peak: Option<i128>,
    /// The lowest usage at any time, which is at most 0.
    lowest: i128,
    /// The usage at the end of the rollout.
    last: i128,
}

impl Budget<'_> {
    /// Returns the usage of objects that are all new.
    pub(super) fn total(&self, demands: &Demands<'_>) -> Result<i128, Message> {
        let mut total = 0;
        for object in &demands.objects {
            total += self.increase(object)?;
        }
        for pods in &demands.pods {
            total += self.pod_usage(pods)?.last;
        }
        Ok(total)
    }

    /// Returns what does not fit into `free`. If the change needs nothing of this key, that is nothing.
    pub(super) fn find_shortages<'d>(
        &self,
        demands: &'d Demands<'_>,
        mut free: i128,
    ) -> Result<Vec<Shortage<'d>>, Message> {
        let mut shortages = Vec::new();
        for object in &demands.objects {
            let increase = self.increase(object)?;
            if increase > free.max(0) {
                shortages.push(Shortage {
                    label: &object.label,
                    severity: object.severity,
                    is_certain: object.is_certain,
                });
            } else if object.is_certain {
                free -= increase;
            }
        }
        let mut usages = Vec::new();
        for pods in &demands.pods {
            free += self.old_charge(pods)? * i128::from(pods.removed);
            usages.push(self.pod_usage(pods)?);
        }
        // The workloads roll out at the same time. At best, one creates its Pod just after the others have deleted
        // theirs. At worst, the others have taken their whole share.
        let released: i128 = usages.iter().map(|usage| usage.lowest).sum();
        let in_the_end: i128 = usages.iter().map(|usage| usage.last).sum();
        let taken: i128 = usages.iter().map(|usage| usage.last.max(0)).sum();
        for (pods, usage) in demands.pods.iter().zip(&usages) {
            let Some(peak) = usage.peak else { continue };
            let stalls_in_any_order = peak + released - usage.lowest > free;
            let exceeds_in_the_end = usage.last > 0 && in_the_end > free;
            if peak + taken - usage.last.max(0) > free {
                let is_certain = stalls_in_any_order || exceeds_in_the_end;
                shortages.push(Shortage { label: &pods.label, severity: pods.severity, is_certain });
            }
        }
        Ok(shortages)
    }

    fn increase(&self, object: &ObjectDemand) -> Result<i128, Message> {
        let consumer = if object.is_claim { Consumer::Claim } else { Consumer::Object };
        let old = object.old.as_ref().map_or(Ok(0), |old| self.quota.charge(self.key, consumer(old)))?;
        let new = self.quota.charge(self.key, consumer(&object.new))?;
        Ok(i128::from(new.saturating_sub(old)) * i128::from(object.count))
    }

    fn old_charge(&self, pods: &PodDemand) -> Result<i128, Message> {
        pods.old.as_ref().map_or(Ok(0), |old| self.quota.charge(self.key, Consumer::Pod(old))).map(i128::from)
    }

    fn pod_usage(&self, pods: &PodDemand) -> Result<PodUsage, Message> {
        if pods.added == 0 && pods.replaced == 0 {
            return Ok(PodUsage { peak: None, lowest: 0, last: 0 });
        }
        let (old, new) = (self.old_charge(pods)?, i128::from(self.quota.charge(self.key, Consumer::Pod(&pods.new))?));
        let [added, replaced, unavailable] = [pods.added, pods.replaced, pods.unavailable].map(i128::from);
        // Additional Pods start first. The usage is then linear in the number of replacements, until no old Pod is
        // left, so it peaks at the first or the last replacement.
        let (mut peak, mut lowest) = ((added > 0).then_some(added * new), 0);
        for created in [1, replaced].into_iter().filter(|_| replaced > 0) {
            let deleted = (created - 1 + unavailable).min(replaced);
            let usage = (added + created) * new - deleted * old;
            (peak, lowest) = (peak.max(Some(usage)), lowest.min(usage - new));
        }
        let last = if pods.is_temporary { 0 } else { (added + replaced) * new - replaced * old };
        Ok(PodUsage { peak: peak.filter(|_| new > 0), lowest: lowest.min(last), last })
    }
}
