//! A checkout's files are sent byte for byte, so those with Obsidian's hidden remarks stay behind.

use serde_json::json;
use sqlx::PgPool;

use super::{FILE, Repository, TEXT};

async fn assert_remarks_need_the_option(db: PgPool, command: &[&str]) {
    let repository = Repository::new(db).await;
    let Repository { world, laptop, admin, .. } = &repository;
    let run = async |options: &[&str]| laptop.run(0, &[command, &["--token", admin], options].concat()).await;
    let changed = format!("{TEXT}\nIt is cheap. %%Not for long.%%\n");
    repository.commit("cy", FILE, &changed);
    repository.commit("cy", "docs/0002-cache.md", "# Cache\n\n```mermaid\n%% one\n%% two\ngraph\n```\n");
    repository.commit("cy", "docs/0003-pay.md", "# Pay\n\n%%Ask about the budget.%%\n");
    repository.commit("cy", "docs/template.md", "# Title\n\n%%Copied from the merger.%%\n");

    let printed = run(&[]).await;
    assert_eq!(printed.matches("--allow-remarks").count(), 3, "{printed}");
    assert_eq!((repository.numbers().await, repository.proposals(1).await), (json!([1, 2]), 1));
    assert!(!world.reader.get("/teams/payments/archive").await.text.contains("template.md"));

    run(&["--allow-remarks"]).await;
    assert_eq!(repository.numbers().await, json!([1, 2, 3]));
    assert_eq!(world.text(&world.newest(1).await).await, changed);

    // A remark that Quorum has already holds up no later change, but a new remark does.
    let later = format!("{changed}\nMore.\n");
    for text in [later.clone(), format!("{later}\n%%And less.%%\n")] {
        repository.commit("cy", FILE, text);
        run(&[]).await;
        assert_eq!(world.text(&world.newest(1).await).await, later);
    }
}

#[testkit::test(slow)]
async fn an_import_skips_a_file_with_remarks(db: PgPool) {
    assert_remarks_need_the_option(db, &["import", "payments", "docs", "--yes"]).await;
}

#[testkit::test(slow)]
async fn sync_does_the_same(db: PgPool) {
    assert_remarks_need_the_option(db, &["sync", "docs"]).await;
}

#[testkit::test(slow)]
async fn so_does_a_restricted_import_because_readers_are_added_later(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.commit("cy", "docs/2-pay/README.md", "# Pay\n\nIt rises.\n");
    repository.commit("cy", "docs/2-pay/notes.md", "# Notes\n\n%%Not for Bo.%%\n");
    repository.commit("cy", "docs/3-rent.md", "# Rent\n\n%%Ask about the budget.%%\n");
    let printed = repository.laptop.run(0, &["import", "payments", "docs", "--yes", "--restricted", "--token", &repository.admin]).await;
    assert_eq!(printed.matches("--allow-remarks").count(), 2, "{printed}");
    assert_eq!(repository.numbers().await, json!([1, 2]));
}
