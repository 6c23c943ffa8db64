//! Runs the test clients that are programs of their own, such as those in tests/e2e/go.

use std::fs::File;
use std::io::Write as _;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};

use crate::kubelet::client_container::{self, ClientConfig};
use crate::network::Host;
use crate::network::dns::{CLUSTER_DOMAIN, resolv_conf};
use crate::process::{capture_stdout, tail};
use crate::release::Release;
use crate::scenario::java_client::internal_name_servers;
use crate::scenario::workload::{Client, Part};
use crate::tools::{SampleClient, Tools};

/// Each entry is (Go program, directory in templates/clients with its `go.mod`, source files in tests/e2e/go).
const GO_PROGRAMS: [(&str, &str, &[&str]); 4] = [
    ("remoting", "go", &["remoting/main.go"]),
    ("grpc", "go-grpc", &["grpc/main.go"]),
    ("mixture", "go", &["mixture/history.go", "mixture/remoting.go"]),
    ("grpc-mixture", "go-grpc", &["mixture/history.go", "mixture/grpc.go"]),
];

fn build_directory(tools: &Tools) -> PathBuf {
    tools.project.join("target/e2e/go")
}

/// Returns the executable of one of the Go programs.
pub fn go_program(tools: &Tools, program: &str) -> PathBuf {
    build_directory(tools).join(program)
}

/// Lints and compiles the Go programs.
pub fn build_go(tools: &Tools) -> Result<()> {
    let sources = tools.project.join("tests/e2e/go");
    let unformatted = capture_stdout(Command::new("gofmt").arg("-l").arg(&sources))?;
    ensure!(unformatted.is_empty(), "gofmt would change {}", String::from_utf8_lossy(&unformatted));
    for (program, template, files) in GO_PROGRAMS {
        let output = format!("-o={}", go_program(tools, program).display());
        for subcommand in [&["vet"][..], &["build", &output]] {
            let mut go = Command::new("go");
            go.current_dir(tools.project.join("templates/clients").join(template));
            go.env("CGO_ENABLED", "0").env("GOTOOLCHAIN", "local");
            go.args(subcommand).args(["-trimpath", "-buildvcs=false"]);
            capture_stdout(go.args(files.iter().map(|file| sources.join(file))))?;
        }
    }
    Ok(())
}

/// The first variable switches a mixture to TLS. The others make Python and Node.js trust the CA.
const CA_VARIABLES: [&str; 3] = ["RMQ_CA", "GRPC_DEFAULT_SSL_ROOTS_FILE_PATH", "NODE_EXTRA_CA_CERTS"];

/// How the clients of a mixed workload connect and send.
pub struct Connection {
    /// The Go remoting client accepts only IP addresses.
    pub name_server_ips: String,
    /// The ACL user name and password. An empty name disables authentication.
    pub credentials: [&'static str; 2],
    /// The CA certificates, if the gRPC clients use TLS.
    pub ca_bundle: Option<String>,
    pub send_interval: Duration,
}

/// A client that runs in its own Pod. Dropping it kills the process.
pub struct ClientProgram {
    /// The file with the program's stdout.
    pub journal: PathBuf,
    child: Child,
    /// Keeps the client's network namespace alive.
    _host: Host,
}

impl ClientProgram {
    /// Starts one of the Go producers as the generated user `app`.
    pub fn start_go(release: &Release, program: &str, topic: &str, arguments: &[String]) -> Result<Self> {
        let directory = build_directory(&release.testbed.tools);
        let [user, password] = release.application_credentials()?.map(str::to_owned);
        let executable = directory.join(program).display().to_string();
        let command_line = [&[executable, topic.to_owned(), user, password], arguments].concat();
        Self::start(release, &format!("go-{program}"), &command_line, vec![directory], None)
    }

    /// Starts a client of the mixed workload, other than the Java remoting clients.
    pub fn start_mixture(release: &Release, part: Part, connection: &Connection) -> Result<Self> {
        let tools = &release.testbed.tools;
        let client = part.0;
        let go_name = if client == Client::Go { "mixture" } else { "grpc-mixture" };
        let mut program = if matches!(client, Client::Go | Client::GoGrpc) {
            let command_line = vec![go_program(tools, go_name).display().to_string()];
            SampleClient { command_line, folders: vec![build_directory(tools)] }
        } else {
            let program = tools.mixtures.get(client.name());
            program.with_context(|| format!("the scenario does not list the client {}", client.name()))?.clone()
        };

        let server = match client {
            Client::Go => connection.name_server_ips.clone(),
            Client::Spring => internal_name_servers(release),
            _ => format!("rocketmq-proxy.{}.svc.{CLUSTER_DOMAIN}:8081", release.namespace),
        };
        let [user, password] = connection.credentials.map(str::to_owned);
        let interval = connection.send_interval.as_millis().to_string();
        program.command_line.extend([part.topics().join(","), server, user, password, interval]);

        let name = format!("{}-mixture", client.name());
        Self::start(release, &name, &program.command_line, program.folders, connection.ca_bundle.as_deref())
    }

    /// Saves the program's stdout and stderr with the container logs.
    fn start(
        release: &Release,
        name: &str,
        command_line: &[String],
        mut mounts: Vec<PathBuf>,
        ca_bundle: Option<&str>,
    ) -> Result<Self> {
        static STARTED: AtomicU32 = AtomicU32::new(0);
        let name = &format!("{name}-{}", STARTED.fetch_add(1, Ordering::Relaxed));
        let testbed = &release.testbed;
        let host = testbed.network.add_pod(name)?;
        let mut variables = vec![("HOME".to_owned(), "/tmp".to_owned())];
        if let Some(ca_bundle) = ca_bundle {
            let directory = testbed.scratch.dir(&format!("clients/{name}-ca"))?;
            let file = directory.join("ca.crt");
            std::fs::write(&file, ca_bundle)?;
            variables.extend(CA_VARIABLES.map(|variable| (variable.to_owned(), file.display().to_string())));
            mounts.push(directory);
        }

        let config = ClientConfig {
            netns_path: host.netns_path().into(),
            hosts: String::new(),
            resolv_conf: Some(resolv_conf(&release.namespace)),
            mounts,
            variables,
        };
        let mut command =
            client_container::program_command(&testbed.tools, &testbed.scratch, name, &config, command_line)?;
        let journal = testbed.kubelet.log_dir().join(format!("{name}.tsv"));
        let log = File::create(journal.with_extension("log"))?;
        command.stdin(Stdio::piped()).stdout(File::create(&journal)?).stderr(log);
        Ok(Self { journal, child: command.spawn().with_context(|| format!("cannot start {name}"))?, _host: host })
    }

    /// Returns the process that started the client's container.
    pub fn container_parent(&self) -> u32 {
        self.child.id()
    }

    /// Lets the consumers of the kind `failing` succeed.
    pub fn repair(&mut self) -> Result<()> {
        Ok(writeln!(self.child.stdin.as_mut().context("the client has stopped sending")?, "repair")?)
    }

    /// Closes the program's stdin.
    pub fn stop_sending(&mut self) {
        self.child.stdin = None;
    }

    /// Fails if the program has exited.
    pub fn ensure_running(&mut self) -> Result<()> {
        let log = self.journal.with_extension("log");
        match self.child.try_wait()? {
            None => Ok(()),
            Some(status) => bail!("a client exited ({status}):\n{}", tail(&log, 20)),
        }
    }
}

impl Drop for ClientProgram {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
