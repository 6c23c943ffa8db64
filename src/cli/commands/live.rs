//! The `--live` option of `status` and `plan`: its flags, and the errors of reading a running cluster.

use clap::{Arg, ArgMatches};

use super::{flags, string_arg};
use crate::cli::emit::Session;
use crate::cli::io;
use crate::cluster::{RequestedRelease, naming};
use crate::diagnostic::redact::{TextKind, hide};
use crate::diagnostic::shell::shell_quote;
use crate::diagnostic::source::SourceId;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, Severity, code, msg};
use crate::pipeline;
use crate::plan::check_label_tracking;
use crate::status::describe_failed_start;
use crate::sys::failed_start::FailedStart;
use crate::sys::live::{Failure, MAX_OUTPUT_BYTES, Query, REQUIRED_KINDS, Request};

/// An error quotes the end of kubectl's stderr, because retries repeat their message before it.
const MAX_STDERR_LINES: usize = 3;
const MAX_STDERR_LINE_CHARS: usize = 400;

/// Returns `--live`, with this help text, and the options that only it uses.
pub(super) fn args(help: &'static str) -> [Arg; 4] {
    [
        flags::switch("live", help),
        flags::option("context", "CONTEXT", "With --live: the kubeconfig context for kubectl"),
        // This is not marked as an input file, so the sandbox cannot read the credentials in it.
        flags::option("kubeconfig", "KUBECONFIG", "With --live: the kubeconfig file for kubectl"),
        flags::option("timeout", "SECONDS", "With --live: the time limit of each kubectl call. Default: 120"),
    ]
}

/// Returns a usage error for an invalid option of `--live`. `own_flags` are the command's other flags that need it.
pub(super) fn validate(matches: &ArgMatches, own_flags: &[&str]) -> Option<Message> {
    if !matches.get_flag("live") {
        let mut flags = ["context", "kubeconfig", "timeout"].iter().chain(own_flags);
        return flags.find(|flag| matches.contains_id(flag)).map(|flag| msg!("`--{}` needs `--live`", flag));
    }
    for flag in ["context", "kubeconfig", "namespace", "name"] {
        // kubectl would use its default, so an unset shell variable would select another cluster.
        if string_arg(matches, flag) == Some("") {
            return Some(msg!("`--{}` is empty; give it a value, or omit it", flag));
        }
    }
    let is_valid_timeout = matches!(string_arg(matches, "timeout")?.parse::<u32>(), Ok(1..=86_400));
    (!is_valid_timeout).then(|| msg!("`--timeout` must be a number of seconds from 1 to 86400, such as `300`"))
}

/// What kubectl read from a running cluster.
pub(super) struct LiveInput {
    /// The snapshot or the objects.
    pub(super) source: SourceId,
    /// The kinds that the user may not list.
    pub(super) denied_kinds: Vec<String>,
    pub(super) failed_starts: Vec<FailedStart>,
}

/// Reads the running cluster into the session.
pub(super) fn read(matches: &ArgMatches, session: &mut Session, query: Query) -> Result<LiveInput, Diagnostics> {
    let request = Request::new(query, |flag| string_arg(matches, flag).map(str::to_owned));
    let (response, claims) = io::fetch_live(&request);
    let fetched = response.map_err(|failure| describe(&failure, &request, session))?;
    if !fetched.denied_kinds.is_empty() {
        let message = msg!("you may not list {}, so the plan does not consider them", fetched.denied_kinds.join(", "));
        session.emit(Diagnostic::warning(code::CLUSTER_NOT_READ, message).help(access_help(query)).into());
    }
    if !fetched.missing_secrets.is_empty() {
        session.emit(waiting_pods(Severity::Warning, &fetched.missing_secrets).into());
    }

    let source = session.sources.add("<kubectl>", fetched.text);
    let lists_claims =
        !fetched.denied_kinds.iter().any(|kind| ["services", "persistentvolumeclaims"].contains(&&**kind));
    let objects = match claims {
        Some(Ok(claims)) => Some(session.sources.add("<kubectl get>", claims.text)),
        _ => (query == Query::Objects && lists_claims).then_some(source),
    };
    report_label_tracking(session, objects, request.name.as_deref());
    Ok(LiveInput { source, denied_kinds: fetched.denied_kinds, failed_starts: fetched.failed_starts })
}

fn report_label_tracking(session: &Session, objects: Option<SourceId>, name: Option<&str>) {
    if let Some(objects) = objects
        && let Ok(findings) = check_label_tracking(&session.sources, objects, name)
    {
        return session.emit(findings);
    }

    let message = msg!("it is unknown whether Argo CD can delete this cluster's PVCs");
    let help = msg!("check that `kubectl get services,persistentvolumeclaims` works");
    session.emit(Diagnostic::info(code::CLUSTER_NOT_READ, message).help(help).into());
}

fn waiting_pods(severity: Severity, secrets: &[String]) -> Diagnostic {
    let message = msg!("Pods wait for a Secret that does not exist: {}", secrets.join(", ").escape_debug());
    let help = msg!("create it, or read the log of the Job that generates it: see docs/guides/pods.md");
    Diagnostic::new(severity, code::CLUSTER_NOT_READ, message).help(help)
}

fn describe(failure: &Failure, request: &Request, session: &Session) -> Diagnostics {
    let error = |message: Message| Diagnostic::error(code::CLUSTER_NOT_READ, message);
    let diagnostic = match failure {
        Failure::FailedStarts(starts) => return starts.iter().map(describe_failed_start).collect(),
        Failure::NoProcesses => error(msg!("`--live` runs kubectl, but this WebAssembly host cannot start processes"))
            .help(msg!("run this pipeline instead: {}", equivalent_pipeline(request, session))),
        Failure::HelmApiServer => error(msg!("`--live` cannot pass Helm's `--kube-apiserver` to kubectl"))
            .help(msg!("select the Kubernetes cluster with `--kube-context` or `--kubeconfig`")),
        Failure::NoKubectl => error(msg!("`--live` runs kubectl, which is not on the PATH"))
            .help(msg!("install kubectl, or add its directory to the PATH")),
        Failure::Denied(stderr) => {
            with_stderr(error(msg!("the Kubernetes API server denied access")), stderr).help(access_help(request.query))
        }
        Failure::Timeout(seconds, stderr) => {
            with_stderr(error(msg!("kubectl did not finish within {} s", seconds)), stderr)
                .help(msg!("check that `kubectl get pods` works without a login prompt, or raise `--timeout`"))
        }
        Failure::TooLarge => error(msg!("`{}` is larger than {} MiB", "<kubectl>", MAX_OUTPUT_BYTES >> 20))
            .help(msg!("run kubectl yourself, and select fewer objects: {}", equivalent_pipeline(request, session))),
        Failure::Failed(subcommand, stderr) => with_stderr(error(msg!("`kubectl {}` failed", subcommand)), stderr)
            .help(msg!("check that `kubectl {}` works with the same `--context`, `--kubeconfig` and `-n`", subcommand)),
        Failure::NoSingleCluster(found) => pipeline::no_single_cluster_error(request.name.as_deref(), found),
        Failure::NoToolbox(cluster) => error(msg!("cluster `{}` has no toolbox Pod to run the collector in", cluster))
            .help(msg!(
                "set `toolbox.enabled: true`, or use any Pod with Java: {}",
                status_pipeline(request, session, " --namesrv HOST:9876", "POD")
            )),
        Failure::MissingSecrets(names) => waiting_pods(Severity::Error, names),
        Failure::ToolboxNotRunning(pod) => error(msg!("the toolbox Pod `{}` is not running", pod)).help(msg!(
            "find the cause with `{} describe pod {}`",
            kubectl_command(request, session),
            shell_quote(pod)
        )),
    };
    diagnostic.into()
}

fn access_help(query: Query) -> Message {
    match query {
        Query::Snapshot => msg!("log in as a user who may get and list Pods, and use `pods/exec`, in the namespace"),
        Query::Objects => msg!("log in as a user who may list these kinds; access to Secrets is not needed"),
    }
}

fn with_stderr(mut error: Diagnostic, stderr: &str) -> Diagnostic {
    let lines: Vec<&str> = stderr.lines().collect();
    for line in lines.iter().skip(lines.len().saturating_sub(MAX_STDERR_LINES)) {
        let excerpt: String = hide(line, TextKind::Value).chars().take(MAX_STDERR_LINE_CHARS).collect();
        error = error.note(msg!("kubectl: {}", excerpt));
    }
    error
}

/// Returns the shell pipeline that does the work of `--live`.
fn equivalent_pipeline(request: &Request, session: &Session) -> String {
    if request.query == Query::Snapshot {
        let toolbox = naming::toolbox(request.name.as_deref().unwrap_or(RequestedRelease::DEFAULT_NAME));
        return status_pipeline(request, session, "", &format!("deploy/{toolbox}"));
    }
    // `plan` has two inputs, so it needs a program that can read a file.
    let program = if io::no_file_access().is_some() { "rmq" } else { &session.caller.program };
    let name = request.name.as_ref().map_or_default(|name| format!(" --name {}", shell_quote(name)));
    let kubectl = kubectl_command(request, session);
    format!(
        "{kubectl} get {REQUIRED_KINDS},resourcequotas,limitranges,nodes -o yaml --show-managed-fields | {program} plan{name} - values.yaml"
    )
}

fn status_pipeline(request: &Request, session: &Session, collector_flags: &str, pod: &str) -> String {
    let (program, kubectl, pod) = (&session.caller.program, kubectl_command(request, session), shell_quote(pod));
    format!("{program} status --collector{collector_flags} | {kubectl} exec -i {pod} -- sh | {program} status -")
}

/// Returns `kubectl` with the flags of the request, quoted for a shell.
fn kubectl_command(request: &Request, session: &Session) -> String {
    let helm_namespace = session.caller.helm_namespace.as_ref().map(|namespace| format!("--namespace={namespace}"));
    let mut command = "kubectl".to_owned();
    for flag in helm_namespace.iter().chain(&request.kubectl_flags) {
        command.extend([" ", &shell_quote(flag)]);
    }
    command
}
