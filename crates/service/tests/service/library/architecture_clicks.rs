//! The clicks that write into an architecture: answers and acceptances. Also the analysis of sequence diagrams.

use api::architectures::{AcceptFinding, AnalyseSequence, AnswerFinding, GetArchitecture};
use api::proposals::{CloseProposal, HoldProposal, MergeProposal};
use api::suggestions::AcceptSuggestion;
use api::threads::ListThreads;
use architecture::parse::parse_model;
use model::architecture::{ArchitectureQuery, FindingActions};
use model::architecture_edit::{FindingName, SequenceChoice};
use model::error::AppError;
use model::ids::ProposalId;
use model::review::Verdict;
use model::revision::ComparisonSide;
use sqlx::PgPool;
use testkit::world::{World, conflict_code, invalid_field};

const DIAGRAM: &str = "sequenceDiagram\n    app->>shop: buy 🦀\n    shop->>stock: take\n    stock-->>shop: taken\n";

/// Has questions, an error and a sequence diagram.
pub fn shop() -> String {
    let block = "database orders backup none\nflow \"Buy\" app -> shop -> orders";
    format!("# Shop 🦀\n\n```architecture\n{block}\n```\n\n## Reserve\n\n```mermaid\n{DIAGRAM}```\n\nThe end.\n")
}

async fn proposal_with(world: &World, text: &str) -> ProposalId {
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, text).await;
    proposal
}

async fn offered(world: &World, proposal: ProposalId) -> Vec<FindingActions> {
    let request = GetArchitecture { proposal, text: ComparisonSide::Live, query: ArchitectureQuery::default() };
    let lists = world.service.call(&world.vi, request).await.unwrap().lists;
    lists.into_iter().flat_map(|list| list.entries.into_iter().chain(list.rest)).filter_map(|entry| entry.actions).collect()
}

fn name(FindingActions { rule, noun, element, .. }: FindingActions) -> FindingName {
    FindingName { rule, noun, element }
}

/// The last answer to the page's first question.
pub async fn answer(world: &World, proposal: ProposalId) -> AnswerFinding {
    let question = offered(world, proposal).await.into_iter().find(|actions| !actions.answers.is_empty()).unwrap();
    AnswerFinding { proposal, words: question.answers.last().unwrap().1.clone(), finding: name(question) }
}

/// Accepts the page's first finding that can be accepted.
pub async fn acceptance(world: &World, proposal: ProposalId, reason: &str) -> AcceptFinding {
    let finding = offered(world, proposal).await.into_iter().find(|actions| actions.can_accept).unwrap();
    AcceptFinding { proposal, finding: name(finding), reason: reason.into() }
}

#[testkit::test]
async fn an_authors_answer_is_written_once_into_the_text_as_it_is_now(db: PgPool) {
    let world = World::new(db).await;
    let proposal = proposal_with(&world, &shop()).await;
    let click = answer(&world, proposal).await;
    world.write(&world.cy, proposal, &shop().replace("# Shop", "# The new shop")).await;
    let (one, other) = tokio::join!(world.service.call(&world.ada, click.clone()), world.service.call(&world.ada, click.clone()));
    assert_eq!(one.or(other).unwrap().suggestion, None);
    let text = world.text(proposal).await;
    assert_eq!(text.matches(&click.words).count(), shop().matches(&click.words).count() + 1, "{text}");
    assert!(text.starts_with("# The new shop") && parse_model(&text).problems.is_empty(), "{text}");

    assert_eq!(conflict_code(world.service.call(&world.ada, click.clone()).await), "finding-gone");
    assert_eq!(conflict_code(world.service.call(&world.bo, click).await), "finding-gone");
    let invented = AnswerFinding { words: "owner @me".into(), ..answer(&world, proposal).await };
    assert_eq!(conflict_code(world.service.call(&world.ada, invented).await), "finding-gone");
    assert_eq!(world.text(proposal).await, text);
}

#[testkit::test]
async fn a_reviewers_clicks_are_suggestions_and_their_approval_still_counts(db: PgPool) {
    let world = World::new(db).await;
    let proposal = proposal_with(&world, &shop()).await;
    world.send(proposal).await.unwrap();
    // Cy may write, but has not.
    let click = answer(&world, proposal).await;
    let (one, other) = tokio::join!(world.service.call(&world.cy, click.clone()), world.service.call(&world.cy, click.clone()));
    assert_eq!(one, other);
    let accepted = world.service.call(&world.cy, acceptance(&world, proposal, "Rebuilt nightly.").await).await;
    assert_eq!(world.service.call(&world.vi, ListThreads { proposal }).await.unwrap().len(), 2);
    assert_eq!(world.text(proposal).await, shop());

    for suggested in [one, accepted] {
        let thread = suggested.unwrap().suggestion.unwrap();
        world.service.call(&world.ada, AcceptSuggestion { thread, edition: 1 }).await.unwrap();
    }
    let text = world.text(proposal).await;
    assert!([&click.words, "Rebuilt nightly."].iter().all(|words| text.contains(words)), "{text}");
    assert_eq!(parse_model(&text).problems, []);
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.cy, proposal, revision, Verdict::Approve).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, []);

    let late = answer(&world, proposal).await;
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, late).await), "not-open");
}

#[testkit::test]
async fn a_viewer_is_refused_a_held_text_gets_a_suggestion_and_a_closed_one_nothing(db: PgPool) {
    let world = World::new(db).await;
    let proposal = proposal_with(&world, &shop()).await;
    let click = answer(&world, proposal).await;
    assert!(matches!(world.service.call(&world.vi, click.clone()).await, Err(AppError::Forbidden(_))));
    world.send(proposal).await.unwrap();
    world.service.call(&world.di, HoldProposal { proposal, held: true }).await.unwrap();
    assert!(world.service.call(&world.ada, click.clone()).await.unwrap().suggestion.is_some());
    world.service.call(&world.ada, CloseProposal::new(proposal, "Overtaken.")).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.bo, click).await), "not-open");
    assert_eq!(world.text(proposal).await, shop());
}

#[testkit::test]
async fn any_reason_stays_one_comment(db: PgPool) {
    let world = World::new(db).await;
    let proposal = proposal_with(&world, &shop()).await;
    for reason in [" \n", &"long ".repeat(101)] {
        assert_eq!(invalid_field(world.service.call(&world.ada, acceptance(&world, proposal, reason).await).await), "reason");
    }
    let click = acceptance(&world, proposal, "See #12,\r\n```\nservice `x`\0 # \"why").await;
    world.service.call(&world.ada, click.clone()).await.unwrap();
    let (before, after) = (parse_model(&shop()), parse_model(&world.text(proposal).await));
    let reasons: Vec<_> = after.model.elements().flat_map(|element| &after.model.notes(element).accepted).map(|one| &one.reason).collect();
    assert_eq!(reasons, ["See #12, ``` service `x` # \"why"]);
    assert_eq!((after.problems, after.model.components.len()), (vec![], before.model.components.len()));
    assert_eq!(conflict_code(world.service.call(&world.ada, click).await), "finding-gone");
}

#[testkit::test]
async fn any_reader_analyses_a_sequence_diagram_and_learns_when_the_text_has_its_flow(db: PgPool) {
    let world = World::new(db).await;
    let text = format!("# Reserve\n\n```mermaid\n{DIAGRAM}```");
    let proposal = proposal_with(&world, &text).await;
    let analyse =
        |choice| world.service.call(&world.vi, AnalyseSequence { proposal, text: ComparisonSide::Live, diagram: DIAGRAM.into(), choice });
    let block = "```architecture\nservice app\nservice shop\nservice stock\nflow \"Flow\" app -> shop -> stock\n```";
    let shown = analyse(None).await.unwrap();
    assert_eq!((shown.block.as_deref(), shown.left_out.as_str()), (Some(block), "Left out: 1 reply; the words on the arrows."));
    assert_eq!(shown.lead, ["If “stock”, “shop” or “app” fails, “Flow” stops."]);
    assert!(shown.picture.contains("<svg"), "{shown:?}");
    assert_eq!(shown.participants.iter().map(|one| one.id.as_str()).collect::<Vec<_>>(), ["app", "shop", "stock"]);
    let chosen = analyse(Some(SequenceChoice { flow: "Take".into(), separate: vec!["stock".into()] })).await.unwrap();
    assert_eq!(chosen.block.unwrap(), "```architecture\nclient app\nservice stock\nflow \"Take\" app -> stock\n```");

    world.write(&world.ada, proposal, &format!("{text}\n\n{block}")).await;
    assert_eq!(analyse(None).await.unwrap().block, None);
}
