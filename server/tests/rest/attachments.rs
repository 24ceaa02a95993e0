//! The files that imported texts link to, also by their repository's web address.

use std::io::Cursor;

use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;
use zip::ZipArchive;

use crate::common::{TestResponse, picture};
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

const IMPORT: [&str; 6] = ["import", "payments", "old", "--yes", "--status", "none=accepted"];
const TEXT: &str = "\u{feff}# Books\r\n\r\n[The\u{a0}paper](../papers/a%20b.pdf#page=2), <a href='big.png'>large</a> and [a drawing][d].\r\n\r\n[d]: d.svg\r\n";

async fn attachments_on(world: &World, page: &str) -> Vec<String> {
    let html = world.ada.person.browser.get(&format!("/teams/payments/{page}")).await.text;
    html.split("href=\"").filter(|rest| rest.starts_with("/teams/payments/attachments/")).map(|rest| rest[..64].to_owned()).collect()
}

#[testkit::test(slow)]
async fn linked_files_come_along_later_too_and_come_out_again(db: PgPool) {
    let world = World::new(db).await;
    let (admin, browser) = (world.admin().await, &world.ada.person.browser);
    let laptop = Laptop::with_token(&world, &admin.token).await;
    laptop.write("old/adr/1-books.md", TEXT);
    laptop.write("old/adr/2-cache.md", "# Cache\n\n![No picture](<../papers/a b.pdf>)\n");
    laptop.write("old/README.md", "# Decisions\n\n[Paper](papers/a%20b.pdf)\n");
    assert!(laptop.run(0, &IMPORT).await.contains("Links to files that are not imported"));
    let files =
        [("papers/a b.pdf", b"%PDF-1.4\r\n\0".repeat(20_000)), ("adr/big.png", picture(7)), ("adr/d.svg", b"<svg><script/></svg>".into())];
    for (path, bytes) in &files {
        laptop.write(&format!("old/{path}"), bytes);
    }
    let said = laptop.run(0, &IMPORT).await;
    assert!(said.contains("Unchanged: 3.") && said.contains("Linked files: 3."), "{said}");
    assert!(!laptop.run(0, &IMPORT).await.contains("Linked files"));

    let urls = attachments_on(&world, "designs/1").await;
    assert_eq!((urls.len(), attachments_on(&world, "files/README.md").await.len()), (3, 1));
    for (url, disposition) in urls.iter().zip(["attachment; filename*=UTF-8''a%20b.pdf", "inline", "attachment"]) {
        let answer = browser.get(url).await;
        assert!(
            answer.header("content-disposition").starts_with(disposition)
                && answer.header("content-security-policy").starts_with("sandbox;")
        );
        assert_eq!(answer.header("x-content-type-options"), "nosniff");
    }
    let by_path = TestResponse::send(browser.request(Method::GET, "/teams/payments/files/adr/big.png").header("accept", "text/html")).await;
    assert!(by_path.header("location").ends_with(&urls[1]));

    laptop.run(0, &["export", "payments", "new"]).await;
    assert_eq!(laptop.read("new/adr/1-books.md"), TEXT);
    let zipped = browser.request(Method::GET, "/teams/payments/export.zip").send().await.unwrap().bytes().await.unwrap();
    let mut zip = ZipArchive::new(Cursor::new(zipped)).unwrap();
    for (path, bytes) in &files {
        assert!(laptop.bytes(&format!("new/{path}")) == *bytes && zip.by_name(path).unwrap().size() == bytes.len() as u64, "{path}");
    }
    assert_eq!(zip.file_names().map(Result::unwrap).filter(|name| name.starts_with("papers/")).count(), 1);

    laptop.write("old/adr/d.svg", "<svg/>");
    laptop.write("old/adr/big.png", vec![0; (5 << 20) + 1]);
    assert!(laptop.run(0, &IMPORT).await.contains("adr/d.svg. It has changed"));
    assert_eq!(browser.get(&urls[2]).await.text, "<svg><script/></svg>");
    TestResponse::send(admin.request(Method::DELETE, &urls[1].replace("/attachments", "/archive/attachments"))).await;
    assert_eq!(browser.get(&urls[1]).await.status, 404);
    assert!(laptop.run(0, &IMPORT).await.contains("adr/big.png was left out"));
}

#[testkit::test(slow)]
async fn a_restricted_designs_file_is_only_for_its_readers(db: PgPool) {
    let world = World::new(db).await;
    let admin = world.admin().await;
    let laptop = Laptop::with_token(&world, &admin.token).await;
    laptop.write("old/README.md", "# Decisions\n\n[A table](pay.pdf)\n");
    laptop.run(0, &IMPORT).await;
    laptop.write("old/1-pay.md", "# Pay\n\n[Table](pay.pdf)\n");
    laptop.write("old/pay.pdf", "%PDF-1.4");
    laptop.run(0, &[&IMPORT[..], &["--restricted"]].concat()).await;
    laptop.write("old/2-open.md", "# Open\n\nAlso [this](pay.pdf).\n");
    assert!(laptop.run(0, &IMPORT).await.contains("A restricted design has this file"));
    let copy = json!({ "parent": "2-open.md", "address": "pay.pdf", "path": "pay.pdf", "content": "JVBERi0xLjQ=" });
    assert_eq!(admin.post("/teams/payments/archive/attachments", copy).await.status, 409);
    let id = admin.get("/teams/payments/archive").await.json::<Value>()["attachments"][0]["id"].take();
    let url = format!("/teams/payments/attachments/{}", id.as_str().unwrap());
    assert_eq!(admin.person.browser.get(&url).await.status, 200);
    assert_eq!(world.ada.person.browser.get(&url).await.status, 404);
    for address in ["archive".into(), format!("archive/files?after={}", id.as_str().unwrap())] {
        assert_eq!(world.ada.get(&format!("/teams/payments/{address}")).await.json::<Value>()["attachments"], json!([]));
    }
}

#[testkit::test(slow)]
async fn the_repositorys_own_addresses_lead_to_what_was_imported(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::with_token(&world, &world.admin().await.token).await;
    let own = "https://git.example.org/org/repo/src/branch/main/docs";
    let away =
        [format!("{own}/main.rs"), own.replace("repo", "other") + "/2-b.md", own.replace("branch/main", "commit/0123abcd") + "/2-b.md"];
    let text = format!(
        "\u{feff}# A\r\n\r\n[B]({own}/2-b.md#why),\u{a0}see {own}/3-c. ![Flow]({own}/f.png?raw=true) [Paper]({own}/p.pdf)\r\n\r\n{}\r\n",
        away.join(" ")
    );
    for (path, content) in [("1-a.md", &*text), ("2-b.md", "# B\n\n## Why\n"), ("3-c/README.md", "# C\n"), ("p.pdf", "%PDF-1.4")] {
        laptop.write(&format!("old/{path}"), content);
    }
    laptop.write("old/f.png", picture(7));
    assert!(!laptop.run(0, &IMPORT).await.contains("other hosts"));
    let page = world.ada.person.browser.get("/teams/payments/designs/1").await.text;
    let here = ["files/2-b.md#s-why", "files/3-c/README.md", "attachments/"].map(|end| format!("/teams/payments/{end}"));
    for href in here.iter().chain(&away) {
        assert!(page.contains(&format!("href=\"{href}")), "{href}");
    }
    assert!(page.contains("<img src=\"/pictures/"));
    laptop.run(0, &["export", "payments", "new"]).await;
    assert_eq!((laptop.read("new/1-a.md"), laptop.read("new/p.pdf")), (text, "%PDF-1.4".into()));
    assert!(laptop.run(0, &IMPORT).await.contains("Unchanged: 3."));
}
