//! A guest's questions and answer, and what they mean for the team.

use api::designs::GetDecision;
use api::home::GetHome;
use api::proposals::MergeProposal;
use api::reviews::{GetGate, SubmitReview};
use api::threads::{DraftReply, ListThreads, Reply, StartThread};
use model::review::Verdict;
use model::share::ShareKind;
use model::thread::{Kind, NewThread, ThreadTarget};
use serde_json::json;
use sqlx::PgPool;

use crate::review::guest_fixture::{RITA, Review, Visit};
use crate::signing_in::provider::{Provider, claims};

#[testkit::test]
async fn a_guest_answers_once_and_the_team_is_told(db: PgPool) {
    let review = Review::start(db).await;
    let (rita, sam) = (review.admit("sign_off", RITA).await, review.admit("comment", ("Sam", "sam@bank.example")).await);
    assert_eq!([sam.answer("approve", "").await, rita.answer("comment", "Hm.").await], [403, 403]);
    assert_eq!(rita.answer("request_changes", "").await, 422, "a request needs words");
    assert_eq!([rita.answer("request_changes", "Keep it ten years.").await, rita.answer("approve", "").await], [303, 409]);

    assert!(rita.page().await.text.contains("You requested changes on revision 1."));
    let link = review.shares().await.links.pop().unwrap();
    assert_eq!([link.summary, link.answer], ["Guest Rita Ray, rita@bank.example, requested changes on revision 1", "Keep it ten years."]);
    let home = review.server.service.call(&review.ada.caller(), GetHome { all_teams: false, rows: 0 }).await.unwrap();
    let news: Vec<_> = home.rows.iter().filter(|row| row.turn).filter_map(|row| row.sentence.split(" · ").next()).collect();
    assert_eq!(news, ["Rita Ray (guest) requested changes on revision 1"]);
}

#[testkit::test]
async fn an_answer_is_no_approval_even_from_a_members_address(db: PgPool) {
    let review = Review::start(db).await;
    let (service, ada) = (&review.server.service, review.ada.caller());
    let before = service.call(&ada, GetGate { proposal: review.proposal }).await.unwrap();
    assert!(before.requirements.iter().any(|requirement| !requirement.passes()));
    for guest in [RITA, ("Di", review.di.email.as_str())] {
        assert_eq!(review.admit("sign_off", guest).await.answer("approve", "").await, 303);
    }
    assert_eq!(service.call(&ada, GetGate { proposal: review.proposal }).await.unwrap(), before);
    let merge = service.call(&ada, MergeProposal::new(review.proposal, 1)).await;
    assert_eq!(review.server.count_rows("decisions").await, 0, "{merge:?}");
}

#[testkit::test]
async fn a_guest_blocks_no_merge_and_the_decision_keeps_their_answer(db: PgPool) {
    let review = Review::start(db).await;
    let (service, rita) = (&review.server.service, review.admit("sign_off", RITA).await);
    assert_eq!([rita.ask("Why twice?").await, rita.answer("request_changes", "Once is enough.").await], [303, 303]);
    service.call(&review.di.caller(), SubmitReview::new(review.proposal, 1, Verdict::Approve)).await.unwrap();
    service.call(&review.ada.caller(), MergeProposal::new(review.proposal, 1)).await.unwrap();
    assert_eq!(review.server.count_rows("decisions").await, 1);
    assert_eq!(review.shares().await.links[0].answer, "Once is enough.");
    let decision = service.call(&review.ada.caller(), GetDecision { team: "payments".into(), number: 1, version: 1 }).await.unwrap();
    let record = serde_json::to_string(&api::designs::record::DecisionRecord::from(decision.clone())).unwrap();
    let file = archive::export::decision(decision, "ledger.md");
    let verdict = "- Rita Ray had requested changes on revision 1 (did not count: they answered as a guest): Once is enough.\n";
    assert!(file.contains(verdict) && !file.contains(RITA.1), "{file}");
    assert!(record.contains("Once is enough.") && !record.contains(RITA.1), "{record}");
    assert_eq!(rita.post(&[("action", "ask"), ("section", "1"), ("body", "Which table?")]).await.status, 303);
    assert!(rita.page().await.text.contains("On “Storage”"));
}

#[testkit::test]
async fn a_new_revision_closes_a_request_until_the_guest_is_asked_again(db: PgPool) {
    let review = Review::start(db).await;
    let first = review.admit("sign_off", RITA).await;
    review.write("# Ledger\n\nA later thought.\n").await;
    review.send().await;
    assert_eq!((first.reads().await, first.answer("approve", "").await, first.ask("Why?").await), (true, 409, 409));
    assert_eq!(review.shares().await.links[0].again, Some((ShareKind::SignOff, RITA.0.into(), RITA.1.into())));

    let second = Visit { browser: first.browser, ..review.share("sign_off", RITA).await };
    assert_eq!(second.answer("approve", "").await, 303);
    let links = review.shares().await.links;
    assert!(links[0].summary.ends_with("approved revision 2") && links[1].again.is_none(), "{links:?}");
}

#[testkit::test]
async fn a_guest_sees_and_joins_only_their_own_threads_and_gets_replies_by_mail(db: PgPool) {
    let review = Review::start(db).await;
    let (service, ada, proposal) = (&review.server.service, review.ada.caller(), review.proposal);
    let (rita, sam) = (review.admit("comment", RITA).await, review.admit("comment", ("Sam", "sam@bank.example")).await);
    assert_eq!(rita.post(&[("action", "ask"), ("section", "1"), ("body", "Which table?")]).await.status, 303);
    let ritas = service.call(&ada, ListThreads { proposal }).await.unwrap()[0].id;
    let (place, body) = (ThreadTarget::Whole, "Between us".into());
    let new = NewThread { proposal, place, quote: String::new(), kind: Kind::Question, body, draft: false };
    let teams = service.call(&ada, StartThread { id: None, thread: new }).await.unwrap();
    service.call(&review.di.caller(), DraftReply { id: None, thread: ritas, body: "Not sent yet".into() }).await.unwrap();
    service.call(&ada, Reply { id: None, thread: ritas, body: "The entries.".into() }).await.unwrap();
    service.run_due_jobs().await.unwrap();
    let mail = review.next_mail().await;
    assert!(mail.to == RITA.1 && mail.text.contains("The entries.") && mail.text.contains(&rita.path), "{mail:?}");

    for (visit, thread, status) in [(&rita, ritas, 303), (&rita, teams, 404), (&sam, ritas, 404)] {
        assert_eq!(visit.post(&[("action", "reply"), ("thread", &thread.to_string()), ("body", "Thank you.")]).await.status, status);
    }
    let words = ["On “Storage”", "Which table?", "The entries.", "Thank you.", "Between us", "Not sent yet"];
    for (visit, shown) in [(&rita, &words[..4]), (&sam, &words[..0])] {
        let page = visit.page().await.text;
        assert_eq!(words.into_iter().filter(|word| page.contains(word)).collect::<Vec<_>>(), shown);
    }
}

#[testkit::test]
async fn what_a_guest_types_stays_text(db: PgPool) {
    let review = Review::start(db).await;
    let typed = "</textarea><marquee onstart=\"x()\">hello</marquee>";
    let rita = review.admit("sign_off", ("<marquee>Rita", RITA.1)).await;
    let mention = format!("[@di](/teams/payments/people#person-{})", review.di.account);
    assert_eq!([rita.ask(&format!("{typed}\n\n[link](javascript:x()) {mention}")).await, rita.answer("approve", typed).await], [303, 303]);
    let refused = rita.post(&[("action", "answer"), ("verdict", "approve"), ("body", typed)]).await;
    assert!(refused.text.contains("What you typed"));
    for page in [rita.page().await.text, refused.text] {
        assert!(page.contains("&lt;marquee") && !page.contains("<marquee") && !page.contains("href=\"javascript"), "{page}");
    }
    let home = review.server.service.call(&review.di.caller(), GetHome { all_teams: false, rows: 0 }).await.unwrap();
    assert!(home.rows.iter().all(|row| !row.turn), "a guest mentions nobody");
}

#[testkit::test]
async fn a_guest_becomes_a_person_by_company_sign_in_and_a_code(db: PgPool) {
    let review = Review::start(db).await;
    let (server, visit) = (&review.server, review.admit("comment", ("Rita", "rita@example.org")).await);
    let (acme, browser) = (Provider::add_to(server, "acme").await, server.browser());
    assert_eq!(acme.sign_in(&browser, &claims("rita", json!({}))).await.header("location"), "/sign-in/confirm");
    browser.rpc("sign_in/send_code", &[]).await.assert_ok();
    browser.rpc("sign_in/link_by_code", &[("code", &review.next_mail().await.code())]).await.assert_ok();
    assert_eq!((browser.signed_in_name().await.as_deref(), server.count_rows("accounts").await), (Some("rita"), 3));
    assert_eq!((browser.rpc("teams/get", &[("team", "payments")]).await.status, visit.reads().await), (404, true));
}

#[testkit::test]
async fn an_ended_design_asks_no_guest(db: PgPool) {
    let review = Review::start(db).await;
    let rita = review.admit("sign_off", RITA).await;
    let (team, state) = ("payments".into(), model::design::DesignState::Withdrawn);
    let end = api::designs::ChangeDesignState { team, number: 1, state, successor: None, reason: "We buy one.".into() };
    review.server.service.call(&review.di.caller(), end).await.unwrap();
    let page = rita.page().await.text;
    assert!(page.contains("can no longer be signed off") && !page.contains("We buy one."), "{page}");
    assert_eq!(rita.answer("approve", "").await, 409);
}
