//! What the warning about an untrusted proxy advises, and when it is used up.

use server::web::proxy_warning::{ProxyWarning, message};

#[test]
fn the_suggested_value_keeps_the_proxies_already_trusted() {
    let text = message([172, 30, 83, 3].into(), &["10.0.0.0/8".parse().expect("a network")]);
    assert!(text.contains("QUORUM_TRUSTED_PROXIES=10.0.0.0/8,172.30.83.3."), "{text}");
}

#[test]
fn a_public_address_is_never_suggested() {
    for stranger in ["198.51.100.9", "2001:db8::7"] {
        assert!(!message(stranger.parse().expect("an address"), &[]).contains("QUORUM_TRUSTED_PROXIES"), "{stranger}");
    }
}

#[test]
fn a_stranger_does_not_use_up_the_warning_about_the_proxy() {
    let warning = ProxyWarning::default();
    warning.log_once([198, 51, 100, 9].into(), &[]);
    assert!(!warning.logged_private.into_inner());
}
