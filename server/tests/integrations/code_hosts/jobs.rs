//! The check by a job in a pipeline, where the code host cannot reach Quorum.

use api::pull_requests::{CheckPullRequest, PullRequestTexts};
use api::readers::SetRestricted;
use model::token::Scope;
use serde_json::{Value, json};
use sqlx::PgPool;

use super::host::accept_design;
use crate::integrations::fixture::{Fixture, SLUG};
use crate::operating::support::{quorum, run, url_of};

#[testkit::test(slow)]
async fn the_command_asks_about_the_designs_that_a_file_names(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let token = f.service.issue_token(f.vi.account, f.team, "test", Scope::Read, None).await.unwrap();
    let file = tempfile::NamedTempFile::new().unwrap();
    let (event, long) = (json!({ "pull_request": { "title": "Books", "body": null, "head": { "ref": "d-1-books" } } }), "ü".repeat(60_000));
    let ask = ["gate", SLUG, "--named-in", file.path().to_str().unwrap(), "--requires-design", "--json"];
    for (text, code, why) in [
        (event.to_string(), 0, "D-1 is approved and current."),
        (format!("\u{feff}Books\r\n\r\n{long}\r\nDesign: D-1@v2\r\n"), 1, "Held by D-1@v2. Version 2 is not accepted yet."),
        ("A typo".into(), 1, "Name a design of payments, such as with a line “Design: D-12”."),
    ] {
        std::fs::write(&file, text).unwrap();
        let remote = quorum("", &[&ask[..], &["--server", &f.server.url, "--token", &token]].concat());
        for mut command in [remote, quorum(&url_of(&f.db), &ask)] {
            let done = run(&mut command).await;
            assert_eq!((done.code, &serde_json::from_str::<Value>(&done.out).unwrap()["why"]), (Some(code), &json!(why)));
        }
    }
}

#[testkit::test]
async fn a_restricted_design_passes_only_for_its_readers(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    f.service.call(&f.di, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    let texts = PullRequestTexts { title: Some("D-1".into()), ..PullRequestTexts::default() };
    let check = CheckPullRequest { team: SLUG.into(), texts, requires_design: false };
    assert!(f.service.call(&f.di, check.clone()).await.unwrap().passes);
    assert_eq!(f.service.call(&f.vi, check.clone()).await.unwrap().why, "D-1 does not exist or is restricted.");
    assert_eq!(f.service.call(&f.eve, check).await.unwrap_err().status(), 404);
}
