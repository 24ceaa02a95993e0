//! The record says who really acted.

use api::designs::GetDecision;
use api::proposals::{MergeProposal, SendForReview};
use api::reviews::SubmitReview;
use model::review::Verdict;
use model::role::Role;
use service::{Actor, Heirs};
use sqlx::PgPool;

use super::scene::{Scene, post_as};
use crate::doors::sockets::wait_ready;

const SIGNED: &str = "
    select string_agg(distinct via, ' ') from (
        select via from comments union all select via from threads union all select via from reviews
        union all select via from history union all select via from events union all select via from revisions
    ) as signed";

#[testkit::test]
async fn a_played_review_counts_and_names_its_player_until_they_are_erased(db: PgPool) {
    let scene = Scene::new(db).await;
    let (server, nora, jonas, proposal) = (&scene.server, &scene.nora, scene.jonas, scene.proposal);
    // Continue as happens in a browser, so this rule must not take it for a token.
    let policy = [("team", "sample"), ("approvals", "1"), ("cover", "whole"), ("browser_approvals", "true")];
    nora.rpc("teams/change_policy", &policy).await.assert_ok();
    nora.rpc("sample/continue_as", &[("account", &jonas.to_string())]).await.assert_ok();
    let (reviewers, note) = (vec![jonas.into()], String::new());
    let send = SendForReview { proposal, reviewers, due: None, editorial: false, note, sections: Vec::new(), answers: None };
    let revision = post_as(&nora.browser, nora.account, &send).await.json();
    scene.comment_as(jonas).await;
    let review = SubmitReview { resolve_own: true, ..SubmitReview::new(proposal, revision, Verdict::Approve) };
    post_as(&nora.browser, jonas, &review).await.assert_ok();
    post_as(&nora.browser, jonas, &MergeProposal::new(proposal, revision)).await.assert_ok();

    let decision = GetDecision { team: "sample".into(), number: 1, version: 1 };
    let record = post_as(&nora.browser, jonas, &decision).await.text;
    assert!(record.matches(r#""name":"jonas","via":"nora""#).count() >= 2, "the vote and the merge: {record}");
    assert_eq!(scene.ask(SIGNED).await, "nora");
    assert_eq!(scene.ask("select entry::jsonb #>> '{by,id}' from audit where entry like '%continued_as%'").await, nora.account.to_string());
    let merger = "select concat_ws(' ', entry::jsonb #>> '{by,id}', entry::jsonb #>> '{by,played_by,id}') from audit where entry::jsonb ->> 'did' = 'merged'";
    assert_eq!(scene.ask(merger).await, format!("{jonas} {}", nora.account));

    let bo = server.create_member(scene.team, "bo", Role::Admin).await;
    server.add_member(scene.own_team, &bo, Role::Admin).await;
    server.service.erase(nora.account, &Heirs::default(), Actor::default()).await.unwrap();
    assert_eq!(scene.ask(SIGNED).await, "former member");
    let record = post_as(&bo.browser, bo.account, &decision).await.text;
    assert!(record.contains("jonas") && !record.contains("nora"), "{record}");
    assert_eq!(server.service.audit_verify(Some("sample"), None).await.unwrap()[0].error, None);
}

#[testkit::test]
async fn typed_text_and_audited_changes_are_the_sample_persons_and_name_the_player(db: PgPool) {
    let scene = Scene::new(db).await;
    let (nora, jonas) = (&scene.nora, scene.jonas);
    let mut socket = wait_ready(scene.open_as(jonas).await).await;
    socket.insert(10, "Mine. ").await;
    socket.wait_saved().await;
    assert_eq!(db::history::list_writing_tokens(&scene.server.db, scene.proposal).await.unwrap(), [(jonas, "nora".to_owned())]);

    let made = [("team", "sample"), ("title", "His"), ("markdown", "# His\n")];
    nora.rpc(&format!("designs/import?as={jonas}"), &made).await.assert_ok();
    nora.rpc(&format!("designs/labels?as={jonas}"), &[("team", "sample"), ("number", "2"), ("labels", "risky")]).await.assert_ok();
    let by = scene
        .ask("select concat_ws(' ', entry::jsonb #>> '{by,id}', entry::jsonb #>> '{by,played_by,id}') from audit order by nth desc limit 1")
        .await;
    assert_eq!(by, format!("{jonas} {}", nora.account));
}
