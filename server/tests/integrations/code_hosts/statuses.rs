//! What a pull request's status says, and when it changes.

use api::designs::{ArchiveDesign, CreateProposal, DeleteDesign, GetDesign, SetReviewBy};
use api::integrations::SendAgain;
use api::proposals::MergeProposal;
use api::readers::SetRestricted;
use api::team_life::{MoveDesign, RenameTeam};
use model::design::DesignState;
use model::integration::ConnectionKind::{Gitea, Github, Gitlab};
use model::review::Verdict;
use serde_json::json;
use sqlx::PgPool;
use tempfile::TempDir;
use time::Duration;

use super::host::{COMMIT, Host, NEXT_COMMIT, accept_design, change_state, design};
use crate::common::{Server, ServerOptions};
use crate::integrations::fixture::{Fixture, KEY, SLUG, integrations};
use crate::integrations::keys::back_up;
use crate::operating::support::{empty_database, quorum, succeed};

const GREEN: &str = "success: D-1 is approved and current.";
const NOTHING: [&str; 0] = [];

#[testkit::test]
async fn in_each_host_a_pull_request_is_held_until_the_merge_and_after_a_withdrawal(db: PgPool) {
    let f = Fixture::new(db).await;
    let mut hosts = Vec::new();
    for (kind, red) in [(Github, "failure"), (Gitea, "failure"), (Gitlab, "failed")] {
        let host = Host::connect(&f, kind, false).await;
        assert_eq!(host.report(7, "D-1 Ledger", COMMIT).await, [format!("{red}: D-1 does not exist or is restricted.")]);
        hosts.push((host, red));
    }
    let expect = async |why: &str| {
        for (host, red) in &hosts {
            assert_eq!(host.statuses().await, [if why == GREEN { why.into() } else { format!("{red}: Held by D-1. {why}") }]);
        }
    };
    let proposal = f.approved_proposal().await;
    expect("It has no accepted version yet.").await;
    f.service.call(&f.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    expect(GREEN).await;
    change_state(&f, 1, DesignState::Withdrawn, None).await;
    expect("It was withdrawn.").await;
    let names: Vec<String> = design(&f, 1).await.pull_requests.into_iter().map(|pull| pull.name).collect();
    assert!(names.len() == 3 && names.contains(&"acme/ledger!7".into()), "{names:?}");
}

#[testkit::test]
async fn the_code_of_an_amendment_waits_for_that_proposal_and_each_commit_gets_one_status(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let host = Host::connect(&f, Github, false).await;
    let propose = CreateProposal { team: SLUG.into(), number: 1, title: "Shorter".into(), why: String::new() };
    let (proposal, _) = f.service.call(&f.ada, propose).await.unwrap();
    assert_eq!(host.report(7, "D-1/P-3", COMMIT).await, ["failure: Held by D-1/P-3. It has no proposal P-3."]);
    assert_eq!(host.report(7, "D-1/P-2", COMMIT).await, ["failure: Held by D-1/P-2. P-2 is not merged yet."]);
    assert_eq!(host.report(7, "D-1/P-2, shorter", COMMIT).await, NOTHING);
    f.write(&f.ada, proposal, "# Ledger\n\nShort.\n").await;
    f.send(proposal).await.unwrap();
    f.review(&f.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(host.statuses().await, NOTHING);
    f.service.call(&f.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert_eq!(host.statuses().await, ["success: D-1/P-2 is approved and current."]);

    host.send(&host.event(7, "D-1/P-2", NEXT_COMMIT)).await;
    f.deliver().await;
    let [request] = &host.api.take()[..] else { panic!("one status") };
    assert!(request.path.ends_with(NEXT_COMMIT));
    assert_eq!(request.json()["target_url"], format!("{}/teams/payments/designs/1/proposals/2", f.server.url));
    let last = f.log(host.id).await.remove(0);
    assert_eq!(last.outcome.as_deref(), Some("acme/ledger#7 passes."));
    f.service.call(&f.di, SendAgain { team: SLUG.into(), connection: host.id, delivery: last.id }).await.unwrap();
    assert_eq!(host.statuses().await.len(), 1);
}

#[testkit::test]
async fn whatever_ends_a_design_turns_its_status_red_without_a_title(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    accept_design(&f).await;
    let (host, team) = (Host::connect(&f, Github, false).await, || SLUG.to_owned());
    assert_eq!(host.report(7, "D-1", COMMIT).await, [GREEN]);
    for (is_on, expected) in [(true, "failure: D-1 does not exist or is restricted."), (false, GREEN)] {
        f.service.call(&f.di, SetRestricted { team: team(), number: 1, restricted: is_on }).await.unwrap();
        assert_eq!(host.statuses().await, [expected]);
    }
    for (is_on, expected) in [(true, "failure: Held by D-1. It is archived."), (false, GREEN)] {
        f.service.call(&f.di, ArchiveDesign { team: team(), number: 1, archived: is_on }).await.unwrap();
        assert_eq!(host.statuses().await, [expected]);
    }
    change_state(&f, 1, DesignState::Superseded, Some(2)).await;
    assert_eq!(host.statuses().await, ["failure: Held by D-1. It was superseded."]);
    change_state(&f, 1, DesignState::Accepted, None).await;
    let tomorrow = (f.service.clock().now() + Duration::DAY).date();
    f.service.call(&f.di, SetReviewBy { team: team(), number: 1, date: Some(tomorrow) }).await.unwrap();
    assert_eq!(host.statuses().await, [GREEN]);
    f.server.advance_clock(Duration::days(3));
    f.service.clean_up().await;
    assert!(host.statuses().await[0].starts_with("failure: Held by D-1. It was due for another review by"));

    let join = "insert into members (team, account, role, joined_at) values (team_of('elsewhere'), $1, 'admin', now())";
    sqlx::query(join).bind(f.di.account.0).execute(&f.db).await.unwrap();
    f.service.call(&f.di, MoveDesign { team: team(), number: 1, to: "elsewhere".into() }).await.unwrap();
    let (there, held) =
        (|| "elsewhere".to_owned(), "failure: Held by D-1. It was moved to elsewhere/D-1, which does not pass or is restricted.");
    assert_eq!(host.statuses().await, [held], "it is still overdue");
    f.service.call(&f.di, SetReviewBy { team: there(), number: 1, date: None }).await.unwrap();
    assert_eq!(host.statuses().await, [GREEN]);
    for (who, count) in [(&f.di, 1), (&f.eve, 0)] {
        assert_eq!(f.service.call(who, GetDesign { team: there(), number: 1 }).await.unwrap().pull_requests.len(), count);
    }
    f.service.call(&f.di, SetRestricted { team: there(), number: 1, restricted: true }).await.unwrap();
    assert_eq!(host.statuses().await, [held]);
    let (number, _) = f.create_design().await;
    assert_eq!(host.report(7, "D-2 and D-3", COMMIT).await, ["failure: Held by D-3. It has no accepted version yet."]);
    f.service.call(&f.di, DeleteDesign { team: team(), number, title: "Ledger".into() }).await.unwrap();
    assert_eq!(host.statuses().await, ["failure: D-3 does not exist or is restricted."]);
}

#[testkit::test]
async fn only_the_own_team_is_checked_also_under_a_former_slug(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let (host, strict) = (Host::connect(&f, Github, false).await, Host::connect(&f, Github, true).await);
    let unchecked = "success: It names no design of payments. Other teams’ designs are not checked here.";
    assert_eq!(host.report(7, "elsewhere/D-1", COMMIT).await, [unchecked]);
    assert_eq!(host.report(7, "nowhere/D-1", COMMIT).await, NOTHING);
    assert_eq!(strict.report(7, "A typo", COMMIT).await, ["failure: Name a design of payments, such as with a line “Design: D-12”."]);
    let many: Vec<String> = (1..=21).map(|number| format!("D-{number}")).collect();
    assert_eq!(host.report(7, &many.join(" "), COMMIT).await, ["failure: It names more than 20 designs, which is the limit."]);

    f.service.call(&f.di, RenameTeam { team: SLUG.into(), name: Some("Money".into()), slug: Some("money".into()) }).await.unwrap();
    host.send(&host.event(7, "payments/D-1", COMMIT)).await;
    f.deliver().await;
    let status = host.api.take()[0].json();
    assert_eq!((&status["state"], &status["context"]), (&json!("success"), &json!("quorum/payments")));
}

#[testkit::test]
async fn a_second_pull_request_on_the_same_commit_does_not_turn_it_green(db: PgPool) {
    let f = Fixture::new(db).await;
    let host = Host::connect(&f, Github, false).await;
    assert_eq!(host.report(7, "D-1", COMMIT).await.len(), 1);
    assert!(host.report(8, "The same code", COMMIT).await.iter().all(|status| status.starts_with("failure")));
    let moved = host.report(7, "D-1", NEXT_COMMIT).await;
    assert_eq!(moved, ["success: It names no design of payments.", "failure: D-1 does not exist or is restricted."]);
}

#[testkit::test(slow)]
async fn a_restore_from_before_the_merge_turns_the_status_red_again(db: PgPool) {
    let (f, folder) = (Fixture::new(db).await, TempDir::new().unwrap());
    let host = Host::connect(&f, Github, false).await;
    let proposal = f.approved_proposal().await;
    let red = host.report(7, "D-1", COMMIT).await;
    let (file, target) = (back_up(&f, &folder).await, empty_database(&f.db).await);
    f.service.call(&f.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert_eq!(host.statuses().await, [GREEN]);

    succeed(&mut quorum(&target, &["restore", "--open", &file])).await;
    let options = ServerOptions { integrations: integrations(KEY), ..ServerOptions::default() };
    let restored = Server::start_with(PgPool::connect(&target).await.unwrap(), options).await;
    restored.advance_clock(Duration::MINUTE);
    restored.service.send_due_deliveries().await.unwrap();
    assert!(red[0].starts_with("failure"));
    assert_eq!(host.statuses().await, red);
}
