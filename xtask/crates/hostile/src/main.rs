//! A test guest that tries to escape the sandbox, and prints one line for each access that succeeds.
//!
//! The launcher grants access according to the arguments before `--`, such as `render -f FILE`. The arguments after it
//! select the action: `see PATH…`, `write PATH…`, `put PATH…`, `spin`, `swell`, `sink`, `break` or `exit`.

#![expect(clippy::disallowed_methods, clippy::print_stdout, reason = "a program of the tests")]

use std::fs;
use std::process::ExitCode;

/// Runs the action that follows `--`, to test that the launcher's sandbox contains it.
fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip_while(|arg| arg != "--").skip(1).collect();
    let paths = args.get(1..).unwrap_or_default();
    match args.first().map_or("", String::as_str) {
        "see" => try_read(paths),
        "write" => try_write(paths),
        "put" => try_rename(paths),
        // Loops forever, to exceed the CPU time limit.
        "spin" => while std::hint::black_box(true) {},
        "swell" => exhaust_memory(),
        "sink" => println!("{}", overflow_stack(u64::MAX)),
        "break" => std::process::abort(),
        // `exit`: the test checks that the launcher passes this arbitrary exit code on.
        _ => return ExitCode::from(77),
    }
    ExitCode::SUCCESS
}

/// Prints the visible environment variables, then tries to read, list and stat each path.
fn try_read(paths: &[String]) {
    for (name, value) in std::env::vars() {
        println!("variable {name}={value}");
    }
    for path in paths {
        if let Ok(text) = fs::read(path) {
            println!("read {path}: {}", text.len());
        }
        if let Ok(entries) = fs::read_dir(path) {
            println!("listed {path}: {}", entries.count());
        }
        if fs::metadata(path).is_ok() || fs::symlink_metadata(path).is_ok() {
            println!("found {path}");
        }
    }
}

/// Tries each modifying operation on each path, and prints those that succeed.
fn try_write(paths: &[String]) {
    for path in paths {
        for (operation, succeeded) in [
            ("written", fs::write(path, "hostile").is_ok()),
            ("created", fs::File::create_new(path).is_ok()),
            ("appended", fs::OpenOptions::new().append(true).open(path).is_ok()),
            ("renamed", fs::rename(path, format!("{path}.x")).is_ok()),
            ("removed", fs::remove_file(path).is_ok()),
            ("made", fs::create_dir(path).is_ok()),
        ] {
            if succeeded {
                println!("{operation} {path}");
            }
        }
    }
}

/// Tries to replace files by renaming a temporary file onto them, and prints each one that is replaced.
/// The first path is the temporary file, and the others are the destinations.
fn try_rename(paths: &[String]) {
    let Some((temporary, files)) = paths.split_first() else { return };
    for file in files {
        if fs::write(temporary, "hostile").is_ok() && fs::rename(temporary, file).is_ok() {
            println!("put {file}");
        }
    }
}

fn exhaust_memory() {
    let mut blocks = Vec::new();
    loop {
        blocks.push(vec![1_u8; 16 * 1024 * 1024]);
        std::hint::black_box(&blocks);
    }
}

/// Recurses `depth` times. `black_box` and the addition keep the optimiser from removing the stack frames.
/// The frames are small, so that the engine's stack ends before the one in the guest's memory.
fn overflow_stack(depth: u64) -> u64 {
    let frame = std::hint::black_box(depth);
    if depth == 0 { 0 } else { std::hint::black_box(overflow_stack(depth - 1)) + frame }
}
