//! Search: what is found, how it is shown, and when a text is indexed.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use api::designs::{ArchiveDesign, CreateProposal, FindDesigns, RenameDesign};
use api::proposals::{CloseProposal, FindCandidates, MergeProposal, ReopenProposal};
use model::design::{DesignFilter, DesignSummary};
use model::page::Page;
use platform::clock::Clock;
use service::DesignImport;
use sqlx::PgPool;
use testkit::lists::list_designs;
use testkit::world::{SLUG, TEXT, World, service};
use time::Duration;

pub async fn search(world: &World, words: &str) -> Page<DesignSummary> {
    let filter = DesignFilter { search: words.into(), ..Default::default() };
    list_designs(&world.service, &world.vi, SLUG, filter).await.unwrap()
}

pub async fn matching_numbers(world: &World, words: &str) -> Vec<i32> {
    search(world, words).await.items.into_iter().map(|line| line.number).collect()
}

pub async fn import(world: &World, title: &str, text: &str) {
    let import = DesignImport { title: title.into(), markdown: text.into(), restricted: false };
    world.service.import_design(&world.ada, SLUG, import).await.unwrap();
}

#[testkit::test]
async fn every_word_must_match_as_a_prefix(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "# One\n\nPayments are booked in src/rooms.rs by ledger-db.\n\n# Two\n\nRefunds.\n").await;
    for words in ["ledger", "LEDG", "paym book", "rooms", "rooms.rs", "ledger-db", "refund", "  payments,  "] {
        assert_eq!(matching_numbers(&world, words).await, [1], "{words}");
    }
    for words in ["ayments", "payments refunds", "nothing", "&|!", "':* | a"] {
        assert_eq!(matching_numbers(&world, words).await, [0_i32; 0], "{words}");
    }
}

#[testkit::test]
async fn a_word_is_found_by_any_start_and_never_by_another_form(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "We keep retrying, because running operators say so. See ADR-0009, v1.29, 10.42.7.19 and C++.\n").await;
    for words in ["retry", "retryi", "runn", "operato", "we so because", "adr-0009", "000", "v1", "v1.29", "10.42", "c++"] {
        assert_eq!(matching_numbers(&world, words).await, [1], "{words}");
    }
    for words in ["retries", "runs", "operation", "kept", "what we keep"] {
        assert_eq!(matching_numbers(&world, words).await, [0_i32; 0], "{words}");
    }
}

#[testkit::test]
async fn a_word_is_found_wherever_in_its_ending_the_typing_stops(db: PgPool) {
    let world = World::new(db).await;
    let words = ["organizational", "visibility", "hopefully", "mechanism", "directly", "committed", "dying"];
    import(&world, "Words", &words.join(" ")).await;
    for word in words {
        for start in (2..=word.len()).map(|end| &word[..end]) {
            assert_eq!(matching_numbers(&world, start).await, [1], "{start}");
        }
    }
}

#[testkit::test]
async fn titles_rank_above_texts_and_frequent_words_above_rare_ones(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Retries", "Words.\n").await;
    import(&world, "Second", &"Words about retries.\n\n".repeat(9)).await;
    import(&world, "Third", "Words about retries.\n").await;
    assert_eq!(matching_numbers(&world, "retr").await, [1, 2, 3]);
}

#[testkit::test]
async fn a_number_finds_its_design_before_all_that_mention_it(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "Words.\n").await;
    import(&world, "Because of D-1", "See D-1.\n").await;
    for words in ["D-1", "d1", "1"] {
        assert_eq!(matching_numbers(&world, words).await.first(), Some(&1), "{words}");
    }
    assert_eq!(matching_numbers(&world, "D-1").await, [1, 2]);
    assert_eq!(matching_numbers(&world, "D-2").await, [2]);
    assert_eq!(matching_numbers(&world, "D-3").await, [0_i32; 0]);
}

#[testkit::test]
async fn the_best_passage_is_shown_escaped_with_marks(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "# One\n\nNothing here.\n\n# Two\n\nA `<b>needle</b>` & 'hay'.\n").await;
    let snippet = search(&world, "needle").await.items.remove(0).hits.remove(0).snippet;
    assert!(snippet.contains("A &lt;b&gt;<mark>needle</mark>&lt;/b&gt; &amp; &#39;hay&#39;."), "{snippet}");

    import(&world, "Marks", "## A **bold** [thimble](https://example.org/sewing)\n").await;
    assert_eq!(search(&world, "thimble").await.items[0].hits[0].snippet, "A bold <mark>thimble</mark>");
    assert!(search(&world, "sewing").await.items[0].hits[0].snippet.contains("<mark>sewing</mark>"));
}

#[testkit::test]
async fn other_teams_and_archived_designs_are_excluded(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", TEXT).await;
    let filter = DesignFilter { search: "ledger".into(), ..Default::default() };
    assert!(list_designs(&world.service, &world.eve, "elsewhere", filter.clone()).await.unwrap().items.is_empty());
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    assert_eq!(matching_numbers(&world, "ledger").await, [0_i32; 0]);
    let archived = DesignFilter { archived: true, ..filter };
    assert_eq!(list_designs(&world.service, &world.vi, SLUG, archived).await.unwrap().items.len(), 1);
}

#[testkit::test]
async fn a_new_title_is_found_immediately(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Ledger", "Words.\n").await;
    world.service.call(&world.ada, RenameDesign { team: SLUG.into(), number: 1, title: "Clearing".into() }).await.unwrap();
    assert_eq!((matching_numbers(&world, "ledger").await, matching_numbers(&world, "clear").await), (vec![], vec![1]));
}

#[testkit::test]
async fn a_live_text_is_indexed_when_idle_which_updates_the_designs_change_time(db: PgPool) {
    let mut world = World::new(db).await;
    let clock_offset = Arc::new(AtomicI64::new(0));
    let (system, seconds) = (Clock::system(), clock_offset.clone());
    world.service = service(&world.db, Clock::from_fn(move || system.now() + Duration::seconds(seconds.load(Ordering::SeqCst))));
    let (_, proposal) = world.create_design().await;
    let before = search(&world, "ledger").await.items.remove(0).changed;
    clock_offset.store(60, Ordering::SeqCst);
    world.write(&world.ada, proposal, &format!("{TEXT}\nA paragraph about sharding.\n")).await;
    assert_eq!(world.service.index_due_texts().await, Ok(0), "somebody is still writing");
    assert_eq!(matching_numbers(&world, "sharding").await, [0_i32; 0]);
    clock_offset.store(66, Ordering::SeqCst);
    assert_eq!(world.service.index_due_texts().await, Ok(1));
    let line = search(&world, "sharding").await.items.remove(0);
    assert!(line.changed - before >= Duration::seconds(59));
    assert_eq!(world.service.index_due_texts().await, Ok(0), "nothing changed since");
}

#[testkit::test]
async fn an_edit_just_before_archiving_is_found_in_the_archive(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design().await;
    world.write(&world.ada, proposal, &format!("{TEXT}\nA paragraph about sharding.\n")).await;
    world.service.call(&world.di, ArchiveDesign { team: SLUG.into(), number: 1, archived: true }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    let filter = DesignFilter { search: "sharding".into(), archived: true, ..Default::default() };
    assert_eq!(list_designs(&world.service, &world.vi, SLUG, filter).await.unwrap().items.len(), 1);
}

#[testkit::test]
async fn when_a_proposal_is_closed_the_accepted_text_is_found_again(db: PgPool) {
    let world = World::new(db).await;
    let first = world.approved_proposal().await;
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let (second, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "Shards".into(), why: String::new() })
        .await
        .unwrap();
    world.write(&world.ada, second, "Sharding instead.\n").await;
    world.service.call(&world.ada, CloseProposal::new(second, "Not now.")).await.unwrap();
    world.service.call(&world.ada, ReopenProposal { proposal: second }).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!((matching_numbers(&world, "sharding").await, matching_numbers(&world, "entries").await), (vec![1], vec![]));
    world.service.call(&world.ada, CloseProposal::new(second, "Not now.")).await.unwrap();
    world.service.run_due_jobs().await.unwrap();
    assert_eq!((matching_numbers(&world, "sharding").await, matching_numbers(&world, "entries").await), (vec![], vec![1]));
}

#[testkit::test]
async fn results_are_paginated_without_duplicates(db: PgPool) {
    let world = World::new(db).await;
    sqlx::query(
        "insert into designs (id, team, number, title, state, created_at, changed_at)
         select gen_random_uuid(), $1, n, 'Queue ' || n, 'proposed', now(), now() from generate_series(1, 120) as n",
    )
    .bind(world.team.0)
    .execute(&world.db)
    .await
    .unwrap();
    let (mut numbers, mut after) = (Vec::new(), None);
    loop {
        let filter = DesignFilter { search: "que".into(), after, ..Default::default() };
        let page = list_designs(&world.service, &world.vi, SLUG, filter).await.unwrap();
        numbers.extend(page.items.iter().map(|line| line.number));
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    numbers.sort_unstable();
    assert_eq!(numbers, (1..=120).collect::<Vec<_>>());
}

#[testkit::test]
async fn a_long_section_is_indexed_whole(db: PgPool) {
    let world = World::new(db).await;
    let long = "💡 ".repeat(30_000);
    import(&world, "Long", &format!("# One\n\nearly {long} late\n\n# Two\n\nafterwards\n")).await;
    for words in ["early", "late", "one late", "early late", "afterwards"] {
        assert_eq!(matching_numbers(&world, words).await, [1], "{words}");
    }
}

#[testkit::test(slow)]
async fn a_word_is_found_after_more_distinct_words_than_the_index_holds(db: PgPool) {
    let world = World::new(db).await;
    let hashes: Vec<String> = (0..50_000).map(|number| format!("x{number}")).collect();
    import(&world, "Hashes", &format!("{}\n\nA kestrel.\n", hashes.join(" "))).await;
    world.service.rank_due_designs().await.unwrap();
    assert_eq!((matching_numbers(&world, "kestrel").await, matching_numbers(&world, "osprey").await), (vec![1], vec![]));
}

#[testkit::test]
async fn words_are_found_and_marked_with_or_without_their_accents(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Łódź", "A naïve café in the Straße.\n").await;
    for (words, marked) in [("cafe", "café"), ("CAFÉ", "café"), ("naive", "naïve"), ("strasse", "Straße")] {
        let snippet = search(&world, words).await.items.remove(0).hits.remove(0).snippet;
        assert!(snippet.contains(&format!("<mark>{marked}</mark>")), "{snippet}");
    }
    assert_eq!(matching_numbers(&world, "lodz").await, [1]);
    assert_eq!(
        world.service.call(&world.vi, FindDesigns { team: SLUG.into(), like: "lodz".into(), in_effect: false }).await.unwrap().len(),
        1
    );
    testkit::world::create_member(&world.db, world.team, "Søren", "editor").await;
    assert_eq!(
        world.service.call(&world.ada, FindCandidates { proposal: world.draft_proposal().await, like: "soren".into() }).await.unwrap()[0]
            .name,
        "Søren"
    );
}

#[testkit::test]
async fn database_and_server_fold_words_as_the_palette_does(db: PgPool) {
    let cases: Vec<(String, String)> = serde_json::from_str(include_str!("../../../../../app/editor/test/folded.json")).unwrap();
    for (words, folded) in cases {
        let stored: String = sqlx::query_scalar("select fold($1)").bind(&words).fetch_one(&db).await.unwrap();
        assert_eq!((&render::search::fold::fold(&words), &stored), (&folded, &folded), "{words}");
    }
}

#[testkit::test]
async fn words_are_found_in_scripts_without_spaces(db: PgPool) {
    let world = World::new(db).await;
    import(&world, "Chinese", "订单服务使用消息队列保存数据。使用Redis集群\n").await;
    import(&world, "Japanese", "注文サービスはメッセージキューにデータを保存します。\n").await;
    import(&world, "Korean", "주문 서비스는 데이터베이스에 저장합니다.\n").await;
    import(&world, "Thai", "ระบบใช้คิวข้อความเพื่อเก็บข้อมูล\n").await;
    import(&world, "支付网关的Kafka设计", "Words.\n").await;
    let found =
        [("消息队列", 1), ("Redis", 1), ("群", 1), ("キュー", 2), ("データ", 2), ("베이스", 3), ("ข้อความ", 4), ("网关", 5), ("Kafka", 5)];
    for (words, number) in found {
        let items = search(&world, words).await.items;
        assert_eq!(items.iter().map(|line| line.number).collect::<Vec<_>>(), [number], "{words}");
        assert!(items[0].hits[0].snippet.contains(&format!("<mark>{words}</mark>")), "{:?}", items[0].hits);
    }
    assert_eq!(matching_numbers(&world, "redis集群 订单").await, [1]);
    for words in ["队消", "消息 kafka", "据使"] {
        assert_eq!(matching_numbers(&world, words).await, [0_i32; 0], "{words}");
    }
}

#[testkit::test]
async fn a_text_without_spaces_is_found_as_it_is_now(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.draft_proposal().await;
    for text in ["# One\n\n使用消息队列\n\n# Two\n\n保存数据\n", "# One\n\n使用缓存\n"] {
        world.write(&world.ada, proposal, text).await;
        world.at(world.service.clock().now() + Duration::MINUTE).service.index_due_texts().await.unwrap();
        world.service.rank_due_designs().await.unwrap();
    }
    for (words, count) in [("缓存", 1), ("队列", 0), ("数据", 0)] {
        assert_eq!(matching_numbers(&world, words).await.len(), count, "{words}");
    }
}
