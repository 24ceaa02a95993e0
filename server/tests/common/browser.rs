//! An HTTP client that behaves like a browser (cookies, Origin header, forms), and its responses.

use std::sync::Arc;

use model::error::AppError;
use reqwest::cookie::{CookieStore, Jar};
use reqwest::header::{COOKIE, HeaderMap, ORIGIN, SET_COOKIE};
use reqwest::{Client, Method, RequestBuilder, redirect};
use serde::de::DeserializeOwned;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::handshake::client::Request;

#[derive(Clone)]
pub struct Browser {
    base: String,
    origin: String,
    jar: Arc<Jar>,
    client: Client,
    address: Option<String>,
}

#[derive(Debug)]
pub struct TestResponse {
    pub status: u16,
    pub headers: HeaderMap,
    pub text: String,
}

impl Browser {
    pub fn new(base: &str, origin: &str) -> Self {
        let jar = Arc::new(Jar::default());
        let client = Client::builder().cookie_provider(jar.clone()).redirect(redirect::Policy::none()).build().expect("a client");
        Self { base: base.into(), origin: origin.into(), jar, client, address: None }
    }

    pub fn with_cookie(self, cookie: &str) -> Self {
        self.jar.add_cookie_str(cookie, &self.base.parse().expect("an address"));
        self
    }

    /// Returns a copy that appears to be behind a proxy reporting this address.
    pub fn at_address(&self, address: &str) -> Self {
        Self { address: Some(address.into()), ..self.clone() }
    }

    /// Returns the Cookie header that it would send.
    pub fn cookies(&self) -> Option<String> {
        let header = self.jar.cookies(&self.base.parse().expect("an address"))?;
        Some(header.to_str().expect("ASCII").to_owned())
    }

    /// Builds a same-origin request, as our pages do.
    pub fn request(&self, method: Method, path: &str) -> RequestBuilder {
        let request = self.request_without_origin(method, path).header(ORIGIN, &self.origin);
        match &self.address {
            Some(address) => request.header("x-forwarded-for", address),
            None => request,
        }
    }

    /// Builds a request without an Origin header.
    pub fn request_without_origin(&self, method: Method, path: &str) -> RequestBuilder {
        self.client.request(method, format!("{}{path}", self.base))
    }

    /// Builds a WebSocket handshake, as our pages do.
    pub fn socket_request(&self, path: &str) -> Request {
        let mut request = format!("{}{path}", self.base.replacen("http", "ws", 1)).into_client_request().expect("an address");
        let headers = request.headers_mut();
        headers.insert(ORIGIN, self.origin.parse().expect("an origin"));
        headers.extend(self.cookies().map(|cookies| (COOKIE, cookies.parse().expect("cookies"))));
        request
    }

    pub async fn get(&self, path: &str) -> TestResponse {
        TestResponse::send(self.request_without_origin(Method::GET, path)).await
    }

    /// Calls an operation.
    pub async fn rpc(&self, function: &str, form: &[(&str, &str)]) -> TestResponse {
        TestResponse::send(self.request(Method::POST, &format!("/rpc/{function}")).form(form)).await
    }

    /// Calls an operation with an owned form, for use in closures.
    pub async fn rpc_owned(&self, function: &str, form: Vec<(&str, &str)>) -> TestResponse {
        self.rpc(function, &form).await
    }

    pub async fn sign_in(&self, email: &str, password: &str) -> TestResponse {
        self.rpc("accounts/sign_in", &[("email", email), ("password", password)]).await
    }

    /// Returns the name of the signed-in account.
    pub async fn signed_in_name(&self) -> Option<String> {
        let me: Option<model::account::Me> = self.rpc("accounts/me", &[]).await.json();
        me.map(|me| me.name)
    }
}

impl TestResponse {
    pub async fn send(request: RequestBuilder) -> Self {
        let response = request.send().await.expect("an answer");
        let (status, headers) = (response.status().as_u16(), response.headers().clone());
        Self { status, headers, text: response.text().await.expect("a text") }
    }

    /// Asserts success and parses the body of an operation or REST response.
    #[track_caller]
    pub fn json<T: DeserializeOwned>(&self) -> T {
        assert!((200..300).contains(&self.status), "{} {}", self.status, self.text);
        serde_json::from_str(&self.text).unwrap_or_else(|error| panic!("{error}: {}", self.text))
    }

    /// Asserts a 2xx status.
    #[track_caller]
    pub fn assert_ok(&self) {
        assert!((200..300).contains(&self.status), "{} {}", self.status, self.text);
    }

    /// Parses the error of an operation.
    #[track_caller]
    pub fn error(&self) -> AppError {
        let error: AppError = serde_json::from_str(&self.text).unwrap_or_else(|_| panic!("{} {}", self.status, self.text));
        assert_eq!(error.status(), self.status, "{}", self.text);
        error
    }

    /// Returns the code of a REST problem response.
    #[track_caller]
    pub fn problem_code(&self) -> String {
        assert_eq!(self.header("content-type"), "application/problem+json");
        let problem: serde_json::Value = serde_json::from_str(&self.text).expect("a problem");
        assert_eq!(problem["status"], self.status);
        problem["code"].as_str().expect("a code").to_owned()
    }

    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or_default(|value| value.to_str().expect("ASCII"))
    }

    /// Returns the full Set-Cookie header of the session.
    pub fn set_cookie(&self) -> Option<String> {
        let mut cookies = self.headers.get_all(SET_COOKIE).iter().map(|value| value.to_str().expect("ASCII"));
        cookies.find(|cookie| cookie.trim_start_matches("__Host-").starts_with("quorum=")).map(str::to_owned)
    }
}
