//! Compares rmq's YAML parser with one long-running `go-oracle` process, whose path is in `RMQ_GO_ORACLE`.

#![no_main]

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::{LazyLock, Mutex};

use libfuzzer_sys::Corpus;

/// The `go-oracle` process, which runs Kubernetes' YAML parser, and the pipes to it.
struct Oracle {
    _process: Child,
    requests: ChildStdin,
    responses: BufReader<ChildStdout>,
}

static ORACLE: LazyLock<Mutex<Oracle>> = LazyLock::new(|| {
    let path = std::env::var_os("RMQ_GO_ORACLE").expect("start this target with `cargo xtask fuzz reader`");
    let mut process = Command::new(path).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let requests = process.stdin.take().unwrap();
    let responses = BufReader::new(process.stdout.take().unwrap());
    Mutex::new(Oracle { _process: process, requests, responses })
});

/// Sends a YAML stream to the `go-oracle` process, and returns the result of Kubernetes' parser.
///
/// The request and the response are each one line with a JSON array of one string.
fn query(text: &str) -> String {
    let mut oracle = ORACLE.lock().unwrap();
    let request = serde_json::to_string(&[text]).unwrap() + "\n";
    oracle.requests.write_all(request.as_bytes()).unwrap();
    let mut response = String::new();
    oracle.responses.read_line(&mut response).unwrap();
    let [response] = serde_json::from_str::<[String; 1]>(&response).unwrap();
    response
}

libfuzzer_sys::fuzz_target!(|input: &[u8]| -> Corpus {
    let Ok(text) = std::str::from_utf8(input) else { return Corpus::Reject };
    properties::reader::check(text, &query(text));
    Corpus::Keep
});
