//! Erasing a person: where their name and address go, and what stays.

use api::accounts::RenameAccount;
use api::designs::{AddOwner, GetDecision, GetHistory, GetLeadingDecision};
use api::hand_over::{ErasePerson, PlanErasure};
use api::operator::ReleaseAddress;
use api::proposals::MergeProposal;
use api::teams::{Invite, ListInvitations, SetSuspended};
use api::threads::{Reply, ResolveThread};
use model::account::Caller;
use model::error::Result;
use model::review::Verdict;
use model::role::Role;
use model::thread::Kind;
use sqlx::PgPool;

use crate::fixture::{SLUG, TEXT, World, conflict_code, create_member, invalid_field};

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
    world.service.call(&world.ada, Reply { thread, body: format!("As @{LATER_NAME} said.") }).await.unwrap();
    world.service.call(&quax, RenameAccount { name: NAME.into() }).await.unwrap();
    world.service.call(&quax, ResolveThread { thread, resolved: true }).await.unwrap();
    world.review(&quax, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    world.service.call(&quax, RenameAccount { name: LATER_NAME.into() }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    let operator = world.make_operator(&world.eve).await;
    (world, quax, operator)
}

async fn erase(world: &World, operator: &Caller, who: &Caller, confirm: &str) -> Result<()> {
    world.service.call(operator, ErasePerson { account: who.account, confirm: confirm.into(), successors: [].into() }).await
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn only_decisions_keep_the_name_and_do_not_show_it(db: PgPool) {
    let (world, quax, operator) = world_with_quax(db).await;
    let (team, number) = (SLUG.to_owned(), 1);
    let record = || world.service.call(&world.vi, GetDecision { team: team.clone(), number, version: 1 });
    assert!(record().await.unwrap().gate.requirements.iter().any(|requirement| requirement.why.contains(NAME)));
    assert!(tables_with(&world.db, "quax").await.len() >= 5);
    assert_eq!(invalid_field(erase(&world, &operator, &quax, "yes").await), "confirm");
    erase(&world, &operator, &quax, " Quax@example.org").await.unwrap();

    assert_eq!(tables_with(&world.db, "quax").await, ["decisions"]);
    assert_eq!(tables_with(&world.db, EMAIL).await, [""; 0]);
    let decision = record().await.unwrap();
    let leading = world.service.call(&world.vi, GetLeadingDecision { team: team.clone(), number }).await.unwrap();
    let history = world.service.call(&world.vi, GetHistory { team: team.clone(), number, after: None }).await.unwrap();
    let shown = serde_json::to_string(&(&decision, leading, history)).unwrap();
    assert!(!shown.contains("Quax"), "{shown}");
    assert_eq!((decision.votes[0].by.name.as_str(), decision.votes[0].counted), ("former member", true));
    assert_eq!(decision.exchanges.len(), 2, "their threads stay");
    assert_eq!(world.service.audit_verify(Some(SLUG), None).await.unwrap()[0].error, None);
    assert_eq!(conflict_code(world.service.call(&operator, SetSuspended { account: quax.account, suspended: false }).await), "erased");
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn a_changed_name_in_a_decision_is_noticed_although_the_entry_lacks_it(db: PgPool) {
    let (world, ..) = world_with_quax(db).await;
    sqlx::query("update decisions set votes = jsonb_set(votes, '{0,by,name}', '\"Di\"')").execute(&world.db).await.unwrap();
    let error = world.service.audit_verify(Some(SLUG), None).await.unwrap().remove(0).error;
    assert!(error.as_ref().is_some_and(|error| error.contains("“votes”")), "{error:?}");
}

#[sqlx::test(migrator = "db::MIGRATIONS")]
async fn the_next_holder_of_the_address_is_left_alone(db: PgPool) {
    let (world, quax, operator) = world_with_quax(db).await;
    let invite = || world.service.call(&world.di, Invite { team: SLUG.into(), email: Some(EMAIL.into()), role: Role::Editor });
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

#[sqlx::test(migrator = "db::MIGRATIONS")]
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
