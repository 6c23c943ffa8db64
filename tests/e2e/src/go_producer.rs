//! Runs the Go test producers in tests/e2e/go. They use the same library versions as the samples of `rmq client`.

use std::fs::File;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::kubelet::client_container::{self, ClientConfig};
use crate::network::Host;
use crate::network::dns::resolv_conf;
use crate::process::capture_stdout;
use crate::release::Release;
use crate::tools::Tools;

/// Each entry is (Go producer, directory in templates/clients). The producer is built with that directory's `go.mod`.
const PRODUCERS_AND_TEMPLATES: [(&str, &str); 3] = [("remoting", "go"), ("mixture", "go"), ("grpc", "go-grpc")];

fn build_directory(tools: &Tools) -> PathBuf {
    tools.project.join("target/e2e/go")
}

/// Compiles the remoting and gRPC Go producers.
pub fn build(tools: &Tools) -> Result<()> {
    PRODUCERS_AND_TEMPLATES.iter().try_for_each(|(program, template)| {
        let mut go = Command::new("go");
        go.current_dir(tools.project.join("templates/clients").join(template));
        go.env("CGO_ENABLED", "0").env("GOTOOLCHAIN", "local");
        go.args(["build", "-trimpath", "-buildvcs=false", "-o"]).arg(build_directory(tools).join(program));
        capture_stdout(go.arg(tools.project.join("tests/e2e/go").join(program).join("main.go"))).map(drop)
    })
}

/// A producer that runs in its own Pod. Dropping it kills the process.
pub struct GoProducer {
    /// The file with a line for each acknowledged message.
    pub journal: PathBuf,
    child: Child,
    /// Keeps the producer's network namespace alive.
    _host: Host,
}

impl GoProducer {
    /// Starts the Go producer in the directory `program`. Its stderr is saved with the container logs.
    pub fn start(release: &Release, program: &str, topic: &str, endpoints: &[String]) -> Result<Self> {
        let (testbed, name) = (&release.testbed, format!("go-{program}"));
        let host = testbed.network.add_pod(&name)?;
        let config = ClientConfig {
            netns_path: host.netns_path().into(),
            hosts: String::new(),
            resolv_conf: Some(resolv_conf(&release.namespace)),
            mounts: vec![build_directory(&testbed.tools)],
            variables: vec![("HOME".to_owned(), "/tmp".to_owned())],
        };
        let executable = build_directory(&testbed.tools).join(program).display().to_string();
        let command_line = [&[executable, topic.to_owned()], endpoints].concat();
        let mut command =
            client_container::program_command(&testbed.tools, &testbed.scratch, &name, &config, &command_line)?;
        let journal = testbed.scratch.path(&format!("{name}.tsv"));
        let log = File::create(testbed.kubelet.log_dir().join(format!("{name}.log")))?;
        command.stdin(Stdio::piped()).stdout(File::create(&journal)?).stderr(log);
        Ok(Self { journal, child: command.spawn().with_context(|| format!("cannot start {name}"))?, _host: host })
    }

    /// Closes the program's stdin, waits until it exits, and returns its output.
    pub fn finish(mut self) -> Result<String> {
        let status = self.child.wait()?;
        ensure!(status.success(), "the Go client failed: {status}");
        Ok(std::fs::read_to_string(&self.journal)?)
    }
}

impl Drop for GoProducer {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
