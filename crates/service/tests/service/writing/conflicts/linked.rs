//! A definition and the passages that cite it are resolved alike.

use api::conflicts::ResolveConflict;
use model::conflict::Resolution;
use sqlx::PgPool;
use testkit::world::{World, conflict_code};

use super::{accept, conflicts, merge, propose, resolve};

const FOOTNOTES: [&str; 3] = ["One.\n\nTwo.\n", "One.[^a]\n\nTwo.\n\n[^a]: Mine.\n", "One.\n\nTwo.[^a]\n\n[^a]: Theirs.\n"];
const LINK: [&str; 3] = ["Read it.\n\nEnd.\n\n[a]: /a\n", "Read it.\n\nEnd.\n", "Read [a].\n\nEnd.\n\n[a]: /a\n"];

#[testkit::test]
async fn one_choice_settles_a_definition_and_its_citations(db: PgPool) {
    let world = World::new(db).await;
    for ([base, mine, theirs], chosen, resolution) in
        [(FOOTNOTES, 0, Resolution::Mine), (FOOTNOTES, 1, Resolution::Theirs), (LINK, 0, Resolution::Theirs), (LINK, 1, Resolution::Mine)]
    {
        let design = accept(&world, base).await;
        let proposal = propose(&world, &world.ada, design, mine).await;
        merge(&world, propose(&world, &world.cy, design, theirs).await).await;
        let listed = conflicts(&world, proposal).await;
        assert!(listed.iter().all(|conflict| conflict.linked.len() == listed.len() - 1));
        let choose = async |index: usize, resolution: &Resolution| {
            let (conflict, mine) = (listed[index].id, listed[index].mine.clone());
            world.service.call(&world.ada, ResolveConflict { proposal, conflict, resolution: resolution.clone(), mine }).await
        };
        choose(chosen, &resolution).await.unwrap();
        let (text, opposite) = if resolution == Resolution::Mine { (mine, Resolution::Theirs) } else { (theirs, Resolution::Mine) };
        assert_eq!(conflicts(&world, proposal).await, []);
        // A program that works through its list can repeat the choice, but not change it.
        choose(1 - chosen, &resolution).await.unwrap();
        assert_eq!(conflict_code(choose(1 - chosen, &opposite).await), "already-resolved");
        assert_eq!(world.text(proposal).await, text);
    }
}

#[testkit::test]
async fn passages_that_were_rewritten_by_hand_are_resolved_alone(db: PgPool) {
    let (world, [base, mine, theirs]) = (World::new(db).await, FOOTNOTES);
    accept(&world, base).await;
    let proposal = propose(&world, &world.ada, 1, mine).await;
    merge(&world, propose(&world, &world.cy, 1, theirs).await).await;
    world.write(&world.ada, proposal, &mine.replace("^a", "^b")).await;
    for resolution in [Resolution::Mine, Resolution::Theirs, Resolution::New("[^a]: Theirs.\n\n[^b]: Mine.".into())] {
        resolve(&world, &world.ada, proposal, resolution).await.unwrap();
    }
    assert_eq!(world.text(proposal).await, "One.[^b]\n\nTwo.[^a]\n\n[^a]: Theirs.\n\n[^b]: Mine.\n");
}
