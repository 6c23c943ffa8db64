//! Configures kernel networking with `ip`, `nft` and sysctls.

use std::io::Write;
use std::process::{Command, Stdio};
use std::sync::Mutex;

use anyhow::{Context, Result, bail};

/// Serializes `nft` calls: `nft` fails if the ruleset changes between its read and its write.
static NFT_LOCK: Mutex<()> = Mutex::new(());

/// Runs a batch of `ip` commands in the named network namespace, or in the current one if `netns` is `None`.
/// Stops at the first command that fails.
pub fn run_ip(netns: Option<&str>, commands: &[String]) -> Result<()> {
    let mut command = Command::new("ip");
    if let Some(netns) = netns {
        command.args(["-n", netns]);
    }
    run_with_stdin(command.args(["-batch", "-"]), &commands.join("\n"))
}

/// Applies an `nft` script as one atomic transaction.
pub fn run_nft(ruleset: &str) -> Result<()> {
    let _guard = NFT_LOCK.lock();
    run_with_stdin(Command::new("nft").args(["-f", "-"]), ruleset)
}

/// Sets a sysctl in this process's namespace.
pub fn set_sysctl(name: &str, value: &str) -> Result<()> {
    let path = format!("/proc/sys/{}", name.replace('.', "/"));
    std::fs::write(&path, value).with_context(|| format!("cannot set {name}: is this root in an own namespace?"))
}

fn run_with_stdin(command: &mut Command, input: &str) -> Result<()> {
    let name = command.get_program().to_string_lossy().into_owned();
    let child = command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn();
    let mut child = child.with_context(|| format!("cannot start {name}: install iproute2 and nftables"))?;
    if let Some(mut stdin) = child.stdin.take() {
        // If the program exits early, its stderr is more useful than the broken pipe error.
        let _ = stdin.write_all(format!("{input}\n").as_bytes());
    }
    let output = child.wait_with_output()?;
    if !output.status.success() {
        bail!("{name} refuses:\n{}\nof\n{input}", String::from_utf8_lossy(&output.stderr).trim_end());
    }
    Ok(())
}
