//! The environment variables of a container, and the expansion of references to them.

use std::collections::BTreeMap;

use super::volume::POD_NAME_PLACEHOLDER;
use crate::k8s::view::{Container, EnvVar};
use crate::yaml::Node;

/// The environment variables that have a known value in the manifest. In a value, [`POD_NAME_PLACEHOLDER`] represents
/// the Pod name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Variables(BTreeMap<String, String>);

impl Variables {
    /// Reads the `env` of a container. Later entries can refer to earlier ones.
    pub(crate) fn from_container(container: &Node) -> Self {
        let mut variables = Self::default();
        for entry in Container::new(container).env() {
            let Some(name) = entry.name() else { continue };
            let text = entry.value().and_then(Node::as_str).map(|text| variables.expanded(text));
            let is_pod_name = entry.field_path() == Some("metadata.name");
            match text.or_else(|| is_pod_name.then(|| POD_NAME_PLACEHOLDER.to_string())) {
                Some(value) => variables.0.insert(name.to_owned(), value),
                // The value is unknown, and it overrides any earlier definition.
                None => variables.0.remove(name),
            };
        }
        variables
    }

    /// Returns the value of a variable.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str)
    }

    /// Looks up an environment variable by the config key that it sets: `BROKER_ID` and `ROCKETMQ_CONF_brokerId` both
    /// match `brokerId`.
    pub(crate) fn setting(&self, key: &str) -> Option<&str> {
        let normalize = |text: &str| text.chars().filter(|ch| *ch != '_').collect::<String>().to_ascii_lowercase();
        let key = normalize(key);
        let sets_key = |name: &str| {
            let rest = normalize(name);
            rest.strip_suffix(&key).is_some_and(|prefix| prefix.is_empty() || prefix.starts_with("rocketmq"))
        };
        self.0.iter().find(|(name, _)| sets_key(name)).map(|(_, value)| value.as_str())
    }

    /// Adds a variable that the image or the kubelet sets. A variable of the same name in the manifest takes
    /// precedence.
    pub(crate) fn preset(&mut self, name: &str, value: impl Into<String>) {
        self.0.entry(name.to_owned()).or_insert_with(|| value.into());
    }

    /// Expands `$(NAME)` as the kubelet does: an unknown name is left unchanged, and `$$` is an escaped dollar sign.
    pub(crate) fn expanded(&self, text: &str) -> String {
        let mut out = String::with_capacity(text.len());
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('$') {
            out.push_str(before);
            if let Some(inside) = after.strip_prefix('(')
                && let Some((name, remainder)) = inside.split_once(')')
                && let Some(value) = self.get(name)
            {
                out.push_str(value);
                rest = remainder;
            } else {
                // Keep a literal `$`. If it is escaped as `$$`, skip the second one.
                out.push('$');
                rest = after.strip_prefix('$').unwrap_or(after);
            }
        }
        out + rest
    }

    /// Expands `$NAME` and `${NAME}` as a shell does. Returns `None` for an unknown variable or any other substitution.
    pub(crate) fn in_shell(&self, text: &str) -> Option<String> {
        let mut out = String::with_capacity(text.len());
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('$') {
            out.push_str(before);
            let (name, remainder) = match after.strip_prefix('{') {
                Some(inside) => inside.split_once('}')?,
                None => after.split_at(after.find(|ch| !is_name_char(ch)).unwrap_or(after.len())),
            };
            out.push_str(self.get(name)?);
            rest = remainder;
        }
        // A backtick starts a command substitution, whose result is unknown.
        (!rest.contains('`')).then(|| out + rest)
    }
}

/// Returns the strings of a container that can contain JVM options: its command, arguments and `env` values.
pub(crate) fn launch_strings(container: &Node) -> impl Iterator<Item = &str> {
    let container = Container::new(container);
    let values = container.env().filter_map(EnvVar::value);
    container.command_line().chain(values).filter_map(Node::as_str)
}

fn is_name_char(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::k8s::view::escape_dollars;

    #[test]
    fn escaped_text_survives_variable_expansion() {
        // Each text is escaped, then expanded as the kubelet does with `A=1`. Only variable references may change.
        for (text, expected) in [
            ("-Dpassword=a$$b", "-Dpassword=a$$b"),
            ("a$$$b$$", "a$$$b$$"),
            ("a$b$", "a$b$"),
            ("$(A)$$", "1$$"),
            ("$$(A)", "$(A)"),
        ] {
            let mut variables = Variables::default();
            variables.preset("A", "1");
            assert_eq!(variables.expanded(&escape_dollars(text)), expected, "{text}");
        }
    }

    #[test]
    fn references_expand_as_in_the_kubelet_and_in_a_shell() {
        let container: Node = serde_json::from_str(
            r#"{"env": [
                {"name": "DIR", "value": "/etc/mq"},
                {"name": "FILE", "value": "$(DIR)/a.conf"},
                {"name": "POD_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
                {"name": "IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}]}"#,
        )
        .unwrap();
        let variables = Variables::from_container(&container);
        // Each case has a text, its expansion by the kubelet, and its expansion by a shell (`None` if unknown).
        // U+E000 is `POD_NAME_PLACEHOLDER`.
        for (text, kubelet, shell) in [
            ("$(FILE)", "/etc/mq/a.conf", None),
            ("$(DIR)/$(POD_NAME).conf", "/etc/mq/\u{e000}.conf", None),
            ("$FILE x", "$FILE x", Some("/etc/mq/a.conf x")),
            ("${DIR}/$POD_NAME.conf", "${DIR}/$POD_NAME.conf", Some("/etc/mq/\u{e000}.conf")),
            ("$(IP) $$(DIR)", "$(IP) $(DIR)", None),
            ("$IP", "$IP", None),
            ("${DIR:-x}", "${DIR:-x}", None),
            ("plain", "plain", Some("plain")),
        ] {
            assert_eq!(variables.expanded(text), kubelet, "{text}");
            assert_eq!(variables.in_shell(text).as_deref(), shell, "{text}");
        }
    }
}
