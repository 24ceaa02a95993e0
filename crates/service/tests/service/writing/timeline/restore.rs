//! Restoring an earlier text.

use api::designs::{ArchiveDesign, GetHistory};
use api::proposals::{CloseProposal, GetProposal, HoldProposal, ReadProposal, ReopenProposal};
use api::timelines::{GetTimelinePoint, RestoreText};
use db::checkpoints;
use db::checkpoints::Checkpoint;
use db::history::NewHistoryRow;
use model::account::Caller;
use model::error::AppError;
use model::ids::{DesignId, TeamId};
use model::revision::ComparisonSide;
use model::timeline::TimelineKind;
use rooms::{ServerEdit, TextChange};
use serde_json::json;
use sqlx::PgPool;
use sqlx::postgres::types::PgInterval;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};
use time::{Duration, OffsetDateTime};
use uuid::Uuid;

use super::{TimedWorld, count_restores, entries, sentences, text};

#[testkit::test]
async fn restoring_a_text_is_an_attributed_edit_that_can_be_undone(db: PgPool) {
    let timed = TimedWorld::new(db).await;
    let world = &timed.world;
    let proposal = world.draft_proposal().await;
    let old = timed.session(&world.ada, proposal, "The old text.").await;
    // No session has ended, so only the restore itself stores this text.
    world.write(&world.di, proposal, "The new text.").await;
    timed.advance();
    let restored = world.service.call(&world.cy, RestoreText { proposal, text: old }).await.unwrap();
    assert_eq!(world.text(proposal).await, "The old text.");
    assert!(world.service.call(&world.cy, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().wrote, "Cy is an author");
    let before = restored.before.expect("a way back");
    assert_eq!(text(world, proposal, before).await, "The new text.");
    let point = world.service.call(&world.vi, GetTimelinePoint { proposal, text: before }).await.unwrap();
    assert_eq!(
        point.who.iter().map(|who| who.name.as_str()).collect::<Vec<_>>(),
        ["Ada", "Di"],
        "who wrote what was replaced, to the room in one session"
    );

    let now = entries(world, proposal).await;
    let at = world.service.call(&world.vi, GetTimelinePoint { proposal, text: old }).await.unwrap().at.unwrap();
    let said = format!(
        "Cy restored the text to how it was on {} at {:02}:{:02} UTC",
        model::sentence::say_date(at.date()),
        at.hour(),
        at.minute()
    );
    assert_eq!(sentences(&now)[..3], ["Latest".to_owned(), said.clone(), "Ada and Di wrote".to_owned()]);
    assert_eq!((now[1].kind, now[1].text, now[1].before), (TimelineKind::PutBack, Some(old), Some(before)));
    let entry = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap().items.remove(0);
    assert_eq!(format!("{} {}", entry.who.unwrap().name, entry.what), said);
    assert_eq!(entry.timeline.as_deref(), Some("/teams/payments/designs/1/proposals/1/history"));

    timed.advance();
    let again = world.service.call(&world.ada, RestoreText { proposal, text: before }).await.unwrap();
    assert_eq!(world.text(proposal).await, "The new text.");
    assert_eq!(text(world, proposal, again.before.unwrap()).await, "The old text.");
    let same = world.service.call(&world.ada, RestoreText { proposal, text: before }).await.unwrap();
    assert_eq!(same.before, None, "it reads so already");
}

#[testkit::test]
async fn the_initial_text_can_be_replaced_immediately_and_restored(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let before = world.service.call(&world.ada, RestoreText { proposal, text: ComparisonSide::Version(0) }).await.unwrap().before;
    assert_eq!((world.text(proposal).await.as_str(), before), ("", Some(ComparisonSide::At(1))));
    let told = sentences(&entries(&world, proposal).await);
    assert_eq!(told.len(), 3, "{told:?}");
    assert!(told[1].starts_with("Ada restored the text to"), "{told:?}");
    world.service.call(&world.ada, RestoreText { proposal, text: ComparisonSide::At(1) }).await.unwrap();
    assert_eq!(world.text(proposal).await, TEXT);
}

#[testkit::test]
async fn a_replaced_text_is_kept_when_later_sessions_are_combined(db: PgPool) {
    let timed = TimedWorld::new(db).await;
    let world = &timed.world;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, "To be replaced.").await;
    let before = world.service.call(&world.cy, RestoreText { proposal, text: ComparisonSide::Version(0) }).await.unwrap().before.unwrap();
    let now = timed.clock.now();
    // Sessions a few minutes apart are combined, but never with a replaced text.
    for (minute, written) in [(1, "a"), (2, "ab"), (3, "abc")] {
        let seq = world.write(&world.ada, proposal, written).await;
        let ended = now + Duration::minutes(minute);
        let checkpoint =
            Checkpoint { document: proposal, seq, began: ended, ended, authors: vec![world.ada.account], text: written.into() };
        let minutes = |minutes: i64| PgInterval { months: 0, days: 0, microseconds: minutes * 60_000_000 };
        checkpoints::insert(&world.db, &checkpoint, minutes(5), minutes(60)).await.unwrap();
    }
    let texts: Vec<String> = sqlx::query_scalar("select text from checkpoints order by seq").fetch_all(&world.db).await.unwrap();
    assert_eq!(texts, [TEXT, "To be replaced.", "abc"]);
    assert_eq!(text(world, proposal, before).await, "To be replaced.");
    // A link to a session that was combined into a longer session still shows its text while the log has it.
    assert_eq!(text(world, proposal, ComparisonSide::At(4)).await, "a");
    sqlx::query("delete from updates where document = $1 and seq < 6").bind(proposal.0).execute(&world.db).await.unwrap();
    let gone = world.service.call(&world.vi, ReadProposal { proposal, side: ComparisonSide::At(4) }).await;
    assert!(matches!(gone, Err(AppError::NotFound(_))), "{gone:?}");
}

#[testkit::test]
async fn restoring_requires_write_access_and_a_writable_proposal(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.write(&world.ada, proposal, "Later.").await;
    let restore = async |who: &Caller| world.service.call(who, RestoreText { proposal, text: ComparisonSide::Revision(1) }).await;
    for who in [&world.bo, &world.vi] {
        assert!(matches!(restore(who).await, Err(AppError::Forbidden(_))), "{}", who.name);
    }
    assert!(matches!(restore(&world.eve).await, Err(AppError::NotFound(_))));
    for side in [ComparisonSide::Live, ComparisonSide::Suggested] {
        assert_eq!(invalid_field(world.service.call(&world.ada, RestoreText { proposal, text: side }).await), "text");
    }
    for side in [ComparisonSide::Revision(7), ComparisonSide::Version(7), ComparisonSide::At(700)] {
        let gone = world.service.call(&world.ada, RestoreText { proposal, text: side }).await;
        assert!(matches!(gone, Err(AppError::NotFound(_))), "{side}: {gone:?}");
    }
    world.service.call(&world.ada, HoldProposal { proposal, held: true }).await.unwrap();
    assert_eq!(conflict_code(restore(&world.ada).await), "held");
    // A hold between the check and the append makes the append refuse and store nothing.
    sqlx::query("update proposals set held_at = null").execute(&world.db).await.unwrap();
    assert_eq!(conflict_code(restore(&world.ada).await), "read-only");
    world.service.call(&world.ada, HoldProposal { proposal, held: true }).await.unwrap();
    world.service.call(&world.ada, HoldProposal { proposal, held: false }).await.unwrap();
    assert_eq!((count_restores(&world).await, world.text(proposal).await.as_str()), ((0, 0), "Later."));
    world.service.call(&world.ada, CloseProposal::new(proposal, "Not now.")).await.unwrap();
    assert_eq!(conflict_code(restore(&world.ada).await), "not-open");
    world.service.call(&world.ada, ReopenProposal { proposal }).await.unwrap();
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!(conflict_code(restore(&world.ada).await), "archived");
    assert!(!entries(&world, proposal).await.is_empty(), "it can be read all the same");
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await.unwrap();
    assert!(restore(&world.cy).await.unwrap().before.is_some());
}

#[testkit::test]
async fn edits_made_during_a_restore_are_not_lost(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let mut words = Vec::new();
    let writing = async {
        for n in 0..40 {
            let typed = format!("word{n} ");
            let text = format!("{typed}{}", world.text(proposal).await);
            world.write(&world.di, proposal, &text).await;
            words.push(typed);
        }
    };
    let restoring = async {
        for _ in 0..8 {
            world.service.call(&world.cy, RestoreText { proposal, text: ComparisonSide::Revision(1) }).await.unwrap();
        }
    };
    tokio::join!(writing, restoring);
    let kept: Vec<String> = sqlx::query_scalar("select text from checkpoints").fetch_all(&world.db).await.unwrap();
    let (texts, told) = count_restores(&world).await;
    assert_eq!(texts, told, "each says whose it is");
    let live = world.text(proposal).await;
    for typed in words {
        assert!(live.contains(&typed) || kept.iter().any(|text| text.contains(&typed)), "“{typed}” is nowhere");
    }
}

#[testkit::test]
async fn a_restore_that_changes_nothing_stores_nothing(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let (account, design) = (Some(world.ada.account), DesignId(Uuid::nil()));
    let (id, team, verb, detail, at) = (Uuid::nil(), TeamId(Uuid::nil()), "put_back".into(), json!({}), OffsetDateTime::UNIX_EPOCH);
    let told = NewHistoryRow { id, team, design, proposal: Some(proposal), account, verb, detail, at };
    let edit = ServerEdit { account, cause: None, change: TextChange::Restore(TEXT.into(), told) };
    assert_eq!(world.service.rooms().edit(proposal, edit).await, Ok(1));
    assert_eq!(count_restores(&world).await, (0, 0));
}
