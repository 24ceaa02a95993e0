//! The text of a restricted design becomes no design that everybody reads.

use serde_json::{Value, json};
use sqlx::PgPool;

use super::Repository;

/// What happens to the file `$f` of the restricted design `$n`.
const CASES: [&str; 9] = [
    "git mv $f docs/$n-moved.md",
    "git mv $f docs/$n-moved.md; echo More. >>docs/$n-moved.md",
    "git mv $f drafts/$n.md; by cy; echo More. >>drafts/$n.md; by cy; git mv drafts/$n.md docs/1$n-back.md",
    "cp $f docs/1$n-copy.md",
    "sed 1d $f | fold -sw 20 >docs/1$n-copy.md; text other$n >>docs/1$n-copy.md",
    "head -2 $f >docs/$n-moved.md; text other$n >>docs/$n-moved.md; rm $f",
    "mv $f .aside; by cy; echo More. >>.aside; mv .aside docs/1$n-back.md",
    "git mv docs/$n-plan/costs.md docs/1$n-costs.md",
    "git mv docs/$n-plan docs/$n-moved; git mv $f docs/$n-moved.md; echo More. >>docs/$n-moved/costs.md",
];

async fn restrict(repository: &Repository, number: i32) {
    let request = api::readers::SetRestricted { team: "payments".into(), number, restricted: true };
    repository.world.server.service.call(&repository.owner.caller(), request).await.unwrap();
}

/// Returns the paths of the designs and the files that everybody reads.
async fn open_paths(repository: &Repository) -> Vec<String> {
    let inventory: Value = repository.world.reader.get("/teams/payments/archive").await.json();
    let designs = inventory["designs"].as_array().unwrap().iter().map(|design| design["source"]["path"].as_str().unwrap().to_owned());
    designs.chain(inventory["files"].as_object().unwrap().keys().cloned()).collect()
}

#[testkit::test(slow)]
async fn however_its_file_is_moved_or_copied(db: PgPool) {
    let repository = Repository::new(db).await;
    let play = |number: i32, script: &str| repository.shell(&format!("n={number} f=docs/{number}-plan.md\n{script}; by cy"));
    for (number, _) in (10..).zip(CASES) {
        play(number, "text $n >$f; mkdir docs/$n-plan; text costs$n >docs/$n-plan/costs.md");
    }
    play(19, "text $n >$f");
    repository.import("docs").await;
    for (number, script) in (10..).zip(CASES) {
        restrict(&repository, number).await;
        play(number, &format!("{script}; rm -rf docs/$n-plan"));
    }
    play(19, "cp docs/13-plan.md $f");
    play(20, "text $n >$f");

    // Ada cannot read them, and the admin can.
    let admin = repository.admin.as_str();
    for arguments in [
        &["sync", "docs"][..],
        &["import", "payments", "docs", "--yes"],
        &["sync", "docs", "--token", admin],
        &["import", "payments", "docs", "--yes", "--token", admin],
    ] {
        let printed = repository.laptop.run(0, arguments).await;
        assert_eq!(open_paths(&repository).await, [super::FILE, "docs/19-plan.md", "docs/20-plan.md"], "{arguments:?}: {printed}");
        assert_eq!(repository.proposals(19).await, 1, "{arguments:?}");
        assert!(printed.contains("restricted design"), "{arguments:?}: {printed}");
    }
}

#[testkit::test(slow)]
async fn nor_by_a_request_that_has_no_history(db: PgPool) {
    let repository = Repository::new(db).await;
    restrict(&repository, 1).await;
    let text = super::TEXT.replace('\n', "\r\n");
    let file = json!({ "path": "moved.md", "text": text, "fingerprint": "1", "title": "Ledger", "state": "proposed" });
    let answer = repository.world.ada.post("/teams/payments/archive/designs", file).await;
    assert_eq!(answer.problem_code(), "restricted-copy");
}

#[testkit::test(slow)]
async fn its_template_is_no_secret(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.shell("text house >docs/template.md; by cy; cp docs/template.md docs/2-plan.md; text foreign >docs/3-plan.md; by cy");
    repository.laptop.run(0, &["import", "payments", "docs", "--yes", "--restricted", "--token", &repository.admin]).await;
    repository.import("docs").await;
    assert_eq!(open_paths(&repository).await, [super::FILE, "docs/template.md"]);

    repository.shell("(text 4; text house) >docs/4-plan.md; (text 5; text foreign) >docs/5-plan.md; by cy");
    assert!(repository.sync(0).await.contains("docs/5-plan.md: It contains text from a restricted design"));
    repository.laptop.run(0, &["sync", "docs", "--allow-copy", "docs/5-plan.md"]).await;
    assert_eq!(open_paths(&repository).await, [super::FILE, "docs/4-plan.md", "docs/5-plan.md", "docs/template.md"]);
}

#[testkit::test(slow)]
async fn an_import_can_restrict_what_it_creates(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.shell("text 2 >docs/2-plan.md; mkdir docs/2-plan; text costs >docs/2-plan/costs.md; text index >docs/README.md; by cy");
    repository.laptop.run(0, &["import", "payments", "docs", "--yes", "--restricted", "--token", &repository.admin]).await;
    repository.shell("cp docs/2-plan.md docs/3-copy.md; by cy");
    repository.laptop.run(0, &["import", "payments", "docs", "--yes", "--restricted"]).await;
    assert_eq!(open_paths(&repository).await, [super::FILE]);
    repository.world.ada.get("/teams/payments/designs/3").await.assert_ok();
}
