//! Checks inside the merge's transaction whether a revision can be merged, and explains why not.

use db::context::ProposalContext;
use db::revisions::RevisionRow;
use model::gate::Gate;
use model::proposal::ProposalState;
use sqlx::PgConnection;
use time::OffsetDateTime;

use crate::review::gate_input::{GateInput, gate_input_as_revised};
use crate::writing::conflicts::require_no_conflicts;
use crate::writing::state::require_not_over;
use crate::{Error, Result};

/// Returns the newest revision, or fails unless that is the given revision, in review and based on the newest version without a conflict.
pub(super) async fn require_newest_in_review(tx: &mut PgConnection, context: &ProposalContext, revision: i32) -> Result<RevisionRow> {
    require_not_over(db::designs::find_state(&mut *tx, context.design).await?)?;
    let newest = db::revisions::find_latest(&mut *tx, context.proposal).await?;
    let newest = newest.filter(|_| context.state == ProposalState::InReview).ok_or_else(|| not_in_review(context.state))?;
    require_newest(&newest, revision)?;
    if context.base != context.version {
        return Err(base_moved(context.version));
    }
    require_no_conflicts(tx, context.proposal).await?;
    Ok(newest)
}

/// Returns the gate's input, or fails unless the revision meets the gate.
pub(super) async fn require_gate(
    tx: &mut PgConnection,
    context: &ProposalContext,
    newest: &RevisionRow,
    now: OffsetDateTime,
) -> Result<GateInput> {
    let gate_input = gate_input_as_revised(tx, context, newest, now).await?;
    let gate = gate_input.gate();
    if gate.is_met() { Ok(gate_input) } else { Err(gate_not_met(&gate)) }
}

fn require_newest(newest: &RevisionRow, revision: i32) -> Result<()> {
    let number = newest.number;
    if revision < 1 || revision > number {
        return Err(Error::missing(format!("There is no revision {revision}; the newest is {number}.")));
    }
    if revision < number {
        let message =
            format!("Revision {number} is newer than revision {revision}, and only the newest can be merged. Check what changed in it.");
        return Err(Error::conflict("not-newest-revision", message));
    }
    Ok(())
}

fn not_in_review(state: ProposalState) -> Error {
    let message = match state {
        ProposalState::Merged => "This text is already merged.",
        ProposalState::Closed => "This text was closed. An editor can reopen it.",
        ProposalState::Draft | ProposalState::InReview => "This text has not been sent for review. Send it first.",
    };
    Error::conflict("not-in-review", message)
}

fn base_moved(version: i32) -> Error {
    let message = format!(
        "Amendment v{version} was just merged and is being applied to this text. When it appears, check it and send a new \
         revision."
    );
    Error::conflict("base-moved", message)
}

pub(super) fn text_moved_on(revision: i32) -> Error {
    let message = format!(
        "The text, its title or a picture changed after revision {revision} was sent. Send a new revision, restore revision {revision}, or merge \
         without the later changes."
    );
    Error::conflict("text-moved-on", message)
}

fn gate_not_met(gate: &Gate) -> Error {
    Error::conflict("gate-not-met", format!("This text cannot be merged yet. {}", gate.unmet_reasons()))
}
