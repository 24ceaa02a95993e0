//! The upgrade from format 0090 ends the access that this release would have ended.

use model::ids::DesignId;
use model::policy::Policy;
use sqlx::PgPool;
use testkit::world::World;

/// Five designs, each with a proposal and a revision.
const DESIGNS: &str = "
    insert into designs (id, team, number, title, created_at, changed_at)
    select gen_random_uuid(), team_of(case when number = 5 then 'elsewhere' else 'payments' end), number, 'Plan', now(), now()
    from generate_series(1, 5) as number;
    insert into proposals (id, design, number, title, base, created_at) select id, id, 1, title, 0, now() from designs;
    insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_at)
    select id, 1, title, '', '', '[]', '', 0, 0, now() from proposals;
";

async fn upgrade(db: PgPool, rows: &'static str) -> PgPool {
    db::MIGRATIONS.run_to(90, &db).await.unwrap();
    let db = World::new(db).await.db;
    sqlx::raw_sql(DESIGNS).execute(&db).await.unwrap();
    sqlx::raw_sql(rows).execute(&db).await.unwrap();
    db::MIGRATIONS.run(&db).await.unwrap();
    db
}

async fn words(db: &PgPool, query: &'static str) -> String {
    sqlx::query_scalar::<_, String>(query).fetch_all(db).await.unwrap().join(" ")
}

/// The machine Cy has approved D-1 under the team's rules, D-2 under a label's and D-3 under its own. Only people approved the others.
const APPROVALS: &str = r#"
    update accounts set kind = 'machine' where name = 'Cy';
    insert into labels (team, name, policy) select team_of('payments'), unnest('{api,pci}'::text[]), '{"approvals": 2, "cover": "whole"}';
    update designs set labels = case when number = 2 then '{api}' else '{pci}' end::text[] where number in (2, 3, 4);
    update designs set policy = '{"approvals": 3, "cover": "whole"}' where number = 3;
    insert into reviews (id, proposal, revision, account, verdict, at)
    select gen_random_uuid(), designs.id, 1, accounts.id, 'approve', now()
    from designs join accounts on name = case when number <= 3 then 'Cy' else 'Bo' end;
"#;

#[testkit::test(no_schema)]
async fn machines_keep_counting_under_the_rules_where_one_has_approved(db: PgPool) {
    let db = upgrade(db, APPROVALS).await;
    let mut policies = Vec::new();
    for id in sqlx::query_scalar("select id from designs order by number").fetch_all(&db).await.unwrap() {
        policies.push(db::policies::find_by_design(&db, DesignId(id)).await.unwrap().policy);
    }
    assert_eq!(policies[0], Policy { machine_approvals: true, ..Policy::default() });
    let rules: Vec<_> = policies.iter().map(|policy| (policy.approvals, policy.machine_approvals)).collect();
    assert_eq!(rules, [(1, true), (2, true), (3, true), (2, false), (1, false)]);
}

/// Everybody has signed in with a password. Ada and the operator Di are linked to a provider, and Ada has signed in there too.
const SESSIONS: &str = "
    update accounts set operator = true where name = 'Di';
    insert into providers (id, slug, name, issuer, client_id, secret, scopes, groups_claim, domains, trusted, makes_accounts)
    values (gen_random_uuid(), 'acme', 'Acme', 'https://id.acme.example', '', '', '{}', 'groups', '{}', false, true);
    insert into identities (provider, subject, account, groups, proved_at)
    select providers.id, accounts.name, accounts.id, '{}', now() from providers, accounts where accounts.name in ('Ada', 'Di');
    insert into sessions (id, account, user_agent, address, created_at, seen_at, expires_at)
    select uuid_send(id), id, name, '', now(), now(), 'infinity' from accounts where name in ('Ada', 'Bo', 'Di');
    insert into sessions (id, account, user_agent, address, created_at, seen_at, expires_at, provider, proof_ends_at)
    select '', account, 'Acme', '', now(), now(), 'infinity', provider, now() from identities where subject = 'Ada';
";

#[testkit::test(no_schema)]
async fn the_passwords_of_linked_accounts_stop_signing_in(db: PgPool) {
    let db = upgrade(db, SESSIONS).await;
    assert_eq!(words(&db, "select passwords from instance").await, "unlinked");
    assert_eq!(words(&db, "select user_agent from sessions order by 1").await, "Acme Bo Di");
}

#[testkit::test(no_schema)]
async fn passwords_that_were_switched_off_stay_off(db: PgPool) {
    let db = upgrade(db, "update instance set passwords = 'operators'").await;
    assert_eq!(words(&db, "select passwords from instance").await, "operators");
}

/// Each webhook was added by an admin who has one token. All tokens but Ada's are revoked. Cy is a machine, Di's token has a stored
/// response, and Bo's was last used for the webhook. Nothing shows that Vi has used her token for hers.
const HOOKS: &str = "
    update members set role = 'admin';
    update accounts set kind = 'machine' where name in ('Ada', 'Cy');
    insert into connections (id, team, kind, label, secrets, added_by, created_at)
    select accounts.id, team_of('payments'), 'webhook', name, '', accounts.id, now() - interval '2 hours' from accounts where name <> 'Eve';
    insert into tokens (id, account, team, name, token_hash, hint, scope, created_at, used_at, revoked_at)
    select id, id, team, label, uuid_send(id), '', 'admin', now() - interval '1 day',
        case when label = 'Bo' then created_at else now() end, case when label <> 'Ada' then now() end
    from connections;
    insert into idempotency_keys (token, key, request, answer, created_at)
    select id, 'one', '', convert_to(json_build_object('id', id)::text, 'utf8'), now() from connections where label = 'Di';
";

#[testkit::test(no_schema)]
async fn webhooks_pause_if_their_token_is_known_and_revoked(db: PgPool) {
    let db = upgrade(db, HOOKS).await;
    let paused = "select label from connections where off is not null and orphaned_at is not null order by 1";
    assert_eq!(words(&db, paused).await, "Bo Cy Di");
    sqlx::query("update tokens set revoked_at = now() where name = 'Ada'").execute(&db).await.unwrap();
    assert_eq!(words(&db, paused).await, "Ada Bo Cy Di");
}

/// Each design has a public link. D-1 is restricted, D-2 was restricted since its link was made, and D-3 was restricted before that.
const LINKS: &str = "
    insert into shares (id, token_hash, proposal, revision, kind, created_by, created_at, expires_at)
    select designs.id, uuid_send(designs.id), designs.id, 1, 'read', accounts.id, now() - interval '2 days', now() + interval '1 day'
    from designs, accounts where name = 'Ada';
    update designs set restricted = true where number = 1;
    insert into history (id, team, design, verb, at)
    select id, team, id, 'restricted', now() - make_interval(days => case when number = 2 then 1 else 3 end) from designs where number in (2, 3);
";

#[testkit::test(no_schema)]
async fn public_links_end_if_a_restriction_has_ever_stopped_them(db: PgPool) {
    let db = upgrade(db, LINKS).await;
    assert_eq!(words(&db, "select number::text from designs join shares using (id) where revoked_at is null order by 1").await, "3 4 5");
}
