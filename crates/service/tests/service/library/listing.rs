//! The list on a team's page: second lines, status filters, orders and pages.

use api::designs::{BrowseDesigns, ChangeDesignState, CreateProposal, RenameDesign, SetLabels};
use api::proposals::{CloseProposal, MergeProposal};
use api::readers::SetRestricted;
use api::reviews::SubmitReview;
use model::account::Caller;
use model::design::{DesignFilter, DesignState};
use model::listing::{ListQuery, ListedRow, Listing, RowNote, Sort, StatusFilter, Words};
use model::proposal::ClosedAs;
use model::review::Verdict;
use model::sentence::say_date;
use model::thread::Kind;
use sqlx::PgPool;
use testkit::world::{SLUG, World, invalid_field};

async fn browse(world: &World, who: &Caller, query: ListQuery) -> Listing {
    world.service.call(who, BrowseDesigns { team: SLUG.into(), query }).await.unwrap()
}

fn number(row: &ListedRow) -> i32 {
    row.from.trim_start_matches("D-").split(' ').next().unwrap().parse().unwrap()
}

/// Follows all pages, and lists the designs without the comments.
async fn numbers(world: &World, mut query: ListQuery) -> Vec<i32> {
    let mut all = Vec::new();
    loop {
        let page = browse(world, &world.vi, query.clone()).await.page;
        all.extend(page.items.iter().filter(|row| row.stage.is_some()).map(number));
        query.filter.after = page.next;
        if query.filter.after.is_none() {
            return all;
        }
    }
}

fn second_line(row: &ListedRow) -> String {
    let (Words::Plain(line) | Words::Marked(line)) = &row.line;
    row.notes.iter().fold(line.clone(), |line, note| match note {
        RowNote::Plain(text) | RowNote::Link(text, _) => format!("{line} | {text}"),
        other => format!("{line} | {other:?}"),
    })
}

async fn accept(world: &World, summary: &str) {
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal { summary: summary.into(), ..MergeProposal::new(proposal, 1) }).await.unwrap();
}

async fn supersede(world: &World, number: i32, by: i32) {
    let (state, successor) = (DesignState::Superseded, Some(by));
    world.service.call(&world.ada, ChangeDesignState { team: SLUG.into(), number, state, successor, reason: "Old.".into() }).await.unwrap();
}

/// Creates D-1 to D-10, whose second lines the first test lists.
async fn one_of_each(world: &World) {
    let (service, ada) = (&world.service, &world.ada);
    world.draft_proposal().await;
    world.sent_proposal().await;
    let disputed = world.sent_proposal().await;
    world.start_thread(&world.bo, disputed, "twice", Kind::Blocking).await;
    world.start_thread(&world.cy, disputed, "table", Kind::Question).await;
    world.review(&world.bo, disputed, 1, Verdict::RequestChanges).await.unwrap();
    world.approved_proposal().await;
    for (closed_as, reason) in [(Some(ClosedAs::Deferred), "Not *this* year."), (None, "A duplicate.")] {
        service.call(ada, CloseProposal { closed_as, ..CloseProposal::new(world.sent_proposal().await, reason) }).await.unwrap();
    }
    for summary in ["One table.", "Two tables.", "Three tables.", "Four tables."] {
        accept(world, summary).await;
    }
    supersede(world, 7, 8).await;
    for number in [9, 10] {
        let change = CreateProposal { team: SLUG.into(), number, title: "Shorter".into(), why: String::new() };
        let (proposal, _) = service.call(ada, change).await.unwrap();
        world.write(ada, proposal, "# Ledger\n\nShort.\n").await;
        world.send(proposal).await.unwrap();
        if number == 10 {
            world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
            service.call(ada, MergeProposal { summary: "Less.".into(), ..MergeProposal::new(proposal, 1) }).await.unwrap();
        }
    }
}

#[testkit::test]
async fn a_row_says_what_was_decided_or_is_awaited_and_each_status_has_one_filter(db: PgPool) {
    let world = World::new(db).await;
    one_of_each(&world).await;
    let by_number = ListQuery { sort: Some(Sort::Number), ..ListQuery::default() };
    let listing = browse(&world, &world.vi, by_number.clone()).await;
    let decided = "select to_char(at at time zone 'UTC', 'FMDD FMMonth YYYY') from written_decisions where version = 2";
    let amended_on: String = sqlx::query_scalar(decided).fetch_one(&world.db).await.unwrap();
    assert_eq!(
        listing.page.items.iter().rev().map(second_line).collect::<Vec<_>>(),
        [
            "Not sent yet",
            "Waiting for Bo",
            "2 comments from Bo and Cy, 1 blocking",
            "Approved by Bo",
            "Not this year.",
            "A duplicate.",
            &format!("Replaced by D-8 on {amended_on}. Until then: One table."),
            "Two tables.",
            "Three tables. | 1 proposal in review",
            &format!("Amended on {amended_on}: Less."),
        ]
    );
    let expected: [&[i32]; 6] = [&[1], &[9, 3, 2], &[4], &[10, 9, 8], &[6, 5], &[7]];
    for (status, expected) in StatusFilter::ALL.into_iter().zip(expected) {
        let query = ListQuery { status: Some(status), ..by_number.clone() };
        assert_eq!(browse(&world, &world.vi, query.clone()).await.total as usize, expected.len(), "{status:?}");
        assert_eq!(numbers(&world, query.clone()).await, expected, "{status:?}");
        let filter = DesignFilter { search: "ledger".into(), ..DesignFilter::default() };
        assert_eq!(numbers(&world, ListQuery { filter, ..query }).await, expected, "a search in {status:?}");
    }
}

#[testkit::test]
async fn a_restricted_design_is_in_no_count_label_or_line(db: PgPool) {
    let world = World::new(db).await;
    accept(&world, "One table.").await;
    accept(&world, "Two tables.").await;
    supersede(&world, 1, 2).await;
    world.service.call(&world.ada, SetLabels { team: SLUG.into(), number: 2, labels: vec!["secret".into()] }).await.unwrap();
    world.service.call(&world.ada, SetRestricted { team: SLUG.into(), number: 2, restricted: true }).await.unwrap();
    let outside = browse(&world, &world.vi, ListQuery::default()).await;
    let replaced = format!("Replaced on {}. Until then: One table.", say_date(world.service.clock().now().date()));
    assert_eq!((outside.total, outside.labels.len(), second_line(&outside.page.items[0])), (1, 0, replaced));
    let inside = browse(&world, &world.ada, ListQuery { sort: Some(Sort::Number), ..ListQuery::default() }).await;
    assert_eq!((inside.total, inside.page.items[0].is_restricted, inside.labels), (2, true, vec!["secret".to_owned()]));
}

#[testkit::test]
async fn every_order_pages_through_equal_designs_without_a_gap_or_a_repeat(db: PgPool) {
    // The clock stands, so all have the same last activity.
    let world = World::new(db).await.at(time::macros::datetime!(2026-03-02 10:00 UTC));
    for _ in 0..53 {
        world.create_design().await;
    }
    for (number, title) in [(2, "a 100% ledger"), (52, "Zones")] {
        world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number, title: title.into() }).await.unwrap();
    }
    sqlx::query("update designs set changed_at = '2026-03-02 10:00Z'::timestamptz + (number = 7)::integer * interval '1 day'")
        .execute(&world.db)
        .await
        .unwrap();
    let others = |moved: &[i32]| (1..=53).rev().filter(|number| !moved.contains(number)).collect::<Vec<i32>>();
    let orders = [
        (Sort::Activity, [vec![7], others(&[7])].concat()),
        (Sort::Number, others(&[])),
        (Sort::Title, [vec![2], others(&[2, 52]), vec![52]].concat()),
    ];
    for (sort, expected) in orders {
        assert_eq!(numbers(&world, ListQuery { sort: Some(sort), ..ListQuery::default() }).await, expected, "{sort:?}");
    }
    for after in ["nonsense", "1.1.AA", "1.-300000000000000000."] {
        let query = ListQuery { filter: DesignFilter { after: Some(after.into()), ..DesignFilter::default() }, ..ListQuery::default() };
        assert_eq!(invalid_field(world.service.call(&world.vi, BrowseDesigns { team: SLUG.into(), query }).await), "after");
    }
}

#[testkit::test]
async fn a_hit_in_the_summary_of_a_review_names_its_design(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, summary) = (world.sent_proposal().await, "The rollback worries me.".into());
    let review = SubmitReview { summary, ..SubmitReview::new(proposal, 1, Verdict::Comment) };
    world.service.call(&world.cy, review).await.unwrap();
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Keys as Vec<u8>".into() }).await.unwrap();
    let filter = DesignFilter { search: "rollback".into(), ..DesignFilter::default() };
    let found = browse(&world, &world.vi, ListQuery { filter, ..ListQuery::default() }).await;
    assert_eq!(second_line(&found.page.items[0]), "Summary of a review of “Keys as Vec&lt;u8&gt;”");
}
