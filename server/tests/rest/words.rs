//! The words that REST and the code keep, such as `thread` and `gate`, stay off the everyday pages and out of e-mail.

use model::sentence::strip_tags;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;
use tokio_util::sync::CancellationToken;

use crate::common::{Server, ServerOptions};
use crate::rest::fixture::World;

/// The starts of words that pages have replaced. `docs/using.md` says with what.
const REPLACED: [&str; 16] = [
    "thread",
    "point",
    "discussion",
    "question",
    "praise",
    "gate",
    "checks",
    "requirement",
    "version",
    "proposed",
    "live text",
    "accepted risk",
    "assign",
    "practice",
    "p 1",
    "p 2",
];

/// The attributes that people see or hear.
const LABELS: [&str; 4] = [" aria-label=\"", " title=\"", " placeholder=\"", " data-command=\""];

const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n\n## Storage\n\nOne table holds them all.\n";

#[testkit::test]
async fn pages_and_mail_use_the_everyday_words(db: PgPool) {
    let world = World::on(Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await).await;
    let (_, first) = world.create_design(TEXT).await;
    let mut found = replaced_words(&world, &["", "/proposals/1/write"], &["proposal"]).await;

    world.send(&first).await;
    let blocking = world.object(&first, "written twice").await;
    for kind in ["question", "praise"] {
        world.bo.post(&format!("/proposals/{first}/threads"), json!({ "body": "Well?", "kind": kind })).await.assert_ok();
    }
    found.extend(replaced_words(&world, &["", "/proposals/1/review", "/proposals/1/history"], &["proposal"]).await);

    world.ada.post(&format!("/threads/{blocking}/comments"), json!({ "body": "To be safe." })).await.assert_ok();
    world.bo.post(&format!("/threads/{blocking}/resolve"), json!({ "resolved": true })).await.assert_ok();
    world.approve_and_merge(&first).await;
    found.extend(replaced_words(&world, &["", "/history", "/decisions/1", "/proposals/1/read"], &["proposal"]).await);

    let amendment = world.propose(1).await;
    world.write(&amendment, &TEXT.replace("One table", "One file")).await;
    world.approve_and_merge(&amendment).await;
    let open = world.propose(1).await;
    world.write(&open, &TEXT.replace("twice", "once")).await;
    world.send(&open).await;
    let pages = ["?details", "/history", "/decisions/1", "/decisions/2", "/proposals/2/history", "/proposals/3/review"];
    found.extend(replaced_words(&world, &pages, &[]).await);
    assert!(found.is_empty(), "{}", found.join("\n"));
    let page = world.ada.person.browser.get("/teams/payments/designs/1").await.text;
    let menu = words(page.split_once("id=\"version-menu\"").unwrap().1);
    assert!(menu.contains(" latest a change ") && menu.contains(" v2 first decision "), "{menu}");

    world.bo.post(&format!("/proposals/{open}/threads"), json!({ "body": "Mind the gate." })).await.assert_ok();
    let found = replaced_words(&world, &["/proposals/3/review"], &[]).await;
    assert!(found.iter().any(|place| place.contains("mind the gate")), "the search itself works: {found:?}");
}

/// Reads the lists, these pages of the design and the mail that is due, as author and reviewer. Returns each replaced word in its context.
async fn replaced_words(world: &World, pages: &[&str], also: &[&str]) -> Vec<String> {
    let lists = ["/", "/decisions", "/teams/payments", "/teams/payments?q=well"].map(String::from);
    let mut texts = Vec::new();
    for path in lists.into_iter().chain(pages.iter().map(|page| format!("/teams/payments/designs/1{page}"))) {
        for client in [&world.ada, &world.bo] {
            let page = client.person.browser.get(&path).await;
            assert_eq!(page.status, 200, "{path}");
            texts.push((path.clone(), page.text));
        }
    }
    world.server.advance_clock(Duration::minutes(10));
    for _ in 0..world.server.service.send_due_mail(&CancellationToken::new()).await.unwrap() {
        texts.push(("mail".into(), world.server.mail.as_ref().unwrap().next().await.text.replace("MIME-Version", "")));
    }
    let mut found = Vec::new();
    for (place, html) in texts {
        let words = words(&html);
        assert!(words.contains(" quorum ") || words.contains(" ledger "), "{place} has no words");
        for (at, _) in REPLACED.iter().chain(also).flat_map(|word| words.match_indices(&format!(" {word}")).collect::<Vec<_>>()) {
            found.push(format!("{place}: {}", &words[at.saturating_sub(30)..words.len().min(at + 40)]));
        }
    }
    found.dedup();
    found
}

/// Returns the text and the labels in lower-case ASCII, without scripts, addresses and punctuation.
fn words(html: &str) -> String {
    let visible: String = html.split("<script").map(|part| part.split_once("</script>").map_or(part, |(_, after)| after)).collect();
    let labels = LABELS.iter().flat_map(|label| visible.split(label).skip(1)).filter_map(|rest| rest.split('"').next());
    let text = labels.fold(strip_tags(&visible), |text, label| text + " " + label).to_lowercase();
    let prose = text.split_whitespace().filter(|word| !word.contains("://"));
    let words = prose.flat_map(|word| word.split(|letter: char| !letter.is_ascii_alphanumeric())).filter(|word| !word.is_empty());
    format!(" {} ", words.collect::<Vec<_>>().join(" "))
}
