//! Renames a design or a proposal. Links use numbers, so they keep working.

use api::designs::RenameDesign;
use api::proposals::RenameProposal;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::DesignId;
use model::input::text_fields;
use model::role::Permission;
use model::token::Scope;

use super::title;
use crate::change::Change;
use crate::jobs::Job;
use crate::library::history::Event;
use crate::writing::state::require_open;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<RenameDesign> for Service {
    async fn handle(&self, caller: &Caller, RenameDesign { team, number, title }: RenameDesign) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let title = text_fields::title(&title)?;
        let (change, current) = self.change_design(grant, design).await?;
        rename(change, design, current.title, title).await
    }
}

#[async_trait]
impl Handle<RenameProposal> for Service {
    async fn handle(&self, caller: &Caller, RenameProposal { proposal, title }: RenameProposal) -> Result<()> {
        let grant = self.authorize_author(caller, proposal, Scope::Draft).await?;
        let title = text_fields::title(&title)?;
        let (mut change, context) = self.change_proposal_state(grant, proposal).await?;
        require_open(context.state)?;
        if context.version == 0 {
            return rename(change, context.design, context.title, title).await;
        }
        let from = db::proposals::update_title(&mut change.tx, proposal, title).await?;
        if from != title {
            change.queue(Job::Index { design: context.design });
            change.record(&context, &Event::Renamed { from, to: title.into() });
        }
        change.commit().await
    }
}

async fn rename(mut change: Change, design: DesignId, from: String, title: &str) -> Result<()> {
    if from == title {
        return Ok(());
    }
    title::rename(&mut change, design, from, title).await?;
    change.commit().await
}
