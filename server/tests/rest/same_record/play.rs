//! Plays a generated review through one door. Only the pages can say Not yet, dismiss and override, so every door uses them for that.

use api::reviews::OverrideRequirement;
use api::threads::DismissThread;
use model::decision::{Fate, ThreadOutcome};
use model::gate::RequirementName;
use model::ids::ThreadId;
use model::review::Verdict;
use model::thread::{Kind, Outcome};
use rand::RngExt;
use rand::rngs::StdRng;
use serde_json::{Value, json};

use super::door::{Door, Team, Who};
use super::plan::{DUE, Plan, Stance, Story, fix, quote};
use super::steps::Review;

const ANSWER: &str = "I measured it at *three times* our peak.";

/// Returns the number of the design, which is merged and then amended.
pub async fn review(team: &Team<'_>, plan: &Plan, random: &mut StdRng) -> i32 {
    let made = team.post(Who::Mira, &format!("/teams/{}/designs", team.slug), json!({ "markdown": plan.text() })).await;
    let number = i32::try_from(made["number"].as_i64().unwrap()).unwrap();
    let review = open(team, &made["proposal"], format!("D-{number}/P-1"));
    review.send().await;
    let mut points = Vec::new();
    for (nth, &(story, starter)) in plan.points.iter().enumerate() {
        points.push((story, starter, raise(&review, nth, story, starter).await));
    }
    take_stance(&review, 1, plan.stances[0]).await;
    for (nth, &(story, _, thread)) in points.iter().enumerate() {
        answer(&review, nth, story, thread).await;
    }
    review.edit("spring", "summer").await;
    let told = review.send().await;
    assert!(team.door == Door::Pages || told.contains("waiting to be sent"), "{told}");
    for &(story, starter, thread) in &points {
        check(&review, story, starter, thread, random).await;
    }
    review.judge(Who::Fay, 2, Verdict::Approve, "").await;
    take_stance(&review, 2, plan.stances[1]).await;

    let choose = |&(story, _, thread): &(Story, Who, ThreadId)| {
        let risk = ThreadOutcome::risk(thread, "The disk may fill up".into());
        let (person, due) = (Some(team.account(Who::Fay)), Some(DUE.into()));
        let follow_up = ThreadOutcome { thread, fate: Fate::FollowUp, words: "Ask the auditors".into(), person, due };
        (story == Story::ChosenRisk).then_some(risk).or((story == Story::FollowUp).then_some(follow_up))
    };
    let asked: Vec<ThreadId> = points.iter().filter(|(story, ..)| story.needs_choice()).map(|(.., thread)| *thread).collect();
    review.merge(2, "Jobs move to a table.", points.iter().filter_map(choose).collect(), &asked).await;
    amend(team, number).await;
    number
}

fn open<'a>(team: &'a Team<'a>, proposal: &Value, name: String) -> Review<'a> {
    Review { team, proposal: serde_json::from_value(proposal["id"].clone()).unwrap(), name }
}

async fn raise(review: &Review<'_>, nth: usize, story: Story, starter: Who) -> ThreadId {
    let kind = match story {
        Story::BlockingAndFixed | Story::Disagreed | Story::Dismissed => Kind::Blocking,
        Story::Nit => Kind::Nit,
        _ if story.is_suggestion() => Kind::Suggestion,
        _ => Kind::Question,
    };
    review.raise(starter, kind, (&quote(nth), story.is_suggestion().then(|| fix(nth))), &format!("Objection {nth}.")).await
}

async fn answer(review: &Review<'_>, nth: usize, story: Story, thread: ThreadId) {
    if matches!(story, Story::Fixed | Story::BlockingAndFixed | Story::MadeByHand) {
        review.edit(&quote(nth), &fix(nth)).await;
    }
    let door = review.team.door;
    let (door, outcome) = match story {
        Story::Fixed | Story::BlockingAndFixed | Story::DoneWithoutChange | Story::NotYet => (door, Some(Outcome::Done)),
        // A page offers no Done for an open suggestion.
        Story::MadeByHand => (if door == Door::Pages { Door::Rest } else { door }, Some(Outcome::Done)),
        Story::Declined | Story::Disagreed | Story::ChosenRisk => (door, Some(Outcome::WontDo)),
        Story::DeclinedOnThePage => (Door::Pages, Some(Outcome::WontDo)),
        Story::Replied => (door, None),
        Story::Accepted => return review.accept(thread).await,
        Story::Rejected => return review.reject(thread, ANSWER).await,
        Story::Nit | Story::Ignored | Story::Unanswered | Story::Dismissed | Story::FollowUp => return,
    };
    review.answer(door, Who::Mira, thread, outcome, ANSWER).await;
}

/// Whether somebody resolves a point that has ended, and who, differs from door to door.
async fn check(review: &Review<'_>, story: Story, starter: Who, thread: ThreadId, random: &mut StdRng) {
    let team = review.team;
    match story {
        Story::DeclinedOnThePage if team.door != Door::Pages => review.post_draft(Who::Mira, thread).await,
        Story::BlockingAndFixed => review.resolve(starter, thread).await,
        Story::Disagreed => review.answer(team.door, starter, thread, Some(Outcome::Disagree), "It will not last.").await,
        Story::NotYet => {
            review.answer(Door::Pages, starter, thread, Some(Outcome::NotYet), "It still fails.").await;
            review.post_draft(starter, thread).await;
        }
        Story::Dismissed => team.page(Who::Di, DismissThread { thread, revision: 2, reason: "We ship on Monday.".into() }).await,
        Story::Fixed | Story::DoneWithoutChange | Story::Declined | Story::Replied | Story::Nit | Story::Accepted | Story::Rejected => {
            for who in [Who::Di, starter] {
                if random.random_bool(0.3) {
                    review.resolve(who, thread).await;
                }
            }
        }
        _ => {}
    }
}

async fn take_stance(review: &Review<'_>, revision: i32, stance: Stance) {
    let (verdict, disagreement) = match stance {
        Stance::RequestsChanges | Stance::WithdrawsRequest | Stance::IsOverridden => (Verdict::RequestChanges, ""),
        Stance::WithdrawsApproval => (Verdict::Approve, ""),
        Stance::ApprovesAndDisagrees => (Verdict::Approve, "I would buy a queue."),
        Stance::Silent => return,
    };
    let id = review.judge(Who::Jonas, revision, verdict, disagreement).await;
    if matches!(stance, Stance::WithdrawsRequest | Stance::WithdrawsApproval) {
        review.withdraw(Who::Jonas, id).await;
    } else if stance == Stance::IsOverridden {
        let (proposal, requirement, reason) = (review.proposal, RequirementName::NoChangesRequested, "We cannot wait.".into());
        review.team.page(Who::Di, OverrideRequirement { proposal, revision, requirement, reason }).await;
    }
}

/// Merges an amendment that says nothing about the earlier summary.
async fn amend(team: &Team<'_>, number: i32) {
    let made = team.post(Who::Mira, &format!("/teams/{}/designs/{number}/proposals", team.slug), json!({ "title": "Start later" })).await;
    let review = open(team, &made, format!("D-{number}/P-2"));
    review.edit("summer", "autumn").await;
    review.send().await;
    review.judge(Who::Fay, 1, Verdict::Approve, "").await;
    review.merge(1, "The auditors come first.", Vec::new(), &[]).await;
}
