//! Resolves the release name and namespace from the command line and the document.

use std::path::Path;

use super::ResolveInput;
use crate::cluster::{Release, naming};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::values::Located;

const DEFAULT_NAMESPACE: &str = "default";

/// The release name and namespace from the command line or from Helm.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestedRelease {
    /// The release name.
    pub name: Option<String>,
    /// The Kubernetes namespace.
    pub namespace: Option<String>,
    /// The namespace that Helm passes to plugins: from `-n`, else from the kube context, else `default`.
    pub helm_namespace: Option<String>,
}

/// A release name or namespace that comes from the command line or Helm. The other fields are for the error that is
/// reported if the document declares a different value.
struct RequestedName<'a> {
    /// The release name or namespace.
    text: &'a str,
    /// The source of the name as a phrase, such as "on the command line".
    origin: &'static str,
    conflict_help: Message,
}

impl RequestedRelease {
    /// The name of a cluster when neither the request nor the values give one.
    pub(crate) const DEFAULT_NAME: &str = "rocketmq";

    /// Returns the namespace that the user explicitly requested. It applies to objects that specify no namespace.
    pub(crate) fn known_namespace(&self) -> Option<&str> {
        self.namespace.as_deref().or_else(|| self.explicit_helm_namespace())
    }

    /// Returns the namespace from Helm, unless it is `default`. Helm passes `default` when the user specified none.
    fn explicit_helm_namespace(&self) -> Option<&str> {
        self.helm_namespace.as_deref().filter(|text| *text != DEFAULT_NAMESPACE)
    }

    fn name_request(&self) -> Option<RequestedName<'_>> {
        self.name.as_deref().map(|text| RequestedName::from_command_line("name", text))
    }

    /// Returns the requested namespace. Helm strips `-n` from a plugin's arguments and always passes a namespace.
    ///
    /// Helm passes `default` if the user specified no namespace, so `default` from Helm is ignored.
    fn namespace_request(&self) -> Option<RequestedName<'_>> {
        let explicit = self.namespace.as_deref().map(|text| RequestedName::from_command_line("namespace", text));
        explicit.or_else(|| self.explicit_helm_namespace().map(RequestedName::from_helm))
    }
}

impl<'a> RequestedName<'a> {
    fn from_command_line(field: &str, text: &'a str) -> Self {
        let conflict_help = msg!("remove one of them, or use the same {} in both places", field);
        Self { text, origin: "on the command line", conflict_help }
    }

    fn from_helm(text: &'a str) -> Self {
        let conflict_help = "pass the document's namespace to Helm with `-n`, or remove it from the document; without \
             `-n`, Helm uses HELM_NAMESPACE or the kube context's namespace";
        Self { text, origin: "in Helm", conflict_help: conflict_help.into() }
    }
}

/// Resolves and validates the release name and namespace. On failure, adds the errors to `diagnostics` and returns
/// `None`.
pub(super) fn release(
    input: &ResolveInput<'_>,
    requested: &RequestedRelease,
    diagnostics: &mut Diagnostics,
) -> Option<Release> {
    let loaded = input.loaded;
    let name =
        requested_or_declared("name", requested.name_request(), loaded.name.as_ref(), RequestedRelease::DEFAULT_NAME);
    let namespace =
        requested_or_declared("namespace", requested.namespace_request(), loaded.namespace.as_ref(), DEFAULT_NAMESPACE);
    let release = match (name, namespace) {
        (Ok(name), Ok(namespace)) => Release { name, namespace },
        (name, namespace) => {
            [name, namespace].into_iter().filter_map(Result::err).for_each(|error| diagnostics.extend(error));
            return None;
        }
    };
    let errors = [
        check_dns_label("name", &release.name, loaded.name.as_ref()),
        check_dns_label("namespace", &release.namespace, loaded.namespace.as_ref()),
        check_name_lengths(input, &release),
    ];
    let is_valid = errors.iter().all(Option::is_none);
    errors.into_iter().flatten().for_each(|finding| diagnostics.push(finding));
    is_valid.then_some(release)
}

/// Returns the name from the command line or Helm (`request`), else from the document (`declared`), else `default`.
/// Fails if `request` and `declared` differ.
fn requested_or_declared(
    field: &str,
    request: Option<RequestedName<'_>>,
    declared: Option<&Located>,
    default: &str,
) -> Result<String, Diagnostics> {
    match (request, declared) {
        (Some(request), Some(declared)) if request.text != declared.text => {
            let message =
                msg!("the {} is `{}` {}, but `{}` in the document", field, request.text, request.origin, declared.text);
            let error = Diagnostic::error(code::CONTRADICTION, message).at(declared.location);
            Err(error.path(format!("metadata.{field}")).help(request.conflict_help).into())
        }
        (Some(request), _) => Ok(request.text.to_owned()),
        (None, Some(declared)) => Ok(declared.text.clone()),
        (None, None) => Ok(default.to_owned()),
    }
}

/// Validates a DNS label. A Service name must start with a letter (RFC 1035), but a namespace need not (RFC 1123).
///
/// `field` is `name` or `namespace`. `declared` gives the error its location, if the document sets the value.
fn check_dns_label(field: &str, value: &str, declared: Option<&Located>) -> Option<Diagnostic> {
    // The cluster name is the prefix of Service names.
    let must_start_with_letter = field == "name";
    let allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    let has_valid_start = if must_start_with_letter {
        value.starts_with(|c: char| c.is_ascii_lowercase())
    } else {
        value.starts_with(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit())
    };
    let has_valid_end = value.ends_with(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit());
    if value.chars().all(allowed) && has_valid_start && has_valid_end && value.len() <= naming::LABEL_LIMIT {
        return None;
    }
    let first_char_help = if must_start_with_letter { "a letter" } else { "a letter or digit" };
    let excerpt: String = value.chars().take(naming::LABEL_LIMIT).flat_map(char::escape_debug).collect();
    let message = match field {
        "name" => msg!("cluster name `{}` is not a valid DNS label", excerpt),
        _ => msg!("namespace `{}` is not a valid DNS label", excerpt),
    };
    let is_file = Path::new(value)
        .extension()
        .is_some_and(|extension| ["json", "yaml", "yml"].iter().any(|known| extension == *known));
    let help = if is_file {
        "pass a values file with `-f FILE`; the positional argument is the cluster name".into()
    } else {
        msg!(
            "use at most 63 lower-case letters, digits and `-`; start with {} and do not end with `-`",
            first_char_help
        )
    };
    Some(Diagnostic::error(code::INVALID_NAME, message).at(declared.and_then(|declared| declared.location)).help(help))
}

/// Reports a release name that makes a derived object name exceed its Kubernetes length limit.
fn check_name_lengths(input: &ResolveInput<'_>, release: &Release) -> Option<Diagnostic> {
    let last_group = naming::broker_group(&release.name, input.values.broker.groups.saturating_sub(1));
    // Each entry is (kind, longest generated name, length limit). `000000` stands for the content hash.
    let names = [
        ("StatefulSet", naming::name_servers(&release.name), naming::STATEFUL_SET_NAME_LIMIT),
        ("StatefulSet", last_group, naming::STATEFUL_SET_NAME_LIMIT),
        ("Service", naming::metrics(&release.name), naming::LABEL_LIMIT),
        ("Job", naming::smoke_test(&release.name, "000000"), naming::LABEL_LIMIT),
    ];
    // Report the name that exceeds its limit the most.
    let (kind, name, limit) = names.iter().max_by_key(|(_, name, limit)| name.len().saturating_sub(*limit))?;
    let excess = name.len().saturating_sub(*limit);
    if excess == 0 {
        return None;
    }
    let message = msg!("cluster name `{}` makes the {} name `{}` too long", release.name, kind, name);
    Some(
        Diagnostic::error(code::INVALID_NAME, message)
            .at(input.loaded.name.as_ref().and_then(|declared| declared.location))
            .note(msg!("this {} name is limited to {} characters, but has {}", kind, limit, name.len()))
            .help(msg!("shorten the cluster name by {} or more characters", excess)),
    )
}
