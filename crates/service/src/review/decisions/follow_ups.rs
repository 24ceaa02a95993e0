//! Lists a design's follow-ups, and gives an open one another person or date.

use api::designs::ListFollowUps;
use api::standing::{ChangeFollowUp, ListFollowUpPeople};
use async_trait::async_trait;
use bus::Hint;
use db::decisions::NewFollowUp;
use db::inbox::Notification;
use model::account::{Caller, Person};
use model::decision::FollowUp;
use model::inbox::{InboxDetail, InboxReason};
use model::role::Permission;

use super::words::FirstWords;
use crate::discussion::threads::assign::require_unresolved;
use crate::discussion::threads::resolve::end_follow_up;
use crate::library::history::Event;
use crate::{Error, Handle, Result, Service};

/// The options of one menu; a browser gets slow with many more.
pub(crate) const MAX_PEOPLE: i64 = 2000;

#[async_trait]
impl Handle<ListFollowUps> for Service {
    async fn handle(&self, caller: &Caller, ListFollowUps { team, number }: ListFollowUps) -> Result<Vec<FollowUp>> {
        let (_, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let current = db::designs::find(&self.db, design).await?.ok_or_else(|| Error::not_found("design"))?;
        Ok(self.load_follow_ups(design, Some(current.version)).await?)
    }
}

#[async_trait]
impl Handle<ListFollowUpPeople> for Service {
    async fn handle(&self, caller: &Caller, ListFollowUpPeople { thread }: ListFollowUpPeople) -> Result<Vec<Person>> {
        self.authorize_thread(caller, thread, Permission::Write).await?;
        let proposal = db::threads::find(&self.db, thread).await?.and_then(|row| row.page_proposal());
        Ok(db::decisions::list_assignable(&self.db, proposal.ok_or_else(|| Error::not_found("thread"))?, MAX_PEOPLE).await?)
    }
}

#[async_trait]
impl Handle<ChangeFollowUp> for Service {
    async fn handle(&self, caller: &Caller, ChangeFollowUp { thread, person, due }: ChangeFollowUp) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Write).await?;
        let (mut change, context, row) = self.change_thread(grant, thread).await?;
        require_unresolved(&row)?;
        let before = db::decisions::find_follow_up(&mut *change.tx, thread).await?;
        let before = before.ok_or_else(|| Error::conflict("no-follow-up", "This comment is not a follow-up."))?;
        let earlier_person = row.assignee.as_ref().and_then(|person| person.id);
        let (chosen, due) = (Vec::from_iter(person.or(earlier_person)), due.unwrap_or(before.due));
        let person = db::context::filter_eligible_reviewers(&mut *change.tx, context.proposal, &chosen).await?.pop();
        let person = person.ok_or_else(|| Error::invalid("person", "Choose a team member who can comment on this design."))?;
        if (Some(person), due) == (earlier_person, before.due) {
            return Ok(());
        }
        if due != before.due && db::review_requests::resolve_due_day(&mut *change.tx, context.team, due, change.at).await?.past {
            return Err(Error::invalid("due", "That date is in the past. Choose today or later."));
        }
        let words = FirstWords::load_in(&mut change.tx, &[thread], change.at).await?.unless(&before.words, thread);
        db::decisions::save_follow_up(&mut change.tx, thread, NewFollowUp { person, due, words: &words }, change.at).await?;
        end_follow_up(&mut change, thread).await?;
        if person != caller.account {
            let detail = InboxDetail { quote: Some(words), due: Some(due.to_string()), ..InboxDetail::default() };
            let news = Notification { thread: Some(thread), ..change.notification(context.proposal, InboxReason::FollowUp, &detail) };
            change.notify(&[person], news).await?;
        }
        // Home lists a follow-up even without a notification.
        for account in earlier_person.into_iter().chain([person]) {
            change.broadcast(Hint::Inbox { account });
        }
        let name = db::decisions::list_people(&mut *change.tx, &[person]).await?.pop().map_or_default(|person| person.name);
        change.record(context.design, &Event::FollowUpChanged { account: person, name, due: due.to_string() });
        change.commit().await
    }
}
