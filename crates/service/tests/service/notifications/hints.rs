//! Which hints reach a caller.

use bus::Hint;
use model::ids::{ProposalId, TeamId};
use platform::clock::fresh_id;
use sqlx::PgPool;
use testkit::world::World;

#[testkit::test]
async fn a_caller_receives_only_their_own_and_their_teams_hints(db: PgPool) {
    let world = World::new(db).await;
    let (me, other) = (world.ada.account, world.bo.account);
    let (mine, foreign) = (world.team, TeamId(fresh_id()));
    let id = ProposalId(fresh_id());
    let filter = world.service.hint_filter(&world.ada).await.unwrap();
    for (hint, allowed) in [
        (Hint::Proposal { team: mine, id }, true),
        (Hint::Proposal { team: foreign, id }, false),
        (Hint::Threads { team: mine, id }, true),
        (Hint::Threads { team: foreign, id }, false),
        (Hint::Drafts { account: me, id }, true),
        (Hint::Drafts { account: other, id }, false),
        (Hint::Designs { team: mine }, true),
        (Hint::Designs { team: foreign }, false),
        (Hint::Inbox { account: me }, true),
        (Hint::Inbox { account: other }, false),
        (Hint::Access { account: me }, true),
        (Hint::Access { account: other }, false),
        (Hint::All, true),
    ] {
        assert_eq!(world.service.allows_hint(&filter, &hint).await, Ok(allowed), "{hint:?}");
        assert_eq!(filter.is_invalidated_by(&hint), [Hint::Access { account: me }, Hint::All].contains(&hint));
    }
}
