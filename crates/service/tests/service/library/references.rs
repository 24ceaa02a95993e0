//! References to designs and people in texts: links, backlinks and notifications.

use api::designs::{
    ArchiveDesign, CreateProposal, DeleteDesign, FindDesigns, GetDecision, GetDesign, GetDesignCards, ListBacklinks, ReadAccepted,
};
use api::proposals::{CompareSides, MergeProposal, ReadProposal};
use api::reviews::{GetReviewBoard, SubmitReview};
use api::threads::{ListThreads, Reply, StartThread};
use model::design::DesignState;
use model::diff::DiffMode;
use model::error::AppError;
use model::ids::{AccountId, GroupId, ProposalId};
use model::proposal::ProposalState;
use model::review::Verdict;
use model::revision::ComparisonSide;
use model::thread::{Kind, NewThread, ThreadTarget};
use platform::clock::fresh_id;
use service::DesignImport;
use sqlx::PgPool;
use testkit::world::{SLUG, World, invalid_field};

const NO_BACKLINKS: [(i32, bool); 0] = [];

async fn import(world: &World, title: &str, text: &str) -> ProposalId {
    let import = DesignImport { title: title.into(), markdown: text.into(), restricted: false };
    world.service.import_design(&world.ada, SLUG, import).await.unwrap().proposal
}

/// Returns the designs that refer to a design, as a viewer sees them.
async fn backlinks_of(world: &World, number: i32) -> Vec<(i32, bool)> {
    let page = world.service.call(&world.vi, ListBacklinks { team: SLUG.into(), number, after: None }).await.unwrap();
    page.items.into_iter().map(|link| (link.number, link.accepted)).collect()
}

/// Runs the indexing that waits for a text to be idle.
async fn index(world: &World) {
    world.service.run_due_jobs().await.unwrap();
    sqlx::query("update updates set at = at - interval '1 hour'").execute(&world.db).await.unwrap();
    world.service.index_due_texts().await.unwrap();
}

async fn merge(world: &World, proposal: ProposalId) {
    let revision = world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, revision, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, revision)).await.unwrap();
}

fn mention(account: AccountId) -> String {
    format!("[@Somebody](/teams/{SLUG}/people#person-{account})")
}

#[testkit::test]
async fn backlinks_list_each_referring_design_once(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "Of itself: D-1.\n").await;
    import(&world, "Cache", "Beside D-1 and D-1, and `D-3`.\n").await;
    import(&world, "Queue", "Instead of D-1, D-9.\n").await;
    assert_eq!(backlinks_of(&world, 1).await, [(3, false), (2, false)]);
    assert_eq!(backlinks_of(&world, 3).await, NO_BACKLINKS, "code names nothing");
    let links = world.service.call(&world.vi, ListBacklinks { team: SLUG.into(), number: 1, after: None }).await.unwrap().items;
    assert_eq!((links[0].title.as_str(), links[0].standing.state), ("Queue", DesignState::Proposed));
}

#[testkit::test]
async fn a_backlink_follows_the_live_text_and_stays_while_the_accepted_text_has_it(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "Words.\n").await;
    let first = import(&world, "Cache", "Nothing.\n").await;
    assert_eq!(backlinks_of(&world, 1).await, NO_BACKLINKS);
    world.write(&world.ada, first, "See D-1.\n").await;
    index(&world).await;
    assert_eq!(backlinks_of(&world, 1).await, [(2, false)]);
    merge(&world, first).await;
    index(&world).await;
    assert_eq!(backlinks_of(&world, 1).await, [(2, true)]);
    let (second, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 2, title: "Alone".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, second, "Alone, with D-2.\n").await;
    index(&world).await;
    assert_eq!(backlinks_of(&world, 1).await, [(2, true)], "it is still what is accepted");
    merge(&world, second).await;
    index(&world).await;
    assert_eq!(backlinks_of(&world, 1).await, NO_BACKLINKS);
}

#[testkit::test]
async fn archived_and_deleted_designs_have_no_backlinks_and_numbers_are_not_reused(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "Words.\n").await;
    import(&world, "Cache", "D-1\n").await;
    import(&world, "Queue", "D-1, D-2, D-4\n").await;
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 2, archived: true }).await.unwrap();
    index(&world).await;
    assert_eq!(backlinks_of(&world, 1).await, [(3, false)]);
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 2, archived: false }).await.unwrap();
    assert_eq!(backlinks_of(&world, 1).await, [(3, false), (2, false)]);
    world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number: 2, title: "Cache".into() }).await.unwrap();
    assert_eq!(backlinks_of(&world, 1).await, [(3, false)]);
    assert!(matches!(
        world.service.call(&world.vi, ListBacklinks { team: SLUG.into(), number: 2, after: None }).await,
        Err(AppError::NotFound(_))
    ));
    // A reference made before the design existed.
    import(&world, "Later", "Words.\n").await;
    assert_eq!(backlinks_of(&world, 4).await, [(3, false)]);
}

#[testkit::test]
async fn backlinks_are_paginated_without_duplicates(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "Words.\n").await;
    for number in 2..55 {
        import(&world, &format!("Design {number}"), "D-1\n").await;
    }
    let first = world.service.call(&world.vi, ListBacklinks { team: SLUG.into(), number: 1, after: None }).await.unwrap();
    let second = world.service.call(&world.vi, ListBacklinks { team: SLUG.into(), number: 1, after: first.next.clone() }).await.unwrap();
    let numbers: Vec<i32> = first.items.iter().chain(&second.items).map(|link| link.number).collect();
    assert_eq!(numbers, (2..55).rev().collect::<Vec<_>>());
    assert_eq!((first.items.len(), second.next), (50, None));
}

#[testkit::test]
async fn a_job_indexes_the_references_of_existing_texts(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "Words.\n").await;
    import(&world, "Cache", "D-1\n").await;
    sqlx::query("delete from backlinks").execute(&world.db).await.unwrap();
    let jobs =
        include_str!("../../../../../migrations/0015_names.sql").split("insert into jobs").nth(1).unwrap().split(';').next().unwrap();
    sqlx::query(sqlx::AssertSqlSafe(format!("insert into jobs{jobs}"))).execute(&world.db).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!(backlinks_of(&world, 1).await, [(2, false)]);
}

#[testkit::test]
async fn another_teams_designs_are_not_revealed(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "Words.\n").await;
    import(&world, "Cache", "D-1\n").await;
    let import = DesignImport { title: "Theirs".into(), markdown: "D-1 and D-2, not of this team.\n".into(), restricted: false };
    world.service.import_design(&world.eve, "elsewhere", import).await.unwrap();
    assert_eq!(backlinks_of(&world, 1).await, [(2, false)]);
    let hidden = |error: AppError| assert!(matches!(error, AppError::NotFound(_)), "{error:?}");
    hidden(world.service.call(&world.eve, GetDesignCards { team: SLUG.into(), numbers: vec![1] }).await.unwrap_err());
    hidden(world.service.call(&world.eve, FindDesigns { team: SLUG.into(), like: "ledger".into(), in_effect: false }).await.unwrap_err());
    hidden(world.service.call(&world.eve, ListBacklinks { team: SLUG.into(), number: 1, after: None }).await.unwrap_err());
    let theirs = world.service.call(&world.eve, GetDesign { team: "elsewhere".into(), number: 1 }).await.unwrap().proposals[0].id;
    let html = world.service.call(&world.eve, ReadProposal { proposal: theirs, side: ComparisonSide::Live }).await.unwrap().html;
    assert!(html.contains("/teams/elsewhere/designs/1") && !html.contains("designs/2"), "{html}");
}

#[testkit::test]
async fn references_to_existing_designs_are_linked_in_texts_comments_and_summaries(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "Words.\n").await;
    let proposal = import(&world, "Cache", "See D-1 and D-7.\n").await;
    let leads = |html: &str| html.contains("<a href=\"/teams/payments/designs/1\"") && !html.contains("designs/7");
    assert!(leads(&world.service.call(&world.vi, ReadProposal { proposal, side: ComparisonSide::Live }).await.unwrap().html));
    let whole = NewThread {
        proposal,
        place: ThreadTarget::Whole,
        quote: String::new(),
        kind: Kind::Nit,
        body: "As D-1 and D-7.".into(),
        draft: false,
    };
    world.service.call(&world.bo, StartThread { id: None, thread: whole }).await.unwrap();
    assert!(leads(&world.service.call(&world.vi, ListThreads { proposal }).await.unwrap()[0].comments[0].html));
    world.send(proposal).await.unwrap();
    world
        .service
        .call(&world.bo, SubmitReview { summary: "As D-1 and D-7.".into(), ..SubmitReview::new(proposal, 1, Verdict::Approve) })
        .await
        .unwrap();
    assert!(leads(&world.service.call(&world.vi, GetReviewBoard { proposal }).await.unwrap().reviews[0].summary_html));
    let compared = world
        .service
        .call(
            &world.vi,
            CompareSides { proposal, from: ComparisonSide::Accepted, to: ComparisonSide::Revision(1), view: DiffMode::Rendered },
        )
        .await
        .unwrap();
    assert!(leads(&compared.html));
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert!(leads(&world.service.call(&world.vi, ReadAccepted { team: SLUG.into(), number: 2 }).await.unwrap().html));
    assert!(leads(&world.service.call(&world.vi, GetDecision { team: SLUG.into(), number: 2, version: 1 }).await.unwrap().text.html));
}

#[testkit::test]
async fn cards_describe_existing_designs_and_skip_unknown_numbers(db: PgPool) {
    let world = World::new(db).await;
    merge(&world, import(&world, "Ledger", "Words.\n").await).await;
    let second = import(&world, "Cache", "Words.\n").await;
    world.send(second).await.unwrap();
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    let cards = world.service.call(&world.vi, GetDesignCards { team: SLUG.into(), numbers: vec![9, 2, 1] }).await.unwrap();
    let told: Vec<_> = cards.iter().map(|card| (card.number, card.title.as_str(), card.state, card.proposal, card.archived)).collect();
    assert_eq!(
        told,
        [(1, "Ledger", DesignState::Accepted, None, true), (2, "Cache", DesignState::Proposed, Some((1, ProposalState::InReview)), false)]
    );
    assert_eq!(cards[0].owner.name, "Ada");
    assert_eq!(
        invalid_field(world.service.call(&world.vi, GetDesignCards { team: SLUG.into(), numbers: (0..101).collect() }).await),
        "numbers"
    );
}

#[testkit::test]
async fn designs_are_suggested_by_number_then_by_title_with_the_last_changed_first(db: PgPool) {
    let world = World::new(db).await;
    for title in ["Ledger", "Cache of the ledger", "Queue", "Table 1", "%_", "Old"] {
        import(&world, title, "Words.\n").await;
    }
    for _ in 7..=12 {
        import(&world, "More", "Words.\n").await;
    }
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 6, archived: true }).await.unwrap();
    let find = async |like: &str| {
        let cards = world.service.call(&world.vi, FindDesigns { team: SLUG.into(), like: like.into(), in_effect: false }).await.unwrap();
        cards.into_iter().map(|card| card.number).collect::<Vec<_>>()
    };
    assert_eq!(find("1").await, [1, 12, 11, 10, 4]);
    assert_eq!(find("LEDGER").await, [2, 1]);
    assert_eq!(find("ledger ca").await, [2]);
    assert_eq!(find("%").await, [5]);
    assert_eq!(find("old").await, [0_i32; 0], "what is archived is not offered");
    assert_eq!(find("").await, [12, 11, 10, 9, 8, 7, 5, 4, 3, 2]);
    assert_eq!(find("\\").await, [0_i32; 0]);
}

#[testkit::test]
async fn a_person_is_notified_once_when_a_revision_first_mentions_them(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let (vi, ada) = (mention(world.vi.account), mention(world.ada.account));
    let words = |more: &str| format!("# Ledger\n\nAsk {vi} and {ada}. {more}\n");
    world.write(&world.ada, proposal, &words("")).await;
    assert_eq!(world.your_turn(&world.vi).await, [] as [String; 0], "writing tells nobody");
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.vi).await, ["Ada mentioned you in revision 1"]);
    assert_eq!(world.your_turn(&world.ada).await, [] as [String; 0], "who sends knows");
    world.end_turns(&world.vi).await;

    world.write(&world.ada, proposal, &words(&format!("`{}`", mention(world.cy.account)))).await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.vi).await, [] as [String; 0], "they were mentioned before");
    assert_eq!(world.your_turn(&world.cy).await, [] as [String; 0], "code mentions nobody");

    world.write(&world.ada, proposal, &words(&format!("{0} {0} {1}", mention(world.cy.account), mention(world.eve.account)))).await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Ada mentioned you in revision 3"]);
    assert_eq!(world.your_turn(&world.eve).await, [] as [String; 0], "of another team");
    assert_eq!(world.turn_rows(&world.cy).await[0].link, "/teams/payments/designs/1/read");
}

#[testkit::test]
async fn each_member_of_a_mentioned_group_is_notified_once(db: PgPool) {
    let world = World::new(db).await;
    let security = world.create_group("security", &["bo@example.org", "cy@example.org", "di@example.org", "ada@example.org"]).await;
    let on_call = world.create_group("on-call", &["cy@example.org"]).await;
    let group = |id| format!("[@group](/teams/{SLUG}/people#group-{id})");
    let proposal = world.draft_proposal().await;
    let first = format!("Ask {} and {}.\n", group(security), mention(world.di.account));
    world.write(&world.ada, proposal, &first).await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada asked you to review revision 1 (and 1 more)"]);
    assert_eq!(world.your_turn(&world.di).await, ["Ada mentioned you in revision 1"], "not for the group, too");
    assert_eq!(world.your_turn(&world.cy).await, ["Ada mentioned @security in revision 1"]);
    assert_eq!(world.your_turn(&world.ada).await, [] as [String; 0], "who sends knows");
    world.end_turns(&world.cy).await;

    world.write(&world.ada, proposal, &format!("{first}\nAnd {0} or {0}, not {1}.\n", group(on_call), group(GroupId(fresh_id())))).await;
    world.send(proposal).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, ["Ada mentioned @on-call in revision 2"], "the other one was mentioned before");
}

#[testkit::test]
async fn a_merge_clears_mentions_and_accepted_mentions_do_not_notify_again(db: PgPool) {
    let world = World::new(db).await;
    let nobody = mention(AccountId(fresh_id()));
    let first = import(&world, "Ledger", &format!("Ask {} or {nobody}.\n", mention(world.vi.account))).await;
    merge(&world, first).await;
    assert_eq!(world.your_turn(&world.vi).await, [] as [String; 0], "merged: nobody's turn");
    let (second, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "More".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, second, &format!("Ask {0} or {nobody}. Always {0}.\n", mention(world.vi.account))).await;
    world.send(second).await.unwrap();
    assert_eq!(world.your_turn(&world.vi).await, [] as [String; 0]);
}

#[testkit::test]
async fn a_person_mentioned_in_a_comment_is_notified_once(db: PgPool) {
    let world = World::new(db).await;
    world.create_group("on-call", &["bo@example.org"]).await;
    let proposal = world.sent_proposal().await;
    let start = |body: &str| NewThread {
        proposal,
        place: ThreadTarget::Whole,
        quote: String::new(),
        kind: Kind::Question,
        body: body.into(),
        draft: false,
    };
    world.end_turns(&world.bo).await;
    let thread = world
        .service
        .call(&world.cy, StartThread { id: None, thread: start("Is it, @vi? `@Bo`, mail@Di and @Somebody are nobody.") })
        .await
        .unwrap();
    assert_eq!(world.your_turn(&world.vi).await, ["Cy mentioned you on the whole text"]);
    assert_eq!(world.your_turn(&world.bo).await, [] as [String; 0], "in code");
    assert_eq!(world.your_turn(&world.di).await, [] as [String; 0]);
    let body = world.service.call(&world.vi, ListThreads { proposal }).await.unwrap()[0].comments[0].body.clone();
    assert!(body.starts_with(&format!("Is it, [@Vi](/teams/{SLUG}/people#person-{})? `@Bo`, mail@Di", world.vi.account)), "{body}");

    world.service.call(&world.ada, Reply { id: None, thread, body: "Ask @on-call, or @Cy.".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.bo).await, ["Ada mentioned @on-call on the whole text"]);
    assert_eq!(world.your_turn(&world.cy).await, ["Ada mentioned you on the whole text"], "not that she replied, too");
    world.service.call(&world.cy, Reply { id: None, thread, body: "I will.".into() }).await.unwrap();
    assert_eq!(world.your_turn(&world.cy).await, [] as [String; 0], "whoever answers has read it");
}
