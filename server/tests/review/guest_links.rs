//! What a guest's link opens, for whom, and how it ends.

use model::instance::LiveShare;
use model::role::Role;
use service::Actor;
use sqlx::PgPool;
use time::Duration;

use crate::common::picture;
use crate::review::guest_fixture::{RITA, Review, SENTENCE, Visit};

#[testkit::test]
async fn a_read_link_shows_one_revision_and_takes_no_form(db: PgPool) {
    let review = Review::start(db).await;
    let visit = review.share("read", ("", "")).await;
    review.write("# Ledger\n\nA later thought.\n").await;
    let page = visit.page().await;
    assert!(page.text.contains(SENTENCE) && !page.text.contains("later thought") && !page.text.contains("<script"), "{}", page.text);
    assert!(page.header("cache-control").contains("no-store") && page.header("x-robots-tag") == "noindex", "{:?}", page.headers);
    assert_eq!([visit.ask("Why?").await, visit.answer("approve", "").await], [403, 403]);

    review.send().await;
    let page = visit.page().await.text;
    assert!(page.contains(SENTENCE) && !page.contains("later thought") && page.contains("no longer the current one"), "{page}");
    assert_eq!(review.try_share(&review.ada, 1, "read", ("", "")).await.status, 409, "only the newest revision is shared");
}

#[testkit::test]
async fn a_named_link_opens_only_with_a_code_sent_to_its_address_and_for_seven_days(db: PgPool) {
    let review = Review::start(db).await;
    let visit = review.share("sign_off", RITA).await;
    assert!(!visit.page().await.text.contains("Ledger"), "not even the title");
    visit.post(&[("action", "send_code")]).await;
    let mail = review.next_mail().await;
    assert_eq!(mail.to, RITA.1);
    assert_eq!(visit.post(&[("action", "confirm"), ("code", "wrong")]).await.status, 422);
    assert_eq!((visit.reads().await, visit.ask("Why?").await, visit.answer("approve", "").await), (false, 403, 403));

    visit.post(&[("action", "confirm"), ("code", &mail.code())]).await;
    assert!(visit.reads().await);
    assert_eq!(visit.browser.signed_in_name().await, None, "a guest has no session");
    let forwarded = Visit { browser: review.server.browser(), path: visit.path.clone() };
    assert_eq!((forwarded.post(&[("action", "confirm"), ("code", &mail.code())]).await.status, forwarded.reads().await), (422, false));
    review.server.advance_clock(Duration::days(7));
    assert!(visit.page().await.text.contains("Send me a code"));
}

#[testkit::test]
async fn one_guests_code_or_cookie_does_not_open_the_link_of_another(db: PgPool) {
    let review = Review::start(db).await;
    let sams = review.admit("comment", ("Sam", "sam@bank.example")).await;
    let ritas = Visit { browser: sams.browser.clone(), ..review.share("sign_off", RITA).await };
    assert_eq!((ritas.reads().await, ritas.answer("approve", "").await), (false, 403));
    sams.post(&[("action", "send_code")]).await;
    let answer = ritas.post(&[("action", "confirm"), ("code", &review.next_mail().await.code())]).await;
    assert_eq!((answer.status, ritas.reads().await), (404, false));
}

#[testkit::test]
async fn an_expired_a_revoked_and_an_unknown_link_look_the_same(db: PgPool) {
    let review = Review::start(db).await;
    let unknown = review.server.browser().get("/shared/unknown").await;
    assert_eq!(unknown.status, 404);
    let revoked = review.admit("sign_off", RITA).await;
    review.ada.rpc("shares/revoke", &[("share", &review.shares().await.links[0].id.to_string())]).await.assert_ok();
    assert_eq!((revoked.page().await.text, revoked.answer("approve", "").await), (unknown.text.clone(), 404));
    assert_eq!(review.shares().await.links[0].status, "Shared by ada · revoked by ada");

    let expiring = review.share("read", ("", "")).await;
    review.server.advance_clock(Duration::days(14) - Duration::HOUR);
    assert!(expiring.reads().await);
    review.server.advance_clock(Duration::HOUR);
    assert_eq!(expiring.page().await.text, unknown.text);
}

#[testkit::test]
async fn only_editors_share_and_only_while_the_team_allows_guests(db: PgPool) {
    let review = Review::start(db).await;
    let bo = review.server.create_member(review.team, "bo", Role::Commenter).await;
    let visit = review.admit("comment", RITA).await;
    assert_eq!(review.try_share(&bo, 1, "read", ("", "")).await.status, 403);
    assert_eq!(bo.rpc("shares/revoke", &[("share", &review.shares().await.links[0].id.to_string())]).await.status, 403);
    assert_eq!(review.ada.rpc("teams/guests", &[("team", "payments"), ("allowed", "false")]).await.status, 403);
    assert!(visit.reads().await);

    review.allow_guests(false).await;
    assert_eq!([visit.page().await.status, visit.ask("Why?").await], [404, 404]);
    assert_eq!(review.try_share(&review.ada, 1, "read", ("", "")).await.status, 409);
}

#[testkit::test]
async fn a_link_works_only_while_its_maker_could_make_it_and_ends_when_they_leave(db: PgPool) {
    let review = Review::start(db).await;
    let (visit, service, ada) = (review.share("read", ("", "")).await, &review.server.service, &review.ada);
    for (role, reads) in [(Role::Commenter, false), (Role::Editor, true)] {
        service.ensure_member("payments", &ada.email, role).await.unwrap();
        assert_eq!(visit.reads().await, reads, "{role}");
    }
    for suspended in [true, false] {
        service.suspend(ada.account, suspended, Actor::default()).await.unwrap();
        assert_eq!(visit.reads().await, !suspended);
        let to_ada = review.try_share(&review.di, 1, "comment", ("Ada", &ada.email)).await;
        assert_eq!(to_ada.text.contains("belongs to a suspended account"), suspended);
    }
    review.di.rpc("teams/remove_member", &[("team", "payments"), ("account", &ada.account.to_string())]).await.assert_ok();
    review.server.add_member(review.team, ada, Role::Editor).await;
    assert_eq!(visit.page().await.status, 404);
}

#[testkit::test]
async fn a_restricted_design_keeps_only_its_named_links(db: PgPool) {
    let review = Review::start(db).await;
    let (anyone, rita) = (review.share("read", ("", "")).await, review.admit("comment", RITA).await);
    review.ada.rpc("readers/restrict", &[("team", "payments"), ("number", "1"), ("restricted", "true")]).await.assert_ok();
    assert_eq!([anyone.reads().await, rita.reads().await], [false, true]);
    assert_eq!(review.try_share(&review.ada, 1, "read", ("", "")).await.status, 422);
    assert_eq!(review.try_share(&review.di, 1, "comment", RITA).await.status, 404, "an admin who is no reader");

    review.ada.rpc("readers/restrict", &[("team", "payments"), ("number", "1"), ("restricted", "false")]).await.assert_ok();
    assert_eq!([anyone.reads().await, rita.reads().await], [false, true], "the public link stays dead");
    assert!(review.shares().await.links.iter().any(|link| link.status.ends_with("revoked by ada")));
    assert!(review.share("read", ("", "")).await.reads().await);
}

#[testkit::test]
async fn a_link_opens_the_pictures_of_its_revision_and_no_others(db: PgPool) {
    let review = Review::start(db).await;
    let (server, ada) = (&review.server, review.ada.caller());
    server.add_member(server.create_team("elsewhere").await, &review.ada, Role::Editor).await;
    let add =
        async |team, shade| server.service.add_picture(&ada, team, picture(shade), service::Fidelity::Visual).await.unwrap().to_string();
    let (shown, unused, foreign) = (add("payments", 1).await, add("payments", 2).await, add("elsewhere", 3).await);
    review.write(&format!("# Ledger\n\n![Flow](/pictures/{shown})\n\n![Other](/pictures/{foreign})\n")).await;
    review.send().await;
    let visit = review.admit("comment", RITA).await;
    let path = |name: &str| format!("{}/pictures/{name}", visit.path);
    assert!(visit.page().await.text.contains(&format!(r#"<img src="{}""#, path(&shown))));

    for (name, status) in [(&shown, 200), (&unused, 404), (&foreign, 404)] {
        assert_eq!(visit.browser.get(&path(name)).await.status, status, "{name}");
    }
    assert_eq!(server.browser().get(&path(&shown)).await.status, 404, "without the code");
    assert_eq!(visit.browser.get(&format!("/pictures/{shown}")).await.status, 401);
    review.allow_guests(false).await;
    assert_eq!(visit.browser.get(&path(&shown)).await.status, 404);
}

#[testkit::test]
async fn the_operator_lists_and_revokes_links_without_reading_the_design(db: PgPool) {
    let review = Review::start(db).await;
    let (visit, olive) = (review.admit("comment", RITA).await, review.server.create_account("olive").await);
    review.server.make_operator(&olive).await;
    let listed = olive.rpc("operator/shares", &[]).await;
    assert!(listed.text.contains(RITA.1) && !listed.text.contains("Ledger") && !listed.text.contains(&visit.path["/shared/".len()..]));
    olive.rpc("operator/revoke_share", &[("share", &listed.json::<Vec<LiveShare>>()[0].id.to_string())]).await.assert_ok();
    assert_eq!((visit.page().await.status, olive.rpc("operator/shares", &[]).await.text.as_str()), (404, "[]"));
}

#[testkit::test]
async fn a_guest_can_send_the_longest_comment_in_any_script(db: PgPool) {
    let review = Review::start(db).await;
    let (visit, words) = (review.admit("comment", RITA).await, "語".repeat(20_000));
    assert_eq!(visit.ask(&words).await, 303);
    assert!(visit.page().await.text.contains(&words));
}
