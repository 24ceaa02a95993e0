//! What Send shows before a revision is made: who is asked anyway, who ought to be, and what is left of the template.

use api::proposals::GetSendAdvice;
use async_trait::async_trait;
use db::context::ProposalContext;
use model::account::{Caller, Person};
use model::ids::AccountId;
use model::request::SendAdvice;
use model::role::Permission;

use super::{insert_or_find, requests};
use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::people::account_limits::Cost;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<GetSendAdvice> for Service {
    async fn handle(&self, caller: &Caller, GetSendAdvice { proposal }: GetSendAdvice) -> Result<SendAdvice> {
        let grant = self.authorize_proposal(caller, proposal, Permission::Write).await?;
        self.charge(caller, Cost::Placement)?;
        let (context, text) = (self.proposal_context(proposal).await?, self.rooms.read(proposal).await?.text);
        let authors = db::authors::list_up_to(&self.db, proposal, i64::MAX).await?;
        let mut objectors = if context.base > 0 { self.find_objections(caller, proposal).await? } else { Vec::new() };
        let accounts: Vec<AccountId> = objectors.iter().filter_map(|(person, _)| person.id).collect();
        let mut able = db::context::filter_eligible_reviewers(&self.db, proposal, &accounts).await?;
        able.retain(|id| *id != caller.account && authors.iter().all(|author| author.id != Some(*id)));
        objectors.retain(|(person, _)| person.id.is_some_and(|id| able.contains(&id)));
        objectors.sort_by_key(|(person, _)| person.id);
        objectors.dedup_by_key(|(person, _)| person.id);
        let owners = self.foresee_owners(grant, &context, &text).await?;
        let (diagrams, text) = run_cpu(text.len(), move || (render::mermaid_sources(&text), text)).await?;
        Ok(SendAdvice { owners, authors, objectors, diagrams, unused: self.without_leftovers(&context, text).await?.1 })
    }
}

impl Service {
    /// Makes the revision and rolls it back, so that the answer cannot differ from what sending does.
    async fn foresee_owners(&self, grant: Grant, context: &ProposalContext, text: &str) -> Result<Vec<Person>> {
        let has_owners = !db::owners::list_by_design(&self.db, context.design).await?.is_empty()
            || !self.summarise_architecture(context.proposal, text).await?.touched.is_empty();
        if !has_owners || text.trim().is_empty() {
            return Ok(Vec::new());
        }
        let draft = self.draft_revision(context.proposal).await?;
        let (mut change, context) = self.change_proposal(grant, context.proposal).await?;
        let newest = db::revisions::find_latest(&mut *change.tx, context.proposal).await?;
        insert_or_find(&mut change, &context, &draft, newest.as_ref(), false).await?;
        requests::request(&mut change, &context, &[], &draft.architecture.touched).await?;
        let mut owners: Vec<Person> = Vec::new();
        for request in db::reviews::list_requests(&mut *change.tx, context.proposal).await? {
            if request.awaited && (request.owns.is_some() || !request.components.is_empty()) && !owners.contains(&request.person) {
                owners.push(request.person);
            }
        }
        Ok(owners)
    }
}
