//! A proposal's timeline: its entries and their order, comparing any two texts, restoring a text, and who wrote what.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use api::designs::CreateProposal;
use api::proposals::{CompareSides, MergeProposal, ReadProposal};
use api::timelines::{GetTimeline, GetTimelinePoint, RestoreText};
use db::checkpoints;
use db::checkpoints::Checkpoint;
use model::account::Caller;
use model::diff::DiffMode;
use model::error::AppError;
use model::ids::ProposalId;
use model::review::Verdict;
use model::revision::ComparisonSide;
use model::timeline::{TimelineEntry, TimelineKind};
use platform::clock::Clock;
use sqlx::PgPool;
use sqlx::postgres::types::PgInterval;
use testkit::world::{SLUG, TEXT, World, invalid_field};
use time::{Duration, OffsetDateTime};

mod restore;

/// A world with a manual clock.
struct TimedWorld {
    world: World,
    clock_offset: Arc<AtomicI64>,
    clock: Clock,
}

impl TimedWorld {
    async fn new(db: PgPool) -> Self {
        let (clock_offset, start) = (Arc::new(AtomicI64::new(0)), Clock::system().now());
        let told = clock_offset.clone();
        let clock = Clock::from_fn(move || start + Duration::seconds(told.load(Ordering::SeqCst)));
        let world = World { service: testkit::world::service(&db, clock.clone()), ..World::new(db).await };
        Self { world, clock_offset, clock }
    }

    /// Advances the clock by ten minutes.
    fn advance(&self) -> OffsetDateTime {
        self.clock_offset.fetch_add(600, Ordering::SeqCst);
        self.clock.now()
    }

    /// Writes a text and ends the writing session.
    async fn session(&self, who: &Caller, proposal: ProposalId, text: &str) -> ComparisonSide {
        let seq = self.world.write(who, proposal, text).await;
        let ended = self.advance();
        insert_checkpoint(&self.world, proposal, seq, ended, &[who], text).await;
        self.advance();
        ComparisonSide::At(seq)
    }
}

/// Counts the replaced checkpoints and the history entries for restores.
async fn count_restores(world: &World) -> (i64, i64) {
    let counts = "select (select count(*) from checkpoints where replaced), (select count(*) from history where verb = 'put_back')";
    sqlx::query_as(counts).fetch_one(&world.db).await.unwrap()
}

/// Inserts the checkpoint that a room stores at the end of a session.
async fn insert_checkpoint(world: &World, document: ProposalId, seq: i64, ended: OffsetDateTime, authors: &[&Caller], text: &str) {
    let authors = authors.iter().map(|who| who.account).collect();
    let checkpoint = Checkpoint { document, seq, began: ended - Duration::minutes(6), ended, authors, text: text.into() };
    let minutes = |minutes: i64| PgInterval { months: 0, days: 0, microseconds: minutes * 60_000_000 };
    checkpoints::insert(&world.db, &checkpoint, minutes(5), minutes(60)).await.unwrap();
}

async fn entries(world: &World, proposal: ProposalId) -> Vec<TimelineEntry> {
    world.service.call(&world.vi, GetTimeline { proposal, after: None }).await.unwrap().items
}

/// Returns the entries as sentences.
fn sentences(lines: &[TimelineEntry]) -> Vec<String> {
    lines.iter().map(|line| format!("{} {}", model::sentence::list_names(&line.who), line.what).trim().to_owned()).collect()
}

async fn text(world: &World, proposal: ProposalId, side: ComparisonSide) -> String {
    strip_tags(&world.service.call(&world.vi, ReadProposal { proposal, side }).await.unwrap().html)
}

/// Strips the HTML tags.
fn strip_tags(html: &str) -> String {
    let pieces = html.split('<').map(|piece| piece.split_once('>').map_or(piece, |(_, text)| text));
    pieces.collect::<String>().trim().to_owned()
}

#[testkit::test]
async fn the_timeline_lists_everything_in_order_and_each_point_has_its_text(db: PgPool) {
    let timed = TimedWorld::new(db).await;
    let world = &timed.world;
    let proposal = world.draft_proposal().await;
    timed.advance();
    let first = timed.session(&world.ada, proposal, "One.").await;
    let second = timed.session(&world.cy, proposal, "One. Two.").await;
    world.send(proposal).await.unwrap();
    timed.advance();
    world.write(&world.di, proposal, "One. Two. Three.").await;

    let lines = entries(world, proposal).await;
    assert_eq!(
        sentences(&lines),
        ["Di made the latest edits", "Ada sent revision 1 for review", "Cy wrote", "Ada wrote", "Ada imported it as “Ledger”"]
    );
    let kinds: Vec<TimelineKind> = lines.iter().map(|line| line.kind).collect();
    assert_eq!(kinds, [TimelineKind::Now, TimelineKind::Sent, TimelineKind::Wrote, TimelineKind::Wrote, TimelineKind::Began]);
    let began = Some(ComparisonSide::At(1));
    let texts: Vec<_> = lines.iter().map(|line| line.text).collect();
    assert_eq!(texts, [Some(ComparisonSide::Live), Some(ComparisonSide::Revision(1)), Some(second), Some(first), began]);
    let befores: Vec<_> = lines.iter().map(|line| line.before).collect();
    assert_eq!(befores, [Some(ComparisonSide::Revision(1)), Some(second), Some(first), began, None]);
    assert!(lines.windows(2).all(|two| two[0].at >= two[1].at), "newest first");
    assert_eq!(text(world, proposal, first).await, "One.");
    assert_eq!(text(world, proposal, second).await, "One. Two.");
    assert!(text(world, proposal, ComparisonSide::At(1)).await.starts_with("Ledger"), "what it began with");

    let point = world.service.call(&world.vi, GetTimelinePoint { proposal, text: second }).await.unwrap();
    assert_eq!((point.who[0].name.as_str(), point.at), ("Cy", Some(lines[2].at)));
    assert_eq!(
        world.service.call(&world.vi, GetTimelinePoint { proposal, text: ComparisonSide::Revision(1) }).await.unwrap().who[0].name,
        "Ada"
    );
}

#[testkit::test]
async fn any_two_texts_can_be_compared(db: PgPool) {
    let timed = TimedWorld::new(db).await;
    let world = &timed.world;
    let proposal = world.draft_proposal().await;
    let first = timed.session(&world.ada, proposal, "One fish swims in the pond behind the house.").await;
    world.send(proposal).await.unwrap();
    let second = timed.session(&world.ada, proposal, "Two fish swims in the pond behind the house.").await;
    let changes = async |from, to, view| world.service.call(&world.vi, CompareSides { proposal, from, to, view }).await.unwrap();
    for (from, to) in [
        (first, second),
        (ComparisonSide::Revision(1), second),
        (first, ComparisonSide::Live),
        (ComparisonSide::Revision(1), ComparisonSide::Live),
    ] {
        let (rendered, source) = (changes(from, to, DiffMode::Rendered).await.html, changes(from, to, DiffMode::Source).await.html);
        assert!(strip_tags(&rendered).starts_with("OneTwo fish"), "{from} to {to}: {rendered}");
        assert!(source.contains("Two"), "{from} to {to}");
    }
    assert_eq!(changes(first, ComparisonSide::Revision(1), DiffMode::Rendered).await.places, 0);
    assert!(strip_tags(&changes(second, first, DiffMode::Rendered).await.html).starts_with("TwoOne fish"), "the other way round too");
    assert_eq!(changes(ComparisonSide::Version(0), first, DiffMode::Rendered).await.titles, None, "the empty text has no title");
    let nothing = world
        .service
        .call(&world.vi, CompareSides { proposal, from: ComparisonSide::Version(3), to: ComparisonSide::Live, view: DiffMode::Rendered })
        .await;
    assert!(matches!(nothing, Err(AppError::NotFound(_))), "{nothing:?}");
}

#[testkit::test]
async fn pagination_lists_each_timeline_entry_once(db: PgPool) {
    let timed = TimedWorld::new(db).await;
    let world = &timed.world;
    let proposal = world.draft_proposal().await;
    let start = timed.advance();
    // More than two pages, with several entries at the same instant.
    for seq in 2..120_i64 {
        let at = start + Duration::minutes(60 * (seq / 2));
        let insert = "insert into checkpoints (document, seq, began_at, ended_at, authors, text) values ($1, $2, $3, $3, $4, '')";
        sqlx::query(insert).bind(proposal.0).bind(seq).bind(at).bind([world.ada.account.0]).execute(&world.db).await.unwrap();
        if seq % 5 == 0 {
            let insert = "insert into history (id, team, design, proposal, account, verb, detail, at)
                select gen_random_uuid(), $1, design, id, $2, 'held', '{}', $3 from proposals where id = $4";
            let insert = sqlx::query(insert).bind(world.team.0).bind(world.ada.account.0).bind(at).bind(proposal.0);
            insert.execute(&world.db).await.unwrap();
        }
    }
    let (mut seen, mut after, mut pages) = (Vec::new(), None, 0);
    loop {
        let page = world.service.call(&world.vi, GetTimeline { proposal, after }).await.unwrap();
        seen.extend(page.items);
        pages += 1;
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    assert_eq!(pages, 3);
    let wrote: Vec<_> = seen.iter().filter(|line| line.kind == TimelineKind::Wrote).filter_map(|line| line.text).collect();
    assert_eq!(wrote, (2..120).rev().map(ComparisonSide::At).collect::<Vec<_>>());
    assert_eq!(seen.iter().filter(|line| line.kind == TimelineKind::Other).count(), 23);
    assert_eq!(seen.iter().filter(|line| line.kind == TimelineKind::Now).count(), 1);
    assert_eq!(seen.last().unwrap().kind, TimelineKind::Began);
    let befores: Vec<_> = seen.iter().filter(|line| line.kind == TimelineKind::Wrote).filter_map(|line| line.before).collect();
    assert_eq!(befores, (1..119).rev().map(ComparisonSide::At).collect::<Vec<_>>(), "over the edge of a page too");
    assert_eq!(invalid_field(world.service.call(&world.vi, GetTimeline { proposal, after: Some("'; --".into()) }).await), "after");
}

#[testkit::test]
async fn a_forked_proposals_timeline_starts_with_its_version_and_lists_applied_versions(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let (left, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Left".into(), why: String::new() })
        .await
        .unwrap();
    let (right, _) = world
        .service
        .call(&world.cy, CreateProposal { team: SLUG.into(), number: 1, title: "Right".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, left, &TEXT.replace("twice", "once")).await;
    world.send(left).await.unwrap();
    world.review(&world.bo, left, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(left, 1)).await.unwrap();
    world.service.run_due_jobs().await.unwrap();

    let merged = entries(&world, left).await;
    assert_eq!(
        sentences(&merged)[1..],
        [
            "Ada merged revision 1 as amendment v2",
            "Bo approved revision 1",
            "Ada sent revision 1 for review",
            "Ada opened the proposal “Left”"
        ]
    );
    assert_eq!(merged[4].text, Some(ComparisonSide::Version(1)));
    let arrived = entries(&world, right).await;
    assert_eq!(sentences(&arrived), ["Latest", "brought amendment v2 into it", "Cy opened the proposal “Right”"]);
    assert_eq!((arrived[1].text, arrived[1].before), (Some(ComparisonSide::Version(2)), Some(ComparisonSide::Version(1))));
    assert_eq!(arrived[2].text, Some(ComparisonSide::Version(1)), "what it was forked from, though it stands on version 2 by now");
    let back = world.service.call(&world.cy, RestoreText { proposal: right, text: ComparisonSide::Version(1) }).await.unwrap();
    assert_eq!((world.text(right).await.as_str(), back.before.is_some()), (TEXT, true));
    let told = sentences(&entries(&world, right).await);
    assert_eq!(told[1], "Cy restored the text to the accepted text (v1)");
}

#[testkit::test]
async fn a_text_is_compared_with_the_previous_text_across_pages(db: PgPool) {
    let timed = TimedWorld::new(db).await;
    let world = &timed.world;
    let proposal = world.draft_proposal().await;
    let earlier = timed.session(&world.ada, proposal, "Earlier.").await;
    let between = timed.advance();
    let held = "
        insert into history (id, team, design, proposal, account, verb, detail, at)
        select gen_random_uuid(), designs.team, designs.id, $1, $2, 'held', '{}', $3 + n * interval '1 millisecond'
        from proposals join designs on designs.id = proposals.design, generate_series(1, 120) as n
        where proposals.id = $1
    ";
    sqlx::query(held).bind(proposal.0).bind(world.ada.account.0).bind(between).execute(&world.db).await.unwrap();
    let later = timed.session(&world.ada, proposal, "Later.").await;
    let page = world.service.call(&world.vi, GetTimeline { proposal, after: None }).await.unwrap();
    let line = page.items.iter().find(|line| line.text == Some(later)).unwrap();
    assert_eq!((line.before, page.items.iter().any(|line| line.text == Some(earlier))), (Some(earlier), false));
}
