//! Sends the client secret to the token endpoint in the way that the provider takes it.
//!
//! RFC 6749, section 2.3.1, has the id and the secret form-encoded inside the header. Glewlwyd does not decode them, and takes either the
//! header or the form, by a setting of the client that its configuration does not show. So the ways are tried in turn.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use futures::future::BoxFuture;
use http::header::AUTHORIZATION;
use http::{HeaderValue, StatusCode};
use model::ids::ProviderId;
use model::provider::Provider;
use openidconnect::core::CoreClientAuthMethod;
use openidconnect::{AsyncHttpClient, HttpRequest, HttpResponse};
use serde_json::Value;
use url::form_urlencoded::{Serializer, byte_serialize};

use super::discovery::Metadata;
use super::transport;
use super::{ProviderError, refused};

const ADVICE: &str = "The provider refused the client id or secret. Enter both again, and check that the secret has not expired and \
                      that the client may use client_secret_basic or client_secret_post.";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Way {
    EncodedHeader,
    PlainHeader,
    Form,
}

/// The way that each provider took last. It is tried first, because a provider may count refusals against the client.
#[derive(Default)]
pub struct KnownWays(Mutex<HashMap<ProviderId, Way>>);

/// Sends a request that the library has made with the encoded header.
pub struct WithSecret<'a> {
    pub known: &'a KnownWays,
    pub provider: &'a Provider,
    pub metadata: &'a Metadata,
}

impl WithSecret<'_> {
    fn ways(&self) -> Vec<Way> {
        // A provider that names no methods supports the header (Discovery 1.0, section 3).
        let methods = self.metadata.token_endpoint_auth_methods_supported();
        let takes_header = methods.is_none_or(|methods| methods.contains(&CoreClientAuthMethod::ClientSecretBasic));
        let takes_form = !takes_header || methods.is_some_and(|methods| methods.contains(&CoreClientAuthMethod::ClientSecretPost));
        let encoding_matters = [&self.provider.client_id, &self.provider.secret]
            .iter()
            .any(|text| byte_serialize(text.as_bytes()).collect::<String>() != **text);
        let all = [(Way::EncodedHeader, takes_header), (Way::PlainHeader, takes_header && encoding_matters), (Way::Form, takes_form)];
        let mut ways: Vec<Way> = all.into_iter().filter_map(|(way, is_offered)| is_offered.then_some(way)).collect();
        let known = self.known.0.lock().unwrap_or_else(PoisonError::into_inner).get(&self.provider.id).copied();
        ways.sort_by_key(|way| Some(*way) != known);
        ways
    }

    fn rewrite(&self, mut request: HttpRequest, way: Way) -> Result<HttpRequest, ProviderError> {
        let Provider { client_id, secret, .. } = self.provider;
        match way {
            Way::EncodedHeader => {}
            Way::PlainHeader => {
                let header = format!("Basic {}", BASE64_STANDARD.encode(format!("{client_id}:{secret}")));
                request.headers_mut().insert(AUTHORIZATION, HeaderValue::try_from(header).map_err(|error| refused(&error))?);
            }
            Way::Form => {
                let fields =
                    Serializer::new(String::new()).append_pair("client_id", client_id).append_pair("client_secret", secret).finish();
                request.headers_mut().remove(AUTHORIZATION);
                request.body_mut().extend(format!("&{fields}").bytes());
            }
        }
        Ok(request)
    }

    async fn send(&self, request: HttpRequest) -> Result<HttpResponse, ProviderError> {
        let mut refusals = Vec::new();
        for way in self.ways() {
            let response = transport::send(self.rewrite(request.clone(), way)?).await?;
            if response.status().is_success() {
                self.known.0.lock().unwrap_or_else(PoisonError::into_inner).insert(self.provider.id, way);
                return Ok(response);
            }
            let body = serde_json::from_slice::<Value>(response.body()).unwrap_or_default();
            let [error, description] = ["error", "error_description"].map(|name| body[name].as_str().unwrap_or_default());
            // RFC 6749, section 5.2, has the first code for this. Glewlwyd sends the second.
            let refuses_client =
                response.status() == StatusCode::UNAUTHORIZED || ["invalid_client", "unauthorized_client"].contains(&error);
            if !refuses_client && refusals.is_empty() {
                return Ok(response);
            }
            refusals.push(format!("{} {error} {description}", response.status().as_u16()).trim_end().to_owned());
        }
        refusals.dedup();
        Err(ProviderError::Refused(format!("{ADVICE} It answered: {}", refusals.join("; "))))
    }
}

impl<'c> AsyncHttpClient<'c> for WithSecret<'_> {
    type Error = ProviderError;
    type Future = BoxFuture<'c, Result<HttpResponse, ProviderError>>;

    fn call(&'c self, request: HttpRequest) -> Self::Future {
        Box::pin(self.send(request))
    }
}
