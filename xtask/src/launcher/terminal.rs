//! Compares the launcher with the native program on a terminal: colours, next steps and interactive prompts.

use std::fs::File;
use std::io::{Read as _, Write as _};
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Result, ensure};
use nix::pty::openpty;
use nix::sys::termios::{LocalFlags, SetArg, tcgetattr, tcsetattr};

use super::{describe_first_difference, excerpt};
use crate::process;

/// Each case has the `rmq` arguments, the typed input, and a substring that the output must contain.
/// Interactive input ends with Ctrl-D, so that an unexpected prompt cannot hang the test.
const TERMINAL_CASES: &[(&str, &str, &str)] = &[
    ("render -f examples/by-address.yaml", "", "Send and consume a test message"),
    ("coredns rewrite -f examples/three-nodes.yaml", "", "dnsPolicy: ClusterFirstWithHostNet"),
    ("render -f nowhere.yaml", "", "\u{1b}["),
    ("render -f -", "", "stdin is a terminal"),
    ("post-render", "", "stdin is a terminal"),
    ("init", "\nnode1=192.168.1.300\nnode1=192.168.1.176\n\nr:5000\nlocal\n/data\n\u{4}", "expected an IPv4 address"),
    ("init", "\nnode1=192.168.1.176\n\u{4}", "the input ended before all prompts were answered"),
];

/// Runs each of `TERMINAL_CASES` with both programs, and compares their output.
pub fn check(native: &Path, launcher: &Path) -> Result<()> {
    for (args, typed_input, expected) in TERMINAL_CASES {
        let native_output = run_on_terminal(native, args, typed_input)?;
        let launcher_output = run_on_terminal(launcher, args, typed_input)?;
        ensure!(
            native_output.contains(expected),
            "`{args}` on a terminal shows no `{expected}`, but\n{}",
            excerpt(&native_output)
        );
        ensure!(
            native_output == launcher_output,
            "`{args}` on a terminal: {}",
            describe_first_difference(&native_output, &launcher_output)
        );
    }
    println!("    {} terminal sessions are the same with the launcher and the native program", TERMINAL_CASES.len());
    Ok(())
}

/// Runs `program` on a pseudo-terminal, and returns its output followed by its exit status.
fn run_on_terminal(program: &Path, args: &str, typed_input: &str) -> Result<String> {
    let terminal = openpty(None, None)?;
    // Disable echo, because the echoed input and the program's first output can appear in either order.
    let mut termios = tcgetattr(&terminal.slave)?;
    termios.local_flags.remove(LocalFlags::ECHO);
    tcsetattr(&terminal.slave, SetArg::TCSANOW, &termios)?;
    let slave_stdio = || terminal.slave.try_clone().map(Stdio::from);
    let mut command = Command::new(program);
    command.arg0("rmq").args(args.split(' ')).env_clear().current_dir(process::project_root());
    let mut child = command.stdin(slave_stdio()?).stdout(slave_stdio()?).stderr(slave_stdio()?).spawn()?;
    // Close this process's copies of the slave side, so that reading ends when the child exits.
    drop((command, terminal.slave));
    let mut master = File::from(terminal.master);
    master.write_all(typed_input.as_bytes())?;
    let mut output = Vec::new();
    // The read ends when the other side of the terminal is closed. Linux reports that as an error.
    let _ = master.read_to_end(&mut output);
    let status = child.wait()?;
    Ok(format!("{}\n{status}", String::from_utf8_lossy(&output)))
}
