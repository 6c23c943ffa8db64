//! Tests of the remoting client against a mock server.

use std::net::TcpListener;
use std::thread;

use super::*;

const TIMEOUT: Duration = Duration::from_millis(500);

/// Builds a remoting frame: the total length, the 4-byte header length, the header and the body.
fn encode_frame(header: &str, body: &str) -> Vec<u8> {
    let length = |text: &str| u32::try_from(text.len()).unwrap();
    let mut frame = (4 + length(header) + length(body)).to_be_bytes().to_vec();
    frame.extend(length(header).to_be_bytes());
    frame.extend(header.bytes().chain(body.bytes()));
    frame
}

/// Sends a request to a mock server that replies with these chunks. Returns the result and the received request.
fn send_to_mock_server(chunks: Vec<Vec<u8>>) -> (Result<Response>, String) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    let server = thread::spawn(move || {
        let (mut stream, _) = listener.accept().unwrap();
        let mut request = vec![0; 1024];
        let count = stream.read(&mut request).unwrap();
        for chunk in chunks {
            stream.write_all(&chunk).unwrap();
            thread::sleep(Duration::from_millis(20));
        }
        // Skip the two 4-byte length fields at the start of the frame.
        String::from_utf8_lossy(request.get(8..count).unwrap()).into_owned()
    });
    let response =
        Request::new(RequestCode::ClusterInfo).with_field("topic", "T").with_body(b"!".to_vec()).send(address, TIMEOUT);
    (response, server.join().unwrap())
}

#[test]
fn a_chunked_response_is_reassembled() {
    // `opaque` is the request ID, and flag 1 marks a response. The mock's request has code 106 and the body `!`.
    let bytes = encode_frame(r#"{"code":0,"opaque":1,"flag":1}"#, r"{0:1}");
    let (first, second) = bytes.split_at(6);
    let (response, request) = send_to_mock_server(vec![first.to_vec(), second.to_vec()]);
    let response = response.unwrap();
    assert_eq!(response.body::<BTreeMap<String, u32>>().unwrap()["0"], 1);
    assert!(request.starts_with(r#"{"code":106,"#), "{request}");
    assert!(request.ends_with(r#""extFields":{"topic":"T"}}!"#), "{request}");
}

#[test]
fn invalid_responses_are_reported() {
    let error_header = r#"{"code":17,"opaque":1,"flag":1,"remark":"no topic\n at x"}"#;
    // A valid response has request ID (`opaque`) 1 and flag 1. The raw frames start with two 4-byte lengths.
    let cases = [
        (encode_frame(error_header, ""), "refused with code 17: no topic"),
        (encode_frame(r#"{"code":0,"opaque":2,"flag":1}"#, ""), "another question"),
        (encode_frame(r#"{"code":0,"opaque":1,"flag":0}"#, ""), "another question"),
        (b"HTTP/1.1 400 Bad Request".to_vec(), "is no answer"),
        (vec![0, 0, 0, 8, 0, 0, 0, 200], "longer than the answer"),
        (vec![0, 0], "closed in the middle"),
    ];
    for (bytes, expected) in cases {
        let (response, _request) = send_to_mock_server(vec![bytes]);
        let error = format!("{:#}", response.unwrap_err());
        assert!(error.contains("for ClusterInfo") && error.contains(expected), "{expected}: {error}");
    }
}

#[test]
fn an_unresponsive_server_times_out() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let begin = Instant::now();
    let error = Request::new(RequestCode::ClusterInfo).send(listener.local_addr().unwrap(), TIMEOUT).unwrap_err();
    assert!(begin.elapsed() < 4 * TIMEOUT, "{error:#}");
}

#[test]
fn an_error_response_keeps_its_code() {
    let (response, _) = send_to_mock_server(vec![encode_frame(r#"{"code":17,"opaque":1,"flag":1}"#, "")]);
    let error = response.unwrap_err();
    assert_eq!(error.downcast_ref::<ErrorResponse>().map(|refused| refused.code), Some(17));
}
