//! The proposal that a push goes to.

use api::designs::answers::ProposalRef;
use api::designs::record::DesignDetails;
use api::proposals::answers::ProposalDetails;
use serde_json::json;

use super::Push;
use crate::api::Api;
use crate::cli::checkout::Link;
use crate::io::warn;
use crate::{Error, Result};

/// Takes a closed proposal's changes as the files' own, so that they go into a new one and undo nothing that was accepted since.
pub async fn leave_closed_proposal(api: &Api, link: &mut Link) -> Result<()> {
    let Some(proposal) = link.proposal else { return Ok(()) };
    if api.get::<ProposalDetails>(&format!("/proposals/{}", proposal.id)).await?.state != "closed" {
        return Ok(());
    }
    if api.proposal_text(proposal, None).await? != link.base {
        return Err(Error::new("unpulled", format!("{} has changes that the file lacks. Pull first.", link.name())));
    }
    link.leave_proposal(api.proposal_text(proposal, Some("accepted")).await?);
    Ok(())
}

/// Returns `None` if the change needs a new proposal.
pub async fn open_proposal(api: &Api, link: &Link) -> Result<Option<ProposalRef>> {
    let Some(proposal) = link.proposal else { return Ok(None) };
    match api.get::<ProposalDetails>(&format!("/proposals/{}", proposal.id)).await?.state.as_str() {
        "merged" => Ok(None),
        "closed" => {
            let is_accepted = api.get::<DesignDetails>(&link.place().path()).await?.version > 0;
            let other = if is_accepted { format!(", or start a new proposal with --design D-{}", link.design) } else { String::new() };
            Err(Error::new("not-open", format!("{} is closed. Reopen it on its page{other}.", link.name())))
        }
        _ => Ok(Some(proposal)),
    }
}

pub async fn propose(api: &Api, link: &Link, push: &Push, key: &str) -> Result<ProposalRef> {
    let path = link.place().path();
    let title = match &push.title {
        Some(title) => title.clone(),
        None => api.get::<DesignDetails>(&path).await?.title,
    };
    api.create(&format!("{path}/proposals"), json!({ "title": title, "why": push.why }), Some(key)).await
}

/// Returns whether the open proposal had another title.
pub async fn retitle(api: &Api, link: &Link, title: &str) -> Result<bool> {
    let Some(open) = open_proposal(api, link).await? else {
        warn("There is no open proposal, so --title changes nothing. Rename an accepted design on its page.");
        return Ok(false);
    };
    let path = format!("/proposals/{}", open.id);
    let is_new = api.get::<ProposalDetails>(&path).await?.title != title.trim();
    if is_new {
        api.post::<()>(&format!("{path}/title"), json!({ "title": title })).await?;
    }
    Ok(is_new)
}
