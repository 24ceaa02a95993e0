//! The request context: the client's address and the session's account, resolved once per request.

use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex, PoisonError};

use app::backend::RequestContext;
use async_trait::async_trait;
use axum::extract::{ConnectInfo, Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::header::{LINK, USER_AGENT};
use http::{HeaderValue, StatusCode};
use leptos::prelude::use_context;
use leptos_axum::ResponseOptions;
use model::account::Caller;
use model::error::{AppError, Result};
use model::ids::AccountId;
use model::instance::UntrustedProxy;
use model::sample::Topic;
use model::sign_in::PasskeyRequest;
use model::theme;
use model::theme::Theme;
use platform::forwarded;
use service::{ClientInfo, SESSION_LIFETIME, Service, SignInStep, SignedIn, session_key};
use tower_sessions::session::Id;
use tower_sessions::{Expiry, Session};

use super::continue_as::{self, Wish};
use super::operations::{Entry, Erased};
use super::state::{AppState, WebConfig};
use super::{cookies, error, proxy_warning, session, turns};

/// How much of the user agent is stored.
const USER_AGENT_CHARS: usize = 300;

/// The context of a browser's request, stored in its extensions.
pub struct BrowserRequest {
    pub(super) caller: Option<Caller>,
    /// The sample person whom the request names. [`Self::caller_for`] decides whether that counts.
    pub(super) acting: Option<AccountId>,
    pub(super) client: ClientInfo,
    untrusted_proxy: Option<IpAddr>,
    theme: Option<Theme>,
    session: Session,
    pub(super) service: Service,
    config: Arc<WebConfig>,
    /// For the response to an operation.
    cookies: Mutex<Vec<HeaderValue>>,
    /// The frame and the page within it both ask who the caller is.
    pub(super) me: tokio::sync::OnceCell<model::account::Me>,
}

/// The client's IP address, for handlers that need no session.
#[derive(Clone, Copy, Debug)]
pub struct ClientAddress(pub IpAddr);

/// Middleware that adds the [`ClientAddress`] and the request context to the request's extensions. Runs inside the session layer.
pub async fn attach(State(state): State<AppState>, mut request: Request, next: Next) -> Response {
    let ip = client_address(&state, &request);
    request.extensions_mut().insert(ClientAddress(ip));
    let untrusted_proxy = forwarded::untrusted_proxy(peer(&request), request.headers(), &state.config.trusted_proxies);
    if let Some(proxy) = untrusted_proxy {
        state.proxy_warning.log_once(proxy, &state.config.trusted_proxies);
    }
    let Some(session) = request.extensions().get::<Session>().cloned() else { return next.run(request).await };
    let client = client_info(&state, &request);
    let theme = cookies::find(request.headers(), theme::COOKIE).and_then(|word| word.parse().ok());
    let wish = Wish::of(&request);
    match identify(&state.service, &client, wish).await {
        Ok((caller, acting)) => {
            if let Some(caller) = &caller {
                turns::take(&state.service, request.extensions(), caller.account).await;
            }
            let (service, config, cookies) = (state.service, state.config, Mutex::default());
            let me = tokio::sync::OnceCell::new();
            let context = BrowserRequest { caller, acting, client, untrusted_proxy, theme, session, service, config, cookies, me };
            request.extensions_mut().insert(Arc::new(context));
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
    forwarded::client_ip(peer(request), request.headers(), &state.config.trusted_proxies)
}

/// Describes the browser behind a request.
pub fn client_info(state: &AppState, request: &Request) -> ClientInfo {
    let user_agent = request.headers().get(USER_AGENT).map_or_default(|value| String::from_utf8_lossy(value.as_bytes()));
    ClientInfo {
        address: client_address(state, request).to_string(),
        user_agent: user_agent.chars().filter(|character| !character.is_control()).take(USER_AGENT_CHARS).collect(),
        session: request.extensions().get::<Session>().and_then(Session::id).map_or_default(|id| session_key(id.0)),
        challenge: cookies::get(request.headers(), &state.config.public_url, cookies::CHALLENGE).into(),
    }
}

/// Returns who is signed in, and the sample person whom they name.
async fn identify(service: &Service, client: &ClientInfo, wish: Wish) -> Result<(Option<Caller>, Option<AccountId>)> {
    if client.session.is_empty() {
        return Ok((None, None));
    }
    let Some(caller) = service.touch_session(&client.session, &client.address).await? else { return Ok((None, None)) };
    let acting = continue_as::named_person(service, &caller, wish).await?;
    Ok((Some(caller), acting))
}

#[async_trait]
impl RequestContext for BrowserRequest {
    async fn call(&self, operation: Erased) -> Result<Erased> {
        Entry::find(&operation).run(self, operation).await
    }

    fn theme(&self) -> Option<Theme> {
        self.theme
    }

    fn acting(&self) -> Option<AccountId> {
        self.acting
    }

    fn set_status(&self, status: u16) {
        let (Some(response), Ok(status)) = (use_context::<ResponseOptions>(), StatusCode::from_u16(status)) else { return };
        // The frame's redirect, to the sign-in page or to a team's new address, wins whichever is rendered first.
        if !response.0.read().is_ok_and(|parts| parts.status.is_some_and(|set| set.is_redirection())) {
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
}

impl BrowserRequest {
    pub(super) fn require_caller(&self) -> Result<&Caller> {
        self.caller.as_ref().ok_or(AppError::SignedOut)
    }

    /// Returns who acts in a request about `topic`: the sample person whom it names, if it is about the sample team, or else the caller.
    pub(super) async fn caller_for(&self, topic: Option<Topic>) -> Result<Caller> {
        let caller = self.require_caller()?;
        let Some((person, topic)) = self.acting.zip(topic) else { return Ok(caller.clone()) };
        Ok(self.service.acting_caller(caller, person, &topic).await?)
    }

    /// Makes this browser load its next pages as a sample person, or as the caller.
    pub(super) fn load_pages_as(&self, person: Option<AccountId>) {
        self.cookies.lock().unwrap_or_else(PoisonError::into_inner).push(continue_as::cookie(&self.config.public_url, person));
    }

    /// Returns the sender of this request if it forwards for others but is not trusted to.
    pub(super) fn untrusted_proxy(&self) -> Option<UntrustedProxy> {
        let proxy = self.untrusted_proxy?;
        Some(UntrustedProxy { address: proxy.to_string(), setting: proxy_warning::setting_with(proxy, &self.config.trusted_proxies) })
    }

    /// Signs this browser in, or returns the passkey request that it must answer first.
    pub(super) async fn take_step(&self, step: SignInStep) -> service::Result<Option<PasskeyRequest>> {
        match step {
            SignInStep::Done(who) => self.sign_in(who).await.map(|()| None),
            SignInStep::Passkey(request) => Ok(Some(request)),
        }
    }

    /// Signs this browser in, with a new session id.
    pub(super) async fn sign_in(&self, SignedIn { account, provider }: SignedIn) -> service::Result<()> {
        self.service.require_admitted(account).await?;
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

    /// Gives this browser's session a new id, so that a copy of the cookie stops working.
    pub(super) async fn renew_session(&self) -> service::Result<()> {
        // The session layer would delete the row and insert another, and open sockets would take that for a sign-out.
        let id = Id::default();
        let end = self.service.renew_session(&self.client.session, &session_key(id.0)).await?;
        self.set_cookie(cookies::SESSION, &id.to_string(), end - self.service.clock().now());
        Ok(())
    }

    pub(super) async fn sign_out(&self) -> service::Result<()> {
        self.service.sign_out(&self.client).await?;
        self.set_cookie(cookies::SIGNED_OUT, "1", SESSION_LIFETIME);
        self.session.flush().await.map_err(|error| session_error(&error))
    }

    fn set_cookie(&self, name: &str, value: &str, lifetime: time::Duration) {
        self.cookies.lock().unwrap_or_else(PoisonError::into_inner).push(cookies::set(&self.config.public_url, name, value, lifetime));
    }

    pub(super) fn take_cookies(&self) -> Vec<HeaderValue> {
        std::mem::take(&mut self.cookies.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

fn session_error(error: &tower_sessions::session::Error) -> service::Error {
    tracing::error!(%error, "session could not be stored");
    AppError::Unavailable("The database cannot be reached. You are not signed in; try again in a moment.".into()).into()
}
