//! A machine account's approval is recorded, and counts only where the merge rules allow it.

use api::designs::SetDesignPolicy;
use api::labels::SetLabelPolicy;
use api::proposals::{MergeProposal, SendForReview};
use api::reviews::{GetGate, GetReviewBoard, WithdrawReview};
use model::account::Caller;
use model::approval::IneligibleReason;
use model::gate::RequirementName::{Approved, NoChangesRequested};
use model::policy::Policy;
use model::request::Party;
use model::review::{ReviewStatus, Verdict};
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, create_member, set_policy};

async fn add_machine(world: &World) -> Caller {
    let machine = create_member(&world.db, world.team, "Pipeline", "editor").await;
    sqlx::query("update accounts set kind = 'machine' where id = $1").bind(machine.account.0).execute(&world.db).await.unwrap();
    machine
}

#[testkit::test]
async fn a_machines_approval_is_recorded_and_merges_nothing(db: PgPool) {
    let world = World::new(db).await;
    let (machine, proposal) = (add_machine(&world).await, world.sent_proposal().await);
    world.review(&machine, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await), "gate-not-met");
    let why = world.service.call(&world.ada, GetGate { proposal }).await.unwrap().unmet_reasons();
    assert_eq!(why, "Revision 1 is not approved. Pipeline is a machine account, and the merge rules do not count its approval.");
    let board = world.service.call(&world.ada, GetReviewBoard { proposal }).await.unwrap();
    assert_eq!(board.reviews[0].standing, ReviewStatus::Barred(IneligibleReason::Machine));

    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let counted = "select string_agg(vote -> 'by' ->> 'name', ' ') from decisions, jsonb_array_elements(votes) as vote
        where (vote -> 'counted')::boolean";
    assert_eq!(sqlx::query_scalar::<_, String>(counted).fetch_one(&world.db).await.unwrap(), "Bo");
}

#[testkit::test]
async fn a_machine_can_still_withdraw_its_approval_and_request_changes(db: PgPool) {
    let world = World::new(db).await;
    let (machine, proposal) = (add_machine(&world).await, world.approved_proposal().await);
    let review = world.review(&machine, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&machine, WithdrawReview { review }).await.unwrap();
    world.review(&machine, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [NoChangesRequested]);
}

#[testkit::test]
async fn the_gate_the_machines_group_and_the_next_step_follow_the_rules_that_apply(db: PgPool) {
    let world = World::new(db).await;
    let (machine, (number, proposal)) = (add_machine(&world).await, world.create_design().await);
    let group = world.create_group("ops", &[&machine.email, &world.bo.email]).await;
    world.service.call(&world.ada, SendForReview::new(proposal, vec![Party::Group(group)])).await.unwrap();
    world.review(&machine, proposal, 1, Verdict::Approve).await.unwrap();
    sqlx::query("update designs set labels = '{api,pci}'").execute(&world.db).await.unwrap();

    let rules = |machine_approvals| Policy { machine_approvals, ..Policy::default() };
    for (team, [api, pci], own, counts) in [
        (false, [None, None], None, false),
        (true, [None, None], None, true),
        (true, [Some(false), None], None, false),
        (false, [Some(true), None], None, true),
        (true, [Some(true), Some(false)], None, false),
        (false, [Some(false), None], Some(true), true),
        (true, [Some(true), None], Some(false), false),
    ] {
        let (service, admin) = (&world.service, &world.di);
        service.call(admin, set_policy(SLUG, rules(team))).await.unwrap();
        for (label, allows) in [("api", api), ("pci", pci)] {
            service.call(admin, SetLabelPolicy { team: SLUG.into(), label: label.into(), policy: allows.map(rules) }).await.unwrap();
        }
        service.call(admin, SetDesignPolicy { team: SLUG.into(), number, policy: own.map(rules) }).await.unwrap();

        let case = format!("{team} {api:?} {pci:?} {own:?}");
        assert_eq!(world.unmet_requirements(proposal).await, if counts { vec![] } else { vec![Approved] }, "{case}");
        let awaited = db::review_requests::list_awaited(&world.db, proposal).await.unwrap();
        assert_eq!(awaited, if counts { vec![] } else { vec![world.bo.account] }, "{case}");
        let step = db::next_steps::load(&world.db, &[proposal], world.ada.account, service.clock().now()).await.unwrap().remove(0);
        assert_eq!(step.facts.say_verdicts().as_deref(), counts.then_some("Pipeline approves."), "{case}");
    }
}
