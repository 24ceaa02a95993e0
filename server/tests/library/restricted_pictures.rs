//! A picture that only restricted designs held is for their readers, wherever its address is pasted later.

use api::designs::DeleteDesign;
use api::readers::{AddReader, SetRestricted};
use api::threads::{ListThreads, Reply, StartThread};
use model::ids::ProposalId;
use model::role::Role;
use model::thread::{Kind, NewThread, ThreadTarget};
use model::token::Scope;
use reqwest::Method;
use rooms::{ServerEdit, TextChange};
use serde_json::{Value, json};
use service::DesignImport;
use sqlx::PgPool;

use crate::common::{Person, TestResponse, picture};
use crate::review::guest_fixture::{RITA, Review};

const TEAM: &str = "payments";

async fn upload(review: &Review, by: &Person, shade: u8) -> String {
    review.server.service.add_picture(&by.caller(), TEAM, picture(shade), service::Fidelity::Visual).await.unwrap().url()
}

/// Creates a design and returns its number and proposal.
async fn design(review: &Review, by: &Person, restricted: bool) -> (i32, ProposalId) {
    let import = DesignImport { title: "Plan".into(), markdown: "# Plan\n".into(), restricted: false };
    let created = review.server.service.import_design(&by.caller(), TEAM, import).await.unwrap();
    restrict(review, by, created.number, restricted).await;
    (created.number, created.proposal)
}

async fn restrict(review: &Review, by: &Person, number: i32, restricted: bool) {
    review.server.service.call(&by.caller(), SetRestricted { team: TEAM.into(), number, restricted }).await.unwrap();
}

async fn paste(review: &Review, by: &Person, proposal: ProposalId, address: &str) {
    let rooms = review.server.service.rooms();
    let text = format!("{}\n![Plan]({address})\n", rooms.read(proposal).await.unwrap().text);
    rooms.edit(proposal, ServerEdit { account: Some(by.account), cause: None, change: TextChange::Text(text) }).await.unwrap();
}

/// Returns whether a person gets a picture. A page, a browser that has it already, and REST must agree.
async fn sees(review: &Review, who: &Person, address: &str) -> bool {
    let token = review.server.create_token(who, review.team, Scope::Read).await;
    let rest = review.server.browser().request_without_origin(Method::GET, &format!("/api/v1{address}")).bearer_auth(token);
    let cached = who.browser.request_without_origin(Method::GET, address).header("if-none-match", format!("\"{}\"", &address[10..74]));
    let statuses = [who.browser.get(address).await.status, TestResponse::send(cached).await.status, TestResponse::send(rest).await.status];
    assert!(statuses == [200, 304, 200] || statuses == [404; 3], "{statuses:?}");
    statuses[0] == 200
}

#[testkit::test]
async fn a_picture_follows_its_design_and_pasting_its_address_frees_nothing(db: PgPool) {
    let review = Review::start(db).await;
    let (ada, di) = (&review.ada, &review.di);
    let (number, secret) = design(&review, ada, false).await;
    let address = upload(&review, ada, 1).await;
    paste(&review, ada, secret, &address).await;
    assert!(sees(&review, di, &address).await);
    restrict(&review, ada, number, true).await;
    assert!(sees(&review, ada, &address).await && !sees(&review, di, &address).await);

    // Into an open design, by a reader and by somebody else, and into a restricted design of one's own.
    paste(&review, ada, review.proposal, &address).await;
    review.send().await;
    for restricted in [false, true] {
        paste(&review, di, design(&review, di, restricted).await.1, &address).await;
    }
    assert!(!sees(&review, di, &address).await);
    let guest = review.share("read", ("", "")).await;
    let guest_status = async || guest.browser.get(&format!("{}{address}", guest.path)).await.status;
    assert_eq!(guest_status().await, 404, "although the link's maker is a reader");

    review.server.service.call(&ada.caller(), AddReader { team: TEAM.into(), number, who: "di@example.org".into() }).await.unwrap();
    assert!(sees(&review, di, &address).await);
    restrict(&review, ada, number, false).await;
    assert_eq!(guest_status().await, 200);
}

#[testkit::test]
async fn a_picture_that_an_open_design_had_first_stays_the_teams(db: PgPool) {
    let review = Review::start(db).await;
    let (ada, di) = (&review.ada, &review.di);
    let address = upload(&review, ada, 1).await;
    paste(&review, ada, review.proposal, &address).await;
    paste(&review, ada, design(&review, ada, true).await.1, &address).await;
    assert!(sees(&review, di, &address).await);

    restrict(&review, ada, 1, true).await;
    assert!(!sees(&review, di, &address).await, "until that design is restricted too");
    review.server.service.call(&ada.caller(), AddReader { team: TEAM.into(), number: 1, who: "di@example.org".into() }).await.unwrap();
    review.send().await;
    let guest = review.admit("comment", RITA).await;
    assert_eq!(guest.browser.get(&format!("{}{address}", guest.path)).await.status, 200, "its named guest sees it");
}

#[testkit::test]
async fn a_comment_holds_its_picture_and_deleting_a_restricted_design_frees_nothing(db: PgPool) {
    let review = Review::start(db).await;
    let (ada, di, service) = (&review.ada, &review.di, &review.server.service);
    for (shade, restricted) in [(1, true), (2, false)] {
        let ((number, proposal), address) = (design(&review, di, restricted).await, upload(&review, di, shade).await);
        let (place, body) = (ThreadTarget::Whole, format!("![Plan]({address})"));
        let thread = NewThread { proposal, place, quote: String::new(), kind: Kind::Question, body, draft: false };
        service.call(&di.caller(), StartThread { id: None, thread }).await.unwrap();
        assert_eq!(sees(&review, ada, &address).await, !restricted);
        service.call(&di.caller(), DeleteDesign { team: TEAM.into(), number, title: "Plan".into() }).await.unwrap();
        assert_eq!(sees(&review, ada, &address).await, !restricted);
    }
}

#[testkit::test]
async fn whoever_has_the_file_can_use_it_in_another_design(db: PgPool) {
    let review = Review::start(db).await;
    let (ada, di) = (&review.ada, &review.di);
    let vi = review.server.create_member(review.team, "vi", Role::Viewer).await;
    let address = upload(&review, ada, 1).await;
    paste(&review, ada, design(&review, ada, true).await.1, &address).await;

    assert_eq!(upload(&review, di, 1).await, address);
    assert!(sees(&review, di, &address).await && !sees(&review, &vi, &address).await);
    paste(&review, di, design(&review, di, true).await.1, &address).await;
    paste(&review, di, review.proposal, &address).await;
    assert!(sees(&review, di, &address).await && !sees(&review, &vi, &address).await, "an upload counts for one design");
    upload(&review, di, 1).await;
    paste(&review, di, review.proposal, &address).await;
    assert!(sees(&review, &vi, &address).await);
}

#[testkit::test]
async fn a_guest_sees_the_picture_of_a_reply_but_none_that_only_they_name(db: PgPool) {
    let review = Review::start(db).await;
    let (ada, service) = (review.ada.caller(), &review.server.service);
    let (guest, address) = (review.admit("comment", RITA).await, upload(&review, &review.ada, 1).await);
    let (body, path) = (format!("![Picture]({address})"), format!("{}{address}", guest.path));
    assert_eq!(guest.ask(&body).await, 303);
    assert_eq!(guest.browser.get(&path).await.status, 404);
    let thread = service.call(&ada, ListThreads { proposal: review.proposal }).await.unwrap()[0].id;
    service.call(&ada, Reply { id: None, thread, body }).await.unwrap();
    assert_eq!(guest.browser.get(&path).await.status, 200);
    assert!(guest.page().await.text.contains(&path));
}

/// Returns the largest picture in the list of a team's admin.
async fn listed(admin: &Person) -> Value {
    admin.rpc("pictures/usage", &[("team", TEAM)]).await.json::<Value>()["pictures"]["items"][0].take()
}

#[testkit::test]
async fn an_admin_learns_only_the_size_and_the_design_of_a_picture_that_they_cannot_see(db: PgPool) {
    let review = Review::start(db).await;
    let (di, admin) = (&review.di, review.server.create_member(review.team, "al", Role::Admin).await);
    let ((number, proposal), address) = (design(&review, di, false).await, upload(&review, di, 1).await);
    paste(&review, di, proposal, &address).await;
    let open = listed(&admin).await;
    assert_eq!((&open["details"]["url"], &open["details"]["by"]), (&json!(address), &json!("di")));
    let remove = async || admin.rpc("pictures/remove", &[("team", TEAM), ("picture", open["key"].as_str().unwrap())]).await;

    restrict(&review, di, number, true).await;
    assert_eq!(listed(&admin).await, json!({ "key": null, "size": open["size"], "designs": [number], "details": null }));
    assert_eq!(remove().await.status, 404);

    // Nobody else could ever free its room.
    review.server.service.call(&di.caller(), DeleteDesign { team: TEAM.into(), number, title: "Plan".into() }).await.unwrap();
    assert_eq!(listed(&admin).await["details"], Value::Null);
    remove().await.assert_ok();
    assert_eq!(upload(&review, &admin, 1).await, address);
    assert!(!sees(&review, &review.ada, &address).await, "it comes back as restricted as it was");
}
