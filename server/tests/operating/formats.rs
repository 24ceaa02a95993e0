//! Databases that released versions filled are opened, backed up and restored by today's binary. `make/releases/keep.sh` makes them.

use std::io::Read;
use std::path::{Path, PathBuf};
use std::time::Duration;

use model::decision::{Decision, Decisions, Fate};
use model::practice::{AnswerChoice, Checklist};
use model::review::ReviewBoard;
use model::thread::Thread;
use reqwest::Method;
use serde::Deserialize;
use sha2::{Digest, Sha256};
use sqlx::PgPool;
use tokio::process::Command;

use crate::common::TestResponse;
use crate::common::browser::Browser;
use crate::operating::support::{Running, empty_database, quorum, succeed};

/// Sessions expire, so their times move forward by the age of the kept database.
const MAKE_SESSIONS_RECENT: &str =
    "update public.sessions set created_at = created_at + (now() - seen_at), expires_at = expires_at + (now() - seen_at), seen_at = now()";

/// No kept database has a kind, so the rows are added as every release wrote them, before any migration.
const ADD_KINDS: &str = r#"
    set search_path = public;
    update teams set checklists = '{"own": [{"id": "1f", "practice": "people", "high": true, "asks": "Does Legal know?", "why": "Law."}],
        "chosen": {"api_change": ["Q601", "1f"]}}';
    update designs set kind = 'api_change';
    insert into answers (proposal, question, choice, reason, evidence, at)
    select id, '1f', 'not_met', 'Not yet.', '', now() from proposals"#;

/// Each proposal's opener gets an unsent reply to each thread, which is a Done from the first format that had those.
const ADD_DRAFTS: &str = "
    insert into drafts (id, proposal, account, thread, body, created_at)
    select gen_random_uuid(), proposals.id, proposals.created_by, threads.id, 'Only mine.', now()
    from threads join proposals on proposals.id = threads.proposal and proposals.state = 'in_review';
    do $$ begin update drafts set outcome = 'done'; exception when undefined_column then null; end $$";

/// No kept database has an ended design, so an accepted one is built and withdrawn as every release wrote that, before any migration.
const ADD_END: &str = r#"
    with ended as (
        update designs set state = 'withdrawn', review_by = null
        where id = (select id from designs where state in ('accepted', 'implemented') order by created_at, id limit 1)
        returning id, team, owner
    )
    insert into history (id, team, design, account, verb, detail, at)
    select gen_random_uuid(), team, id, owner, 'became', step.detail::jsonb, now() + step.nth * interval '1 second'
    from ended, (values
        (1, '{"state": "implemented", "successor": null, "reason": ""}'),
        (2, '{"state": "withdrawn", "successor": null, "reason": "Events were lost."}')
    ) as step (nth, detail);
    do $$ begin
        update designs set built_version = version, built_at = now() where state = 'withdrawn';
    exception when undefined_column then null;
    end $$"#;

/// What the release stored, and every later one must serve.
#[derive(Deserialize)]
struct Facts {
    name: String,
    email: String,
    password: String,
    cookie: String,
    files: Vec<File>,
    votes: Vec<Vote>,
    comments: Vec<Comment>,
    heads: Vec<Head>,
}

/// A text or a picture.
#[derive(Deserialize)]
struct File {
    path: String,
    token: String,
    sha256: String,
}

#[derive(Debug, Deserialize)]
struct Vote {
    proposal: String,
    name: String,
    verdict: model::review::Verdict,
    summary: String,
}

#[derive(Debug, Deserialize)]
struct Comment {
    proposal: String,
    body: String,
}

/// The last entry of a team's audit record.
#[derive(Deserialize)]
struct Head {
    team: String,
    hash: String,
}

fn kept(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/operating/formats").join(name)
}

/// Returns the formats in the table of `docs/formats.md`.
fn released_formats() -> impl Iterator<Item = i64> {
    include_str!("../../../docs/formats.md").lines().filter_map(|line| line.strip_prefix("| ")?.split_once(" |")?.0.parse().ok())
}

fn read_facts(format: i64) -> Facts {
    serde_json::from_slice(&std::fs::read(kept(&format!("{format:04}.json"))).expect("facts")).expect("valid facts")
}

/// Loads a kept database, and returns its URL and facts.
async fn load(beside: &PgPool, format: i64, folder: &Path) -> (String, Facts) {
    let mut dump = Vec::new();
    let file = std::fs::File::open(kept(&format!("{format:04}.sql.gz"))).expect("a dump");
    flate2::read::GzDecoder::new(file).read_to_end(&mut dump).expect("a whole dump");
    std::fs::write(folder.join("dump.sql"), dump).expect("a file");
    let url = empty_database(beside).await;
    // psql does not know the options that sqlx adds to a URL.
    let plain_url = url.split('?').next().expect("a URL");
    let psql =
        ["-qX1", "-v", "ON_ERROR_STOP=1", "-d", plain_url, "-f", "dump.sql", "-c", MAKE_SESSIONS_RECENT, "-c", ADD_KINDS, "-c", ADD_DRAFTS];
    succeed(Command::new("psql").current_dir(folder).args(psql).args(["-c", ADD_END])).await;
    (url, read_facts(format))
}

async fn assert_serves(url: &str, facts: &Facts) {
    let (mut server, browser) = serve_facts(url, facts).await;
    assert_keeps_checklist(&browser, &facts.votes[0].proposal).await;
    assert_shows_decisions(url, &browser).await;
    server.child.kill().await.expect("it ends");
}

/// Starts a server, and checks all that the release itself stored.
async fn serve_facts(url: &str, facts: &Facts) -> (Running, Browser) {
    let server = Running::start(&mut quorum(url, &["serve"])).await;
    let browser = Browser::new(&server.url, &server.url).with_cookie(&facts.cookie);
    assert_eq!(browser.signed_in_name().await.as_ref(), Some(&facts.name), "the old session works");
    for file in &facts.files {
        let program = Browser::new(&server.url, &server.url);
        let response = program.request_without_origin(Method::GET, &file.path).bearer_auth(&file.token).send().await.expect("an answer");
        assert_eq!(response.status(), 200, "{}", file.path);
        let hash = Sha256::digest(response.bytes().await.expect("a body"));
        assert_eq!(data_encoding::HEXLOWER.encode(&hash), file.sha256, "{}", file.path);
    }
    for vote in &facts.votes {
        let board: ReviewBoard = browser.rpc("reviews/board", &[("proposal", &vote.proposal)]).await.json();
        let found = board.reviews.iter().find(|review| review.by.name == vote.name);
        assert_eq!(found.map(|review| (review.verdict, &review.summary)), Some((vote.verdict, &vote.summary)), "{vote:?}");
    }
    wait_until_indexed(url).await;
    for comment in &facts.comments {
        let threads: Vec<Thread> = browser.rpc("threads/list", &[("proposal", &comment.proposal)]).await.json();
        assert!(threads.iter().flat_map(|thread| &thread.comments).any(|found| found.body == comment.body), "{comment:?}");
        assert_found(&server.url, facts, comment, &threads).await;
    }
    Browser::new(&server.url, &server.url).sign_in(&facts.email, &facts.password).await.assert_ok();
    for head in &facts.heads {
        succeed(&mut quorum(url, &["audit", "verify", "--team", &head.team, "--head", &head.hash])).await;
    }
    (server, browser)
}

/// An upgrade writes no summary. From format 0083 on, a kept database has the sample's two.
async fn assert_shares_and_summarises_nothing(url: &str, format: i64) {
    let db = PgPool::connect(url).await.expect("a connection");
    let counts = "select (select count(*) from drafts), (select count(*) from drafts where is_shared), (select count(*) from summaries)";
    let (drafts, shared, summaries): (i64, i64, i64) = sqlx::query_as(counts).fetch_one(&db).await.expect("counts");
    db.close().await;
    assert_eq!((drafts > 0, shared, summaries), (true, 0, if format < 83 { 0 } else { 2 }));
}

async fn list_titles(url: &str) -> Vec<String> {
    let db = PgPool::connect(url).await.expect("a connection");
    let all = "select designs.title || ' / ' || proposals.title from designs join proposals on design = designs.id order by proposals.id";
    let titles: Vec<String> = sqlx::query_scalar(all).fetch_all(&db).await.expect("titles");
    db.close().await;
    assert!(!titles.is_empty(), "the kept database has designs");
    titles
}

/// The design's kind is its checklist, with the team's questions and their answers.
async fn assert_keeps_checklist(browser: &Browser, proposal: &str) {
    let checklist: Checklist = browser.rpc("practices/checklist", &[("proposal", proposal)]).await.json();
    let asked: Vec<_> = checklist.asked.iter().map(|one| (one.question.id.as_str(), one.stands, one.blocker().is_some())).collect();
    assert_eq!(asked, [("Q601", None, false), ("1f", Some(AnswerChoice::NotMet), true)]);
}

/// The server indexes every design and every remark by itself.
async fn wait_until_indexed(url: &str) {
    let db = PgPool::connect(url).await.expect("a connection");
    let is_behind = "select exists (select from search_queue)
        or exists (select from designs where id not in (select design from search_texts where first_sentence is not null))
        or exists (select from remarks where id not in (select source from search_remarks))";
    let indexed = async {
        while sqlx::query_scalar::<_, bool>(is_behind).fetch_one(&db).await.expect("an answer") {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::time::timeout(Duration::from_mins(1), indexed).await.expect("the index is complete");
    db.close().await;
}

/// Searches the teams for a comment, and expects a link to its thread.
async fn assert_found(url: &str, facts: &Facts, comment: &Comment, threads: &[Thread]) {
    let thread = threads.iter().find(|thread| thread.comments.iter().any(|found| found.body == comment.body)).expect("its thread");
    let mut links = Vec::new();
    for head in &facts.heads {
        let path = format!("/api/v1/teams/{}/designs", head.team);
        let token = &facts.files.iter().find(|file| file.path.starts_with(&path)).expect("a text of the team").token;
        let words: String = url::form_urlencoded::byte_serialize(comment.body.as_bytes()).collect();
        let search = Browser::new(url, url).request_without_origin(Method::GET, &format!("{path}?search={words}")).bearer_auth(token);
        let page: serde_json::Value = TestResponse::send(search).await.json();
        assert_eq!(page.get("incomplete"), None);
        let hits = page["items"].as_array().expect("designs").iter().flat_map(|design| design["hits"].as_array().expect("hits"));
        links.extend(hits.map(|hit| hit["link"].as_str().expect("a link").to_owned()));
    }
    assert!(links.iter().any(|link| link.ends_with(&thread.id.to_string())), "{comment:?} is not among {links:?}");
}

/// Every decision adds to what holds for its design, and its record has the words that its threads began with.
async fn assert_shows_decisions(url: &str, browser: &Browser) {
    let db = PgPool::connect(url).await.expect("a connection");
    let decisions: Vec<(String, i32, i32, Vec<String>)> = sqlx::query_as(
        "select teams.slug, designs.number, decisions.version, array(
            select distinct on (threads.id) left(comments.body, 20)
            from threads join comments on comments.thread = threads.id
            where threads.origin = decisions.proposal and comments.created_at <= decisions.merged_at
            order by threads.id, comments.created_at, comments.id
        )
        from decisions join designs on designs.id = decisions.design join teams on teams.id = designs.team",
    )
    .fetch_all(&db)
    .await
    .expect("decisions");
    db.close().await;
    let (mut threads, mut ends) = (0, 0);
    for (team, number, version, beginnings) in decisions {
        let (number, version) = (number.to_string(), version.to_string());
        let design = [("team", team.as_str()), ("number", number.as_str()), ("version", version.as_str())];
        let record: Decision = browser.rpc("designs/decision", &design).await.json();
        assert_adds_up(&browser.rpc("designs/standing", &design[..2]).await.json(), &record);
        if record.standing.end.as_ref().is_some_and(|end| end.reason == "Events were lost." && end.by.is_some()) {
            assert!(record.standing.is_built() && record.standing.line().starts_with("Withdrawn on "), "{:?}", record.standing);
            ends += 1;
        }
        for words in beginnings {
            assert!(record.exchanges.iter().any(|exchange| exchange.first.body.starts_with(&words)), "{design:?} lacks {words}");
            threads += 1;
        }
    }
    assert!(threads > 0, "no decision has a thread");
    assert!(ends > 0, "the withdrawn design has lost its reason");
}

/// The first decision is on top, a later one is an amendment, and the risks and follow-ups of either are listed.
fn assert_adds_up(standing: &Decisions, record: &Decision) {
    let amendment = standing.amendments.iter().find(|one| one.version == record.version).map(|one| (&one.summary, one.at));
    let shown = if record.version == 1 { standing.first.as_ref().map(|first| (&first.summary, first.at)) } else { amendment };
    assert_eq!(shown, Some((record.summary.as_ref().unwrap_or(&record.why), record.at)));
    for point in record.risks.iter().filter(|open| open.kind.is_point()) {
        let outcome = record.outcomes.iter().find(|outcome| outcome.thread == point.thread);
        let fate = outcome.map_or(Fate::default_for(point.kind), |outcome| outcome.fate);
        let is_risk = standing.risks.iter().any(|risk| risk.thread == Some(point.thread) && !risk.words.is_empty());
        let is_follow_up = standing.follow_ups.iter().any(|follow_up| follow_up.thread == point.thread);
        assert_eq!((is_risk, is_follow_up), (fate == Fate::Risk, fate == Fate::FollowUp), "{point:?}");
    }
}

/// Erases somebody who has voted. Only decisions and old audit entries keep the name, no record shows it, and the chain holds.
async fn assert_erases(url: &str, facts: &Facts, format: i64) {
    let (db, name) = (PgPool::connect(url).await.expect("a connection"), &facts.votes[0].name);
    let email: String = sqlx::query_scalar("select email from accounts where name = $1").bind(name).fetch_one(&db).await.expect("a voter");
    succeed(&mut quorum(url, &["account", "erase", "--email", &email, "--yes"])).await;
    let search = r"select tablename::text from pg_tables where schemaname = 'public'
        and query_to_xml(format('select 1 from %I as row where row::text ~* %L', tablename, '\m' || $1 || '\M'), true, true, '')::text <> ''
        order by 1";
    let tables: Vec<String> = sqlx::query_scalar(search).bind(name).fetch_all(&db).await.expect("tables");
    assert_eq!(tables, if format < 56 { vec!["audit", "decisions"] } else { vec!["decisions"] });
    db.close().await;

    let mut server = Running::start(&mut quorum(url, &["serve"])).await;
    let browser = Browser::new(&server.url, &server.url).with_cookie(&facts.cookie);
    for page in ["", "/history", "/decisions/1", "/proposals/1"] {
        let shown = TestResponse::send(browser.request(Method::GET, &format!("/teams/ledger/designs/1{page}"))).await.text;
        let has_name = shown.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == name);
        assert!(shown.contains("former member") && !has_name, "{page}");
    }
    for head in &facts.heads {
        succeed(&mut quorum(url, &["audit", "verify", "--team", &head.team, "--head", &head.hash])).await;
    }
    server.child.kill().await.expect("it ends");
}

async fn assert_comes_back(beside: &PgPool, url: &str, file: &Path, facts: &Facts) {
    succeed(quorum(url, &["backup"]).arg(file)).await;
    let drill = succeed(quorum(url, &["restore", "--drill"]).arg(file)).await;
    assert!(drill.contains("can be restored"), "{drill}");
    let restored = empty_database(beside).await;
    succeed(quorum(&restored, &["restore", "--open"]).arg(file)).await;
    assert_serves(&restored, facts).await;
}

async fn assert_restores_and_erases(beside: &PgPool, format: i64) {
    let folder = tempfile::tempdir().expect("a folder");
    let (url, facts) = load(beside, format, folder.path()).await;
    assert_comes_back(beside, &url, &folder.path().join("before.tar"), &facts).await;
    let plan = succeed(&mut quorum(&url, &["migrate", "--plan"])).await;
    assert!(plan.contains(&format!("The database has format {format:04}")), "a backup does not migrate: {plan}");
    assert_serves(&url, &facts).await;
    assert_comes_back(beside, &url, &folder.path().join("after.tar"), &facts).await;
    assert_erases(&url, &facts, format).await;
}

#[testkit::test(slow, no_schema)]
async fn every_kept_database_opens_whole(db: PgPool) {
    for format in released_formats() {
        println!("format {format}");
        let folder = tempfile::tempdir().expect("a folder");
        let (url, facts) = load(&db, format, folder.path()).await;
        let titles = list_titles(&url).await;
        assert_serves(&url, &facts).await;
        assert_eq!(list_titles(&url).await, titles);
        assert_shares_and_summarises_nothing(&url, format).await;
    }
}

#[testkit::test(slow, no_schema)]
async fn every_backup_that_a_release_wrote_is_restored_whole(db: PgPool) {
    // Earlier releases left only a database.
    for format in released_formats().filter(|format| *format >= 90) {
        let url = empty_database(&db).await;
        succeed(quorum(&url, &["restore", "--open"]).arg(kept(&format!("{format:04}.tar")))).await;
        let restored = PgPool::connect(&url).await.expect("a connection");
        sqlx::query(MAKE_SESSIONS_RECENT).execute(&restored).await.expect("recent sessions");
        restored.close().await;
        serve_facts(&url, &read_facts(format)).await;
    }
}

#[testkit::test(slow, no_schema)]
async fn the_oldest_kept_database_is_backed_up_restored_and_erased_from(db: PgPool) {
    assert_restores_and_erases(&db, released_formats().next().expect("a format")).await;
}

#[testkit::test(no_schema)]
#[ignore = "exhaustive: make prove ONLY=sweeps"]
async fn every_later_kept_database_is_backed_up_restored_and_erased_from(db: PgPool) {
    let formats = futures::stream::iter(released_formats().skip(1));
    // Each format runs a server with its own pool, and the tests share 200 connections.
    futures::StreamExt::for_each_concurrent(formats, 4, |format| assert_restores_and_erases(&db, format)).await;
}

#[test]
fn exactly_the_released_formats_have_a_kept_database() {
    let names = std::fs::read_dir(kept("")).expect("the folder").map(|file| file.expect("a file").file_name());
    let mut formats: Vec<i64> = names.filter_map(|name| name.to_str()?.strip_suffix(".sql.gz")?.parse().ok()).collect();
    formats.sort_unstable();
    assert_eq!(formats, released_formats().collect::<Vec<_>>(), "run make/releases/keep.sh with the binary of the release");
}
