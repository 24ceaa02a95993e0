//! Merges an accepted version into the design's other open proposals, which get the versions that they lack in order.

use std::sync::Arc;

use bus::Hint;
use db::context::ProposalContext;
use db::locks::TeamLock;
use futures::future::BoxFuture;
use model::error::AppError;
use model::ids::{DesignId, ProposalId};
use model::picture::PictureMap;
use rooms::{EditTransaction, IncomingVersion, PendingEdit, ServerEdit, TextChange};

use super::Job;
use crate::library::history::Event;
use crate::writing::pictures;
use crate::{Error, Result, Service};

impl Service {
    /// Idempotent, because each version is the cause of its own edit and a cause is applied only once. If one proposal fails, the job
    /// fails, but the other proposals are still updated.
    pub(super) async fn apply_accepted_versions(&self, design: DesignId) -> Result<()> {
        let versions = db::versions::list_numbers(&self.db, design).await?;
        let mut outcome = Ok(());
        for (proposal, base) in db::proposals::list_open(&self.db, design).await? {
            let caught_up = self.catch_up(design, &versions, proposal, base).await;
            outcome = outcome.and(caught_up);
        }
        outcome?;
        let mut change = self.change_without_role().await?;
        change.queue(Job::Index { design });
        change.commit().await
    }

    /// Applies every version after a proposal's base, in order.
    async fn catch_up(&self, design: DesignId, versions: &[i32], proposal: ProposalId, base: i32) -> Result<()> {
        let mut previous = base;
        for &version in versions.iter().filter(|version| **version > base) {
            self.apply_version(design, proposal, previous, version).await?;
            previous = version;
        }
        Ok(())
    }

    /// Merges a version into the text. The same transaction raises the proposal's base and tells its authors.
    async fn apply_version(&self, design: DesignId, proposal: ProposalId, previous: i32, number: i32) -> Result<()> {
        let update = db::versions::find_update(&self.db, design, number).await?;
        let accepted = db::versions::find_by_number(&self.db, design, number).await?;
        let (update, accepted) = update.zip(accepted).ok_or_else(|| Error::not_found("version"))?;
        let before = db::versions::find_by_number(&self.db, design, previous).await?;
        let (previous_text, previous_pictures) = before.map_or_default(|version| (version.text, version.pictures.0));
        let theirs = pictures::changed(&previous_pictures, &accepted.pictures);
        let replaced = [self.own_pictures(proposal, &theirs, [&previous_text, &accepted.text]).await?, theirs];
        let change = TextChange::Version(IncomingVersion { number, update, previous_text, text: accepted.text, replaced });
        let edit = ServerEdit { account: None, cause: Some(format!("version {number}")), change };
        self.rooms
            .edit_with(proposal, edit, Some(Arc::new(Arrived { service: self.clone(), proposal, version: number, previous })))
            .await?;
        Ok(())
    }

    /// Returns the pictures that a proposal has replaced. It first forgets those that would show for no reason: the ones that have been
    /// accepted meanwhile, and the ones that its text no longer has, if the version replaces the picture or adds the path.
    async fn own_pictures(&self, proposal: ProposalId, theirs: &PictureMap, [previous, accepted]: [&str; 2]) -> Result<PictureMap> {
        let own = db::pictures::find_in_proposal(&self.db, proposal).await?;
        if own.is_empty() {
            return Ok(own);
        }
        let shown = pictures::shown_in(&self.rooms.read(proposal).await?.text, &own).await?;
        let added = pictures::changed(&pictures::shown_in(previous, &own).await?, &pictures::shown_in(accepted, &own).await?);
        let arrives = |path: &String| theirs.contains_key(path) || added.contains_key(path);
        let unused: Vec<String> = own.into_keys().filter(|path| arrives(path) && !shown.contains_key(path)).collect();
        let mut change = self.change_without_role().await?;
        db::pictures::unset_in_proposal(&mut change.tx, proposal, &unused).await?;
        db::pictures::set_in_proposal(&mut change.tx, proposal, &PictureMap::new()).await?;
        let own = db::pictures::find_in_proposal(&mut *change.tx, proposal).await?;
        change.commit().await?;
        Ok(own)
    }
}

/// The change that a room runs for a version's arrival.
struct Arrived {
    service: Service,
    proposal: ProposalId,
    version: i32,
    previous: i32,
}

impl EditTransaction for Arrived {
    fn commit<'a>(&'a self, edit: &'a PendingEdit) -> BoxFuture<'a, Result<i64, AppError>> {
        Box::pin(async { Ok(self.run(edit).await?) })
    }
}

impl Arrived {
    async fn run(&self, edit: &PendingEdit) -> Result<i64> {
        let mut change = self.service.change_text_in_job(self.proposal).await?;
        let context = db::context::find(&mut *change.tx, self.proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        db::locks::team(&mut *change.tx, context.team, TeamLock::Shared).await?;
        let seq = edit.append(&mut change.tx, change.at).await??;
        change.record(context.team, (&context).into(), &Event::Arrived { version: self.version, previous: Some(self.previous) });
        change.broadcast(Hint::Proposal { team: context.team, id: self.proposal });
        change.announce_arrival(&ProposalContext { base: self.version, ..context }).await?;
        change.commit().await.map(|()| seq)
    }
}
