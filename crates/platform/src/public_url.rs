//! The URL that people open, which determines the origin, links and cookies.

use std::fmt;
use std::str::FromStr;

use url::{Host, Url};

/// A URL without a path: https, or http on this machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublicUrl(Url);

impl PublicUrl {
    /// Returns whether the URL is https, which enables Secure cookies and HSTS.
    pub fn is_secure(&self) -> bool {
        self.0.scheme() == "https"
    }

    pub fn host(&self) -> Option<Host<&str>> {
        self.0.host()
    }

    /// Returns the origin that passkeys belong to. Browsers refuse an IP address, so on this machine it is `localhost`.
    pub fn passkey_origin(&self) -> Option<Url> {
        let mut url = self.0.clone();
        if !self.is_secure() {
            url.set_host(Some("localhost")).ok()?;
        }
        url.domain().is_some().then_some(url)
    }

    /// Returns the origins of our own pages. On plain http these are the three names of this machine.
    pub fn origins(&self) -> Vec<String> {
        if self.is_secure() {
            return vec![self.to_string()];
        }
        let port = self.0.port().map_or_default(|port| format!(":{port}"));
        let names = ["127.0.0.1", "localhost", "[::1]"].map(|host| format!("http://{host}{port}"));
        let mut origins = vec![self.to_string()];
        origins.extend(names.into_iter().filter(|name| *name != self.to_string()));
        origins
    }
}

impl fmt::Display for PublicUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.origin().ascii_serialization())
    }
}

impl FromStr for PublicUrl {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if text.starts_with(|first: char| first.is_ascii_alphanumeric())
            && !text.to_ascii_lowercase().starts_with("http")
            && !text.contains("//")
        {
            return Err(format!("“{text}” is not a URL, because it lacks https:// or http://."));
        }
        let url = Url::parse(text).map_err(|error| format!("“{text}” is not a URL ({error}). Use the form https://quorum.example.org."))?;
        let bare =
            url.path() == "/" && url.query().is_none() && url.fragment().is_none() && url.username().is_empty() && url.password().is_none();
        if !bare {
            return Err(format!("“{text}” has more than a host and port. Use the form https://quorum.example.org."));
        }
        match (url.scheme(), url.host()) {
            ("https", Some(_)) => Ok(Self(url)),
            ("http", Some(host)) if is_loopback(&host) => Ok(Self(url)),
            ("http", Some(_)) => Err(format!(
                "“{text}” would send passwords unencrypted. Use https:// with a proxy that terminates TLS. Plain http is for this machine only."
            )),
            _ => Err(format!("“{text}” must start with https:// or http://.")),
        }
    }
}

pub fn is_loopback(host: &Host<&str>) -> bool {
    match host {
        Host::Domain(name) => *name == "localhost",
        Host::Ipv4(address) => address.is_loopback(),
        Host::Ipv6(address) => address.is_loopback(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn http_is_accepted_only_for_loopback_hosts() {
        for good in [
            "https://quorum.example.org",
            "https://quorum.example.org:8443/",
            "http://127.0.0.1:3000",
            "http://localhost",
            "http://[::1]:3000",
        ] {
            assert!(PublicUrl::from_str(good).is_ok(), "{good}");
        }
        for invalid in [
            "http://quorum.example.org",
            "http://10.0.0.1",
            "ftp://example.org",
            "quorum.example.org",
            "https://example.org/quorum",
            "https://ada@example.org",
            "https://example.org?x",
            "http://localhost.example.org",
        ] {
            assert!(PublicUrl::from_str(invalid).is_err(), "{invalid}");
        }
    }

    #[test]
    fn an_origin_has_no_trailing_slash() {
        let url: PublicUrl = "https://quorum.example.org/".parse().expect("valid");
        assert_eq!(url.origins(), ["https://quorum.example.org"]);
        assert_eq!(url.to_string(), "https://quorum.example.org");
    }

    #[test]
    fn all_three_loopback_hosts_are_recognised() {
        let url: PublicUrl = "http://localhost:3000".parse().expect("valid");
        assert_eq!(url.origins(), ["http://localhost:3000", "http://127.0.0.1:3000", "http://[::1]:3000"]);
    }
}
