//! A list loads its gates together, and decides as each proposal's own gate does.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use api::designs::{AddOwner, SetDesignPolicy};
use api::home::GetHome;
use api::reviews::OverrideRequirement;
use model::gate::RequirementName::{self, Approved, CommentTime, NoBlockingThread, OwnersApproved, TextAsRevised};
use model::home::Home;
use model::ids::ProposalId;
use model::policy::{ApprovalScope, Policy};
use model::review::Verdict;
use model::status::Status;
use model::thread::Kind;
use platform::clock::Clock;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};
use tracing::instrument::WithSubscriber;
use tracing_subscriber::Layer;
use tracing_subscriber::layer::{Context, SubscriberExt};

/// The requirement that a proposal misses, and whether an admin overrides it.
const CASES: [(Option<RequirementName>, bool); 7] = [
    (None, false),
    (Some(Approved), false),
    (Some(OwnersApproved), false),
    (Some(NoBlockingThread), false),
    (Some(TextAsRevised), false),
    (Some(CommentTime), false),
    (Some(CommentTime), true),
];

async fn approved_but_for(world: &World, missing: Option<RequirementName>) -> ProposalId {
    let (number, proposal) = world.create_design().await;
    let mut policy = Policy::default();
    match missing {
        Some(Approved) => (policy.approvals, policy.cover) = (2, ApprovalScope::BySection),
        Some(CommentTime) => policy.comment_days = Some(3),
        Some(OwnersApproved) => {
            policy.owners = true;
            let owner = AddOwner { team: SLUG.into(), number, heading: "Storage".into(), who: "cy@example.org".into() };
            world.service.call(&world.di, owner).await.unwrap();
        }
        Some(NoBlockingThread) => _ = world.start_thread(&world.cy, proposal, "One table", Kind::Blocking).await,
        _ => {}
    }
    world.service.call(&world.di, SetDesignPolicy { team: SLUG.into(), number, policy: Some(policy) }).await.unwrap();
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    if missing == Some(TextAsRevised) {
        world.write(&world.ada, proposal, &format!("{TEXT}!")).await;
    }
    proposal
}

struct Statements(Arc<AtomicUsize>);

impl<S: tracing::Subscriber> Layer<S> for Statements {
    fn on_event(&self, event: &tracing::Event<'_>, _: Context<'_, S>) {
        self.0.fetch_add(usize::from(event.metadata().target() == "sqlx::query"), Ordering::Relaxed);
    }
}

/// Returns the costliest Home, an admin's of all teams, with the number of its statements. The edited texts' rooms are open already.
async fn first_visit(world: &World, proposals: &[ProposalId]) -> (Home, usize) {
    let (world, count) = (world.at(Clock::system().now()), Arc::new(AtomicUsize::new(0)));
    for proposal in proposals {
        world.text(*proposal).await;
    }
    let visit = world.service.call(&world.di, GetHome { all_teams: true, rows: 0 });
    let home = visit.with_subscriber(tracing_subscriber::registry().with(Statements(count.clone()))).await.unwrap();
    (home, count.load(Ordering::Relaxed))
}

/// `tracing` decides once for each process whether anybody listens to an event, and another test's thread would decide that nobody does.
#[testkit::test(own_process)]
async fn home_agrees_with_each_gate_and_sends_no_more_statements_for_more_proposals(db: PgPool) {
    // While only one subscriber exists, `tracing` asks whichever task first reaches an event, and a room's task has no subscriber.
    let _second = tracing::Dispatch::new(tracing_subscriber::registry());
    let (world, mut proposals, mut counts) = (World::new(db).await, Vec::new(), Vec::new());
    for _ in 0..2 {
        for (missing, is_overridden) in CASES {
            let proposal = approved_but_for(&world, missing).await;
            if let Some(requirement) = missing.filter(|_| is_overridden) {
                let urgent = OverrideRequirement { proposal, revision: 1, requirement, reason: "An outage.".into() };
                world.service.call(&world.di, urgent).await.unwrap();
            }
            assert_eq!(world.unmet_requirements(proposal).await, missing.filter(|_| !is_overridden).as_slice());
            proposals.push(proposal);
        }
        let (home, count) = first_visit(&world, &proposals).await;
        assert_eq!(home.rows.len(), proposals.len());
        for row in home.rows {
            assert_eq!(row.status == Status::Ready, world.unmet_requirements(row.proposal).await.is_empty(), "{row:?}");
        }
        counts.push(count);
    }
    assert!(counts[0] == counts[1] && (1..=20).contains(&counts[0]), "{counts:?}");
}

#[testkit::test(own_process)]
async fn the_sidebar_loads_nothing_of_a_proposal_that_cannot_need_the_viewer(db: PgPool) {
    let _second = tracing::Dispatch::new(tracing_subscriber::registry());
    let world = World::new(db).await;
    approved_but_for(&world, None).await;
    let mut counts = Vec::new();
    // Vi takes no part in it, and Bo has approved it. The first round opens the connections.
    for who in [&world.vi, &world.bo, &world.vi, &world.bo] {
        let count = Arc::new(AtomicUsize::new(0));
        let me = world.service.get_me(who).with_subscriber(tracing_subscriber::registry().with(Statements(count.clone()))).await.unwrap();
        assert_eq!(me.waiting, 0);
        counts.push(count.load(Ordering::Relaxed));
    }
    assert!(counts[2] > 0 && counts[2] == counts[3], "{counts:?}");
}
