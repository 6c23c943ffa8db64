//! Runs a test client in a container that resembles a Pod's container, but has no Pod object on the API server.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Result, bail};

use super::container;
use super::image::{Image, ImageContent};
use super::runtime::{ContainerConfig, Identity, Mount};
use crate::sandbox::ScratchDir;
use crate::tools::Tools;

/// The UID and GID of the client process.
pub const CLIENT_UID: u32 = 3000;

/// The network, mounts and environment of a client container.
#[derive(Debug)]
pub struct ClientConfig {
    /// The path of the network namespace.
    pub netns_path: PathBuf,
    /// Additional lines for /etc/hosts.
    pub hosts: String,
    /// The content of /etc/resolv.conf. With `None`, the file is empty.
    pub resolv_conf: Option<String>,
    /// Host directories to mount at the same paths.
    pub mounts: Vec<PathBuf>,
    /// Additional environment variables.
    pub variables: Vec<(String, String)>,
}

/// Returns a command that starts `java` in a client container. The caller can append arguments.
pub fn java_command(tools: &Tools, scratch: &ScratchDir, name: &str, config: &ClientConfig) -> Result<Command> {
    program_command(tools, scratch, name, config, &["java".to_owned()])
}

/// Returns a command that starts a program in a client container. The caller can append arguments.
pub fn program_command(
    tools: &Tools,
    scratch: &ScratchDir,
    name: &str,
    config: &ClientConfig,
    command_line: &[String],
) -> Result<Command> {
    // Any RocketMQ image serves as the root file system: it provides the JDK and the system directories.
    let Image::RocketMq(image) = Image::find("rocketmq:4.9.7", tools)? else { bail!("the client's image cannot run") };
    // The test clients need a current JDK, even if the servers run on Java 8.
    let image = ImageContent { java_home: tools.java_home.clone(), ..image };
    let network_files = scratch.dir(&format!("clients/{name}-network"))?;
    std::fs::write(network_files.join("hosts"), format!("127.0.0.1\tlocalhost\n{}", config.hosts))?;
    std::fs::write(network_files.join("resolv.conf"), config.resolv_conf.as_deref().unwrap_or_default())?;
    let mount = |path: &PathBuf| Mount { source: path.clone(), target: path.clone(), read_only: false };
    // Omit the image's JVM options, which are meant for servers.
    let variables = image.environment().into_iter().filter(|(name, _)| name != "JDK_JAVA_OPTIONS");
    let variables = variables.chain(config.variables.clone());
    let container_config = ContainerConfig {
        folder: scratch.path(&format!("clients/{name}-root")),
        hostname: name.to_owned(),
        mounts: config.mounts.iter().map(mount).collect(),
        network_files,
        read_only: false,
        identity: Identity {
            user: CLIENT_UID,
            group: CLIENT_UID,
            groups: Vec::new(),
            no_capabilities: true,
            no_new_privileges: true,
        },
        command_line: command_line.to_vec(),
        variables: variables.collect(),
        working_dir: "/".into(),
        image,
    };
    container::start_command(&config.netns_path, &container_config)
}
