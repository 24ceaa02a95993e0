//! A title that equals the text's first heading follows that heading: while it is typed until the first merge, and then at each merge.
//!
//! Typing is no action of its own, so the history, the audit log and the feed do not hear of the titles on the way.

use api::proposals::FollowHeading;
use async_trait::async_trait;
use bus::Hint;
use db::context::ProposalContext;
use db::designs::TitleRow;
use model::account::Caller;
use model::ids::{DesignId, ProposalId};
use model::input::text_fields;
use model::role::Permission;

use crate::blocking::run_cpu;
use crate::change::Change;
use crate::change::edit::EditRows;
use crate::jobs::Job;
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
        let Some((mut change, mut context)) = self.change_proposal_in_job(proposal).await? else { return Ok(()) };
        if follow(&mut change, &mut context, Some(&heading)).await? { change.commit().await } else { Ok(()) }
    }
}

/// Does the same in a change that has locked the design, and updates the context. Returns whether the title was behind the heading.
pub(crate) async fn follow<By>(change: &mut Change<By>, context: &mut ProposalContext, heading: Option<&str>) -> Result<bool> {
    let row = db::designs::find_title(&mut *change.tx, context.proposal).await?.filter(|row| row.is_being_written);
    let Some(heading) = heading.filter(|heading| row.is_some_and(|row| is_behind(&row, heading))) else { return Ok(false) };
    db::designs::update_title_follows(&mut change.tx, context.design, true).await?;
    if context.title != heading {
        db::designs::update_title(&mut change.tx, context.design, heading, change.at).await?;
        change.broadcast(Hint::Designs { team: context.team });
        change.refresh_inboxes(&[context.proposal]).await?;
        heading.clone_into(&mut context.title);
    }
    Ok(true)
}

/// Gives the design another title, which then no longer follows the heading.
pub(crate) async fn rename(change: &mut Change, design: DesignId, from: String, title: &str) -> Result<()> {
    db::designs::update_title(&mut change.tx, design, title, change.at).await?;
    db::designs::update_title_follows(&mut change.tx, design, false).await?;
    // The indexer notices if the new title equals the first heading.
    change.queue(Job::Index { design });
    change.record(design, &Event::Renamed { from, to: title.into() });
    Ok(())
}

/// Keeps the title as it is when a program gives the text another heading.
pub(crate) struct KeptTitle;

#[async_trait]
impl EditRows for KeptTitle {
    async fn write(&self, change: &mut Change, context: &ProposalContext) -> Result<()> {
        Ok(db::designs::update_title_follows(&mut change.tx, context.design, false).await?)
    }
}

/// The title that goes with a restored text.
pub(crate) struct RestoredTitle {
    pub heading: Option<String>,
    /// The title of the restored revision, if the design must have that title again.
    pub title: Option<String>,
}

#[async_trait]
impl EditRows for RestoredTitle {
    async fn write(&self, change: &mut Change, context: &ProposalContext) -> Result<()> {
        let mut context = context.clone();
        follow(change, &mut context, self.heading.as_deref()).await?;
        match &self.title {
            Some(title) if *title != context.title => rename(change, context.design, context.title, title).await,
            _ => Ok(()),
        }
    }
}

/// Renames the design if the amendment that is being merged changes the heading that the title follows, or brings the title that the
/// design's first merge left out.
pub(crate) async fn follow_amendment(change: &mut Change, context: &ProposalContext, text: &str) -> Result<()> {
    if context.version == 0 {
        return Ok(());
    }
    let title = if db::designs::find_title(&mut *change.tx, context.proposal).await?.is_some_and(|row| row.follows) {
        find_heading(text).await?
    } else {
        db::proposals::find_left_out_title(&mut *change.tx, context.proposal).await?
    };
    if let Some(title) = title.filter(|title| *title != context.title) {
        db::designs::update_title(&mut change.tx, context.design, &title, change.at).await?;
        change.record(context.design, &Event::Renamed { from: context.title.clone(), to: title });
    }
    Ok(())
}

/// Returns whether the title has to follow this heading, or has to start following because it equals the heading.
fn is_behind(row: &TitleRow, heading: &str) -> bool {
    if row.follows { row.title != heading } else { row.title == heading }
}

/// Returns the first heading as a valid title, or `None` if it is missing or empty.
pub(crate) async fn find_heading(text: &str) -> Result<Option<String>> {
    let top = text[..text.floor_char_boundary(SEARCHED_BYTES)].to_owned();
    run_cpu(top.len(), move || render::title_heading(&top).as_deref().and_then(text_fields::title_from_heading)).await
}
