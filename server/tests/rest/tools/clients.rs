//! What real clients send, and the networks that they are in.

use reqwest::Method;
use serde_json::json;
use sqlx::PgPool;

use crate::common::TestResponse;
use crate::common::mcp::call;
use crate::operating::certificates::Certificates;
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;
use crate::signing_in::provider_quirks::start_proxy;

#[testkit::test]
async fn arguments_are_taken_in_the_forms_that_clients_give_them(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design("# Ledger\n\nOne, two, three.\n").await;
    let ask = async |tool, arguments| call(&world.server, &world.ada.token, tool, arguments).await;
    for (tool, arguments, expected) in [
        ("edit", json!({ "proposal": "D-1", "edits": r#"[{"old": "One", "new": "null"}]"# }), "Changed."),
        ("edit", json!({ "proposal": "D-1", "edits": { "old": "two", "new": 2 }, "wait_for_previous": true }), "Changed."),
        ("edit", json!({ "proposal": "D-1", "edits": [r#"{"old": ", three", "new": ""}"#] }), "Changed."),
        ("send", json!({ "proposal": "D-1", "to": "[\"bo@example.org\"]", "note": null, "due": null }), "waits for bo."),
        ("send", json!({ "proposal": "D-1", "to": "bo@example.org,\u{a0}cy@example.org\r\n" }), "waits for bo and cy."),
        ("read", json!({ "name": 1, "revision": "1", "outline": "True", "section": "", "page": "1" }), "- Ledger (4 words)"),
        ("read", json!({ "name": "D-1", "revision": 1.0, "outline": "false", "page": "null" }), "null, 2."),
        ("comment", json!({ "proposal": "D-1", "body": "Why?", "quote": "", "replacement": "" }), "Started"),
        ("turn", json!({ "proposal": "D-1", "wait": "0", "until_merged": null }), "Not yet."),
        ("comment", json!({ "proposal": "D-1", "body": "[1]", "quote": null, "kind": "", "replacement": null }), "Started"),
    ] {
        let answer = ask(tool, arguments).await.unwrap();
        assert!(answer.contains(expected), "{tool}: {answer}");
    }
    for (tool, arguments, named) in [
        ("create", json!({ "markdown": "# Secret", "restricted": "yes" }), "restricted"),
        ("create", json!({ "markdown": "# Secret", "restrict": true }), "restrict"),
        ("edit", json!({ "proposal": "D-1", "edits": [{ "old": "2", "new": null }] }), "new"),
        ("read", json!({ "name": "D-1", "revision": 1.5 }), "revision"),
    ] {
        assert!(ask(tool, arguments).await.unwrap_err().contains(named));
    }
    assert_eq!(world.text(&id).await, "# Ledger\n\nnull, 2.\n");
}

#[testkit::test]
async fn fetch_metadata_is_ignored_only_with_a_token_and_without_an_origin(db: PgPool) {
    let world = World::new(db).await;
    for site in ["none", "cross-site", "same-site"] {
        for (path, status) in [("/mcp", 200), ("/api/v1/socket-tokens", 201), ("/rpc/threads/list", 403)] {
            let request = || {
                let request = world.ada.person.browser.request_without_origin(Method::POST, path).header("sec-fetch-site", site);
                let call = json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/list" });
                request.header("accept", "application/json, text/event-stream").json(&call)
            };
            assert_eq!(TestResponse::send(request().bearer_auth(&world.ada.token)).await.status, status, "{path}");
            assert_eq!(TestResponse::send(request().bearer_auth(&world.ada.token).header("origin", "null")).await.status, 403);
            assert!(matches!(TestResponse::send(request().bearer_auth("quorum_unknown")).await.status, 401 | 403));
            assert_eq!(TestResponse::send(request()).await.status, 403);
        }
    }
}

#[testkit::test(slow)]
async fn commands_go_through_the_environments_proxy(db: PgPool) {
    let world = World::new(db).await;
    // This address does not count as this machine's, and still no request leaves it.
    let (far, certificates) = (world.server.url.replace("http://127.0.0.1", "https://0.0.0.0"), Certificates::issued_for(&["0.0.0.0"]));
    let (laptop, (proxy, mut requests)) = (Laptop::new(&world).await, start_proxy(&certificates, &world.server.url).await);
    let status = async |server: &str, variables: &[(&str, &str)]| {
        let mut command = laptop.command(&["status", "--server", server, "--token", &world.ada.token]);
        let output = command.env("SSL_CERT_FILE", &certificates.authority).envs(variables.iter().copied()).output().await.unwrap();
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    };
    let url = &format!("http://ada:pw@{proxy}");
    for variable in ["HTTPS_PROXY", "https_proxy", "ALL_PROXY"] {
        assert!(status(&far, &[(variable, url)]).await.starts_with("Nothing needs you."), "{variable}");
        let head = requests.try_recv().unwrap();
        assert!(head.starts_with("CONNECT 0.0.0.0:") && !head.contains(&world.ada.token), "{head}");
    }
    assert!(status(&world.server.url, &[("HTTPS_PROXY", url), ("HTTP_PROXY", url)]).await.starts_with("Nothing needs you."));
    assert!(!status(&far, &[("HTTPS_PROXY", url), ("NO_PROXY", "example.org, 0.0.0.0")]).await.contains("proxy"));
    assert!(requests.is_empty());
    let refused = status(&far, &[("HTTPS_PROXY", &url.replace("pw", "outdated"))]).await;
    assert!(refused.contains("through the proxy") && !refused.contains("outdated"), "{refused}");
    let socks = status(&far, &[("ALL_PROXY", &format!("socks5://{proxy}"))]).await;
    assert!(socks.contains("Connecting directly.") && !socks.contains("through the proxy"), "{socks}");

    // Only https needs certificates.
    let none = [("SSL_CERT_FILE", "/dev/null"), ("SSL_CERT_DIR", "")];
    assert!(status(&world.server.url, &none).await.starts_with("Nothing needs you."));
    assert!(status(&far, &none).await.contains("certificates cannot be read"));
}
