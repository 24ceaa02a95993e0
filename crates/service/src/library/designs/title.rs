//! A title that equals the text's first heading follows that heading: while it is typed until the first merge, and then at each merge.
//!
//! Typing is no action of its own, so the history, the audit log and the feed do not hear of the titles on the way.

use api::proposals::FollowHeading;
use async_trait::async_trait;
use bus::Hint;
use db::context::ProposalContext;
use db::designs::TitleRow;
use model::account::Caller;
use model::ids::ProposalId;
use model::input::text_fields;
use model::role::Permission;

use crate::blocking::run_cpu;
use crate::change::Change;
use crate::library::history::Event;
use crate::{Handle, Result, Service};

/// A title stands at the top, so a pause in a long text does not parse all of it.
const SEARCHED_BYTES: usize = 100_000;

#[async_trait]
impl Handle<FollowHeading> for Service {
    async fn handle(&self, caller: &Caller, FollowHeading { proposal }: FollowHeading) -> Result<()> {
        self.authorize_proposal(caller, proposal, Permission::Write).await?;
        self.follow_heading(proposal, &self.rooms.read(proposal).await?.text).await
    }
}

impl Service {
    /// Gives the design the heading of its live `text` as its title, or notes that the two are equal.
    pub(crate) async fn follow_heading(&self, proposal: ProposalId, text: &str) -> Result<()> {
        let Some(row) = db::designs::find_title(&self.db, proposal).await?.filter(|row| row.is_being_written) else { return Ok(()) };
        let Some(heading) = find_heading(text).await?.filter(|heading| is_behind(&row, heading)) else { return Ok(()) };
        let Some((mut change, context)) = self.change_proposal_in_job(proposal).await? else { return Ok(()) };
        if !db::designs::find_title(&mut *change.tx, proposal).await?.is_some_and(|row| row.is_being_written && is_behind(&row, &heading)) {
            return Ok(());
        }
        db::designs::update_title_follows(&mut change.tx, context.design, true).await?;
        if context.title != heading {
            db::designs::update_title(&mut change.tx, context.design, &heading, change.at).await?;
            change.broadcast(Hint::Designs { team: context.team });
            change.refresh_inboxes(&[proposal]).await?;
        }
        change.commit().await
    }

    /// Keeps the title as it is when a program is about to give the text another heading.
    pub(crate) async fn keep_title(&self, proposal: ProposalId, before: &str, after: &str) -> Result<()> {
        let Some(row) = db::designs::find_title(&self.db, proposal).await?.filter(|row| row.follows) else { return Ok(()) };
        if find_heading(before).await? == find_heading(after).await? {
            return Ok(());
        }
        let Some((mut change, _)) = self.change_proposal_in_job(proposal).await? else { return Ok(()) };
        db::designs::update_title_follows(&mut change.tx, row.design, false).await?;
        change.commit().await
    }
}

/// Renames the design if the amendment that is being merged changes the heading that the title follows.
pub(crate) async fn follow_amendment(change: &mut Change, context: &ProposalContext, text: &str) -> Result<()> {
    if context.version == 0 || !db::designs::find_title(&mut *change.tx, context.proposal).await?.is_some_and(|row| row.follows) {
        return Ok(());
    }
    if let Some(heading) = find_heading(text).await?.filter(|heading| *heading != context.title) {
        db::designs::update_title(&mut change.tx, context.design, &heading, change.at).await?;
        change.record(context.design, &Event::Renamed { from: context.title.clone(), to: heading });
    }
    Ok(())
}

/// Returns whether the title has to follow this heading, or has to start following because it equals the heading.
fn is_behind(row: &TitleRow, heading: &str) -> bool {
    if row.follows { row.title != heading } else { row.title == heading }
}

/// Returns the first heading as a valid title, or `None` if it is missing or empty.
async fn find_heading(text: &str) -> Result<Option<String>> {
    let top = text[..text.floor_char_boundary(SEARCHED_BYTES)].to_owned();
    run_cpu(top.len(), move || render::title_heading(&top).as_deref().and_then(text_fields::title_from_heading)).await
}
