//! Random histories of a review, each brought to its merge by the steps that the pages name.

use std::collections::HashSet;

use api::teams::RemoveMember;
use model::next_step::Step;
use model::policy::{ApprovalScope, Policy};
use model::proposal::ProposalState;
use platform::clock::Clock;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use sqlx::PgPool;
use testkit::random::cases;
use testkit::world::{SLUG, World, service, set_policy};

use super::Scene;

const RANDOM_ACTS: usize = 20;

/// Far more than four willing people need.
const MAX_STEPS: usize = 40;

#[testkit::test]
async fn somebody_always_has_a_next_step_and_every_surface_names_it(db: PgPool) {
    let (world, (count, first)) = (World::new(db).await, cases("QUORUM_REVIEWS", 5));
    let (mut met, mut emails, mut shared, mut joined) = (HashSet::new(), 0, 0, 0);
    for seed in first..first + count {
        let mut random = StdRng::seed_from_u64(seed);
        // A new service, because accounts have a limit of comments in each.
        let world = World { service: service(&world.db, Clock::system()), ..world.clone() };
        let cover = if random.random() { ApprovalScope::Whole } else { ApprovalScope::BySection };
        let policy = Policy { approvals: random.random_range(1..=2), cover, changes_block: random.random_bool(0.8), ..Policy::default() };
        world.service.call(&world.di, set_policy(SLUG, policy)).await.unwrap();
        println!("seed {seed}: {policy:?}");
        let scene = Scene::new(world).await;
        if seed % 2 == 1 {
            scene.edit(&scene.world.di, "shared").await;
        }
        for turn in 0.. {
            if scene.page(&scene.world.vi).await.state == ProposalState::Merged {
                break;
            }
            assert!(turn < RANDOM_ACTS + MAX_STEPS, "the steps lead in a circle");
            let (steps, compared) = scene.assert_agreement().await;
            met.extend(steps.iter().map(|(_, step)| *step));
            emails += compared;
            shared += scene.assert_drafts_are_private().await;
            scene.assert_every_awaited_approval_would_count().await;
            let &(who, step) = steps.choose(&mut random).unwrap();
            if turn == 0 || turn >= RANDOM_ACTS || (step != Step::Merge && random.random_bool(0.15)) {
                println!("  {}: {step:?}", who.name);
                scene.take(who, step).await;
            } else {
                println!("  {}", scene.act_at_random(&mut random).await);
            }
        }
        if scene.is_eve_invited() {
            scene.invite_or_join().await.unwrap();
        }
        let World { service, di, eve, .. } = &scene.world;
        joined += usize::from(service.call(di, RemoveMember { team: SLUG.into(), account: eve.account }).await.is_ok());
        service.rooms().shutdown().await;
    }
    assert!(count < 5 || (shared > 0 && joined > 0), "too little was tried: {shared} shared answers and {joined} newcomers");
    assert!(count < 5 || (met.len() >= 7 && emails > 0), "too little was tried: {met:?} and {emails} e-mails");
}
