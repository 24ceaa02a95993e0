//! Whether code that waits for a design may go on, and what would change the design.

use app::error::{AppError, Result};
use app::model::ids::DesignId;
use app::model::lifecycle::{Clearance, Waiting};

use crate::db;
use crate::service::Service;
use crate::service::fault::Shown;

/// Open proposals are looked for among so many newest ones; each open one costs a look at its live text.
const PROPOSALS: i64 = 20;

impl Service {
    /// A design as whoever waits for it needs to know it. Access was checked before.
    pub(in crate::service) async fn cleared(&self, design: DesignId, number: i32) -> Result<Clearance> {
        let gone = || AppError::not_found("design");
        let found = db::designs::find(&self.db, design).await.shown()?.ok_or_else(gone)?;
        let life = db::designs::life(&self.db, design, self.clock.now()).await.shown()?.ok_or_else(gone)?;
        let mut proposals = Vec::new();
        for line in db::proposals::list(&self.db, design, None, PROPOSALS).await.shown()? {
            if line.state.open() {
                let gate = self.case_now(line.id).await?.gate();
                proposals.push(Waiting { id: line.id, number: line.number, title: line.title, state: line.state, gate });
            }
        }
        let db::designs::Found { title, state, version, archived, .. } = found;
        Ok(Clearance { number, title, state, life, archived, version, proposals })
    }
}
