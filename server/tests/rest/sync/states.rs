//! Reverts and successors pass between git and Quorum.

use model::design::DesignState;
use serde_json::json;
use sqlx::PgPool;

use super::{FILE, QUIET, Repository, TEXT};

#[testkit::test(slow)]
async fn a_reverted_commit_leaves_its_proposal(db: PgPool) {
    let repository = Repository::new(db).await;
    let (world, reviewed) = (&repository.world, TEXT.replace("One table", "A log"));
    for (is_edited, state) in [(false, "closed"), (true, "draft")] {
        repository.commit("cy", FILE, TEXT.replace("twice", "once"));
        repository.sync(0).await;
        if is_edited {
            world.write(&world.newest(1).await, &reviewed.replace("twice", "once")).await;
        }
        repository.git(&["revert", "--no-edit", "HEAD"]);
        assert!(repository.sync(0).await.contains("undone in git"));
        assert_eq!((repository.sync(0).await.as_str(), &world.design("1/proposals").await["items"][0]["state"]), (QUIET, &json!(state)));
    }
    assert_eq!(world.text(&world.newest(1).await).await, reviewed);

    // A commit that lands again is sent again.
    repository.commit("cy", FILE, TEXT.replace("twice", "often"));
    repository.sync(0).await;
    repository.commit("cy", FILE, TEXT.replace("twice", "never"));
    for word in ["never", "often", "never"] {
        repository.sync(0).await;
        assert_eq!(world.text(&world.newest(1).await).await, reviewed.replace("twice", word));
        repository.git(&["revert", "--no-edit", "HEAD"]);
    }
    repository.commit("cy", FILE, TEXT);

    // A clone that is behind has reverted nothing.
    repository.commit("cy", FILE, TEXT.replace("twice", "once"));
    repository.sync(0).await;
    repository.git(&["reset", "--hard", "HEAD~"]);
    assert_eq!(repository.sync(0).await, QUIET);
}

#[testkit::test(slow)]
async fn superseded_by_passes_both_ways(db: PgPool) {
    let repository = Repository::new(db).await;
    let Repository { world, laptop, .. } = &repository;
    let set = async |number, state, successor| {
        let step = api::designs::ChangeDesignState { team: "payments".into(), number, state, successor, reason: "So.".into() };
        world.server.service.call(&repository.owner.caller(), step).await.unwrap();
    };
    repository.shell("text 2 >docs/0002-log.md");
    let text = TEXT.replace("Every", "Status: Superseded\u{a0}by [the log](0002-log.md)\n\nEvery");
    repository.commit("cy", FILE, format!("\u{feff}{}", text.replace('\n', "\r\n")));
    for design in [1, 2] {
        repository.sync(0).await;
        assert_eq!(world.design("1").await["state"], "accepted", "both texts need their review first");
        repository.bo_approves(design).await.unwrap();
    }
    assert!(repository.sync(0).await.contains("D-1 is now superseded by D-2."));
    assert_eq!((repository.sync(0).await.as_str(), &world.design("1").await["state"]), (QUIET, &json!("superseded")));

    set(1, DesignState::Accepted, None).await;
    assert!(repository.sync(0).await.contains("D-1 was not marked as superseded"));
    set(2, DesignState::Superseded, Some(1)).await;
    repository.sync(0).await;
    let list = repository.git(&["show", "HEAD:docs/SUPERSEDED.md"]);
    assert!(list.ends_with("- [D-2](/docs/0002-log.md) is superseded by [D-1](/docs/0001-ledger.md).\n"), "{list}");
    set(2, DesignState::Accepted, None).await;
    repository.sync(0).await;
    assert!(!laptop.0.path().join("docs/SUPERSEDED.md").exists());
    assert_eq!((repository.git(&["status", "--porcelain"]).as_str(), repository.numbers().await), ("", json!([1, 2])));
}

#[testkit::test(slow)]
async fn an_exports_note_passes_through_every_command_without_becoming_text(db: PgPool) {
    let repository = Repository::new(db).await;
    let Repository { world, laptop, .. } = &repository;
    let set = async |state| {
        let step = api::designs::ChangeDesignState { team: "payments".into(), number: 1, state, successor: None, reason: "So.".into() };
        world.server.service.call(&repository.owner.caller(), step).await.unwrap();
    };
    set(DesignState::Withdrawn).await;
    laptop.run(0, &["export", "payments", ".out"]).await;
    let file = laptop.read(&format!(".out/{FILE}"));
    assert!(file.contains("\n> **Withdrawn on ") && file.ends_with(TEXT), "{file}");
    let download = repository.owner.browser.get("/teams/payments/designs/1/export").await;
    assert_eq!(download.text, file);

    repository.commit("cy", FILE, &file);
    repository.sync(0).await;
    repository.import("docs").await;
    for command in ["pull", "push"] {
        laptop.run(0, &[command, FILE]).await;
    }
    assert_eq!((repository.sync(0).await.as_str(), repository.proposals(1).await, laptop.read(FILE)), (QUIET, 1, file.clone()));

    set(DesignState::Accepted).await;
    laptop.write(FILE, file.replace("twice", "once"));
    laptop.run(0, &["push", FILE]).await;
    assert_eq!(world.text(&world.newest(1).await).await, TEXT.replace("twice", "once"));
}
