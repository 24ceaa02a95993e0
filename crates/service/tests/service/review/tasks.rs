//! What stays open at a merge: tasks that become follow-ups, their answers, and the re-check date.

use api::archives::ExportFiles;
use api::designs::{CreateProposal, GetDecision, GetHistory};
use api::home::GetHome;
use api::proposals::{GetMergeChoices, MergeProposal, MergeRevisionOnly};
use api::standing::{AnswerFollowUp, GetStanding};
use api::threads::{PostReply, ResolveThread};
use api::why::ExplainPassages;
use model::decision::{Decisions, Disagreement, Fate, TaskFollowUp};
use model::ids::ProposalId;
use model::review::Verdict;
use model::thread::{Kind, Outcome};
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field};

use super::standing::record::exported;

const AUDITORS: &str = "Is 14 days enough for the auditors?";
const TEXT: &str = "# Jobs 🧾\n\n## Open\n\n- [ ] Is **14 days** enough for the auditors?\n- [x] Ask Fay\n- [ ]\n\n\
                    ## Europe\n\nFirst the small region.\n\n- [ ] Tell support\n\n## America\n\nThen the large one.\n\n- [ ] Tell support\n";

async fn approve(world: &World, proposal: ProposalId, text: &str) -> ProposalId {
    world.write(&world.ada, proposal, text).await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    proposal
}

async fn first(world: &World) -> ProposalId {
    approve(world, world.draft_proposal().await, TEXT).await
}

async fn amendment(world: &World, text: &str) -> ProposalId {
    let change = CreateProposal { team: SLUG.into(), number: 1, title: "More".into(), why: String::new() };
    approve(world, world.service.call(&world.ada, change).await.unwrap().0, text).await
}

fn task(world: &World, quote: &str, occurrence: Option<usize>) -> TaskFollowUp {
    TaskFollowUp { quote: quote.into(), occurrence, person: Some(world.bo.account), due: "2099-01-20".into() }
}

fn merge(proposal: ProposalId, tasks: Vec<TaskFollowUp>) -> MergeProposal {
    MergeProposal { tasks, ..MergeProposal::new(proposal, 1) }
}

async fn offered(world: &World, proposal: ProposalId) -> Vec<String> {
    let tasks = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap().tasks;
    tasks.iter().map(|task| format!("{} {}", task.quote, task.occurrence.unwrap())).collect()
}

async fn card(world: &World) -> Decisions {
    world.service.call(&world.vi, GetStanding { team: SLUG.into(), number: 1 }).await.unwrap()
}

async fn is_on_bos_home(world: &World) -> bool {
    let home = world.service.call(&world.bo, GetHome { all_teams: false, rows: 0 }).await.unwrap();
    home.rows.iter().any(|row| row.sentence.contains("Your follow-up"))
}

async fn exported_discussion(world: &World) -> String {
    let page = ExportFiles { team: SLUG.into(), design: Some(1), after: Some("discussions-1".into()) };
    world.service.call(&world.vi, page).await.unwrap().items.remove(0).text.unwrap()
}

async fn answer_shown(world: &World) -> Option<String> {
    card(world).await.follow_ups.remove(0).answer.map(|answer| answer.signed())
}

#[testkit::test]
async fn a_task_becomes_a_follow_up_that_the_record_keeps_and_no_amendment_offers_again(db: PgPool) {
    let world = World::new(db).await;
    let proposal = first(&world).await;
    assert_eq!(offered(&world, proposal).await, [&format!("{AUDITORS} 1"), "Tell support 1", "Tell support 2"]);
    let tasks = vec![task(&world, "the auditors", None), task(&world, "Tell support", Some(2))];
    world.service.call(&world.ada, merge(proposal, tasks)).await.unwrap();

    let shown = card(&world).await;
    let mut words: Vec<_> = shown.follow_ups.iter().map(|one| one.words.as_str()).collect();
    words.sort_unstable();
    assert_eq!((words, shown.risks.len()), (vec![AUDITORS, "Tell support"], 0));
    assert!(is_on_bos_home(&world).await);
    let record = world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 1, version: 1 }).await.unwrap();
    assert_eq!(record.outcomes.iter().map(|outcome| outcome.fate).collect::<Vec<_>>(), [Fate::FollowUp; 2]);
    assert_eq!(world.service.audit_verify(Some(SLUG), None).await.unwrap().remove(0).error, None);

    let second = amendment(&world, &format!("{}\n## Later\n\n- [ ] Move the reports\n", TEXT.replace("enough for", "enough\n  for"))).await;
    assert_eq!(offered(&world, second).await, ["Tell support 1", "Move the reports 1"]);
    assert_eq!(invalid_field(world.service.call(&world.ada, merge(second, vec![task(&world, AUDITORS, None)])).await), "tasks");
}

#[testkit::test]
async fn a_merge_refuses_a_task_that_is_not_named_clearly_or_lacks_a_person_or_date(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, good) = (first(&world).await, task(&world, "**14 days**", None));
    let named = [("Ask Fay", None), (" ", None), ("Tell support", None), ("Tell support", Some(0)), ("Tell support", Some(3))];
    let mut refused: Vec<_> = named.into_iter().map(|(quote, occurrence)| vec![task(&world, quote, occurrence)]).collect();
    refused.push(vec![good.clone(), task(&world, AUDITORS, None)]);
    refused.extend([None, Some(world.vi.account)].map(|person| vec![TaskFollowUp { person, ..good.clone() }]));
    refused.extend(["", "soon", "2020-01-01"].map(|due| vec![TaskFollowUp { due: due.into(), ..good.clone() }]));
    for tasks in refused {
        assert_eq!(invalid_field(world.service.call(&world.ada, merge(proposal, tasks.clone())).await), "tasks", "{tasks:?}");
    }
    world.service.call(&world.ada, merge(proposal, vec![good])).await.unwrap();
}

#[testkit::test]
async fn an_answer_finishes_a_follow_up_and_leaves_the_text_as_it_is(db: PgPool) {
    let world = World::new(db).await;
    let proposal = first(&world).await;
    let risk = world.start_thread(&world.cy, proposal, "small region", Kind::Question).await;
    world.service.call(&world.ada, merge(proposal, vec![task(&world, AUDITORS, None)])).await.unwrap();
    let thread = card(&world).await.follow_ups[0].thread;
    let answer = |thread, body: &str| AnswerFollowUp { thread, body: body.into() };
    assert_eq!(world.service.call(&world.vi, answer(thread, "No.")).await.unwrap_err().status(), 403);
    assert_eq!(invalid_field(world.service.call(&world.bo, answer(thread, " ")).await), "body");
    assert_eq!(conflict_code(world.service.call(&world.bo, answer(risk, "Yes.")).await), "no-follow-up");

    world.service.call(&world.bo, answer(thread, "Yes, **Compliance** asks for seven.")).await.unwrap();
    assert_eq!(answer_shown(&world).await.unwrap(), "Bo: Yes, Compliance asks for seven.");
    assert_eq!((is_on_bos_home(&world).await, card(&world).await.standing.version), (false, 1));
    let why = ExplainPassages { team: SLUG.into(), number: 1, quote: Some("the auditors".into()), version: None, proposal: None };
    let passage = world.service.call(&world.vi, why).await.unwrap().remove(0);
    assert_eq!(passage.mark.answer.map(|answer| answer.signed()), answer_shown(&world).await);
    let ending = passage.entries[0].thread.clone().unwrap().ending.unwrap();
    assert_eq!((ending.label.as_str(), ending.words.as_str()), ("Answered by Bo", "Yes, Compliance asks for seven."));
    let (record, discussion) = (exported(&world).await, exported_discussion(&world).await);
    let follow_up = format!("- Bo, by 2099-01-20, done: {AUDITORS}\n  - Answered by Bo: Yes, Compliance asks for seven.\n");
    assert!(record.contains(&follow_up), "{record}");
    assert!(discussion.contains("enough for the auditors?") && discussion.contains(" asks for seven.\n"), "{discussion}");

    world.service.call(&world.bo, ResolveThread { thread, resolved: false }).await.unwrap();
    assert_eq!(answer_shown(&world).await, None);
    let by_rest = PostReply { thread, body: "It is ten now.".into(), outcome: Some(Outcome::Done), once: false, changes: vec![] };
    world.service.call(&world.bo, by_rest).await.unwrap();
    assert_eq!(answer_shown(&world).await.unwrap(), "Bo: It is ten now.");
    assert_eq!(offered(&world, amendment(&world, &format!("{TEXT}\nMore.\n")).await).await, ["Tell support 1", "Tell support 2"]);
}

#[testkit::test]
async fn a_merge_without_the_later_edits_takes_the_tasks_of_its_revision(db: PgPool) {
    let world = World::new(db).await;
    let proposal = first(&world).await;
    world.write(&world.ada, proposal, "# Jobs 🧾\n\n- [ ] Only later\n").await;
    assert_eq!(offered(&world, proposal).await.len(), 3);
    let (tasks, review_by) = (vec![task(&world, AUDITORS, None)], Some("2099-04-01".into()));
    world.service.call(&world.ada, MergeRevisionOnly { tasks, review_by, ..MergeRevisionOnly::new(proposal, 1) }).await.unwrap();
    let shown = card(&world).await;
    assert_eq!((shown.follow_ups[0].words.as_str(), shown.standing.recheck.unwrap().by.as_str()), (AUDITORS, "2099-04-01"));
}

#[testkit::test]
async fn the_choices_show_the_disagreements_that_the_decision_will_keep(db: PgPool) {
    let world = World::new(db).await;
    let proposal = first(&world).await;
    let thread = world.start_thread(&world.cy, proposal, "small region", Kind::Question).await;
    let reply = |outcome, body: &str| PostReply { thread, body: body.into(), outcome: Some(outcome), once: false, changes: vec![] };
    world.service.call(&world.ada, reply(Outcome::WontDo, "It is safer.")).await.unwrap();
    world.service.call(&world.cy, reply(Outcome::Disagree, "It is too slow.")).await.unwrap();
    let shown = world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap().disagreements;
    assert_eq!(shown.iter().map(Disagreement::sentence).collect::<Vec<_>>(), ["Cy disagrees. It is too slow."]);
}

#[testkit::test]
async fn a_merge_sets_keeps_or_removes_the_recheck_date(db: PgPool) {
    let world = World::new(db).await;
    let mut proposal = first(&world).await;
    let merge = |proposal, day: Option<&str>| MergeProposal { review_by: day.map(str::to_owned), ..MergeProposal::new(proposal, 1) };
    assert_eq!(invalid_field(world.service.call(&world.ada, merge(proposal, Some("April"))).await), "review_by");
    let april = Some("2099-04-01");
    for (nth, (given, date, changes)) in
        [(april, april, 1), (None, april, 1), (april, april, 1), (Some(""), None, 2)].into_iter().enumerate()
    {
        world.service.call(&world.ada, merge(proposal, given)).await.unwrap();
        assert_eq!(card(&world).await.standing.recheck.map(|recheck| recheck.by).as_deref(), date);
        let history = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap();
        assert_eq!(history.items.iter().filter(|item| item.what.contains("re-check")).count(), changes, "merge {nth}");
        proposal = amendment(&world, &format!("{TEXT}\nChange {nth}.\n")).await;
        assert_eq!(world.service.call(&world.ada, GetMergeChoices { proposal }).await.unwrap().review_by.as_deref(), date);
    }
}
