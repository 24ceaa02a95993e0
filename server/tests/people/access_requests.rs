//! The e-mail about a request for access that no reader can answer.

use model::role::Role;
use sqlx::PgPool;

use crate::common::{Server, ServerOptions};

#[testkit::test]
async fn admins_are_mailed_only_the_number(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
    let team = server.create_team("payments").await;
    let (ada, bo) = (server.create_member(team, "ada", Role::Editor).await, server.create_member(team, "bo", Role::Editor).await);
    server.create_member(team, "di", Role::Admin).await;
    ada.rpc("designs/create", &[("team", "payments"), ("title", "Layoffs"), ("template", "blank")]).await.assert_ok();
    ada.rpc("readers/restrict", &[("team", "payments"), ("number", "1"), ("restricted", "true")]).await.assert_ok();
    server.service.suspend(ada.account, true, service::Actor::default()).await.unwrap();
    bo.rpc("readers/ask", &[("team", "payments"), ("number", "1")]).await.assert_ok();
    let mail = server.mail.as_ref().unwrap().next().await;
    assert!(mail.to.contains("di@example.org"));
    assert!(mail.text.contains("D-1") && mail.text.contains("/settings/access") && !mail.text.contains("Layoffs"), "{}", mail.text);
}
