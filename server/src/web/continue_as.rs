//! How a request names the sample person as whom it acts.
//!
//! A cookie decides as whom a page is loaded. That page then names the person in each of its calls and sockets, so a switch in one tab
//! never changes who writes in another.

use axum::extract::Request;
use http::header::UPGRADE;
use http::{HeaderValue, Method};
use model::account::Caller;
use model::error::{AppError, Result};
use model::ids::AccountId;
use model::sample::{COOKIE, PARAMETER};
use platform::public_url::PublicUrl;
use service::Service;

use super::cookies;

/// Returns the person whom a request names. A call or a socket is checked where it is used, and a page here: without the right it is
/// simply the caller's own.
pub async fn named_person(service: &Service, caller: &Caller, wish: Wish) -> Result<Option<AccountId>> {
    match wish {
        Wish::Nobody => Ok(None),
        Wish::Call(id) => id.parse().map(Some).map_err(|_| AppError::invalid(PARAMETER, "This is not the id of an account.")),
        Wish::Page(person) => Ok(service.find_sample(caller, Some(person)).await?.and_then(|sample| sample.acting).map(|_| person)),
    }
}

/// What a request says, before any check.
pub enum Wish {
    Nobody,
    /// The parameter of a call or a socket.
    Call(String),
    /// The cookie of a page, a download or a picture.
    Page(AccountId),
}

impl Wish {
    pub fn of(request: &Request) -> Self {
        if matches!(*request.method(), Method::GET | Method::HEAD) && !request.headers().contains_key(UPGRADE) {
            return cookies::find(request.headers(), COOKIE).and_then(|id| id.parse().ok()).map_or(Self::Nobody, Self::Page);
        }
        let mut query = url::form_urlencoded::parse(request.uri().query().unwrap_or_default().as_bytes());
        query.find(|(name, _)| name == PARAMETER).map_or(Self::Nobody, |(_, id)| Self::Call(id.into_owned()))
    }
}

/// Returns the `Set-Cookie` header. Scripts may write this cookie too, which is how each tab stays who it is when it is loaded again.
pub fn cookie(url: &PublicUrl, person: Option<AccountId>) -> HeaderValue {
    let value = person.map_or_else(|| "; Max-Age=0".into(), |person| person.to_string());
    let secure = if url.is_secure() { "; Secure" } else { "" };
    HeaderValue::from_str(&format!("{COOKIE}={value}; Path=/; SameSite=Lax{secure}")).unwrap_or(HeaderValue::from_static(""))
}
