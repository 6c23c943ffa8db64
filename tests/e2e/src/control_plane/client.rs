//! A minimal Kubernetes API client for the simulated kubelet and the scenarios.

use std::fmt;
use std::io::{BufRead, BufReader};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};
use ureq::http::{Method, Request, Response};
use ureq::tls::TlsConfig;
use ureq::{Agent, Body};

use super::kind;

/// The field manager for server-side apply.
const FIELD_MANAGER: &str = "kubectl";

/// The time for the TCP and TLS handshakes. While many JVMs start, the API server can get no CPU for seconds.
const CONNECT_TIMEOUT: Duration = Duration::from_mins(1);

/// A client of one API server; clones share their connections.
#[derive(Clone, Debug)]
pub struct Client {
    agent: Agent,
    base_url: String,
    authorization: String,
    warnings: Arc<Mutex<Vec<String>>>,
}

/// An error response from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiError {
    /// The HTTP status: 404, 409, 422.
    pub status: u16,
    pub message: String,
}

impl fmt::Display for ApiError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "the API server refuses ({}): {}", self.status, self.message)
    }
}

impl std::error::Error for ApiError {}

/// A watch event.
#[derive(Clone, Debug)]
pub struct WatchEvent {
    /// `ADDED`, `MODIFIED` or `DELETED`.
    pub kind: String,
    /// The object after the change.
    pub object: Value,
}

impl Client {
    /// Creates a client that authenticates with this bearer token.
    pub fn new(base_url: &str, token: &str) -> Self {
        // Skip verification: the certificate is self-signed, and client and server share a private network namespace.
        let tls = TlsConfig::builder().disable_verification(true).build();
        let config = Agent::config_builder().tls_config(tls).http_status_as_error(false).build();
        Self {
            agent: config.into(),
            base_url: base_url.to_owned(),
            authorization: format!("Bearer {token}"),
            warnings: Arc::default(),
        }
    }

    /// Returns true if `/readyz` succeeds.
    pub fn is_ready(&self) -> bool {
        self.send_request(&Method::GET, "/readyz", None).is_ok_and(|response| response.status().is_success())
    }

    /// Returns the object at an API path, or `None` if it does not exist.
    pub fn find(&self, path: &str) -> Result<Option<Value>> {
        match self.request_json(&Method::GET, path, None) {
            Err(error) if has_status(&error, 404) => Ok(None),
            result => result.map(Some),
        }
    }

    /// Returns the objects of a kind in one namespace, or in all.
    pub fn list(&self, api_version: &str, kind: &str, namespace: Option<&str>) -> Result<Vec<Value>> {
        let list = self.request_json(&Method::GET, &kind::collection_path(api_version, kind, namespace)?, None)?;
        Ok(list["items"].as_array().cloned().unwrap_or_default())
    }

    /// Returns an object by name. Fails if it does not exist.
    pub fn get(&self, api_version: &str, kind: &str, namespace: Option<&str>, name: &str) -> Result<Value> {
        self.request_json(
            &Method::GET,
            &format!("{}/{name}", kind::collection_path(api_version, kind, namespace)?),
            None,
        )
    }

    /// Returns the live version of an object. Fails if it does not exist.
    pub fn get_live(&self, object: &Value) -> Result<Value> {
        self.request_json(&Method::GET, &kind::object_path(object)?, None)
    }

    /// Creates an object.
    pub fn create(&self, object: &Value) -> Result<Value> {
        self.post(object, "")
    }

    /// Requests a token for a service account. `spec` is the `spec` of the `TokenRequest`.
    pub fn request_token(&self, namespace: &str, account: &str, spec: &Value) -> Result<String> {
        let path = format!("/api/v1/namespaces/{namespace}/serviceaccounts/{account}/token");
        let request = json!({"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": spec});
        let response = self.request_json(&Method::POST, &path, Some(("application/json", &request)))?;
        Ok(response["status"]["token"].as_str().context("a TokenRequest without a token")?.to_owned())
    }

    /// Validates and admits an object without storing it.
    pub fn create_dry_run(&self, object: &Value) -> Result<Value> {
        self.post(object, "?dryRun=All")
    }

    fn post(&self, object: &Value, query: &str) -> Result<Value> {
        let path = kind::object_path(object)?;
        let (collection, _) = path.rsplit_once('/').context("a path without a slash")?;
        self.request_json(&Method::POST, &format!("{collection}{query}"), Some(("application/json", object)))
    }

    /// Applies an object like `kubectl apply --server-side`, with strict field validation.
    pub fn apply(&self, object: &Value) -> Result<Value> {
        let path = format!("{}?fieldManager={FIELD_MANAGER}&fieldValidation=Strict", kind::object_path(object)?);
        self.request_json(&Method::PATCH, &path, Some(("application/apply-patch+yaml", object)))
    }

    /// Sends a JSON merge patch. `subresource` is "" or "/status".
    pub fn patch(&self, object: &Value, subresource: &str, patch: &Value) -> Result<Value> {
        let target = format!("{}{subresource}", kind::object_path(object)?);
        self.request_json(&Method::PATCH, &target, Some(("application/merge-patch+json", patch)))
    }

    /// Deletes an object with these `DeleteOptions`. A missing object is not an error.
    pub fn delete(&self, object: &Value, options: &Value) -> Result<()> {
        match self.request_json(&Method::DELETE, &kind::object_path(object)?, Some(("application/json", options))) {
            Err(error) if has_status(&error, 404) => Ok(()),
            result => result.map(drop),
        }
    }

    /// Calls `on_event` for every existing object of a kind and then for every change, until `on_event` returns false.
    pub fn watch(&self, api_version: &str, kind: &str, on_event: &mut dyn FnMut(WatchEvent) -> bool) -> Result<()> {
        let path = kind::collection_path(api_version, kind, None)?;
        let list = self.request_json(&Method::GET, &path, None)?;
        let version = list["metadata"]["resourceVersion"].as_str().unwrap_or("0").to_owned();
        for object in list["items"].as_array().cloned().unwrap_or_default() {
            if !on_event(WatchEvent { kind: "ADDED".into(), object }) {
                return Ok(());
            }
        }
        let path = format!("{path}?watch=1&timeoutSeconds=3600&resourceVersion={version}");
        let response = self.send_request(&Method::GET, &path, None)?;
        for line in BufReader::new(response.into_body().into_reader()).lines() {
            let mut event: Value = serde_json::from_str(&line?).context("an event of a watch is no JSON")?;
            let event_type = event["type"].as_str().unwrap_or_default().to_owned();
            if event_type == "ERROR" {
                bail!("the watch of {kind} ended: {}", event["object"]["message"]);
            }
            if event_type == "BOOKMARK" {
                continue;
            }
            let keeps_watching = on_event(WatchEvent { kind: event_type, object: event["object"].take() });
            if !keeps_watching {
                return Ok(());
            }
        }
        Ok(())
    }

    /// Returns and clears the API server's warnings, such as deprecated fields and Pod Security violations.
    pub fn take_warnings(&self) -> Vec<String> {
        self.warnings.lock().map_or_default(|mut warnings| std::mem::take(&mut *warnings))
    }

    /// Sends a request and parses the JSON response. An unsuccessful HTTP status becomes an `ApiError`.
    fn request_json(&self, method: &Method, path: &str, body: Option<(&str, &Value)>) -> Result<Value> {
        let mut response = self.send_request(method, path, body)?;
        let status = response.status();
        self.collect_warnings(&response);
        // 20 MB is enough for every list in these tests.
        let text = response.body_mut().with_config().limit(20_000_000).read_to_string()?;
        let document: Value = serde_json::from_str(&text).unwrap_or_else(|_| json!({"message": text}));
        if status.is_success() {
            return Ok(document);
        }
        let message = document["message"].as_str().unwrap_or_default().to_owned();
        Err(ApiError { status: status.as_u16(), message }).with_context(|| format!("{method} {path}"))
    }

    /// Sends a request and returns the raw response. `body` is the content type and the JSON content.
    fn send_request(&self, method: &Method, path: &str, body: Option<(&str, &Value)>) -> Result<Response<Body>> {
        let bytes = body.map_or_default(|(_, json)| json.to_string().into_bytes());
        let mut request = Request::builder()
            .method(method)
            .uri(format!("{}{path}", self.base_url))
            .header("Authorization", &self.authorization)
            .header("Accept", "application/json")
            .body(bytes)
            .context("a request that cannot be built")?;
        if let Some((content_type, _)) = body {
            request.headers_mut().insert("Content-Type", content_type.parse()?);
        }
        let request = self.agent.configure_request(request).timeout_connect(Some(CONNECT_TIMEOUT)).build();
        self.agent.run(request).with_context(|| format!("{method} {path}"))
    }

    /// Stores the response's `Warning` headers for [`Self::take_warnings`].
    fn collect_warnings(&self, response: &Response<Body>) {
        let texts = response.headers().get_all("Warning").iter().filter_map(|value| value.to_str().ok());
        if let Ok(mut warnings) = self.warnings.lock() {
            warnings.extend(texts.map(str::to_owned));
        }
    }
}

/// Returns true if a request got no response, or a status that asks for a retry.
pub fn is_unavailable(error: &anyhow::Error) -> bool {
    error.is::<ureq::Error>()
        || error.downcast_ref::<ApiError>().is_some_and(|api_error| matches!(api_error.status, 429 | 500..))
}

/// Returns true if the API server rejected a request with this status.
pub fn has_status(error: &anyhow::Error, status: u16) -> bool {
    error.downcast_ref::<ApiError>().is_some_and(|api_error| api_error.status == status)
}
