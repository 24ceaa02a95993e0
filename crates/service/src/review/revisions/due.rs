//! The due date for reviews, and its two reminders.

use db::context::ProposalContext;
use model::inbox::Reminder;
use time::Date;

use crate::change::Change;
use crate::jobs::Job;
use crate::{Error, Result};

/// Sets the due date and returns the one in force. Without a date, the old one stays, but one that has passed only if `is_owed`.
pub(super) async fn set(change: &mut Change, context: &ProposalContext, due: Option<Date>, is_owed: bool) -> Result<Option<Date>> {
    let today = db::review_requests::find_today(&mut *change.tx, context.team, change.at).await?;
    // Reviewers who answered in time must not start the next round overdue.
    let due = due.or(context.due.filter(|old| is_owed || *old >= today));
    if due == context.due {
        return Ok(due);
    }
    db::review_requests::update_due(&mut change.tx, context.proposal, due).await?;
    if let Some(date) = due {
        let day = db::review_requests::resolve_due_day(&mut *change.tx, context.team, date, change.at).await?;
        if day.past {
            return Err(Error::invalid("due", "That date is in the past. Choose today or later."));
        }
        for (reminder, at) in [(Reminder::Soon, day.eve), (Reminder::Passed, day.after)] {
            // If it is due tomorrow, the request itself is the first reminder.
            if at > change.at {
                change.schedule(Job::Remind { proposal: context.proposal, due: date.to_string(), reminder }, at);
            }
        }
    }
    Ok(due)
}
