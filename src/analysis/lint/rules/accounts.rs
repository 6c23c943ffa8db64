//! `plain_acl.yml`, the accounts of RocketMQ 4: what keeps a broker from starting, and what lets everybody in. And
//! passwords in `ConfigMaps`.

use std::collections::BTreeSet;

use super::{BROKERS, Rule, Said, Scene, Server};
use crate::analysis::discovery::{ConfigText, Locator, is_rendered};
use crate::analysis::lint::checks;
use crate::analysis::lint::code::{ACL_FILE_UNREADABLE, ACL_WITHOUT_EFFECT, CONFIG_NOT_READ, DEFAULT_LOGIN};
use crate::analysis::lint::kind::{PASSWORD, is_accounts_file};
use crate::analysis::lint::settings::is_open;
use crate::cluster::Role;
use crate::cluster::model::Road;
use crate::diagnostic::source::{Sources, Span};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Severity, say};
use crate::rocketmq::Version;
use crate::yaml::{self, Duplicates, Node};

pub(super) const RULES: &[Rule] = &[
    Rule::Scene(in_files),
    Rule::Server(BROKERS, not_found),
    Rule::Server(BROKERS, not_asked),
    Rule::Scene(passwords),
];

/// Name and password must have more letters than these.
const SHORTEST: usize = 6;

/// The accounts of the file that RocketMQ ships as an example.
const EXAMPLES: [&str; 2] = ["RocketMQ", "rocketmq2"];
const EXAMPLE_PASSWORD: &str = "12345678";

/// What an account may be allowed; all else is read as `DENY`.
const RIGHTS: [&str; 5] = ["PUB", "SUB", "PUB|SUB", "SUB|PUB", "DENY"];

/// What stands for every address.
const EVERYBODY: [&str; 3] = ["*", "*.*.*.*", "*:*:*:*:*:*:*:*"];

fn asks(server: &Server<'_>) -> bool {
    server.settings.is_on("aclEnable") && server.version().is_none_or(Version::reads_acl_file)
}

fn own_file<'s>(scene: &Scene<'s>, server: &Server<'_>) -> Option<&'s ConfigText> {
    scene.found.files_in(server.part)?.into_iter().find(|file| file.key.contains("plain_acl"))
}

fn in_files(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let read = scene.of_role(Role::Broker).filter(|server| asks(server)).filter_map(|server| own_file(scene, server));
    let alone = scene.unmounted.iter().flat_map(|one| &one.map.entries).filter(|file| is_accounts_file(&file.text));
    // Many brokers can mount one file.
    let mut seen = BTreeSet::new();
    for file in read.chain(alone).filter(|file| seen.insert(file.text.location)) {
        found.extend(accounts_file(scene.sources, file).iter().cloned());
    }
}

fn not_found(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    if !asks(server) || !server.settings.is_whole() {
        return None;
    }
    let folder = format!("{}/conf", server.home()?);
    let is_mounted =
        server.container.mounts.iter().any(|mount| {
            mount.path == folder || mount.path.strip_prefix(&folder).is_some_and(|file| file.contains("acl"))
        });
    if is_mounted || server.environment.mentions(&["acl"]) || scene.found.files_in(server.part).is_none() {
        return None;
    }
    let found = if let Some(file) = own_file(scene, server) {
        let message = say!(
            "nobody reads `{}` here, and the accounts of the image count: the broker looks in `{}`",
            file.key,
            folder
        );
        Diagnostic::error(CONFIG_NOT_READ, message).at(server.command())
    } else {
        let message = "everybody knows the accounts of this broker: without a file of your own, they are those of RocketMQ's example";
        Diagnostic::error(DEFAULT_LOGIN, message).at(server.settings.get("aclEnable")?.value.location)
    };
    Some(found.help(say!("mount your accounts as `{}/plain_acl.yml`, with `subPath`", folder)))
}

/// Who writes `aclEnable=false` has chosen so.
fn not_asked(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let is_unset = server.settings.lacks("aclEnable") && server.settings.lacks("authenticationEnabled");
    let mount = server.container.mounts.iter().find(|mount| is_unset && mount.path.contains("plain_acl"))?;
    let message = say!(
        "this broker takes messages from everybody: without `aclEnable`, nobody reads `{}`",
        own_file(scene, server)?.key
    );
    let help = if server.version().is_none_or(Version::reads_acl_file) {
        "add `aclEnable=true` to its config file"
    } else {
        "use the accounts of 5.3: `authenticationEnabled`, `authorizationEnabled` and their providers"
    };
    Some(Diagnostic::warning(ACL_WITHOUT_EFFECT, message).at(mount.location).help(help))
}

fn passwords(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let has_key = |text: &str| {
        let mut values = text.lines().filter_map(|line| {
            line.trim_start_matches([' ', '-']).trim_start_matches("rocketmq.config.").strip_prefix("secretKey")
        });
        values.any(|value| !value.trim_matches([' ', ':', '=', '"', '\'', '\r']).is_empty() && !is_open(value))
    };
    let mounted = scene.found.config_maps.iter().flat_map(|map| {
        // In the `users.yml` that `rmq` renders, each `secretKey` is a reference to a Secret.
        let has_references = scene.object(&map.place).is_some_and(is_rendered);
        map.entries.iter().filter(move |file| !(has_references && file.key == "users.yml"))
    });
    let alone = scene
        .unmounted
        .iter()
        .flat_map(|one| &one.map.entries)
        .filter(|file| file.key == PASSWORD || is_accounts_file(&file.text));
    for file in mounted.chain(alone) {
        let is_login = file.key == "users.properties" && file.settings().iter().any(|user| !is_open(&user.value));
        if is_login || has_key(&file.text) || (file.key == PASSWORD && !file.text.trim().is_empty()) {
            let message = say!("`{}` holds a password in plain text", file.key);
            found.push(
                file.text
                    .warning(checks::PASSWORD_IN_CONFIG, message)
                    .help("keep it in a Secret, and take it from there"),
            );
        }
    }
    let proxies = scene.of_role(Role::Proxy).map(|server| &server.settings);
    let lines = proxies.chain(scene.unmounted.iter().flat_map(|one| &one.files)).flat_map(|file| file.iter());
    found.extend(lines.filter_map(|entry| checks::password(Road::Manifests, entry)));
}

/// Checks a file of accounts.
///
/// **Invariant:** no finding holds a password.
pub fn accounts_file(sources: &Sources, file: &ConfigText) -> Diagnostics {
    let (Some(whole), text) = (file.text.location, &file.text) else { return Diagnostics::new() };
    let locator = Locator::new(sources, file);
    let node = match yaml::parse(whole.source, text, Span::new(0, text.len()), Duplicates::LastWins) {
        Ok(node) => node,
        Err(errors) => return errors.iter().map(|error| syntax_error(&locator, error)).collect(),
    };
    let word = |node: &Node, key: &str| node.get(key).and_then(Node::as_word).unwrap_or_default();
    let place = |node: &Node| locator.span(node.location?.span);
    let mut diagnostics = Diagnostics::new();
    for item in node.items("globalWhiteRemoteAddresses") {
        if let Some(address) = item.as_str().filter(|address| EVERYBODY.contains(address)) {
            let message = say!("everybody may send and read, without an account: `{}` is every address", address);
            let found = Diagnostic::error(ACL_WITHOUT_EFFECT, message).at(place(item));
            diagnostics.push(found.help("take it out, and name single addresses where clients have no account"));
        }
    }
    for account in node.items("accounts") {
        let (name, password) = (word(account, "accessKey"), word(account, "secretKey"));
        let open = word(account, "whiteRemoteAddress");
        let at = place(account.get("accessKey").unwrap_or(account));
        let mut tell = |severity, code: Code, message, help: &'static str| {
            diagnostics.push(Diagnostic::new(severity, code, message).at(at).help(help));
        };
        if name.len() <= SHORTEST || password.len() <= SHORTEST {
            let message = say!(
                "the broker ends when it starts: name and password of `{}` must both have more than {} letters",
                name,
                SHORTEST
            );
            tell(Severity::Error, ACL_FILE_UNREADABLE, message, "give the account a longer one");
        } else if EXAMPLES.contains(&name.as_str()) && password == EXAMPLE_PASSWORD {
            let message = say!("everybody knows the password of `{}`: it is that of RocketMQ's example", name);
            tell(Severity::Error, DEFAULT_LOGIN, message, "choose another one");
        }
        if EVERYBODY.contains(&open.as_str()) {
            let message = say!("nobody needs the password of `{}`: `whiteRemoteAddress` lets every address in", name);
            tell(Severity::Error, ACL_WITHOUT_EFFECT, message, "leave `whiteRemoteAddress` empty");
        }
        let rules = ["topicPerms", "groupPerms"].iter().flat_map(|key| account.items(key));
        let rules = rules.filter_map(|item| Some((item, item.as_str()?)));
        let unread = rules.filter_map(|(item, rule)| Some((item, rule, rule.split_once('=')?.1.trim())));
        for (item, rule, right) in unread.filter(|(.., right)| !RIGHTS.contains(right)) {
            let message = say!("`{}` forbids it: RocketMQ does not know the right `{}`", rule, right);
            let found = Diagnostic::warning(ACL_FILE_UNREADABLE, message).at(place(item));
            diagnostics.push(found.help("write `PUB`, `SUB`, `PUB|SUB` or `DENY`"));
        }
    }
    diagnostics
}

/// Reports a YAML error at its line, without showing the line: it can hold a password.
fn syntax_error(locator: &Locator, error: &Diagnostic) -> Diagnostic {
    let message = match error.said.first().filter(|cause| cause.gaps().is_empty() && !cause.contains(['`', '\'', '"']))
    {
        Some(cause) => say!("the broker exits at startup because its ACL file is not valid YAML: {}", cause),
        None => "the broker exits at startup because its ACL file is not valid YAML".into(),
    };
    let help = error.help.clone().unwrap_or_else(|| "check the indentation and the quotes in it".to_owned());
    let place = error.location.map_or_else(|| locator.line(1), |at| locator.span(at.span));
    Diagnostic::error(ACL_FILE_UNREADABLE, message).at(place).help(help).secret()
}
