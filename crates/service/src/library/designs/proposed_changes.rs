//! Finds the passages of the accepted text that open proposals change.

use api::debates::ListProposedChanges;
use async_trait::async_trait;
use model::account::Caller;
use model::anchor::IndexedText;
use model::debate::ProposedChange;
use model::ids::ProposalId;
use model::revision::ComparisonSide;
use model::role::Permission;

use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::writing::texts::HashedText;
use crate::{Error, Handle, Result, Service};

/// Each costs a comparison of two texts.
const MAX_PROPOSALS: usize = 10;

/// How far back open proposals are looked for.
const NEWEST_PROPOSALS: i64 = 200;

/// Per proposal, so that a rewrite does not fill the margin.
const MAX_PASSAGES: usize = 20;

#[async_trait]
impl Handle<ListProposedChanges> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        ListProposedChanges { team, number, version }: ListProposedChanges,
    ) -> Result<Vec<ProposedChange>> {
        let (_, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        self.charge(caller, Cost::Placement)?;
        let mut open = db::proposals::list(&self.db, design, None, NEWEST_PROPOSALS).await?;
        open.retain(|proposal| proposal.state.is_open());
        if open.is_empty() {
            return Ok(Vec::new());
        }
        let shown = db::versions::find_by_number(&self.db, design, version).await?.ok_or_else(|| Error::not_found("version"))?;
        let (shown, mut changes) = (self.texts.hash(shown.text).await?, Vec::new());
        for proposal in open.into_iter().take(MAX_PROPOSALS) {
            let change = |at| ProposedChange { proposal: proposal.number, title: proposal.title.clone(), by: proposal.by.clone(), at };
            changes.extend(self.changed_passages(proposal.id, version, &shown).await?.into_iter().map(change));
        }
        Ok(changes)
    }
}

impl Service {
    /// Compares a proposal with its own base, because it would seem to undo a version that has not reached it yet.
    async fn changed_passages(&self, proposal: ProposalId, version: i32, shown: &HashedText) -> Result<Vec<u32>> {
        let Some((number, base)) = db::proposals::find_base_version(&self.db, proposal).await? else { return Ok(Vec::new()) };
        let (base, live) = (self.texts.hash(base.text).await?, self.rooms.read(proposal).await?.text);
        let carrier = self.texts.carrier((ComparisonSide::Version(number), &base), (ComparisonSide::Version(version), shown)).await?;
        run_cpu(base.markdown.len() + live.len(), move || {
            let text = IndexedText::new(&base.markdown);
            let hunks = render::changed_lines(&base.markdown, &live).into_iter().take(MAX_PASSAGES);
            hunks.map(|hunk| carrier.carry((text.offset_of(hunk.old.start), text.offset_of(hunk.old.end))).0).collect()
        })
        .await
    }
}
