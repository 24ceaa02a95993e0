//! `DATABASE_URL` lists a standby and its primary, and the standby is promoted while the server runs.

use super::cluster::Cluster;
use crate::rooms::client::{Client, document};
use crate::rooms::process::{Process, create_token};
use crate::rooms::support::World;

#[testkit::test(slow)]
async fn the_writable_host_is_used_before_and_after_a_failover() {
    let mut primary = Cluster::start();
    let db = primary.connect().await;
    db::MIGRATIONS.run(&db).await.unwrap();
    let world = World::new(&db).await;
    let token = create_token(&world, &world.ada).await;
    world.rooms.shutdown().await;
    let standby = primary.standby();
    let promoted = standby.connect().await;
    let (first, second) = (promoted.connect_options().get_port(), db.connect_options().get_port());
    let url = format!("postgres://postgres@127.0.0.1:{first},127.0.0.1:{second}/postgres?target_session_attrs=read-write");
    db.close().await;

    let process = Process::start_with(&db, &[("DATABASE_URL", &url)]).await;
    let mut ada = Client::connect(format!("{}/sync/{}?token={token}&acks=1", process.socket_url(), world.document), document()).await;
    ada.until(|ada| ada.step2_received > 0 && ada.step1_received > 0).await;
    ada.insert(0, "before").await;
    ada.wait_saved().await;

    // A clean shutdown sends everything to the standby first.
    primary.close();
    ada.insert(6, " and after").await;
    ada.until(|ada| ada.modes.last() == Some(&1)).await;
    sqlx::raw_sql("select pg_promote()").execute(&promoted).await.unwrap();
    ada.wait_saved().await;
    assert_eq!(process.text(&token, world.document).await, "before and after");
}
