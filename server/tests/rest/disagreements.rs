//! A disagreement is stated through every door, and shows wherever its decision is read.

use std::io::{Cursor, read_to_string};
use std::path::Path;

use api::hand_over::ErasePerson;
use api::readers::{AddReader, SetRestricted};
use model::role::Role;
use model::token::Scope;
use serde_json::{Value, json};
use sqlx::PgPool;
use zip::ZipArchive;

use crate::common::mcp;
use crate::rest::fixture::{ApiClient, World};
use crate::rest::laptop::Laptop;

const TEXT: &str =
    "# Job queue\n\nJobs move to a table in the payments database.\n\n## Retries\n\nA failed job runs again after a minute.\n";
const WORDS: &str = "We double every year";
const DESIGN: &str = "/teams/payments/designs/1";

/// Returns Jonas, the proposal, and his blocking comment, which Ada has declined.
async fn declined(world: &World) -> (ApiClient, String, String) {
    let jonas = ApiClient::new(&world.server, world.team, "jonas", Role::Commenter, Scope::Write).await;
    let (_, id) = world.create_design(TEXT).await;
    world.review(&id, world.send(&id).await, "approve").await.assert_ok();
    let point = json!({ "quote": "a table", "body": "I would use SQS.", "kind": "blocking" });
    let thread = jonas.post(&format!("/proposals/{id}/threads"), point).await.json::<Value>()["id"].as_str().unwrap().to_owned();
    world.ada.post(&format!("/threads/{thread}/comments"), json!({ "outcome": "wont_do", "body": "It fits." })).await.assert_ok();
    (jonas, id, thread)
}

#[testkit::test(slow)]
async fn mcp_and_the_client_state_and_withdraw_one_with_the_scope_write(db: PgPool) {
    let world = World::new(db).await;
    let (jonas, id, thread) = declined(&world).await;
    let agent = world.server.create_token(&jonas.person, world.team, Scope::Agent).await;
    let stands = async || world.threads(&id).await[0]["comments"].as_array().unwrap().iter().any(|one| one["outcome"] == "disagree");
    let calls = [
        ("answer", json!({ "thread": thread, "outcome": "disagree", "body": WORDS }), true),
        ("withdraw", json!({ "id": thread, "disagreement": true }), false),
    ];
    for (tool, arguments, expected) in calls {
        let refusal = mcp::call(&world.server, &agent, tool, arguments.clone()).await.unwrap_err();
        assert!(refusal.contains("“write” scope"), "{refusal}");
        mcp::call(&world.server, &jonas.token, tool, arguments).await.unwrap();
        assert_eq!(stands().await, expected);
    }
    let laptop = Laptop::with_token(&world, &jonas.token).await;
    laptop.run(0, &["threads", "D-1/P-1", "--all"]).await;
    laptop.run(0, &["reply", "1", "--disagree", WORDS]).await;
    assert!(stands().await);
    laptop.run(0, &["withdraw", "D-1/P-1", "1", "--disagreement"]).await;
    assert!(!stands().await);
}

/// An admin, who may also export.
struct Reader {
    client: ApiClient,
    laptop: Laptop,
}

/// A place, and all that it shows or the reason why it does not.
type Shown = Vec<(String, String)>;

impl Reader {
    async fn new(world: &World, name: &str) -> Self {
        let client = ApiClient::new(&world.server, world.team, name, Role::Admin, Scope::Write).await;
        Self { laptop: Laptop::with_token(world, &client.token).await, client }
    }

    async fn look(&self, world: &World, pages: &[&str], paths: &[&str], tools: &[(&str, Value)], commands: &[&[&str]]) -> Shown {
        let mut shown = Shown::new();
        for page in pages {
            shown.push((format!("page {page}"), without_scripts(&self.client.person.browser.get(page).await.text)));
        }
        for path in paths {
            shown.push((format!("REST {path}"), self.client.get(path).await.text));
        }
        for (tool, arguments) in tools {
            let (Ok(answer) | Err(answer)) = mcp::call(&world.server, &self.client.token, tool, arguments.clone()).await;
            shown.push((format!("MCP {tool} {arguments}"), answer));
        }
        for command in commands {
            let output = self.laptop.command(command).output().await.unwrap();
            shown.push((format!("quorum {command:?}"), String::from_utf8([output.stdout, output.stderr].concat()).unwrap()));
        }
        shown
    }

    /// The places that show the whole disagreement.
    async fn records(&self, world: &World) -> Shown {
        let (record, standing, why) = (format!("{DESIGN}/decisions/1"), format!("{DESIGN}/standing"), format!("{DESIGN}/why"));
        let tools = [("decision", "D-1"), ("decision", "D-1@v1"), ("read", "D-1"), ("why", "D-1")];
        let tools = tools.map(|(tool, name)| (tool, json!({ "name": name })));
        let commands: [&[&str]; 2] = [&["decision", "D-1"], &["why", "D-1"]];
        let mut shown = self.look(world, &[DESIGN, &record], &[&standing, &record, &why], &tools, &commands).await;
        let download = self.client.person.browser.request(reqwest::Method::GET, "/teams/payments/export.zip").send().await.unwrap();
        let mut zip = ZipArchive::new(Cursor::new(download.bytes().await.unwrap())).unwrap();
        shown.push(("the zip".into(), (0..zip.len()).map(|nth| read_to_string(zip.by_index(nth).unwrap()).unwrap()).collect()));
        let folder = tempfile::tempdir().unwrap();
        self.laptop.run(0, &["export", "payments", folder.path().to_str().unwrap()]).await;
        shown.push(("quorum export".into(), read_folder(folder.path())));
        shown
    }

    /// The places that say only who disagreed. `draft` is a proposal that resembles the design.
    async fn lists(&self, world: &World, draft: &str) -> Shown {
        let paths = ["/teams/payments/designs", &format!("/proposals/{draft}/related")];
        let tools = [("find", json!({})), ("related", json!({ "name": "D-2" }))];
        self.look(world, &["/teams/payments", "/teams/payments/decisions"], &paths, &tools, &[&["list"]]).await
    }

    /// Checks every place for the disagreement of `writer`, or for its absence.
    async fn expect(&self, world: &World, draft: &str, writer: Option<&str>) {
        world.server.service.rank_due_designs().await.unwrap();
        let (records, lists) = (self.records(world).await, self.lists(world, draft).await);
        let places = records.iter().map(|shown| (shown, true)).chain(lists.iter().map(|shown| (shown, false)));
        for ((place, text), has_words) in places {
            assert_eq!(text.contains(WORDS), has_words && writer.is_some(), "the words in {place}: {text}");
            assert_eq!(text.contains("jonas"), writer == Some("jonas"), "Jonas in {place}: {text}");
            assert!(writer.is_none_or(|writer| text.contains(writer)), "{writer:?} in {place}: {text}");
        }
    }
}

/// A page's scripts hold its data, which would hide that it shows nothing.
fn without_scripts(page: &str) -> String {
    page.split("<script").map(|part| part.split_once("</script>").map_or(part, |(_, after)| after)).collect()
}

fn read_folder(folder: &Path) -> String {
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.map(|path| if path.is_dir() { read_folder(&path) } else { std::fs::read_to_string(path).unwrap() }).collect()
}

#[testkit::test(slow)]
async fn it_shows_in_every_place_to_the_designs_readers_after_an_amendment_and_an_erasure(db: PgPool) {
    let world = &World::new(db).await;
    let (service, ada) = (&world.server.service, world.ada.person.caller());
    let (jonas, id, thread) = declined(world).await;
    jonas.post(&format!("/threads/{thread}/comments"), json!({ "outcome": "disagree", "body": WORDS })).await.assert_ok();
    world.merge(&id, 1).await.assert_ok();
    let (_, draft) = world.create_design(&TEXT.replace("a minute", "an hour")).await;
    let (kim, lee) = (Reader::new(world, "kim").await, Reader::new(world, "lee").await);
    lee.expect(world, &draft, Some("jonas")).await;

    let amendment = world.propose(1).await;
    world.write(&amendment, &TEXT.replace("a minute", "a day")).await;
    world.approve_and_merge(&amendment).await;
    service.call(&ada, SetRestricted { team: "payments".into(), number: 1, restricted: true }).await.unwrap();
    service.call(&ada, AddReader { team: "payments".into(), number: 1, who: kim.client.person.email.clone() }).await.unwrap();
    kim.expect(world, &draft, Some("jonas")).await;
    lee.expect(world, &draft, None).await;

    world.server.make_operator(&lee.client.person).await;
    let operator = model::account::Caller { operator: true, ..lee.client.person.caller() };
    let erase = ErasePerson { account: jonas.person.account, confirm: jonas.person.email.clone(), successors: [].into() };
    service.call(&operator, erase).await.unwrap();
    kim.expect(world, &draft, Some("former member")).await;
    service.run_due_jobs().await.unwrap();
    assert_eq!(service.audit_verify(Some("payments"), None).await.unwrap()[0].error, None);
}
