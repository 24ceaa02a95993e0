//! Section owners: they are requested when their section changes, and the gate requires their approval.

use api::designs::{AddOwner, CreateProposal, GetDesign, GetHistory, RemoveOwner, SetLabels};
use api::groups::{AddGroupMember, RemoveGroup, RemoveGroupMember};
use api::labels::{AddLabelOwner, ListLabels, RemoveLabelOwner, SetLabelPolicy};
use api::proposals::{MergeProposal, SendForReview};
use api::reviews::{OverrideRequirement, RemoveOverride};
use model::account::Caller;
use model::error::AppError;
use model::gate::RequirementName::{Approved, OwnersApproved};
use model::ids::OwnerId;
use model::policy::Policy;
use model::review::Verdict;
use serde_json::json;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field, read, set_policy};

/// Makes someone the owner of a section of D-1, as Di.
async fn add_owner(world: &World, heading: &str, who: &str) {
    world.service.call(&world.di, AddOwner { team: SLUG.into(), number: 1, heading: heading.into(), who: who.into() }).await.unwrap();
}

/// Returns D-1's owners as lines.
async fn owner_lines(world: &World) -> Vec<String> {
    let owners = world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap().owners;
    owners.into_iter().map(|owner| format!("{}: {}", owner.heading, owner.name)).collect()
}

#[testkit::test]
async fn an_admin_assigns_section_owners_and_the_history_records_it(db: PgPool) {
    let world = World::new(db).await;
    world.draft_proposal().await;
    let security = world.create_group("security", &["bo@example.org"]).await;
    add_owner(&world, " Storage ", "@security").await;
    add_owner(&world, "Storage", "cy@example.org").await;
    assert_eq!(owner_lines(&world).await, ["Storage: @security", "Storage: Cy"]);
    for (heading, who, wrong) in [
        ("", "cy@example.org", "heading"),
        ("Storage", "@nobody", "who"),
        ("Storage", "vi@example.org", "who"),
        ("Storage", "cy@example.org", "who"),
    ] {
        assert_eq!(
            invalid_field(
                world.service.call(&world.di, AddOwner { team: SLUG.into(), number: 1, heading: heading.into(), who: who.into() }).await
            ),
            wrong,
            "{heading} {who}"
        );
    }
    assert!(matches!(
        world
            .service
            .call(&world.ada, AddOwner { team: SLUG.into(), number: 1, heading: "Storage".into(), who: "bo@example.org".into() })
            .await,
        Err(AppError::Forbidden(_))
    ));

    assert_eq!(conflict_code(world.service.call(&world.di, RemoveGroup { team: SLUG.into(), group: security }).await), "owns-sections");

    let id = world.service.call(&world.di, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap().owners[0].id;
    world.service.call(&world.di, RemoveOwner { team: SLUG.into(), number: 1, owner: id }).await.unwrap();
    assert!(matches!(
        world.service.call(&world.di, RemoveOwner { team: SLUG.into(), number: 1, owner: OwnerId(id.0) }).await,
        Err(AppError::NotFound(_))
    ));
    assert_eq!(owner_lines(&world).await, ["Storage: Cy"]);
    let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    assert_eq!(
        (history[0].what.as_str(), history[1].what.as_str()),
        ("removed @security as an owner of “Storage”", "made Cy an owner of “Storage”")
    );
}

#[testkit::test]
async fn a_revision_requests_only_the_owners_of_changed_sections(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    world.create_group("security", &["ada@example.org", "di@example.org"]).await;
    add_owner(&world, "Storage", "@security").await;
    add_owner(&world, "Rollout", "cy@example.org").await;
    let (proposal, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Two tables".into(), why: String::new() })
        .await
        .unwrap();

    world.write(&world.ada, proposal, &TEXT.replace("One table", "Two tables")).await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![])).await.unwrap();
    assert_eq!(world.reviewers(proposal).await, ["Di: In @security, which owns “Storage”, awaited"]);
    assert_eq!(world.your_turn(&world.di).await, ["Ada asked you to review revision 1"]);
    assert_eq!(world.your_turn(&world.cy).await, [] as [String; 0]);

    // No blank line, because it would change the previous section.
    world.write(&world.ada, proposal, &format!("{TEXT}## Rollout\n\nOn Friday.\n")).await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![])).await.unwrap();
    assert_eq!(world.reviewers(proposal).await, ["Cy: Owns “Rollout”, awaited"], "Storage is as it was accepted");
    assert_eq!(world.your_turn(&world.cy).await, ["Ada asked you to review revision 2"]);

    add_owner(&world, "Rollout", "bo@example.org").await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![])).await.unwrap();
    assert_eq!(
        world.your_turn(&world.bo).await,
        ["Ada asked you to review revision 2"],
        "whoever became an owner is asked when it is sent again"
    );
}

#[testkit::test]
async fn a_revision_requests_the_group_that_owns_a_changed_component(db: PgPool) {
    let world = World::new(db).await;
    world.create_group("payments", &["ada@example.org", "bo@example.org"]).await;
    let first = world.draft_proposal().await;
    let send = async |proposal, architecture: &str| {
        world.write(&world.ada, proposal, &format!("{TEXT}\n```architecture\n{architecture}\n```\n")).await;
        world.service.call(&world.ada, SendForReview::new(proposal, vec![])).await.unwrap();
        world.reviewers(proposal).await
    };
    let asked = ["Bo: In @payments, which owns the component “ledger”, awaited"];
    assert_eq!(send(first, "service web\ndatabase ledger backup daily owner @payments").await, asked);
    let told = world.your_turn(&world.bo).await;
    assert!(told[0].starts_with("Ada asked you to review revision 1 (architecture: 2 changes, "), "{told:?}");
    world.review(&world.bo, first, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();

    let (proposal, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Two of them".into(), why: String::new() })
        .await
        .unwrap();
    let none: [&str; 0] = [];
    assert_eq!(send(proposal, "service web replicas 2\ndatabase ledger backup daily owner @payments").await, none);
    assert_eq!(send(proposal, "service web replicas 2").await, asked, "whose component goes");
    assert_eq!(send(proposal, "service web\ndatabase ledger backup daily owner @payments").await, none);
}

#[testkit::test]
async fn a_label_applies_its_policy_and_owners_and_only_an_admin_can_remove_it(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let label = async |who: &Caller, labels: &str| {
        world.service.call(who, read::<SetLabels>(json!({ "team": SLUG, "number": 1, "labels": labels }))?).await
    };
    label(&world.ada, "#Billing, pci").await.unwrap();
    let two = Policy { approvals: 2, ..Policy::default() };
    // The second form has its switch for browsers off, and so omits that field.
    for policy in [Policy { browser_approvals: Some(true), ..two }, two] {
        world.service.call(&world.di, SetLabelPolicy { team: SLUG.into(), label: "pci".into(), policy: Some(policy) }).await.unwrap();
    }
    world.service.call(&world.di, AddLabelOwner { team: SLUG.into(), label: "pci".into(), who: "cy@example.org".into() }).await.unwrap();
    assert_eq!(
        invalid_field(
            world.service.call(&world.di, AddLabelOwner { team: SLUG.into(), label: "pci".into(), who: "cy@example.org".into() }).await
        ),
        "who"
    );
    let design = world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap();
    assert_eq!(
        (design.labels, design.policy.policy, design.policy.labels),
        (vec!["billing".into(), "pci".into()], two, vec!["pci".into()])
    );
    assert_eq!(owner_lines(&world).await, ["#pci: Cy"]);

    world.send(proposal).await.unwrap();
    assert_eq!(world.reviewers(proposal).await, ["Bo: Asked by Ada, awaited", "Cy: Owns “#pci”, awaited"]);
    for who in [&world.bo, &world.di] {
        world.review(who, proposal, 1, Verdict::Approve).await.unwrap();
    }
    assert_eq!(world.unmet_requirements(proposal).await, [OwnersApproved]);

    assert!(matches!(label(&world.ada, "billing").await, Err(AppError::Forbidden(_))));
    label(&world.ada, "pci").await.unwrap();
    label(&world.di, "").await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    assert_eq!((history[0].what.as_str(), history[1].what.as_str()), ("removed its labels", "labelled it #pci"));

    let owner = world.service.call(&world.vi, ListLabels { team: SLUG.into() }).await.unwrap()[0].owners[0].id;
    world.service.call(&world.di, RemoveLabelOwner { team: SLUG.into(), owner }).await.unwrap();
    world.service.call(&world.di, SetLabelPolicy { team: SLUG.into(), label: "pci".into(), policy: None }).await.unwrap();
    assert_eq!(world.service.call(&world.vi, ListLabels { team: SLUG.into() }).await.unwrap(), [], "nothing is asked any more");
}

#[testkit::test]
async fn a_merge_needs_an_approval_of_each_owner_whose_section_changes(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let security = world.create_group("security", &["ada@example.org", "cy@example.org"]).await;
    add_owner(&world, "Storage", "@security").await;
    assert_eq!(world.unmet_requirements(proposal).await, [OwnersApproved]);
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await), "gate-not-met");
    world.review(&world.ada, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [OwnersApproved], "an owner who is an author does not count");

    world
        .service
        .call(&world.di, OverrideRequirement { proposal, revision: 1, requirement: OwnersApproved, reason: "Cy is on leave.".into() })
        .await
        .unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.service.call(&world.di, RemoveOverride { proposal, requirement: OwnersApproved }).await.unwrap();
    world.service.call(&world.di, set_policy(SLUG, Policy { owners: false, ..Policy::default() })).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.service.call(&world.di, set_policy(SLUG, Policy::default())).await.unwrap();

    world.review(&world.cy, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);
    world.service.call(&world.di, RemoveGroupMember { team: SLUG.into(), group: security, account: world.cy.account }).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [OwnersApproved], "whoever is not in the group does not speak for it");
    world.service.call(&world.di, AddGroupMember { team: SLUG.into(), group: security, email: "cy@example.org".into() }).await.unwrap();
    world.write(&world.ada, proposal, &TEXT.replace("One table", "Two tables")).await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved, OwnersApproved]);
    world.review(&world.cy, proposal, 2, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 2)).await.unwrap();
}
