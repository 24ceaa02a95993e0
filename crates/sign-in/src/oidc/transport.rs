//! Requests to a provider, and which of their failures mean that it is away.

use futures::future::BoxFuture;
use http::header::{ACCEPT, AUTHORIZATION};
use openidconnect::{AsyncHttpClient, HttpRequest, HttpResponse};
use platform::outgoing::{ask_provider, is_secure};
use serde_json::{Map, Value};
use url::Url;

use super::{ProviderError, refused};

/// Fetches the claims of an access token's person.
pub async fn get_userinfo(url: &str, token: &str) -> Result<Map<String, Value>, ProviderError> {
    let request = http::Request::get(url).header(ACCEPT, "application/json").header(AUTHORIZATION, format!("Bearer {token}"));
    let response = send(request.body(Vec::new()).map_err(|error| refused(&error))?).await?;
    if !response.status().is_success() {
        return Err(ProviderError::Refused(format!("{url} answered {}.", response.status())));
    }
    let claims = serde_json::from_slice::<Map<String, Value>>(response.body()).ok().filter(|claims| claims.contains_key("sub"));
    claims.ok_or_else(|| ProviderError::Refused(format!("{url} did not answer with a person's claims in JSON.")))
}

pub async fn send(request: HttpRequest) -> Result<HttpResponse, ProviderError> {
    let url = request.uri().to_string();
    if !Url::parse(&url).is_ok_and(|url| is_secure(&url)) {
        return Err(ProviderError::Refused(format!("{url} does not use https.")));
    }
    let response = ask_provider(request).await.map_err(ProviderError::Away)?;
    // A proxy answers like this for a provider that is down, and Okta answers 429 under load.
    if response.status().is_server_error() || response.status() == http::StatusCode::TOO_MANY_REQUESTS {
        return Err(ProviderError::Away(format!("{url} answered {}.", response.status())));
    }
    Ok(response)
}

/// Gives [`send`] to the library.
pub struct Transport;

impl<'c> AsyncHttpClient<'c> for Transport {
    type Error = ProviderError;
    type Future = BoxFuture<'c, Result<HttpResponse, ProviderError>>;

    fn call(&'c self, request: HttpRequest) -> Self::Future {
        Box::pin(send(request))
    }
}
