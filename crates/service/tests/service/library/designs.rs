//! Creating, numbering, listing, renaming, archiving and deleting designs, and proposing changes to them.

use std::collections::HashSet;

use api::designs::{
    ArchiveDesign, CreateDesign, CreateProposal, DeleteDesign, GetDesign, GetHistory, ReadAccepted, RenameDesign, SetLabels,
};
use api::proposals::{CloseProposal, GetProposal, HoldProposal, MergeProposal};
use api::reviews::WithdrawReview;
use api::templates::ListTeamTemplates;
use api::threads::ResolveThread;
use model::design::{DesignFilter, DesignState};
use model::error::AppError;
use model::ids::ProposalId;
use model::proposal::ProposalState;
use model::review::Verdict;
use model::thread::Kind;
use service::DesignImport;
use sqlx::PgPool;
use testkit::lists::list_designs;
use testkit::world::{SLUG, TEXT, World, conflict_code, invalid_field};

/// Returns the design numbers on all pages of a filtered list.
async fn numbers(world: &World, filter: DesignFilter) -> Vec<i32> {
    let (mut all, mut filter) = (Vec::new(), filter);
    loop {
        let page = list_designs(&world.service, &world.ada, SLUG, filter.clone()).await.unwrap();
        assert!(page.items.len() <= 50, "a page has at most 50 lines");
        all.extend(page.items.iter().map(|line| line.number));
        match page.next {
            Some(next) => filter.after = Some(next),
            None => return all,
        }
    }
}

/// Returns the sentences of a design's history, newest first.
async fn history(world: &World, number: i32) -> Vec<String> {
    let page = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number, after: None }).await.unwrap();
    page.items.into_iter().map(|entry| format!("{} {}", entry.who.map_or("Quorum".into(), |who| who.name), entry.what)).collect()
}

async fn merged_proposal(world: &World) -> ProposalId {
    let proposal = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    proposal
}

#[testkit::test]
async fn a_design_created_from_a_template_has_its_creator_as_author(db: PgPool) {
    let world = World::new(db).await;
    let templates = world.service.call(&world.ada, ListTeamTemplates { team: SLUG.into() }).await.unwrap().templates;
    assert!(templates.len() >= 2);
    let made = world
        .service
        .call(
            &world.ada,
            CreateDesign { team: SLUG.into(), title: " Ledger ".into(), template: templates[0].key.clone(), kind: None, restricted: false },
        )
        .await
        .unwrap();
    assert_eq!((made.number, made.proposal_number), (1, 1));
    assert!(world.text(made.proposal).await.starts_with("# Ledger\n"));
    let page = world.service.call(&world.ada, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap();
    assert_eq!((page.state, page.base, page.wrote, page.title.as_str()), (ProposalState::Draft, 0, true, "Ledger"));
    assert!(!world.service.call(&world.cy, GetProposal { team: SLUG.into(), design: 1, number: 1 }).await.unwrap().wrote);
    assert_eq!(
        invalid_field(
            world
                .service
                .call(
                    &world.ada,
                    CreateDesign { team: SLUG.into(), title: "Ledger".into(), template: "nonsense".into(), kind: None, restricted: false }
                )
                .await
        ),
        "template"
    );
    assert_eq!(
        invalid_field(
            world
                .service
                .call(
                    &world.ada,
                    CreateDesign { team: SLUG.into(), title: " ".into(), template: "blank".into(), kind: None, restricted: false }
                )
                .await
        ),
        "title"
    );
    assert_eq!(
        invalid_field(
            world
                .service
                .call(
                    &world.ada,
                    CreateDesign { team: SLUG.into(), title: "x".repeat(201), template: "blank".into(), kind: None, restricted: false }
                )
                .await
        ),
        "title"
    );
}

#[testkit::test]
async fn numbers_have_no_gaps_under_concurrent_creation_and_are_never_reused(db: PgPool) {
    let world = World::new(db).await;
    let make = || async {
        world
            .service
            .call(
                &world.ada,
                CreateDesign { team: SLUG.into(), title: "One of many".into(), template: "blank".into(), kind: None, restricted: false },
            )
            .await
            .unwrap()
            .number
    };
    let numbers = tokio::join!(make(), make(), make(), make(), make());
    assert_eq!(HashSet::from(<[_; 5]>::from(numbers)), HashSet::from([1, 2, 3, 4, 5]));
    world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number: 5, title: "One of many".into() }).await.unwrap();
    assert_eq!(make().await, 6);
}

#[testkit::test(own_database)]
async fn a_failed_creation_leaves_no_design_and_no_gap_in_the_numbers(db: PgPool) {
    let world = World::new(db).await;
    let make = || {
        world.service.call(
            &world.ada,
            CreateDesign { team: SLUG.into(), title: "One of many".into(), template: "blank".into(), kind: None, restricted: false },
        )
    };
    assert_eq!(make().await.unwrap().number, 1);
    // History is the last thing that the transaction writes.
    sqlx::raw_sql(
        "create function refuse() returns trigger language plpgsql as $$ begin raise 'no more history'; end $$;
         create trigger refuse before insert on history for each row execute function refuse()",
    )
    .execute(&world.db)
    .await
    .unwrap();
    assert_eq!(make().await.unwrap_err().status(), 500);
    sqlx::raw_sql("drop trigger refuse on history").execute(&world.db).await.unwrap();
    let (one, other) = tokio::join!(make(), make());
    assert_eq!(HashSet::from([one.unwrap().number, other.unwrap().number]), HashSet::from([2, 3]));
    let rows: (i64, i64, i64) =
        sqlx::query_as("select (select count(*) from designs), (select count(*) from proposals), (select count(*) from documents)")
            .fetch_one(&world.db)
            .await
            .unwrap();
    assert_eq!(rows, (3, 3, 3));
}

#[testkit::test]
async fn pagination_lists_each_design_once_with_the_last_changed_first(db: PgPool) {
    let world = World::new(db).await;
    sqlx::query(
        "insert into designs (id, team, number, title, owner, state, created_at, changed_at)
         select gen_random_uuid(), $1, n, 'Design ' || n, $2, case when n % 3 = 0 then 'accepted' else 'proposed' end, now(),
             -- many of the same instant
             timestamptz '2026-01-01' + (n / 40) * interval '1 hour'
         from generate_series(1, 130) as n",
    )
    .bind(world.team.0)
    .bind(world.ada.account.0)
    .execute(&world.db)
    .await
    .unwrap();
    let all = numbers(&world, DesignFilter::default()).await;
    assert_eq!(all.iter().collect::<HashSet<_>>().len(), 130);
    assert!(all.windows(2).all(|pair| pair[0] / 40 >= pair[1] / 40), "last changed first");
    let accepted = numbers(&world, DesignFilter { state: Some(DesignState::Accepted), ..Default::default() }).await;
    assert_eq!(accepted.len(), 43);
    assert!(accepted.iter().all(|number| number % 3 == 0));
    let bogus = DesignFilter { after: Some("nonsense".into()), ..Default::default() };
    assert_eq!(invalid_field(list_designs(&world.service, &world.ada, SLUG, bogus).await), "after");
}

#[testkit::test]
async fn a_summary_shows_state_reviewers_verdicts_and_open_threads(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.start_thread(&world.bo, proposal, "One table", Kind::Question).await;
    let settled = world.start_thread(&world.bo, proposal, "twice", Kind::Nit).await;
    world.service.call(&world.ada, ResolveThread { thread: settled, resolved: true }).await.unwrap();
    let line = async || list_designs(&world.service, &world.vi, SLUG, DesignFilter::default()).await.unwrap().items.remove(0);
    let before = line().await;
    assert_eq!((before.proposal, before.open_threads), (Some((1, ProposalState::InReview)), 1));
    assert_eq!(before.reviewers.iter().map(|(who, verdict)| (who.name.as_str(), *verdict)).collect::<Vec<_>>(), [("Bo", None)]);
    let review = world.review(&world.bo, proposal, 1, Verdict::RequestChanges).await.unwrap();
    assert_eq!(line().await.reviewers[0].1, Some(Verdict::RequestChanges));
    world.service.call(&world.bo, WithdrawReview { review }).await.unwrap();
    assert_eq!(line().await.reviewers[0].1, None);
}

#[testkit::test]
async fn the_list_filters_by_owner_label_and_proposal_state(db: PgPool) {
    let world = World::new(db).await;
    world.sent_proposal().await;
    world
        .service
        .call(&world.cy, CreateDesign { team: SLUG.into(), title: "Of Cy".into(), template: "blank".into(), kind: None, restricted: false })
        .await
        .unwrap();
    assert_eq!(numbers(&world, DesignFilter { mine: true, ..Default::default() }).await, [1]);
    world.service.call(&world.ada, SetLabels { team: SLUG.into(), number: 2, labels: vec!["billing".into()] }).await.unwrap();
    for search in ["", "cy"] {
        let labelled = |label: &str| DesignFilter { label: Some(label.into()), search: search.into(), ..Default::default() };
        assert_eq!((numbers(&world, labelled("billing")).await.len(), numbers(&world, labelled("bill")).await.len()), (1, 0), "{search}");
    }
    let in_review = DesignFilter { proposal: Some(ProposalState::InReview), ..Default::default() };
    assert_eq!(numbers(&world, in_review).await, [1]);
    let draft = DesignFilter { proposal: Some(ProposalState::Draft), ..Default::default() };
    assert_eq!(numbers(&world, draft).await, [2]);
}

#[testkit::test]
async fn renaming_is_recorded_in_the_history(db: PgPool) {
    let world = World::new(db).await;
    world.create_design().await;
    world.service.call(&world.cy, RenameDesign { team: SLUG.into(), number: 1, title: " Double entry ".into() }).await.unwrap();
    world.service.call(&world.cy, RenameDesign { team: SLUG.into(), number: 1, title: "Double entry".into() }).await.unwrap();
    assert_eq!(world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap().title, "Double entry");
    assert_eq!(history(&world, 1).await, ["Cy renamed it from “Ledger” to “Double entry”", "Ada imported it as “Ledger”"]);
    assert_eq!(
        invalid_field(world.service.call(&world.cy, RenameDesign { team: SLUG.into(), number: 1, title: "two\nlines".into() }).await),
        "title"
    );
}

#[testkit::test]
async fn an_archived_design_is_hidden_and_read_only_until_an_admin_restores_it(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design().await;
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!(numbers(&world, DesignFilter::default()).await, [0_i32; 0]);
    assert_eq!(numbers(&world, DesignFilter { archived: true, ..Default::default() }).await, [1]);
    assert_eq!(
        conflict_code(world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Other".into() }).await),
        "archived"
    );
    assert_eq!(conflict_code(world.service.call(&world.ada, CloseProposal::new(proposal, "No.")).await), "archived");
    let edit =
        |text: &str| rooms::ServerEdit { account: Some(world.ada.account), cause: None, change: rooms::TextChange::Text(text.into()) };
    assert_eq!(world.service.rooms().edit(proposal, edit("Changed.")).await, Err(rooms::RoomError::ReadOnly));
    assert_eq!(world.text(proposal).await, TEXT, "it can still be read");
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await.unwrap();
    world.write(&world.ada, proposal, "Changed.").await;
    assert_eq!(history(&world, 1).await[..2], ["Di unarchived it", "Di archived it"]);
}

#[testkit::test]
async fn a_held_text_is_still_held_after_archiving_and_restoring(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    world.service.call(&world.ada, HoldProposal { proposal, held: true }).await.unwrap();
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: false }).await.unwrap();
    let state: String = sqlx::query_scalar("select state from documents").fetch_one(&world.db).await.unwrap();
    assert_eq!(state, "held");
}

#[testkit::test]
async fn deleting_needs_the_exact_title_and_no_decision(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design().await;
    assert_eq!(
        invalid_field(world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number: 1, title: "ledger".into() }).await),
        "title"
    );
    world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number: 1, title: "Ledger".into() }).await.unwrap();
    assert!(matches!(world.service.call(&world.di, GetDesign { team: SLUG.into(), number: 1 }).await, Err(AppError::NotFound(_))));
    assert_eq!(world.service.rooms().read(proposal).await.unwrap_err(), rooms::RoomError::NotFound);
    let decided = merged_proposal(&world).await;
    assert_eq!(
        conflict_code(world.service.call(&world.di, DeleteDesign { team: SLUG.into(), number: 2, title: "Ledger".into() }).await),
        "decided"
    );
    assert_eq!(world.text(decided).await, TEXT);
}

#[testkit::test]
async fn a_proposal_forks_the_accepted_text_and_several_can_be_open(db: PgPool) {
    let world = World::new(db).await;
    world.create_design().await;
    assert_eq!(
        conflict_code(
            world
                .service
                .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Too early".into(), why: String::new() })
                .await
        ),
        "not-accepted-yet"
    );
    merged_proposal(&world).await;
    let (first, number) = world
        .service
        .call(&world.cy, CreateProposal { team: SLUG.into(), number: 2, title: "Three times".into(), why: "Safer.".into() })
        .await
        .unwrap();
    let (second, other) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 2, title: "Once".into(), why: "Cheaper.".into() })
        .await
        .unwrap();
    assert_eq!((number, other), (2, 3));
    assert_eq!((world.text(first).await, world.text(second).await), (TEXT.to_owned(), TEXT.to_owned()));
    let page = world.service.call(&world.cy, GetProposal { team: SLUG.into(), design: 2, number: 2 }).await.unwrap();
    assert_eq!((page.base, page.version, page.wrote, page.why.as_str()), (1, 1, false, "Safer."));
    let listed = world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 2 }).await.unwrap().proposals;
    assert_eq!(listed.iter().map(|line| line.number).collect::<Vec<_>>(), [3, 2, 1]);
    assert_eq!(history(&world, 2).await[..2], ["Ada opened the proposal “Once”", "Cy opened the proposal “Three times”"]);
}

#[testkit::test]
async fn a_design_has_no_accepted_text_before_its_first_merge(db: PgPool) {
    let world = World::new(db).await;
    world.create_design().await;
    assert!(matches!(world.service.export_accepted(&world.vi, SLUG, 1, false).await, Err(service::Error(AppError::NotFound(_)))));
    assert!(matches!(world.service.call(&world.vi, ReadAccepted { team: SLUG.into(), number: 1 }).await, Err(AppError::NotFound(_))));
    merged_proposal(&world).await;
    assert!(world.service.call(&world.vi, ReadAccepted { team: SLUG.into(), number: 2 }).await.unwrap().html.contains("Every payment"));
}

#[testkit::test]
async fn history_comes_in_pages_of_fifty(db: PgPool) {
    let world = World::new(db).await;
    world.create_design().await;
    for n in 0..60 {
        world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: format!("Title {n}") }).await.unwrap();
    }
    let first = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: None }).await.unwrap();
    let rest = world.service.call(&world.vi, GetHistory { team: SLUG.into(), number: 1, after: first.next.clone() }).await.unwrap();
    assert_eq!((first.items.len(), rest.items.len(), rest.next), (50, 11, None));
    assert_eq!(first.items[49].what, "renamed it from “Title 9” to “Title 10”");
    assert_eq!(rest.items[0].what, "renamed it from “Title 8” to “Title 9”");
}

#[testkit::test]
async fn an_import_without_a_title_takes_it_from_the_text(db: PgPool) {
    let world = World::new(db).await;
    for (text, title) in
        [("---\ntitle: Front\n---\n# Head\n", "Front"), ("Words.\n\n## Head *two*\n", "Head two"), ("Words.", "Untitled design")]
    {
        let import = DesignImport { title: String::new(), markdown: text.into(), restricted: false };
        let made = world.service.import_design(&world.ada, SLUG, import).await.unwrap();
        assert_eq!(world.service.call(&world.ada, GetDesign { team: SLUG.into(), number: made.number }).await.unwrap().title, title);
        assert_eq!(world.text(made.proposal).await, text, "the text is not touched");
    }
}
