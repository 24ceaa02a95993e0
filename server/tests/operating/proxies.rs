//! Quorum behind a proxy: the warnings about one that is not trusted or drops websockets, and Strict-Transport-Security.

use http::Method;
use model::instance::{InstanceStatus, UntrustedProxy};
use sqlx::PgPool;

use crate::common::{Browser, TestResponse};
use crate::operating::outside::operator;
use crate::operating::support::{Running, quorum, run, url_of, wait_until};

const WARNING: &str = "127.0.0.1 sends X-Forwarded-For, but --trusted-proxies does not name it: all visitors share one limit.";

async fn reported_proxy(browser: &Browser) -> Option<UntrustedProxy> {
    browser.rpc("operator/status", &[]).await.json::<InstanceStatus>().untrusted_proxy
}

/// Stops the server, and returns its log up to that moment.
async fn whole_log(server: &Running) -> String {
    let id = server.child.id().and_then(|id| rustix::process::Pid::from_raw(id.cast_signed())).expect("it runs");
    rustix::process::kill_process(id, rustix::process::Signal::TERM).expect("a signal");
    wait_until("the server stops", async || server.output().contains("stopping")).await;
    server.output()
}

#[testkit::test(slow)]
async fn an_untrusted_proxy_is_logged_once_and_shown_to_the_operator_behind_it(db: PgPool) {
    let server = Running::start(&mut quorum(&url_of(&db), &["serve", "--trusted-proxies", "10.0.0.0/8"])).await;
    let olive = operator(&db, &server).await;
    for visitor in ["198.51.100.1", "198.51.100.2"] {
        assert_eq!(Browser::new(&server.url, &server.url).at_address(visitor).signed_in_name().await, None);
    }
    assert_eq!(reported_proxy(&olive).await, None, "what other visitors send is no advice for the operator");
    let proxy = UntrustedProxy { address: "127.0.0.1".into(), setting: "10.0.0.0/8,127.0.0.1".into() };
    assert_eq!(reported_proxy(&olive.at_address("198.51.100.3")).await, Some(proxy));
    let page = TestResponse::send(olive.at_address("198.51.100.3").request(Method::GET, "/operator")).await.text;
    assert!(page.contains("QUORUM_TRUSTED_PROXIES=10.0.0.0/8,127.0.0.1"), "{page}");

    let log = whole_log(&server).await;
    assert_eq!(log.matches(WARNING).count(), 1, "{log}");
    assert!(log.contains("If that is your proxy, set QUORUM_TRUSTED_PROXIES=10.0.0.0/8,127.0.0.1."), "{log}");
}

#[testkit::test(slow)]
async fn the_suggested_value_ends_the_warning(db: PgPool) {
    let server = Running::start(quorum(&url_of(&db), &["serve"]).env("QUORUM_TRUSTED_PROXIES", "10.0.0.0/8,127.0.0.1")).await;
    let olive = operator(&db, &server).await;
    assert_eq!(reported_proxy(&olive.at_address("198.51.100.3")).await, None);
    assert!(!whole_log(&server).await.contains("X-Forwarded-For"));
}

#[testkit::test(slow)]
async fn a_proxy_that_drops_the_upgrade_is_logged_once(db: PgPool) {
    let server = Running::start(&mut quorum(&url_of(&db), &["serve"])).await;
    let (browser, advice) = (Browser::new(&server.url, &server.url), "pass on the headers Upgrade and Connection");
    assert!(!browser.get("/events").await.text.contains(advice), "a plain request says nothing about a proxy");
    for path in ["/events", "/readyz/socket"] {
        let refused = TestResponse::send(browser.request(Method::GET, path).header("sec-websocket-version", "13")).await;
        assert!(refused.status == 400 && refused.text.contains(advice), "{refused:?}");
    }
    assert_eq!(whole_log(&server).await.matches(advice).count(), 1);
}

#[testkit::test(slow)]
async fn a_host_name_is_no_trusted_proxy() {
    let finished = run(&mut quorum("postgres://127.0.0.1:1/none", &["serve", "--trusted-proxies", "caddy"])).await;
    assert!(finished.err.contains("use an address such as 10.0.0.7"), "{finished:?}");
}

#[testkit::test(slow)]
async fn strict_transport_security_covers_subdomains_only_on_request(db: PgPool) {
    for (setting, header) in [(None, "max-age=31536000"), (Some("true"), "max-age=31536000; includeSubDomains")] {
        let mut command = quorum(&url_of(&db), &["serve", "--public-url", "https://example.org"]);
        let server = Running::start(command.envs(setting.map(|value| ("QUORUM_HSTS_SUBDOMAINS", value)))).await;
        assert_eq!(Browser::new(&server.url, &server.url).get("/healthz").await.header("strict-transport-security"), header);
    }
}
