//! A bot tells people what an e-mail would, of its own team only. What it cannot deliver is left to e-mail.

use db::deliveries::DueDelivery;
use db::inbox::InboxPosition;
use model::ids::AccountId;

use super::message::Paragraph;
use crate::integrations::attempt::Outcome;
use crate::integrations::secrets::Opened;
use crate::notifications::emails::digest::Item;
use crate::notifications::emails::schedule;
use crate::notifications::outgoing_mail::GIVE_UP_AFTER;
use crate::{Links, Result, Service};

/// No one reads more in a message, and Home has the rest.
const MAX_ITEMS: usize = 10;

/// Escaping makes a text at most five times as long, so this fits Mattermost's 16,383 characters.
const MAX_CHARS: usize = 3_000;

impl Service {
    /// Queues a delivery for everyone whose new items have waited as long as they would for an e-mail.
    pub(crate) async fn queue_direct_messages(&self) -> Result<()> {
        Ok(db::direct_messages::queue_due(&self.db, schedule(self.clock.now())).await?)
    }

    pub(crate) async fn send_direct_message(&self, bot: &Opened, due: &DueDelivery) -> Result<Outcome> {
        let Some(account) = due.subject.map(AccountId) else {
            return Ok(Outcome::Refused("A test goes to the person who asks for it. Send a new test.".into()));
        };
        let (now, unsent) = (self.clock.now(), db::direct_messages::list_unsent(&self.db, bot.row.team, account).await?);
        let relevant = unsent.iter().filter(|entry| entry.is_relevant && now - entry.position.at < GIVE_UP_AFTER);
        let relevant: Vec<InboxPosition> = relevant.map(|entry| entry.position).collect();
        let message = compose(&self.digest_items(account, &relevant).await?, &self.config.links);
        let outcome = match db::direct_messages::find_address(&self.db, account).await? {
            Some(email) if !message.is_empty() => self.write_to(bot, &email, &message).await,
            _ => Outcome::Skipped,
        };
        if !matches!(outcome, Outcome::Failed { .. } | Outcome::Gone(_)) {
            for entry in &unsent {
                let arrived = matches!(outcome, Outcome::Delivered(_)) && relevant.iter().any(|told| told.id == entry.position.id);
                db::direct_messages::finish(&self.db, entry.position, arrived).await?;
            }
        }
        Ok(outcome)
    }
}

fn compose(items: &[Item], links: &Links) -> Vec<Paragraph> {
    let paragraphs = items.iter().take(MAX_ITEMS).map(|Item { name, team, text, link, note, next }| {
        let text = next.as_ref().map_or_else(|| text.clone(), |next| format!("{text} · {next}"));
        Paragraph::new(&format!("{name} · {team}"), links.page(link), &text, note.as_deref())
    });
    let mut chars = 0;
    let fits = |paragraph: &Paragraph| {
        chars += paragraph.chars();
        chars <= MAX_CHARS
    };
    let mut message: Vec<Paragraph> = paragraphs.take_while(fits).collect();
    if let more @ 1.. = items.len() - message.len() {
        message.push(Paragraph::new(&format!("And {more} more"), links.page("/"), "See them on Home", None));
    }
    message
}
