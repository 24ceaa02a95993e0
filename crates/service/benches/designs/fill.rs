//! A team of 10,000 designs after some years of use. Rows are inserted directly, because the service would take hours.

use model::account::Caller;
use model::ids::{AccountId, TeamId};
use platform::clock::fresh_id;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use sqlx::PgPool;
use uuid::Uuid;

pub const DESIGNS: usize = 10_000;

pub const SLUG: &str = "large";

/// Sections per text, about 12 KB in total.
const SECTIONS: i32 = 12;
/// Words per section.
const WORDS: usize = 150;

pub const COMMENTS: usize = 100_000;
/// Words per comment.
const COMMENT_WORDS: usize = 30;

/// A word that is in one comment of a hundred, and in no text.
pub const OBJECTION: &str = "objection";

/// The number of distinct words besides the common words.
const VOCABULARY: usize = 6_000;

/// Words that appear in nearly every section.
const COMMON: [&str; 20] = [
    "the", "and", "of", "to", "a", "in", "is", "service", "database", "that", "for", "it", "with", "as", "be", "on", "not", "this", "are",
    "or",
];

/// The syllables that the other words are built from.
const SYLLABLES: [&str; 20] =
    ["ka", "lo", "mi", "ser", "vice", "led", "ger", "pay", "ment", "tra", "ce", "que", "ry", "ba", "tch", "no", "de", "re", "tri", "clu"];

/// Returns a word of the vocabulary. Words with small numbers are the most frequent.
pub fn word(number: usize) -> String {
    let (mut word, mut rest) = (String::new(), number + 1);
    while rest > 0 {
        word.push_str(SYLLABLES[rest % SYLLABLES.len()]);
        rest /= SYLLABLES.len();
    }
    word
}

/// Fills an empty database and returns a team member who owns a fiftieth of the designs.
pub async fn fill(db: &PgPool) -> Caller {
    let (team, mut random) = (TeamId(fresh_id()), StdRng::seed_from_u64(12));
    let people = insert_members(db, team).await;
    for first in (0..DESIGNS).step_by(250) {
        insert_designs(db, team, &people, first, &mut random).await;
    }
    sqlx::query("update teams set next_design = (select max(number) + 1 from designs)").execute(db).await.expect("the next number");
    insert_proposals(db).await;
    insert_comments(db, &people, &mut random).await;
    insert_inbox_entries(db, &people).await;
    insert_outcomes(db).await;
    sqlx::query("vacuum analyze").execute(db).await.expect("statistics");
    Caller {
        account: AccountId(people[0]),
        name: "Person 0".into(),
        email: "person0@example.org".into(),
        operator: false,
        token: None,
        address: None,
        played_by: None,
    }
}

/// Inserts the team and its fifty members.
async fn insert_members(db: &PgPool, team: TeamId) -> Vec<Uuid> {
    let people: Vec<Uuid> = (0..50).map(|_| fresh_id()).collect();
    let insert = "insert into teams (id, slug, name, created_at) values ($1, $2, 'Large', now())";
    sqlx::query(insert).bind(team.0).bind(SLUG).execute(db).await.expect("a team");
    let insert = "insert into accounts (id, email, name, created_at)
        select id, 'person' || place - 1 || '@example.org', 'Person ' || place - 1, now() from unnest($1::uuid[]) with ordinality as people (id, place)";
    sqlx::query(insert).bind(&people).execute(db).await.expect("accounts");
    let insert =
        "insert into members (team, account, role, joined_at) select $1, id, 'editor', now() from unnest($2::uuid[]) as people (id)";
    sqlx::query(insert).bind(team.0).bind(&people).execute(db).await.expect("members");
    people
}

/// Inserts 250 designs with their texts.
async fn insert_designs(db: &PgPool, team: TeamId, people: &[Uuid], first: usize, random: &mut StdRng) {
    let (mut ids, mut numbers, mut titles, mut owners) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let mut texts = Vec::new();
    for number in first..first + 250 {
        let (id, title) = (fresh_id(), random_text(random, 4));
        ids.push(id);
        numbers.push(i32::try_from(number).expect("a small number") + 1);
        owners.push(people[number % people.len()]);
        let sections: Vec<String> =
            (0..SECTIONS).map(|_| format!("## {}\n\n{}", random_text(random, 3), random_text(random, WORDS))).collect();
        texts.push(sections.join("\n\n"));
        titles.push(title);
    }
    let insert = "insert into designs (id, team, number, title, owner, version, state, created_at, changed_at, archived_at)
        select id, $1, number, title, owner, 1,
            (array['proposed', 'accepted', 'implemented', 'superseded', 'withdrawn'])[1 + number % 5], now(),
            now() - (hashint4(number) & 8388607) * interval '1 second', case when number % 50 = 0 then now() end
        from unnest($2::uuid[], $3::int[], $4::text[], $5::uuid[]) as made (id, number, title, owner)";
    let made = sqlx::query(insert).bind(team.0).bind(&ids).bind(&numbers).bind(&titles).bind(&owners);
    made.execute(db).await.expect("designs");
    let insert = "insert into versions (design, number, title, text, content_hash, sections, update, state, created_at)
        select id, 1, title, text, '', '[]', '', '', now() from unnest($1::uuid[], $2::text[], $3::text[]) as made (id, title, text)";
    sqlx::query(insert).bind(&ids).bind(&titles).bind(&texts).execute(db).await.expect("texts");
}

/// Inserts the proposals, reviewers and threads that the list's rows show.
async fn insert_proposals(db: &PgPool) {
    for statement in [
        "insert into proposals (id, design, number, title, base, state, created_by, created_at)
         select gen_random_uuid(), designs.id, place, designs.title, 0,
             (array['merged', 'draft', 'in_review'])[1 + (designs.number + place) % 3], designs.owner, now()
         from designs, generate_series(1, 2) as place",
        "insert into documents (id, team) select proposals.id, designs.team from proposals join designs on designs.id = proposals.design",
        "insert into review_requests (proposal, account, requested_by, requested_at)
         select proposals.id, accounts.id, proposals.created_by, now()
         from proposals
         join accounts on abs(hashint4(proposals.number + hashtext(accounts.id::text)) % 17) = 0
         where proposals.state = 'in_review'",
        "insert into threads (id, team, design, proposal, kind, created_at)
         select gen_random_uuid(), designs.team, designs.id, proposals.id, 'question', now()
         from proposals join designs on designs.id = proposals.design, generate_series(1, 3)",
        "insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_by, created_at)
         select id, 1, title, '', '', '[]', '', 0, 0, created_by, now() - (hashint4(number) & 65535) * interval '1 second'
         from proposals where state = 'in_review'",
    ] {
        sqlx::query(statement).execute(db).await.expect("rows");
    }
}

/// Approves a twentieth of the proposals in review, and gives the merged ones their decisions, so that Home has every section.
async fn insert_outcomes(db: &PgPool) {
    for statement in [
        "insert into reviews (id, proposal, revision, account, verdict, at)
         select gen_random_uuid(), proposals.id, 1, (select id from accounts where id <> proposals.created_by limit 1), 'approve', now()
         from proposals join designs on designs.id = proposals.design
         where proposals.state = 'in_review' and designs.number % 20 = 1",
        "insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_by, created_at)
         select id, 1, title, '', '', '[]', '', 0, 0, created_by, now() from proposals where state = 'merged'",
        "insert into decisions (design, version, proposal, revision, why, votes, gate, risks, merged_at)
         select design, 1, id, 1, '', '[]', '[]', '[]', now() - (hashtext(id::text) & 8388607) * interval '1 second'
         from proposals where state = 'merged'",
    ] {
        sqlx::query(statement).execute(db).await.expect("outcomes");
    }
}

/// Inserts 2,000 open, watched and done entries each into every inbox, about proposals from the whole team.
async fn insert_inbox_entries(db: &PgPool, people: &[Uuid]) {
    let insert = "insert into inbox (id, account, team, proposal, reason, actor, at, done_at)
        select gen_random_uuid(), people.id, designs.team, proposals.id, kinds.reason, proposals.created_by,
            now() - proposals.place * interval '1 minute', case when kinds.done then now() - proposals.place * interval '1 second' end
        from unnest($1::uuid[]) as people (id),
            (values ('review_requested', false), ('watched', false), ('reply', true)) as kinds (reason, done),
            (select *, row_number() over (order by id) as place from proposals where state in ('draft', 'in_review') limit 2000) as proposals
        join designs on designs.id = proposals.design";
    sqlx::query(insert).bind(people).execute(db).await.expect("entries");
}

/// Inserts the comments, spread evenly over the threads.
async fn insert_comments(db: &PgPool, people: &[Uuid], random: &mut StdRng) {
    let body =
        |number: usize| format!("{} {}", random_text(random, COMMENT_WORDS), if number.is_multiple_of(100) { OBJECTION } else { "" });
    let bodies: Vec<String> = (0..COMMENTS).map(body).collect();
    let insert = "insert into comments (id, thread, author, body, created_at)
        select gen_random_uuid(), threads.id, $1, body, now()
        from unnest($2::text[]) with ordinality as made (body, place)
        join (select id, row_number() over (order by id) - 1 as place from threads) as threads
            on threads.place = made.place % (select count(*) from threads)";
    sqlx::query(insert).bind(people[1]).bind(&bodies).execute(db).await.expect("comments");
}

/// Returns the start of a new design, which resembles many others a little.
pub fn draft() -> String {
    random_text(&mut StdRng::seed_from_u64(13), 3 * WORDS)
}

/// Returns random words, with common words more frequent.
fn random_text(random: &mut StdRng, words: usize) -> String {
    let words: Vec<String> = (0..words)
        .map(|_| {
            if random.random_bool(0.4) {
                return COMMON[random.random_range(0..COMMON.len())].to_owned();
            }
            let rare: f64 = random.random();
            #[expect(
                clippy::cast_possible_truncation,
                clippy::cast_sign_loss,
                clippy::cast_precision_loss,
                reason = "a place in a small list"
            )]
            word((rare.powf(2.5) * VOCABULARY as f64) as usize)
        })
        .collect();
    words.join(" ")
}
