//! Composes the e-mail about an account's new entries.

use db::inbox::InboxRow;
use db::mailing::UnsentEntry;
use mail::Email;
use model::ids::AccountId;
use model::invisible::spell_out;
use render::rich_text::Span;
use uuid::Uuid;

use super::{html, text};
use crate::notifications::messages::{Group, Message};
use crate::{Result, Service};

/// Up to this many proposals get an e-mail each, in their own threads. More at once would flood a mailbox, so they share one.
const MAX_SEPARATE: usize = 3;

/// No one reads more in an e-mail; Home has the rest.
const MAX_LISTED: usize = 20;

impl Service {
    /// Writes the next e-mail about these entries, and removes those that are left for another. The `key` goes into the unsubscribe link.
    pub async fn compose_digest(&self, account: AccountId, unsent: &mut Vec<UnsentEntry>, key: Uuid) -> Result<Option<Email>> {
        let mut groups = self.group_entries(unsent).await?;
        let (count, links) = (groups.len(), &self.config.links);
        let Some(&Group { proposal, .. }) = groups.first() else { return Ok(None) };
        // Reminders that come together share one e-mail, as all of them do after an upgrade or a long stop.
        let is_separate = count <= MAX_SEPARATE && groups.iter().filter(|group| group.rows.iter().any(InboxRow::is_automatic)).count() < 2;
        let rest = groups.split_off(if is_separate { 1 } else { count.min(MAX_LISTED) });
        let mut messages = self.write_messages(account, groups, unsent).await?;
        if is_separate {
            unsent.retain(|entry| rest.iter().all(|group| group.proposal != entry.proposal));
        }
        let Some(Message { subject, reason, .. }) = messages.first() else { return Ok(None) };
        let unsubscribe = links.unsubscribe(key);
        let mut footer = vec![Span::link("Settings", &links.page("/settings/notifications")), Span::link("Unsubscribe", &unsubscribe)];
        let email = if is_separate {
            let earlier = db::mailing::find_earlier_mail(&self.db, account, proposal).await?;
            write(subject, &messages, reason, &footer).in_thread(proposal.0, earlier)
        } else {
            let subject = format!("{subject}, and {} more", count - 1);
            messages.iter_mut().skip(MAX_SEPARATE).for_each(|message| message.sections.clear());
            if !rest.is_empty() {
                footer.insert(0, Span::link(&format!("{} more on Home", rest.len()), &links.page("/")));
            }
            write(&subject, &messages, "you take part in these designs", &footer)
        };
        Ok(Some(email.with_unsubscribe(unsubscribe)))
    }
}

/// Puts the same words into plain text and into HTML. `reason` completes "You get this because", and `links` follow it.
pub(crate) fn write(subject: &str, messages: &[Message], reason: &str, links: &[Span]) -> Email {
    let reason = format!("You get this because {reason}.");
    Email::formatted(spell_out(subject), text::write(messages, &reason, links), html::write(messages, &reason, links))
}
