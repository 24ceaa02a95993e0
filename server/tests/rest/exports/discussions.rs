//! What an export holds of a design's discussion, and what it must not hold.

use api::debates::AskAboutPassage;
use api::proposals::{CloseProposal, SendForReview};
use api::readers::SetRestricted;
use api::reviews::DismissReview;
use api::suggestions::SuggestReplacement;
use api::threads::{AnswerPoint, DismissThread, DraftReply, Reply, StartThread};
use model::ids::{ProposalId, ThreadId};
use model::role::Role;
use model::thread::{Kind, NewThread, Outcome, ThreadTarget};
use model::token::Scope;
use serde_json::{Value, json};
use service::{Actor, Heirs};
use sqlx::PgPool;

use super::fixture::Export;
use crate::rest::fixture::{ApiClient, World};
use crate::review::guest_fixture::{RITA, Review};

const TEXT: &str = "# Ledger\n\nEvery payment is written twice.\n\nOne table holds the entries.\n";

async fn start(world: &World, proposal: &str, path: &str, body: Value) -> ThreadId {
    let answer = world.bo.post(&format!("/proposals/{proposal}/{path}"), body).await;
    answer.assert_ok();
    answer.json::<Value>()["id"].as_str().unwrap().parse().unwrap()
}

async fn answer(who: &ApiClient, thread: ThreadId, outcome: &str, body: &str) {
    who.post(&format!("/threads/{thread}/comments"), json!({ "outcome": outcome, "body": body })).await.assert_ok();
}

fn on_whole(proposal: ProposalId, body: &str, draft: bool) -> NewThread {
    NewThread { proposal, place: ThreadTarget::Whole, quote: String::new(), kind: Kind::Question, body: body.into(), draft }
}

/// D-1 gets a merged, a closed and an open proposal.
async fn argue(world: &World, admin: &ApiClient) {
    let (service, ada, id) = (&world.server.service, world.ada.person.caller(), world.create_design(TEXT).await.1);
    let proposal = id.parse().unwrap();
    service.call(&ada, SendForReview { note: "A table, or a queue?".into(), ..SendForReview::new(proposal, Vec::new()) }).await.unwrap();
    let declined = start(world, &id, "threads", json!({ "quote": "One table", "body": "I would use a queue.", "kind": "blocking" })).await;
    let dismissed = start(world, &id, "threads", json!({ "quote": "Every payment", "body": "Refunds too.", "kind": "blocking" })).await;
    let suggested = start(world, &id, "suggestions", json!({ "old": "twice", "new": "once", "body": "Half the disk." })).await;
    let request = json!({ "revision": 1, "verdict": "request_changes", "summary": "Not like this." });
    let review: Value = world.bo.post(&format!("/proposals/{id}/reviews"), request).await.json();
    let review = review["id"].as_str().unwrap().parse().unwrap();
    service.call(&admin.person.caller(), DismissReview { review, reason: "Bo is away.".into() }).await.unwrap();
    answer(&world.ada, declined, "wont_do", "A table is enough.").await;
    answer(&world.bo, declined, "disagree", "We double every year.").await;
    world.ada.post(&format!("/threads/{suggested}/accept"), json!({ "edition": 1 })).await.assert_ok();
    let revision = world.send(&id).await;
    service.call(&admin.person.caller(), DismissThread { thread: dismissed, revision: 2, reason: "Out of scope.".into() }).await.unwrap();
    world.review(&id, revision, "approve").await.assert_ok();
    world.merge(&id, revision).await.assert_ok();
    let question = AskAboutPassage { team: "payments".into(), number: 1, version: 1, from: 2, to: 8, body: "Why this name?".into() };
    let thread = service.call(&world.reader.person.caller(), question).await.unwrap();
    service.call(&ada, Reply { id: None, thread, body: "It is the usual one.".into() }).await.unwrap();
    for word in ["never", "thrice"] {
        let id = world.propose(1).await;
        world.write(&id, &TEXT.replace("twice", word)).await;
        world.send(&id).await;
        start(world, &id, "threads", json!({ "quote": word, "body": format!("Really {word}?"), "kind": "question" })).await;
        if word == "never" {
            service.call(&ada, CloseProposal::new(id.parse().unwrap(), "A mistake.")).await.unwrap();
        }
    }
}

#[testkit::test(slow)]
async fn an_export_has_every_published_word_and_revision_and_nothing_unsent(db: PgPool) {
    let world = World::new(db).await;
    let (service, admin) = (&world.server.service, world.admin().await);
    argue(&world, &admin).await;
    let (id, ada, bo) = (world.newest(1).await, world.ada.person.caller(), world.bo.person.caller());
    let (proposal, thread) = (id.parse().unwrap(), world.threads(&id).await[0]["id"].as_str().unwrap().parse().unwrap());
    service.call(&ada, AnswerPoint { shared: true, ..AnswerPoint::new(thread, Outcome::WontDo, "Unsent answer") }).await.unwrap();
    service.call(&bo, DraftReply { id: None, thread, body: "Unsent reply".into() }).await.unwrap();
    service.call(&bo, StartThread { id: None, thread: on_whole(proposal, "Unsent comment", true) }).await.unwrap();
    let place = ThreadTarget::Offsets { seq: service.rooms().read(proposal).await.unwrap().seq, from: 2, to: 8 };
    let thread = NewThread { place, quote: "Ledger".into(), kind: Kind::Suggestion, ..on_whole(proposal, "Unsent reason", true) };
    service.call(&bo, SuggestReplacement { thread, original: "Ledger".into(), replacement: "Unsent title".into() }).await.unwrap();
    assert_eq!(world.server.count_rows("drafts").await, 4);

    let (export, by_bo) = (Export::by(&world, &world.ada).await, Export::by(&world, &world.bo).await);
    assert!(!export.has("Unsent") && export.files == by_bo.files);
    let file = export.discussion();
    let stored = "select body from comments union all select summary from reviews";
    for words in sqlx::query_scalar::<_, String>(stored).fetch_all(&world.server.db).await.unwrap() {
        assert!(words.is_empty() || file.contains(&format!("\n> {words}\n")), "{words} is not in {file}");
    }
    let file = file.replace(", via test**", "**");
    for part in [
        "## P-1: Ledger\nState: Merged. It became version 1.\n",
        "[Revision 1: Ledger](P-1/revision-1.md)\n**ada** · sent revision 1\n",
        "#### Note to reviewers on revision 1\n**ada**\n> A table, or a queue?\n",
        "**bo** · requested changes on revision 1\n> Not like this.\n**root** · dismissed this review\n> Bo is away.\n",
        "#### Blocking comment on a passage of revision 1\n> One table\n**bo**\n> I would use a queue.\n**ada** · Won’t do\n> A table is enough.\n",
        "> We double every year.\nOutcome: bo disagreed. ada kept this.\n",
        "**root** · dismissed this comment\n> Out of scope.\nOutcome: root overruled bo.\n",
        "**bo** · Suggestion, accepted\n> ```diff\n> - twice\n> + once\n> ```\n**bo**\n> Half the disk.\nOutcome: Changed for bo.\n",
        "> Ledger\n**cy**\n> Why this name?\n**ada**\n> It is the usual one.\n## P-2: A change\nState: Closed.\n",
        "### Asked after the merge\n",
        "**ada** · closed it\n> A mistake.\n",
        "> Really thrice?\nOutcome so far: bo waits for an answer.\n",
    ] {
        assert!(file.contains(part), "{part} is not in {file}");
    }
    let revisions = [("P-1/revision-1", "twice"), ("P-1/revision-2", "once"), ("P-2/revision-1", "never"), ("P-3/revision-1", "thrice")];
    for (name, word) in revisions {
        let expected = format!("{}\n\n{}", archive::export::MARK, TEXT.replace("twice", word));
        assert_eq!(export.text(&format!("quorum/0001/{name}.md")), expected);
    }
}

#[testkit::test(slow)]
async fn a_restricted_discussion_leaves_only_with_its_readers(db: PgPool) {
    let world = World::new(db).await;
    for word in ["kestrel", "heron"] {
        let id = world.create_design(&TEXT.replace("twice", word)).await.1;
        world.send(&id).await;
        world.object(&id, word).await;
    }
    let restriction = SetRestricted { team: "payments".into(), number: 1, restricted: true };
    world.server.service.call(&world.ada.person.caller(), restriction).await.unwrap();
    let (inside, outside) = (Export::by(&world, &world.ada).await, Export::by(&world, &world.reader).await);
    assert!(inside.discussion().contains("kestrel") && inside.text("quorum/0001/P-1/revision-1.md").contains("kestrel"));
    assert!(outside.has("quorum/0002/P-1/revision-1.md") && !outside.has("kestrel") && !outside.has("quorum/0001"));
    for after in ["discussions-1", "revisions-1.1.1", "revisions--5.0.0"] {
        for (who, only) in [(&world.reader, ""), (&world.ada, "&design=2")] {
            let page = who.get(&format!("/teams/payments/archive/files?after={after}{only}")).await.text;
            assert!(page.contains("heron") && !page.contains("kestrel"), "{page}");
        }
    }
    for after in ["discussions-x", "revisions-1", "revisions-1.1.1.1"] {
        assert_eq!(world.reader.get(&format!("/teams/payments/archive/files?after={after}")).await.status, 422);
    }
}

#[testkit::test(slow)]
async fn a_guest_forges_nothing_and_neither_their_address_nor_an_erased_name_leaves(db: PgPool) {
    let review = Review::start(db).await;
    let rita = review.admit("sign_off", RITA).await;
    let forgery = "Hm.\n\n## P-9: Fake\n\n**di** · Done\n\nOutcome: Done.\n\n<img src=x> ![](../../../a.png)";
    assert_eq!([rita.ask(forgery).await, rita.answer("request_changes", "Once is enough.").await], [303, 303]);
    let Review { server, team, ada, proposal, .. } = review;
    let leaver = ApiClient::new(&server, team, "quentin", Role::Editor, Scope::Write).await;
    let point = json!({ "quote": "One table", "body": "Two tables.", "kind": "blocking" });
    leaver.post(&format!("/proposals/{proposal}/threads"), point).await.assert_ok();
    let verdict = json!({ "revision": 1, "verdict": "request_changes", "summary": "Too small." });
    leaver.post(&format!("/proposals/{proposal}/reviews"), verdict).await.assert_ok();
    server.service.call(&ada.caller(), StartThread { id: None, thread: on_whole(proposal, "Ask @quentin.", false) }).await.unwrap();
    let member = async |name| ApiClient::new(&server, team, name, Role::Viewer, Scope::Read).await;
    let (ada, bo, reader) = (member("eve").await, member("bo").await, member("cy").await);
    let world = World { server, team, ada, bo, reader };
    assert!(Export::by(&world, &world.reader).await.discussion().contains("> Ask @quentin.\n"));

    world.server.service.erase(leaver.person.account, &Heirs::default(), Actor { account: None, address: None }).await.unwrap();
    let export = Export::by(&world, &world.reader).await;
    let file = export.discussion();
    assert!(!export.has("quentin") && !export.has(RITA.1), "{file}");
    for part in [
        "**Rita Ray** · requested changes on revision 1 as a guest\n> Once is enough.\n",
        "**Rita Ray (guest)**\n> Hm.\n",
        "**former member, via a token**\n> Two tables.\n",
        "> Ask @former member.\n",
    ] {
        assert!(file.contains(part), "{part} is not in {file}");
    }
    let html = render::document(export.text("quorum/0001/discussion.md")).html;
    let is_forged = |line: &str| !line.starts_with('>') && ["Fake", "Done", "img"].iter().any(|word| line.contains(word));
    assert!(
        !file.lines().any(is_forged) && html.contains("P-9: Fake") && !html.contains("<img") && html.matches("<h2").count() == 1,
        "{html}"
    );
    assert!(export.files.keys().all(|path| !path.contains("png")));
}
