//! A commit that says `Approved-by:` has the approved text, whatever git's hooks and filters do.

use sqlx::PgPool;

use super::{FILE, QUIET, Repository, TEXT};

/// For scripts: `hook NAME BODY` installs a hook.
const HOOK: &str = r#"hook() { mkdir -p .hooks; printf '#!/bin/sh\n%s\n' "$2" >.hooks/$1; chmod +x .hooks/$1; }
    git config core.hooksPath .hooks
"#;
const REMOVE: &str = "rm -rf .hooks .git/info/attributes; git config core.autocrlf false";

/// What is installed, the exit code, and what `sync` says.
const CASES: [(&str, i32, &str); 13] = [
    ("hook pre-commit 'sed -i s/payment/fee/ docs/0001*; git add docs'", 1, ".hooks/pre-commit"),
    ("hook pre-commit 'sed -i s/e/E/ docs/*.md; exit 1'", 2, ".hooks/pre-commit"),
    ("hook pre-commit 'echo More. >>docs/0002-cache.md; git add docs'", 1, "docs/0002-cache.md"),
    ("hook pre-commit 'git reset -q HEAD docs; date +%N >other; git add other; rm other'", 1, ".hooks/pre-commit"),
    ("hook post-commit 'sed -i s/payment/fee/ docs/0001*; git -c core.hooksPath=none commit -qa --amend -C HEAD'", 1, ".hooks/post-commit"),
    ("hook commit-msg 'echo Approved-by: eve >>$1'", 1, ".hooks/commit-msg"),
    ("git config filter.tidy.clean \"sed s/Word.$n/word/\"; echo '*.md filter=tidy' >.git/info/attributes", 1, "filter “tidy”"),
    ("hook pre-commit 'sed -i s/e/E/ docs/*.md'", 0, "Committed"),
    ("hook pre-commit 'date +%N >contents.txt; git add contents.txt'", 0, "contents.txt"),
    ("hook commit-msg 'echo Change-Id: I12 >>$1'", 0, "Committed"),
    (r#"hook pre-commit 'sed -i "s/$/\r/" docs/0001*; git add docs'"#, 0, "Committed"),
    (r#"hook pre-commit 'git diff --cached --name-only -- "*.md" | grep -q ledger'"#, 0, "Committed"),
    ("git config core.autocrlf input", 0, "Committed"),
];

#[testkit::test]
#[ignore = "exhaustive: make prove ONLY=sweeps"]
async fn an_altered_commit_is_taken_back_and_the_next_run_works(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.commit("cy", "docs/0002-cache.md", "# Cache\n");
    repository.import("docs").await;
    let state = || (repository.git(&["rev-parse", "HEAD"]), repository.git(&["status", "--porcelain"]));
    for (index, (script, code, said)) in CASES.into_iter().enumerate() {
        let (before, text) = (state(), format!("{TEXT}\nWord {index}.\n"));
        repository.decide(1, &text).await;
        repository.shell(&format!("n={index}; {HOOK}{script}"));
        let printed = repository.sync(code).await;
        assert!(printed.contains(said), "{script}: {printed}");
        assert_eq!((state().0 == before.0, state().1), (code != 0, String::new()), "{script}");
        if script.contains("exit 1") {
            repository.laptop.run(0, &["sync", "docs", "--commit", "--no-hooks"]).await;
        }
        repository.shell(REMOVE);
        if code != 0 {
            repository.sync(0).await;
        }
        assert_eq!(repository.git(&["show", &format!("HEAD:{FILE}")]).replace('\r', ""), text, "{script}");
    }
    assert_eq!((repository.sync(0).await.as_str(), repository.proposals(1).await), (QUIET, CASES.len() + 1));
    repository.shell("echo Altered. >>docs/0001-ledger.md; git commit --all --amend --no-edit");
    assert!(repository.sync(1).await.contains("names D-1@v14, but contains a different text"));
}

#[testkit::test(slow)]
async fn staged_and_unstaged_work_stays(db: PgPool) {
    let repository = Repository::new(db).await;
    repository.commit("cy", "code.txt", "Old.");
    repository.commit("cy", "saved.txt", "Old.");
    repository.decide(1, &TEXT.replace("twice", "thrice")).await;
    repository.shell("printf Staged. >code.txt; git add code.txt; printf Unstaged. >code.txt");
    for (script, code) in [
        ("hook pre-commit 'printf Saved. >saved.txt; exit 1'", 2),
        ("hook post-commit 'sed -i s/payment/fee/ docs/0001*; git -c core.hooksPath=none commit -qa --amend -C HEAD'", 1),
        ("hook pre-commit 'git add --update'", 0),
    ] {
        repository.shell(&format!("{REMOVE}; {HOOK}{script}"));
        repository.sync(code).await;
        let work = [repository.git(&["show", ":code.txt"]), repository.laptop.read("code.txt"), repository.laptop.read("saved.txt")];
        assert_eq!(work, ["Staged.", "Unstaged.", "Saved."], "{script}");
    }
}
