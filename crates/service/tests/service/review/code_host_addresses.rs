//! The addresses of code hosts as admins paste them.

use model::integration::ConnectionKind::{Gitea, Github, Gitlab};
use service::integrations::code_hosts::address;

#[test]
fn any_address_of_a_host_leads_to_its_api() {
    for (kind, pasted, api) in [
        (Github, "", "https://api.github.com"),
        (Github, "GitHub.com/acme/ledger/pull/7", "https://api.github.com"),
        (Github, "https://api.github.com/", "https://api.github.com"),
        (Github, "git@github.com:acme/ledger.git", "https://api.github.com"),
        (Github, "https://acme.ghe.com/acme", "https://api.acme.ghe.com"),
        (Github, "https://git.example.org/acme/ledger", "https://git.example.org/api/v3"),
        (Gitea, "http://ada@git.example.org:3000/acme/ledger.git", "http://git.example.org:3000/api/v1"),
        (Gitea, "https://example.org/git/api/v1/", "https://example.org/git/api/v1"),
        (Gitea, "ssh://git@git.example.org:2222/acme/ledger.git", "https://git.example.org/api/v1"),
        (Gitlab, "", "https://gitlab.com/api/v4"),
        (Gitlab, "git.example.org/acme/books/ledger/-/merge_requests/7?a#b", "https://git.example.org/api/v4"),
    ] {
        assert_eq!(address(kind, pasted).unwrap(), api);
    }
}

#[test]
fn no_token_goes_to_another_product() {
    for (kind, pasted) in [(Gitea, ""), (Gitea, "github.com"), (Github, "https://gitlab.com/acme"), (Gitlab, "our server")] {
        assert!(address(kind, pasted).is_err(), "{pasted}");
    }
}
