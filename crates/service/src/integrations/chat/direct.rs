//! A bot tells people what an e-mail would, of its own team only. What it cannot deliver is left to e-mail.

use db::deliveries::DueDelivery;
use model::ids::AccountId;
use model::retry;

use super::message::Paragraph;
use super::size;
use crate::integrations::attempt::Outcome;
use crate::integrations::secrets::Opened;
use crate::notifications::emails::schedule;
use crate::notifications::messages::Message;
use crate::{Links, Result, Service};

/// No one reads more in a message, and Home has the rest.
const MAX_ITEMS: usize = 10;

impl Service {
    /// Queues a delivery for everyone whose new items have waited as long as they would for an e-mail.
    pub(crate) async fn queue_direct_messages(&self) -> Result<()> {
        Ok(db::direct_messages::queue_due(&self.db, schedule(self.clock.now())).await?)
    }

    pub(crate) async fn send_direct_message(&self, bot: &Opened, due: &DueDelivery) -> Result<Outcome> {
        let Some(account) = due.subject.map(AccountId) else {
            return Ok(Outcome::Refused("A test goes to the person who asks for it. Send a new test.".into()));
        };
        let (now, mut unsent) = (self.clock.now(), db::direct_messages::list_unsent(&self.db, bot.row.team, account).await?);
        for entry in &mut unsent {
            entry.is_relevant &= now - entry.position.at < retry::MAIL.lifetime;
        }
        let mut groups = self.group_entries(&unsent).await?;
        let unlisted = groups.split_off(groups.len().min(MAX_ITEMS)).len();
        let message = compose(&self.write_messages(account, groups, &unsent).await?, unlisted, &self.config.links);
        let outcome = match db::direct_messages::find_address(&self.db, account).await? {
            Some(email) if !message.is_empty() => self.write_to(bot, &email, &message).await,
            _ => Outcome::Skipped,
        };
        if !matches!(outcome, Outcome::Failed { .. } | Outcome::Gone(_)) {
            for entry in &unsent {
                let arrived = matches!(outcome, Outcome::Delivered(_)) && entry.is_relevant;
                db::direct_messages::finish(&self.db, entry.position, arrived).await?;
            }
        }
        Ok(outcome)
    }
}

fn compose(messages: &[Message], unlisted: usize, links: &Links) -> Vec<Paragraph> {
    let mut paragraphs = size::fit(messages.iter().map(paragraph));
    if let more @ 1.. = unlisted + messages.len() - paragraphs.len() {
        paragraphs.push(Paragraph::new(&format!("And {more} more"), links.page("/"), "See them on Home"));
    }
    paragraphs
}

fn paragraph(Message { context, headline, lead, link, sections, .. }: &Message) -> Paragraph {
    let text = format!("{headline} {}", lead.as_deref().unwrap_or_default());
    Paragraph { body: sections.concat(), ..Paragraph::new(context, link.clone(), &text) }
}
