//! `push`, `import` and `sync` agree on which design a file is, and `sync` makes none unasked.

use model::role::Role;
use model::token::Scope;
use serde_json::json;
use sqlx::PgPool;

use super::{FILE, QUIET, Repository, TEXT};
use crate::rest::fixture::ApiClient;

/// Returns the token of a pipeline, which may not write in Ada's proposals.
async fn pipeline(Repository { world, .. }: &Repository) -> String {
    ApiClient::new(&world.server, world.team, "pipeline", Role::Editor, Scope::Agent).await.token
}

#[testkit::test(slow)]
async fn what_was_pushed_is_not_proposed_again(db: PgPool) {
    let repository = Repository::new(db).await;
    let (Repository { world, laptop, .. }, token) = (&repository, pipeline(&repository).await);
    let sync = async || laptop.run(0, &["sync", "--commit", "--token", &token]).await;
    repository.shell("text cache >docs/cache.md; text far >drafts/far.md; text secret >docs/secret.md; sed -i s/twice/once/ docs/0001*");
    let (cache, far) = (laptop.push(&["docs/cache.md"]).await, laptop.push(&["drafts/far.md"]).await);
    laptop.push(&["docs/secret.md", "--restricted"]).await;
    assert!(laptop.run(0, &["push", FILE]).await.contains("is the file of D-1"));
    repository.shell("echo More. >>docs/secret.md; by ada; rm -r .quorum");
    world.write(&far, &laptop.read("drafts/far.md").replace("Step 1 ", "Stage 1 ")).await;
    world.approve_and_merge(&far).await;
    sync().await;
    assert_eq!((sync().await.as_str(), repository.numbers().await), (QUIET, json!([1, 2, 3, 4])));
    assert_eq!([repository.proposals(1).await, repository.proposals(2).await, repository.proposals(3).await], [2, 1, 1]);
    assert!(laptop.read("drafts/far.md").contains("Stage 1 "));

    // The branch with this file is not merged yet.
    repository.shell("text late >docs/late.md");
    world.approve_and_merge(&laptop.push(&["docs/late.md"]).await).await;
    repository.shell("rm -r docs/late.md .quorum");
    assert_eq!(sync().await, "docs/late.md: Committed D-5@v1.\n");

    // A later commit waits for the merge, and then is all that its proposal has.
    world.write(&cache, &laptop.read("docs/cache.md").replace("Step 1 ", "Stage 1 ")).await;
    repository.shell("sed -i 's/Step 9 /Part 9 /' docs/cache.md; by cy");
    assert!(sync().await.contains("ada has proposed this file in P-1"));
    world.approve_and_merge(&cache).await;
    laptop.run(1, &["sync", "--token", &token]).await;
    assert_eq!(world.text(&world.newest(2).await).await, laptop.read("docs/cache.md").replace("Step 1 ", "Stage 1 "));
}

#[testkit::test(slow)]
async fn a_file_is_followed_wherever_it_goes(db: PgPool) {
    let repository = Repository::new(db).await;
    let Repository { world, laptop, .. } = &repository;
    let path =
        async || world.reader.get("/teams/payments/archive").await.json::<serde_json::Value>()["designs"][0]["source"]["path"].take();
    for (script, command, new) in [
        ("git mv docs adr; sed -i s/twice/once/ adr/*.md", &["sync"][..], "adr/0001-ledger.md"),
        ("git mv adr rfc; sed -i s/once/often/ rfc/*.md", &["import", "payments", "rfc", "--yes"], "rfc/0001-ledger.md"),
        // Git sees no rename in two commits.
        ("mv rfc .aside; by cy; mv .aside docs; sed -i 's/often/never/; s/$/\\r/' docs/*.md", &["sync", "docs"], FILE),
        ("git mv docs/* drafts", &["sync", "docs"], "drafts/0001-ledger.md"),
    ] {
        repository.shell(&format!("{script}; by cy"));
        let printed = laptop.run(0, command).await;
        assert_eq!((repository.numbers().await, path().await), (json!([1]), json!(new)), "{script}: {printed}");
    }
    repository.bo_approves(1).await.unwrap();
    repository.decide(1, TEXT).await;
    repository.sync(0).await;
    assert_eq!(laptop.read("drafts/0001-ledger.md"), TEXT.replace('\n', "\r\n"));

    repository.shell("git mv drafts/0001-ledger.md drafts/done.md; by cy; text next >drafts/0001-ledger.md; by cy");
    laptop.run(0, &["sync", "drafts"]).await;
    assert_eq!((path().await, world.design("2").await["title"].take()), (json!("drafts/done.md"), json!("Plan next")));

    repository.commit("cy", "private/pay.md", "# What everybody earns\n");
    world.ada.post("/teams/payments/designs/1/path", json!({ "path": "private/pay.md" })).await.assert_ok();
    assert!(laptop.run(0, &["sync", "drafts"]).await.contains("does not contain the text of D-1"));
    assert_eq!(repository.proposals(1).await, 3);
}

#[testkit::test(slow)]
async fn no_design_appears_unasked(db: PgPool) {
    let repository = Repository::new(db).await;
    let Repository { world, laptop, .. } = &repository;
    let import = async |path: &str, action: &str| {
        laptop.write(".corrections", json!({ path: { "action": action } }).to_string());
        laptop.run(0, &["import", "payments", "docs", "--yes", "--corrections", ".corrections"]).await
    };
    repository.shell("text 2 >docs/0002-gone.md; text 3 >docs/0003-notes.md; mkdir src; text build >src/NOTES.md; by cy");
    import("docs/0003-notes.md", "skip").await;
    let deletion = api::designs::DeleteDesign { team: "payments".into(), number: 2, title: "Plan 2".into() };
    world.server.service.call(&repository.owner.caller(), deletion).await.unwrap();
    repository.shell("git mv docs/0003-notes.md docs/0003-minutes.md; echo More. >>docs/0002-gone.md; by cy");
    repository.import("docs").await;
    assert_eq!((laptop.run(0, &["sync"]).await.as_str(), repository.numbers().await), (QUIET, json!([1, 2])));

    import("docs/0003-minutes.md", "create").await;
    // An earlier release remembered no folder.
    sqlx::query("delete from archive_folders").execute(&world.server.db).await.unwrap();
    repository.shell("(text year; echo; echo Status: Draft) >docs/2027-roadmap.md; text code >src/0009-x.md; by cy");
    laptop.run(0, &["sync"]).await;
    assert_eq!(repository.numbers().await, json!([1, 2, 3, 4]));
}

#[testkit::test(slow)]
async fn a_dry_run_tells_each_step_and_takes_none(db: PgPool) {
    let repository = Repository::new(db).await;
    let Repository { world, laptop, .. } = &repository;
    repository.shell("text 2 >docs/0002-a.md; by cy");
    repository.import("docs").await;
    repository.decide(1, &TEXT.replace("twice", "once")).await;
    world.approve_and_merge(&world.create_design("# Cache\n").await.1).await;
    repository.shell("git mv docs/0002-a.md docs/0002-b.md; echo More. >>docs/0002-b.md; text 4 >docs/0004-c.md; by cy");
    let state = async || (world.reader.get("/teams/payments/archive").await.text, repository.git(&["status", "--porcelain=2", "--branch"]));
    let steps = async |options: &[&str]| {
        let answer: serde_json::Value =
            serde_json::from_str(&laptop.run_apart(&[&["sync", "--commit", "--json"], options].concat()).await.0).unwrap();
        answer["steps"].as_array().unwrap().iter().map(|step| (step["path"].clone(), step["outcome"].clone())).collect::<Vec<_>>()
    };
    let (before, told) = (state().await, steps(&["--dry-run"]).await);
    assert_eq!((state().await, told.len()), (before, 5));
    assert_eq!(steps(&[]).await, told);
}

#[testkit::test(slow)]
async fn another_users_checkout_is_not_imported_without_its_authors(db: PgPool) {
    let repository = Repository::new(db).await;
    let mut import = repository.laptop.command(&["import", "payments", "docs", "--yes"]);
    let output = import.env("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1").env("GIT_CONFIG_NOSYSTEM", "1").output().await.unwrap();
    assert!(output.status.code() == Some(2) && String::from_utf8_lossy(&output.stderr).contains("safe.directory"), "{output:?}");
}
