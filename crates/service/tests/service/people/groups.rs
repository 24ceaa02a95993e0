//! A team's groups: who manages them, who is in them, and how changes are audited.

use api::groups::{AddGroupMember, CreateGroup, ListGroups, RemoveGroup, RemoveGroupMember, RenameGroup};
use api::proposals::{FindCandidates, SendForReview};
use api::reviews::WithdrawReview;
use api::teams::RemoveMember;
use model::error::AppError;
use model::ids::GroupId;
use model::request::Party;
use model::review::Verdict;
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, create_member, invalid_field};

/// Returns the groups as lines like "@security: Bo, Cy".
async fn group_lines(world: &World) -> Vec<String> {
    let groups = world.service.call(&world.vi, ListGroups { team: SLUG.into() }).await.unwrap();
    let names = |group: &model::group::Group| group.members.iter().map(|one| one.name.clone()).collect::<Vec<_>>().join(", ");
    groups.iter().map(|group| format!("@{}: {}", group.name, names(group))).collect()
}

#[testkit::test]
async fn an_admin_creates_renames_fills_and_removes_groups(db: PgPool) {
    let world = World::new(db).await;
    let security = world.create_group("@security", &["cy@example.org", "BO@example.org", "bo@example.org"]).await;
    world.create_group("platform", &[]).await;
    assert_eq!(group_lines(&world).await, ["@platform: ", "@security: Bo, Cy"]);
    world.service.call(&world.di, RenameGroup { team: SLUG.into(), group: security, name: "safety".into() }).await.unwrap();
    world.service.call(&world.di, RemoveGroupMember { team: SLUG.into(), group: security, account: world.cy.account }).await.unwrap();
    assert_eq!(group_lines(&world).await, ["@platform: ", "@safety: Bo"]);
    world.service.call(&world.di, RemoveGroup { team: SLUG.into(), group: security }).await.unwrap();
    assert_eq!(group_lines(&world).await, ["@platform: "]);

    assert!(matches!(
        world.service.call(&world.ada, CreateGroup { team: SLUG.into(), name: "ours".into() }).await,
        Err(AppError::Forbidden(_))
    ));
    assert!(matches!(world.service.call(&world.eve, ListGroups { team: SLUG.into() }).await, Err(AppError::NotFound(_))));
    assert!(matches!(world.service.call(&world.di, RemoveGroup { team: SLUG.into(), group: security }).await, Err(AppError::NotFound(_))));
}

#[testkit::test]
async fn group_names_members_and_the_number_of_groups_are_validated(db: PgPool) {
    let world = World::new(db).await;
    let security = world.create_group("security", &[]).await;
    for wrong in ["security", "", "@", "Security", "se curity", "-x"] {
        assert_eq!(
            invalid_field(world.service.call(&world.di, CreateGroup { team: SLUG.into(), name: wrong.into() }).await),
            "name",
            "{wrong}"
        );
    }
    for wrong in ["nobody@example.org", "eve@example.org", "vi@example.org"] {
        assert_eq!(
            invalid_field(world.service.call(&world.di, AddGroupMember { team: SLUG.into(), group: security, email: wrong.into() }).await),
            "email",
            "{wrong}"
        );
    }
    for number in 0..99 {
        world.create_group(&format!("group-{number}"), &[]).await;
    }
    assert_eq!(
        conflict_code(world.service.call(&world.di, CreateGroup { team: SLUG.into(), name: "one-more".into() }).await),
        "too-many-groups"
    );
}

#[testkit::test]
async fn leaving_the_team_removes_a_person_from_its_groups(db: PgPool) {
    let world = World::new(db).await;
    let sam = create_member(&world.db, world.team, "Sam", "commenter").await;
    world.create_group("security", &["bo@example.org", "sam@example.org"]).await;
    world.service.call(&sam, RemoveMember { team: SLUG.into(), account: sam.account }).await.unwrap();
    assert_eq!(group_lines(&world).await, ["@security: Bo"]);
}

#[testkit::test]
async fn the_audit_log_records_changes_to_a_group(db: PgPool) {
    let world = World::new(db).await;
    let security = world.create_group("security", &["bo@example.org", "bo@example.org"]).await;
    world.service.call(&world.di, RemoveGroup { team: SLUG.into(), group: security }).await.unwrap();
    let entries: Vec<String> = sqlx::query_scalar("select entry from audit order by nth").fetch_all(&world.db).await.unwrap();
    let members = |entry: &String| serde_json::from_str::<serde_json::Value>(entry).unwrap()["what"]["group"]["members"].clone();
    let names: Vec<_> = entries.iter().map(|entry| members(entry).as_array().map(Vec::len)).collect();
    assert_eq!(names, [Some(0), Some(1), None], "what changes nothing is not recorded: {entries:?}");
}

const REVIEW_REQUESTED: [&str; 1] = ["Ada asked you to review revision 1"];
const NOTHING: [&str; 0] = [];

#[testkit::test]
async fn any_member_can_review_for_a_requested_group(db: PgPool) {
    let world = World::new(db).await;
    let security = world.create_group("security", &["ada@example.org", "bo@example.org", "cy@example.org", "di@example.org"]).await;
    let proposal = world.draft_proposal().await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![Party::Group(security), world.di.account.into()])).await.unwrap();
    for who in [&world.bo, &world.cy, &world.di] {
        assert_eq!(world.your_turn(who).await, REVIEW_REQUESTED);
    }
    let asked = ["Bo: In @security, awaited", "Cy: In @security, awaited", "Di: Asked by Ada; in @security, awaited"];
    assert_eq!(world.reviewers(proposal).await, asked, "an author does not answer for a group");

    let review = world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, NOTHING);
    assert_eq!(world.your_turn(&world.di).await, REVIEW_REQUESTED, "she was asked for herself, too");
    assert_eq!(world.reviewers(proposal).await, ["Bo: In @security", "Cy: In @security", "Di: Asked by Ada; in @security, awaited"]);

    world.service.call(&world.bo, WithdrawReview { review }).await.unwrap();
    for who in [&world.bo, &world.cy, &world.di] {
        assert_eq!(world.your_turn(who).await, REVIEW_REQUESTED, "nobody has answered now");
    }
}

#[testkit::test]
async fn a_group_is_pending_again_when_its_reviewer_leaves(db: PgPool) {
    let world = World::new(db).await;
    let security = world.create_group("security", &["bo@example.org", "cy@example.org", "di@example.org"]).await;
    let proposal = world.draft_proposal().await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![Party::Group(security)])).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, NOTHING);
    world.service.call(&world.di, RemoveGroupMember { team: SLUG.into(), group: security, account: world.bo.account }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    for (who, waits) in [(&world.bo, &NOTHING[..]), (&world.cy, &REVIEW_REQUESTED[..]), (&world.di, &REVIEW_REQUESTED[..])] {
        assert_eq!(world.your_turn(who).await, waits, "{}", who.name);
    }

    world.review(&world.cy, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.your_turn(&world.di).await, NOTHING);
    world.service.call(&world.cy, RemoveMember { team: SLUG.into(), account: world.cy.account }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!(world.your_turn(&world.di).await, REVIEW_REQUESTED);
}

#[testkit::test]
async fn a_group_is_a_review_candidate_and_is_requested_again_with_each_revision(db: PgPool) {
    let world = World::new(db).await;
    let (security, empty) =
        (world.create_group("security", &["bo@example.org", "cy@example.org"]).await, world.create_group("platform", &[]).await);
    let proposal = world.draft_proposal().await;
    let found = world.service.call(&world.ada, FindCandidates { proposal, like: "@".into() }).await.unwrap();
    assert_eq!((found[0].name.as_str(), found[0].about.as_str()), ("@security", "Bo and Cy"));
    for wrong in [empty, GroupId(world.team.0)] {
        assert_eq!(
            invalid_field(world.service.call(&world.ada, SendForReview::new(proposal, vec![Party::Group(wrong)])).await),
            "reviewers"
        );
    }
    world.service.call(&world.ada, SendForReview::new(proposal, vec![Party::Group(security)])).await.unwrap();
    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![])).await.unwrap();
    for who in [&world.bo, &world.cy] {
        assert_eq!(world.your_turn(who).await, ["Ada asked you to review revision 2"]);
    }
    world.review(&world.bo, proposal, 2, Verdict::Approve).await.unwrap();
    assert_eq!(
        world.your_turn(&world.cy).await,
        ["Ada asked you to review revision 2"],
        "his approval of revision 1 asks him again for himself"
    );
}
