//! The proxy that the operator names for connections. The environment's proxy is not used, because a proxy weakens the filter.

use std::str::FromStr;

use http::Uri;
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use url::Url;

const FORM: &str = "use the form http://proxy.example.org:3128 or http://user:password@proxy.example.org:3128, and percent-encode / ? # in \
    the password. SOCKS is not supported";

/// An HTTP proxy that takes `CONNECT`. Its password is never shown.
#[derive(Clone, Debug)]
pub struct Proxy(pub(super) Intercept);

impl FromStr for Proxy {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let text = text.trim().trim_matches(['"', '\'']);
        let url = Url::parse(&if text.contains("://") { text.into() } else { format!("http://{text}") }).map_err(|_| FORM)?;
        if !matches!(url.scheme(), "http" | "https") || &url[url::Position::BeforePath..] != "/" {
            return Err(FORM.into());
        }
        // The matcher is hyper's only way to turn a proxy's URL into an address and credentials.
        let any = Uri::from_static("https://any.invalid");
        Matcher::builder().https(url.as_str()).build_lossy().intercept(&any).map(Self).ok_or_else(|| FORM.into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_proxy_is_read_as_people_write_it_and_hides_its_password() {
        for text in ["proxy:3128", " \"http://Proxy:3128/\" ", "http://ada:hunter2@x@proxy:3128"] {
            let proxy: Proxy = text.parse().unwrap();
            assert_eq!(proxy.0.uri(), "http://proxy:3128/");
            assert!(!format!("{proxy:?}").contains("hunter2"));
        }
        for text in ["", "socks5://proxy:1080", "http://proxy/proxy.pac", "http://ada:hunter2/@proxy"] {
            assert_eq!(text.parse::<Proxy>().unwrap_err(), FORM, "{text}");
        }
    }
}
