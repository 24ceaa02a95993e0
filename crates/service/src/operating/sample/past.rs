//! A copy of the service whose clock stands in the past. Other requests keep the service that they have.

use std::sync::Arc;

use api::texts::EditText;
use bus::Bus;
use model::account::Caller;
use model::ids::TeamId;
use platform::clock::Clock;
use rooms::Rooms;
use time::OffsetDateTime;

use crate::{Handle, Result, Service};

/// What a change needs to know if its date is invented. It sends no e-mail, and the logs say when it really happened.
#[derive(Clone)]
pub(crate) struct Backdating {
    /// The sample team, which is the only one that it changes.
    pub team: TeamId,
    pub real_clock: Clock,
}

impl Service {
    pub(super) fn backdated(&self, team: TeamId, to: OffsetDateTime) -> Self {
        Self {
            clock: Clock::from_fn(move || to),
            backdating: Some(Backdating { team, real_clock: self.clock.clone() }),
            // The real limits must not see a clock that runs backwards.
            account_limits: Arc::default(),
            ..self.clone()
        }
    }

    /// Edits a text as another process would, because the shared rooms would date the edit and its checkpoint today.
    pub(super) async fn edit_backdated(&self, caller: &Caller, edit: EditText) -> Result<()> {
        let (proposal, rooms) = (edit.proposal, Rooms::new(self.db.clone(), self.clock.clone(), Bus::default()));
        let apart = Self { rooms, ..self.clone() };
        let edited = apart.handle(caller, edit).await;
        apart.rooms.shutdown().await;
        self.rooms.catch_up(proposal).await;
        edited
    }
}
