//! Which changes earn a history, and how it follows its passage.

use sqlx::PgPool;
use testkit::world::World;

use super::{all_passages, amend, entry_line, explain, merge};

/// An old text, a new one, and the excerpt of each change.
const CASES: &[(&str, &str, &[&str])] = &[
    ("Wait for the\nledger to say so.", "Wait for\nthe ledger\nto say so.", &[]),
    ("> Wait for the\n> ledger now.", "> Wait for\n> the ledger now.", &[]),
    ("One is here. Two is there.", "One is here.\n\nTwo is there.", &[]),
    ("One is here.\n\nTwo is there.", "One is here. Two is **there**.", &[]),
    ("One is here.\n\nTwo is there.\n\nThree is gone.", "Three is gone.\n\nOne is here.\n\nTwo is there.", &[]),
    ("A b c d e. We keep all the keys.\n\nF g h i j.", "A b c d e.\n\nF g h i j. We keep all the keys.", &[]),
    ("|a|b|\n|-|-|\n|c|d|", "| a | b |\n|---|---|\n| c | d |", &[]),
    ("Words.", "Words.\n\n<!-- Hidden. -->", &[]),
    ("1. Eat well\n2. Sleep long", "1. Wake up\n2. Eat well\n3. Sleep long", &["{+Wake up+}"]),
    ("- Retry twice\n- Wait 300 ms\n- Give up", "- Retry twice\n- Wait 500 ms\n- Give up", &["Wait [-300-]{+500+} ms"]),
    (
        "| Key | Wait |\n|-|-|\n| read | 3 s |\n| write | 3 s |",
        "| Key | Wait |\n|-|-|\n| read | 3 s |\n| write | 5 s |",
        &["write · [-3-]{+5+} s"],
    ),
    ("The a is up. The b is down. The c is out.", "The a is up. The c is out.", &["[-The b is down.-]"]),
    ("We never retry.", "We retry.", &["We [-never-] retry."]),
    ("We retry.", "We ~~retry~~ stop.", &["We [-retry-]{+stop+}."]),
    ("See [it](https://a.example).", "See [it](https://b.example).", &["See [-it (https://a.example)-]{+it (https://b.example)+}."]),
    ("```\na = 1\nb = 2\n```", "```\na = 1\nb = 3\n```", &["b = [-2-]{+3+}"]),
    ("待つ時間は三秒です。", "待つ時間は五秒です。", &["待つ時間は[-三-]{+五+}秒です。"]),
    ("a b c d e f g old h i j k l m n.", "a b c d e f g new h i j k l m n.", &["…c d e f g [-old-]{+new+} h i j k l…"]),
    ("It is 1 here. It is 2 there.", "It is 3 here. It is 4 there.", &["It is [-1-]{+3+} here.", "It is [-2-]{+4+} there."]),
    ("## A 🔑\n\nOne.\n\n## B\n\nIt is 1.\n\n## C\n\nEnd.", "## A 🔑\n\nOne.\n\n## B\n\nIt is 2.\n\n## C\n\nEnd.", &["It is [-1-]{+2+}."]),
    ("## A\n\nOne.\n\n## B\n\nTwo.\n\n## C\n\nEnd.", "## A\n\nOne.\n\n## C\n\nEnd.", &["[-B Two.-]"]),
    ("<!--\n\n# Hidden\n\nOld.\n\n-->", "<!--\n\n# Hidden\n\nNew.\n\n-->", &[]),
    ("```\n\n# set\n\n<!-- one -->\n```", "```\n\n# set\n\n<!-- two -->\n```", &["<!-- [-one-]{+two+} -->"]),
    ("## A\n\nSee [it] now.\n\n## B\n\n[it]: /a", "## A\n\nSee [it] later.\n\n## B\n\n[it]: /a", &["See it [-now-]{+later+}."]),
];

#[testkit::test]
async fn only_words_that_a_reader_sees_count_as_changed(db: PgPool) {
    let world = World::new(db).await;
    let mut wrong = Vec::new();
    for (old, new, expected) in CASES {
        let (number, first) = world.create_design().await;
        world.write(&world.ada, first, &format!("# T\n\n{old}\n")).await;
        merge(&world, first, "First.").await;
        let create = api::designs::CreateProposal { team: testkit::world::SLUG.into(), number, title: "C".into(), why: String::new() };
        let (second, _) = world.service.call(&world.ada, create).await.unwrap();
        world.write(&world.ada, second, &format!("# T\n\n{new}\n")).await;
        let passages = world.service.call(&world.vi, api::why::ExplainPassages { number, ..all_passages() }).await.unwrap();
        let found: Vec<String> = passages.iter().map(|passage| entry_line(&passage.entries[0]).replace("proposed: C ", "")).collect();
        if found != *expected {
            wrong.push(format!("{new:?}: {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[testkit::test]
async fn a_history_follows_its_passage_through_moves_splits_and_new_wrapping(db: PgPool) {
    let world = World::new(db).await;
    let text = |wait: &str, row: &str, item: &str| {
        let parts = [
            format!("## Waits\n\nClients are patient. The wait is {wait} for all of them. Then they give up.\n"),
            format!("## Limits\n\n| Call | Limit |\n|---|---|\n| read | 10 |\n| write | {row} |\n"),
            format!("## Steps\n\n1. Ask the ledger\n2. Retry {item} at most\n"),
        ];
        (parts.join("\n"), [&parts[2], &parts[1], &parts[0]].map(String::as_str).join("\n"))
    };
    let first = world.draft_proposal().await;
    world.write(&world.ada, first, &text("300 ms", "10", "twice").0).await;
    merge(&world, first, "First.").await;
    amend(&world, &text("500 ms", "20", "once").0, "Second.").await;
    let rearrange = |text: String| {
        let text = text.replace("patient. The wait is", "patient.\n\nThe wait\nis").replace("1. Ask the ledger\n2.", "1.");
        text.replace("| read | 10 |\n", "") + "\nEnd.\n"
    };
    amend(&world, &rearrange(text("500 ms", "20", "once").1), "Third.").await;
    amend(&world, &rearrange(text("800 ms", "20", "once").1), "Fourth.").await;
    let mut passages = explain(&world, all_passages()).await;
    passages.retain(|passage| !passage[1].starts_with("amended: Third."));
    let wait = [
        "The wait\nis 800 ms for all of them.",
        "amended: Fourth. The wait is [-500-]{+800+} ms for all of them.",
        "amended!: Second. The wait is [-300-]{+500+} ms for all of them.",
    ];
    let item = ["Retry once at most", "amended: Second. Retry [-twice-]{+once+} at most"];
    assert_eq!(passages, [&item[..], &["| write | 20 |", "amended: Second. write · [-10-]{+20+}"], &wait]);
}

#[testkit::test]
async fn a_history_stays_with_its_passage_when_other_sections_change(db: PgPool) {
    let world = World::new(db).await;
    let text =
        |[a, b, c]: [&str; 3]| format!("# T 🔑\n\n## A\n\nAsk {a} times.\n\n## B\n\nWait {b} days.\n\n## C\n\nKeep {c} rows.\n\n[x]: /x\n");
    let first = world.draft_proposal().await;
    world.write(&world.ada, first, &text(["1", "1", "1"])).await;
    merge(&world, first, "First.").await;
    for numbers in [["1", "20", "1"], ["3000", "20", "1"], ["3000", "20", "400"], ["3000", "5", "400"]] {
        amend(&world, &text(numbers), "Next.").await;
    }
    let expected = [
        &["Ask 3000 times.", "amended: Next. Ask [-1-]{+3000+} times."][..],
        &["Wait 5 days.", "amended: Next. Wait [-20-]{+5+} days.", "amended!: Next. Wait [-1-]{+20+} days."],
        &["Keep 400 rows.", "amended: Next. Keep [-1-]{+400+} rows."],
    ];
    assert_eq!(explain(&world, all_passages()).await, expected);
}
