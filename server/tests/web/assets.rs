//! Which assets are cached for good, and who gets them compressed.

use http::header::ACCEPT_ENCODING;
use server::web::assets::{accepts_brotli, is_hashed};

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
