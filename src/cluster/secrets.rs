//! The Secrets that a Job generates, because the values do not name them.

use super::Cluster;
use crate::values::SecretsJob;

/// The label `app.kubernetes.io/component` of the Job and its RBAC objects, and the agent's command.
pub(crate) const SECRETS_COMPONENT: &str = "secrets";

/// The user name in a generated administrator's Secret.
pub(crate) const ADMINISTRATOR: &str = "admin";

impl Cluster {
    /// Returns the Job; `None` without ACL, or if the values name every Secret.
    pub(crate) fn secrets_job(&self) -> Option<&SecretsJob> {
        self.resolved().secrets_job.as_ref()
    }
}

/// Returns the command that prints the password in a Secret.
pub(crate) fn read_password_command(namespace: &str, secret: &str) -> String {
    format!("kubectl -n {namespace} get secret {secret} -o jsonpath='{{.data.password}}' | base64 -d")
}
