//! Stating and withdrawing a disagreement.

mod kept;

use api::designs::GetDecision;
use api::points::{WithdrawComment, WithdrawThread};
use api::proposals::MergeProposal;
use api::reviews::SubmitReview;
use api::suggestions::RejectSuggestion;
use api::threads::{AnswerPoint, EditComment, ListThreads, ResolveThread, SetThreadKind, WithdrawDisagreement};
use model::account::Caller;
use model::decision::{Disagreement, ThreadOutcome};
use model::error::AppError;
use model::gate::RequirementName;
use model::ids::{CommentId, ProposalId, ThreadId};
use model::review::Verdict;
use model::thread::{Kind, Outcome, Thread};
use model::token::Scope;
use serde_json::json;
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field, read, used_token};

const WORDS: &str = "It will not last.";

/// Returns a blocking comment of Bo's that Ada has declined.
async fn declined(world: &World, proposal: ProposalId) -> ThreadId {
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    world.answer(&world.ada, thread, Outcome::WontDo, "It is cheap.").await.unwrap();
    thread
}

async fn threads(world: &World, proposal: ProposalId) -> Vec<Thread> {
    world.service.call(&world.bo, ListThreads { proposal }).await.unwrap()
}

async fn recorded(world: &World) -> Vec<Disagreement> {
    world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap().disagreements
}

async fn merge_and_list(world: &World, merge: MergeProposal) -> Vec<String> {
    world.service.call(&world.ada, merge).await.unwrap();
    recorded(world).await.iter().map(Disagreement::sentence).collect()
}

fn review(proposal: ProposalId, verdict: &str, disagreement: &str) -> SubmitReview {
    read(json!({ "proposal": proposal, "revision": 1, "verdict": verdict, "resolve_own": true, "disagreement": disagreement })).unwrap()
}

#[track_caller]
fn assert_forbidden<T: std::fmt::Debug>(answer: &Result<T, AppError>) {
    assert!(matches!(answer, Err(AppError::Forbidden(_))), "{answer:?}");
}

#[testkit::test]
async fn it_ends_the_comment_at_once_is_no_verdict_and_reaches_the_authors(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.sent_proposal().await);
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(conflict_code(world.answer(&world.bo, thread, Outcome::Disagree, WORDS).await), "not-declined");
    world.answer(&world.ada, thread, Outcome::WontDo, "It is cheap.").await.unwrap();
    for words in [" ".into(), "é".repeat(501)] {
        assert_eq!(invalid_field(world.answer(&world.bo, thread, Outcome::Disagree, &words).await), "body");
    }
    service.call(&world.bo, AnswerPoint::new(thread, Outcome::NotYet, "No.")).await.unwrap();

    let id = service.call(&world.bo, AnswerPoint::new(thread, Outcome::Disagree, WORDS)).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [RequirementName::Approved, RequirementName::NoChangesRequested]);
    assert!(world.stored_turns(&world.ada).await.contains(&"Bo chose to disagree but go ahead on “twice”".into()));
    let again = world.answer(&world.bo, thread, Outcome::Disagree, WORDS).await.unwrap();
    assert_eq!((again.id, again.repeated), (id.0, true));
    assert_eq!(conflict_code(world.answer(&world.bo, thread, Outcome::Disagree, "Other words.").await), "disagreed");

    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    service.call(&world.bo, EditComment { comment: id, body: "It will *not* last a year.".into() }).await.unwrap();
    assert_eq!(merge_and_list(world, MergeProposal::new(proposal, 1)).await, ["Bo disagreed. It will not last a year."]);
    assert_eq!(conflict_code(service.call(&world.bo, WithdrawDisagreement { thread }).await), "not-open");
}

#[testkit::test]
async fn nobody_but_its_writer_states_or_ends_it_and_no_agent(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.approved_proposal().await);
    let thread = declined(world, proposal).await;
    let [agent, program] =
        [Scope::Agent, Scope::Write].map(|scope| Caller { token: Some(used_token(world.team, scope)), ..world.bo.clone() });
    let others = [&world.ada, &world.cy, &world.di, &agent];
    for who in others {
        assert_forbidden(&world.answer(who, thread, Outcome::Disagree, WORDS).await);
    }
    let comment = CommentId(world.answer(&program, thread, Outcome::Disagree, WORDS).await.unwrap().id);
    sqlx::query("update comments set via = 'laptop' where id = $1").bind(comment.0).execute(&world.db).await.unwrap();
    for who in others {
        assert_forbidden(&service.call(who, WithdrawDisagreement { thread }).await);
        assert_forbidden(&service.call(who, EditComment { comment, body: "Fine.".into() }).await);
        assert!(
            service.call(who, WithdrawComment { comment }).await.is_err() && service.call(who, WithdrawThread { thread }).await.is_err()
        );
    }
    for who in [&world.ada, &world.di, &world.bo] {
        assert_eq!(conflict_code(service.call(who, ResolveThread { thread, resolved: false }).await), "disagreed");
        service.call(who, ResolveThread { thread, resolved: true }).await.unwrap();
    }
    assert_eq!(conflict_code(service.call(&world.bo, AnswerPoint::new(thread, Outcome::NotYet, "No.")).await), "disagreed");
    service.call(&world.bo, SetThreadKind { thread, kind: Kind::Nit }).await.unwrap();
    let as_risk =
        MergeProposal { outcomes: vec![ThreadOutcome::risk(thread, "It may not last.".into())], ..MergeProposal::new(proposal, 1) };
    assert_eq!(merge_and_list(world, as_risk).await, ["Bo disagreed. It will not last."]);
}

#[testkit::test]
async fn a_withdrawn_one_leaves_its_words_and_can_be_stated_again(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.approved_proposal().await);
    let thread = world.suggest(proposal, "twice", "once").await;
    service.call(&world.ada, RejectSuggestion { thread, edition: 1, reason: String::new() }).await.unwrap();
    for _ in 0..2 {
        world.answer(&world.bo, thread, Outcome::Disagree, WORDS).await.unwrap();
        service.call(&world.bo, WithdrawDisagreement { thread }).await.unwrap();
    }
    assert_eq!(conflict_code(service.call(&world.bo, WithdrawDisagreement { thread }).await), "no-disagreement");
    assert!(world.stored_turns(&world.ada).await.contains(&"Bo withdrew a disagreement on “twice”".into()));
    let thread = threads(world, proposal).await.remove(0);
    assert_eq!((thread.comments[0].body.as_str(), thread.disagreement(), thread.resolved.is_some()), (WORDS, None, true));
    assert_eq!(merge_and_list(world, MergeProposal::new(proposal, 1)).await, [""; 0]);
    let stored = sqlx::query_scalar::<_, bool>("select disagreements is null from decisions").fetch_one(&world.db).await;
    assert!(stored.unwrap(), "an empty field is left out of the record");
}

#[testkit::test]
async fn an_approval_leaves_a_declined_comment_unchecked_and_can_add_a_disagreement(db: PgPool) {
    let world = &World::new(db).await;
    let (service, proposal) = (&world.service, world.sent_proposal().await);
    declined(world, proposal).await;
    service.call(&world.bo, review(proposal, "approve", "")).await.unwrap();
    assert!(threads(world, proposal).await[0].resolved.is_none());
    assert_eq!(world.unmet_requirements(proposal).await, []);

    for (verdict, words) in [("request_changes", WORDS.into()), ("approve", "x".repeat(501))] {
        assert_eq!(invalid_field(service.call(&world.cy, review(proposal, verdict, &words)).await), "disagreement");
    }
    for _ in 0..2 {
        service.call(&world.cy, review(proposal, "approve", WORDS)).await.unwrap();
    }
    assert!(world.stored_turns(&world.ada).await.contains(&"Cy chose to disagree but go ahead on the whole text".into()));
    assert_eq!(merge_and_list(world, MergeProposal::new(proposal, 1)).await, ["Cy disagreed. It will not last."]);
}
