//! Composes the e-mail that lists new inbox items. Pure.

use db::designs::RESTRICTED_TITLE;
use db::inbox::InboxRow;
use mail::{Email, RecurringParts};
use model::inbox::{InboxItem, InboxReason};
use render::escape;
use uuid::Uuid;

use crate::Links;
use crate::notifications::inbox::inbox_item;

/// No one reads more in an e-mail; the inbox has the rest.
const MAX_ITEMS: usize = 20;

/// One inbox item with its link.
struct Paragraph {
    heading: String,
    text: String,
    link: String,
}

/// Returns `None` if there are no items. The `key` goes into the unsubscribe link.
pub(super) fn compose(unsent: Vec<InboxRow>, links: &Links, key: Uuid) -> Option<Email> {
    let items = select_items(unsent);
    let InboxItem { design, title, who, what, .. } = items.first()?;
    let more = match items.len() - 1 {
        0 => String::new(),
        more => format!(" (and {more} more)"),
    };
    let subject = format!("{design} {title}: {} {what}{more}", who.name);
    let mut paragraphs: Vec<Paragraph> = items.iter().take(MAX_ITEMS).map(|item| paragraph(item, links)).collect();
    if let Some(more @ 1..) = items.len().checked_sub(MAX_ITEMS) {
        paragraphs.push(Paragraph { heading: format!("And {more} more"), text: "See them in your inbox".into(), link: links.page("/") });
    }
    let (settings, unsubscribe) = (links.page("/settings"), links.unsubscribe(key));
    Some(Email::recurring(
        subject,
        plain(&paragraphs, &settings, &unsubscribe),
        RecurringParts { html: html(&paragraphs, &settings, &unsubscribe), unsubscribe_url: unsubscribe },
    ))
}

/// Puts "Your turn" items first, each group newest first, and drops watched items whose proposal also has a turn.
fn select_items(rows: Vec<InboxRow>) -> Vec<InboxItem> {
    let (watched, turns): (Vec<InboxRow>, Vec<InboxRow>) = rows.into_iter().rev().partition(|row| row.reason == InboxReason::Watched);
    let same = |a: &InboxRow, b: &InboxRow| (&a.slug, a.design, a.proposal) == (&b.slug, b.design, b.proposal);
    let watched: Vec<InboxRow> = watched.into_iter().filter(|row| !turns.iter().any(|turn| same(turn, row))).collect();
    turns.into_iter().chain(watched).map(without_secrets).collect()
}

/// An e-mail leaves Quorum, so it has nothing of a restricted design but its number.
fn without_secrets(row: InboxRow) -> InboxItem {
    let restricted = row.restricted;
    let item = inbox_item(row);
    if restricted { InboxItem { title: RESTRICTED_TITLE.into(), what: "has news for you".into(), ..item } } else { item }
}

fn paragraph(item: &InboxItem, links: &Links) -> Paragraph {
    let InboxItem { design, title, team, who, what, link, .. } = item;
    Paragraph { heading: format!("{design} {title} · {team}"), text: format!("{} {what}", who.name), link: links.page(link) }
}

fn plain(paragraphs: &[Paragraph], settings: &str, unsubscribe: &str) -> String {
    let paragraph = |Paragraph { heading, text, link }: &Paragraph| format!("{heading}\n{text}:\n{link}\n\n");
    let paragraphs = paragraphs.iter().map(paragraph).collect::<Vec<_>>().concat();
    format!("{paragraphs}-- \nE-mail settings: {settings}\nUnsubscribe: {unsubscribe}\n")
}

fn html(paragraphs: &[Paragraph], settings: &str, unsubscribe: &str) -> String {
    let [settings, unsubscribe] = [settings, unsubscribe].map(escaped);
    let paragraph = |Paragraph { heading, text: words, link }: &Paragraph| {
        let [heading, words, link] = [heading, words, link].map(|text| escaped(text));
        format!("<p><a href=\"{link}\"><strong>{heading}</strong></a><br>\n{words}</p>\n")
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
mod tests {
    use model::account::Person;
    use model::ids::InboxId;
    use model::inbox::{InboxDetail, WatchEvent};
    use time::OffsetDateTime;

    use super::*;

    fn row(reason: InboxReason, design: i32) -> InboxRow {
        let detail =
            InboxDetail { revision: Some(2), news: (reason == InboxReason::Watched).then_some(WatchEvent::Sent), ..InboxDetail::default() };
        InboxRow {
            restricted: false,
            id: InboxId(Uuid::nil()),
            reason,
            actor: Person { id: None, name: "Ada <admin>".into() },
            detail,
            thread: None,
            proposal: 1,
            design,
            title: "Q&A".into(),
            slug: "payments".into(),
            team: "Payments".into(),
            at: OffsetDateTime::UNIX_EPOCH,
        }
    }

    fn sentences(rows: Vec<InboxRow>) -> Vec<String> {
        select_items(rows).into_iter().map(|item| format!("{} {}", item.design, item.what)).collect()
    }

    #[test]
    fn turns_come_first_and_replace_watched_items_of_the_same_proposal() {
        let rows = vec![
            row(InboxReason::ReviewRequested, 1),
            row(InboxReason::Watched, 1),
            row(InboxReason::Watched, 2),
            row(InboxReason::Mentioned, 3),
        ];
        assert_eq!(sentences(rows), ["D-3 mentioned you in revision 2", "D-1 asked you to review revision 2", "D-2 sent revision 2"]);
    }

    #[test]
    fn names_and_titles_are_escaped() {
        let paragraphs = [paragraph(&inbox_item(row(InboxReason::ReviewRequested, 1)), &Links::default())];
        let html = html(&paragraphs, "/settings", "/mail/stop/x");
        assert!(html.contains("<strong>D-1 Q&amp;A · Payments</strong></a><br>\nAda &lt;admin&gt; asked you"), "{html}");
    }

    #[test]
    fn items_beyond_the_limit_are_counted() {
        let email =
            |count| format!("{:?}", compose((0..count).map(|_| row(InboxReason::Mentioned, 1)).collect(), &Links::default(), Uuid::nil()));
        assert!(!email(20).contains("And "));
        assert!(email(23).contains("And 3 more"));
        assert_eq!(email(0), "None");
    }
}
