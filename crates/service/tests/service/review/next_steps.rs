//! The next step: somebody always has one, every surface names the same, and taking the named steps leads to the merge.

use std::sync::Mutex;

use api::designs::CreateProposal;
use api::home::GetHome;
use api::proposals::{GetProposal, MergeProposal, RenameProposal};
use model::account::Caller;
use model::home::{HomeRow, Section};
use model::ids::ProposalId;
use model::next_step::MainAction;
use model::proposal::ProposalPage;
use model::review::Verdict;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};

mod acts;
mod agreement;
mod people;
mod together;
mod uncounted;
mod walk;

/// Ada's P-2, a change to an accepted design.
struct Scene {
    world: World,
    design: i32,
    proposal: ProposalId,
    /// The secret of Eve's invitation, while she is asked to review and has not joined.
    invitation: Mutex<Option<String>>,
}

impl Scene {
    async fn new(world: World) -> Self {
        let (design, first) = world.create_design().await;
        accept(&world, first).await;
        let proposal = propose(&world, &world.ada, design, &TEXT.replace("twice", "once")).await;
        Self { world, design, proposal, invitation: Mutex::default() }
    }

    /// Has Di's change to the accepted text merged, and brought into the proposal.
    async fn merge_other(&self, edit: impl Fn(&str) -> String) {
        let world = &self.world;
        let other = propose(world, &world.di, self.design, "").await;
        world.write(&world.di, other, &edit(&world.text(other).await)).await;
        accept(world, other).await;
    }

    async fn page(&self, who: &Caller) -> ProposalPage {
        self.world.service.call(who, GetProposal { team: SLUG.into(), design: self.design, number: 2 }).await.unwrap()
    }

    async fn row(&self, who: &Caller) -> HomeRow {
        let home = self.world.service.call(who, GetHome { all_teams: true, rows: 0 }).await.unwrap();
        home.rows.into_iter().find(|row| row.proposal == self.proposal).unwrap()
    }

    /// Returns the e-mail that is due about the proposal, in its debug form.
    async fn email(&self, who: &Caller) -> Option<String> {
        let World { db, service, .. } = &self.world;
        let mut entries = db::mailing::list_unsent(db, who.account.0, service.clock().now()).await.unwrap();
        entries.retain(|entry| entry.proposal == self.proposal);
        service.compose_digest(who.account, &mut entries, uuid::Uuid::nil()).await.unwrap().map(|email| format!("{email:?}"))
    }
}

/// An empty `text` leaves the accepted one.
async fn propose(world: &World, who: &Caller, design: i32, text: &str) -> ProposalId {
    let propose = CreateProposal { team: SLUG.into(), number: design, title: "A change".into(), why: String::new() };
    let (proposal, _) = world.service.call(who, propose).await.unwrap();
    if !text.is_empty() {
        world.write(who, proposal, text).await;
    }
    proposal
}

/// Two approvals meet every rule that the tests choose.
async fn accept(world: &World, proposal: ProposalId) {
    let revision = world.send(proposal).await.unwrap();
    for reviewer in [&world.bo, &world.cy] {
        world.review(reviewer, proposal, revision, Verdict::Approve).await.unwrap();
    }
    world.service.call(&world.di, MergeProposal::new(proposal, revision)).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
}

#[testkit::test]
async fn after_keep_mine_it_is_the_authors_turn_to_send(db: PgPool) {
    let scene = Scene::new(World::new(db).await).await;
    let Scene { world, proposal, .. } = &scene;
    world.send(*proposal).await.unwrap();
    scene.merge_other(|text| text.replace("twice", "often")).await;
    assert_eq!(
        scene.row(&world.ada).await.sentence,
        "Di merged amendment v2, which conflicts with this proposal · Next: resolve the conflict"
    );

    scene.keep_mine(&world.ada).await;
    let (page, row) = (scene.page(&world.ada).await, scene.row(&world.ada).await);
    assert_eq!((page.edited, page.main_action(world.ada.account), page.superseded_base(1)), (false, Some(MainAction::Send), Some(1)));
    assert_eq!(
        (row.section, row.sentence.as_str()),
        (Section::NeedsYou, "Ada resolved the last conflict with amendment v2 · Next: send revision 2")
    );
    assert_eq!(scene.row(&world.vi).await.sentence, "Waiting for Ada to send revision 2");

    assert_eq!(world.send(*proposal).await, Ok(2));
    let (page, row) = (scene.page(&world.ada).await, scene.row(&world.ada).await);
    assert_eq!(
        (row.section, row.sentence.as_str(), page.superseded_base(2)),
        (Section::Waiting, "Waiting for Bo to review revision 2", None)
    );
}

#[testkit::test]
async fn a_version_without_conflicts_also_asks_the_author_for_a_new_revision(db: PgPool) {
    let scene = Scene::new(World::new(db).await).await;
    scene.world.send(scene.proposal).await.unwrap();
    scene.merge_other(|text| text.replace("One table", "A log")).await;
    let row = scene.row(&scene.world.ada).await;
    let sentence = "Di merged amendment v2, which is now part of this proposal · Next: send revision 2";
    assert_eq!((row.section, row.sentence.as_str()), (Section::NeedsYou, sentence));
}

#[testkit::test]
async fn a_later_approval_hides_no_request_for_changes(db: PgPool) {
    let scene = Scene::new(World::new(db).await).await;
    let Scene { world, proposal, .. } = &scene;
    world.send(*proposal).await.unwrap();
    for (who, kind, verdict) in [(&world.bo, Kind::Blocking, Verdict::RequestChanges), (&world.cy, Kind::Nit, Verdict::Approve)] {
        for quote in ["once", "One table"] {
            world.start_thread(who, *proposal, quote, kind).await;
        }
        world.review(who, *proposal, 1, verdict).await.unwrap();
    }
    let reviews = "Bo requested changes on revision 1, Cy approved (4 open comments, 2 blocking)";
    assert_eq!(scene.row(&world.ada).await.sentence, format!("{reviews} · Next: answer 4 comments"));
    world.service.call(&world.ada, RenameProposal { proposal: *proposal, title: "Renamed".into() }).await.unwrap();
    let email = scene.email(&world.ada).await.unwrap();
    let top = r"Bo requests changes. Cy approves.\nYou have 4 comments to answer, and 2 are blocking.";
    assert!(email.contains("subject: \"D-1 A change\"") && email.contains(top), "{email}");

    sqlx::query("insert into readers (id, team, design, account) select gen_random_uuid(), team, id, $1 from designs")
        .bind(world.ada.account.0)
        .execute(&world.db)
        .await
        .unwrap();
    sqlx::query("update designs set restricted = true").execute(&world.db).await.unwrap();
    let email = scene.email(&world.ada).await.unwrap();
    assert!(email.contains("Cy sent a review.") && !email.contains("comment") && !email.contains("request"), "{email}");
}
