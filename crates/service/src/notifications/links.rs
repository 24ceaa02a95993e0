//! Absolute links to pages of `app::routes`, under the public URL.

use model::proposal::FIRST_PROPOSAL;
use platform::public_url::PublicUrl;
use uuid::Uuid;

/// Returns a proposal's address, given its design's. The first proposal is simply the design, also after the merge if a comment or a
/// revision is named.
pub(crate) fn proposal_address(design: &str, number: i32) -> String {
    if number == FIRST_PROPOSAL { design.to_owned() } else { format!("{design}/proposals/{number}") }
}

/// The default has no base URL, for commands that create no links.
#[derive(Clone, Debug, Default)]
pub struct Links(Option<PublicUrl>);

impl Links {
    pub fn new(url: PublicUrl) -> Self {
        Self(Some(url))
    }

    pub fn invitation(&self, secret: &str) -> String {
        self.with_secret("invitations", secret)
    }

    pub fn reset(&self, secret: &str) -> String {
        self.with_secret("reset", secret)
    }

    pub fn shared(&self, secret: &str) -> String {
        self.with_secret("shared", secret)
    }

    /// Returns where a provider sends browsers back to. Each has its own, so that one cannot pass for another (RFC 9700, section 4.4.2).
    pub fn sign_in_return(&self, provider: &str) -> String {
        self.page(&format!("/sign-in/back/{provider}"))
    }

    pub fn passkey_origin(&self) -> Option<url::Url> {
        self.0.as_ref()?.passkey_origin()
    }

    /// Returns the host name that passkeys are bound to. It is empty if the public URL has an IP address.
    pub fn passkey_host(&self) -> String {
        self.passkey_origin().and_then(|origin| origin.domain().map(str::to_owned)).unwrap_or_default()
    }

    pub fn unsubscribe(&self, key: Uuid) -> String {
        self.with_secret("mail/stop", &key.to_string())
    }

    /// Returns the page of a design, or of one of its proposals. Programs keep the result, so it names a first proposal too.
    pub fn design(&self, team: &str, design: i32, proposal: Option<i32>) -> String {
        let proposal = proposal.map_or_default(|number| format!("/proposals/{number}"));
        self.page(&format!("/teams/{team}/designs/{design}{proposal}"))
    }

    /// Returns the absolute URL of a path.
    pub fn page(&self, path: &str) -> String {
        let base = self.0.as_ref().map_or_default(ToString::to_string);
        format!("{base}{path}")
    }

    /// Returns the absolute URL of a link in a comment, unless it only works on the comment's page.
    pub(crate) fn resolve(&self, href: &str) -> Option<String> {
        let base = url::Url::parse(&self.page("/")).ok().filter(|_| href.starts_with('/'));
        url::Url::options().base_url(base.as_ref()).parse(href).ok().map(String::from)
    }

    fn with_secret(&self, page: &str, secret: &str) -> String {
        self.page(&format!("/{page}/{secret}"))
    }
}
