//! Brings an imported design into the state that its file has.

use api::archives::ImportState;
use db::checkpoints::{Checkpoint, CheckpointReason};
use db::decisions::{NewDecision, NewVersion};
use db::log::DocumentState;
use db::revisions::NewRevision;
use model::decision::{Disagreement, ThreadOutcome};
use model::design::DesignState;
use model::ids::DesignId;
use model::proposal::ClosedAs;
use render::content_hash;
use rooms::log::{self, InitialContent};

use super::Arrival;
use crate::change::Change;
use crate::library::designs::FIRST_SEQ;
use crate::writing::pictures;
use crate::{Error, Result};

/// Returns the design's state, and what its first proposal was closed as.
pub fn outcome(state: ImportState) -> (DesignState, Option<ClosedAs>) {
    match state {
        ImportState::Proposed => (DesignState::Proposed, None),
        ImportState::Accepted => (DesignState::Accepted, None),
        ImportState::Implemented => (DesignState::Implemented, None),
        ImportState::Superseded => (DesignState::Superseded, None),
        ImportState::Withdrawn => (DesignState::Withdrawn, None),
        ImportState::Rejected => (DesignState::Proposed, Some(ClosedAs::Rejected)),
        ImportState::Deferred => (DesignState::Proposed, Some(ClosedAs::Deferred)),
    }
}

pub fn is_closed(state: ImportState) -> bool {
    state != ImportState::Proposed && !state.has_accepted_text()
}

pub async fn enter(change: &mut Change, arrival: &Arrival, state: ImportState, successor: Option<DesignId>) -> Result<()> {
    if state.has_accepted_text() {
        accept(change, arrival, Carried::default()).await?;
    } else {
        propose(change, arrival).await?;
    }
    let (later, closed_as) = outcome(state);
    if is_closed(state) {
        close(change, arrival, closed_as).await?;
    }
    if !matches!(later, DesignState::Proposed | DesignState::Accepted) {
        db::designs::update_state(&mut change.tx, arrival.design, later, successor, arrival.at).await?;
    }
    Ok(())
}

pub async fn close(change: &mut Change, arrival: &Arrival, closed_as: Option<ClosedAs>) -> Result<()> {
    let by_import = true;
    db::proposals::close(&mut change.tx, arrival.proposal, change.by.account, &why(arrival), closed_as, by_import, arrival.at).await?;
    Ok(db::documents::update_state(&mut change.tx, arrival.proposal, DocumentState::Closed).await?)
}

/// Whoever sends the text counts as an author too, because they could have written any of it.
async fn propose(change: &mut Change, arrival: &Arrival) -> Result<()> {
    let Arrival { design, proposal, pictures, state, authors, .. } = arrival;
    log::create(&mut change.tx, *proposal, change.by.team, InitialContent::Written(state, change.by.account), change.at).await?;
    keep_first_text(change, arrival).await?;
    change.set_pictures(*design, *proposal, pictures).await?;
    authors.record(change, *proposal).await
}

pub async fn keep_first_text(change: &mut Change, Arrival { proposal, file, .. }: &Arrival) -> Result<()> {
    let (by, at) = (change.by.account, change.at);
    let first = Checkpoint { document: *proposal, seq: FIRST_SEQ, began: at, ended: at, authors: vec![by], text: file.text.clone() };
    Ok(db::checkpoints::insert_permanent(&mut *change.tx, &first, CheckpointReason::First).await?)
}

/// What a moved design brings of its decisions. An imported one has none of it.
#[derive(Clone, Copy, Default)]
pub struct Carried<'a> {
    pub summary: &'a str,
    pub risks: &'a [ThreadOutcome],
    pub disagreements: &'a [Disagreement],
}

/// Stores what a merge would, but a decision without votes or a gate.
pub async fn accept(change: &mut Change, arrival: &Arrival, carried: Carried<'_>) -> Result<()> {
    let Arrival { design, proposal, pictures, state, at, .. } = arrival;
    log::create(&mut change.tx, *proposal, change.by.team, InitialContent::Fork(state), *at).await?;
    if !pictures.is_empty() {
        db::pictures::set_in_proposal(&mut change.tx, *proposal, pictures).await?;
        db::pictures::hold(&mut change.tx, *design, change.by.account, pictures).await?;
    }
    decide(change, arrival, 0, carried).await?;
    let context = db::context::find(&mut *change.tx, *proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
    Ok(db::context::mark_merged(&mut change.tx, &context, 1, DesignState::Accepted).await?)
}

/// Stores the revision, the version and the decision for the text that the log has at `seq`.
pub async fn decide(change: &mut Change, arrival: &Arrival, seq: i64, carried: Carried<'_>) -> Result<()> {
    let Arrival { design, proposal, title, file, state, sections, origin, authors, at, .. } = arrival;
    let (design, proposal, at, by, text) = (*design, *proposal, *at, change.by.account, &*file.text);
    let (content_hash, pictures_hash) = (&content_hash(title, text), pictures::hash(&arrival.pictures));
    let pictures = (&arrival.pictures, pictures_hash.as_deref());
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
        seq,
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
        awaited: &[],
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
        summary: carried.summary,
        outcomes: carried.risks,
        disagreements: carried.disagreements,
        imported: Some(origin),
        by,
        at,
    };
    db::decisions::insert(&mut change.tx, decision).await?;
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
