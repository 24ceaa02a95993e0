//! An HTTP server on loopback that records its requests and answers as a test tells it.

use std::sync::{Arc, Mutex};

use axum::Router;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderName, Method, StatusCode, Uri};
use serde_json::Value;
use tokio::net::TcpListener;

use crate::operating::support::wait_until;

#[derive(Clone, Debug)]
pub struct Received {
    pub method: Method,
    /// With the query.
    pub path: String,
    pub headers: HeaderMap,
    pub body: String,
}

impl Received {
    /// Returns an empty text if it is missing.
    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().expect("ASCII"))
    }

    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).expect("JSON")
    }
}

/// A response, or none ever.
pub struct Answer(Option<Response>);

impl Answer {
    pub fn status(status: u16) -> Self {
        Self::text(status, "")
    }

    pub fn text(status: u16, body: &str) -> Self {
        Self(Some((StatusCode::from_u16(status).expect("a status"), body.to_owned()).into_response()))
    }

    pub fn json(status: u16, body: Value) -> Self {
        Self::text(status, &body.to_string()).header("content-type", "application/json")
    }

    pub fn silence() -> Self {
        Self(None)
    }

    pub fn header(mut self, name: &str, value: &str) -> Self {
        let name: HeaderName = name.parse().expect("a header's name");
        self.0.as_mut().expect("a response").headers_mut().insert(name, value.parse().expect("a header's value"));
        self
    }
}

type Script = Box<dyn FnMut(&Received) -> Answer + Send>;

#[derive(Clone)]
pub struct Receiver {
    /// `http://127.0.0.1:port`.
    pub url: String,
    state: Arc<Mutex<(Script, Vec<Received>)>>,
}

impl Receiver {
    /// Starts one that answers 200 to everything.
    pub async fn start() -> Self {
        Self::answering(|_| Answer::status(200)).await
    }

    pub async fn answering(script: impl FnMut(&Received) -> Answer + Send + 'static) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let (url, script): (_, Script) = (format!("http://{}", listener.local_addr().expect("an address")), Box::new(script));
        let receiver = Self { url, state: Arc::new(Mutex::new((script, Vec::new()))) };
        let own = receiver.clone();
        let handler = move |method: Method, uri: Uri, headers: HeaderMap, body: String| {
            let Answer(response) = own.record(Received { method, path: uri.to_string(), headers, body });
            async move {
                match response {
                    Some(response) => response,
                    None => std::future::pending().await,
                }
            }
        };
        tokio::spawn(axum::serve(listener, Router::new().fallback(handler)).into_future());
        receiver
    }

    /// Changes how it answers from now on.
    pub fn answer(&self, script: impl FnMut(&Received) -> Answer + Send + 'static) {
        self.state.lock().expect("the receiver").0 = Box::new(script);
    }

    /// Returns the requests so far, oldest first.
    pub fn requests(&self) -> Vec<Received> {
        self.state.lock().expect("the receiver").1.clone()
    }

    /// Returns them and forgets them.
    pub fn take(&self) -> Vec<Received> {
        std::mem::take(&mut self.state.lock().expect("the receiver").1)
    }

    /// Waits until it has this many requests, and returns them.
    pub async fn wait_for(&self, count: usize) -> Vec<Received> {
        wait_until("the requests arrive", async || self.requests().len() >= count).await;
        self.requests()
    }

    fn record(&self, request: Received) -> Answer {
        let mut state = self.state.lock().expect("the receiver");
        let answer = (state.0)(&request);
        state.1.push(request);
        answer
    }
}
