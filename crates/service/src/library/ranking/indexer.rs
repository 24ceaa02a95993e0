//! Writes the search index. It reads a draft from its log and locks no document, so no key press waits for it.

use db::ranking::{Claim, DesignSource, ProposalSource, TextPlace};
use model::erasure::mask;
use model::ids::DesignId;
use model::proposal::FIRST_PROPOSAL;
use rooms::log::{self, LogError};
use sqlx::PgConnection;
use time::OffsetDateTime;

use super::entry;
use crate::blocking::run_cpu;
use crate::{Result, Service};

/// Designs per round: about a second of work, so that neither shutdown nor a new edit waits for a backlog.
const BATCH_SIZE: i64 = 25;

/// Each of a design's proposals is read again whenever one of them changes.
const MAX_PROPOSALS: i64 = 20;

impl Service {
    /// Indexes some of the designs that have changed or never were indexed, and returns how many.
    pub async fn rank_due_designs(&self) -> Result<usize> {
        let mut done = 0;
        for design in db::ranking::list_due(&self.db, BATCH_SIZE).await? {
            done += usize::from(self.try_to_rank(design).await.is_some_and(|claim| claim != Claim::Taken));
        }
        Ok(done)
    }

    /// A design that fails stays due, and holds up no other.
    pub(super) async fn try_to_rank(&self, design: DesignId) -> Option<Claim> {
        self.rank_design(design).await.inspect_err(|error| tracing::warn!(%design, %error, "a design is not indexed yet")).ok()
    }

    async fn rank_design(&self, design: DesignId) -> Result<Claim> {
        let mut change = self.change_without_role().await?;
        if db::ranking::find_design(&mut *change.tx, design).await?.is_none() {
            return Ok(Claim::Nothing);
        }
        let claim = db::ranking::claim(&mut change.tx, design).await?;
        // Read again, because only what is read after the claim is sure to be as new as the claim.
        let source = db::ranking::find_design(&mut *change.tx, design).await?;
        let Some(source) = source.filter(|_| matches!(claim, Claim::Remarks | Claim::Everything)) else { return Ok(claim) };
        if claim == Claim::Everything {
            let title = source.title.clone();
            let texts = read_texts(&mut change.tx, &source, change.at).await?;
            let length = texts.iter().map(|(_, text)| text.len()).sum();
            let entry = run_cpu(length, move || entry::of_design(&title, &texts)).await?;
            db::ranking::upsert_design(&mut change.tx, &source, &entry).await?;
        }
        db::ranking::delete_changed_remarks(&mut change.tx, design).await?;
        let remarks = db::ranking::list_new_remarks(&mut *change.tx, design).await?;
        let length = remarks.iter().map(|remark| remark.body.len()).sum();
        let count = move || remarks.into_iter().map(|remark| (entry::of_remark(&remark.body, &remark.quote), remark)).collect::<Vec<_>>();
        for (terms, remark) in run_cpu(length, count).await? {
            db::ranking::insert_remark(&mut change.tx, &source, &remark, &terms).await?;
        }
        change.commit().await.map(|()| claim)
    }
}

/// Returns a design's texts as Markdown: the accepted text, its proposals with the newest open one first, its decisions, and why it was ended.
async fn read_texts(db: &mut PgConnection, design: &DesignSource, now: OffsetDateTime) -> Result<Vec<(TextPlace, String)>> {
    let accepted = db::versions::find_latest(&mut *db, design.id).await?;
    let mut texts: Vec<_> = accepted.map(|version| (TextPlace::Accepted, version.text)).into_iter().collect();
    for proposal in db::ranking::list_proposals(&mut *db, design.id, MAX_PROPOSALS).await? {
        let place = if proposal.is_closed { TextPlace::ClosedProposal(proposal.number) } else { TextPlace::Proposal(proposal.number) };
        if let Some(text) = read_proposal(db, &proposal).await? {
            texts.push((place, text));
        }
        if proposal.number != FIRST_PROPOSAL {
            texts.push((place, proposal.title));
        }
    }
    for decision in db::ranking::list_decisions(&mut *db, design.id).await? {
        let words = mask(&decision.words, "", &decision.erased_names);
        texts.push((decision.version.map_or(TextPlace::Refusal(decision.proposal), TextPlace::Decision), words));
    }
    let end = db::designs::find_standing(db, design.id, None, now).await?.and_then(|standing| standing.end);
    texts.extend(end.filter(|end| !end.reason.is_empty()).map(|end| (TextPlace::End, end.reason)));
    Ok(texts)
}

/// Returns `None` for a damaged text. Its room reports the damage to whoever opens it.
async fn read_proposal(db: &mut PgConnection, proposal: &ProposalSource) -> Result<Option<String>> {
    match log::load(db, proposal.id).await {
        Ok(mut loaded) => run_cpu(usize::try_from(proposal.bytes).unwrap_or(usize::MAX), move || loaded.document.text().ok()).await,
        Err(LogError::Damaged | LogError::Missing) => Ok(None),
        Err(error) => Err(error.into()),
    }
}
