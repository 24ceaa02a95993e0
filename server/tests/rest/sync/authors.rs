//! Who counts as an author of a file, whichever way its text took through git.

use sqlx::PgPool;

use super::Repository;

const OWN: &str = "an author's approval does not count";
const UNKNOWN: &str = "stranger";
const COUNTS: &str = "";

/// Settings that would hide moves and addresses.
const SETTINGS: &str = "git config diff.renames false; git config diff.renameLimit 1; git config log.mailmap true
    git config diff.noprefix true; git config color.ui always; git config mailmap.file .people";

/// A script that leaves the design `$n` at `$f`, and what becomes of Bo's approval. `$d` is a place for a draft.
const NEW_FILES: [(&str, &str); 24] = [
    ("text $n >$d; by bo; git mv $d $f; by cy", OWN),
    ("text $n >$d; by stranger; git mv $d $f; by cy", UNKNOWN),
    ("text $n >$d; by bo; git mv $d $f; echo More. >>$f; by cy", OWN),
    ("text $n >idea; by bo; git mv idea $d; by cy; git mv drafts later; by cy; git mv later/$n.md $f; by cy", OWN),
    ("text $n >$d; by bo; fold -sw 20 $d >$f; rm $d; by cy", OWN),
    ("text $n >$d; by bo; cp $d $f; text other$n >>$f; by cy", OWN),
    ("text $n >$d; by bo; mv $d .aside; by cy; mv .aside $f; by cy", OWN),
    (
        "text $n >$d; by cy; git switch -c b$n; echo Mine. >>$d; by bo; git switch main; git mv $d $f; by cy
         git -c user.email=cy@example.org merge b$n --message Merge",
        OWN,
    ),
    (
        "git switch -c b$n; text $n >$d; by bo; git switch main; git merge --no-ff --no-commit b$n; git mv $d $f; by cy; git branch -d b$n",
        OWN,
    ),
    (
        "git switch -c b$n; text $n >$f; by bo; git switch main; git merge --squash b$n
         git -c user.email=cy@example.org commit --no-edit; git branch -D b$n",
        OWN,
    ),
    ("git switch -c b$n; text $n >$f; by bo; git switch main; git checkout b$n -- $f; by cy", OWN),
    ("text $n >$f; by cy --message 'co-authored-by: B <Bo@Example.org>' --message 'And a last word.'", OWN),
    ("text $n >$f; by cy --author 'Alias <BO@example.org>'; echo 'Cy <cy@example.org> Alias <bo@example.org>' >>.mailmap", OWN),
    ("text $n >$f; by cy --author 'Other <bo@example.org>'; echo 'Cy <cy@example.org> Other <bo@example.org>' >>.people", OWN),
    ("text $n >$f; by home; echo '<bo@example.org> <home@example.org>' >>.mailmap", OWN),
    ("cp docs/flow.png docs/$n.png; by bo; text $n >$f; echo \"![A]($n.png)\" >>$f; by cy", OWN),
    (
        "cp docs/flow.png docs/plot.png; echo '![A](plot.png)' >docs/0000-template.md; by cy; echo >>docs/plot.png; by bo
         text $n | cat - docs/0000-template.md >$f; by cy",
        OWN,
    ),
    ("printf -- '---\\nauthor: Bo <bo@example.org>\\n---\\n' >$f; text $n >>$f; by cy", OWN),
    // Ordinary use: an old address, a reviewer or a git host as the committer, a template, a picture in use, and a path that was used before.
    ("text $n >$f; by old; echo '<cy@example.org> <old@example.org>' >>.mailmap", COUNTS),
    ("text $n >$f; by cy; by bo --amend", COUNTS),
    ("text $n >$f; by noreply --author 'cy <cy@example.org>'", COUNTS),
    ("text $n >drafts/template.md; by bo; cp drafts/template.md $f; echo Mine. >>$f; by cy", COUNTS),
    ("cp docs/flow.png docs/logo.png; echo '![A](logo.png)' >docs/template.md; by bo; text $n | cat - docs/template.md >$f; by cy", COUNTS),
    ("text other$n >$d; by bo; git mv $d drafts/kept.md; by bo; text $n >$d; by cy; git mv $d $f; by cy", COUNTS),
];

/// The same for a design that was imported as accepted.
const CHANGES: [(&str, &str); 5] = [
    ("sed 's/Step 5 needs/Step 5 skips/' $f >$d; by bo; git mv --force $d $f; by cy", OWN),
    ("sed -i 's/Step 5 needs/Step 5 skips/' $f; by bo; cp $f .aside; git checkout HEAD~ -- $f; by cy; cp .aside $f; by cy", OWN),
    ("git mv $f $d; by cy; echo Mine. >>$d; by bo; git mv $d docs/$n-back.md; by cy", OWN),
    ("echo More. >>$f; by cy", COUNTS),
    ("(sed 3d $f; sed -n 3p $f) >.aside; mv .aside $f; by cy", COUNTS),
];

fn play(repository: &Repository, number: i64, script: &str) {
    repository.shell(&format!("n={number} d=drafts/{number}.md f=docs/{number}-plan.md\n{script}"));
}

/// Checks the designs from D-10 on.
async fn assert_approvals(repository: &Repository, cases: &[(&str, &str)]) {
    let mut wrong = Vec::new();
    for (number, (script, expected)) in (10..).zip(cases) {
        let refusal = repository.bo_approves(number).await.err().unwrap_or_default();
        if !refusal.contains(expected) || refusal.is_empty() != expected.is_empty() {
            wrong.push(format!("{script}: {refusal}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[testkit::test(slow)]
async fn of_a_new_file(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.shell(SETTINGS);
    (10..).zip(NEW_FILES).for_each(|(number, (script, _))| play(&repository, number, script));
    repository.sync(0).await;
    assert_approvals(&repository, &NEW_FILES).await;
}

#[testkit::test(slow)]
async fn of_a_change(db: PgPool) {
    let repository = Repository::new(db).await;
    (10..).zip(CHANGES).for_each(|(number, _)| play(&repository, number, "text $n >$f; by bo"));
    repository.import("docs").await;
    (10..).zip(CHANGES).for_each(|(number, (script, _))| play(&repository, number, script));
    repository.sync(0).await;
    assert_approvals(&repository, &CHANGES).await;
}

#[testkit::test(slow)]
async fn of_an_imported_draft(db: PgPool) {
    let repository = Repository::new(db).await;
    let cases = [
        ("text $n >$d; by bo; git mv $d $f; by cy", OWN),
        ("printf -- '---\\nauthor: Cy <cy@example.org>\\n---\\n' >$f; text $n >>$f; by bo", OWN),
        ("text $n >$f; by cy", COUNTS),
    ];
    (10..).zip(cases).for_each(|(number, (script, _))| play(&repository, number, script));
    repository.laptop.run(0, &["import", "payments", "docs", "--yes"]).await;
    assert_approvals(&repository, &cases).await;
}
