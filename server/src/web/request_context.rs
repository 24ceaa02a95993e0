//! The request context: the client's address and the session's account, resolved once per request.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use app::backend::{ClientInfo, RequestContext, SignedIn};
use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::instance::UntrustedProxy;
use app::model::theme::{self, Theme};
use async_trait::async_trait;
use axum::extract::{ConnectInfo, Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::header::{LINK, SET_COOKIE, USER_AGENT};
use http::{HeaderValue, StatusCode};
use leptos::prelude::use_context;
use leptos_axum::ResponseOptions;
use tower_sessions::session::Id;
use tower_sessions::{Expiry, Session};

use super::state::{AppState, WebConfig};
use super::{address, cookies, error, proxy_warning, session, turns};
use crate::service::{SESSION_LIFETIME, Service, session_key};

/// How much of the user agent is stored.
const USER_AGENT_CHARS: usize = 300;

/// The context of a browser's request, stored in the request's extensions as a trait object.
struct BrowserRequest {
    caller: Option<Caller>,
    client: ClientInfo,
    untrusted_proxy: Option<IpAddr>,
    theme: Option<Theme>,
    session: Session,
    service: Service,
    config: Arc<WebConfig>,
}

/// The client's IP address, for handlers that need no session.
#[derive(Clone, Copy, Debug)]
pub struct ClientAddress(pub IpAddr);

/// Middleware that adds the [`ClientAddress`] and the request context to the request's extensions. Runs inside the session layer.
pub async fn attach(State(state): State<AppState>, mut request: Request, next: Next) -> Response {
    let ip = client_address(&state, &request);
    request.extensions_mut().insert(ClientAddress(ip));
    let untrusted_proxy = address::untrusted_proxy(peer(&request), request.headers(), &state.config.trusted_proxies);
    if let Some(proxy) = untrusted_proxy {
        state.proxy_warning.log_once(proxy, &state.config.trusted_proxies);
    }
    let Some(session) = request.extensions().get::<Session>().cloned() else { return next.run(request).await };
    let client = client_info(&state, &request);
    let theme = cookies::find(request.headers(), theme::COOKIE).and_then(|word| word.parse().ok());
    match caller(&state.service, &client).await {
        Ok(caller) => {
            if let Some(caller) = &caller {
                turns::take(&state.service, request.extensions(), caller.account).await;
            }
            let context = BrowserRequest { caller, client, untrusted_proxy, theme, session, service: state.service, config: state.config };
            request.extensions_mut().insert::<Arc<dyn RequestContext>>(Arc::new(context));
            next.run(request).await
        }
        // A database error must not turn a signed-in caller into an anonymous client.
        Err(fault) => error::respond(request.uri().path(), fault),
    }
}

fn peer(request: &Request) -> IpAddr {
    request.extensions().get::<ConnectInfo<SocketAddr>>().map_or(IpAddr::from([0, 0, 0, 0]), |info| info.0.ip())
}

fn client_address(state: &AppState, request: &Request) -> IpAddr {
    address::client_ip(peer(request), request.headers(), &state.config.trusted_proxies)
}

/// Describes the browser behind a request.
pub fn client_info(state: &AppState, request: &Request) -> ClientInfo {
    let user_agent = request.headers().get(USER_AGENT).map(|value| String::from_utf8_lossy(value.as_bytes())).unwrap_or_default();
    ClientInfo {
        address: client_address(state, request).to_string(),
        user_agent: user_agent.chars().filter(|character| !character.is_control()).take(USER_AGENT_CHARS).collect(),
        session: request.extensions().get::<Session>().and_then(Session::id).map(|id| session_key(id.0)).unwrap_or_default(),
        challenge: cookies::get(request.headers(), &state.config.public_url, cookies::CHALLENGE).into(),
    }
}

async fn caller(service: &Service, client: &ClientInfo) -> Result<Option<Caller>> {
    if client.session.is_empty() {
        return Ok(None);
    }
    Ok(service.touch_session(&client.session, &client.address).await?)
}

#[async_trait]
impl RequestContext for BrowserRequest {
    fn caller(&self) -> Option<Caller> {
        self.caller.clone()
    }

    fn client(&self) -> ClientInfo {
        self.client.clone()
    }

    fn untrusted_proxy(&self) -> Option<UntrustedProxy> {
        let proxy = self.untrusted_proxy?;
        Some(UntrustedProxy { address: proxy.to_string(), setting: proxy_warning::setting_with(proxy, &self.config.trusted_proxies) })
    }

    fn theme(&self) -> Option<Theme> {
        self.theme
    }

    fn set_status(&self, status: u16) {
        if let (Some(response), Ok(status)) = (use_context::<ResponseOptions>(), StatusCode::from_u16(status)) {
            response.set_status(status);
        }
    }

    fn preload(&self, part: &str) {
        let Some(response) = use_context::<ResponseOptions>() else { return };
        // Hashed file names are always valid header values.
        for link in self.config.assets.links(part).iter().filter_map(|link| HeaderValue::from_str(link).ok()) {
            response.append_header(LINK, link);
        }
    }

    async fn sign_in(&self, SignedIn { account, provider }: SignedIn) -> Result<()> {
        let saved = async {
            // Start a fresh session: neither another account's session nor a planted id may survive (session fixation).
            self.session.clear().await;
            self.session.cycle_id().await?;
            self.session.set_expiry(Some(Expiry::AtDateTime(self.service.clock().now() + SESSION_LIFETIME)));
            self.session.insert(session::ACCOUNT, account).await?;
            self.session.insert(session::PROVIDER, provider).await?;
            self.session.insert(session::USER_AGENT, &self.client.user_agent).await?;
            self.session.insert(session::ADDRESS, &self.client.address).await?;
            // Save before responding, so that a failure is reported.
            self.session.save().await
        };
        saved.await.map_err(|error| session_error(&error))
    }

    async fn renew_session(&self) -> Result<()> {
        // The session layer would delete the row and insert another, and open sockets would take that for a sign-out.
        let id = Id::default();
        let end = self.service.renew_session(&self.client.session, &session_key(id.0)).await?;
        self.set_cookie(cookies::SESSION, &id.to_string(), end - self.service.clock().now());
        Ok(())
    }

    async fn sign_out(&self) -> Result<()> {
        self.service.sign_out(&self.client).await?;
        self.set_cookie(cookies::SIGNED_OUT, "1", SESSION_LIFETIME);
        self.session.flush().await.map_err(|error| session_error(&error))
    }
}

impl BrowserRequest {
    /// Sets a cookie from a server function.
    fn set_cookie(&self, name: &str, value: &str, lifetime: time::Duration) {
        if let Some(response) = use_context::<ResponseOptions>() {
            response.append_header(SET_COOKIE, cookies::set(&self.config.public_url, name, value, lifetime));
        }
    }
}

fn session_error(error: &tower_sessions::session::Error) -> AppError {
    tracing::error!(%error, "session could not be stored");
    AppError::Unavailable("The database cannot be reached. You are not signed in; try again in a moment.".into())
}
