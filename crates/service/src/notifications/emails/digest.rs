//! Composes the e-mail that lists new inbox items. Pure.

use std::collections::HashMap;

use db::designs::RESTRICTED_TITLE;
use db::inbox::InboxRow;
use mail::{Email, RecurringParts};
use model::ids::ProposalId;
use model::inbox::{InboxItem, InboxReason};
use model::invisible::spell_out;
use model::next_step::{NextStep, StepFacts};
use model::sentence::truncate_quote;
use render::escape;
use uuid::Uuid;

use crate::Links;
use crate::notifications::inbox::inbox_item;
use crate::notifications::news;

/// No one reads more in an e-mail; Home has the rest.
const MAX_ITEMS: usize = 20;

/// The start of a request's note is enough to decide when to open it.
const MAX_NOTE_CHARS: usize = 1_000;

/// An inbox item as it leaves Quorum.
pub(crate) struct Item {
    /// `D-12` and the title.
    pub name: String,
    pub team: String,
    /// What happened.
    pub text: String,
    /// An in-app link.
    pub link: String,
    /// The note of a request for review.
    pub note: Option<String>,
    /// The next step, in the first item of its proposal.
    pub next: Option<String>,
}

/// One inbox item with its link.
struct Paragraph {
    heading: String,
    text: String,
    link: String,
    note: Option<String>,
    next: Option<String>,
}

/// Returns `None` if there are no items. The `key` goes into the unsubscribe link.
pub(super) fn compose(items: &[Item], links: &Links, key: Uuid) -> Option<Email> {
    let Item { name, text, .. } = items.first()?;
    let more = match items.len() - 1 {
        0 => String::new(),
        more => format!(" (and {more} more)"),
    };
    let subject = format!("{name}: {text}{more}");
    let mut paragraphs: Vec<Paragraph> = items.iter().take(MAX_ITEMS).map(|item| paragraph(item, links)).collect();
    if let Some(more @ 1..) = items.len().checked_sub(MAX_ITEMS) {
        paragraphs.push(Paragraph {
            heading: format!("And {more} more"),
            text: "See them on Home".into(),
            link: links.page("/"),
            note: None,
            next: None,
        });
    }
    let (settings, unsubscribe) = (links.page("/settings/notifications"), links.unsubscribe(key));
    Some(Email::recurring(
        spell_out(&subject),
        spell_out(&plain(&paragraphs, &settings, &unsubscribe)),
        RecurringParts { html: spell_out(&html(&paragraphs, &settings, &unsubscribe)), unsubscribe_url: unsubscribe },
    ))
}

/// Puts "Your turn" items first, each group newest first, and drops watched items whose proposal also has a turn.
pub(super) fn select_items(rows: Vec<InboxRow>, facts: &HashMap<ProposalId, StepFacts>) -> Vec<Item> {
    let (watched, turns): (Vec<InboxRow>, Vec<InboxRow>) = rows.into_iter().rev().partition(|row| row.reason == InboxReason::Watched);
    let same = |a: &InboxRow, b: &InboxRow| (&a.slug, a.design, a.proposal) == (&b.slug, b.design, b.proposal);
    let watched: Vec<InboxRow> = watched.into_iter().filter(|row| !turns.iter().any(|turn| same(turn, row))).collect();
    let rows: Vec<InboxRow> = turns.into_iter().chain(watched).collect();
    let mut next: HashMap<ProposalId, NextStep> = facts.iter().map(|(proposal, facts)| (*proposal, facts.next_step())).collect();
    next.retain(|proposal, next| !rows.iter().any(|row| row.proposal_id == *proposal && news::names_step(row.reason, next)));
    let item = |row: InboxRow| {
        let proposal = row.proposal_id;
        without_secrets(row, facts.get(&proposal), next.remove(&proposal))
    };
    rows.into_iter().map(item).collect()
}

/// An e-mail or a direct message leaves Quorum, so it has nothing of a restricted design but its number.
fn without_secrets(row: InboxRow, facts: Option<&StepFacts>, next: Option<NextStep>) -> Item {
    let (restricted, reviews) = (row.restricted, news::sum_up(&row, facts));
    let note = row.note.as_deref().map(|note| truncate_quote(&render::strip_mentions(note), MAX_NOTE_CHARS));
    let InboxItem { design, title, team, who, what, link, .. } = inbox_item(row);
    if restricted {
        let (name, text) = (format!("{design} {RESTRICTED_TITLE}"), format!("{} has news for you", who.name));
        return Item { name, team, text, link, note: None, next: None };
    }
    let text = reviews.unwrap_or_else(|| format!("{} {what}", who.name));
    Item { name: format!("{design} {title}"), team, text, link, note, next: next.map(|next| next.sentence) }
}

fn paragraph(Item { name, team, text, link, note, next }: &Item, links: &Links) -> Paragraph {
    Paragraph { heading: format!("{name} · {team}"), text: text.clone(), link: links.page(link), note: note.clone(), next: next.clone() }
}

fn plain(paragraphs: &[Paragraph], settings: &str, unsubscribe: &str) -> String {
    let paragraph = |Paragraph { heading, text, link, note, next }: &Paragraph| {
        let note = note.as_ref().map(|note| format!("> {note}\n")).unwrap_or_default();
        let next = next.as_ref().map(|next| format!("{next}.\n")).unwrap_or_default();
        format!("{heading}\n{text}:\n{note}{link}\n{next}\n")
    };
    let paragraphs = paragraphs.iter().map(paragraph).collect::<Vec<_>>().concat();
    format!("{paragraphs}-- \nE-mail settings: {settings}\nUnsubscribe: {unsubscribe}\n")
}

fn html(paragraphs: &[Paragraph], settings: &str, unsubscribe: &str) -> String {
    let [settings, unsubscribe] = [settings, unsubscribe].map(escaped);
    let paragraph = |Paragraph { heading, text: words, link, note, next }: &Paragraph| {
        let note = note.as_ref().map(|note| format!("<blockquote>{}</blockquote>\n", escaped(note))).unwrap_or_default();
        let next = next.as_ref().map(|next| format!("<br>\n{}.", escaped(next))).unwrap_or_default();
        let [heading, words, link] = [heading, words, link].map(|text| escaped(text));
        format!("<p><a href=\"{link}\"><strong>{heading}</strong></a><br>\n{words}{next}</p>\n{note}")
    };
    let paragraphs = paragraphs.iter().map(paragraph).collect::<Vec<_>>().concat();
    format!(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<body>\n{paragraphs}<p><small><a href=\"{settings}\">E-mail settings</a> · \
         <a href=\"{unsubscribe}\">Unsubscribe</a></small></p>\n</body>\n</html>\n"
    )
}

fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    escape::attribute(&mut out, text);
    out
}

#[cfg(test)]
mod tests;
