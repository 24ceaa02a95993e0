//! Asks whom proposals in review wait for now that members, roles, groups, owners or labels have changed, and no others.

use app::error::Result;
use app::model::ids::TeamId;
use app::model::proposal::ProposalState;

use crate::bus::Hint;
use crate::db;
use crate::service::Service;
use crate::service::fault::Shown;
use crate::service::revisions::ask_owners;

impl Service {
    /// One proposal at a time, each under its design's lock: a verdict or a revision is there, or comes after and does the same.
    pub(super) async fn ask_awaited(&self, team: TeamId) -> Result<()> {
        for id in db::requests::in_review(&self.db, team).await.shown()? {
            let at = self.clock.now();
            let mut tx = db::begin(&self.db).await.shown()?;
            let ground = db::ground::lock(&mut tx, id, None).await.shown()?;
            let Some(ground) = ground.filter(|ground| ground.state == ProposalState::InReview) else { continue };
            ask_owners(&mut tx, &ground, at).await.shown()?;
            let changed = db::inbox::follow_awaited(&mut tx, id, None, at).await.shown()?;
            tx.commit().await.shown()?;
            self.bus.tell(Hint::Proposal { team, id });
            self.tell_inboxes(changed);
        }
        Ok(())
    }
}
