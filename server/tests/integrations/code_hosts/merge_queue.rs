//! GitHub's merge queue. The events and answers follow its OpenAPI description, and tell nothing that depends on the merge method.

use model::design::DesignState::{Accepted, Withdrawn};
use model::integration::ConnectionKind::Github;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use super::forge::{BASE, Forge, LEDGER, commit};
use super::host::{accept_design, change_state, design, signature};
use crate::integrations::fixture::Fixture;

/// Adds a pull request to the queue. The group of number 7 has the commit 107.
fn enqueue(forge: &Forge<'_>, number: i64, parent: &str) {
    let branch = format!("refs/heads/gh-readonly-queue/release/#1/pr-{number}-{parent}");
    forge.state().queue.get_or_insert_default().push((branch, commit(100 + number)));
}

/// Sends a group's event, and returns the statuses that follow.
async fn report(forge: &Forge<'_>, action: &str, number: i64) -> Vec<String> {
    let group = json!({ "head_sha": commit(100 + number), "base_ref": "refs/heads/release/#1" });
    let body = json!({ "action": action, "merge_group": group, "repository": { "id": LEDGER, "full_name": "acme/ledger" } }).to_string();
    let signed = signature(&forge.host.secret, &body);
    forge.host.api.take();
    forge.host.post(&[("x-github-event", "merge_group"), ("x-hub-signature-256", &signed)], &body).await.assert_ok();
    forge.host.statuses().await
}

#[testkit::test]
async fn a_group_follows_the_designs_of_all_its_pull_requests_until_it_ends(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let forge = Forge::connect(&f, Github).await;
    forge.state().queue = Some(vec![(format!("refs/heads/gh-readonly-queue-not/pr-6-{BASE}"), commit(108))]);
    for (number, title, parent) in [(6, "Tidy up", BASE.into()), (7, "D-1", commit(106)), (8, "More", commit(107))] {
        forge.open(number, title).await;
        enqueue(&forge, number, &parent);
    }
    assert_eq!(report(&forge, "checks_requested", 8).await, ["success: No design holds #6, #7, #8."]);
    assert_eq!(report(&forge, "checks_requested", 6).await, ["success: No design holds #6."]);
    assert_eq!(design(&f, 1).await.pull_requests.len(), 1);

    forge.rename("acme/books");
    change_state(&f, 1, Withdrawn, None).await;
    assert_eq!(forge.host.statuses().await, ["failure: Held by D-1. It was withdrawn.", "failure: #7: Held by D-1. It was withdrawn."]);
    assert_eq!([forge.passes(106), forge.passes(108)], [Some(true), Some(false)]);
    report(&forge, "destroyed", 8).await;
    change_state(&f, 1, Accepted, None).await;
    assert_eq!(forge.host.statuses().await, ["success: D-1 is approved and current."]);
    forge.open(6, "D-9").await;
    assert_eq!(forge.passes(106), Some(false));
}

#[testkit::test]
async fn each_unmerged_one_needs_its_own_design_also_if_its_event_was_lost(db: PgPool) {
    let f = Fixture::new(db).await;
    accept_design(&f).await;
    let forge = Forge::connect(&f, Github).await;
    sqlx::query("update connections set requires_design = true").execute(&f.db).await.unwrap();
    for (number, title, state, parent) in
        [(6, "D-9", "merged", BASE.into()), (7, "More", "open", commit(106)), (8, "D-1", "open", commit(107))]
    {
        forge.write(number, title, state);
        enqueue(&forge, number, &parent);
    }
    assert!(report(&forge, "checks_requested", 8).await[0].starts_with("failure: #7: Name a design"));
}

#[testkit::test]
async fn a_group_fails_unless_all_its_pull_requests_are_found_in_time(db: PgPool) {
    let f = Fixture::new(db).await;
    let forge = Forge::connect(&f, Github).await;
    (1..6).for_each(|number| forge.write(number, "Tidy up", "open"));
    assert!(report(&forge, "checks_requested", 1).await[0].starts_with("failure: Quorum cannot read the merge queue."));
    assert!(f.log(forge.host.id).await[0].outcome.as_ref().unwrap().contains("Contents: Read-only"));

    // The group ahead of 2 is gone, 3 has no branch, the branch of 4 comes late, 5 meets an outage, and there is no pull request 6.
    enqueue(&forge, 2, &commit(199));
    enqueue(&forge, 5, BASE);
    enqueue(&forge, 6, BASE);
    for number in [2, 3, 6, 4] {
        report(&forge, "checks_requested", number).await;
    }
    forge.state().error = Some(503);
    report(&forge, "checks_requested", 5).await;
    forge.state().error = None;
    enqueue(&forge, 4, BASE);
    assert_eq!([forge.passes(104), forge.passes(105)], [None; 2]);
    f.deliver_after(Duration::minutes(10)).await;
    assert_eq!([102, 103, 104, 105, 106].map(|group| forge.passes(group)), [false, false, true, true, false].map(Some));
}
