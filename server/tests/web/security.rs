//! What every endpoint refuses and which headers every response has. ASVS 5.0, chapters 3 and 4.

use std::collections::HashSet;

use reqwest::Method;
use serde_json::Value;
use server::web::operations::OPERATIONS;
use sqlx::PgPool;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use crate::common::{Browser, PASSWORD, Server, ServerOptions, TestResponse};

/// Returns foreign origins, including lookalikes of our own.
fn foreign_origins(own: &str) -> Vec<String> {
    let host = own.trim_start_matches("http://");
    vec![
        "https://evil.example".into(),
        "null".into(),
        String::new(),
        format!("https://{host}"),
        format!("{own}.evil.example"),
        format!("http://evil.{host}"),
        format!("{own}1"),
        "http://127.0.0.1".into(),
    ]
}

/// Returns every mutating endpoint: everything under `/rpc`, and every non-GET operation in the OpenAPI description.
async fn mutating_endpoints(server: &Server) -> Vec<(Method, String)> {
    let functions = OPERATIONS.iter().filter_map(|entry| Some((Method::POST, entry.rpc?.to_owned())));
    let description: Value = server.browser().get("/api/v1/openapi.json").await.json();
    let paths = description["paths"].as_object().expect("paths").clone();
    let rest = paths.into_iter().flat_map(|(path, verbs)| {
        let verbs: Vec<String> = verbs.as_object().expect("verbs").keys().cloned().collect();
        verbs.into_iter().map(move |verb| (verb.to_uppercase().parse().expect("a method"), path.replace(['{', '}'], "")))
    });
    functions.chain(rest).filter(|(method, _)| *method != Method::GET).collect()
}

#[testkit::test]
async fn every_mutating_endpoint_refuses_cross_site_requests(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let endpoints = mutating_endpoints(&server).await;
    assert!(endpoints.len() > 25, "{}", endpoints.len());
    for (method, path) in endpoints {
        for origin in foreign_origins(&server.url) {
            let request = ada
                .browser
                .request_without_origin(method.clone(), &path)
                .header("origin", &origin)
                .header("content-type", "text/plain")
                .body("x");
            assert_eq!(TestResponse::send(request).await.status, 403, "{method} {path} from {origin}");
        }
        let request = ada.browser.request_without_origin(method.clone(), &path).header("sec-fetch-site", "cross-site");
        assert_eq!(TestResponse::send(request).await.status, 403, "{method} {path}");
        if path.starts_with("/rpc/") {
            let silent = TestResponse::send(ada.browser.request_without_origin(method.clone(), &path)).await;
            assert_eq!(silent.status, 403, "{method} {path} without an origin");
        }
    }
    assert_eq!(ada.browser.signed_in_name().await.as_deref(), Some("ada"));
}

#[testkit::test]
async fn sockets_refuse_cross_site_requests(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let upgrade = |browser: &Browser, path: &str| {
        let request = browser.request_without_origin(Method::GET, path).header("connection", "upgrade").header("upgrade", "websocket");
        request.header("sec-websocket-version", "13").header("sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ==")
    };
    for path in ["/sync/01a20a63-2ded-7440-b3c1-bc341e74b6a8", "/sync/x?token=quorum_x", "/events"] {
        for origin in foreign_origins(&server.url) {
            let answer = TestResponse::send(upgrade(&ada.browser, path).header("origin", &origin)).await;
            assert_eq!(answer.status, 403, "{path} from {origin}");
        }
    }
    assert_eq!(TestResponse::send(upgrade(&ada.browser, "/events")).await.status, 403, "a cookie without an origin");
}

#[testkit::test]
async fn a_get_request_changes_nothing(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    for (method, path) in mutating_endpoints(&server).await {
        assert_ne!(method, Method::GET);
        let status = ada.browser.get(&path).await.status;
        // 401 comes from REST lists, which ignore cookies.
        assert!([400, 401, 404, 405].contains(&status), "GET {path}: {status}");
    }
    assert_eq!(server.count_rows("sessions").await, 1);
}

#[testkit::test]
async fn a_page_runs_only_scripts_with_a_unique_nonce(db: PgPool) {
    let server = Server::start(db).await;
    let browser = server.browser();
    let mut nonces = HashSet::new();
    for _ in 0..50 {
        let page = browser.get("/sign-in").await;
        assert_eq!((page.status, page.header("content-type")), (200, "text/html; charset=utf-8"));
        let policy = page.header("content-security-policy").to_owned();
        let nonce = policy.split("'nonce-").nth(1).and_then(|rest| rest.split('\'').next()).expect("a nonce").to_owned();
        for part in ["'strict-dynamic'", "object-src 'none'", "base-uri 'none'", "frame-ancestors 'none'", "form-action 'self'"] {
            assert!(policy.contains(part), "{part} in {policy}");
        }
        assert!(!policy.contains("unsafe-inline") && !policy.contains("'unsafe-eval'"), "{policy}");
        let scripts: Vec<&str> = page.text.split("<script").skip(1).filter_map(|rest| rest.split('>').next()).collect();
        assert!(!scripts.is_empty() && scripts.iter().all(|tag| tag.contains(&format!("nonce=\"{nonce}\""))), "{scripts:?}");
        assert!(nonces.insert(nonce));
    }
}

#[testkit::test]
async fn every_response_has_security_headers(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { public_url: Some("https://quorum.example.org"), ..ServerOptions::default() }).await;
    let browser = server.browser();
    let answers = [
        browser.get("/sign-in").await,
        browser.get("/no/such/page").await,
        browser.get("/api/v1/me").await,
        browser.get("/api/v1/openapi.json").await,
        browser.get("/healthz").await,
        browser.get("/pkg/app.1f0b5a4f2c.js").await,
        browser.get("/pkg/nothing.js").await,
        browser.rpc("accounts/empty", &[]).await,
        browser.rpc("accounts/nothing", &[]).await,
        browser.sign_in("ada@example.org", "wrong").await,
    ];
    let mut ids = HashSet::new();
    for answer in &answers {
        let policy = answer.header("content-security-policy");
        assert!(policy.contains("frame-ancestors 'none'") && policy.contains("base-uri 'none'"), "{policy}");
        assert_eq!(answer.header("x-content-type-options"), "nosniff");
        assert_eq!(answer.header("referrer-policy"), "same-origin");
        assert_eq!(answer.header("cross-origin-opener-policy"), "same-origin");
        assert_eq!(answer.header("strict-transport-security"), "max-age=31536000");
        assert!(!answer.header("permissions-policy").is_empty());
        assert!(ids.insert(answer.header("x-request-id").to_owned()));
    }
    assert_eq!(answers.map(|answer| answer.status), [200, 404, 401, 200, 200, 200, 404, 200, 404, 422]);
}

#[testkit::test]
async fn the_cookie_is_out_of_reach_of_scripts_and_of_other_sites(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { public_url: Some("https://quorum.example.org"), ..ServerOptions::default() }).await;
    server.create_account("ada").await;
    let answer = server.browser().sign_in("ada@example.org", PASSWORD).await;
    let cookie = answer.set_cookie().expect("a cookie");
    let mut parts: Vec<&str> = cookie.split("; ").collect();
    let pair = parts.remove(0);
    assert!(pair.starts_with("__Host-quorum="), "{cookie}");
    for part in ["HttpOnly", "Secure", "SameSite=Lax", "Path=/"] {
        assert!(parts.contains(&part), "{part} in {cookie}");
    }
    assert!(!cookie.to_lowercase().contains("domain"));
    let request = server.browser().request(Method::POST, "/rpc/accounts/sign_out").header("cookie", pair);
    let gone = TestResponse::send(request).await.set_cookie().expect("a cookie");
    assert_eq!(gone, "__Host-quorum=; Path=/; Max-Age=0; HttpOnly; SameSite=Lax; Secure");
}

#[testkit::test]
async fn on_localhost_the_cookie_omits_the_secure_flag(db: PgPool) {
    let server = Server::start(db).await;
    server.create_account("ada").await;
    let cookie = server.browser().sign_in("ada@example.org", PASSWORD).await.set_cookie().expect("a cookie");
    assert!(cookie.starts_with("quorum=") && cookie.contains("HttpOnly") && cookie.contains("SameSite=Lax") && !cookie.contains("Secure"));
}

#[testkit::test]
async fn assets_are_compressed_and_cached_for_ever(db: PgPool) {
    let server = Server::start(db).await;
    let browser = server.browser();
    let wasm = browser.get("/pkg/app.1f0b5a4f2c_bg.wasm").await;
    assert_eq!((wasm.header("content-type"), wasm.header("cache-control")), ("application/wasm", "public, max-age=31536000, immutable"));
    let script = "/pkg/frame-5TXQRDYN.js";
    let plain = browser.get(script).await;
    assert_eq!((plain.header("content-encoding"), plain.header("content-type")), ("", "text/javascript; charset=utf-8"));
    let small = TestResponse::send(browser.request_without_origin(Method::GET, script).header("accept-encoding", "gzip, br")).await;
    assert_eq!((small.header("content-encoding"), small.header("vary")), ("br", "accept-encoding"));
    let etag = plain.header("etag").to_owned();
    let known = TestResponse::send(browser.request_without_origin(Method::GET, script).header("if-none-match", &etag)).await;
    assert_eq!((known.status, known.text.as_str()), (304, ""));
    assert_eq!(browser.get("/favicon.svg").await.header("content-type"), "image/svg+xml");
    assert_eq!(browser.get("/pkg/icons.svg").await.header("cache-control"), "public, no-cache");
    for path in ["/pkg/../Cargo.toml", "/pkg/..%2f..%2fCargo.toml", "/pkg/", "/pkg/%00"] {
        assert_eq!(browser.get(path).await.status, 404, "{path}");
    }
}

#[testkit::test]
async fn pages_are_compressed_when_the_client_accepts_it(db: PgPool) {
    let server = Server::start(db).await;
    let browser = server.browser();
    let whole = browser.get("/sign-in").await;
    assert_eq!((whole.status, whole.header("content-encoding")), (200, ""));
    let small = TestResponse::send(browser.request_without_origin(Method::GET, "/sign-in").header("accept-encoding", "gzip, br")).await;
    assert_eq!((small.status, small.header("content-encoding")), (200, "gzip"));
    // Decoding compressed bytes as text only inflates them, so the real body is smaller still.
    assert!(small.header("vary").contains("accept-encoding") && small.text.len() < whole.text.len(), "{}", small.text.len());
    let tiny = TestResponse::send(browser.request_without_origin(Method::GET, "/healthz").header("accept-encoding", "gzip")).await;
    assert_eq!((tiny.status, tiny.header("content-encoding")), (200, ""), "what is small anyway stays as it is");
}

#[testkit::test]
async fn the_link_header_preloads_what_every_page_needs(db: PgPool) {
    let server = Server::start(db).await;
    let page = server.browser().get("/sign-in").await;
    let links: Vec<&str> = page.headers.get_all("link").iter().map(|link| link.to_str().unwrap()).collect();
    for (file, kind) in
        [("style-7QH3MZPA.css", "as=style"), ("inter-latin-6HK4TQWE.woff2", "as=font"), ("frame-5TXQRDYN.js", "rel=modulepreload")]
    {
        assert!(links.iter().any(|link| link.starts_with(&format!("</pkg/{file}>; ")) && link.contains(kind)), "{file}: {links:?}");
    }
}

#[testkit::test]
async fn the_diagram_frame_is_sandboxed_without_network_access(db: PgPool) {
    let server = Server::start(db).await;
    let frame = server.browser().get("/pkg/mermaid-frame.html").await;
    let policy = frame.header("content-security-policy");
    assert!(policy.starts_with("default-src 'none'") && policy.ends_with("sandbox allow-scripts"), "{policy}");
    assert!(policy.contains(&format!("script-src {}", server.url)) && !policy.contains("connect-src"), "{policy}");
}

#[testkit::test]
async fn the_architecture_worker_may_run_only_its_own_module(db: PgPool) {
    let server = Server::start(db).await;
    let worker = server.browser().get("/pkg/architecture.2c41d07be5.js").await;
    let policy = worker.header("content-security-policy");
    assert!(policy.starts_with("default-src 'none'; script-src 'wasm-unsafe-eval'; connect-src 'self';"), "{policy}");
}

#[testkit::test]
async fn a_request_that_is_too_large_is_refused_before_it_is_read(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let long = "a".repeat(70 << 10);
    let answer = ada.rpc("accounts/rename", &[("name", &long)]).await;
    assert_eq!(answer.error().status(), 413);
    assert_eq!(ada.rpc("accounts/rename", &[("name", &long[..101])]).await.status, 422);
    let unannounced = post_chunked(&server, &ada.browser, 70).await;
    assert!(!unannounced.starts_with("HTTP/1.1 200"), "{unannounced}");
    assert_eq!(ada.browser.signed_in_name().await.as_deref(), Some("ada"));
    let small = post_chunked(&server, &ada.browser, 0).await;
    assert!(small.starts_with("HTTP/1.1 200"), "{small}");
}

/// Posts a chunked form with a name followed by kilobytes of padding, and returns the status line.
async fn post_chunked(server: &Server, browser: &Browser, kilobytes: usize) -> String {
    let host = server.url.trim_start_matches("http://");
    let cookie = browser.cookies().expect("a cookie");
    let mut request = format!(
        "POST /rpc/accounts/rename HTTP/1.1\r\nHost: {host}\r\nOrigin: {}\r\nCookie: {cookie}\r\nConnection: close\r\n\
         Content-Type: application/x-www-form-urlencoded\r\nTransfer-Encoding: chunked\r\n\r\n8\r\nname=eve\r\n",
        server.url
    );
    for _ in 0..kilobytes {
        request.extend(["400\r\n", &"a".repeat(1024), "\r\n"]);
    }
    request.push_str("0\r\n\r\n");
    let mut stream = TcpStream::connect(host).await.expect("a connection");
    stream.write_all(request.as_bytes()).await.expect("sent");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await.expect("an answer");
    answer.lines().next().unwrap_or_default().to_owned()
}

#[testkit::test(own_database)]
async fn without_its_database_the_server_refuses_requests_and_leaks_nothing(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    assert_eq!(server.browser().get("/readyz").await.status, 200);
    server.db.close().await;
    let answer = ada.rpc("accounts/me", &[]).await;
    assert_eq!((answer.status, answer.text.contains("sqlx")), (503, false));
    assert_eq!(server.browser().sign_in("ada@example.org", PASSWORD).await.status, 503);
    assert_eq!(server.browser().get("/readyz").await.status, 503);
    assert_eq!(server.browser().get("/healthz").await.status, 200);
}

#[testkit::test]
async fn hostile_names_are_shown_as_text(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let name = "<script>alert(1)</script>\"onload=x";
    ada.rpc("accounts/rename", &[("name", name)]).await.assert_ok();
    let page = ada.browser.get("/settings").await;
    assert_eq!(page.status, 200);
    assert!(!page.text.contains("<script>alert"), "escaped");
}

#[testkit::test]
async fn u0000_in_a_lookup_is_refused_without_an_internal_error(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let ada = server.create_member(team, "ada", model::role::Role::Admin).await;
    let nul = "a\0b";
    let forms: [(&str, Vec<(&str, &str)>); 7] = [
        ("accounts/sign_in", vec![("email", nul), ("password", PASSWORD)]),
        ("accounts/forget_password", vec![("email", nul)]),
        ("accounts/reset_password", vec![("link", nul), ("password", "herons by the weir")]),
        ("accounts/end_session", vec![("key", nul)]),
        ("teams/get", vec![("team", nul)]),
        ("teams/members", vec![("team", "payments"), ("after", nul)]),
        ("tokens/create", vec![("team", nul), ("name", "ci"), ("scope", "read")]),
    ];
    for (function, form) in forms {
        let status = ada.rpc(function, &form).await.status;
        assert!([404, 422, 503].contains(&status), "{function}: {status}");
    }
    for path in ["/teams/%00", "/invitations/%00", "/reset/%00", "/teams/payments?q=%00", "/teams/payments?after=%00"] {
        let status = ada.browser.get(path).await.status;
        assert!(status < 500, "{path}: {status}");
    }
}
