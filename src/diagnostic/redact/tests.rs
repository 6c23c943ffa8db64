use super::*;

#[test]
fn secret_names_are_recognised() {
    for name in [
        "accessKey",
        "rocketmq.config.secret-key",
        "DB_PASSWORD",
        "MYSQL_PWD",
        "tls.client.keyPassword",
        "access_key",
        "Authorization",
        "stringData",
    ] {
        assert!(is_secret_name(name), "{name}");
    }
    for name in [
        "flushDiskType",
        "existingSecret",
        "imagePullSecrets",
        "secretKeyRef",
        "secretName",
        "automountServiceAccountToken",
        "tokenExpirationSeconds",
        "passwordFile",
        "authorizationEnabled",
        "compass",
    ] {
        assert!(!is_secret_name(name), "{name}");
    }
}

/// In the test values, `X` stands for secret text. The mask must cover everything from the first `X` to the last `X`.
#[test]
fn secrets_are_found_in_values() {
    for (text, want) in [
        // Secrets that are detected by their key.
        ("-Da.password=X -Xss1m", "-Da.password=********"),
        ("--password X", "--password ********"),
        ("a=b\npassword = X\nc=d", "a=b\npassword = ********\nc=d"),
        ("password: X\n  X\nuser: y", "password: ********\nuser: y"),
        ("a:\n- password: |\n    X\n\n    X\n  user: y\n", "a:\n- password: ********\n  user: y\n"),
        ("--token='X' --user=y", "--token='********' --user=y"),
        ("password: 'X''X' # y", "password: '********' # y"),
        ("password=X`X", "password=********"),
        // Secrets in JSON: valid JSON, JSON embedded in a string, and invalid JSON.
        (r#"{"username":"u","password":"X"}"#, r#"{"username":"u","password":"********"}"#),
        (r#"{"password":"X\",X", "user": "u"}"#, r#"{"password":"********", "user": "u"}"#),
        ("{\n  \"password\" : \"X\",\n  \"a\": 1\n}", "{\n  \"password\" : \"********\",\n  \"a\": 1\n}"),
        (r#"a="{\"password\":\"X\",\"user\":\"u\"}""#, r#"a="{\"password\":\"********\",\"user\":\"u\"}""#),
        (r#"{"user":"u","password":"X","X"}"#, r#"{"user":"u","password":"********"#),
        (r#"{"user":"u","password":"X}"#, r#"{"user":"u","password":"********"#),
        ("{\"password\":\"X\nX", "{\"password\":\"********"),
        ("{'password':'X'}", "{'password':'********"),
        // Secrets that are detected by their format.
        ("mysql://root:X@db:3306/a", "mysql://root:********@db:3306/a"),
        ("jdbc:mysql://root:X@X@db/a b@c", "jdbc:mysql://root:********@db/a b@c"),
        ("redis://:X/X@db", "redis://:********@db"),
        ("root:X@tcp(db)/a", "root:********@tcp(db)/a"),
        ("authorization:Bearer X", "authorization:********"),
        ("header Bearer abc, next", "header Bearer ********, next"),
        ("Basic dXNlcjpwYXNz", "Basic ********"),
        ("-----BEGIN RSA PRIVATE KEY-----\nX\n-----END RSA PRIVATE KEY-----\na", "********\na"),
        ("a\\n-----BEGIN PRIVATE KEY-----\\nX", "a\\n********"),
        ("LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1J\nTUlJRXZR/+==\na: b", "********\na: b"),
        ("id AKIAIOSFODNN7EXAMPLE x", "id ******** x"),
        ("a eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.abc-_x", "a ********"),
    ] {
        assert_eq!(hide(text, TextKind::Value), want);
        assert_eq!(hide(want, TextKind::Value), want, "it is hidden once");
    }
}

#[test]
fn non_secret_values_are_not_masked() {
    for text in [
        "apache/rocketmq:5.3.3@sha256:0123",
        "oci://registry:5000/a/b@c",
        "https://example.com:8080/a",
        "https://user@example.com/a",
        "n0-host:40911;n1-host:40911",
        "name: db-password\nkey: password",
        "secret:\n  secretName: a\n  items: [{key: password, path: a}]",
        "{secretKeyRef: {name: db-password, key: token}}",
        "imagePullSecrets: [{name: a}]",
        "the password is in the Secret",
        "basic settings, bearer tokens",
        "-----BEGIN CERTIFICATE-----\nabc\n-----END CERTIFICATE-----",
        "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t",
        "--password --verbose",
        "password=",
        "eyJ",
    ] {
        assert_eq!(hide(text, TextKind::Value), text);
    }
}

/// `X` stands for secret text. In a file, every `value:` is masked unless it holds only JVM options, and whitespace
/// alone can separate a key from its value.
#[test]
fn lines_mode_masks_more_than_value_mode() {
    for (text, want) in [
        ("- name: A\n  value: X\n", "- name: A\n  value: ********\n"),
        ("{name: A, value: X}", "{name: A, value: ********"),
        ("value: \"-Xms1g -Xmx1g -Da=b\"\n", "value: \"-Xms1g -Xmx1g -Da=b\"\n"),
        ("value: >-\n  -server\n  -XX:+UseG1GC\na: b", "value: >-\n  -server\n  -XX:+UseG1GC\na: b"),
        ("value: -Xmx1g -Da.password=X\na: b", "value: -Xmx1g -Da.password=********\na: b"),
        ("value: -Xmx1g X\na: b", "value: ********\na: b"),
        ("value: \"-Xmx1g\n  X\"\na: b", "value: \"********\"\na: b"),
        ("value: -DX\na: b", "value: ********\na: b"),
        ("    credentials root X", "    credentials ********"),
        ("tokens:\n- X\na: b", "tokens:********\na: b"),
        ("\"tokens\":\n- X\na: b", "\"tokens\":********\na: b"),
        ("# token\nbroker:\n  port: 1", "# token\nbroker:\n  port: 1"),
        ("values: 1", "values: 1"),
        ("console:\n  auth:\n    existingSecret: a", "console:\n  auth:\n    existingSecret: a"),
    ] {
        assert_eq!(hide(text, TextKind::Lines), want);
    }
}

#[test]
fn messages_are_masked_between_backticks() {
    for (text, want) in [
        ("`a` is `password=X`, but `b` is expected", "`a` is `password=********`, but `b` is expected"),
        ("password: see `a`", "password: see `a`"),
        ("`a: Bearer X", "`a: Bearer ********"),
    ] {
        assert_eq!(hide_in_quotes(text), want);
    }
}
