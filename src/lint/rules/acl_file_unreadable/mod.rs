//! A `plain_acl.yml` that RocketMQ rejects or misreads.
//!
//! This rule parses the file, and passes its entries to the rules `acl-without-effect` and `default-login`.

use std::collections::BTreeSet;

use super::{Check, LintContext, Rule, acl_without_effect, default_login};
use crate::cluster::Role;
use crate::diagnostic::source::{Sources, Span};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, msg};
use crate::discovery::{ConfigLocator, ConfigText};
use crate::lint::shared::acl::{mounted_acl_file, reads_acl_file};
use crate::load::kind::is_acl_file;
use crate::yaml::{self, Duplicates, Node};

pub(crate) const CODE: Code = Code { number: 706, name: "acl-file-unreadable" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Global(check_acl_files)],
    suppresses: &[],
};

/// RocketMQ requires user names and passwords to be longer than this.
const MAX_REJECTED_CREDENTIAL_LENGTH: usize = 6;

/// The permissions that are valid in an ACL file. RocketMQ reads any other permission as `DENY`.
const PERMISSIONS: [&str; 5] = ["PUB", "SUB", "PUB|SUB", "SUB|PUB", "DENY"];

fn check_acl_files(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mounted = context
        .servers_with_role(Role::Broker)
        .filter(|server| reads_acl_file(server))
        .filter_map(|server| mounted_acl_file(context, server));
    let unmounted =
        context.unmounted.iter().flat_map(|config_map| &config_map.map.entries).filter(|file| is_acl_file(&file.text));
    // Check each ACL file only once, even if many brokers mount it.
    let mut seen = BTreeSet::new();
    for file in mounted.chain(unmounted).filter(|file| seen.insert(file.text.location)) {
        findings.extend(check_acl_file(context.sources, file).iter().cloned());
    }
}

/// Checks a `plain_acl.yml`.
///
/// **Invariant:** no finding contains a password.
pub(crate) fn check_acl_file(sources: &Sources, file: &ConfigText) -> Diagnostics {
    let text = &file.text;
    let Some(file_location) = text.location else { return Diagnostics::new() };
    let locator = ConfigLocator::new(sources, file);
    let node = match yaml::parse(file_location.source, text, Span::new(0, text.len()), Duplicates::LastWins) {
        Ok(node) => node,
        Err(errors) => return errors.iter().map(|error| syntax_error(&locator, error)).collect(),
    };
    let field = |node: &Node, key: &str| node.get(key).and_then(Node::scalar_to_string).unwrap_or_default();
    let locate = |node: &Node| locator.span(node.location?.span);
    let mut diagnostics = Diagnostics::new();
    for item in node.items("globalWhiteRemoteAddresses") {
        if let Some(finding) = item.as_str().and_then(acl_without_effect::check_global_whitelist) {
            diagnostics.push(finding.at(locate(item)));
        }
    }
    for account in node.items("accounts") {
        let (name, password) = (field(account, "accessKey"), field(account, "secretKey"));

        let location = locate(account.get("accessKey").unwrap_or(account));
        let credentials =
            check_credential_length(&name, &password).or_else(|| default_login::check_acl_user(&name, &password));
        let whitelist = acl_without_effect::check_user_whitelist(&name, &field(account, "whiteRemoteAddress"));
        for finding in [credentials, whitelist].into_iter().flatten() {
            diagnostics.push(finding.at(location));
        }
        for grant in ["topicPerms", "groupPerms"].iter().flat_map(|key| account.items(key)) {
            if let Some(finding) = grant.as_str().and_then(check_grant) {
                diagnostics.push(finding.at(locate(grant)));
            }
        }
    }
    diagnostics
}

/// Reports a `RESOURCE=PERMISSION` grant whose permission RocketMQ does not know.
fn check_grant(grant: &str) -> Option<Diagnostic> {
    let (_resource, permission) = grant.split_once('=')?;
    let permission = permission.trim();
    if PERMISSIONS.contains(&permission) {
        return None;
    }
    let message = msg!("`{}` denies access: `{}` is not a valid RocketMQ permission", grant, permission);
    Some(Diagnostic::warning(CODE, message).help("use `PUB`, `SUB`, `PUB|SUB` or `DENY`"))
}

/// Reports an ACL user whose name or password is so short that RocketMQ rejects the file.
fn check_credential_length(user: &str, password: &str) -> Option<Diagnostic> {
    (user.len() <= MAX_REJECTED_CREDENTIAL_LENGTH || password.len() <= MAX_REJECTED_CREDENTIAL_LENGTH).then(|| {
        let message = msg!(
            "the broker exits at startup: the name and password of `{}` must each exceed {} characters",
            user,
            MAX_REJECTED_CREDENTIAL_LENGTH
        );
        Diagnostic::error(CODE, message).help("use a longer `accessKey` or `secretKey`")
    })
}

/// Reports a YAML error at its line. Does not show the line, because the line can hold a password. For the same reason,
/// it repeats the parser's message only if that message quotes nothing from the file.
fn syntax_error(locator: &ConfigLocator, error: &Diagnostic) -> Diagnostic {
    let parser_message = Some(&error.message);
    let message = match parser_message.filter(|cause| cause.args().is_empty() && !cause.contains(['`', '\'', '"'])) {
        Some(cause) => msg!("the broker exits at startup because its ACL file is not valid YAML: {}", cause),
        None => "the broker exits at startup because its ACL file is not valid YAML".into(),
    };
    let help = error.help.clone().unwrap_or_else(|| "check the file's indentation and quotes".into());
    let location = error.location.map_or_else(|| locator.line(1), |at| locator.span(at.span));
    Diagnostic::error(CODE, message).at(location).help(help).secret()
}
