//! Brings an imported design into the state that its file has.

use api::archives::ImportState;
use db::checkpoints::{Checkpoint, CheckpointReason};
use db::decisions::{NewDecision, NewVersion};
use db::log::DocumentState;
use db::revisions::NewRevision;
use model::decision::ThreadOutcome;
use model::design::DesignState;
use model::ids::DesignId;
use model::proposal::ClosedAs;
use rooms::log::{self, InitialContent};

use super::Arrival;
use crate::change::Change;
use crate::library::designs::FIRST_SEQ;
use crate::review::revisions::content_hash;
use crate::writing::pictures;
use crate::{Error, Result};

pub fn has_accepted_text(state: ImportState) -> bool {
    matches!(state, ImportState::Accepted | ImportState::Implemented | ImportState::Superseded)
}

pub async fn enter(change: &mut Change, arrival: &Arrival, state: ImportState, successor: Option<DesignId>) -> Result<()> {
    if has_accepted_text(state) {
        accept(change, arrival, "", &[]).await?;
    } else {
        propose(change, arrival).await?;
    }
    let (closed_as, later) = match state {
        ImportState::Proposed | ImportState::Accepted => return Ok(()),
        ImportState::Implemented => (None, Some(DesignState::Implemented)),
        ImportState::Superseded => (None, Some(DesignState::Superseded)),
        ImportState::Withdrawn => (None, Some(DesignState::Withdrawn)),
        ImportState::Rejected => (Some(ClosedAs::Rejected), None),
        ImportState::Deferred => (Some(ClosedAs::Deferred), None),
    };
    if !has_accepted_text(state) {
        db::proposals::close(&mut change.tx, arrival.proposal, change.by.account, &why(arrival), closed_as, arrival.at).await?;
        db::documents::update_state(&mut change.tx, arrival.proposal, DocumentState::Closed).await?;
    }
    if let Some(later) = later {
        db::designs::update_state(&mut change.tx, arrival.design, later, successor, arrival.at).await?;
    }
    Ok(())
}

/// Whoever sends the text counts as an author too, because they could have written any of it.
async fn propose(change: &mut Change, Arrival { design, proposal, file, pictures, state, authors, .. }: &Arrival) -> Result<()> {
    let (by, at) = (change.by.account, change.at);
    log::create(&mut change.tx, *proposal, change.by.team, InitialContent::Written(state, by), at).await?;
    let first = Checkpoint { document: *proposal, seq: FIRST_SEQ, began: at, ended: at, authors: vec![by], text: file.text.clone() };
    db::checkpoints::insert_permanent(&mut *change.tx, &first, CheckpointReason::First).await?;
    change.set_pictures(*design, *proposal, pictures).await?;
    authors.record(change, *proposal).await
}

/// Stores what a merge would, but a decision without votes or a gate.
pub async fn accept(change: &mut Change, arrival: &Arrival, summary: &str, outcomes: &[ThreadOutcome]) -> Result<()> {
    let Arrival { design, proposal, title, file, state, sections, origin, authors, at, .. } = arrival;
    let (design, proposal, at, by, text) = (*design, *proposal, *at, change.by.account, &*file.text);
    let (content_hash, pictures_hash) = (&content_hash(title, text), pictures::hash(&arrival.pictures));
    let pictures = (&arrival.pictures, pictures_hash.as_deref());
    log::create(&mut change.tx, proposal, change.by.team, InitialContent::Fork(state), at).await?;
    if pictures_hash.is_some() {
        db::pictures::set_in_proposal(&mut change.tx, proposal, &arrival.pictures).await?;
        db::pictures::hold(&mut change.tx, design, by, &arrival.pictures).await?;
    }
    let (number, editorial, architecture_errors) = (1, false, None);
    let revision = NewRevision {
        proposal,
        number,
        title,
        text,
        content_hash,
        pictures,
        sections,
        state,
        seq: 0,
        base: 0,
        editorial,
        architecture_errors,
        by,
        at,
    };
    db::revisions::insert(&mut change.tx, revision).await?;
    let version = NewVersion { design, number, title, text, content_hash, pictures, sections, update: state, state, at };
    db::decisions::insert_version(&mut change.tx, version).await?;
    let decision = NewDecision {
        design,
        version: number,
        proposal,
        revision: number,
        why: &why(arrival),
        authors: &authors.members,
        suggesters: &[],
        votes: &[],
        gate: &[],
        practices: &[],
        risks: &[],
        summary,
        outcomes,
        imported: Some(origin),
        by,
        at,
    };
    db::decisions::insert(&mut change.tx, decision).await?;
    let context = db::context::find(&mut *change.tx, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
    db::context::mark_merged(&mut change.tx, &context, number).await?;
    change.audit_decision();
    Ok(())
}

fn why(Arrival { origin, .. }: &Arrival) -> String {
    if origin.moved {
        return format!("Moved from {}.", origin.path);
    }
    let status = if origin.status.is_empty() { String::new() } else { format!(", with the status “{}”", origin.status) };
    format!("Imported from {}{status}.", origin.place())
}
