//! Makes the address of a code host's API from any of its addresses.

use model::integration::ConnectionKind::{self, Gitea, Github, Gitlab};
use url::Url;

use crate::{Error, Result};

/// A path cannot tell a repository from a host that is served below one, so only a path that leads to the API is kept.
pub fn address(kind: ConnectionKind, pasted: &str) -> Result<String> {
    let public = match kind {
        Github => "github.com",
        Gitlab => "gitlab.com",
        _ => "",
    };
    let url = parse(if pasted.is_empty() { public } else { pasted });
    let url = url.ok_or_else(|| Error::invalid("url", "Enter the server’s address and nothing else, such as https://git.example.org."))?;
    let host = url.host_str().unwrap_or_default();
    let site = host.trim_start_matches("www.").trim_start_matches("api.");
    let known = match site {
        "github.com" => Some((Github, format!("https://api.{site}"))),
        // GitHub Enterprise Cloud with data residency.
        _ if site.ends_with(".ghe.com") => Some((Github, format!("https://api.{site}"))),
        "gitlab.com" => Some((Gitlab, format!("https://{site}/api/v4"))),
        "codeberg.org" | "gitea.com" => Some((Gitea, format!("https://{site}/api/v1"))),
        _ => None,
    };
    match known {
        Some((known, address)) if known == kind => Ok(address),
        Some((known, _)) => Err(Error::invalid("url", format!("For this address, add the integration as “{}”.", known.title()))),
        None => {
            let api = api_path(kind);
            let below = url.path().split_once(api).map_or("", |(below, _)| below);
            Ok(format!("{}{below}{api}", url.origin().ascii_serialization()))
        }
    }
}

pub(super) fn api_path(kind: ConnectionKind) -> &'static str {
    match kind {
        Github => "/api/v3",
        Gitlab => "/api/v4",
        _ => "/api/v1",
    }
}

/// Also reads a bare host, and the addresses that git clones by SSH.
fn parse(pasted: &str) -> Option<Url> {
    let whole = match pasted.strip_prefix("ssh://").or(pasted.strip_prefix("git@")) {
        Some(rest) => format!("https://{}", rest.split([':', '/']).next()?),
        None if pasted.contains("://") => pasted.to_owned(),
        None => format!("https://{pasted}"),
    };
    Url::parse(&whole).ok().filter(|url| matches!(url.scheme(), "http" | "https") && !pasted.contains(char::is_whitespace))
}
