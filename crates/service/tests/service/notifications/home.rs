//! Home: its sections, the one status, nudges, and what an owner or a newcomer sees.

use api::designs::{CreateProposal, ListActiveDesigns, ListProposals};
use api::hand_over::HandOver;
use api::home::{GetHome, Nudge, SetTurnDone};
use api::proposals::{CloseProposal, GetProposal, MergeProposal, ReopenProposal, SendForReview};
use api::threads::{Reply, ResolveThread};
use bus::Hint;
use model::account::Caller;
use model::home::Section::{Decided, NeedsYou, Ready, Stuck, Waiting};
use model::home::{Home, HomeRow, RowAction, Section, Urgency};
use model::ids::ProposalId;
use model::review::Verdict;
use model::status::Status;
use model::thread::Kind;
use model::token::Scope;
use platform::clock::Clock;
use sqlx::PgPool;
use testkit::world::{SLUG, World, conflict_code, service};
use time::Duration;

async fn home(world: &World, who: &Caller, all_teams: bool) -> Home {
    let home = world.service.call(who, GetHome { all_teams, rows: 0 }).await.unwrap();
    let needs = home.rows.iter().filter(|row| row.section == NeedsYou).count();
    assert_eq!(counter(world, who).await as usize, needs, "the sidebar's number for {}: {:#?}", who.name, home.rows);
    home
}

async fn only_row(world: &World, who: &Caller) -> HomeRow {
    let mut rows = home(world, who, false).await.rows;
    assert_eq!(rows.len(), 1, "{rows:#?}");
    rows.remove(0)
}

async fn assert_row(world: &World, who: &Caller, section: Section, sentence: &str) -> HomeRow {
    let row = only_row(world, who).await;
    assert_eq!((row.section, row.sentence.as_str()), (section, sentence), "for {}", who.name);
    row
}

async fn counter(world: &World, who: &Caller) -> u32 {
    world.service.get_me(who).await.unwrap().waiting
}

/// The same team some days from now.
fn later(world: &World, days: i64) -> World {
    World { service: service(&world.db, Clock::from_fn(move || Clock::system().now() + Duration::days(days))), ..world.clone() }
}

/// Asserts D-1 P-1's status in the bar, the list of active designs, the design's list and on Home.
async fn assert_status(world: &World, status: Status) {
    let (service, ada) = (&world.service, &world.ada);
    let bar = service.call(ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().status();
    let designs = service.call(ada, ListActiveDesigns { team: SLUG.into() }).await.unwrap();
    let proposals = service.call(ada, ListProposals { team: SLUG.into(), number: 1, after: None }).await.unwrap();
    let listed = designs[0].current.as_ref().unwrap().status;
    assert_eq!([bar, listed, proposals.items[0].status, only_row(world, ada).await.status], [status; 4]);
}

fn send_to(proposal: ProposalId, reviewer: &Caller) -> SendForReview {
    SendForReview::new(proposal, vec![reviewer.account.into()])
}

#[testkit::test]
async fn a_proposal_has_one_row_and_one_status_all_the_way(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    assert_row(&world, &world.ada, NeedsYou, "Your draft").await;
    assert_status(&world, Status::Draft).await;

    world.send(proposal).await.unwrap();
    assert_row(&world, &world.ada, Waiting, "Waiting for Bo to review revision 1").await;
    assert_eq!(assert_row(&world, &world.bo, NeedsYou, "Ada asked you to review revision 1").await.action, Some(RowAction::Review));
    assert_status(&world, Status::InReview).await;

    world.start_thread(&world.cy, proposal, "twice", Kind::Question).await;
    world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_row(&world, &world.ada, NeedsYou, "Bo requested changes on revision 1 (2 open comments) · Next: answer 2 comments").await;
    assert_row(&world, &world.bo, Waiting, "Waiting for Ada to answer your comment").await;
    assert_eq!((counter(&world, &world.ada).await, counter(&world, &world.bo).await), (1, 0));
    assert_status(&world, Status::ChangesRequested).await;

    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(
        assert_row(&world, &world.ada, Ready, "Bo approved revision 1 (2 open comments) · Next: merge it").await.action,
        Some(RowAction::Merge)
    );
    assert_eq!(only_row(&world, &world.bo).await.action, None, "a commenter cannot merge");
    assert_status(&world, Status::Ready).await;

    let merge = MergeProposal { summary: "One table, because it is simple.".into(), ..MergeProposal::new(proposal, 1) };
    world.service.call(&world.ada, merge).await.unwrap();
    let decided = assert_row(&world, &world.vi, Decided, "One table, because it is simple.").await;
    assert_eq!((decided.status, decided.link.as_str()), (Status::Accepted, "/teams/payments/designs/1"));
}

#[testkit::test]
async fn a_request_leads_with_its_note_in_plain_words(db: PgPool) {
    let world = World::new(db).await;
    let request = SendForReview { note: "Is **one** `table` enough?".into(), ..send_to(world.draft_proposal().await, &world.bo) };
    world.service.call(&world.ada, request).await.unwrap();
    assert_row(&world, &world.bo, NeedsYou, "Ada: “Is one table enough?” · asked you to review revision 1").await;
}

#[testkit::test]
async fn a_remembered_gate_gives_way_to_a_blocking_thread_and_to_an_edit(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    assert_status(&world, Status::Ready).await;
    let thread = world.start_thread(&world.cy, proposal, "twice", Kind::Blocking).await;
    assert_status(&world, Status::InReview).await;
    world.service.call(&world.cy, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_status(&world, Status::Ready).await;
    world.write(&world.ada, proposal, "# Ledger\n\nNew.\n").await;
    assert_status(&world, Status::InReview).await;
}

#[testkit::test]
async fn a_review_without_a_turn_for_three_days_is_stuck_and_can_be_nudged_once_a_day(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.service.call(&world.bo, SetTurnDone { proposal, done: true }).await.unwrap();
    assert_row(&later(&world, 2), &world.ada, Waiting, "Waiting for Bo to review revision 1").await;

    let then = later(&world, 4);
    let stuck = assert_row(&then, &world.ada, Stuck, "Waiting for Bo to review revision 1").await;
    assert_eq!((stuck.action, stuck.deadline), (Some(RowAction::Nudge), Some(("4 days".into(), Urgency::Late))));
    then.service.call(&world.ada, Nudge { proposal }).await.unwrap();
    assert_row(&then, &world.bo, NeedsYou, "Ada nudged you to review revision 1").await;
    assert_eq!(assert_row(&then, &world.ada, Stuck, "Waiting for Bo to review revision 1").await.action, Some(RowAction::Nudged));
    assert_eq!(conflict_code(then.service.call(&world.cy, Nudge { proposal }).await), "nudged-today");
    later(&world, 5).service.call(&world.cy, Nudge { proposal }).await.unwrap();
}

#[testkit::test]
async fn a_nudge_to_check_an_answer_ends_with_the_check(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.cy, proposal, "twice", Kind::Blocking).await;
    world.service.call(&world.ada, Reply { id: None, thread, body: "It is safe.".into() }).await.unwrap();
    world.service.call(&world.ada, Nudge { proposal }).await.unwrap();
    assert!(only_row(&world, &world.cy).await.turn);
    world.service.call(&world.cy, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!(counter(&world, &world.cy).await, 0);
}

#[testkit::test]
async fn an_overdue_review_is_stuck_with_the_group_that_was_asked(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, group) = (world.draft_proposal().await, world.create_group("security", &[&world.bo.email]).await);
    let due = Some(Clock::system().now().date());
    let send = SendForReview { due, reviewers: vec![model::request::Party::Group(group)], ..send_to(proposal, &world.bo) };
    world.service.call(&world.ada, send).await.unwrap();
    assert_row(&later(&world, 2), &world.ada, Stuck, "Waiting for Bo to review revision 1 for @security").await;
}

#[testkit::test]
async fn an_overdue_review_offers_the_nudge_to_an_author_with_a_step_and_not_to_its_reviewer(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    let send = SendForReview { due: Some(Clock::system().now().date()), ..send_to(proposal, &world.bo) };
    world.service.call(&world.ada, send).await.unwrap();
    world.start_thread(&world.cy, proposal, "twice", Kind::Question).await;
    world.service.call(&world.bo, SetTurnDone { proposal, done: true }).await.unwrap();
    let then = later(&world, 2);
    let offers = async |who| {
        let row = only_row(&then, who).await;
        (row.section, row.action, row.second_action)
    };
    assert_eq!(offers(&world.ada).await, (NeedsYou, Some(RowAction::Nudge), None));
    assert_eq!(offers(&world.bo).await, (Stuck, None, None));
    assert_eq!(conflict_code(then.service.call(&world.bo, Nudge { proposal }).await), "nobody-to-nudge");

    world.review(&world.di, proposal, 1, Verdict::Approve).await.unwrap();
    assert_eq!(offers(&world.ada).await, (NeedsYou, Some(RowAction::Merge), Some(RowAction::Nudge)));
    then.service.call(&world.ada, Nudge { proposal }).await.unwrap();
    let told = only_row(&then, &world.bo).await.sentence;
    assert!(told.starts_with("Ada nudged you to review revision 1"), "{told}");
}

#[testkit::test]
async fn after_a_request_for_changes_a_nudge_goes_to_the_author(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    assert_eq!(conflict_code(world.service.call(&world.bo, Nudge { proposal }).await), "not-in-review");
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    world.service.call(&world.ada, SetTurnDone { proposal, done: true }).await.unwrap();
    assert_eq!(conflict_code(world.service.call(&world.ada, Nudge { proposal }).await), "nobody-to-nudge");
    world.service.call(&world.bo, Nudge { proposal }).await.unwrap();
    assert_row(&world, &world.ada, NeedsYou, "Bo is waiting for the next step on revision 1 · Next: make the requested changes").await;
    world.send(proposal).await.unwrap();
    assert_eq!(counter(&world, &world.ada).await, 0);
}

#[testkit::test]
async fn marking_a_row_as_done_ends_all_its_turns_and_can_be_undone(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    for quote in ["twice", "One table"] {
        world.start_thread(&world.bo, proposal, quote, Kind::Question).await;
    }
    let both = "Bo commented on “One table” (and 1 more)";
    for (done, section, turns) in [(true, Waiting, vec![]), (false, NeedsYou, vec![both.to_owned()])] {
        world.service.call(&world.ada, SetTurnDone { proposal, done }).await.unwrap();
        assert_eq!((only_row(&world, &world.ada).await.section, world.your_turn(&world.ada).await), (section, turns));
    }
}

#[testkit::test]
async fn a_follow_up_needs_its_person_until_it_is_resolved(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.approved_proposal().await;
    let thread = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    let assign = sqlx::query("update threads set assignee = $1, due = '2020-01-31', follow_up = 'Measure it.'");
    assign.bind(world.cy.account.0).execute(&world.db).await.unwrap();
    let row = assert_row(&world, &world.cy, NeedsYou, "Your follow-up: Measure it.").await;
    assert_eq!((row.link.as_str(), row.turn), ("/teams/payments/designs/1#decision", false));
    assert_eq!((row.deadline, counter(&world, &world.cy).await), (Some(("Due 31 January 2020".into(), Urgency::Late)), 1));
    world.service.call(&world.cy, ResolveThread { thread, resolved: true }).await.unwrap();
    assert_eq!((only_row(&world, &world.cy).await.section, counter(&world, &world.cy).await), (Decided, 0));
}

#[testkit::test]
async fn an_owner_hears_of_a_change_under_its_own_title(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let propose = CreateProposal { team: SLUG.into(), number: 1, title: "Two tables".into(), why: String::new() };
    let (change, _) = world.service.call(&world.cy, propose).await.unwrap();
    world.write(&world.cy, change, "# Ledger\n\nTwo tables.\n").await;
    world.service.call(&world.cy, send_to(change, &world.bo)).await.unwrap();
    let row = home(&world, &world.ada, false).await.rows.remove(0);
    assert_eq!(
        (row.section, row.title.as_str(), row.place.as_str(), row.sentence.as_str()),
        (
            Waiting,
            "Two tables",
            "Changes D-1 · payments",
            "Cy sent a change to your design for review · Waiting for Bo to review revision 1"
        )
    );
    world.review(&world.bo, change, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.cy, MergeProposal::new(change, 1)).await.unwrap();
    assert_eq!(world.your_turn(&world.ada).await, ["Cy merged a change to your design"]);
    assert_eq!(counter(&world, &world.ada).await, 0, "news needs nobody");
}

#[testkit::test]
async fn an_authors_pages_hear_of_a_draft_that_begins_to_need_them(db: PgPool) {
    let world = World::new(db).await;
    let mut hints = world.service.bus().subscribe();
    let mut is_told =
        || std::iter::from_fn(|| hints.try_recv().ok()).filter(|hint| *hint == Hint::Inbox { account: world.ada.account }).count() > 0;
    let proposal = world.draft_proposal().await;
    assert!(is_told());
    assert_eq!(world.service.get_me(&world.ada).await.unwrap().needs, [proposal]);
    world.service.call(&world.di, CloseProposal::new(proposal, "Later.")).await.unwrap();
    world.end_turns(&world.ada).await;
    assert_eq!(counter(&world, &world.ada).await, 0);
    // Drops the hints so far.
    is_told();
    world.service.call(&world.ada, ReopenProposal { proposal }).await.unwrap();
    assert_eq!((counter(&world, &world.ada).await, is_told()), (1, true));
}

#[testkit::test]
async fn all_my_teams_adds_the_work_of_others_but_no_other_teams(db: PgPool) {
    let world = World::new(db).await;
    world.sent_proposal().await;
    let elsewhere = world.service.get_me(&world.eve).await.unwrap().teams[0].team;
    let token = Caller { token: Some(testkit::world::used_token(elsewhere, Scope::Read)), ..world.ada.clone() };
    for (who, all_teams, rows) in [(&world.vi, false, 0), (&world.vi, true, 1), (&world.eve, true, 0), (&token, true, 0)] {
        assert_eq!(home(&world, who, all_teams).await.rows.len(), rows, "{} {all_teams}", who.name);
    }
}

#[testkit::test]
async fn more_rows_come_on_request(db: PgPool) {
    let world = World::new(db).await;
    for _ in 0..23 {
        world.draft_proposal().await;
    }
    let first = home(&world, &world.ada, false).await;
    let all = world.service.call(&world.ada, GetHome { all_teams: false, rows: 40 }).await.unwrap();
    assert_eq!((first.rows.len() < 23, first.more, all.rows.len(), all.more), (true, true, 23, false));
}

#[testkit::test]
async fn somebody_without_a_team_learns_whom_to_ask(db: PgPool) {
    let world = World::new(db).await;
    world.make_operator(&world.di).await;
    sqlx::query("delete from members where account = $1").bind(world.vi.account.0).execute(&world.db).await.unwrap();
    let home = home(&world, &world.vi, false).await;
    assert_eq!((home.has_team, home.ask.iter().map(|person| person.name.as_str()).collect::<Vec<_>>()), (false, vec!["Di"]));
}

#[testkit::test]
async fn the_sidebar_has_recent_designs_unless_they_are_restricted(db: PgPool) {
    let world = World::new(db).await;
    world.approved_proposal().await;
    let links = async |who: &Caller| world.service.get_me(who).await.unwrap().recent.into_iter().map(|one| one.link).collect::<Vec<_>>();
    assert_eq!(links(&world.bo).await, ["/teams/payments/designs/1"]);
    sqlx::query("update designs set restricted = true").execute(&world.db).await.unwrap();
    assert!(links(&world.ada).await.is_empty());
}

#[testkit::test]
async fn nobody_waits_for_a_reviewer_who_has_left(db: PgPool) {
    let world = World::new(db).await;
    world.sent_proposal().await;
    let leave = HandOver { team: SLUG.into(), account: world.bo.account, successor: String::new(), leaves: true };
    world.service.call(&world.di, leave).await.unwrap();
    assert_row(&world, &world.ada, Waiting, "Next: ask a reviewer").await;
}

#[testkit::test]
async fn a_successor_has_the_turns_until_the_opener_sends_a_revision(db: PgPool) {
    let world = World::new(db).await;
    let (proposal, di) = (world.sent_proposal().await, &world.di);
    let hand_over = HandOver { team: SLUG.into(), account: world.ada.account, successor: di.account.to_string(), leaves: false };
    world.service.call(di, hand_over).await.unwrap();
    world.end_turns(di).await;
    world.start_thread(&world.bo, proposal, "twice", Kind::Blocking).await;
    world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_row(&world, &world.bo, Waiting, "Waiting for Di to answer your comment").await;
    assert_eq!(only_row(&world, di).await.section, NeedsYou);
    let page = async || world.service.call(di, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!(page().await.main_action(di.account), Some(model::next_step::MainAction::Answer));

    world.write(&world.ada, proposal, "Every payment is written once.\n").await;
    world.send(proposal).await.unwrap();
    assert!(!page().await.is_author(di.account));
}

#[testkit::test]
async fn a_proposal_is_passed_on_once_and_only_to_somebody_who_can_write(db: PgPool) {
    let world = World::new(db).await;
    world.sent_proposal().await;
    world.service.ensure_member(SLUG, &world.bo.email, model::role::Role::Editor).await.unwrap();
    sqlx::query("update members set role = 'commenter' where account = $1").bind(world.cy.account.0).execute(&world.db).await.unwrap();
    for (to, takes_over) in [(&world.cy, false), (&world.di, true), (&world.bo, false)] {
        let hand_over = HandOver { team: SLUG.into(), account: world.ada.account, successor: to.account.to_string(), leaves: false };
        world.service.call(&world.di, hand_over).await.unwrap();
        let page = world.service.call(to, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
        assert_eq!(page.is_author(to.account), takes_over, "{}", to.name);
    }
}
