//! What Quorum does and says when a code host refuses.

use api::integrations::{ReplaceToken, TestConnection};
use model::design::DesignState;
use model::integration::ConnectionKind::{Gitea, Github, Gitlab};
use model::integration::DeliveryState;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use super::host::{COMMIT, Host, NEXT_COMMIT, TOKEN, accept_design, answer, change_state};
use crate::integrations::fixture::{Answer, Fixture, SLUG};

async fn test(host: &Host<'_>) -> String {
    let f = host.fixture;
    f.service.call(&f.di, TestConnection { team: SLUG.into(), connection: host.id }).await.unwrap().outcome.unwrap()
}

async fn replace_token(host: &Host<'_>, token: &str) {
    let f = host.fixture;
    f.service.call(&f.di, ReplaceToken { team: SLUG.into(), connection: host.id, token: token.into() }).await.unwrap();
}

#[testkit::test]
async fn the_test_only_reads_and_names_the_cause(db: PgPool) {
    let f = Fixture::new(db).await;
    for kind in [Github, Gitea, Gitlab] {
        let host = Host::connect(&f, kind, false).await;
        assert!(test(&host).await.ends_with("then require the status quorum/payments."));
        replace_token(&host, "expired").await;
        assert!(test(&host).await.contains("Replace the token."));
        host.api.answer(|_| Answer::text(200, "<!doctype html>"));
        assert!(test(&host).await.contains("is not at this address"));
        assert!(host.api.take().iter().all(|request| request.method == "GET"));
    }
    let host = Host::connect(&f, Gitlab, false).await;
    host.api.answer(|_| Answer::json(200, json!({ "scopes": ["read_api"] })));
    assert!(test(&host).await.contains("the scope “api”"));
}

#[testkit::test]
async fn githubs_rate_limits_pause_the_whole_connection(db: PgPool) {
    let f = Fixture::new(db).await;
    let host = Host::connect(&f, Github, false).await;
    let reset = (f.service.clock().now() + Duration::minutes(30)).unix_timestamp().to_string();
    host.api.answer(move |_| {
        let limited = Answer::json(403, json!({ "message": "API rate limit exceeded" }));
        limited.header("x-ratelimit-remaining", "0").header("x-ratelimit-reset", &reset)
    });
    host.send(&host.event(8, "D-2", NEXT_COMMIT)).await;
    assert_eq!(host.report(7, "D-1", COMMIT).await.len(), 1);
    assert!(f.connection(host.id).await.problem.unwrap().contains("rate limit"));
    host.api.answer(|_| Answer::json(403, json!({ "message": "You have exceeded a secondary rate limit." })));
    for (seconds, count) in [(29 * 60, 0), (70, 1), (30, 0)] {
        f.server.advance_clock(Duration::seconds(seconds));
        assert_eq!(host.statuses().await.len(), count, "{seconds}");
    }
    host.api.answer(answer);
    f.server.advance_clock(Duration::seconds(40));
    assert_eq!(host.statuses().await.len(), 2);
}

#[testkit::test]
async fn a_status_whose_answer_was_lost_is_not_taken_for_the_old_one(db: PgPool) {
    let f = Fixture::new(db).await;
    let host = Host::connect(&f, Gitlab, false).await;
    accept_design(&f).await;
    change_state(&f, 1, DesignState::Withdrawn, None).await;
    let red = host.report(7, "D-1", COMMIT).await;
    host.api.answer(|request| if request.method == "GET" { answer(request) } else { Answer::status(500) });
    change_state(&f, 1, DesignState::Accepted, None).await;
    assert!(host.statuses().await[0].starts_with("success"));
    let unchanged = json!({ "message": "Cannot transition status via :drop from :failed" });
    host.api.answer(move |request| if request.method == "GET" { answer(request) } else { Answer::json(400, unchanged.clone()) });
    change_state(&f, 1, DesignState::Withdrawn, None).await;
    assert_eq!(host.statuses().await, red);
    let last = f.log(host.id).await.into_iter().find(|line| line.r#type == "status").unwrap();
    assert_eq!(last.state, DeliveryState::Delivered, "GitLab has that state already");
    f.server.advance_clock(Duration::HOUR);
    assert!(host.statuses().await.is_empty(), "the retry does not bring the green one back");
}

#[testkit::test]
async fn a_new_token_makes_up_for_a_status_that_was_refused(db: PgPool) {
    let f = Fixture::new(db).await;
    let host = Host::connect(&f, Github, false).await;
    host.api.answer(|_| Answer::json(403, json!({ "message": "Resource not accessible by personal access token" })));
    host.report(7, "D-1", COMMIT).await;
    let problem = f.connection(host.id).await.problem.unwrap();
    assert!(problem.contains("acme/ledger#7") && problem.contains("Commit statuses: Read and write"), "{problem}");
    host.api.answer(|_| Answer::json(422, json!({ "message": "Validation Failed" })));
    f.deliver_after(Duration::MINUTE).await;
    assert_eq!(f.log(host.id).await[0].state, DeliveryState::Failed);
    host.api.take();
    host.api.answer(answer);
    replace_token(&host, TOKEN).await;
    assert_eq!(host.statuses().await.len(), 1);
}

/// The answer is that of rust-lang/homu#141.
#[testkit::test]
async fn a_forks_commit_that_github_lacks_is_tried_again_quietly_for_a_while(db: PgPool) {
    let f = Fixture::new(db).await;
    let host = Host::connect(&f, Github, false).await;
    let lack = || host.api.answer(|_| Answer::json(422, json!({ "message": format!("No commit found for SHA: {COMMIT}") })));
    lack();
    host.report(7, "D-1", COMMIT).await;
    f.deliver_after(Duration::seconds(10)).await;
    assert_eq!(f.connection(host.id).await.problem, None);
    host.api.answer(answer);
    f.deliver_after(Duration::minutes(2)).await;
    assert_eq!(f.log(host.id).await.iter().map(|line| line.state).collect::<Vec<_>>(), [DeliveryState::Delivered]);

    lack();
    host.report(7, "D-2", COMMIT).await;
    f.deliver_after(Duration::minutes(3)).await;
    assert!(f.connection(host.id).await.problem.unwrap().contains("The commit may be gone"));
}
