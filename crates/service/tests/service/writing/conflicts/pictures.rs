//! Pictures that a text names by a path are merged like its words, although replacing one changes no word.

use api::pictures::{ListPictures, ReplacePicture};
use model::conflict::ConflictKind;
use model::error::Result;
use service::Fidelity;

use super::*;

const PATH: &str = "img/a.svg";
const DRAWN: &str = "# Calls\n\nOne 🙂.\n\n![a](img/a.svg)\n\nTwo.\n";

/// Uploads this many different pictures, and returns their addresses.
pub async fn upload<const COUNT: usize>(world: &World) -> [String; COUNT] {
    let mut addresses = Vec::new();
    for width in 1..=COUNT {
        let svg = format!(r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="8"/>"#);
        addresses.push(world.service.add_picture(&world.di, SLUG, svg.into(), Fidelity::Exact).await.unwrap().url());
    }
    addresses.try_into().unwrap()
}

pub async fn replace(world: &World, (number, proposal): (i32, ProposalId), address: &str, picture: &str) -> Result<i32> {
    let replacing =
        ReplacePicture { team: SLUG.into(), number, proposal: Some(proposal), address: address.into(), picture: picture.into() };
    world.service.call(&world.ada, replacing).await
}

async fn propose_picture(world: &World, design: i32, picture: &str) -> ProposalId {
    let proposal = propose(world, &world.ada, design, DRAWN).await;
    replace(world, (design, proposal), PATH, picture).await.unwrap();
    proposal
}

async fn accept_picture(world: &World, picture: &str) -> i32 {
    let design = accept(world, DRAWN).await;
    merge(world, propose_picture(world, design, picture).await).await;
    design
}

async fn shown(world: &World, proposal: ProposalId) -> String {
    world.service.call(&world.vi, ListPictures { proposal }).await.unwrap().pictures[PATH].clone()
}

#[testkit::test]
async fn two_replacements_conflict_and_either_can_be_kept(db: PgPool) {
    let world = World::new(db).await;
    let [old, mine, theirs] = upload(&world).await;
    for (resolution, kept) in [(Resolution::Mine, &mine), (Resolution::Theirs, &theirs)] {
        let design = accept_picture(&world, &old).await;
        let proposal = propose_picture(&world, design, &mine).await;
        approve(&world, proposal).await;
        merge(&world, propose_picture(&world, design, &theirs).await).await;
        assert_eq!(sides(&world, proposal).await, [[mine.clone(), theirs.clone()]]);
        let Conflict { picture, anchor, .. } = conflicts(&world, proposal).await.remove(0);
        assert!(picture.as_deref() == Some(PATH) && matches!(anchor, model::thread::Anchor::At { from: 18, to: 33, .. }), "{anchor:?}");
        assert_eq!(conflict_code(world.service.call(&world.di, MergeProposal::new(proposal, 1)).await), "gate-not-met");
        assert_eq!(invalid_field(resolve(&world, &world.ada, proposal, Resolution::New("Words.".into())).await), "resolution");
        resolve(&world, &world.ada, proposal, resolution).await.unwrap();
        assert_eq!((&shown(&world, proposal).await, world.text(proposal).await.as_str()), (kept, DRAWN));
        assert_eq!((world.send(proposal).await, world.unmet_requirements(proposal).await), (Ok(2), vec![Approved]));
    }
}

#[testkit::test]
async fn a_later_picture_replaces_the_conflict_and_an_accepted_one_follows_it(db: PgPool) {
    let world = World::new(db).await;
    let [old, mine, first, second] = upload(&world).await;
    let design = accept_picture(&world, &old).await;
    let (rival, same) = (propose_picture(&world, design, &mine).await, propose_picture(&world, design, &first).await);
    for picture in [&first, &second] {
        merge(&world, propose_picture(&world, design, picture).await).await;
    }
    assert_eq!(sides(&world, rival).await, [[mine, second.clone()]]);
    assert_eq!((shown(&world, same).await, conflicts(&world, same).await), (second, Vec::new()));
}

#[testkit::test]
async fn a_replacement_conflicts_with_a_removal_on_either_side(db: PgPool) {
    let world = World::new(db).await;
    let [old, mine, theirs] = upload(&world).await;
    let without = DRAWN.replace("![a](img/a.svg)\n\n", "");
    let design = accept_picture(&world, &old).await;
    let removing = propose_picture(&world, design, &mine).await;
    world.write(&world.ada, removing, &without).await;
    merge(&world, propose_picture(&world, design, &theirs).await).await;
    resolve(&world, &world.ada, removing, Resolution::Theirs).await.unwrap();
    assert_eq!((world.text(removing).await.as_str(), shown(&world, removing).await), (DRAWN, theirs));

    let replacing = propose_picture(&world, design, &mine).await;
    merge(&world, propose(&world, &world.cy, design, &without).await).await;
    assert_eq!((world.text(replacing).await.as_str(), conflicts(&world, replacing).await[0].kind), (DRAWN, ConflictKind::Deletion));
}

#[testkit::test]
async fn a_removed_picture_stays_away_when_a_version_brings_its_path(db: PgPool) {
    let world = World::new(db).await;
    let [mine] = upload(&world).await;
    let without = DRAWN.replace("![a](img/a.svg)\n\n", "");
    let design = accept(&world, &without).await;
    let removing = propose_picture(&world, design, &mine).await;
    world.write(&world.ada, removing, &without).await;
    merge(&world, propose(&world, &world.cy, design, DRAWN).await).await;
    let pictures = world.service.call(&world.vi, ListPictures { proposal: removing }).await.unwrap().pictures;
    assert_eq!((world.text(removing).await.as_str(), pictures.get(PATH)), (DRAWN, None));
}
