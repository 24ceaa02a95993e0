//! Loads everything that a proposal's gate depends on, so that the page and the merge evaluate the same rows.

use db::context::ProposalContext;
use db::revisions::RevisionRow;
use model::approval::{IneligibleReason, SubmittedVerdict, VerdictOutcome};
use model::gate::{CommentTimeFacts, Gate, GateFacts};
use model::ids::{AccountId, ProposalId};
use model::policy::ApprovalScope;
use model::practice::QuestionStatus;
use model::proposal::ProposalState;
use model::review::Verdict;
use sqlx::PgConnection;
use time::{OffsetDateTime, UtcOffset};

use super::practices::question_statuses;
use super::revisions::has_content;
use super::snapshots;
use crate::{Error, Result, Service};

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
}

/// Loads the gate's input. The caller says whether the text equals the newest revision, and gives the status of the questions.
pub(crate) async fn load_gate_input(
    db: &mut PgConnection,
    context: &ProposalContext,
    newest: Option<&RevisionRow>,
    text_as_revised: bool,
    practices: Option<Vec<QuestionStatus>>,
    now: OffsetDateTime,
) -> Result<GateInput> {
    let proposal = context.proposal;
    let mut reviews = db::reviews::list(&mut *db, proposal).await?;
    let (authors, overrides) = match newest {
        Some(newest) => {
            let authors = db::authors::list_up_to(&mut *db, proposal, newest.seq).await?;
            (authors, db::overrides::list_by_revision(&mut *db, proposal, newest.number).await?)
        }
        None => Default::default(),
    };
    let policy = db::policies::find_by_design(&mut *db, context.design).await?.policy;
    if policy.needs_browser() && context.state != ProposalState::Merged {
        reviews.iter_mut().for_each(discount_token_approval);
    }
    let editorial = db::revisions::list_editorial(&mut *db, proposal).await?;
    let owners = db::owners::list_by_design(&mut *db, context.design).await?;
    let by_section = policy.cover == ApprovalScope::BySection;
    let (revisions, accepted) = snapshots::load(&mut *db, context, by_section, by_section || !owners.is_empty()).await?;
    let senders = db::returned_edits::list_senders(&mut *db, proposal).await?;
    let mut facts = GateFacts {
        policy,
        accepted,
        editorial,
        owners,
        state: context.state,
        merged_version: context.merged_version,
        revisions,
        verdicts: reviews.iter().map(|review| review.submitted.clone()).collect::<Vec<SubmittedVerdict>>(),
        after_operator_reset: (0..reviews.len()).filter(|index| reviews[*index].after_operator_reset).collect(),
        after_operator_link: (0..reviews.len()).filter(|index| reviews[*index].after_operator_link).collect(),
        authors: authors.iter().filter_map(|author| author.id).collect::<Vec<AccountId>>(),
        returned_by: senders.iter().filter(|sender| sender.outsiders.is_none()).map(|sender| sender.person.clone()).collect(),
        outsiders: senders.iter().find_map(|sender| sender.outsiders.clone()),
        conflicts: db::conflicts::find_facts(&mut *db, proposal).await?,
        comment_time: None,
        awaited_reviewers: db::reviews::list_awaited(&mut *db, proposal).await?,
        blocking: db::threads::count_blocking_by_creator(&mut *db, proposal).await?,
        practices,
        architecture_errors: newest.and_then(|newest| newest.architecture_errors.clone()),
        overrides,
        text_as_revised,
        base: context.base,
        version: context.version,
    };
    if let Some(newest) = newest.filter(|_| policy.comment_time().is_some()) {
        add_comment_time(db, context, &mut facts, (newest, &reviews), now).await?;
    }
    Ok(GateInput { facts, reviews, senders })
}

/// An approval by token that came before the rule against them counts no more than one after it.
fn discount_token_approval(review: &mut db::reviews::ReviewRow) {
    let SubmittedVerdict { verdict, outcome, .. } = &mut review.submitted;
    if review.is_by_token && (*verdict, *outcome) == (Verdict::Approve, VerdictOutcome::Active) {
        *outcome = VerdictOutcome::Ineligible(IneligibleReason::Token);
    }
}

/// Adds the times that the time for comments depends on.
async fn add_comment_time(
    db: &mut PgConnection,
    context: &ProposalContext,
    facts: &mut GateFacts,
    (newest, reviews): (&RevisionRow, &[db::reviews::ReviewRow]),
    now: OffsetDateTime,
) -> sqlx::Result<()> {
    let sent = db::revisions::find_sender(&mut *db, context.proposal, newest.number).await?.map_or(now, |(_, at)| at);
    let submitted = reviews.iter().map(|review| review.at).collect();
    facts.comment_time = Some(CommentTimeFacts { now, sent, submitted, time_zone: "UTC".into(), offset: UtcOffset::UTC });
    // Summer time can begin or end in between, so the offset is known only once the end is.
    if let Some((end, times)) = facts.comment_time_end().zip(facts.comment_time.as_mut()) {
        (times.time_zone, times.offset) = db::time_zones::find_offset(db, context.team, end).await?;
    }
    Ok(())
}

/// Loads the gate's input as if the live text equalled the newest revision, without reading the live text.
pub(crate) async fn gate_input_as_revised(
    db: &mut PgConnection,
    context: &ProposalContext,
    newest: &RevisionRow,
    now: OffsetDateTime,
) -> Result<GateInput> {
    let practices = question_statuses(db, context, &newest.text).await?;
    load_gate_input(db, context, Some(newest), true, practices, now).await
}

impl Service {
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
        let practices = question_statuses(&mut db, &context, &live).await?;
        load_gate_input(&mut db, &context, newest.as_ref(), same, practices, self.clock.now()).await
    }

    /// Reads the committed live text. Call it before taking a connection, because the room may need one itself.
    async fn live_text(&self, proposal: ProposalId) -> Result<String> {
        Ok(self.rooms.read(proposal).await?.text)
    }
}
