//! "Why?": the history of a passage, on the accepted text and in proposals.

mod bounds;
mod changes;
mod outcomes;
mod questions;

use api::designs::CreateProposal;
use api::proposals::{CloseProposal, MergeProposal};
use api::readers::SetRestricted;
use api::threads::{Reply, ResolveThread};
use api::why::{ExplainPassages, GetPassageHistory, ListPassageMarks};
use model::account::Caller;
use model::ids::{ProposalId, ThreadId};
use model::review::Verdict;
use model::revision::ComparisonSide;
use model::thread::Kind;
use model::why::{ExplainedText, HistoryEntry, PassageHistory, PassageMark, Piece};
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, invalid_field};

const KEYS: &str = "# Keys 🔑\n\nA repeat is harmless for 24 hours. Nobody pays twice.\n\nOne table holds the keys.\n";

async fn merge(world: &World, proposal: ProposalId, summary: &str) {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    let merge = MergeProposal { summary: summary.into(), ..MergeProposal::new(proposal, revision) };
    world.service.call(&world.ada, merge).await.unwrap();
}

async fn propose(world: &World, who: &Caller, text: &str) -> ProposalId {
    let create = CreateProposal { team: SLUG.into(), number: 1, title: "Change".into(), why: String::new() };
    let (proposal, _) = world.service.call(who, create).await.unwrap();
    world.write(who, proposal, text).await;
    proposal
}

async fn amend(world: &World, text: &str, summary: &str) {
    merge(world, propose(world, &world.cy, text).await, summary).await;
}

/// Bo objects to "24 hours", Ada makes it three days, and Cy amends that to seven. Returns the thread and today's text.
async fn amend_after_debate(world: &World) -> (ThreadId, String) {
    let first = world.draft_proposal().await;
    world.write(&world.ada, first, KEYS).await;
    world.send(first).await.unwrap();
    let from = u32::try_from(KEYS[..KEYS.find("24").unwrap()].encode_utf16().count()).unwrap();
    let place = model::thread::ThreadTarget::Frozen { side: ComparisonSide::Revision(1), from, to: from + 8 };
    let thread = model::thread::NewThread {
        proposal: first,
        place,
        quote: String::new(),
        kind: Kind::Blocking,
        body: "Is a day enough?".into(),
        draft: false,
    };
    let thread = world.service.call(&world.bo, api::threads::StartThread { id: None, thread }).await.unwrap();
    world.service.call(&world.ada, Reply { id: None, thread, body: "Three days covers a weekend.".into() }).await.unwrap();
    world.service.call(&world.bo, ResolveThread { thread, resolved: true }).await.unwrap();
    world.write(&world.ada, first, &KEYS.replace("24 hours", "three days")).await;
    merge(world, first, "Every payment has a key.").await;
    let text = KEYS.replace("24 hours", "seven days");
    amend(world, &text, "Long weekends.").await;
    (thread, text)
}

fn accepted(version: i32) -> ExplainedText {
    ExplainedText::Accepted { team: SLUG.into(), number: 1, version }
}

fn all_passages() -> ExplainPassages {
    ExplainPassages { team: SLUG.into(), number: 1, quote: None, version: None, proposal: None }
}

async fn marks(world: &World, text: ExplainedText) -> Vec<PassageMark> {
    world.service.call(&world.vi, ListPassageMarks { text }).await.unwrap()
}

fn words_at(text: &str, mark: &PassageMark) -> String {
    let (from, to) = mark.place.unwrap();
    String::from_utf16(&text.encode_utf16().collect::<Vec<_>>()[from as usize..to as usize]).unwrap()
}

/// Writes an entry as `amended: Reason. for [-three-]{+seven+} days`, with `!` after the kind if it is outdated.
fn entry_line(entry: &HistoryEntry) -> String {
    let piece = |piece: &Piece| match piece {
        Piece::Kept(words) => words.clone(),
        Piece::Removed(words) => format!("[-{words}-]"),
        Piece::Added(words) => format!("{{+{words}+}}"),
    };
    let words = match &entry.thread {
        Some(thread) => thread.comments.iter().map(|comment| comment.body.as_str()).collect::<Vec<_>>().join(" "),
        None => format!("{} {}", entry.reason, entry.change.iter().map(piece).collect::<String>()),
    };
    format!("{}{}: {words}", entry.kind.as_str(), if entry.is_outdated { "!" } else { "" })
}

/// Writes each passage as its source and then its entries.
async fn explain(world: &World, request: ExplainPassages) -> Vec<Vec<String>> {
    let lines =
        |PassageHistory { source, entries, .. }| [source.unwrap_or_default().1].into_iter().chain(entries.iter().map(entry_line)).collect();
    world.service.call(&world.vi, request).await.unwrap().into_iter().map(lines).collect()
}

const SEVEN: &str = "amended: Long weekends. A repeat is harmless for [-three-]{+seven+} days.";
const DEBATE: &str = "settled!: Is a day enough? Three days covers a weekend.";

#[testkit::test]
async fn a_passage_leads_with_its_newest_amendment_and_an_older_version_knows_nothing_of_it(db: PgPool) {
    let world = World::new(db).await;
    let (thread, text) = amend_after_debate(&world).await;
    assert_eq!(explain(&world, all_passages()).await, [["A repeat is harmless for seven days.", SEVEN, DEBATE]]);
    let [mark] = &marks(&world, accepted(2)).await[..] else { panic!("one passage has a history") };
    assert_eq!((words_at(&text, mark).as_str(), mark.words.as_deref()), ("for seven days", Some("Long weekends.")));
    for id in [mark.id, thread] {
        let history = world.service.call(&world.vi, GetPassageHistory { text: accepted(2), id }).await.unwrap();
        let change = history.entries[1].thread.as_ref().unwrap().change.as_deref().unwrap();
        assert!(history.mark == *mark && change.contains("24") && !change.contains("seven"), "{change}");
    }
    let first = explain(&world, ExplainPassages { version: Some(1), ..all_passages() }).await;
    assert_eq!(first, [["A repeat is harmless for three days.", &DEBATE.replace('!', "")]]);

    amend(&world, &text.replace("A repeat is harmless for seven days. ", ""), "Keys stay for good.").await;
    assert_eq!(marks(&world, accepted(3)).await[0].words.as_deref(), Some("Text removed: Keys stay for good."));
    let removed = "amended: Keys stay for good. [-A repeat is harmless for seven days.-]";
    assert_eq!(explain(&world, all_passages()).await, [["", removed, &SEVEN.replacen(':', "!:", 1), DEBATE]]);
}

#[testkit::test]
async fn a_quote_names_a_passage_also_inside_a_section_that_an_amendment_added(db: PgPool) {
    let world = World::new(db).await;
    let (_, text) = amend_after_debate(&world).await;
    amend(&world, &format!("{text}\n## Audit\n\nWe log.\n\nLogs stay\na year.\n"), "The law asks.").await;
    let quoted = |quote: &str| ExplainPassages { quote: Some(quote.into()), ..all_passages() };
    assert_eq!(
        explain(&world, quoted("stay a year")).await,
        [["Logs stay\na year.", "amended: The law asks. {+Audit We log. Logs stay a year.+}"]]
    );
    assert_eq!(explain(&world, quoted("A repeat")).await[0][1], SEVEN);
    assert!(explain(&world, quoted("One table")).await.is_empty());
    for wrong in ["three days", " "] {
        assert_eq!(invalid_field(world.service.call(&world.vi, quoted(wrong)).await), "quote");
    }
    assert_eq!(world.service.call(&world.vi, ExplainPassages { version: Some(9), ..all_passages() }).await.unwrap_err().status(), 404);
}

#[testkit::test]
async fn a_proposal_sees_the_history_of_what_it_changes_and_its_rivals(db: PgPool) {
    let world = World::new(db).await;
    let (_, text) = amend_after_debate(&world).await;
    let mine = format!("Preface.\n\n{}", text.replace("seven days", "two days"));
    let own = propose(&world, &world.ada, &mine).await;
    let rival = propose(&world, &world.cy, &text.replace("seven", "thirty").replace("One table", "One shard")).await;
    propose(&world, &world.di, &text.replace("harmless for", "harmless\nfor").replace("Nobody", "No one")).await;
    let revision = world.send(own).await.unwrap();
    for side in [ComparisonSide::Live, ComparisonSide::Revision(revision)] {
        let [mark] = &marks(&world, ExplainedText::Proposed { proposal: own, side }).await[..] else { panic!("one passage") };
        let rivals: Vec<_> = mark.rivals.iter().map(|rival| (rival.proposal, rival.by.as_str())).collect();
        assert_eq!((words_at(&mine, mark).as_str(), mark.is_changed, rivals), ("for two days", true, vec![(4, "Cy")]));
        assert_eq!(mark.positions.is_some(), side == ComparisonSide::Live);
    }
    let of_own = || ExplainPassages { proposal: Some(3), ..all_passages() };
    let proposed = "proposed: Change A repeat is harmless for [-seven-]{+thirty+} days.";
    assert_eq!(explain(&world, of_own()).await[0][1..], [proposed, SEVEN, DEBATE]);
    let on_design: Vec<Vec<i32>> =
        marks(&world, accepted(2)).await.iter().map(|mark| mark.rivals.iter().map(|rival| rival.proposal).collect()).collect();
    assert_eq!(on_design, [vec![3], vec![4, 3], vec![5], vec![4]]);
    world.service.call(&world.cy, CloseProposal::new(rival, "Not now.")).await.unwrap();
    assert_eq!(explain(&world, of_own()).await[0][1..], [SEVEN, DEBATE]);
}

#[testkit::test]
async fn a_restricted_history_is_read_neither_directly_nor_through_another_design(db: PgPool) {
    let world = World::new(db).await;
    let (thread, text) = amend_after_debate(&world).await;
    let proposal = propose(&world, &world.cy, &text).await;
    let (number, other) = world.create_design().await;
    assert!(explain(&world, ExplainPassages { number, ..all_passages() }).await.is_empty(), "nothing is accepted yet");
    merge(&world, other, "Another.").await;
    world.service.call(&world.di, SetRestricted { team: SLUG.into(), number: 1, restricted: true }).await.unwrap();
    assert_eq!(world.service.call(&world.vi, all_passages()).await.unwrap_err().status(), 404);
    for text in [accepted(2), ExplainedText::Proposed { proposal, side: ComparisonSide::Live }] {
        assert_eq!(world.service.call(&world.vi, ListPassageMarks { text: text.clone() }).await.unwrap_err().status(), 404);
        assert_eq!(world.service.call(&world.vi, GetPassageHistory { text, id: thread }).await.unwrap_err().status(), 404);
    }
    let text = ExplainedText::Accepted { team: SLUG.into(), number, version: 1 };
    assert_eq!(conflict_code(world.service.call(&world.vi, GetPassageHistory { text, id: thread }).await), "not-merged");
}

#[testkit::test]
async fn an_imported_design_has_no_history_until_it_is_amended(db: PgPool) {
    let world = World::new(db).await;
    let file = serde_json::json!({
        "team": SLUG, "path": "keys.md", "text": KEYS.replace('\n', "\r\n"), "fingerprint": "1", "title": "Keys", "state": "accepted",
    });
    world.service.call(&world.di, testkit::world::read::<api::archives::ImportFile>(file).unwrap()).await.unwrap();
    assert!(marks(&world, accepted(1)).await.is_empty());
    let text = KEYS.replace("24", "48");
    amend(&world, &text, "Weekends.").await;
    let amended = "amended: Weekends. A repeat is harmless for [-24-]{+48+} hours.";
    assert_eq!(explain(&world, all_passages()).await, [["A repeat is harmless for 48 hours.", amended]]);
    assert_eq!(words_at(&text, &marks(&world, accepted(2)).await[0]), "for 48 hours");
}
