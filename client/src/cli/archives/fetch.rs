//! Fetches a picture from another host, when the user asks for that. The request has no token.

use bytes::Bytes;
use http::Request;
use http::header::LOCATION;
use url::Url;

use crate::api::Transport;
use crate::api::network::Network;
use crate::{Error, Result};

const MAX_REDIRECTS: usize = 5;

pub async fn picture(network: &Network, address: &str) -> Result<Vec<u8>> {
    let failed = |reason: String| Error::new("file", format!("It cannot be fetched: {reason}."));
    let absolute = if address.starts_with("//") { format!("https:{address}") } else { address.to_owned() };
    let mut url = Url::parse(&absolute).map_err(|error| failed(error.to_string()))?;
    for _ in 0..=MAX_REDIRECTS {
        let request = Request::get(url.as_str()).body(Bytes::new());
        let response = network.send(request.map_err(|error| failed(error.to_string()))?).await.map_err(failed)?;
        let next = response.headers().get(LOCATION).and_then(|location| url.join(location.to_str().ok()?).ok());
        match next {
            _ if response.status().is_success() => return Ok(response.into_body().into()),
            Some(next) if response.status().is_redirection() => url = next,
            _ => return Err(failed(format!("its host responded with {}", response.status()))),
        }
    }
    Err(failed("its host redirects too often".into()))
}
