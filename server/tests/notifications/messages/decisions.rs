//! Authors hear of what somebody else decides.

use api::designs::ChangeDesignState;
use api::proposals::{CloseProposal, MergeProposal, ReopenProposal};
use model::design::DesignState;
use model::proposal::ClosedAs;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT};

use super::{Scene, assert_says};

#[testkit::test]
async fn every_author_hears_of_a_closing_that_stands_and_it_is_not_their_turn(db: PgPool) {
    let scene = Scene::new(db).await;
    let proposal = scene.proposal;
    scene.write(&scene.cy, proposal, &format!("{TEXT}More.\n")).await;
    for (closed_as, said) in [(None, "Di closed it."), (Some(ClosedAs::Rejected), "Di rejected"), (Some(ClosedAs::Deferred), "Di deferred")]
    {
        scene.service.call(&scene.di, CloseProposal { proposal, reason: "Too costly.".into(), closed_as }).await.unwrap();
        for mail in scene.mails::<2>().await {
            assert_says(&mail, &[said, "Too costly."], &[]);
        }
        scene.service.call(&scene.di, ReopenProposal { proposal }).await.unwrap();
        assert!(scene.turn_rows(&scene.ada).await.is_empty());
    }
    scene.service.call(&scene.di, CloseProposal::new(proposal, "By mistake.")).await.unwrap();
    scene.service.call(&scene.di, ReopenProposal { proposal }).await.unwrap();
    scene.mails::<0>().await;
}

#[testkit::test]
async fn authors_and_approvers_hear_that_a_design_is_ended_and_not_of_their_own_merge(db: PgPool) {
    let scene = Scene::new(db).await;
    for _ in 0..3 {
        scene.service.call(&scene.ada, MergeProposal::new(scene.approved_proposal().await, 1)).await.unwrap();
    }
    scene.mails::<0>().await;
    for (number, state, said) in [(2, DesignState::Withdrawn, "Di withdrew this design."), (3, DesignState::Superseded, "as superseded.")] {
        let step = ChangeDesignState { team: SLUG.into(), number, state, successor: Some(4), reason: "We buy one.".into() };
        scene.service.call(&scene.di, step).await.unwrap();
        let mails = scene.mails::<2>().await;
        for to in ["ada@", "bo@"] {
            assert_says(mails.iter().find(|mail| mail.to.contains(to)).unwrap(), &[said, "We buy one."], &["Next:"]);
        }
    }
}
