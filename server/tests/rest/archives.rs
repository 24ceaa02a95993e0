//! `quorum import` and `quorum export`, and what an import may and may not claim.

use std::io::{Cursor, Read, Write};

use model::token::Scope;
use serde_json::{Value, json};
use sqlx::PgPool;
use zip::write::SimpleFileOptions;
use zip::{ZipArchive, ZipWriter};

use crate::common::{TestResponse, picture};
use crate::rest::fixture::{ApiClient, World};
use crate::rest::laptop::Laptop;

mod guesses;
mod names;
mod wikis;

const SVG: &str =
    r#"<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9" content="&lt;mxfile/&gt;"><script>alert(1)</script></svg>"#;
const FILES: [(&str, &str); 7] = [
    ("README.md", "# Our decisions\n\n- [Ledger](adr/ADR-0007-ledger.md)\n"),
    ("adr/0000-template.md", "# Title\n\n## Status\n\nProposed\n"),
    (
        "adr/ADR-0003-books.md",
        "\u{feff}# ADR 3: Books\r\n\r\nDate: 2019-04-02\r\n\r\n## Status\r\n\r\nSuperseded by [7](ADR-0007-ledger.md)\r\n",
    ),
    (
        "adr/ADR-0007-ledger.md",
        "# Ledger\n\nStatus: ✅ Accepted\n\n![Flow](../img/flow.png) <img src=\"../img/a b.svg\"> ![Gone](gone.png)\n\n[Before](ADR-0003-books.md#status)",
    ),
    ("adr/ADR-0008-cache.md", "---\nstatus: draft\nauthors: [Bo <bo@example.org>, Eve]\n---\n# Cache\n\nSee ADR-7.\n"),
    ("adr/ADR-0009-queue.md", "# Queue\n\nStatus: Rejected\n"),
    ("img/a b.svg", SVG),
];

async fn with_archive(world: &World) -> Laptop {
    let laptop = Laptop::with_token(world, &world.admin().await.token).await;
    for (path, text) in FILES {
        laptop.write(&format!("old/{path}"), text);
    }
    laptop.write("old/img/flow.png", picture(7));
    laptop
}

async fn numbers(world: &World) -> Vec<i64> {
    serde_json::from_value(world.reader.get("/teams/payments/archive").await.json::<Value>()["taken"].clone()).unwrap()
}

#[testkit::test(slow)]
async fn an_archive_keeps_its_numbers_states_and_links_and_comes_out_as_it_went_in(db: PgPool) {
    let world = World::new(db).await;
    let laptop = with_archive(&world).await;
    let preview = laptop.run(0, &["import", "payments", "old"]).await;
    assert!(
        ["D-7", "superseded", "2019-04-02", "Missing pictures: gone.png", "Add --yes"].iter().all(|words| preview.contains(words)),
        "{preview}"
    );
    assert!(numbers(&world).await.is_empty());

    laptop.run(0, &["import", "payments", "old", "--yes"]).await;
    for (number, title, state) in [("3", "Books", "superseded"), ("7", "Ledger", "accepted"), ("8", "Cache", "proposed")] {
        let design = world.design(number).await;
        assert_eq!((&design["title"], &design["state"]), (&json!(title), &json!(state)));
    }
    assert_eq!(world.design("7/gate").await["imported"], true);
    let decision = world.design("7/decisions/1").await;
    assert_eq!((&decision["votes"], &decision["imported"]), (&json!([]), &json!("adr/ADR-0007-ledger.md")));
    assert_eq!(world.create_design("# Next\n").await.0, 10);

    let browser = world.ada.person.browser.clone();
    let page = browser.get("/teams/payments/designs/7").await.text;
    assert!(page.contains("/teams/payments/files/adr/ADR-0003-books.md#s-status") && page.contains("-9x9.svg"), "{page}");
    for (address, number) in [("files/adr/ADR-0003-books.md", 3), ("designs/adr-7", 7)] {
        let page =
            TestResponse::send(browser.request(reqwest::Method::GET, &format!("/teams/payments/{address}")).header("accept", "text/html"))
                .await;
        assert!(page.header("location").ends_with(&format!("/designs/{number}")), "{address}");
    }
    let found: Value = world.reader.get("/teams/payments/designs?search=ADR-0009").await.json();
    assert_eq!(found["items"][0]["title"], "Queue");

    laptop.run(0, &["export", "payments", "new"]).await;
    for (path, text) in FILES {
        assert_eq!(laptop.read(&format!("new/{path}")), text);
    }
    let pixels = |path| image::load_from_memory(&laptop.bytes(path)).unwrap().to_rgba8();
    assert_eq!(pixels("new/img/flow.png"), pixels("old/img/flow.png"));
    assert!(laptop.read("new/quorum/README.md").contains("../designs/0010-next.md"));
    assert!(laptop.run(2, &["export", "payments", "new"]).await.contains("is not empty"));

    let zipped = browser.request(reqwest::Method::GET, "/teams/payments/export.zip").send().await.unwrap().bytes().await.unwrap();
    let mut zip = ZipArchive::new(Cursor::new(zipped)).unwrap();
    for (path, text) in FILES {
        let mut unpacked = String::new();
        zip.by_name(path).unwrap().read_to_string(&mut unpacked).unwrap();
        assert_eq!(unpacked, text);
    }

    for folder in ["old", "new"] {
        let again = laptop.run(0, &["import", "payments", folder, "--yes"]).await;
        assert!(again.contains("Unchanged") && !again.contains("New designs") && !again.contains("Changed"), "{again}");
    }
    assert_eq!(numbers(&world).await.len(), 5);
}

#[testkit::test(slow)]
async fn a_second_run_proposes_a_change_and_accepts_nothing(db: PgPool) {
    let world = World::new(db).await;
    let laptop = with_archive(&world).await;
    laptop.write(
        "fix.json",
        r#"{"adr/ADR-0009-queue.md": {"action": "skip"}, "adr/ADR-0007-ledger.md": {"title": "Journal", "number": 70}}"#,
    );
    laptop.run(0, &["import", "payments", "old", "--yes", "--corrections", "fix.json"]).await;
    assert_eq!((numbers(&world).await.len(), &world.design("70").await["title"]), (3, &json!("Journal")));
    laptop.write("old/adr/ADR-0007-ledger.md", format!("{}\n\nMore.\n", FILES[3].1));
    laptop.run(0, &["import", "payments", "old", "--yes"]).await;
    assert!(world.text(&world.newest(70).await).await.ends_with("More.\n"));
    assert_eq!(world.reader.get("/teams/payments/designs/70/text").await.text, FILES[3].1);
}

#[testkit::test(slow)]
async fn only_the_admin_scope_imports_a_decided_design(db: PgPool) {
    let world = World::new(db).await;
    let (laptop, admin) = (Laptop::new(&world).await, world.admin().await);
    let file = json!({ "path": "1-a.md", "text": "# A\n", "fingerprint": "", "title": "A", "state": "accepted" });
    let mut narrow = world.ada_with(Scope::Write).await;
    assert_eq!(narrow.post("/teams/payments/archive/designs", file.clone()).await.status, 403);
    narrow.token = world.server.create_token(&admin.person, world.team, Scope::Write).await;
    assert_eq!(narrow.post("/teams/payments/archive/designs", file.clone()).await.status, 403);

    laptop.write("old/0007-ledger.md", "# Ledger\n\nStatus: Accepted\n");
    assert!(laptop.run(0, &["import", "payments", "old", "--yes"]).await.contains("is imported as a proposal"));
    assert_eq!(world.design("7").await["state"], "proposed");
    // Its author is unknown, and could be the one who approves.
    let proposal = world.newest(7).await;
    let revision = world.send(&proposal).await;
    world.review(&proposal, revision, "approve").await.assert_ok();
    assert_eq!(world.merge(&proposal, revision).await.status, 409);

    assert_eq!(admin.post("/teams/payments/archive/designs", file.clone()).await.status, 201);
    assert_eq!(admin.post("/teams/payments/archive/designs", file).await.problem_code(), "path-taken");
    assert!(world.server.service.audit_verify(None, None).await.unwrap()[0].error.is_none());
}

/// Writes a zip whose names have these bytes, and do not claim to be UTF-8.
fn zip_of(files: &[(&[u8], &[u8])]) -> Vec<u8> {
    let stand_in = |index: usize, name: &[u8]| format!("{index:~<0$}", name.len());
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (index, (name, content)) in files.iter().enumerate() {
        zip.start_file(stand_in(index, name), SimpleFileOptions::default()).unwrap();
        zip.write_all(content).unwrap();
    }
    let mut bytes = zip.finish().unwrap().into_inner();
    for (index, (name, _)) in files.iter().enumerate() {
        while let Some(at) = bytes.windows(name.len()).position(|window| window == stand_in(index, name).as_bytes()) {
            bytes[at..at + name.len()].copy_from_slice(name);
        }
    }
    bytes
}

#[testkit::test(slow)]
async fn zips_from_windows_and_macos_work_and_a_bad_file_stops_no_other(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::with_token(&world, &world.admin().await.token).await;
    let utf16: Vec<u8> = "\u{feff}# Größe\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let windows = zip_of(&[
        (b"adr\\0001-caf\x82.md", b"# Caf\xe9\r\n\r\n![A](IMG/A.png)\r\n"),
        (b"adr\\img\\a.png", &picture(1)),
        (b"adr\\0002-size.md", &utf16),
        (b"adr\\0003-nul.md", b"# A\0"),
        (b"adr\\..\\..\\0004-outside.md", b"# Outside"),
    ]);
    laptop.write("windows.zip", &windows);
    let printed = laptop.run(0, &["import", "payments", "windows.zip", "--yes", "--status", "none=accepted"]).await;
    assert!(printed.contains("U+0000") && printed.contains("Left out: 2."), "{printed}");
    assert_eq!([&world.design("1").await["title"], &world.design("2").await["title"]], ["Café", "Größe"]);
    assert!(world.design("1/decisions/1").await["pictures"]["IMG/A.png"].is_object());

    let mac = zip_of(&[
        ("adr/0001-cafe\u{301}.md".as_bytes(), "# Café\n\n![A](IMG/A.png)\n".as_bytes()),
        (b"adr/img/a.png", &picture(1)),
        (b"__MACOSX/adr/._0005-x.md", b"\0\x05"),
    ]);
    laptop.write("mac.zip", mac);
    assert!(laptop.run(0, &["import", "payments", "mac.zip", "--yes"]).await.trim_start().starts_with("Unchanged: 1.\n"));
    laptop.write(&format!("deep/{}0001-a.md", "a/".repeat(40)), "# A\n");
    assert!(laptop.run(2, &["import", "payments", "deep"]).await.contains("more than 32 deep"));
    laptop.write("cut.zip", &windows[..100]);
    assert!(laptop.run(2, &["import", "payments", "cut.zip"]).await.contains("nor a complete zip file"));

    let mut bomb = zip_of(&[(b"0001-big.md", b"# Big")]);
    let size = bomb.windows(4).position(|window| window == b"PK\x01\x02").unwrap() + 24;
    bomb[size..size + 4].copy_from_slice(&0xf000_0000_u32.to_le_bytes());
    laptop.write("bomb.zip", bomb);
    assert!(laptop.run(2, &["import", "payments", "bomb.zip"]).await.contains("larger than 2 GB"));
}

#[testkit::test(slow)]
async fn a_picture_on_another_host_is_fetched_only_when_asked(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::with_token(&world, &world.admin().await.token).await;
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}/moved.png", listener.local_addr().unwrap());
    let host = axum::Router::new()
        .route("/moved.png", axum::routing::get(async || axum::response::Redirect::to("/a.png")))
        .route("/a.png", axum::routing::get(async || picture(3)));
    tokio::spawn(async move { axum::serve(listener, host).await });
    for (number, option) in [(1, "--json"), (2, "--fetch-pictures")] {
        laptop.write(&format!("old/{number}-a.md"), format!("# A{number}\n\n![A]({address})\n"));
        laptop.run(0, &["import", "payments", "old", "--yes", "--status", "none=accepted", option]).await;
        assert_eq!(world.design(&format!("{number}/decisions/1")).await["pictures"][&address].is_object(), number == 2);
    }
}

#[testkit::test(slow)]
async fn an_appendix_has_a_page_for_those_who_can_read_its_design(db: PgPool) {
    let world = World::new(db).await;
    let admin = world.admin().await;
    let laptop = Laptop::with_token(&world, &admin.token).await;
    laptop.write("old/12-ledger/README.md", "# Ledger\n\n[Figures](figures.md)\n");
    laptop.write("old/12-ledger/figures.md", "# Figures\n\nNine kestrels.\n");
    laptop.run(0, &["import", "payments", "old", "--yes"]).await;
    let shows_it = async |client: &ApiClient| {
        let page = client.person.browser.get("/teams/payments/files/12-ledger/figures.md").await.text;
        let export = client.get("/teams/payments/archive/files?after=/").await.text;
        [page.contains("kestrels"), export.contains("kestrels"), client.get("/teams/payments/archive").await.text.contains("figures.md")]
    };
    assert_eq!(shows_it(&world.bo).await, [true; 3]);
    let restriction = api::readers::SetRestricted { team: "payments".into(), number: 12, restricted: true };
    world.server.service.call(&admin.person.caller(), restriction).await.unwrap();
    assert_eq!([shows_it(&world.bo).await, shows_it(&admin).await], [[false; 3], [true; 3]]);
}

#[testkit::test]
async fn a_teams_prefix_and_an_old_name_both_link_a_design(db: PgPool) {
    let world = World::new(db).await;
    let admin = world.admin().await;
    let file =
        json!({ "path": "a.md", "text": "# A\n", "fingerprint": "", "title": "A", "state": "accepted", "number": 7, "name": "KEP-38" });
    admin.post("/teams/payments/archive/designs", file).await.assert_ok();
    admin.person.browser.rpc("archives/prefix", &[("team", "payments"), ("prefix", "rfc")]).await.assert_ok();
    assert!(world.bo.person.browser.get("/teams/payments").await.text.contains("RFC-7"));
    for name in ["RFC-7", "KEP-38", "D-7"] {
        let (number, _) = world.create_design(&format!("# B\n\nSee {name}.\n")).await;
        let page = world.bo.person.browser.get(&format!("/teams/payments/designs/{number}/proposals/1/read")).await.text;
        assert!(page.contains("href=\"/teams/payments/designs/7\""), "{name}");
    }
}
