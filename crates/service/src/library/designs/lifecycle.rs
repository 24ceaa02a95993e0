//! A design's lifecycle after its merge: implemented, superseded, withdrawn and reinstated.

use api::designs::ChangeDesignState;
use async_trait::async_trait;
use db::designs::LockedDesign;
use model::account::Caller;
use model::design::DesignState;
use model::ids::{DesignId, ProposalId};
use model::inbox::{Decided, InboxDetail, InboxReason, MentionContext};
use model::input::text_fields;
use model::lifecycle::{is_in_effect, is_retired, transitions};
use model::role::Permission;
use serde_json::json;

use crate::change::Change;
use crate::library::history::Event;
use crate::writing::state::require_not_archived;
use crate::{Error, Handle, Result, Service, access};

/// Far more than a design has.
const MAX_PROPOSALS: i64 = 1_000;

#[async_trait]
impl Handle<ChangeDesignState> for Service {
    async fn handle(&self, caller: &Caller, step: ChangeDesignState) -> Result<()> {
        let ChangeDesignState { team, number, state: to, successor: named, reason } = step;
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Write).await?;
        let reason = if to == DesignState::Implemented { text_fields::optional_reason(&reason)? } else { text_fields::reason(&reason)? };
        let successor = match named.filter(|_| to == DesignState::Superseded) {
            Some(number) => db::access::find_design_by_number(&self.db, grant.team, number, Some(caller.account)).await?,
            None => None,
        };
        let (mut change, current, successor) = self.change_designs(grant, design, successor).await?;
        require_not_archived(current.archived)?;
        access::require(change.by.role, required_permission(&current, to)?)?;
        if is_retired(current.state) {
            text_fields::reason(reason)?;
        }
        if to == DesignState::Superseded {
            check_successor(successor.as_ref(), named)?;
        }
        change.set_state(&current, to, successor.as_ref(), reason).await?;
        change.commit().await
    }
}

impl Change {
    /// Takes a step that the caller has checked.
    pub(crate) async fn set_state(
        &mut self,
        current: &LockedDesign,
        to: DesignState,
        successor: Option<&LockedDesign>,
        reason: &str,
    ) -> Result<()> {
        let LockedDesign { id: design, number, .. } = *current;
        db::designs::update_state(&mut self.tx, design, to, successor.map(|successor| successor.id), self.at).await?;
        if is_in_effect(to) {
            db::designs::update_built(&mut self.tx, design, to == DesignState::Implemented, self.at).await?;
        }
        if is_retired(to) {
            self.restart_recheck(design).await?;
        }
        let reinstated = is_retired(current.state);
        self.announce_state(design, to, reason, to == DesignState::Implemented && !reinstated).await?;
        let successor = successor.map(|successor| successor.number);
        self.record(design, &Event::StateChanged { state: to, successor, reason: reason.into(), reinstated });
        let what = json!({
            "design": design, "number": number, "title": current.title, "from": current.state, "to": to, "successor": successor, "reason": reason,
        });
        self.audit("state_changed", what);
        Ok(())
    }

    /// Tells the owner, the authors and the approvers, and refreshes the inboxes that the new state pauses or resumes.
    async fn announce_state(&mut self, design: DesignId, to: DesignState, reason: &str, built: bool) -> Result<()> {
        let proposals: Vec<ProposalId> =
            db::proposals::list(&mut *self.tx, design, None, MAX_PROPOSALS).await?.iter().map(|one| one.id).collect();
        // An inbox entry always belongs to a proposal.
        let Some(&newest) = proposals.first() else { return Ok(()) };
        self.notify_named(newest, MentionContext::State, reason, &[]).await?;
        let decided = Decided::by_state(to);
        if decided.is_some() || built {
            let (within, quote) = (Some(MentionContext::State), Some(render::strip_mentions(reason)));
            let detail = InboxDetail { within, quote, decided, built, ..InboxDetail::default() };
            let news = self.notification(newest, InboxReason::DesignChanged, &detail);
            db::inbox::insert_decision(&mut self.tx, news).await?;
        }
        self.refresh_inboxes(&proposals).await
    }
}

/// Returns the permission that a state change needs, or fails if the change is not allowed.
pub(super) fn required_permission(design: &LockedDesign, to: DesignState) -> Result<Permission> {
    let steps = transitions(design.state, design.version > 0);
    let found = steps.iter().find(|(state, _)| *state == to).map(|(_, step_permission)| *step_permission);
    found.ok_or_else(|| {
        let targets: Vec<&str> = steps.iter().map(|(state, _)| state.as_str()).collect();
        let message = format!("This design is {}, so it can only become {}.", design.state.as_str(), targets.join(" or "));
        Error::conflict("no-such-step", message)
    })
}

/// Only a design that is in force can supersede another, so two designs never supersede each other.
fn check_successor(successor: Option<&LockedDesign>, named: Option<i32>) -> Result<()> {
    let message = match (successor, named) {
        (Some(successor), _) if is_in_effect(successor.state) && !successor.archived => return Ok(()),
        (Some(successor), _) => format!("D-{} cannot replace this design, because it is archived or not accepted.", successor.number),
        (None, Some(number)) => format!("There is no other design D-{number} in this team."),
        (None, None) => "Choose the design that replaces it.".into(),
    };
    Err(Error::invalid("successor", message))
}
