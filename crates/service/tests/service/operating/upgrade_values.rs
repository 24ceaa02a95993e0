//! The upgrade from format 0090 gives risks, re-checks and answers without words their own stored values, and tells nobody.

use sqlx::PgPool;
use testkit::world::World;

/// A design with a proposal and one thread.
const THREAD: &str = "
    insert into designs (id, team, number, title, created_at, changed_at) values (gen_random_uuid(), team_of('payments'), 1, 'Plan', now(), now());
    insert into proposals (id, design, number, title, base, created_at) select id, id, 1, title, 0, now() from designs;
    insert into threads (id, team, design, proposal, kind, created_at) select id, team, id, id, 'question', now() from designs;
";

/// What would show that the upgrade has passed for somebody's action.
const SIDE_EFFECTS: &str =
    "select concat_ws(' ', (select count(*) from events), (select count(*) from inbox), (select max(at) from inbox))";

async fn upgrade(db: PgPool, rows: &'static str) -> World {
    db::MIGRATIONS.run_to(90, &db).await.unwrap();
    let world = World::new(db).await;
    sqlx::raw_sql(THREAD).execute(&world.db).await.unwrap();
    sqlx::raw_sql(rows).execute(&world.db).await.unwrap();
    let before = lines(&world, SIDE_EFFECTS).await;
    db::MIGRATIONS.run(&world.db).await.unwrap();
    assert_eq!(lines(&world, SIDE_EFFECTS).await, before);
    world
}

async fn lines(world: &World, query: &'static str) -> Vec<String> {
    sqlx::query_scalar(query).fetch_all(&world.db).await.unwrap()
}

/// The first two comments were edited. Only Quorum wrote a no-break space after "Risk:".
const COMMENTS: &str = r"
    insert into comments (id, thread, outcome, body, created_at)
    select gen_random_uuid(), threads.id, outcome, body, to_timestamp(nth)
    from threads, (
        values (1, 'parked', E'Risk:\u00a0Old apps'), (2, 'done', 'Fixed.'), (3, 'parked', E'Risk:\u00a0Parked'), (4, 'parked', 'Risk: later'),
            (5, null, E'Risk:\u00a0pasted'), (6, 'done', 'Done'), (7, 'agreed', 'Agreed'), (8, 'agreed', 'Settled'), (9, 'parked', 'Parked'),
            (10, null, 'Done'), (11, 'not_yet', 'Done')
    ) as said (nth, outcome, body);
    insert into earlier_wordings (comment, nth, body, written_at)
    select id, 1, case outcome when 'done' then 'Done' else E'Risk:\u00a0Apps' end, created_at from comments order by created_at limit 2;
    insert into drafts (id, proposal, account, thread, outcome, body, created_at)
    select gen_random_uuid(), proposal, accounts.id, threads.id, case name when 'Bo' then 'not_yet' end, 'Not yet', now()
    from threads, accounts where name in ('Bo', 'Cy');
";

#[testkit::test(no_schema)]
async fn comments_keep_their_meaning_and_lose_the_words_that_nobody_wrote(db: PgPool) {
    let world = upgrade(db, COMMENTS).await;
    let expected = [
        "risk/Old apps",
        "done/Fixed.",
        "risk/Parked",
        "parked/Risk: later",
        "/Risk:\u{a0}pasted",
        "done/",
        "agreed/",
        "agreed/",
        "parked/",
        "/Done",
        "not_yet/Done",
    ];
    assert_eq!(lines(&world, "select concat(outcome, '/', body) from comments order by created_at").await, expected);
    assert_eq!(lines(&world, "select body from earlier_wordings order by written_at").await, ["Apps", ""]);
    assert_eq!(lines(&world, "select concat(outcome, '/', body) from drafts order by outcome").await, ["not_yet/", "/Not yet"]);

    sqlx::query("update comments set body = 'Mended.' where body = 'Fixed.'").execute(&world.db).await.unwrap();
    let edits = lines(&world, "select type from events where data ->> 'action' = 'edited'").await;
    assert_eq!(edits, ["proposal.discussed"], "the feed hears of later edits");
}

/// Ada is reminded of a follow-up, and of the design's re-check.
const REMINDERS: &str = "
    insert into inbox (id, account, team, proposal, thread, reason, at)
    select gen_random_uuid(), accounts.id, team, proposal, unnest(array[threads.id, null]), 'follow_up', now()
    from threads, accounts where name = 'Ada';
";

#[testkit::test(no_schema)]
async fn a_follow_up_without_a_thread_becomes_a_recheck(db: PgPool) {
    let world = upgrade(db, REMINDERS).await;
    assert_eq!(lines(&world, "select reason from inbox order by thread nulls last").await, ["follow_up", "recheck"]);
}

/// An admin has overridden the blocking threads of revision 1. One of them is open, and the other is resolved.
const OVERRIDE: &str = "
    insert into threads (id, team, design, proposal, kind, quote, created_at, resolved_at)
    select gen_random_uuid(), team, id, id, 'blocking', quote, now(), resolved_at
    from designs, (values ('open', null), ('resolved', now())) as blocking (quote, resolved_at);
    insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_at)
    select id, 1, title, '', '', '[]', '', 0, 0, now() from proposals;
    insert into overrides (proposal, revision, requirement, account, reason, at)
    select proposals.id, 1, unnest(array['no_blocking_thread', 'approved']), accounts.id, 'Urgent.', now()
    from proposals, accounts where name = 'Di';
";

#[testkit::test(no_schema)]
async fn an_override_of_blocking_threads_dismisses_the_open_ones_and_resolved_ones_stay_resolved(db: PgPool) {
    let world = upgrade(db, OVERRIDE).await;
    let threads = "
        select concat_ws(' ', threads.kind, resolved_at is not null, name, dismiss_reason)
        from threads left join accounts on accounts.id = dismissed_by order by quote";
    assert_eq!(lines(&world, threads).await, ["question f", "blocking f Di Urgent.", "blocking t"]);
    assert_eq!(lines(&world, "select requirement from overrides").await, ["approved"]);
}

const CHECKLISTS: &str = r#"
    update teams set own_checklists = jsonb_build_array(jsonb_build_object('id', id, 'name', slug, 'questions', '["Q101"]'::jsonb));
    update teams set checklists = '{"own": [], "chosen": {"service": ["Q601"]}}' where slug = 'payments';
"#;

#[testkit::test(no_schema)]
async fn a_team_keeps_its_own_checklists_beside_its_chosen_questions(db: PgPool) {
    let world = upgrade(db, CHECKLISTS).await;
    let stored =
        "select concat_ws(' ', checklists #>> '{named,0,name}', checklists -> 'own', checklists -> 'chosen') from teams order by slug";
    assert_eq!(lines(&world, stored).await, ["elsewhere [] {}", r#"payments [] {"service": ["Q601"]}"#]);
}
