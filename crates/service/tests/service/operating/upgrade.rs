//! Data stored by an earlier release works in this release.

use api::integrations::ListConnections;
use model::design::DesignFilter;
use model::error::AppError;
use serde_json::{Value, json};
use sqlx::PgPool;
use testkit::lists::list_designs;
use testkit::world::{SLUG, World};

/// A revision in review in format 0031. Bo's comment ended his request, Cy archived hers, and Di is requested again after a verdict.
const IN_REVIEW: &str = "
    insert into designs (id, team, number, title, created_at, changed_at)
    select gen_random_uuid(), id, 1, 'Łódź', now(), now() from teams where slug = 'payments';
    insert into search_sections (design, ordinal, team, heading, body) select id, 0, team, title, '' from designs;
    insert into proposals (id, design, number, title, base, state, created_at)
    select gen_random_uuid(), id, 1, title, 0, 'in_review', now() from designs;
    insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_by, created_at)
    select proposals.id, revision, title, '', '', '[]', '', 0, 0, accounts.id, now()
    from proposals, accounts, generate_series(1, 2) as revision where name = 'Ada';
    insert into review_requests (proposal, account, requested_at)
    select proposals.id, accounts.id, now() from proposals, accounts where name in ('Bo', 'Cy');
    insert into reviews (id, proposal, revision, account, verdict, at)
    select gen_random_uuid(), proposals.id, revision, accounts.id, verdict, now()
    from proposals, accounts join (values ('Bo', 2, 'comment'), ('Di', 1, 'request_changes')) as given (name, revision, verdict) using (name);
    insert into inbox (id, account, team, proposal, reason, actor, detail, at, done_at)
    select gen_random_uuid(), accounts.id, team, proposal, 'review_requested', created_by, '{\"revision\": 2}', now(),
        case when name <> 'Di' then now() end
    from designs, revisions, accounts where revisions.number = 2 and name in ('Bo', 'Cy', 'Di');
";

#[testkit::test(no_schema)]
async fn format_0031_keeps_its_review_requests_and_is_searched_without_accents(db: PgPool) {
    db::MIGRATIONS.run_to(31, &db).await.unwrap();
    let world = World::new(db).await;
    sqlx::raw_sql(IN_REVIEW).execute(&world.db).await.unwrap();

    db::MIGRATIONS.run(&world.db).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    let asked = ["Ada asked you to review revision 2"];
    for (who, waits) in [(&world.bo, &asked[..]), (&world.cy, &[]), (&world.di, &asked[..])] {
        assert_eq!(world.your_turn(who).await, waits, "{}", who.name);
    }
    let filter = DesignFilter { search: "lodz".into(), ..DesignFilter::default() };
    assert_eq!(list_designs(&world.service, &world.vi, SLUG, filter).await.unwrap().items.len(), 1);
}

/// Four pictures in format 0043. The restricted D-1 has the first three: in a revision, in its log, and in a revision like the open D-2.
const PICTURES: &str = "
    insert into designs (id, team, number, title, restricted, created_at, changed_at)
    select gen_random_uuid(), id, number, 'Plan', number = 1, now(), now() from teams, generate_series(1, 2) as number where slug = 'payments';
    insert into readers (id, team, design, account)
    select gen_random_uuid(), team, designs.id, accounts.id from designs, accounts where restricted and name = 'Ada';
    insert into proposals (id, design, number, title, base, created_at) select id, id, 1, title, 0, now() from designs;
    insert into documents (id, team) select id, team from designs;
    insert into pictures (team, hash, media_type, width, height, size, bytes, brought_at)
    select team, decode(repeat(digit::text, 64), 'hex'), 'image/png', 1, 1, 1, 'x', now() from designs, generate_series(1, 4) as digit where restricted;
    insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_at)
    select id, digit, title, '![](/pictures/' || repeat(digit::text, 64) || '-1x1.png)', '', '[]', '', 0, 0, now()
    from designs join (values (1, 1), (1, 3), (2, 3)) as shown (number, digit) using (number);
    insert into updates (document, seq, bytes, at)
    select id, 1, '\\x00ff'::bytea || convert_to('/pictures/' || repeat('2', 64) || '-1x1.png', 'utf8'), now() from designs where restricted;
";

#[testkit::test(no_schema)]
async fn format_0043_gives_the_pictures_of_restricted_designs_to_their_readers(db: PgPool) {
    db::MIGRATIONS.run_to(43, &db).await.unwrap();
    let world = World::new(db).await;
    sqlx::raw_sql(PICTURES).execute(&world.db).await.unwrap();

    db::MIGRATIONS.run(&world.db).await.unwrap();
    for (digit, is_the_teams) in [("1", false), ("2", false), ("3", true), ("4", true)] {
        let name = format!("{}-1x1.png", digit.repeat(64));
        // These bytes do not match their names, so whoever may see one is told that it is damaged.
        let sees = async |who| matches!(world.service.get_picture(who, &name).await, Err(service::Error(AppError::Unavailable(_))));
        assert_eq!((sees(&world.ada).await, sees(&world.cy).await), (true, is_the_teams), "{digit}");
    }
}

/// In format 0061, Di added the first connection, Cy the next two while an admin, and Cy gave Di's bot a token. Nothing tells of the fifth.
/// Bo was erased after `sync` had named him in a reason, which masked his co-author Ada by mistake.
const LEAVERS: &str = "
    insert into connections (id, team, kind, label, secrets, created_at)
    select gen_random_uuid(), team_of('payments'), kind, label::text, '', now()
    from unnest('{webhook,webhook,gitea,slack_bot,webhook}'::text[]) with ordinality as kinds (kind, label);
    insert into audit (team, nth, entry, at, previous, hash)
    select team, nth, json_build_object(
        'did', 'connection_changed', 'by', json_build_object('id', accounts.id), 'what', json_build_object('id', connections.id, 'was', was)
    ), now(), '', ''
    from (
        values (1, 'Di', '1', 'added'), (2, 'Cy', '1', 'switched on'), (3, 'Cy', '2', 'added'), (4, 'Cy', '3', 'added'),
            (5, 'Di', '4', 'added'), (6, 'Cy', '4', 'given a new token')
    ) as entries (nth, name, label, was)
    join accounts using (name) join connections using (label);

    insert into designs (id, team, number, title, created_at, changed_at) values (gen_random_uuid(), team_of('payments'), 1, 'Plan', now(), now());
    insert into proposals (id, design, number, title, why, base, created_at)
    select id, id, 1, title, 'Changed in the file Bo.md, by Ada, Bo Lee and Bo.', 0, now() from designs;
    insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_at)
    select id, 1, title, '', '', '[]', '', 0, 0, now() from proposals;
    insert into versions (design, number, title, text, content_hash, sections, update, state, created_at)
    select id, 1, title, '', '', '[]', '', '', now() from designs;
    insert into decisions (design, version, proposal, revision, why, votes, gate, risks, merged_at, authors, suggesters, erased_names)
    select design, 1, id, 1, why, '[]', '[]', '[]', now(),
        (select jsonb_agg(jsonb_build_object('id', id, 'name', name)) from accounts where name in ('Ada', 'Bo')), '[]', '{Ada}'
    from proposals;
    update accounts set name = 'former member', suspended_at = now(), erased_at = now() where name = 'Bo';
";

#[testkit::test(no_schema)]
async fn format_0061_stops_the_connections_of_leavers_and_masks_erased_authors(db: PgPool) {
    db::MIGRATIONS.run_to(61, &db).await.unwrap();
    let world = World::new(db).await;
    sqlx::raw_sql(LEAVERS).execute(&world.db).await.unwrap();

    db::MIGRATIONS.run(&world.db).await.unwrap();
    let mut connections = world.service.call(&world.di, ListConnections { team: SLUG.into() }).await.unwrap().items;
    connections.sort_by_key(|connection| connection.label.clone());
    let shown = |one: Value| json!([one["added_by"]["name"], one["taken_over_by"]["name"], one["orphaned"], one["off"].is_null()]);
    let expected = json!([
        ["Di", null, false, true],
        ["Cy", null, true, false],
        ["Cy", null, true, true],
        ["Di", "Cy", true, false],
        [null, null, false, true]
    ]);
    assert_eq!(connections.iter().map(|connection| shown(json!(connection))).collect::<Value>(), expected);
    let reasons = "select why from proposals union select why from decision_log";
    let reasons: Vec<String> = sqlx::query_scalar(reasons).fetch_all(&world.db).await.unwrap();
    assert_eq!(reasons, ["Changed in the file Bo.md, by Ada, Bo Lee and former member."]);
}

/// Two designs that Di imported in format 0069. Only the file of D-1 had a date.
const IMPORTED: &str = "
    insert into designs (id, team, number, title, owner, created_at, changed_at)
    select gen_random_uuid(), teams.id, number, 'Ledger', accounts.id, made, now()
    from teams, accounts, (values (1, timestamptz '2017-06-30 12:00Z'), (2, now())) as files (number, made)
    where slug = 'payments' and accounts.name = 'Di';
    insert into sources (design, team, path, origin)
    select id, team, number || '.md', jsonb_build_object(
        'path', number || '.md', 'status', '', 'date', case number when 1 then '2017-06-30' end, 'authors', '[]'::jsonb
    ) from designs;
    insert into history (id, team, design, account, verb, at) select id, team, id, owner, 'imported', now() from designs;
";

#[testkit::test(no_schema)]
async fn imports_of_format_0069_get_their_own_dates(db: PgPool) {
    db::MIGRATIONS.run_to(69, &db).await.unwrap();
    let world = World::new(db).await;
    sqlx::raw_sql(IMPORTED).execute(&world.db).await.unwrap();

    db::MIGRATIONS.run(&world.db).await.unwrap();
    let years = "select extract(year from active_at)::integer from designs order by number";
    assert_eq!(sqlx::query_scalar::<_, i32>(years).fetch_all(&world.db).await.unwrap(), [2017, 1970]);
    assert_eq!(world.service.get_me(&world.di).await.unwrap().recent.len(), 0);
}

/// In format 0073, D-2 and D-3 were moved and both name D-1. The copy of D-3 was amended since.
const MOVED: &str = "
    insert into designs (id, team, number, title, state, version, created_at, changed_at)
    select gen_random_uuid(), id, number, slug || number, 'accepted', greatest(number - 1, 1), now(), now()
    from teams, generate_series(1, 3) as number;
    update designs set archived_at = now(), moved_to = (select id from designs as moved where title = 'elsewhere' || designs.number)
    where title in ('payments2', 'payments3');
    insert into backlinks (design, number, team, accepted) select id, 1, team, true from designs where number > 1;
";

#[testkit::test(no_schema)]
async fn the_names_in_a_design_that_format_0073_moved_get_their_meaning_back(db: PgPool) {
    db::MIGRATIONS.run_to(73, &db).await.unwrap();
    let world = World::new(db).await;
    sqlx::raw_sql(MOVED).execute(&world.db).await.unwrap();

    db::MIGRATIONS.run(&world.db).await.unwrap();
    let names = "select concat_ws(' ', moved.title, key, meant.title)
        from carried_names join designs as moved on moved.id = design left join designs as meant on meant.id = target";
    assert_eq!(sqlx::query_scalar::<_, String>(names).fetch_all(&world.db).await.unwrap(), ["elsewhere2 d-1 payments1"]);
}

/// One picture in format 0085 for each mix of five facts, which are the bits of its size: the restricted D-1, the open D-2 or a deleted
/// restricted design holds it, it is unsent, and a template has shown it. Bo has uploaded each, and Ada reads D-1.
const HELD_PICTURES: &str = "
    insert into designs (id, team, number, title, restricted, created_at, changed_at)
    select gen_random_uuid(), team_of('payments'), number, 'Plan', number = 1, now(), now() from generate_series(1, 2) as number;
    insert into readers (id, team, design, account)
    select gen_random_uuid(), team, designs.id, accounts.id from designs, accounts where restricted and name = 'Ada';
    insert into pictures (team, hash, media_type, width, height, size, brought_at, is_unsent, in_template)
    select team_of('payments'), sha256(int4send(size)), 'image/png', 1, 1, size, now(), size & 8 > 0, size & 16 > 0
    from generate_series(1, 32) as size;
    insert into picture_holders (team, hash, design)
    select pictures.team, hash, coalesce(designs.id, gen_random_uuid())
    from pictures join unnest('{1,2,4}'::integer[]) as fact on size & fact > 0 left join designs on number = fact;
    insert into picture_uploads (team, hash, account) select team, hash, id from pictures, accounts where name = 'Bo';
";

#[testkit::test(no_schema)]
async fn the_pictures_of_format_0085_keep_their_readers(db: PgPool) {
    db::MIGRATIONS.run_to(85, &db).await.unwrap();
    let world = World::new(db).await;
    sqlx::raw_sql(HELD_PICTURES).execute(&world.db).await.unwrap();
    // As a process of that format asks, which keeps running.
    let asked = "select concat_ws(' ', size, name, is_restricted_picture(team, hash),
            sees_picture(team, hash, id) or sees_picture_in_answer(team, hash, id))
        from pictures, accounts where name in ('Ada', 'Bo', 'Cy') order by size, name";
    let before: Vec<String> = sqlx::query_scalar(asked).fetch_all(&world.db).await.unwrap();
    assert_eq!(before[..3], ["1 Ada t t", "1 Bo t t", "1 Cy t f"]);

    db::MIGRATIONS.run(&world.db).await.unwrap();
    assert_eq!(sqlx::query_scalar::<_, String>(asked).fetch_all(&world.db).await.unwrap(), before);
}

#[testkit::test(no_schema)]
async fn the_notes_of_format_0102_become_threads_without_an_event(db: PgPool) {
    db::MIGRATIONS.run_to(102, &db).await.unwrap();
    let world = World::new(db).await;
    let sent = "
        insert into designs (id, team, number, title, created_at, changed_at)
        select gen_random_uuid(), id, 1, 'Plan', now(), now() from teams where slug = 'payments';
        insert into proposals (id, design, number, title, base, state, created_at) select id, id, 1, title, 0, 'in_review', now() from designs;
        insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_at, note, note_by, note_via)
        select proposals.id, revision, title, '', '', '[]', '', 0, 0, now(), note, accounts.id, 'her agent'
        from proposals, accounts, (values (1, 'A or B?'), (2, null)) as notes (revision, note) where name = 'Ada'";
    sqlx::raw_sql(sent).execute(&world.db).await.unwrap();

    db::MIGRATIONS.run(&world.db).await.unwrap();
    let notes = "select concat_ws(' · ', kind, revision, name, comments.via, body) from threads
        join comments on comments.id = threads.id join (select id, name from accounts) as people on people.id = author";
    assert_eq!(sqlx::query_scalar::<_, String>(notes).fetch_all(&world.db).await.unwrap(), ["note · 1 · Ada · her agent · A or B?"]);
    let events = sqlx::query_scalar::<_, i64>("select count(*) from events where type = 'proposal.discussed'");
    assert_eq!(events.fetch_one(&world.db).await.unwrap(), 0);
}
