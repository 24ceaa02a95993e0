//! Merging a revision without the later edits that answered its comments.

use api::designs::GetDecision;
use api::proposals::{GetMergeChoices, GetProposal, MergeProposal, MergeRevisionOnly, RestoreRevision, SendForReview};
use api::reviews::GetGate;
use api::suggestions::AcceptSuggestion;
use api::threads::{
    AnswerPoint, CommentOnQuote, DiffPoints, DismissThread, ListThreads, OfferChanges, PostReply, ResolveThread, SetThreadKind,
};
use api::why::GetPassageHistory;
use model::account::Caller;
use model::gate::RequirementName::NoBlockingThread;
use model::ids::{ProposalId, ThreadId};
use model::review::Verdict;
use model::revision::ComparisonSide;
use model::thread::{CarriedChange, ChangeChoice, Kind, Outcome, Thread};
use model::why::ExplainedText;
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code};

const TEXT: &str = "# Hooks\n\nWe retry five times.\n\nWe sign each request.\n\nWe start in May. Nobody is told.\n\nKeys last a year.\n";

struct Scene {
    world: World,
    proposal: ProposalId,
}

impl Scene {
    /// Bo has approved revision 1.
    async fn new(db: PgPool) -> Self {
        let world = World::new(db).await;
        let (_, proposal) = world.create_design().await;
        world.write(&world.ada, proposal, TEXT).await;
        world.send(proposal).await.unwrap();
        world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
        Self { world, proposal }
    }

    /// An empty quote is the whole text.
    async fn comment(&self, quote: &str, kind: Kind) -> ThreadId {
        let comment = CommentOnQuote { proposal: self.proposal, quote: quote.into(), body: "Why?".into(), kind: Some(kind) };
        self.world.service.call(&self.world.bo, comment).await.unwrap()
    }

    async fn edit(&self, old: &str, new: &str) {
        self.world.write(&self.world.ada, self.proposal, &self.world.text(self.proposal).await.replace(old, new)).await;
    }

    async fn post(&self, thread: ThreadId, outcome: Outcome, changes: &[&str]) {
        let changes = changes.iter().map(ToString::to_string).collect();
        let answer = PostReply { thread, body: "See.".into(), outcome: Some(outcome), once: false, changes };
        self.world.service.call(&self.world.ada, answer).await.unwrap();
    }

    async fn satisfy(&self, thread: ThreadId) {
        self.world.service.call(&self.world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    }

    /// Merges as the page does, and returns the new proposal and its threads, which must be those that the dialog announced.
    async fn merge_without(&self, revision: i32) -> (ProposalId, Vec<Thread>) {
        let Self { world: World { service, ada, .. }, proposal } = self;
        let announced = service.call(ada, GetMergeChoices { proposal: *proposal }).await.unwrap().moving;
        let comments = service.call(ada, ListThreads { proposal: *proposal }).await.unwrap().into_iter().flat_map(|thread| thread.comments);
        let answers = Some(comments.filter(|comment| comment.is_shared).map(|comment| comment.id).collect());
        let merged = service.call(ada, MergeRevisionOnly { answers, ..MergeRevisionOnly::new(*proposal, revision) }).await.unwrap();
        let rest = service.call(ada, GetProposal { team: SLUG.into(), design: 1, number: merged.rest.unwrap() }).await.unwrap().id;
        let mut threads = service.call(ada, ListThreads { proposal: rest }).await.unwrap();
        threads.sort_by_key(|thread| announced.iter().position(|id| *id == thread.id));
        assert_eq!(ids(&threads), announced);
        (rest, threads)
    }

    /// Returns the answers that the decision's record shows, each with its thread.
    async fn recorded_answers(&self) -> Vec<(ThreadId, String)> {
        let decision = self.world.service.call(&self.world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
        decision.exchanges.iter().flat_map(|said| said.replies.iter().map(|reply| (said.thread, reply.body.clone()))).collect()
    }

    /// Returns the words of the changes that a card shows as carried.
    async fn carried(&self, who: &Caller, proposal: ProposalId, to: ComparisonSide, thread: ThreadId) -> String {
        let diff = self.world.service.call(who, DiffPoints { proposal, to, threads: vec![thread] }).await.unwrap().remove(0);
        let words = |change| match change {
            CarriedChange::Shown { html, .. } => html,
            other => panic!("{other:?}"),
        };
        diff.carried.into_iter().map(words).collect()
    }

    /// Returns the words of the changes that Ada's picker has ticked.
    async fn ticked(&self, thread: ThreadId) -> String {
        let offered = self.world.service.call(&self.world.ada, OfferChanges { thread, choice: ChangeChoice::default() }).await.unwrap();
        offered.into_iter().filter(|change| change.is_ticked).map(|change| change.html).collect()
    }

    async fn refusal(&self) -> String {
        conflict_code(self.world.service.call(&self.world.ada, MergeRevisionOnly::new(self.proposal, 1)).await)
    }
}

fn ids(threads: &[Thread]) -> Vec<ThreadId> {
    threads.iter().map(|thread| thread.id).collect()
}

#[testkit::test]
async fn an_unsent_done_goes_with_the_fix_in_its_passage_and_stays_unsent(db: PgPool) {
    let scene = Scene::new(db).await;
    let World { service, ada, bo, .. } = &scene.world;
    let (fixed, untouched) = (scene.comment("five", Kind::Question).await, scene.comment("a year", Kind::Question).await);
    scene.edit("five", "eight").await;
    for thread in [fixed, untouched] {
        service.call(ada, AnswerPoint { shared: true, ..AnswerPoint::new(thread, Outcome::Done, "") }).await.unwrap();
    }
    let (rest, moved) = scene.merge_without(1).await;
    assert_eq!((ids(&moved), moved[0].drafted_outcome()), (vec![fixed], Some(Outcome::Done)));
    assert_eq!(scene.recorded_answers().await, [(untouched, "Done".to_owned())]);

    scene.world.send(rest).await.unwrap();
    assert_eq!(service.call(bo, ListThreads { proposal: rest }).await.unwrap()[0].comments[1].outcome, Some(Outcome::Done));
    let diff =
        service.call(bo, DiffPoints { proposal: rest, to: ComparisonSide::Revision(1), threads: vec![fixed] }).await.unwrap().remove(0);
    assert!(diff.html.contains("<del>five</del>") && diff.html.contains("<ins>eight</ins>"), "{}", diff.html);
}

#[testkit::test]
async fn a_posted_done_goes_with_what_it_carries_also_on_the_whole_text_and_once_resolved(db: PgPool) {
    let scene = Scene::new(db).await;
    let (whole, removal) = (scene.comment("", Kind::Question).await, scene.comment("sign", Kind::Nit).await);
    let declined = scene.comment("five", Kind::Question).await;
    scene.comment("retry five", Kind::Question).await;
    scene.edit("a year", "a month").await;
    scene.edit(" Nobody is told.", "").await;
    scene.edit("five", "eight").await;
    scene.post(whole, Outcome::Done, &["a month"]).await;
    scene.post(removal, Outcome::Done, &["Nobody is told"]).await;
    scene.post(declined, Outcome::WontDo, &[]).await;
    scene.satisfy(removal).await;
    let (_, moved) = scene.merge_without(1).await;
    assert_eq!((ids(&moved), moved[1].resolved.is_some()), (vec![whole, removal], true));
    assert_eq!(db::answer_changes::list(&scene.world.db, &ids(&moved), None).await.unwrap().len(), 2);
    assert_eq!(scene.recorded_answers().await, [(declined, "Won’t do: See.".to_owned())]);
}

#[testkit::test]
async fn a_done_whose_fix_the_revision_has_stays_in_the_record(db: PgPool) {
    let scene = Scene::new(db).await;
    let (early, late) = (scene.comment("five", Kind::Blocking).await, scene.comment("sign", Kind::Question).await);
    scene.edit("five", "eight").await;
    scene.edit(" Nobody is told.", "").await;
    scene.edit("a year", "a month").await;
    scene.world.service.call(&scene.world.ada, AnswerPoint::new(early, Outcome::Done, "")).await.unwrap();
    scene.world.send(scene.proposal).await.unwrap();
    scene.post(late, Outcome::Done, &["Nobody is told", "a month"]).await;
    scene.world.review(&scene.world.bo, scene.proposal, 2, Verdict::Approve).await.unwrap();
    scene.satisfy(early).await;
    scene.edit("eight times", "eight times at most").await;
    assert_eq!(ids(&scene.merge_without(2).await.1), []);
    assert_eq!(scene.recorded_answers().await.len(), 2);
}

#[testkit::test]
async fn leaving_a_fix_out_gets_no_merge_past_a_blocking_comment(db: PgPool) {
    let scene = Scene::new(db).await;
    let (world, proposal) = (&scene.world, scene.proposal);
    let thread = scene.comment("five", Kind::Blocking).await;
    scene.edit("five", "eight").await;
    scene.post(thread, Outcome::Done, &[]).await;
    assert_eq!(scene.refusal().await, "gate-not-met");
    scene.satisfy(thread).await;
    assert_eq!(scene.refusal().await, "gate-not-met");
    let obstacle = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap().needs_later_edits.unwrap();
    assert!(obstacle.starts_with("Bo’s blocking comment was resolved with a change that revision 1 lacks."), "{obstacle}");

    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(ids(&scene.merge_without(1).await.1), [thread], "Bo has accepted the revision as it is");
}

#[testkit::test]
async fn an_accepted_suggestion_that_was_dismissed_moves_and_blocks_the_new_proposal(db: PgPool) {
    let scene = Scene::new(db).await;
    let World { service, ada, bo, di, .. } = &scene.world;
    let thread = scene.world.suggest(scene.proposal, "five", "eight").await;
    service.call(bo, SetThreadKind { thread, kind: Kind::Blocking }).await.unwrap();
    service.call(ada, AcceptSuggestion { thread, edition: 1 }).await.unwrap();
    assert_eq!(scene.refusal().await, "gate-not-met");
    service.call(di, DismissThread { thread, revision: 1, reason: "It can follow.".into() }).await.unwrap();
    let (rest, moved) = scene.merge_without(1).await;
    assert_eq!((ids(&moved), &moved[0].dismissed), (vec![thread], &None));
    let gate = service.call(ada, GetGate { proposal: rest }).await.unwrap();
    assert!(gate.requirements.iter().any(|one| one.name == NoBlockingThread && !one.passes()));
    let decision = service.call(ada, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert_eq!(decision.gate.requirements.iter().flat_map(|one| &one.dismissed).map(|one| one.thread).collect::<Vec<_>>(), [thread]);
}

#[testkit::test]
async fn a_moved_answer_shows_the_words_that_it_carries_until_its_own_merge_and_after(db: PgPool) {
    let scene = Scene::new(db).await;
    let World { service, ada, bo, di, .. } = &scene.world;
    let (posted, unsent) = (scene.comment("sign", Kind::Question).await, scene.comment("", Kind::Question).await);
    scene.edit("year", "month").await;
    scene.edit(" Nobody is told.", "").await;
    scene.edit("five", "eight").await;
    scene.post(posted, Outcome::Done, &["a month", "Nobody is told"]).await;
    let offered = service.call(ada, OfferChanges { thread: unsent, choice: ChangeChoice::default() }).await.unwrap();
    let ticked = offered.into_iter().filter(|change| change.html.contains("eight")).map(|change| change.name).collect();
    let changes = ChangeChoice { ticked, ..ChangeChoice::default() };
    service.call(ada, AnswerPoint { changes, ..AnswerPoint::new(unsent, Outcome::Done, "") }).await.unwrap();
    let (fix, picked) = (scene.carried(bo, scene.proposal, ComparisonSide::Live, posted).await, scene.ticked(unsent).await);
    assert!(fix.contains("<ins>month</ins>") && fix.contains("Nobody is told") && picked.contains("<ins>eight</ins>"), "{fix} {picked}");

    let (rest, _) = scene.merge_without(1).await;
    assert_eq!(scene.carried(bo, rest, ComparisonSide::Live, posted).await, fix);
    assert_eq!(scene.ticked(unsent).await, picked);

    scene.world.write(ada, rest, &scene.world.text(rest).await.replace("# Hooks\n", "# Hooks\n\nAn opening.\n")).await;
    service.call(di, SendForReview::new(rest, Vec::new())).await.unwrap();
    assert_eq!(scene.carried(bo, rest, ComparisonSide::Revision(1), posted).await, fix);
    assert_eq!(scene.carried(ada, rest, ComparisonSide::Revision(1), unsent).await, picked);
    assert_eq!(scene.ticked(unsent).await, picked, "Di's Send leaves Ada's private answer unsent");

    scene.satisfy(posted).await;
    scene.world.review(bo, rest, 1, Verdict::Approve).await.unwrap();
    service.call(ada, MergeProposal::new(rest, 1)).await.unwrap();
    let text = ExplainedText::Accepted { team: SLUG.into(), number: 1, version: 2 };
    let history = service.call(bo, GetPassageHistory { text, id: posted }).await.unwrap();
    let settled = history.entries.into_iter().filter_map(|entry| entry.thread).find(|thread| thread.id == posted).unwrap();
    assert_eq!(settled.change.unwrap().replace("<br>", ""), fix);
}

#[testkit::test]
async fn undoing_a_carried_fix_gets_no_merge_past_a_blocking_comment(db: PgPool) {
    let scene = Scene::new(db).await;
    let (World { service, ada, bo, .. }, proposal) = (&scene.world, scene.proposal);
    let thread = scene.comment("sign", Kind::Blocking).await;
    scene.edit("year", "month").await;
    scene.post(thread, Outcome::Done, &["a month"]).await;
    scene.satisfy(thread).await;
    service.call(ada, RestoreRevision { proposal, revision: 1 }).await.unwrap();
    assert_eq!(conflict_code(service.call(ada, MergeProposal::new(proposal, 1)).await), "gate-not-met");
    scene.edit("May", "June").await;
    assert_eq!(scene.refusal().await, "gate-not-met", "another edit is no way round");
    scene.edit("June", "May").await;
    scene.world.review(bo, proposal, 1, Verdict::Approve).await.unwrap();
    service.call(ada, MergeProposal::new(proposal, 1)).await.unwrap();
}

#[testkit::test]
async fn a_fix_that_counts_from_an_earlier_revision_stops_only_the_revision_that_lacks_it(db: PgPool) {
    let scene = Scene::new(db).await;
    let (World { service, ada, bo, di, .. }, proposal) = (&scene.world, scene.proposal);
    let (kept, undone) = (scene.comment("sign", Kind::Blocking).await, scene.comment("May", Kind::Blocking).await);
    scene.edit("year", "month").await;
    scene.world.send(proposal).await.unwrap();
    scene.world.review(di, proposal, 2, Verdict::Approve).await.unwrap();
    scene.edit("five", "eight").await;
    scene.post(kept, Outcome::Done, &["a month"]).await;
    scene.satisfy(kept).await;
    assert_eq!(service.call(ada, GetMergeChoices { proposal }).await.unwrap().needs_later_edits, None);
    scene.post(undone, Outcome::Done, &["eight"]).await;
    scene.satisfy(undone).await;
    scene.edit("eight", "five").await;
    assert_eq!(conflict_code(service.call(ada, MergeProposal::new(proposal, 2)).await), "gate-not-met");
    scene.world.review(bo, proposal, 2, Verdict::Approve).await.unwrap();
    service.call(ada, MergeProposal::new(proposal, 2)).await.unwrap();
}
