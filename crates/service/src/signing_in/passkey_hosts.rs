//! A passkey works only at the host name where it was added. This explains that to those whom a new public URL locks out.

use std::collections::BTreeSet;

use db::passkeys::{LockedOut, PasskeyRow};
use sqlx::PgExecutor;

use crate::{Links, Result, Service};

/// Keeps the operator's warning to a few lines.
const MAX_NAMED: usize = 10;

impl Service {
    /// Runs when the server starts, and warns if its host name locks anybody out.
    pub async fn review_passkeys(&self) {
        let review = async {
            self.fill_passkey_hosts().await?;
            explain_lockouts(&self.db, &self.config.links).await
        };
        match review.await {
            Ok(None) => {}
            Ok(Some(lockouts)) => tracing::warn!("{lockouts}"),
            Err(error) => tracing::warn!(%error, "the host names of passkeys are not checked yet"),
        }
    }

    /// Earlier releases stored no host name, so their passkeys get the one with which the server first starts.
    async fn fill_passkey_hosts(&self) -> Result<()> {
        let host = self.config.links.passkey_host();
        if host.is_empty() {
            return Ok(());
        }
        let mut change = self.change_without_role().await?;
        db::passkeys::fill_hosts(&mut change.tx, &host).await?;
        change.commit().await
    }
}

/// Tells the operator who cannot sign in at this public URL, why, and what to do. Returns `None` if everybody can.
pub async fn explain_lockouts(db: impl PgExecutor<'_>, links: &Links) -> Result<Option<String>> {
    let people = db::passkeys::list_locked_out(db, &links.passkey_host()).await?;
    if people.is_empty() {
        return Ok(None);
    }
    let hosts = Vec::from_iter(people.iter().map(|person| person.host.as_str()).collect::<BTreeSet<_>>()).join(" or ");
    let mut names: Vec<String> = people.iter().take(MAX_NAMED).map(|LockedOut { email, .. }| email.clone()).collect();
    if people.len() > MAX_NAMED {
        names.push(format!("and {} more", people.len() - MAX_NAMED));
    }
    Ok(Some(format!(
        "The host name of QUORUM_PUBLIC_URL has changed. These people cannot sign in, because their passkeys work only at {hosts}: {}. \
         Change the host name back, or give each of them the link of “quorum account reset --email ADDRESS”, which removes their passkeys.",
        names.join(", ")
    )))
}

/// Tells a person the same, if none of their passkeys is for `host`.
pub(super) fn explain_other_host(passkeys: &[PasskeyRow], host: &str) -> Option<String> {
    let hosts: Vec<&str> = passkeys.iter().map(|passkey| passkey.host.as_deref().unwrap_or(host)).collect();
    let newest = hosts.last().filter(|_| !hosts.contains(&host))?;
    Some(format!(
        "Your passkey works only at {newest}, and this Quorum has moved to another address. Ask its operator for a password reset link, \
         which lets you add a new passkey, or to move it back."
    ))
}
