//! Scripts, styles and fonts under `/pkg`: embedded in the binary, precompressed, and cached indefinitely if the name contains a hash.
//!
//! The binary crate embeds the files and passes them in, so that a changed asset does not recompile this library.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, OnceLock};

use app::shell::Assets;
use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use data_encoding::HEXLOWER;
use http::header::{
    ACCEPT_ENCODING, ACCESS_CONTROL_ALLOW_ORIGIN, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG, HeaderName,
    IF_NONE_MATCH, VARY,
};
use http::{HeaderMap, HeaderValue, StatusCode};
use rust_embed::{EmbeddedFile, RustEmbed};

use super::error::not_found;
use super::security::{ARCHITECTURE_POLICY, WORKER_POLICY, frame_policy};
use super::state::AppState;

/// The page that draws diagrams, in a frame with an opaque origin.
const DIAGRAM_FRAME: &str = "pkg/mermaid-frame.html";
/// Served at the root, because a service worker only controls paths below its own.
const SERVICE_WORKER: &str = "service-worker.js";
/// The file name prefix of the editor's architecture worker; its hash follows.
const ARCHITECTURE_WORKER: &str = "pkg/architecture.";

/// The contents of a file, ready to be sent. Cheap to clone.
#[derive(Clone)]
pub(super) struct File {
    bytes: Bytes,
    etag: String,
}

impl From<EmbeddedFile> for File {
    fn from(file: EmbeddedFile) -> Self {
        let etag = format!("\"{}\"", HEXLOWER.encode(&file.metadata.sha256_hash()[..16]));
        let bytes = match file.data {
            Cow::Borrowed(embedded) => embedded.into(),
            Cow::Owned(read) => read.into(),
        };
        Self { bytes, etag }
    }
}

/// The files of `target/site`. Cheap to clone.
#[derive(Clone)]
pub struct Site {
    get: fn(&str) -> Option<EmbeddedFile>,
    /// Each file's name, with a slot for its cached contents.
    files: Arc<BTreeMap<String, OnceLock<Option<File>>>>,
}

impl Site {
    /// Wraps the files that a crate embeds.
    pub fn embedded<E: RustEmbed>() -> Self {
        Self { get: E::get, files: Arc::new(E::iter().map(|name| (name.into(), OnceLock::new())).collect()) }
    }

    /// Returns a file. Files with a hash in their name are cached, because a debug build reads and hashes a file for every request.
    fn file(&self, name: &str) -> Option<File> {
        let read = || (self.get)(name).map(File::from);
        match self.files.get(name) {
            Some(kept) if is_hashed(name) => kept.get_or_init(read).clone(),
            _ => read(),
        }
    }

    /// Returns a file as text.
    pub fn text(&self, name: &str) -> Option<String> {
        (self.get)(name).and_then(|file| String::from_utf8(file.data.into_owned()).ok())
    }

    /// Returns the file names of the application's lazily loaded parts.
    fn parts(&self) -> Vec<String> {
        let names = self.files.keys().filter_map(|name| name.strip_prefix("pkg/"));
        names.filter(|name| name.starts_with("parts.") && name.rsplit('.').next() == Some("bin")).map(String::from).collect()
    }

    /// Says what to run if the site was not built, as after a plain `cargo run`.
    pub fn build_advice(&self) -> Option<&'static str> {
        let advice = if cfg!(debug_assertions) {
            "The styles and scripts are not built, so pages will not work. Instead of `cargo run`, use `make run`, or `make dev` to rebuild on every change."
        } else {
            "This binary was built without its styles and scripts, so its pages will not work. Build it with `make release`."
        };
        self.assets().style.is_empty().then_some(advice)
    }

    /// Returns the hashed file names that pages load.
    pub fn assets(&self) -> Assets {
        let named = |prefix: &str, suffix: &str| {
            let names = self.files.keys().filter_map(|name| name.strip_prefix("pkg/"));
            names.filter(|name| name.starts_with(prefix) && name.ends_with(suffix)).min().unwrap_or_default().to_owned()
        };
        let wasm = named("app.", ".js");
        let scripts = |list: &str| self.text(list).and_then(|names| serde_json::from_str(&names).ok()).unwrap_or_default();
        Assets {
            wasm: wasm.strip_suffix(".js").filter(|name| !name.is_empty()).unwrap_or("app").to_owned(),
            frame: named("frame-", ".js"),
            style: named("style-", ".css"),
            // This sorts before `inter-latin-ext-`, because a hash has no lower-case letters.
            font: named("inter-latin-", ".woff2"),
            icons: named("icons-", ".svg"),
            parts: self.parts(),
            editor: scripts("pkg/editor.json"),
            reader: scripts("pkg/reader.json"),
        }
    }
}

/// Serves everything under `/pkg`, and the few files that browsers expect at the root.
pub fn routes(site: &Site) -> Router<AppState> {
    let at_root = site.files.keys().filter(|name| !name.contains('/'));
    at_root.fold(Router::new().route("/pkg/{*name}", get(file)), |router, name| router.route(&format!("/{name}"), get(file)))
}

async fn file(State(state): State<AppState>, request: Request) -> Response {
    let (path, headers) = (request.uri().path().trim_start_matches('/').to_owned(), request.headers().clone());
    let brotli = accepts_brotli(&headers).then(|| state.site.file(&format!("{path}.br"))).flatten();
    let compressed = brotli.is_some();
    let Some(file) = brotli.or_else(|| state.site.file(&path)) else { return not_found(request).await };
    let mut response = file_response(file, &path, &headers, compressed);
    match path.as_str() {
        DIAGRAM_FRAME => drop(response.headers_mut().insert(CONTENT_SECURITY_POLICY, frame_policy(&state.config))),
        SERVICE_WORKER => drop(response.headers_mut().insert(CONTENT_SECURITY_POLICY, WORKER_POLICY)),
        path if path.starts_with(ARCHITECTURE_WORKER) => drop(response.headers_mut().insert(CONTENT_SECURITY_POLICY, ARCHITECTURE_POLICY)),
        _ => {}
    }
    response
}

/// Responds with a file, or with 304 if the browser has it.
pub(super) fn file_response(File { bytes, etag }: File, name: &str, request_headers: &HeaderMap, compressed: bool) -> Response {
    let mut response = if request_headers.get(IF_NONE_MATCH).is_some_and(|cached_etag| cached_etag.as_bytes() == etag.as_bytes()) {
        StatusCode::NOT_MODIFIED.into_response()
    } else {
        Body::from(bytes).into_response()
    };
    set_headers(response.headers_mut(), name, &etag, compressed);
    response
}

fn set_headers(headers: &mut HeaderMap, name: &str, etag: &str, compressed: bool) {
    let kind = mime_guess::from_path(name).first_or_octet_stream();
    let kind = if kind.type_() == mime_guess::mime::TEXT { format!("{kind}; charset=utf-8") } else { kind.to_string() };
    let cache = if is_hashed(name) { "public, max-age=31536000, immutable" } else { "public, no-cache" };
    let mut set = |name: HeaderName, value: &str| {
        if let Ok(value) = HeaderValue::from_str(value) {
            headers.insert(name, value);
        }
    };
    set(CONTENT_TYPE, &kind);
    set(CACHE_CONTROL, cache);
    set(ETAG, etag);
    set(VARY, "accept-encoding");
    // The files are public, and the diagram frame's opaque origin could not load its modules otherwise.
    set(ACCESS_CONTROL_ALLOW_ORIGIN, "*");
    if compressed {
        set(CONTENT_ENCODING, "br");
    }
}

/// Returns whether a name contains a content hash: at least eight letters and digits, with a digit or all in upper case.
pub fn is_hashed(name: &str) -> bool {
    name.split(['/', '.', '-', '_']).any(|part| {
        let letters = part.len() >= 8 && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
        letters && (part.bytes().any(|byte| byte.is_ascii_digit()) || !part.bytes().any(|byte| byte.is_ascii_lowercase()))
    })
}

pub fn accepts_brotli(headers: &HeaderMap) -> bool {
    let lines = headers.get_all(ACCEPT_ENCODING).iter().filter_map(|line| line.to_str().ok());
    let mut codings = lines.flat_map(|line| line.split(','));
    codings.any(|coding| matches!(coding.split_once(';').unwrap_or((coding, "")), (name, q) if name.trim() == "br" && q.trim() != "q=0"))
}

impl fmt::Debug for Site {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Site").field(&self.files.keys()).finish()
    }
}
