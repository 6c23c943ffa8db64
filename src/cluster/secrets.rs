//! The Secrets that a Job generates, because the values do not name them.

/// The label `app.kubernetes.io/component` of the Job and its RBAC objects, and the agent's command.
pub(crate) const SECRETS_COMPONENT: &str = "secrets";

/// The user name in a generated administrator's Secret.
pub(crate) const ADMINISTRATOR: &str = "admin";

#[derive(Clone, Debug)]
pub(crate) struct GeneratedSecret {
    pub(crate) name: String,
    pub(crate) user: String,
    pub(crate) is_administrators: bool,
}

/// Returns the command that prints the password in a Secret.
pub(crate) fn read_password_command(namespace: &str, secret: &str) -> String {
    format!("kubectl -n {namespace} get secret {secret} -o jsonpath='{{.data.password}}' | base64 -d")
}
