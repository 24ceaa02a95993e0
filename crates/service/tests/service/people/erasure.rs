//! Erasing a person: where their name and address go, and what stays.

use api::accounts::RenameAccount;
use api::archives::{ExportFiles, ImportFile, UpdateFromFile};
use api::designs::{AddOwner, GetDecision, GetHistory};
use api::hand_over::{ErasePerson, PlanErasure};
use api::home::GetHome;
use api::invitations::InvitePeople;
use api::operator::ReleaseAddress;
use api::proposals::{MergeProposal, SendForReview};
use api::standing::GetStanding;
use api::team_life::MoveDesign;
use api::teams::{ListInvitations, SetSuspended};
use api::threads::{Reply, ResolveThread};
use model::account::Caller;
use model::decision::{Fate, ThreadOutcome};
use model::error::Result;
use model::ids::ProposalId;
use model::review::Verdict;
use model::role::Role;
use model::thread::Kind;
use platform::clock::Clock;
use serde_json::json;
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World, conflict_code, create_member, invalid_field, read};

mod columns;

/// With characters that mean something in Markdown, JSON and regular expressions.
const NAME: &str = r#"Zoë "Z" (Quax) [*]"#;
const LATER_NAME: &str = "Zed Quaxley";
const EMAIL: &str = "quax@example.org";

/// Lists the tables in which a word is found, in any case.
async fn tables_with(db: &PgPool, word: &str) -> Vec<String> {
    let query = "select tablename::text from pg_tables where schemaname = 'public'
        and query_to_xml(format('select 1 from %I as row where row::text ilike %L', tablename, '%' || $1 || '%'), true, true, '')::text <> ''
        order by 1";
    sqlx::query_scalar(query).bind(word).fetch_all(db).await.unwrap()
}

/// Quax owns a section, is mentioned, asks, resolves and approves in a merged design, and then takes another name.
async fn world_with_quax(db: PgPool) -> (World, Caller, Caller) {
    let world = World::new(db).await;
    let quax = create_member(&world.db, world.team, "Quax", "editor").await;
    world.service.call(&quax, RenameAccount { name: NAME.into() }).await.unwrap();
    let proposal = world.sent_proposal().await;
    world.service.call(&world.di, AddOwner { team: SLUG.into(), number: 1, heading: "Storage".into(), who: EMAIL.into() }).await.unwrap();
    world.create_group("storage", &[EMAIL]).await;
    world.start_thread(&quax, proposal, "One table", Kind::Question).await;
    let thread = world.start_thread(&quax, proposal, "twice", Kind::Question).await;
    world.service.call(&quax, RenameAccount { name: LATER_NAME.into() }).await.unwrap();
    world.service.call(&world.ada, Reply { id: None, thread, body: format!("As @{LATER_NAME} said.") }).await.unwrap();
    world.service.call(&quax, RenameAccount { name: NAME.into() }).await.unwrap();
    world.service.call(&quax, ResolveThread { thread, resolved: true }).await.unwrap();
    world.review(&quax, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    world.service.call(&quax, RenameAccount { name: LATER_NAME.into() }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    let operator = world.make_operator(&world.eve).await;
    (world, quax, operator)
}

/// Imports D-2 and merges a change of its file, both by Quax under the name in their git settings. Its decision has mentions of Quax.
async fn sync_by_quax(world: &World) {
    sqlx::query("update accounts set email_confirmed_at = now()").execute(&world.db).await.unwrap();
    let authors = json!([{ "name": "Cy", "email": "cy@example.org" }, { "name": "zquax", "email": EMAIL }]);
    let mut file = json!({
        "team": SLUG, "path": "cache.md", "title": "Cache", "text": TEXT, "state": "accepted", "fingerprint": "1", "authors": authors
    });
    world.service.call(&world.di, read::<ImportFile>(file.clone()).unwrap()).await.unwrap();
    (file["number"], file["fingerprint"], file["text"]) = (json!(2), json!("2"), json!(format!("{TEXT}\nIt is cached.\n")));
    world.service.call(&world.ada, read::<UpdateFromFile>(file).unwrap()).await.unwrap();
    let proposal = ProposalId(sqlx::query_scalar("select id from proposals where number = 2").fetch_one(&world.db).await.unwrap());
    world.send(proposal).await.unwrap();
    let settled = world.start_thread(&world.bo, proposal, "twice", Kind::Question).await;
    let rename = |name| sqlx::query("update accounts set name = $1 where email = $2").bind(name).bind(EMAIL).execute(&world.db);
    rename("Zed_Quax*").await.unwrap();
    world.service.call(&world.ada, Reply { id: None, thread: settled, body: "Ask @Zed_Quax*.".into() }).await.unwrap();
    rename(LATER_NAME).await.unwrap();
    world.service.call(&world.bo, ResolveThread { thread: settled, resolved: true }).await.unwrap();
    let thread = world.start_thread(&world.bo, proposal, "cached", Kind::Question).await;
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    let words = format!("@{LATER_NAME} doubts it, says @zed quaxley. Ask @Zed Quaxl…");
    let outcomes = vec![ThreadOutcome { thread, fate: Fate::Risk, words, person: None, due: None }];
    world.service.call(&world.ada, MergeProposal { outcomes, ..MergeProposal::new(proposal, 1) }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
}

async fn erase(world: &World, operator: &Caller, who: &Caller, confirm: &str) -> Result<()> {
    world.service.call(operator, ErasePerson { account: who.account, confirm: confirm.into(), successors: [].into() }).await
}

#[testkit::test]
async fn only_decisions_keep_the_name_and_do_not_show_it(db: PgPool) {
    let (world, quax, operator) = world_with_quax(db).await;
    let (team, number) = (SLUG.to_owned(), 1);
    let record = || world.service.call(&world.vi, GetDecision { team: team.clone(), number, version: 1 });
    assert!(record().await.unwrap().gate.requirements.iter().any(|requirement| requirement.why.contains(NAME)));
    world.service.rank_due_designs().await.unwrap();
    assert!(tables_with(&world.db, "quax").await.len() >= 5);
    assert_eq!(invalid_field(erase(&world, &operator, &quax, "yes").await), "confirm");
    erase(&world, &operator, &quax, " Quax@example.org").await.unwrap();

    assert_eq!(tables_with(&world.db, "quax").await, ["decisions"]);
    assert_eq!(tables_with(&world.db, EMAIL).await, [""; 0]);
    let decision = record().await.unwrap();
    let standing = world.service.call(&world.vi, GetStanding { team: team.clone(), number }).await.unwrap();
    let history = world.service.call(&world.vi, GetHistory { team: team.clone(), number, after: None }).await.unwrap();
    let shown = serde_json::to_string(&(&decision, standing, history)).unwrap();
    assert!(!shown.contains("Quax"), "{shown}");
    assert_eq!((decision.votes[0].by.name.as_str(), decision.votes[0].counted), ("former member", true));
    assert_eq!(decision.exchanges.len(), 2, "their threads stay");
    assert_eq!(world.service.audit_verify(Some(SLUG), None).await.unwrap()[0].error, None);
    assert_eq!(conflict_code(world.service.call(&operator, SetSuspended { account: quax.account, suspended: false }).await), "erased");
}

#[testkit::test]
async fn an_erasure_follows_a_moved_risk_into_a_team_that_they_never_joined(db: PgPool) {
    let world = World::new(db).await;
    let quax = create_member(&world.db, world.team, "Quax", "editor").await;
    let merge = MergeProposal::new(world.approved_proposal().await, 1);
    world.service.call(&world.ada, MergeProposal { risks: vec!["@Quax watches the disk".into()], ..merge }).await.unwrap();
    world.service.ensure_member("elsewhere", &world.di.email, Role::Admin).await.unwrap();
    world.service.call(&world.di, MoveDesign { team: SLUG.into(), number: 1, to: "elsewhere".into() }).await.unwrap();
    let operator = world.make_operator(&world.eve).await;
    erase(&world, &operator, &quax, EMAIL).await.unwrap();
    let moved = world.service.call(&world.di, GetStanding { team: "elsewhere".into(), number: 1 }).await.unwrap();
    assert_eq!(moved.risks[0].words, "@former member watches the disk");
}

#[testkit::test]
async fn a_changed_name_in_a_decision_is_noticed_although_the_entry_lacks_it(db: PgPool) {
    let (world, ..) = world_with_quax(db).await;
    sqlx::query("update decisions set votes = jsonb_set(votes, '{0,by,name}', '\"Di\"')").execute(&world.db).await.unwrap();
    let error = world.service.audit_verify(Some(SLUG), None).await.unwrap().remove(0).error;
    assert!(error.as_ref().is_some_and(|error| error.contains("“votes”")), "{error:?}");
}

#[testkit::test]
async fn the_next_holder_of_the_address_is_left_alone(db: PgPool) {
    let (world, quax, operator) = world_with_quax(db).await;
    let invite = || world.service.call(&world.di, InvitePeople { team: SLUG.into(), emails: EMAIL.into(), role: Role::Editor });
    world.service.call(&operator, ReleaseAddress { account: quax.account }).await.unwrap();
    invite().await.unwrap();
    let released: String =
        sqlx::query_scalar("select email from accounts where id = $1").bind(quax.account.0).fetch_one(&world.db).await.unwrap();
    erase(&world, &operator, &quax, &released).await.unwrap();
    let open = world.service.call(&world.di, ListInvitations { team: SLUG.into() }).await.unwrap();
    assert_eq!(open.iter().map(|invitation| invitation.email.as_deref()).collect::<Vec<_>>(), [Some(EMAIL)]);
    let about_them = "select count(*) from security_events where subject = $1 and detail ilike '%quax%'";
    assert_eq!(sqlx::query_scalar::<_, i64>(about_them).bind(quax.account.0).fetch_one(&world.db).await.unwrap(), 0);
}

#[testkit::test]
async fn the_plan_says_where_the_name_was_typed_and_refuses_the_last_admin(db: PgPool) {
    let (world, quax, operator) = world_with_quax(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, &format!("{TEXT}\nAsk {LATER_NAME}.\n")).await;
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!(world.service.plan_erasure(quax.account, None).await.unwrap().still_named_in, ["payments/D-2"]);
    let plan = world.service.call(&operator, PlanErasure { account: quax.account }).await.unwrap();
    assert_eq!(plan.still_named_in, [""; 0], "the operator's page searches no team that they cannot read");
    assert_eq!(conflict_code(erase(&world, &operator, &world.di, &world.di.email).await), "last-admin");
    assert_eq!(conflict_code(erase(&world, &operator, &operator, &operator.email).await), "oneself");
}

#[testkit::test]
async fn nothing_shows_the_name_in_a_reason_from_sync_or_in_a_decision_s_mentions(db: PgPool) {
    let (world, quax, operator) = world_with_quax(db).await;
    sync_by_quax(&world).await;
    let (service, reader, team, number) = (&world.service, &world.ada, || SLUG.to_owned(), 2);
    let views = async || {
        [
            ("decision", json!(service.call(reader, GetDecision { team: team(), number, version: 2 }).await.unwrap())),
            ("import", json!(service.call(reader, GetDecision { team: team(), number, version: 1 }).await.unwrap())),
            ("standing", json!(service.call(reader, GetStanding { team: team(), number }).await.unwrap())),
            ("export", json!(service.call(reader, ExportFiles { team: team(), design: Some(number), after: None }).await.unwrap())),
            ("home", json!(service.call(&world.cy, GetHome { all_teams: false, rows: 0 }).await.unwrap())),
            ("log", json!(db::decision_log::list(&world.db, reader.account, None, None, 9, world.service.clock().now()).await.unwrap())),
        ]
    };
    let naming = async || {
        let all = views().await;
        all.into_iter().filter(|(_, view)| view.to_string().to_lowercase().contains("quax")).map(|(name, _)| name).collect::<Vec<_>>()
    };
    assert_eq!(naming().await, ["decision", "import", "standing", "export", "home", "log"]);
    erase(&world, &operator, &quax, EMAIL).await.unwrap();
    assert_eq!(naming().await, [""; 0]);
    assert_eq!(views().await[0].1["why"], "Changed in the file cache.md, by Cy and former member.");
    assert_eq!(service.audit_verify(Some(SLUG), None).await.unwrap()[0].error, None);
}

#[testkit::test]
async fn commits_and_links_cannot_give_a_person_a_colleague_s_name_or_push_out_their_own(db: PgPool) {
    let (world, quax, operator) = world_with_quax(db).await;
    sync_by_quax(&world).await;
    for names in [vec!["Cy".to_owned()], (0..100).map(|nth| format!("Alias {nth}")).collect()] {
        db::erasure::add_other_names(&world.db, world.team, &vec![EMAIL.to_owned(); names.len()], &names).await.unwrap();
    }
    let thread = world.start_thread(&world.bo, world.sent_proposal().await, "twice", Kind::Question).await;
    world
        .service
        .call(&world.ada, Reply { id: None, thread, body: format!("Ask [@Bo](/teams/{SLUG}#person-{}).", quax.account) })
        .await
        .unwrap();
    let traces = db::erasure::find_traces(&world.db, quax.account, Clock::system().now()).await.unwrap();
    assert_eq!(["zquax", "Cy", "Bo"].map(|name| traces.mentions.contains(&name.to_owned())), [true, false, false]);
    erase(&world, &operator, &quax, EMAIL).await.unwrap();
    let decision = world.service.call(&world.ada, GetDecision { team: SLUG.into(), number: 2, version: 2 }).await.unwrap();
    assert_eq!(json!(decision)["why"], "Changed in the file cache.md, by Cy and former member.");
}

#[testkit::test]
async fn a_name_that_was_just_typed_into_a_draft_is_in_the_plan(db: PgPool) {
    let (world, quax, _) = world_with_quax(db).await;
    let proposal = world.draft_proposal().await;
    world.write(&world.ada, proposal, &format!("{TEXT}\nAsk {LATER_NAME}.\n")).await;
    world.service.rank_due_designs().await.unwrap();
    assert_eq!(world.service.plan_erasure(quax.account, None).await.unwrap().still_named_in, ["payments/D-2"]);
}

#[testkit::test]
async fn a_typed_note_is_listed_in_any_spelling_of_a_mention_or_an_address_and_stays(db: PgPool) {
    let (world, quax, operator) = world_with_quax(db).await;
    let notes = [LATER_NAME, "@zed quaxley", "Quax@Example.org", "zed quaxleys"].map(|words| format!("Ask {words} first."));
    for note in notes.clone() {
        let send = json!({ "proposal": world.draft_proposal().await, "reviewers": [], "note": note });
        world.service.call(&world.ada, read::<SendForReview>(send).unwrap()).await.unwrap();
    }
    let plan = world.service.plan_erasure(quax.account, None).await.unwrap();
    assert_eq!(plan.still_named_in, ["payments/D-2", "payments/D-3", "payments/D-4"]);
    erase(&world, &operator, &quax, EMAIL).await.unwrap();
    let stored = sqlx::query_scalar::<_, String>("select note from revisions where note is not null order by created_at");
    assert_eq!(stored.fetch_all(&world.db).await.unwrap(), notes);
}
