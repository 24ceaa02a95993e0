//! Designs: the page, and the fields that are set on it. Longer use cases have a file of their own.

use api::designs::{DescribeDesign, GetDesign, ListProposals, SetDesignKind, SetDesignPolicy};
use api::texts::InvisibleCharacters;
use async_trait::async_trait;
use model::account::Caller;
use model::design::DesignPage;
use model::page::Page;
use model::proposal::ProposalSummary;
use model::role::Permission;

use super::history::Event;
use crate::blocking::run_cpu;
use crate::input::keyset;
use crate::people::teams::validate_policy;
use crate::review::practices::checklist_name;
use crate::writing::proposals::invisible;
use crate::writing::texts;
use crate::{Error, Handle, Result, Service};

mod accepted;
mod archive;
mod built;
pub(crate) mod clearance;
mod create;
mod delete;
mod labels;
mod lifecycle;
mod list;
mod moving;
mod owner;
mod owners;
mod propose;
mod recheck;
mod references;
mod rename;
mod seed;
pub(crate) mod title;

pub(crate) use archive::set_archived;
pub(crate) use built::describes_what_was_built;
pub(crate) use create::FIRST_SEQ;
pub use create::{DesignImport, DesignRequest};
pub(crate) use propose::{Fork, InitialChanges, OpenedProposal, ProposalDraft};
pub(crate) use seed::seed;

const PROPOSALS_PER_PAGE: i64 = 50;
pub(crate) const MAX_PULL_REQUESTS: i64 = 50;

#[async_trait]
impl Handle<GetDesign> for Service {
    async fn handle(&self, caller: &Caller, GetDesign { team, number }: GetDesign) -> Result<DesignPage> {
        let (grant, id) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let not_found = || Error::not_found("design");
        let row = db::designs::find(&self.db, id).await?.ok_or_else(not_found)?;
        let life = db::designs::find_lifecycle(&self.db, id, self.clock.now()).await?.ok_or_else(not_found)?;
        // A token reads only its own team.
        let (is_named, reader) = (row.is_named || life.moved_from.is_some(), caller.token.is_none().then_some(caller.account));
        Ok(DesignPage {
            id,
            number,
            title: row.title,
            state: row.state,
            life,
            standing: self.find_standing(caller.account, id).await?,
            owner: row.owner,
            asking: if grant.role.may(Permission::Write) { db::access_requests::list(&self.db, id).await? } else { Vec::new() },
            version: row.version,
            archived: row.archived,
            role: grant.role,
            decided: row.decided,
            imported: !texts::file_format(row.imported)?.is_plain(),
            origin: db::sources::find_origin(&self.db, id).await?,
            labels: db::labels::list_by_design(&self.db, id).await?,
            kind: db::designs::find_kind(&self.db, id).await?,
            checklists: db::practices::find_by_team(&self.db, grant.team).await?.summaries(),
            policy: db::policies::find_by_design(&self.db, id).await?,
            owners: db::owners::list_by_design(&self.db, id).await?,
            readers: db::readers::list(&self.db, id).await?,
            look: db::looks::find_open(&self.db, id, caller.account).await?,
            proposals: self.with_statuses(db::proposals::list(&self.db, id, None, PROPOSALS_PER_PAGE).await?).await?,
            pull_requests: if is_named { db::pull_requests::list(&self.db, id, reader, MAX_PULL_REQUESTS).await? } else { Vec::new() },
        })
    }
}

#[async_trait]
impl Handle<DescribeDesign> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        DescribeDesign { team, number }: DescribeDesign,
    ) -> Result<(DesignPage, Vec<InvisibleCharacters>)> {
        let page = self.handle(caller, GetDesign { team, number }).await?;
        let text = db::versions::find_by_number(&self.db, page.id, page.version).await?.map_or_default(|version| version.text);
        let title = page.title.clone();
        Ok((page, run_cpu(text.len(), move || invisible::list(&title, &text)).await?))
    }
}

#[async_trait]
impl Handle<ListProposals> for Service {
    async fn handle(&self, caller: &Caller, ListProposals { team, number, after }: ListProposals) -> Result<Page<ProposalSummary>> {
        let (_, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let before = after.as_deref().map(keyset::parse_number).transpose()?;
        let rows = db::proposals::list(&self.db, design, before, PROPOSALS_PER_PAGE + 1).await?;
        let (items, next) = keyset::page(rows, PROPOSALS_PER_PAGE, |last| last.number.to_string());
        Ok(Page { items: self.with_statuses(items).await?, next })
    }
}

#[async_trait]
impl Handle<SetDesignKind> for Service {
    async fn handle(&self, caller: &Caller, SetDesignKind { team, number, kind }: SetDesignKind) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let (mut change, _) = self.change_design(grant, design).await?;
        let before = db::designs::find_kind(&mut *change.tx, design).await?;
        if before == kind {
            return Ok(());
        }
        if before.is_some() && !change.by.role.may(Permission::Administer) {
            return Err(Error::forbidden("A design’s checklist affects what a merge needs, so only a team admin can change or remove it."));
        }
        let checklists = db::practices::find_by_team(&mut *change.tx, grant.team).await?;
        let own = kind.filter(|kind| kind.own_id().is_some());
        let title = own.map(|kind| checklist_name(&checklists, kind).map(str::to_owned)).transpose()?;
        db::designs::update_kind(&mut change.tx, design, kind, change.at).await?;
        change.record(design, &Event::KindSet { kind, title });
        change.commit().await
    }
}

#[async_trait]
impl Handle<SetDesignPolicy> for Service {
    async fn handle(&self, caller: &Caller, SetDesignPolicy { team, number, policy }: SetDesignPolicy) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Administer).await?;
        let (mut change, _) = self.change_design(grant, design).await?;
        policy.map_or(Ok(()), validate_policy)?;
        let before = db::policies::find_by_design(&mut *change.tx, design).await?;
        if before.own.then_some(before.policy) == policy {
            return Ok(());
        }
        db::policies::update_for_design(&mut change.tx, design, policy, change.at).await?;
        change.check_comment_times(grant.team).await?;
        change.record(design, &Event::PolicySet { own: policy });
        change.commit().await
    }
}
