//! The context of a request: its caller, client and session.

use async_trait::async_trait;

use super::{SignInStep, SignedIn};
use crate::error::{AppError, Result};
use crate::model::account::Caller;
use crate::model::instance::UntrustedProxy;
use crate::model::sign_in::PasskeyRequest;
use crate::model::theme::Theme;

/// The browser or program behind a request, for rate limits and the list of sessions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientInfo {
    /// Its IP address, as reported by trusted proxies if there are any.
    pub address: String,
    /// Truncated to 300 characters.
    pub user_agent: String,
    /// SHA-256 of its session's id; empty for programs.
    pub session: Vec<u8>,
    /// The secret of a company sign-in that this browser must still confirm, or empty.
    pub challenge: String,
}

/// A request as server functions see it. The web layer puts it into Leptos' context.
#[async_trait]
pub trait RequestContext: Send + Sync {
    /// Returns the signed-in caller, if any.
    fn caller(&self) -> Option<Caller>;

    fn client(&self) -> ClientInfo;

    /// Returns the sender of this request if it forwards for others but is not trusted to.
    fn untrusted_proxy(&self) -> Option<UntrustedProxy>;

    /// Returns the theme from the cookie [`crate::model::theme::COOKIE`].
    fn theme(&self) -> Option<Theme>;

    /// Sets the HTTP status of the page that is being rendered.
    fn set_status(&self, status: u16);

    /// Makes the page's head preload a part of the WebAssembly module ([`crate::routes`]), which saves the browser a round trip.
    fn preload(&self, part: &str);

    /// Signs this browser in, with a new session id.
    async fn sign_in(&self, who: SignedIn) -> Result<()>;

    /// Signs this browser in, or returns the passkey request that it must answer first.
    async fn take_step(&self, step: SignInStep) -> Result<Option<PasskeyRequest>> {
        match step {
            SignInStep::Done(who) => self.sign_in(who).await.map(|()| None),
            SignInStep::Passkey(request) => Ok(Some(request)),
        }
    }

    /// Gives this browser's session a new id, so that a copy of the cookie stops working.
    async fn renew_session(&self) -> Result<()>;

    /// Signs this browser out.
    async fn sign_out(&self) -> Result<()>;

    /// Returns the signed-in caller, or [`AppError::SignedOut`].
    fn require_caller(&self) -> Result<Caller> {
        self.caller().ok_or(AppError::SignedOut)
    }
}
