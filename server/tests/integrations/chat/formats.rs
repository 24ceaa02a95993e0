//! Titles, names and notes stay text, and the longest messages fit each product's limits and its own description of the format.

use std::process::Command;

use model::integration::ConnectionKind::{MattermostBot, MattermostChannel, SlackBot, SlackChannel, TeamsChannel};
use model::integration::DeliveryState;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use super::mocks::{Chat, texts};
use super::{confirm_addresses, send};
use crate::integrations::fixture::Fixture;

const MARKUP: &str = "@channel <!here> <https://a.example|b> [c](https://d.example) www.e.example *f* &#64;all :tada: {{DATE(2027)}}";

#[testkit::test(slow)]
async fn titles_names_and_notes_ping_nobody_in_messages_that_the_products_own_libraries_accept(db: PgPool) {
    let fixture = Fixture::new(db).await;
    confirm_addresses(&fixture).await;
    sqlx::query("update accounts set name = '# @all' where id = $1").bind(fixture.ada.account.0).execute(&fixture.db).await.unwrap();
    let mut chats = Vec::new();
    for kind in [SlackChannel, SlackBot, MattermostChannel, TeamsChannel] {
        chats.push(Chat::connect(&fixture, kind).await);
    }
    send(&fixture, MARKUP, &format!("`{MARKUP}`"), vec![fixture.bo.account.into()], None).await;
    fixture.deliver_after(Duration::minutes(2)).await;
    let [slack, direct, mattermost, teams] = [0, 1, 2, 3].map(|nth| chats[nth].messages().remove(0));

    let sentence = "\n# @all sent revision 1 for review. It waits for Bo.";
    assert_eq!(texts(&slack["blocks"]), [&format!("D-1 {MARKUP}"), sentence, MARKUP], "rich text is shown as it is");
    let link = format!("{}/teams/payments/designs/1/review", fixture.server.url);
    let markdown = texts(&mattermost).concat().replace(&link, "");
    let previews = [&slack, &direct].map(|message| message["text"].as_str().unwrap().to_owned());
    for parsed in previews.iter().chain([&markdown, &texts(&teams).concat()]) {
        for live in ["@channel", "@all", "://", "www.", ":tada:", "{{", "&#64;"] {
            assert!(!parsed.contains(live), "{live} in {parsed}");
        }
    }
    assert!(previews.iter().chain([&markdown]).all(|parsed| !parsed.contains('<')));
    assert!(markdown.contains(r"\[c\]") && markdown.contains(r"\*f\*") && !markdown.contains("\n#"), "{markdown}");

    send(&fixture, "Links", "* **See**\\![this](https://a.example/b_(c))\n* @*all* ~~now~~", vec![fixture.bo.account.into()], None).await;
    fixture.deliver_after(Duration::minutes(2)).await;
    let linked = [0, 1, 2, 3].map(|nth| chats[nth].messages().remove(0));
    let list = "> • **See**!\u{200b}[this](https://a.example/b_%28c%29)\n> • @\u{200b}*all* ~~now~~";
    assert!(texts(&linked[2])[0].ends_with(list), "{}", linked[2]);
    assert!([0, 1, 3].iter().all(|&nth| linked[nth].to_string().contains(r#""url":"https://a.example/b_(c)""#)), "{linked:?}");

    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/integrations/chat/check.mjs");
    let sent = json!({ "slack": [slack, direct, linked[0], linked[1]], "teams": [teams, linked[3]] });
    let checked = Command::new("node").arg(script).arg(sent.to_string()).output().expect("node runs");
    assert!(checked.status.success(), "{}", String::from_utf8_lossy(&checked.stderr));
}

#[testkit::test]
async fn a_direction_override_is_spelled_out_in_chat(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let chat = Chat::connect(&fixture, SlackChannel).await;
    send(&fixture, "Pay \u{202e}001", "Keep \u{202e}03", vec![fixture.bo.account.into()], None).await;
    fixture.deliver_after(Duration::minutes(2)).await;
    let shown = texts(&chat.messages()[0]["blocks"]).concat();
    assert!(shown.contains("Pay [U+202E]001") && shown.contains("Keep [U+202E]03"), "{shown}");
}

#[testkit::test]
async fn the_longest_messages_fit_the_limits_of_each_chat(db: PgPool) {
    let fixture = Fixture::new(db).await;
    confirm_addresses(&fixture).await;
    let mut chats = Vec::new();
    for kind in [MattermostBot, SlackChannel, MattermostChannel, TeamsChannel] {
        chats.push(Chat::connect(&fixture, kind).await);
    }
    for letter in ["😀", "&", "&", "&", "* ***~~a~~***\n"] {
        send(&fixture, &"&".repeat(200), &letter.repeat(4_000 / letter.chars().count()), vec![fixture.bo.account.into()], None).await;
    }
    for _ in 0..5 {
        fixture.deliver_after(Duration::minutes(2)).await;
    }
    for chat in &chats {
        let log = fixture.log(chat.id).await;
        assert!(!log.is_empty() && log.iter().all(|delivery| delivery.state == DeliveryState::Delivered), "{log:?}");
    }
    assert!(chats[0].messages()[0]["message"].as_str().unwrap().contains("Read the rest in Quorum"));
}
