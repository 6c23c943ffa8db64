//! The stream through which the guest receives the result of `--live`.

use std::io::{Cursor, Read as _};

use rmq::status::collector;
use rmq::sys::live::{self, Request};
use wasi::Errno;

use super::errno;

/// Runs kubectl at the first read, so that `--help` and usage errors contact no cluster.
/// The guest cannot change or repeat the request.
pub(super) struct LiveStream {
    /// `None` without `--live`, and after the first read.
    request: Option<Request>,
    response: Option<Cursor<Vec<u8>>>,
}

impl LiveStream {
    pub(super) fn new(request: Option<Request>) -> Self {
        Self { request, response: None }
    }

    pub(super) fn read(&mut self, buffer: &mut [u8]) -> Result<usize, Errno> {
        if let Some(request) = self.request.take() {
            let response = live::fetch(&request, collector::toolbox_script);
            let mut json = serde_json::to_vec(&response).map_err(|_| wasi::ERRNO_IO)?;
            if let Some(claims) = live::fetch_claims(&request, &response) {
                serde_json::to_writer(&mut json, &claims).map_err(|_| wasi::ERRNO_IO)?;
            }
            self.response = Some(Cursor::new(json));
        }
        self.response.as_mut().ok_or(wasi::ERRNO_BADF)?.read(buffer).map_err(|error| errno::from_io_error(&error))
    }
}
