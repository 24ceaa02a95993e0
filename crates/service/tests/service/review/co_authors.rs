//! Ada and Di write together: their shared answers, the summaries that they answer, and the edits that a merge leaves out.

use api::proposals::{GetProposal, MergeProposal, MergeRevisionOnly, SendForReview};
use api::reviews::SubmitReview;
use api::teams::ChangeRole;
use api::threads::{AnswerPoint, DiscardDraft, EditComment, ListThreads, PublishDraft};
use model::account::Caller;
use model::ids::{CommentId, ProposalId, ThreadId};
use model::review::Verdict;
use model::role::Role;
use model::thread::{Kind, Outcome, ReviewPart};
use model::token::Scope;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, create_member, invalid_field, used_token};

async fn with_point(db: PgPool) -> (World, ProposalId, ThreadId) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.di, proposal, &format!("{TEXT}\nMore.\n")).await;
    world.send(proposal).await.unwrap();
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    (world, proposal, thread)
}

async fn done(world: &World, who: &Caller, thread: ThreadId) -> CommentId {
    world.service.call(who, AnswerPoint { shared: true, ..AnswerPoint::new(thread, Outcome::Done, "Fixed.") }).await.unwrap()
}

async fn answerers(world: &World, who: &Caller, proposal: ProposalId) -> String {
    let thread = world.service.call(who, ListThreads { proposal }).await.unwrap().remove(0);
    thread.comments[1..].iter().map(|one| one.by.name.as_str()).collect::<Vec<_>>().join(" ")
}

#[testkit::test]
async fn whoever_sends_sends_the_answers_that_they_saw_under_their_writers_names(db: PgPool) {
    let (world, proposal, thread) = with_point(db).await;
    let (theirs, service, ada) = (done(&world, &world.di, thread).await, &world.service, &world.ada);
    let token = Caller { token: Some(used_token(world.team, Scope::Write)), ..ada.clone() };
    assert_eq!([answerers(&world, ada, proposal).await, answerers(&world, &token, proposal).await], ["Di", ""]);
    let refusals = [
        service.call(ada, EditComment { comment: theirs, body: "Mine.".into() }).await,
        service.call(ada, DiscardDraft { thread: ThreadId(theirs.0) }).await,
        service.call(ada, PublishDraft { thread: ThreadId(theirs.0) }).await,
    ];
    assert_eq!(refusals.map(|refusal| refusal.unwrap_err().status()), [404; 3]);
    let send = |who, answers| service.call(who, SendForReview { answers, ..SendForReview::new(proposal, vec![]) });
    send(&token, Some(vec![theirs])).await.unwrap();
    send(ada, None).await.unwrap();
    assert_eq!(conflict_code(send(ada, Some(vec![])).await), "answers-changed");
    assert_eq!(answerers(&world, &world.bo, proposal).await, "");
    done(&world, ada, thread).await;
    send(ada, Some(vec![theirs])).await.unwrap();
    assert_eq!(answerers(&world, &world.bo, proposal).await, "Di Ada");
    assert_eq!(world.stored_turns(&world.bo).await, ["Ada answered one of your comments and asked you to review revision 1"]);
}

#[testkit::test]
async fn sending_publishes_only_the_answers_that_its_dialog_listed(db: PgPool) {
    let (world, proposal, thread) = with_point(db).await;
    let own_point = world.start_thread(&world.di, proposal, "More", Kind::Question).await;
    let listed = done(&world, &world.ada, thread).await;
    let hidden = done(&world, &world.ada, own_point).await;
    let are_drafts = async || {
        let threads = world.service.call(&world.ada, ListThreads { proposal }).await.unwrap();
        [listed, hidden].map(|id| threads.iter().flat_map(|thread| &thread.comments).find(|one| one.id == id).unwrap().draft)
    };
    let send = |who, answers| world.service.call(who, SendForReview { answers: Some(answers), ..SendForReview::new(proposal, vec![]) });
    // Flo is no author, and Di made the second point. Naming an answer that the dialog cannot have listed changes nothing.
    let flo = create_member(&world.db, world.team, "Flo", "editor").await;
    send(&flo, vec![listed]).await.unwrap();
    assert_eq!(are_drafts().await, [true, true]);
    send(&world.di, vec![listed]).await.unwrap();
    assert_eq!(are_drafts().await, [false, true]);
    send(&world.ada, vec![hidden]).await.unwrap();
    assert_eq!(are_drafts().await, [false, false]);
}

#[testkit::test]
async fn a_merge_publishes_shared_answers_while_their_writer_can_edit(db: PgPool) {
    let (world, proposal, thread) = with_point(db).await;
    let answer = done(&world, &world.ada, thread).await;
    for (role, seen) in [(Role::Viewer, ""), (Role::Editor, "Ada")] {
        world.service.call(&world.di, ChangeRole { team: SLUG.into(), account: world.ada.account, role }).await.unwrap();
        assert_eq!(answerers(&world, &world.di, proposal).await, seen);
    }
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.di, MergeProposal { answers: Some(vec![answer]), ..MergeProposal::new(proposal, 1) }).await.unwrap();
    assert_eq!(answerers(&world, &world.vi, proposal).await, "Ada");
}

#[testkit::test]
async fn a_reviewers_merge_leaves_an_authors_answer_a_private_draft(db: PgPool) {
    let (world, proposal, thread) = with_point(db).await;
    let answer = done(&world, &world.ada, thread).await;
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    let flo = create_member(&world.db, world.team, "Flo", "editor").await;
    assert_eq!(answerers(&world, &flo, proposal).await, "");
    // Naming an answer that the dialog cannot have listed changes nothing.
    world.service.call(&flo, MergeProposal { answers: Some(vec![answer]), ..MergeProposal::new(proposal, 1) }).await.unwrap();
    for (who, seen) in [(&flo, ""), (&world.di, ""), (&world.ada, "Ada")] {
        assert_eq!(answerers(&world, who, proposal).await, seen, "{}", who.name);
    }
    world.service.call(&world.ada, PublishDraft { thread: ThreadId(answer.0) }).await.unwrap();
    assert_eq!(answerers(&world, &flo, proposal).await, "Ada");
}

#[testkit::test]
async fn an_authors_merge_publishes_only_the_answers_that_its_dialog_listed(db: PgPool) {
    let (world, proposal, thread) = with_point(db).await;
    let own_point = world.start_thread(&world.di, proposal, "More", Kind::Question).await;
    let listed = done(&world, &world.ada, thread).await;
    let hidden = done(&world, &world.ada, own_point).await;
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    let merge = |answers| world.service.call(&world.di, MergeProposal { answers: Some(answers), ..MergeProposal::new(proposal, 1) });
    assert_eq!(conflict_code(merge(vec![]).await), "answers-changed");
    merge(vec![listed]).await.unwrap();
    let threads = world.service.call(&world.ada, ListThreads { proposal }).await.unwrap();
    let is_draft = |id| threads.iter().flat_map(|thread| &thread.comments).find(|one| one.id == id).unwrap().draft;
    assert_eq!([listed, hidden].map(is_draft), [false, true]);
}

#[testkit::test]
async fn the_summary_of_a_request_for_changes_is_one_point_until_its_reviewer_approves(db: PgPool) {
    let world = &World::new(db).await;
    let proposal = world.sent_proposal().await;
    let review = async |verdict, summary: &str, as_point| {
        let review = SubmitReview {
            proposal,
            revision: 1,
            verdict,
            summary: summary.into(),
            sent: None,
            resolve_own: false,
            disagreement: String::new(),
            as_point,
        };
        world.service.call(&world.bo, review).await.unwrap();
        world.service.call(&world.ada, ListThreads { proposal }).await.unwrap()
    };
    assert_eq!(review(Verdict::Comment, "Reading.", true).await, []);
    assert_eq!(review(Verdict::RequestChanges, "By REST.", false).await, []);
    let point = review(Verdict::RequestChanges, "Too big.", true).await.remove(0);
    assert_eq!((point.kind, point.in_review, point.yours), (Kind::Question, Some(ReviewPart::Summary), true));
    let mut entries = db::mailing::list_unsent(&world.db, world.ada.account.0, world.service.clock().now()).await.unwrap();
    let email = format!("{:?}", world.service.compose_digest(world.ada.account, &mut entries, uuid::Uuid::nil()).await.unwrap());
    assert!(email.contains("Too big.") && email.matches("Too big.").count() == email.matches("By REST.").count(), "{email}");
    let again = review(Verdict::RequestChanges, "Still.", true).await;
    assert_eq!((again.len(), again[0].comments.len()), (1, 2));
    assert!(review(Verdict::Approve, "", false).await[0].resolved.is_some());
}

#[testkit::test]
async fn edits_that_a_merge_leaves_out_keep_their_writers(db: PgPool) {
    let world = &World::new(db).await;
    let (proposal, flo) = (world.approved_proposal().await, create_member(&world.db, world.team, "Flo", "editor").await);
    world.write(&world.di, proposal, &TEXT.replace("twice.", "twice. Holidays")).await;
    let later = TEXT.replace("twice.", "twice. Holidays do not");
    world.write(&flo, proposal, &later).await;
    let page = async |who, number| world.service.call(who, GetProposal { team: SLUG.into(), design: 1, number }).await.unwrap();
    let refused = MergeRevisionOnly { risks: vec![String::new()], ..MergeRevisionOnly::new(proposal, 1) };
    assert_eq!(invalid_field(world.service.call(&world.ada, refused).await), "risks");
    assert_eq!((world.text(proposal).await, page(&flo, 1).await.held_by), (later.clone(), None));

    world.service.call(&world.ada, MergeRevisionOnly::new(proposal, 1)).await.unwrap();
    let end = u32::try_from(later.find("\n\n## Storage").unwrap()).unwrap();
    for (who, is_writer) in [(&world.ada, false), (&world.di, true), (&flo, true)] {
        let rest = page(who, 2).await;
        assert_eq!(
            (rest.by.name.as_str(), rest.wrote, rest.left_out.is_some(), &world.text(rest.id).await),
            ("Di", is_writer, is_writer, &later)
        );
        assert_eq!(page(who, 1).await.moved_edits, is_writer.then_some((2, end)));
    }
}
