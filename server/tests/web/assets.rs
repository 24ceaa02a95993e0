//! Which assets are cached for good, who gets them compressed, and what is said if they are missing.

use http::header::ACCEPT_ENCODING;
use rust_embed::RustEmbed;
use server::web::assets::{Site, accepts_brotli, is_hashed};

use crate::common::TestSite;

#[derive(RustEmbed)]
#[folder = "$CARGO_MANIFEST_DIR/tests/no-site"]
#[allow_missing = true]
struct NoSite;

#[test]
fn a_site_that_is_not_built_says_what_to_run() {
    let command = if cfg!(debug_assertions) { "`make run`" } else { "`make release`" };
    assert!(Site::embedded::<NoSite>().build_advice().unwrap().contains(command));
    assert_eq!(Site::embedded::<TestSite>().build_advice(), None);
}

#[test]
fn only_hashed_names_are_immutable() {
    for hashed in ["app.1f0b5a4f2c.js", "app.1f0b5a4f2c_bg.wasm", "frame-5TXQRDYN.js", "chunks/editor-HWQKZPLM.js"] {
        assert!(is_hashed(hashed), "{hashed}");
    }
    for plain in ["icons.svg", "mermaid-frame.html", "fonts/InterVariable.woff2", "app.js"] {
        assert!(!is_hashed(plain), "{plain}");
    }
}

#[test]
fn brotli_is_sent_only_if_accepted() {
    let accepts = |value: &str| accepts_brotli(&[(ACCEPT_ENCODING, value.parse().expect("header"))].into_iter().collect());
    assert!(accepts("gzip, deflate, br, zstd"));
    assert!(accepts("br;q=1.0, gzip"));
    assert!(!accepts("gzip"));
    assert!(!accepts("br;q=0, gzip"));
}

#[testkit::test]
async fn a_page_is_compressed_here_and_by_no_proxy(db: sqlx::PgPool) {
    let server = crate::common::Server::start(db).await;
    let page = server.browser().request(reqwest::Method::GET, "/set-up").header("accept-encoding", "gzip").send().await.unwrap();
    assert_eq!([&page.headers()["content-encoding"], &page.headers()["cache-control"]], ["gzip", "no-store, no-transform"]);
}
