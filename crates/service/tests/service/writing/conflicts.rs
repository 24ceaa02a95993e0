//! A merge that collides with another proposal leaves conflicts there, which a person resolves before that proposal can merge.

use api::conflicts::{ListConflicts, ResolveConflict};
use api::designs::CreateProposal;
use api::proposals::{CompareSides, GetProposal, HoldProposal, MergeProposal, MergeRevisionOnly, SendForReview};
use api::reviews::{GetReviewBoard, OverrideRequirement};
use api::timelines::RestoreText;
use model::account::Caller;
use model::conflict::{Conflict, Resolution};
use model::diff::DiffMode;
use model::gate::RequirementName::{Approved, ConflictsResolved};
use model::ids::ProposalId;
use model::policy::{ApprovalScope, Policy};
use model::review::Verdict;
use model::revision::ComparisonSide;
use rooms::{ServerEdit, TextChange};
use service::DesignImport;
use sqlx::PgPool;
use testkit::edited_design::{Case, Edits};
use testkit::random::cases;
use testkit::world::{SLUG, World, conflict_code, invalid_field, set_policy};

mod behind;
mod linked;
mod offline;
mod parallel;
mod pictures;
mod typed;

const TEXT: &str = "# Calls\n\nThe timeout is 30 seconds.\n\n## Retries\n\nWait 5 minutes.\n\n## Storage\n\nOne table holds the entries.\n";

/// Creates a design with this accepted text, and returns its number.
async fn accept(world: &World, text: &str) -> i32 {
    let created = world
        .service
        .import_design(&world.ada, SLUG, DesignImport { title: "Calls".into(), markdown: text.into(), restricted: false })
        .await
        .unwrap();
    merge(world, created.proposal).await;
    created.number
}

async fn propose(world: &World, who: &Caller, design: i32, text: &str) -> ProposalId {
    let (proposal, _) = world
        .service
        .call(who, CreateProposal { team: SLUG.into(), number: design, title: "A change".into(), why: String::new() })
        .await
        .unwrap();
    world.write(who, proposal, text).await;
    proposal
}

async fn approve(world: &World, proposal: ProposalId) -> i32 {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    revision
}

/// Merges as Di, and waits until the other proposals have the version.
async fn merge(world: &World, proposal: ProposalId) {
    let revision = approve(world, proposal).await;
    world.service.call(&world.di, MergeProposal::new(proposal, revision)).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
}

/// Has Cy's text accepted.
async fn merge_text(world: &World, text: &str) {
    merge(world, propose(world, &world.cy, 1, text).await).await;
}

async fn conflicts(world: &World, proposal: ProposalId) -> Vec<Conflict> {
    world.service.call(&world.vi, ListConflicts { proposal }).await.unwrap()
}

async fn sides(world: &World, proposal: ProposalId) -> Vec<[String; 2]> {
    conflicts(world, proposal).await.into_iter().map(|conflict| [conflict.mine.unwrap(), conflict.theirs]).collect()
}

async fn resolve(world: &World, who: &Caller, proposal: ProposalId, resolution: Resolution) -> model::error::Result<()> {
    let Conflict { id, mine, .. } = conflicts(world, proposal).await.remove(0);
    world.service.call(who, ResolveConflict { proposal, conflict: id, resolution, mine }).await
}

async fn authors(world: &World, proposal: ProposalId) -> Vec<String> {
    db::authors::list_up_to(&world.db, proposal, i64::MAX).await.unwrap().into_iter().map(|author| author.name).collect()
}

/// Ada's proposal says 60 and is approved. Then 10 is accepted.
async fn collision(db: PgPool) -> (World, ProposalId) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let proposal = propose(&world, &world.ada, 1, &TEXT.replace("30", "60")).await;
    approve(&world, proposal).await;
    merge_text(&world, &TEXT.replace("30", "10")).await;
    (world, proposal)
}

#[testkit::test]
async fn a_draft_keeps_its_words_gets_the_rest_and_its_authors_are_told(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let draft = propose(&world, &world.ada, 1, &TEXT.replace("30", "60")).await;
    merge_text(&world, &TEXT.replace("30", "10").replace("One table", "A log")).await;
    assert_eq!(world.text(draft).await, TEXT.replace("30", "60").replace("One table", "A log"));
    assert_eq!(sides(&world, draft).await, [["The timeout is 60 seconds.", "The timeout is 10 seconds."]]);
    assert_eq!(world.service.call(&world.vi, GetProposal { team: SLUG.into(), design: 1, number: 2 }).await.unwrap().conflicts, 1);
    assert_eq!(authors(&world, draft).await, ["Ada"], "the repair makes nobody an author");
    let as_owner = "Di merged a change to your design";
    assert_eq!(world.your_turn(&world.ada).await, ["Di merged amendment v2, which conflicts with this proposal", as_owner]);
    resolve(&world, &world.ada, draft, Resolution::Mine).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, [as_owner]);
}

#[testkit::test]
async fn a_revision_does_not_seem_to_undo_a_later_version(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let proposal = propose(&world, &world.ada, 1, &TEXT.replace("30", "60")).await;
    let to = ComparisonSide::Revision(approve(&world, proposal).await);
    merge_text(&world, &TEXT.replace("One table", "A journal")).await;
    let comparing = CompareSides { proposal, from: ComparisonSide::Accepted, to, view: DiffMode::default() };
    let html = world.service.call(&world.bo, comparing).await.unwrap().html;
    assert!(html.contains("60") && !html.contains("journal"), "{html:?}");
}

#[testkit::test]
async fn neither_an_approval_nor_an_override_merges_an_open_conflict(db: PgPool) {
    let (world, proposal) = collision(db).await;
    let revision = approve(&world, proposal).await;
    world
        .service
        .call(&world.di, OverrideRequirement { proposal, revision, requirement: Approved, reason: "Urgent.".into() })
        .await
        .unwrap();
    assert_eq!(
        invalid_field(
            world
                .service
                .call(&world.di, OverrideRequirement { proposal, revision, requirement: ConflictsResolved, reason: "Urgent.".into() })
                .await
        ),
        "requirement"
    );
    assert_eq!(world.unmet_requirements(proposal).await, [ConflictsResolved]);
    assert_eq!(conflict_code(world.service.call(&world.di, MergeProposal::new(proposal, revision)).await), "gate-not-met");
    assert_eq!(conflict_code(world.service.call(&world.di, MergeRevisionOnly::new(proposal, revision)).await), "gate-not-met");
}

#[testkit::test]
async fn a_refused_merge_names_the_conflict_also_if_the_version_changed_the_text(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let proposal = propose(&world, &world.ada, 1, &TEXT.replace("30", "60").replace("Wait 5 minutes.\n\n", "")).await;
    let revision = approve(&world, proposal).await;
    merge_text(&world, &TEXT.replace("30", "10").replace('5', "7").replace("One table", "A log")).await;
    let open = conflicts(&world, proposal).await;
    let whole = world.service.call(&world.di, MergeProposal::new(proposal, revision)).await;
    for refused in [whole, world.service.call(&world.di, MergeRevisionOnly::new(proposal, revision)).await] {
        let message = refused.as_ref().unwrap_err().to_string();
        for (words, conflict) in ["The timeout is 60 seconds.", "Wait 7 minutes."].into_iter().zip(&open) {
            assert!(message.contains(&format!("“{words}” (conflict {})", conflict.id)), "{message}");
        }
        assert!(message.contains("2 passages conflict") && message.contains(&format!("/proposals/{proposal}/conflicts/")), "{message}");
        assert_eq!(conflict_code(refused), "gate-not-met");
    }
}

#[testkit::test]
async fn an_unchanged_text_needs_a_new_revision_and_new_approvals_after_a_conflict(db: PgPool) {
    let (world, proposal) = collision(db).await;
    assert_eq!(approve(&world, proposal).await, 2);
    resolve(&world, &world.ada, proposal, Resolution::Mine).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [ConflictsResolved, Approved]);
    let wording_only =
        SendForReview { proposal, reviewers: vec![], due: None, editorial: true, note: String::new(), sections: vec![], answers: None };
    assert_eq!(world.service.call(&world.ada, wording_only).await, Ok(3));
    assert_eq!(world.service.call(&world.bo, GetReviewBoard { proposal }).await.unwrap().carriable, None);
    for cover in [ApprovalScope::BySection, ApprovalScope::Whole] {
        world.service.call(&world.di, set_policy(SLUG, Policy { cover, ..Policy::default() })).await.unwrap();
        assert_eq!(world.unmet_requirements(proposal).await, [Approved]);
    }
    merge(&world, proposal).await;
    assert_eq!(world.service.export_accepted(&world.vi, SLUG, 1, false).await.unwrap(), TEXT.replace("30", "60").as_bytes());
}

#[testkit::test]
async fn restoring_an_approved_revision_does_not_undo_a_version_under_the_old_approval(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let proposal = propose(&world, &world.ada, 1, &TEXT.replace("30", "60")).await;
    approve(&world, proposal).await;
    merge_text(&world, &TEXT.replace("One table", "A log")).await;
    world.service.call(&world.ada, RestoreText { proposal, text: ComparisonSide::Revision(1) }).await.unwrap();
    assert_eq!(world.send(proposal).await, Ok(2));
    for cover in [ApprovalScope::BySection, ApprovalScope::Whole] {
        world.service.call(&world.di, set_policy(SLUG, Policy { cover, ..Policy::default() })).await.unwrap();
        assert_eq!(world.unmet_requirements(proposal).await, [Approved], "{cover:?}");
    }
}

#[testkit::test]
async fn taking_theirs_is_an_edit_by_whoever_chooses_it(db: PgPool) {
    let (world, proposal) = collision(db).await;
    let Conflict { id, .. } = conflicts(&world, proposal).await.remove(0);
    let take = async || {
        world.service.call(&world.cy, ResolveConflict { proposal, conflict: id, resolution: Resolution::Theirs, mine: None }).await
    };
    take().await.unwrap();
    assert_eq!(conflict_code(take().await), "already-resolved");
    assert_eq!((world.text(proposal).await, authors(&world, proposal).await), (TEXT.replace("30", "10"), vec!["Ada".into(), "Cy".into()]));
}

#[testkit::test]
async fn a_conflict_follows_its_passage_and_never_replaces_words_that_were_not_seen(db: PgPool) {
    let (world, proposal) = collision(db).await;
    let seen = conflicts(&world, proposal).await.remove(0);
    let edited = TEXT.replace("30", "65").replace("# Calls", "# Calls 🙂\n\nAn opening.");
    world.write(&world.cy, proposal, &edited).await;
    let stale = world
        .service
        .call(&world.ada, ResolveConflict { proposal, conflict: seen.id, resolution: Resolution::Theirs, mine: seen.mine })
        .await;
    assert_eq!(conflict_code(stale), "passage-changed");
    assert_eq!(invalid_field(resolve(&world, &world.ada, proposal, Resolution::New("\0".into())).await), "text");
    resolve(&world, &world.ada, proposal, Resolution::New("It is 45 seconds.\r\n".into())).await.unwrap();
    assert_eq!(world.text(proposal).await, edited.replace("The timeout is 65", "It is 45"));
}

#[testkit::test]
async fn a_conflict_whose_passage_is_gone_stays_open_until_it_is_resolved(db: PgPool) {
    let (world, proposal) = collision(db).await;
    world.write(&world.ada, proposal, &TEXT.replace("The timeout is 30 seconds.\n\n", "")).await;
    assert_eq!(conflicts(&world, proposal).await[0].mine, None);
    assert_eq!(conflict_code(resolve(&world, &world.ada, proposal, Resolution::Theirs).await), "passage-changed");
    resolve(&world, &world.ada, proposal, Resolution::Mine).await.unwrap();
}

#[testkit::test]
async fn a_hold_allows_only_keeping_the_text(db: PgPool) {
    let (world, proposal) = collision(db).await;
    world.service.call(&world.ada, HoldProposal { proposal, held: true }).await.unwrap();
    assert_eq!(conflict_code(resolve(&world, &world.ada, proposal, Resolution::Theirs).await), "held");
    resolve(&world, &world.ada, proposal, Resolution::Mine).await.unwrap();
}

#[testkit::test]
async fn a_deleted_passage_can_be_taken_back_wherever_it_was(db: PgPool) {
    let world = World::new(db).await;
    let theirs = TEXT.replace("30", "10").replace("Wait 5", "Wait 9").replace("One table", "One log");
    for gone in
        ["## Retries\n\nWait 5 minutes.\n\n", "\n## Storage\n\nOne table holds the entries.\n", "The timeout is 30 seconds.\n\n", TEXT]
    {
        let design = accept(&world, TEXT).await;
        let proposal = propose(&world, &world.ada, design, &TEXT.replace(gone, "")).await;
        merge(&world, propose(&world, &world.cy, design, &theirs).await).await;
        assert_eq!(conflicts(&world, proposal).await[0].mine.as_deref(), Some(""), "{gone}");
        resolve(&world, &world.ada, proposal, Resolution::Theirs).await.unwrap();
        assert_eq!(world.text(proposal).await, theirs);
    }
}

#[testkit::test]
async fn a_later_version_replaces_the_conflict_with_an_earlier_one(db: PgPool) {
    let (world, proposal) = collision(db).await;
    merge_text(&world, &TEXT.replace("30", "20")).await;
    assert_eq!(sides(&world, proposal).await, [["The timeout is 60 seconds.", "The timeout is 20 seconds."]]);
}

/// Moves "Retries" to the end.
fn moved(text: &str) -> String {
    let (start, end) = (text.find("## Retries").unwrap(), text.find("## Storage").unwrap());
    format!("{}{}\n{}\n", &text[..start], &text[end..], text[start..end].trim_end())
}

#[testkit::test]
async fn an_accepted_edit_follows_the_section_that_the_proposal_has_moved(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let proposal = propose(&world, &world.ada, 1, &moved(TEXT)).await;
    // Either of the two swapped sections can be stored as the one that moved.
    let edited = |text: &str| text.replace('5', "9").replace("table", "log");
    merge_text(&world, &edited(TEXT)).await;
    assert_eq!((world.text(proposal).await, conflicts(&world, proposal).await), (edited(&moved(TEXT)), Vec::new()));
}

#[testkit::test]
async fn a_merge_that_is_repeated_after_a_restore_arrives_once(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, TEXT).await;
    let proposal = propose(&world, &world.ada, 1, &TEXT.replace("30", "60")).await;
    let accepted = |text: &str| text.replace("One table", "One wide table") + "\nIt has an index.\n";
    // A browser has sent back the version that the backup lacked.
    let now = world.service.rooms().read(proposal).await.unwrap();
    let lost = rooms::lineage::advance(&now.state, &accepted(&now.text), 7).unwrap().update;
    world.service.rooms().edit(proposal, ServerEdit { account: None, cause: None, change: TextChange::Update(lost) }).await.unwrap();
    merge_text(&world, &accepted(TEXT)).await;
    assert_eq!((world.text(proposal).await, conflicts(&world, proposal).await), (accepted(&now.text), Vec::new()));
}

#[testkit::test]
async fn random_proposals_lose_no_edit_and_gain_no_word(db: PgPool) {
    let world = World::new(db).await;
    let (count, first) = cases("QUORUM_MERGES", 24);
    for seed in first..first + count {
        let case = Case::new(
            seed,
            [Edits::InOtherBlocks, Edits::AgainstMoves, Edits::InOneBlock]
                .get(usize::try_from(seed % 6).unwrap())
                .copied()
                .unwrap_or(Edits::Any),
        );
        let design = accept(&world, &case.base).await;
        let proposal = propose(&world, &world.ada, design, &case.mine).await;
        merge(&world, propose(&world, &world.cy, design, &case.theirs).await).await;
        let (merged, found) = (world.text(proposal).await, conflicts(&world, proposal).await.len());
        while !conflicts(&world, proposal).await.is_empty() {
            resolve(&world, &world.ada, proposal, Resolution::Theirs).await.unwrap();
        }
        case.check(&merged, &world.text(proposal).await, found);
    }
}
