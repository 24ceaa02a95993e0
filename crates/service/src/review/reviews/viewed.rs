//! "Viewed" marks on sections. A mark is private, and applies only to the exact text that was viewed.

use std::collections::HashSet;

use api::reviews::SetSectionViewed;
use async_trait::async_trait;
use data_encoding::HEXLOWER;
use db::locks::TeamLock;
use db::viewed::SectionHash;
use model::account::Caller;
use model::ids::ProposalId;
use model::role::Permission;

use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<SetSectionViewed> for Service {
    async fn handle(&self, caller: &Caller, SetSectionViewed { proposal, wording: section_hash, viewed }: SetSectionViewed) -> Result<()> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let section_hash = parse_hash(&section_hash)
            .ok_or_else(|| Error::invalid("wording", "Give the section's hash from the comparison: 64 hex digits."))?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        if viewed {
            db::viewed::upsert(&mut change.tx, proposal, caller.account, section_hash, change.at).await?;
        } else {
            db::viewed::delete(&mut change.tx, proposal, caller.account, section_hash).await?;
        }
        change.commit().await
    }
}

impl Service {
    /// Returns the hashes of the sections that the caller has viewed, in hex.
    pub(crate) async fn viewed_wordings(&self, caller: &Caller, proposal: ProposalId) -> Result<HashSet<String>> {
        let hashes = db::viewed::list(&self.db, proposal, caller.account).await?;
        Ok(hashes.iter().map(|section_hash| HEXLOWER.encode(section_hash)).collect())
    }
}

fn parse_hash(section_hash: &str) -> Option<SectionHash> {
    HEXLOWER.decode(section_hash.as_bytes()).ok()?.try_into().ok()
}
