//! Loads everything that a proposal's gate depends on, so that lists, the page and the merge evaluate the same rows.

use std::collections::BTreeSet;

use db::context::ProposalContext;
use db::revisions::RevisionRow;
use model::decision::Vote;
use model::gate::{Gate, GateFacts};
use model::ids::ProposalId;
use model::proposal::ProposalState;
use sqlx::PgConnection;
use time::OffsetDateTime;

use super::reviews::review_status;
use super::revisions::has_content;
use crate::{Error, Result, Service};

mod load;

pub(crate) use load::load_gate_inputs;

/// A proposal's revisions, reviews and rules.
pub(crate) struct GateInput {
    pub facts: GateFacts,
    /// The reviews behind `facts.given`, in the same order.
    pub reviews: Vec<db::reviews::ReviewRow>,
    /// The senders behind `facts.returned_by`.
    pub senders: Vec<db::returned_edits::Sender>,
}

impl GateInput {
    pub fn gate(&self) -> Gate {
        Gate::evaluate(&self.facts)
    }

    /// Returns every vote on every revision, oldest first, including those that did not count.
    pub fn votes(&self) -> Vec<Vote> {
        let covered = self.facts.coverage();
        let counted: BTreeSet<usize> = covered.iter().flat_map(|covered| covered.by.iter().copied()).collect();
        let reviews = self.reviews.iter().enumerate();
        reviews
            .map(|(index, review)| Vote {
                by: review.submitted.by.clone().via(review.via.clone()),
                revision: review.submitted.revision,
                verdict: review.submitted.verdict,
                summary: review.summary.clone(),
                at: review.at,
                counted: counted.contains(&index),
                standing: review_status(self, index),
                carried_from: review.carried_from,
            })
            .collect()
    }
}

/// A proposal whose gate is wanted.
#[derive(Clone, Copy)]
pub(crate) struct Candidate<'a> {
    context: &'a ProposalContext,
    newest: Option<&'a RevisionRow>,
    /// The text that the checklist's questions are about.
    text: &'a str,
    text_as_revised: bool,
}

impl<'a> Candidate<'a> {
    /// Takes the live text to equal the newest revision.
    pub fn as_revised(context: &'a ProposalContext, newest: &'a RevisionRow) -> Self {
        Self { context, newest: Some(newest), text: &newest.text, text_as_revised: true }
    }
}

async fn load_gate_input(db: &mut PgConnection, candidate: Candidate<'_>, now: OffsetDateTime) -> Result<GateInput> {
    load_gate_inputs(db, &[candidate], now).await?.remove(&candidate.context.proposal).ok_or_else(|| Error::not_found("proposal"))
}

/// Loads the gate's input as if the live text equalled the newest revision, without reading the live text.
pub(crate) async fn gate_input_as_revised(
    db: &mut PgConnection,
    context: &ProposalContext,
    newest: &RevisionRow,
    now: OffsetDateTime,
) -> Result<GateInput> {
    load_gate_input(db, Candidate::as_revised(context, newest), now).await
}

impl Service {
    /// Loads each of these proposals that has a revision, once, with its newest.
    pub(super) async fn load_revised(&self, proposals: &[ProposalId]) -> Result<Vec<(ProposalContext, RevisionRow)>> {
        if proposals.is_empty() {
            return Ok(Vec::new());
        }
        let contexts = db::context::load(&self.db, proposals).await?;
        let mut newest = db::revisions::load_latest(&self.db, proposals).await?;
        Ok(contexts.into_iter().filter_map(|(proposal, context)| Some((context, newest.remove(&proposal)?))).collect())
    }

    /// Loads the gate's input for the current live text.
    pub(crate) async fn current_gate_input(&self, proposal: ProposalId) -> Result<GateInput> {
        let live = self.live_text(proposal).await?;
        let mut db = self.db.acquire().await?;
        let context = db::context::find(&mut *db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let newest = db::revisions::find_latest(&mut *db, proposal).await?;
        let same = match &newest {
            Some(newest) => context.state == ProposalState::Merged || has_content(newest, &context, &live).await?,
            None => false,
        };
        let candidate = Candidate { context: &context, newest: newest.as_ref(), text: &live, text_as_revised: same };
        load_gate_input(&mut db, candidate, self.clock.now()).await
    }

    /// Reads the committed live text. Call it before taking a connection, because the room may need one itself.
    async fn live_text(&self, proposal: ProposalId) -> Result<String> {
        Ok(self.rooms.read(proposal).await?.text)
    }
}
