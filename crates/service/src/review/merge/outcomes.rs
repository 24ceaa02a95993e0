//! Gives each open point of a merge its fate: it stays as a risk, becomes a follow-up, or is settled.

use api::input::parse_date;
use db::context::ProposalContext;
use db::decisions::NewFollowUp;
use db::inbox::Notification;
use db::threads::ThreadRow;
use model::decision::{Fate, MAX_ADDED_RISKS, MAX_WORDS, ThreadOutcome};
use model::ids::{AccountId, ThreadId};
use model::inbox::{InboxDetail, InboxReason};
use model::input::text_fields;
use model::thread::{Conclusion, Ending, Kind};
use platform::clock::fresh_id;
use time::Date;

use super::conclusions::{Conclusions, is_listed};
use crate::change::Change;
use crate::discussion::threads::resolve::reject_open_suggestion;
use crate::review::decisions::words::FirstWords;
use crate::{Error, Result};

/// Returns the risks that no thread raised, as the decision stores them.
pub(super) fn added_risks(risks: &[String]) -> Result<Vec<ThreadOutcome>> {
    if risks.len() > MAX_ADDED_RISKS {
        return Err(Error::invalid("risks", format!("Add at most {MAX_ADDED_RISKS} risks.")));
    }
    let added = |words: &String| match text_fields::limited("risks", words, MAX_WORDS)? {
        "" => Err(Error::invalid("risks", "Say what each risk is.")),
        words => Ok(ThreadOutcome::risk(ThreadId(fresh_id()), words.to_owned())),
    };
    risks.iter().map(added).collect()
}

/// Resolves the points that have ended, and returns the outcomes of the others, oldest first. Those are open afterwards, so that they
/// move to the accepted text. An outcome that is given for any other thread is ignored.
pub(super) async fn decide(change: &mut Change, context: &ProposalContext, given: &[ThreadOutcome]) -> Result<Vec<ThreadOutcome>> {
    let conclusions = Conclusions::load(&mut change.tx, context.proposal).await?;
    let mut outcomes = Vec::new();
    for (row, conclusion) in &conclusions.points {
        let default = conclusions.default_outcome(row.id, conclusion);
        // Somebody may have resolved a point a moment ago. Words for it still count, because a decision cannot be completed later.
        let counts = |given: &&ThreadOutcome| row.resolved.is_none() || is_listed(row, conclusion) || !given.words.trim().is_empty();
        let outcome = match given.iter().find(|given| given.thread == row.id).filter(counts) {
            Some(given) => validate(change, context, given, &default).await?,
            None => default,
        };
        if outcome.fate == Fate::Dropped {
            settle(change, row, conclusion).await?;
        } else {
            keep_open(change, row).await?;
            outcomes.push(outcome);
        }
    }
    Ok(outcomes)
}

/// An open suggestion counts as rejected only if somebody declined it.
async fn settle(change: &mut Change, row: &ThreadRow, conclusion: &Conclusion) -> sqlx::Result<()> {
    if row.resolved.is_some() {
        return Ok(());
    }
    if matches!(conclusion.ending, Ending::Declined | Ending::Disagreed | Ending::Overruled) {
        reject_open_suggestion(change, row.id).await?;
    }
    if row.due.is_some() {
        db::decisions::cancel_follow_ups(&mut change.tx, &[row.id]).await?;
    }
    db::threads::resolve(&mut change.tx, row.id, change.by.account, change.at).await
}

async fn keep_open(change: &mut Change, row: &ThreadRow) -> sqlx::Result<()> {
    if row.resolved.is_none() {
        return Ok(());
    }
    db::threads::reopen(&mut change.tx, row.id).await?;
    // It did not block the merge, and the record must not say so.
    if row.kind == Kind::Blocking {
        db::threads::update_kind(&mut change.tx, row.id, Kind::Question).await?;
    }
    Ok(())
}

/// Returns the outcome with only what its fate needs.
async fn validate(change: &mut Change, context: &ProposalContext, given: &ThreadOutcome, default: &ThreadOutcome) -> Result<ThreadOutcome> {
    let words = if given.fate == Fate::Dropped { "" } else { text_fields::limited("outcomes", &given.words, MAX_WORDS)? };
    let outcome = ThreadOutcome { thread: given.thread, fate: given.fate, words: words.to_owned(), person: None, due: None };
    if given.fate != Fate::FollowUp {
        return Ok(outcome);
    }
    let (person, date) = person_and_date(given)?;
    let due = Some(date.to_string());
    // A date that was agreed earlier may have passed since.
    let new_date = (due != default.due).then_some(date);
    check_follow_up(change, context, "outcomes", person, new_date).await?;
    Ok(ThreadOutcome { person: Some(person), due, ..outcome })
}

/// Refuses a person who cannot take a follow-up, and a date in the past. The refusal names the input's `field`.
pub(super) async fn check_follow_up(
    change: &mut Change,
    context: &ProposalContext,
    field: &'static str,
    person: AccountId,
    date: Option<Date>,
) -> Result<()> {
    if db::context::filter_eligible_reviewers(&mut *change.tx, context.proposal, &[person]).await?.is_empty() {
        return Err(Error::invalid(field, "Give each follow-up to a team member who can comment on this design."));
    }
    if let Some(date) = date
        && db::review_requests::resolve_due_day(&mut *change.tx, context.team, date, change.at).await?.past
    {
        return Err(Error::invalid(field, "A follow-up’s date is in the past. Choose today or later."));
    }
    Ok(())
}

fn person_and_date(follow_up: &ThreadOutcome) -> Result<(AccountId, Date)> {
    let date = parse_date("outcomes", follow_up.due.as_deref().unwrap_or_default())
        .map_err(|_| Error::invalid("outcomes", "Give a follow-up’s date in the form 2027-01-31."))?;
    follow_up.person.zip(date).ok_or_else(|| Error::invalid("outcomes", "Choose a person and a date for each follow-up."))
}

/// Carries out the outcomes. Call it after the merge has cleared the proposal's notifications.
pub(super) async fn apply(change: &mut Change, context: &ProposalContext, outcomes: &[ThreadOutcome]) -> Result<()> {
    let (follow_ups, others): (Vec<&ThreadOutcome>, Vec<&ThreadOutcome>) = outcomes.iter().partition(|one| one.fate == Fate::FollowUp);
    let threads = |outcomes: &[&ThreadOutcome]| outcomes.iter().map(|outcome| outcome.thread).collect::<Vec<ThreadId>>();
    db::decisions::cancel_follow_ups(&mut change.tx, &threads(&others)).await?;
    let first_words = FirstWords::load_in(&mut change.tx, &threads(&follow_ups), change.at).await?;
    for follow_up in follow_ups {
        let (thread, (person, due)) = (follow_up.thread, person_and_date(follow_up)?);
        let words = first_words.unless(&follow_up.words, thread);
        db::decisions::save_follow_up(&mut change.tx, thread, NewFollowUp { person, due, words: &words }, change.at).await?;
        if person != change.by.account {
            let detail = InboxDetail { quote: Some(words), due: follow_up.due.clone(), ..InboxDetail::default() };
            let notification =
                Notification { thread: Some(thread), ..change.notification(context.proposal, InboxReason::FollowUp, &detail) };
            change.notify(&[person], notification).await?;
        }
    }
    Ok(())
}
