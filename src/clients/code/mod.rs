//! Generates sample clients. Each is a small producer and consumer with a build file, set up for a cluster's addresses.
//!
//! Each program is both starter code and a connection test. It sends messages, and succeeds only if it receives all of
//! them. By default it uses no real topic or consumer group: see `scope`.
//!
//! **Invariant:** programs in the same language differ only in constants, comments and authentication.

mod acl_user;
mod languages;
mod scope;
mod template;

use std::collections::BTreeSet;

use super::connectivity::{AllowedSource, Answer, Connectivity};
use crate::cluster::naming;
use crate::cluster::reach::{Access, Endpoint, ExternalEndpoint, Name, Position, Reach, Tls, Verdict};
use crate::cluster::secrets::read_password_command;
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, msg};
use crate::embedded::EmbeddedText;

pub(crate) use acl_user::AclUsers;
use acl_user::Choice;
pub use languages::ALL;
use scope::Scope;
use template::Context;

/// A programming language or framework for which `rmq client` can generate a sample program.
#[derive(Debug)]
pub struct Language {
    /// The name of the language, as passed to `--lang`.
    pub word: &'static str,
    /// The files, in the order in which they are printed.
    files: &'static [FileSource],
    /// The protocol of the client library.
    protocol: Protocol,
    /// The command that runs the program in its directory.
    run_command: &'static str,
    /// How the client library verifies TLS certificates.
    certificate_trust: CertificateTrust,
}

/// The protocol of a RocketMQ client.
#[derive(Clone, Copy, Debug)]
enum Protocol {
    /// Remoting, to name servers and brokers, or to proxies.
    Remoting,
    /// Remoting without the broker name in requests. Proxies need that name, so these clients connect only directly.
    LegacyRemoting,
    /// gRPC, to proxies.
    Grpc,
}

impl Protocol {
    /// Returns the verdict and addresses for a client at `position`, without checking Services and NetworkPolicies.
    fn reach_from(self, access: &Access, position: Position) -> Reach {
        match self {
            Self::Remoting => access.reach(position),
            Self::LegacyRemoting => access.reach_brokers(position),
            Self::Grpc => access.reach_by_grpc(position),
        }
    }

    /// Returns the verdict and addresses for a client at `position`, after checking Services and NetworkPolicies.
    fn check_connectivity(self, connectivity: &Connectivity, position: Position) -> Answer {
        match self {
            Self::Remoting => connectivity.answer(position),
            Self::LegacyRemoting => connectivity.answer_via_brokers(position),
            Self::Grpc => connectivity.answer_via_grpc(position),
        }
    }

    /// Returns the environment variable that overrides a program's server addresses.
    fn env_variable(self) -> &'static str {
        match self {
            Self::Remoting | Self::LegacyRemoting => "RMQ_NAMESRV",
            Self::Grpc => "RMQ_PROXIES",
        }
    }
}

/// Which certificates a client trusts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CertificateTrust {
    /// Certificates signed by the CA in the file that the environment variable `RMQ_CA` names.
    CaFile,
    /// Certificates signed by a CA in the file that the environment variable `GRPC_DEFAULT_SSL_ROOTS_FILE_PATH` names.
    GrpcRoots,
    /// Any certificate: the library does not verify it.
    AnyCertificate,
    /// The library does not support TLS.
    NoTls,
}

impl CertificateTrust {
    /// Returns the note for users about certificate verification; `None` if the library does not support TLS.
    fn description(self) -> Option<&'static str> {
        match self {
            Self::CaFile => Some("Set RMQ_CA to your CA certificate file, unless the JVM already trusts the CA."),
            Self::GrpcRoots => {
                Some("Set GRPC_DEFAULT_SSL_ROOTS_FILE_PATH to your CA certificate file, unless the CA is public.")
            }
            Self::AnyCertificate => {
                Some("Traffic is encrypted, but this client library does not verify the server certificate.")
            }
            Self::NoTls => None,
        }
    }
}

/// A generated source or build file of a sample client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// The file name. All files of a program are in one directory.
    pub name: &'static str,
    /// The file content.
    pub text: String,
}

/// The source of a generated file. Each variant holds the file name, then the text.
#[derive(Debug)]
enum FileSource {
    /// A file that is the same for every cluster.
    Static(&'static str, EmbeddedText),
    /// A template that is rendered with a [`Context`].
    Template(&'static str, EmbeddedText),
}

/// Looks up a language by its `--lang` value.
pub fn language(name: &str) -> Option<&'static Language> {
    ALL.iter().copied().find(|language| language.word == name)
}

/// Returns the files of a program for a client at `position`.
///
/// # Errors
///
/// RMQ060 if such a client cannot reach the cluster; RMQ090 for a bug in a template.
pub fn files(access: &Access, language: &Language, position: Position) -> Result<Vec<File>, Diagnostics> {
    generate_files(access, language, &language.protocol.reach_from(access, position), None)
}

/// Returns the files of a program as [`files`] does, but also checks Services and NetworkPolicies.
///
/// # Diagnostics
///
/// Reports the codes of [`files`]. Warns with RMQ063 for each setting that had to be assumed. Also warns with RMQ063 if
/// the program may be unable to connect.
pub fn program(connectivity: &Connectivity, language: &Language, position: Position) -> Report<Vec<File>> {
    let Connectivity { access, assumptions, .. } = connectivity;
    let answer = language.protocol.check_connectivity(connectivity, position);
    let mut warnings = assumptions.security.clone();
    if position.is_in_cluster() {
        warnings.extend(assumptions.dns.clone());
    }
    // Generate the program even if a Service or NetworkPolicy blocks the client: it still works as a connection test.
    let is_blocked = answer.reach.verdict == Verdict::Fails;
    let reach = if is_blocked { language.protocol.reach_from(access, position) } else { answer.reach };
    let may_be_blocked = reach.is_unsure;
    if is_blocked || may_be_blocked {
        let message = if is_blocked {
            msg!("the sample client cannot connect from {} until you change the manifests", position.as_str())
        } else if let Some(ranges) = source_ranges(&answer.only_from) {
            msg!("the sample client can connect only from {}", ranges)
        } else {
            msg!("the sample client may be unable to connect from {}", position.as_str())
        };
        let warning = Diagnostic::warning(code::OUTCOME_UNKNOWN, message);
        let warning = answer.objects.iter().fold(warning, |warning, object| warning.note(msg!("caused by {}", object)));
        warnings.push(warning.help(msg!("`rmq addresses --from {}` gives the reason", position.as_str())));
    }
    let mut hosts = reach.name_servers.iter().filter_map(|server| server.split(':').next());
    if let Some(host) = hosts.find(|host| [ExternalEndpoint::NODE, ExternalEndpoint::LOAD_BALANCER].contains(host)) {
        let message = msg!("the sample client contains the placeholder `{}`: the address is not in the input", host);
        let help = msg!("set `{}` to the real addresses when you run the client", language.protocol.env_variable());
        warnings.push(Diagnostic::warning(code::OUTCOME_UNKNOWN, message).help(help));
    }
    let choice = connectivity.acl_users.as_ref().and_then(AclUsers::choose);
    generate_files(access, language, &reach, choice.as_ref())
        .map_or_else(Report::failed, |files| Report::ok(files).prepend(warnings))
}

/// Lists the allowed sources, if all of them are plain address ranges.
fn source_ranges(sources: &[AllowedSource]) -> Option<String> {
    let mut ranges = Vec::new();
    for source in sources {
        match source {
            AllowedSource::Cidr { cidr, except } if except.is_empty() => ranges.push(cidr.as_str()),
            _ => return None,
        }
    }
    (!ranges.is_empty()).then(|| ranges.join(", "))
}

/// Generates the example project for one client library. `reach` has the addresses for the client's location.
fn generate_files(
    access: &Access,
    language: &Language,
    reach: &Reach,
    choice: Option<&Choice<'_>>,
) -> Result<Vec<File>, Diagnostics> {
    if reach.verdict == Verdict::Fails {
        return Err(unreachable_error(access, language, reach));
    }
    if access.tls == Tls::Required && language.certificate_trust == CertificateTrust::NoTls {
        return Err(tls_unsupported_error(access, language));
    }
    let scope = Scope::new(access, choice);
    let context = Context {
        about: header_comment(access, language, reach, choice, &scope.summary),
        server_list: reach.name_servers.join(";"),
        servers: reach.name_servers.clone(),
        addresses: known_addresses(reach),
        user: scope.user,
        topic: scope.topic,
        group: scope.group,
        sends: scope.sends,
        connect_note: scope.connect_note,
        receive_note: scope.receive_note,
        accounts: access.has_accounts,
        tls: uses_tls(access, language, reach),
        advice: troubleshooting_hints(access, reach),
    };
    let render_file = |source: &FileSource| match source {
        FileSource::Static(name, text) => Ok(File { name, text: text.text().to_owned() }),
        FileSource::Template(name, text) => Ok(File { name, text: template::render(name, text.text(), &context)? }),
    };
    language.files.iter().map(render_file).collect()
}

/// Returns the command that creates a topic; `None` if there is no toolbox to run it in.
pub(crate) fn topic_command(access: &Access, topic: &str) -> Option<String> {
    mqadmin_command(access, &format!("updateTopic -c {} -t {topic}", access.cluster_name))
}

fn mqadmin_command(access: &Access, arguments: &str) -> Option<String> {
    let toolbox = access.has_toolbox.then(|| naming::toolbox(&access.release.name))?;
    Some(format!("kubectl -n {} exec deploy/{toolbox} -- sh mqadmin {arguments}", access.release.namespace))
}

/// Returns the name servers, and then the other servers whose host is no placeholder.
fn known_addresses(reach: &Reach) -> Vec<String> {
    let is_placeholder =
        |host: &str| [ExternalEndpoint::NODE, ExternalEndpoint::LOAD_BALANCER, Endpoint::POD_IP].contains(&host);
    let others = reach.connections.iter().filter(|target| !is_placeholder(&target.host));
    let others = others.map(|target| format!("{}:{}", target.host, target.port));
    let mut seen = BTreeSet::new();
    reach.name_servers.iter().cloned().chain(others).filter(|address| seen.insert(address.clone())).collect()
}

/// Returns the error for a client library that cannot connect, with the `--lang` values that can.
fn unreachable_error(access: &Access, language: &Language, reach: &Reach) -> Diagnostics {
    let position = reach.position;
    let message = msg!("a `{}` client cannot connect from {}: {}", language.word, position.as_str(), reach.reason);
    let error = match language.protocol {
        Protocol::Grpc => Diagnostic::error(code::OUT_OF_REACH, message),
        Protocol::Remoting | Protocol::LegacyRemoting => access.external.advertise.error(code::OUT_OF_REACH, message),
    };
    let can_connect = |other: &&&Language| other.protocol.reach_from(access, position).verdict != Verdict::Fails;
    let alternatives: Vec<&str> = ALL.iter().filter(can_connect).map(|other| other.word).collect();
    let error = if alternatives.is_empty() {
        error
    } else {
        error.note(msg!("clients that can connect: {}", alternatives.join(", ")))
    };
    match reach.remedy {
        Some(remedy) => error.help(remedy).into(),
        None => error.into(),
    }
}

fn uses_tls(access: &Access, language: &Language, reach: &Reach) -> bool {
    // An Ingress terminates TLS itself.
    let grpc =
        access.services.iter().find(|endpoint| endpoint.is_grpc()).and_then(|endpoint| endpoint.outside.as_ref());
    let ingress = grpc.filter(|outside| outside.port == u32::from(crate::rocketmq::ports::HTTPS));
    let uses_ingress =
        ingress.is_some_and(|outside| reach.name_servers == [format!("{}:{}", outside.address, outside.port)]);
    let cluster_offers_tls = access.tls != Tls::Nowhere || uses_ingress;
    cluster_offers_tls && language.certificate_trust != CertificateTrust::NoTls
}

/// Returns the error for a client library without TLS support, when the cluster requires TLS.
fn tls_unsupported_error(access: &Access, language: &Language) -> Diagnostics {
    let message = msg!(
        "a `{}` client cannot connect: its library does not support TLS, and `tls.mode` is `required`",
        language.word
    );
    let help = msg!("use `--lang {}-grpc`, which needs `proxy.enabled: true`", language.word);
    access.external.advertise.error(code::OUT_OF_REACH, message).help(help).into()
}

/// Returns the lines of the comment at the top of a sample client: how to run it, and what to set up first.
fn header_comment(
    access: &Access,
    language: &Language,
    reach: &Reach,
    choice: Option<&Choice<'_>>,
    summary: &[String],
) -> Vec<String> {
    let release = &access.release;
    let location = match reach.position {
        Position::SameNamespace => "in the same namespace",
        Position::OtherNamespace => "in another namespace",
        Position::OtherCluster => "in another Kubernetes cluster",
        Position::Outside => "outside the Kubernetes cluster",
    };
    let mut lines = vec![
        format!(
            "Sample client for RocketMQ cluster {}/{}, to run {location}. Run: {}",
            release.namespace, release.name, language.run_command
        ),
        format!(
            "Environment variables: RMQ_TOPIC, RMQ_GROUP, RMQ_DISCARD, RMQ_COUNT, RMQ_LIMIT (seconds) and {}.",
            language.protocol.env_variable()
        ),
    ];
    lines.extend_from_slice(summary);
    if let Some(Choice { user, secret, .. }) = choice {
        lines.push(format!("Set RMQ_ACCESS_KEY={user}, and RMQ_SECRET_KEY to the password in the Secret {secret}:"));
        lines.push(format!("  {}", read_password_command(&release.namespace, secret)));
    } else if access.has_accounts {
        let credentials = "Set RMQ_ACCESS_KEY and RMQ_SECRET_KEY to an ACL user's name and password";
        lines.push(format!("{credentials}; see `acl.users` in the values."));
    }
    if uses_tls(access, language, reach) {
        lines.extend(language.certificate_trust.description().map(str::to_owned));
    }
    if reach.verdict == Verdict::WorksWithNames {
        lines.push("These broker names must resolve on the client's host:".to_owned());
        lines.extend(broker_names(reach).map(|name| format!("  {} {}", name.leads_to, name.name)));
        lines.extend(reach.remedy.map(|remedy| format!("  {remedy}")));
    }
    lines
}

/// Returns the checklist that a sample client prints when it fails: ports, DNS names, ACL rules and the topic.
fn troubleshooting_hints(access: &Access, reach: &Reach) -> Vec<String> {
    let mut lines = vec!["Check that these ports are reachable from this host:".to_owned()];
    lines.extend(
        reach
            .connections
            .iter()
            .map(|target| format!("  nc -vz -w 3 {} {}   # {}", target.host, target.port, target.pod)),
    );
    if reach.verdict == Verdict::WorksWithNames {
        lines.push("Check that these names resolve:".to_owned());
        lines.extend(broker_names(reach).map(|name| format!("  {} to {}", name.name, name.leads_to)));
    }
    if access.has_accounts {
        lines.push("Check that the ACL user's rules allow the topic and the consumer group.".to_owned());
    }
    if let Some(command) = topic_command(access, "TOPIC") {
        lines.extend(["Check that the topic exists. To create it:".to_owned(), format!("  {command}")]);
    }
    lines
}

/// Returns the broker DNS names that a client must resolve. Omits the name servers, whose addresses are in the program.
fn broker_names(reach: &Reach) -> impl Iterator<Item = &Name> {
    let is_name_server = |name: &Name| {
        reach.name_servers.iter().any(|server| server.rsplit_once(':').is_some_and(|(host, _)| host == name.name))
    };
    reach.names.iter().filter(move |name| !is_name_server(name))
}
