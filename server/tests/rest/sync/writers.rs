//! The authors and dates that a design takes from git.

use serde_json::{Value, json};
use sqlx::PgPool;

use super::Repository;

/// A script that leaves a design at `$f`, the authors that it shows, and whether Bo's approval merges it.
const CASES: [(&str, &[&str], bool); 7] = [
    ("text $n >$d; by cy; git mv $d $f; by bo", &["cy"], true),
    ("text $n >$d; by cy; git mv $d $f; by stranger", &["cy"], true),
    ("text $n >$d; by cy; git mv $d $f; echo Not. >>$f; by bo", &["cy"], false),
    ("text $n >$d; by cy; (sed 3d $d; sed -n 3p $d) >$f; rm $d; by stranger", &["cy"], false),
    ("text $n >$f; by cy; echo More. >>$f; by bo --author 'tidy[bot] <bo@example.org>'", &["cy"], false),
    ("text $n >$f; by tidy-bot; echo More. >>$f; by cy", &["cy"], false),
    ("text $n >$f; text a >docs/91-a.md; text b >docs/92-b.md; by bo; git commit --amend --message 'Move the designs here'", &[], false),
];

async fn origin(repository: &Repository, number: i64) -> Value {
    let query = sqlx::query_scalar("select origin from sources join designs on designs.id = sources.design where number = $1");
    query.bind(number).fetch_one(&repository.world.server.db).await.unwrap()
}

async fn assert_authors(db: PgPool, command: &[&str]) {
    let repository = Repository::new(db).await;
    for (number, (script, ..)) in (10..).zip(CASES) {
        repository.shell(&format!("n={number} d=drafts/{number}.md f=docs/{number}-plan.md\n{script}"));
    }
    repository.laptop.run(0, command).await;
    for (number, (script, shown, merges)) in (10..).zip(CASES) {
        assert_eq!(origin(&repository, number).await["authors"], json!(shown), "{script}");
        assert_eq!(repository.bo_approves(number).await.is_ok(), merges, "{script}");
    }
}

#[testkit::test(slow)]
async fn an_import_shows_no_movers_or_bots_but_whoever_changed_the_text_counts(db: PgPool) {
    assert_authors(db, &["import", "payments", "docs", "--yes"]).await;
}

#[testkit::test(slow)]
async fn sync_does_the_same(db: PgPool) {
    assert_authors(db, &["sync", "docs"]).await;
}

#[testkit::test(slow)]
async fn a_commit_shows_whether_the_day_comes_first(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.shell("echo 'Date: 05/02/2018' >docs/2-a.md; by cy --date 2018-05-03T12:00:00");
    repository.import("docs").await;
    assert_eq!(origin(&repository, 2).await["date"], "2018-05-02");
}

#[testkit::test(slow)]
async fn a_design_keeps_its_date_when_a_stub_stays_at_its_old_path(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.shell("echo '# Depots' >docs/depots.md; by cy --date 2018-05-03T12:00:00");
    repository.shell("mv docs/depots.md docs/2-a.md; echo 'WARNING: This page has moved to [2](2-a.md)' >docs/depots.md; by cy");
    repository.import("docs").await;
    assert_eq!(origin(&repository, 2).await["date"], "2018-05-03");
}

#[testkit::test(slow)]
async fn the_authors_or_else_the_admins_are_told_of_a_draft_that_sync_makes(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.shell("echo More. >>docs/0001-ledger.md; by bo; text a >docs/2-a.md; by cy; text b >docs/3-b.md; by stranger");
    repository.sync(0).await;
    let told = "select designs.number, accounts.name from inbox
        join proposals on proposals.id = inbox.proposal join designs on designs.id = proposals.design join accounts on accounts.id = inbox.account
        where inbox.detail ? 'synced' and untold_since is not null order by 1";
    let told: Vec<(i32, String)> = sqlx::query_as(told).fetch_all(&repository.world.server.db).await.unwrap();
    assert_eq!(told, [(1, "bo".into()), (2, "cy".into()), (3, repository.owner.name.clone())]);
}
