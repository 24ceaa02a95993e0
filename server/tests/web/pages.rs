//! Pages that are rendered at the same time.

use futures::future::join_all;
use model::role::Role;
use service::DesignImport;
use sqlx::PgPool;

use crate::common::Server;

#[testkit::test]
async fn concurrently_rendered_pages_do_not_leak_into_each_other(db: PgPool) {
    let server = Server::start(db).await;
    let mut readers = Vec::new();
    for slug in ["apricots", "brambles"] {
        let person = server.create_member(server.create_team(slug).await, slug, Role::Editor).await;
        let import = DesignImport { title: format!("All about {slug}"), markdown: "Words.\n".into(), restricted: false };
        server.service.import_design(&person.caller(), slug, import).await.expect("a design");
        readers.push((slug, person.browser));
    }
    for path in ["", "/designs/1", "/designs/1/proposals/1/write", "/designs/1/proposals/1/read"] {
        let reads = readers.iter().cycle().take(16).map(|(slug, browser)| async move {
            let page = browser.get(&format!("/teams/{slug}{path}")).await;
            assert_eq!(page.status, 200, "{path}: {}", page.text);
            let named: Vec<&str> = ["apricots", "brambles"].into_iter().filter(|name| page.text.contains(name)).collect();
            assert_eq!(named, [*slug], "{path}");
        });
        join_all(reads).await;
    }
}
