//! A design's life after its merge: implemented, superseded, withdrawn, brought back; and when it is to be looked at again.

use app::backend::Step;
use app::error::{AppError, Result};
use app::model::account::Caller;
use app::model::design::DesignState;
use app::model::ids::{DesignId, TeamId};
use app::model::inbox::Within;
use app::model::lifecycle::{holds, over, steps};
use app::model::role::Act;
use serde_json::json;
use sqlx::PgConnection;

use super::archive::not_archived;
use crate::bus::Hint;
use crate::db;
use crate::db::designs::Standing;
use crate::service::fault::Shown;
use crate::service::history::{self, Event, Verb};
use crate::service::mentions::{Words, tell_named};
use crate::service::{Service, access, audit, wording};

/// Nothing is proposed to a design that is over, and nothing merged into it.
pub(crate) async fn not_over(tx: &mut PgConnection, design: DesignId) -> Result<()> {
    let state = db::designs::state(tx, design).await.shown()?;
    if over(state) {
        let message = format!("This design is {}, so its text does not change any more. An admin can bring it back.", state.as_str());
        return Err(AppError::conflict("design-over", message));
    }
    Ok(())
}

impl Service {
    /// Takes a design a step on in its life.
    pub(super) async fn take_on(&self, caller: &Caller, slug: &str, number: i32, step: Step) -> Result<()> {
        let team = self.in_team(caller, slug, Act::Write).await?.team;
        // That something is built says it all.
        let (to, at) = (step.to, self.clock.now());
        let reason = if to == DesignState::Implemented { wording::note(&step.reason)? } else { wording::reason(&step.reason)? };
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        let (design, successor) = both(&mut tx, team, number, step.successor.filter(|_| to == DesignState::Superseded)).await?;
        not_archived(design.archived)?;
        access::in_team(&mut *tx, caller, slug, needed(&design, to)?).await?;
        if to == DesignState::Superseded {
            may_replace(successor.as_ref(), step.successor)?;
        }
        db::designs::take_to(&mut *tx, design.id, to, successor.as_ref().map(|successor| successor.id), at).await.shown()?;
        let successor = successor.map(|successor| successor.number);
        let verb = Verb::Became { state: to, successor, reason };
        history::record(&mut *tx, Event { team, design: design.id, proposal: None, by: Some(caller), verb }, at).await.shown()?;
        let mut named = Vec::new();
        // Every entry of an inbox is about a proposal.
        if let Some(newest) = db::proposals::list(&mut *tx, design.id, None, 1).await.shown()?.pop() {
            let words = Words { team, proposal: newest.id, within: Within::State, text: reason };
            named = tell_named(&mut tx, caller, words, &[], at).await.shown()?;
        }
        let what = json!({
            "design": design.id, "number": number, "title": design.title, "from": design.state, "to": to, "successor": successor, "reason": reason,
        });
        audit::append(&mut tx, audit::Event { team, by: Some(caller.account), did: "state_changed", what }, at).await.shown()?;
        tx.commit().await.shown()?;
        self.tell_inboxes(named);
        self.bus.tell(Hint::Designs { team });
        Ok(())
    }

    /// Sets the day by which a design is to be looked at again; an empty one takes it away.
    pub(super) async fn look_again_by(&self, caller: &Caller, slug: &str, number: i32, date: &str) -> Result<()> {
        let team = self.in_team(caller, slug, Act::Write).await?.team;
        let (date, at) = (wording::day("review_by", date)?, self.clock.now());
        let mut tx = crate::db::begin(&self.db).await.shown()?;
        let (design, _) = both(&mut tx, team, number, None).await?;
        not_archived(design.archived)?;
        access::in_team(&mut *tx, caller, slug, Act::Write).await?;
        if !holds(design.state) {
            let message = format!("This design is {}. Only one that is accepted or implemented is looked at again.", design.state.as_str());
            return Err(AppError::conflict("not-accepted", message));
        }
        db::designs::review_by(&mut *tx, design.id, date, at).await.shown()?;
        let date = date.map(|date| date.to_string());
        let verb = Verb::ToReview { by: date.as_deref() };
        history::record(&mut *tx, Event { team, design: design.id, proposal: None, by: Some(caller), verb }, at).await.shown()?;
        let what = json!({ "design": design.id, "number": number, "title": design.title, "review_by": date });
        audit::append(&mut tx, audit::Event { team, by: Some(caller.account), did: "review_date_set", what }, at).await.shown()?;
        tx.commit().await.shown()?;
        self.bus.tell(Hint::Designs { team });
        Ok(())
    }
}

/// A design and, where one is named, its successor, both locked.
async fn both(tx: &mut PgConnection, team: TeamId, number: i32, successor: Option<i32>) -> Result<(Standing, Option<Standing>)> {
    let numbers: Vec<i32> = successor.into_iter().chain([number]).collect();
    let found = db::designs::standing(tx, team, &numbers).await.shown()?;
    let (mut design, mut other): (Vec<_>, Vec<_>) = found.into_iter().partition(|found| found.number == number);
    Ok((design.pop().ok_or_else(|| AppError::not_found("design"))?, other.pop()))
}

/// What one must be allowed to do for this step.
fn needed(design: &Standing, to: DesignState) -> Result<Act> {
    let steps = steps(design.state, design.version > 0);
    let found = steps.iter().find(|(state, _)| *state == to).map(|(_, act)| *act);
    found.ok_or_else(|| {
        let ways: Vec<&str> = steps.iter().map(|(state, _)| state.as_str()).collect();
        let message = format!("This design is {}. From there it can become {}.", design.state.as_str(), ways.join(" or "));
        AppError::conflict("no-such-step", message)
    })
}

/// Only a design that holds replaces another, so two never replace each other.
fn may_replace(successor: Option<&Standing>, named: Option<i32>) -> Result<()> {
    let message = match (successor, named) {
        (Some(successor), _) if holds(successor.state) && !successor.archived => return Ok(()),
        (Some(successor), _) => format!("D-{} is not accepted, or archived, so it cannot replace another design.", successor.number),
        (None, Some(number)) => format!("There is no other design D-{number} in this team."),
        (None, None) => "Please say which design replaces it.".into(),
    };
    Err(AppError::invalid("successor", message))
}
