//! Which requests count as cross-site.

use axum::body::Body;
use http::Request;
use server::web::security::check;

fn is_allowed(method: &str, path: &str, headers: &[(&str, &str)]) -> bool {
    let mut request = Request::builder().method(method).uri(path);
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    let request = request.body(Body::empty()).expect("request");
    check(&request, &["https://quorum.example.org".into()]).is_ok()
}

#[test]
fn reading_needs_no_origin() {
    assert!(is_allowed("GET", "/", &[]));
    assert!(is_allowed("GET", "/", &[("origin", "https://evil.example"), ("sec-fetch-site", "cross-site")]));
}

#[test]
fn writing_needs_our_own_origin() {
    let own = ("origin", "https://quorum.example.org");
    assert!(is_allowed("POST", "/rpc/x", &[own]));
    assert!(is_allowed("POST", "/rpc/x", &[own, ("sec-fetch-site", "same-origin")]));
    assert!(is_allowed("POST", "/rpc/x", &[("sec-fetch-site", "same-origin")]));
    assert!(!is_allowed("POST", "/rpc/x", &[]));
    assert!(!is_allowed("POST", "/rpc/x", &[own, ("sec-fetch-site", "cross-site")]));
    assert!(!is_allowed("POST", "/rpc/x", &[("sec-fetch-site", "same-site")]));
    assert!(!is_allowed("POST", "/rpc/x", &[("sec-fetch-site", "none")]));
    for foreign in [
        "https://evil.example",
        "null",
        "http://quorum.example.org",
        "https://quorum.example.org:444",
        "https://quorum.example.org.evil",
        "",
    ] {
        assert!(!is_allowed("POST", "/rpc/x", &[("origin", foreign)]), "{foreign}");
        assert!(!is_allowed("POST", "/api/v1/x", &[("origin", foreign), ("authorization", "Bearer quorum_x")]), "{foreign}");
        assert!(!is_allowed("GET", "/sync/x?token=x", &[("upgrade", "websocket"), ("origin", foreign)]), "{foreign}");
    }
}

#[test]
fn api_clients_need_a_token_instead_of_an_origin() {
    assert!(is_allowed("POST", "/api/v1/x", &[]));
    assert!(is_allowed("GET", "/sync/x?token=quorum_x", &[("upgrade", "websocket")]));
    assert!(is_allowed("GET", "/sync/x", &[("upgrade", "websocket"), ("authorization", "Bearer quorum_x")]));
    assert!(!is_allowed("GET", "/sync/x", &[("upgrade", "websocket")]));
    assert!(!is_allowed("POST", "/rpc/x?token=quorum_x", &[]));
}
