//! Security headers, and protection against cross-site requests.
//!
//! Sources: OWASP CSRF Prevention Cheat Sheet (Fetch metadata with Origin as fallback), ASVS 5.0 chapters 3.4, 3.5 and 4.4.

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::header::{
    CACHE_CONTROL, CONTENT_SECURITY_POLICY, HeaderName, ORIGIN, REFERRER_POLICY, STRICT_TRANSPORT_SECURITY, UPGRADE, X_CONTENT_TYPE_OPTIONS,
};
use http::{HeaderMap, HeaderValue, Method};
use model::error::{AppError, Result};

use super::state::{AppState, WebConfig};
use super::{credential, error};

/// The policy for everything except our pages: nothing may be loaded, framed or submitted.
const DENY_ALL_POLICY: &str = "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
/// The service worker may only connect to our origin.
pub const WORKER_POLICY: HeaderValue =
    HeaderValue::from_static("default-src 'none'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
/// The architecture worker may only fetch and run its module.
pub const ARCHITECTURE_POLICY: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'wasm-unsafe-eval'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
);
/// One year, as browsers' preload lists require.
const HSTS: &str = "max-age=31536000";
/// Only on request, because it locks browsers out of every subdomain that still uses plain http.
const HSTS_WITH_SUBDOMAINS: &str = "max-age=31536000; includeSubDomains";
/// Disables browser features that our pages do not use.
const PERMISSIONS: &str = "camera=(), display-capture=(), geolocation=(), microphone=(), payment=(), usb=()";

/// Returns the policy for our pages. Scripts need the nonce, and the scripts they load inherit that trust.
pub fn page_policy(nonce: &str, setting: &WebConfig) -> HeaderValue {
    // Older Safari does not count ws: as 'self'.
    let sockets = sources(setting).replace("http", "ws");
    let policy = format!(
        "default-src 'self'; script-src 'nonce-{nonce}' 'strict-dynamic' 'wasm-unsafe-eval'; style-src 'self' 'nonce-{nonce}'; \
         img-src 'self' data: blob:; font-src 'self'; connect-src 'self' {sockets}; worker-src 'self'; frame-src 'self'; object-src 'none'; \
         base-uri 'none'; frame-ancestors 'none'; form-action 'self'"
    );
    HeaderValue::from_str(&policy).unwrap_or(HeaderValue::from_static(DENY_ALL_POLICY))
}

/// Returns our origins as policy sources. Skips IPv6 addresses, which browsers reject there.
fn sources(setting: &WebConfig) -> String {
    setting.origins.iter().filter(|origin| !origin.contains('[')).map(String::as_str).collect::<Vec<_>>().join(" ")
}

/// Returns the policy for the diagram frame, which may only run our script. Its origin is opaque, so `'self'` would not match.
pub fn frame_policy(setting: &WebConfig) -> HeaderValue {
    let origins = sources(setting);
    let policy = format!(
        "default-src 'none'; script-src {origins}; style-src 'unsafe-inline'; img-src data:; font-src data: {origins}; base-uri 'none'; \
         form-action 'none'; frame-ancestors {origins}; sandbox allow-scripts"
    );
    HeaderValue::from_str(&policy).unwrap_or(HeaderValue::from_static(DENY_ALL_POLICY))
}

/// Middleware that adds the default security headers, unless the handler set its own.
pub async fn headers(State(state): State<AppState>, request: Request, next: Next) -> Response {
    let mut response = next.run(request).await;
    let headers = response.headers_mut();
    let mut default = |name: HeaderName, value: &'static str| {
        headers.entry(name).or_insert(HeaderValue::from_static(value));
    };
    default(CONTENT_SECURITY_POLICY, DENY_ALL_POLICY);
    default(X_CONTENT_TYPE_OPTIONS, "nosniff");
    default(REFERRER_POLICY, "same-origin");
    default(HeaderName::from_static("cross-origin-opener-policy"), "same-origin");
    default(HeaderName::from_static("permissions-policy"), PERMISSIONS);
    // No team data may stay in a cache after signing out. Cloudflare would rewrite a page, which then could not be hydrated.
    default(CACHE_CONTROL, "no-store, no-transform");
    if state.config.public_url.is_secure() {
        default(STRICT_TRANSPORT_SECURITY, if state.config.hsts_subdomains { HSTS_WITH_SUBDOMAINS } else { HSTS });
    }
    response
}

/// Middleware that rejects cross-site requests.
pub async fn same_origin(State(state): State<AppState>, request: Request, next: Next) -> Response {
    match check(&request, &state.config.origins) {
        Ok(()) => next.run(request).await,
        Err(refusal) => error::respond(request.uri().path(), refusal),
    }
}

/// Refuses a write or a socket that may come from a page outside `origins`.
pub fn check(request: &Request, origins: &[String]) -> Result<()> {
    let socket = is_upgrade(request.headers());
    let is_safe_method = matches!(*request.method(), Method::GET | Method::HEAD | Method::OPTIONS | Method::TRACE);
    if is_safe_method && !socket {
        return Ok(());
    }
    let source = RequestSource::from_headers(request.headers());
    match source.origin {
        Some(origin) if !origins.iter().any(|own| own.as_bytes() == origin) => Err(cross_site_error(origins)),
        // Programs built on Electron cannot leave out `Sec-Fetch-Site`. A page's request would have an Origin.
        None if ignores_cookies(request) && credential::bearer(request.headers()).is_some() => Ok(()),
        _ if source.foreign_fetch => Err(cross_site_error(origins)),
        Some(_) => Ok(()),
        None if source.same_fetch || is_api_client(request) => Ok(()),
        None => Err(AppError::Forbidden("This request has no Origin header. Programs should use /api/v1 with a token.".into())),
    }
}

/// What the browser reports about the page that sent a request.
struct RequestSource<'a> {
    origin: Option<&'a [u8]>,
    same_fetch: bool,
    foreign_fetch: bool,
}

impl<'a> RequestSource<'a> {
    fn from_headers(headers: &'a HeaderMap) -> Self {
        let fetch = headers.get("sec-fetch-site").map(HeaderValue::as_bytes);
        Self {
            origin: headers.get(ORIGIN).map(HeaderValue::as_bytes),
            same_fetch: fetch == Some(b"same-origin"),
            foreign_fetch: fetch.is_some_and(|site| site != b"same-origin"),
        }
    }
}

/// Recognises API clients: they send no Origin, and authenticate with a token that no other site can make a browser send. REST accepts
/// nothing else.
fn is_api_client(request: &Request) -> bool {
    let in_query = request.uri().query().is_some_and(|query| query.split('&').any(|pair| pair.starts_with("token=")));
    ignores_cookies(request) || credential::bearer(request.headers()).is_some() || (is_upgrade(request.headers()) && in_query)
}

fn ignores_cookies(request: &Request) -> bool {
    request.uri().path().starts_with("/api/") || request.uri().path() == "/mcp"
}

fn is_upgrade(headers: &HeaderMap) -> bool {
    headers.contains_key(UPGRADE)
}

fn cross_site_error(origins: &[String]) -> AppError {
    let own = origins.first().map_or("its own address", String::as_str);
    AppError::Forbidden(format!("This request came from another site. Open Quorum at {own} and try again."))
}
