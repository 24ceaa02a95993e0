//! Every column that can hold words is on one of these lists, which say what erasing a person does with it.
//!
//! A line is a table and some of its columns. `docs/administration.md` tells users the same.

use std::collections::BTreeSet;

use sqlx::{AssertSqlSafe, PgPool};

use super::{EMAIL, LATER_NAME, erase, sync_by_quax, world_with_quax};

/// What Quorum has copied there goes. A new column needs a value in `scene.sql`.
const ERASED: &str = "
    accounts: email name other_names password_hash
    address_disputes: name subject
    challenges: data
    comments: body via
    contributions: via
    drafts: body
    earlier_wordings: body
    events: via
    field_drafts: text
    history: detail via
    idempotency_keys: answer
    identities: groups subject
    inbox: detail
    instance: mail_error
    invitations: email
    jobs: payload
    outgoing_mail: error letter recipient
    passkeys: credential name
    proposals: why
    providers: problem
    rate_limits: key
    returned_edits: outsiders
    reviews: via
    revisions: note note_via via
    search_postings: stem
    search_remarks: stems
    security_events: address detail
    sessions: address user_agent
    shares: email name
    sources: origin
    summaries: via
    threads: follow_up via
    tokens: name
";

/// Hashes cover these, so a name stays, but nothing shows it.
const MASKED: &str = "
    audit: entry
    corrected_decisions: fields
    decisions: authors disagreements erased_names gate imported outcomes practices risks settled suggesters via votes why
";

/// A name that somebody has typed there stays, and the plan of the erasure says where.
const LISTED: &str = "
    answers: evidence reason
    attachments: path
    checkpoints: text
    comments: body
    connections: label name
    decisions: corrected_summary disagreements outcomes summary
    declined: reason
    designs: title
    earlier_wordings: body
    history: detail
    kept_files: path text
    overrides: reason
    proposals: close_reason title why
    pull_requests: name title url
    retired_risks: reason
    reviews: dismiss_reason summary
    revisions: note text
    shares: answer
    sources: path
    summaries: corrected_words words
    suggested_edits: replacement
    teams: checklists name
    templates: name text
    threads: dismiss_reason follow_up quote
";

/// Earlier states, pieces and indexes of what is listed, and other people's unpublished words. They stay.
const COPIES: &str = "
    archive_folders: folder
    arrivals: state
    attachments: address bytes kept_file
    carried_names: key
    conflicts: passage spot theirs
    corrected_decisions: text
    comments: changes
    drafts: changes edits quote quote_after quote_before surroundings surroundings
    exchanged_texts: text
    file_names: paths
    kept_files: pictures
    merge_groups: base repository
    owners: heading
    pictures: bytes
    proposals: pictures
    pull_requests: repository
    reading_lists: sections
    review_requests: components
    revisions: architecture_errors pictures sections state title
    search_texts: first_sentence opening stems texts
    snapshots: state
    sources: pictures text
    suggested_edits: original original_after original_before surroundings surroundings
    threads: quote_after quote_before surroundings surroundings
    updates: bytes
    versions: pictures sections state text title update
";

/// Ids, hashes, secrets, settings and Quorum's own words, into which Quorum puts no person's name or address. They stay.
const IMPERSONAL: &str = "
    accounts: chat kind mail
    answers: choice question
    attachments: hash
    audit: hash previous
    challenges: code_hash id
    comments: outcome
    committed_files: file_hash text_hash
    conflicts: end_at kind resolution start_at
    connections: kind off problem secrets status_name types
    deliveries: outcome state type
    designs: imported kind labels policy state
    documents: state
    drafts: anchor_end anchor_start kind outcome
    events: data type
    exchanged_texts: pictures
    field_drafts: field
    file_names: repository
    groups: name
    history: verb
    idempotency_keys: key request
    inbox: reason
    instance: fingerprint passwords
    invitation_links: token_hash
    invitations: role token_hash
    jobs: kind last_error
    kept_files: fingerprint
    labels: name policy
    landed: cause
    members: role
    merge_groups: head posted
    outgoing_mail: label state topic
    overrides: requirement
    owners: label
    passkeys: credential_id host
    password_resets: token_hash
    picture_holders: hash
    picture_uploads: hash
    pictures: hash media_type
    proposals: closed_as state
    providers: client_id domains groups_claim issuer name scopes secret slug
    pull_requests: head posted state unset_reason
    reactions: kind
    reviews: verdict
    restore_mark: written_by
    revisions: content_hash pictures_hash
    rules: role value
    security_events: action
    sessions: id previous_id
    shares: kind token token_hash
    skipped_files: path_hash
    snapshots: text_hash
    sources: commit fingerprint name_key repository
    suggested_edits: anchor_end anchor_start
    suggestions: state
    team_slugs: slug
    teams: policy prefix slug time_zone
    templates: checklist
    threads: anchor_end anchor_start kind
    tokens: hint scope token_hash
    updates: cause
    versions: content_hash pictures_hash
    viewed_sections: wording
";

/// Returns the columns of a list as `table.column`.
fn columns(list: &str) -> BTreeSet<String> {
    let tables = list.lines().filter_map(|line| line.trim().split_once(": "));
    tables.flat_map(|(table, names)| names.split(' ').map(move |name| format!("{table}.{name}"))).collect()
}

/// Lists the columns that can hold words, with their types. A type that is new to the schema counts as one that can.
async fn catalogue(db: &PgPool) -> Vec<(String, String)> {
    let query = "select table_name || '.' || column_name, udt_name::text
        from information_schema.columns join information_schema.tables using (table_schema, table_name)
        where table_schema = 'public' and table_type = 'BASE TABLE' and table_name <> '_sqlx_migrations'
            and ltrim(udt_name, '_') not in ('bool', 'date', 'float8', 'int2', 'int4', 'int8', 'timestamptz', 'uuid', 'xid8')";
    sqlx::query_as(query).fetch_all(db).await.unwrap()
}

async fn columns_with_quax(db: &PgPool) -> BTreeSet<String> {
    let probe = |(name, kind): &(String, String)| {
        let (table, column) = name.split_once('.').unwrap();
        let words = if kind == "bytea" { format!("encode(\"{column}\", 'escape')") } else { format!("\"{column}\"::text") };
        format!("select '{name}' from {table} where {words} ilike '%quax%'")
    };
    let query = catalogue(db).await.iter().map(probe).collect::<Vec<_>>().join(" union ");
    sqlx::query_scalar::<_, String>(AssertSqlSafe(query)).fetch_all(db).await.unwrap().into_iter().collect()
}

#[track_caller]
fn assert_within(some: &BTreeSet<String>, all: &BTreeSet<String>, complaint: &str) {
    let others: Vec<&String> = some.difference(all).collect();
    assert!(others.is_empty(), "{complaint}: {others:?}");
}

#[testkit::test]
async fn every_column_that_can_hold_words_is_on_a_list(db: PgPool) {
    let existing: BTreeSet<String> = catalogue(&db).await.into_iter().map(|(name, _)| name).collect();
    let known = columns(&[ERASED, MASKED, LISTED, COPIES, IMPERSONAL].concat());
    assert_within(&existing, &known, "decide what erasing a person does with these columns, and put them on a list in this file");
    assert_within(&known, &existing, "these columns no longer exist");
}

#[testkit::test]
async fn the_erased_columns_lose_the_name_and_only_masked_ones_keep_it(db: PgPool) {
    let (world, quax, operator) = world_with_quax(db).await;
    sync_by_quax(&world).await;
    sqlx::raw_sql(include_str!("scene.sql")).execute(&world.db).await.unwrap();
    world.service.rank_due_designs().await.unwrap();
    let before = columns_with_quax(&world.db).await;
    let plan = world.service.plan_erasure(quax.account, None).await.unwrap();
    erase(&world, &operator, &quax, EMAIL).await.unwrap();
    assert_within(&columns_with_quax(&world.db).await, &columns(MASKED), "the name is still in");
    assert_ne!(world.service.rank_due_designs().await.unwrap(), 0);
    assert_within(&columns_with_quax(&world.db).await, &columns(MASKED), "indexing brings the name back into");
    assert_within(&columns(ERASED), &before, "the scene puts no name into");
    assert_eq!(plan.still_named_in, [""; 0], "the plan lists nothing that goes");
}

#[testkit::test]
async fn a_name_that_is_typed_into_a_listed_column_is_in_the_plan(db: PgPool) {
    let (world, quax, _) = world_with_quax(db).await;
    sync_by_quax(&world).await;
    world.suggest(world.sent_proposal().await, "twice", "once").await;
    sqlx::raw_sql(include_str!("scene.sql")).execute(&world.db).await.unwrap();
    let traces = db::erasure::find_traces(&world.db, quax.account, world.service.clock().now()).await.unwrap();
    let (listed, mut missed) = (columns(LISTED), Vec::new());
    for (name, kind) in catalogue(&world.db).await.into_iter().filter(|(name, _)| listed.contains(name)) {
        let (table, column) = name.split_once('.').unwrap();
        let value = match (table, kind.as_str()) {
            ("history", _) => "jsonb_build_object('reason', $1)",
            (_, "jsonb") => "jsonb_build_array(jsonb_build_object('words', $1))",
            _ => "$1 || ' ' || ctid::text",
        };
        let (typing, mut tx) = (format!("update {table} set {column} = {value}"), world.db.begin().await.unwrap());
        sqlx::query(AssertSqlSafe(typing)).bind(format!("Ask {LATER_NAME}")).execute(&mut *tx).await.unwrap();
        if db::erasure::list_still_named(&mut *tx, quax.account, &traces, None).await.unwrap().is_empty() {
            missed.push(name);
        }
        tx.rollback().await.unwrap();
    }
    assert_eq!(missed, [""; 0]);
}
