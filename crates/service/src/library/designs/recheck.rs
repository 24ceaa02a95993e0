//! A design's re-check: setting its date, and saying that the design still holds.

use api::designs::SetReviewBy;
use api::standing::ConfirmDesign;
use async_trait::async_trait;
use db::designs::LockedDesign;
use model::account::Caller;
use model::ids::DesignId;
use model::lifecycle::is_in_effect;
use model::role::Permission;
use serde_json::json;
use time::Date;

use crate::change::Change;
use crate::library::history::Event;
use crate::writing::state::require_newest_version;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<SetReviewBy> for Service {
    async fn handle(&self, caller: &Caller, SetReviewBy { team, number, date }: SetReviewBy) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let (mut change, current) = self.change_design(grant, design).await?;
        let by = change.set_recheck(&current, date).await?;
        change.record(design, &Event::ReviewDateSet { by });
        change.commit().await
    }
}

#[async_trait]
impl Handle<ConfirmDesign> for Service {
    async fn handle(&self, caller: &Caller, ConfirmDesign { team, number, version, date }: ConfirmDesign) -> Result<()> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let (mut change, current) = self.change_design(grant, design).await?;
        let today = db::review_requests::find_today(&mut *change.tx, grant.team, change.at).await?;
        if date.is_some_and(|date| date <= today) {
            return Err(Error::invalid("date", "Choose a date after today, or none."));
        }
        require_newest_version(&current, version)?;
        let next = change.set_recheck(&current, date).await?;
        change.record(design, &Event::Confirmed { version, next });
        change.commit().await
    }
}

impl Change {
    /// Sets or removes the date of a design that was just merged. The same date keeps its reminders, and adds nothing to the history.
    pub(crate) async fn set_recheck_at_merge(&mut self, design: DesignId, date: Option<Date>) -> Result<()> {
        let not_found = || Error::not_found("design");
        let before = db::designs::find_lifecycle(&mut *self.tx, design, self.at).await?.ok_or_else(not_found)?.review_by;
        if before != date.map(|date| date.to_string()) {
            let current = db::designs::lock(&mut self.tx, &[design]).await?.pop().ok_or_else(not_found)?;
            let by = self.set_recheck(&current, date).await?;
            self.record(design, &Event::ReviewDateSet { by });
        }
        Ok(())
    }

    /// Returns the date as the history stores it.
    async fn set_recheck(&mut self, current: &LockedDesign, date: Option<Date>) -> Result<Option<String>> {
        let LockedDesign { id: design, number, state, .. } = *current;
        if !is_in_effect(state) {
            let message = format!("This design is {}. Only an accepted or implemented design can have a re-check date.", state.as_str());
            return Err(Error::conflict("not-accepted", message));
        }
        db::designs::update_review_by(&mut self.tx, design, date, self.at).await?;
        self.restart_recheck(design).await?;
        let date = date.map(|date| date.to_string());
        self.audit("review_date_set", json!({ "design": design, "number": number, "title": current.title, "review_by": date }));
        Ok(date)
    }

    /// Takes back the reminders of the design's earlier dates.
    pub(super) async fn restart_recheck(&mut self, design: DesignId) -> Result<()> {
        for account in db::reminders::restart_for_recheck(&mut self.tx, design, self.at).await? {
            self.broadcast(bus::Hint::Inbox { account });
        }
        Ok(())
    }
}
