//! The audit log: what is recorded, that it forms a single chain, and that tampering is detected.

use api::designs::{ArchiveDesign, CreateDesign, DeleteDesign, GetDecision};
use api::proposals::MergeProposal;
use api::reviews::{DismissReview, SubmitReview};
use api::teams::{ChangeRole, RemoveMember};
use api::threads::{Reply, ResolveThread};
use model::ids::AccountId;
use model::review::Verdict;
use model::role::Role;
use model::thread::Kind;
use serde_json::Value;
use sqlx::PgPool;
use testkit::world::{SLUG, World, create_member};

/// Returns the first invalid entry of the team's audit log and the reason.
async fn first_invalid_entry(world: &World) -> Option<(i64, String)> {
    let found = world.service.audit_verify(Some(SLUG), None).await.unwrap().remove(0);
    found.error.map(|why| (found.valid + 1, why))
}

/// Returns the action of each entry, in order.
async fn actions(world: &World) -> Vec<String> {
    let entries: Vec<String> =
        sqlx::query_scalar("select entry from audit where team = $1 order by nth").bind(world.team.0).fetch_all(&world.db).await.unwrap();
    entries.iter().map(|entry| serde_json::from_str::<Value>(entry).unwrap()["did"].as_str().unwrap().to_owned()).collect()
}

async fn run(world: &World, statement: &'static str) {
    sqlx::raw_sql(statement).execute(&world.db).await.unwrap();
}

/// Creates a team with a role change, a dismissed review, a merge and an archived design.
async fn world_with_history(db: PgPool) -> World {
    let world = World::new(db).await;
    world.service.call(&world.di, ChangeRole { team: SLUG.into(), account: world.vi.account, role: Role::Editor }).await.unwrap();
    let proposal = world.approved_proposal().await;
    let against = world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    world.service.call(&world.di, DismissReview { review: against, reason: "Belongs into D-2.".into() }).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    world
}

#[testkit::test]
async fn audited_actions_are_recorded_once_and_in_order(db: PgPool) {
    let world = world_with_history(db).await;
    world
        .service
        .call(
            &world.ada,
            CreateDesign { team: SLUG.into(), title: "By mistake".into(), template: "blank".into(), kind: None, restricted: false },
        )
        .await
        .unwrap();
    world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number: 2, title: "By mistake".into() }).await.unwrap();
    world.service.call(&world.di, RemoveMember { team: SLUG.into(), account: world.cy.account }).await.unwrap();
    // Nothing changes, so nothing is recorded.
    world.service.call(&world.di, ChangeRole { team: SLUG.into(), account: world.vi.account, role: Role::Editor }).await.unwrap();
    world.service.ensure_member(SLUG, &world.cy.email, Role::Viewer).await.unwrap();
    let happened = ["role_changed", "verdict_dismissed", "merged", "design_archived", "design_deleted", "left", "joined"];
    assert_eq!(actions(&world).await, happened);
    assert_eq!(first_invalid_entry(&world).await, None);
}

/// Statements that back up the rows and restore them.
const BACK_UP: &str = "create schema kept; create table kept.audit as table audit; create table kept.versions as table versions;
    create table kept.decisions as table decisions";
const RESTORE: &str = "delete from audit; insert into audit table kept.audit;
    update versions set text = kept.text, content_hash = kept.content_hash from kept.versions as kept where versions.number = kept.number;
    update decisions set why = kept.why, votes = kept.votes, summary = kept.summary
        from kept.decisions as kept where decisions.version = kept.version";

#[testkit::test(own_database)]
async fn tampering_is_detected_and_described(db: PgPool) {
    let world = world_with_history(db).await;
    run(&world, BACK_UP).await;
    let changes = [
        ("update versions set text = text || ' Not.'", 3, "the text of version 1 of D-1"),
        ("update versions set content_hash = '\\x00'", 3, "the text of version 1 of D-1"),
        ("update decisions set why = 'Because.'", 3, "“why”"),
        ("update decisions set summary = 'Added later.'", 3, "“summary”"),
        ("update decisions set votes = '[]'", 3, "“votes”"),
        ("update audit set entry = replace(entry, 'Belongs', 'Fits') where nth = 2", 2, "its hash"),
        ("delete from audit where nth = 2", 2, "it is missing"),
        ("delete from audit where nth >= 3", 3, "it and all later entries are missing"),
    ];
    for (change, at, why) in changes {
        run(&world, change).await;
        let (nth, said) = first_invalid_entry(&world).await.unwrap_or_else(|| panic!("not found: {change}"));
        assert!(nth == at && said.contains(why), "{change}: {nth}, {said}");
        run(&world, RESTORE).await;
        assert_eq!(first_invalid_entry(&world).await, None, "after {change}");
    }
}

#[testkit::test]
async fn an_exported_hash_is_found_unless_the_log_was_rewritten(db: PgPool) {
    let world = world_with_history(db).await;
    let kept = world.service.audit_heads(Some(SLUG)).await.unwrap().remove(0);
    assert_eq!(kept.nth, 4);
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await.unwrap();
    let find = || world.service.audit_verify(None, Some(&kept.hash));
    let found = find().await.unwrap();
    assert_eq!(
        found.iter().map(|checked| (checked.team.as_str(), checked.expected_at)).collect::<Vec<_>>(),
        [("elsewhere", None), (SLUG, Some(4))]
    );
    // The database's owner can write a consistent fake history. Only an exported hash reveals it.
    run(&world, "delete from audit; update decisions set recorded = null").await;
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!(first_invalid_entry(&world).await, None);
    assert!(find().await.unwrap().iter().all(|checked| checked.expected_at.is_none()));
    assert!(world.service.audit_verify(None, Some("no hash")).await.is_err());
}

#[testkit::test]
async fn decisions_that_predate_the_audit_log_are_added_with_the_next_entry(db: PgPool) {
    let world = World::new(db).await;
    for number in 1..=2 {
        let proposal = world.approved_proposal().await;
        world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
        assert_eq!(actions(&world).await.len(), number);
    }
    run(&world, "delete from audit; update decisions set recorded = null").await;
    assert_eq!(first_invalid_entry(&world).await, None, "nothing is recorded, so nothing is wrong");
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!(actions(&world).await, ["merged", "merged", "design_archived"]);
    assert_eq!(first_invalid_entry(&world).await, None);
}

#[testkit::test]
async fn concurrent_entries_form_a_single_chain(db: PgPool) {
    let world = World::new(db).await;
    let mut newcomers = Vec::new();
    for nth in 0..8 {
        newcomers.push(create_member(&world.db, world.team, &format!("New {nth}"), "viewer").await.account);
    }
    let promote = |account: AccountId| {
        let world = world.clone();
        tokio::spawn(async move { world.service.call(&world.di, ChangeRole { team: SLUG.into(), account, role: Role::Editor }).await })
    };
    let merging = {
        let (world, proposal) = (world.clone(), world.approved_proposal().await);
        tokio::spawn(async move { world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.map(drop) })
    };
    let running: Vec<_> = newcomers.into_iter().map(promote).chain([merging]).collect();
    for done in running {
        done.await.unwrap().unwrap();
    }
    assert_eq!(actions(&world).await.len(), 9);
    assert_eq!(first_invalid_entry(&world).await, None, "dense, and no entry follows two others");
}

#[testkit::test]
async fn deleting_an_account_keeps_the_audit_log_valid(db: PgPool) {
    let world = world_with_history(db).await;
    run(&world, "delete from accounts where name in ('Ada', 'Bo', 'Cy')").await;
    assert_eq!(first_invalid_entry(&world).await, None);
}

#[testkit::test]
async fn a_decision_records_resolved_threads_and_dismissed_reviews(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.service.call(&world.ada, Reply { id: None, thread, body: "So that one of them survives.".into() }).await.unwrap();
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    let against = world
        .service
        .call(&world.cy, SubmitReview { summary: "Too dear.".into(), ..SubmitReview::new(proposal, 1, Verdict::RequestChanges) })
        .await
        .unwrap();
    world.service.call(&world.di, DismissReview { review: against, reason: "It is paid for.".into() }).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();

    let decision = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    let settled = &decision.settled[0];
    assert_eq!(
        (decision.settled.len(), settled.by.name.as_str(), settled.resolver.name.as_str(), settled.quote.as_str()),
        (1, "Bo", "Ada", "twice")
    );
    assert_eq!((settled.last.by.name.as_str(), settled.last.body.as_str()), ("Ada", "So that one of them survives."));
    let dissent: Vec<_> =
        model::decision::dissent(&decision.votes).into_iter().map(|vote| (vote.by.name.as_str(), vote.summary.as_str())).collect();
    assert_eq!(dissent, [("Cy", "Too dear.")]);
    assert!(decision.changes.is_none(), "the first version changes nothing");
}
