//! An export's revisions and discussions: their pictures, their pages, and what an import makes of them.

use model::file_path;
use model::picture::PictureName;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use super::fixture::Export;
use crate::common::{TestResponse, picture};
use crate::rest::fixture::{ApiClient, World};

async fn upload(who: &ApiClient, shade: u8) -> String {
    let added: Value = TestResponse::send(who.request(Method::POST, "/teams/payments/pictures").body(picture(shade))).await.json();
    added["address"].as_str().unwrap().into()
}

/// Returns the shade of each picture that an exported text shows, in the order of the text.
fn shades(export: &Export, path: &str) -> Vec<u8> {
    let addresses = export.text(path).split("![").skip(1).map(|rest| rest.split(['(', ')']).nth(1).unwrap());
    addresses
        .map(|address| image::load_from_memory(&export.files[&file_path::join(path, address)]).unwrap().to_luma8()[(0, 0)].0[0])
        .collect()
}

#[testkit::test(slow)]
async fn comments_and_revisions_keep_their_pictures_and_a_removed_one_is_named(db: PgPool) {
    let world = World::new(db).await;
    let address = "../../../../flow.png";
    let text = format!("# Ledger\n\n![]({address}) ![]({})\n", upload(&world.ada, 9).await);
    let id = world.create_design(&text).await.1;
    for shade in [1, 2] {
        world.replace_picture(1, Some(&id), address, picture(shade)).await.assert_ok();
        world.send(&id).await;
    }
    let shown = upload(&world.bo, 3).await;
    let point = json!({ "quote": "Ledger", "body": format!("See this.\n\n![Picture]({shown})"), "kind": "question" });
    world.bo.post(&format!("/proposals/{id}/threads"), point).await.assert_ok();

    let export = Export::by(&world, &world.reader).await;
    let files = ["P-1/revision-1", "P-1/revision-2", "discussion"].map(|name| shades(&export, &format!("quorum/0001/{name}.md")));
    assert_eq!(files, [vec![1, 9], vec![2, 9], vec![3]]);
    assert!(!export.has("missing-pictures"));

    world.server.service.remove_team_picture("payments", &PictureName::from_url(&shown).unwrap()).await.unwrap();
    let export = Export::by(&world, &world.reader).await;
    assert!(export.text("quorum/missing-pictures.md").ends_with(&format!("\n\n- quorum/0001{shown}\n")));
}

#[testkit::test(slow)]
async fn one_designs_long_revisions_come_in_several_pages(db: PgPool) {
    let world = World::new(db).await;
    world.send(&world.create_design("# Ledger\n").await.1).await;
    let more = "
        insert into revisions (proposal, number, title, text, content_hash, sections, state, seq, base, created_at)
        select proposal, nth, title, repeat('a', 2200000), content_hash, sections, state, seq, base, created_at
        from revisions, unnest(array[2, 3, 104]) as nth";
    sqlx::query(more).execute(&world.server.db).await.unwrap();
    let (mut pages, mut after) = (Vec::new(), json!("/"));
    while let Some(cursor) = after.as_str() {
        let mut page: Value = world.reader.get(&format!("/teams/payments/archive/files?after={cursor}")).await.json();
        let paths = page["items"].as_array().unwrap().iter().filter_map(|file| file["path"].as_str()?.strip_prefix("quorum/0001/P-1/"));
        pages.push(paths.collect::<Vec<_>>().join(" "));
        after = page["next"].take();
    }
    pages.retain(|page| !page.is_empty());
    assert_eq!(pages, ["revision-1.md revision-2.md revision-3.md", "revision-104.md"]);
}

#[testkit::test(slow)]
async fn no_part_of_an_export_imports_its_discussion_or_its_revisions(db: PgPool) {
    let world = World::new(db).await;
    let id = world.create_design("# ADR-7: Ledger\n\nStatus: Accepted\n\nEvery payment is written twice, in one table.\n").await.1;
    world.approve_and_merge(&id).await;
    let admin = world.admin().await;
    let Export { laptop, files } = Export::by(&world, &admin).await;
    for folder in ["out/quorum/0001/P-1", "out/quorum/0001", "out/quorum", "out", "out.zip"] {
        let printed = laptop.run(0, &["import", "payments", folder, "--yes"]).await;
        assert!(printed.contains("An export wrote it.") && !printed.contains("New designs") && !printed.contains("Kept as"), "{printed}");
    }
    let (service, team) = (&world.server.service, || "payments".to_owned());
    let texts = files.iter().filter_map(|(path, bytes)| Some((path.strip_prefix("quorum/0001/")?, str::from_utf8(bytes).unwrap())));
    let texts: Vec<_> = texts.map(|(path, text)| archive::TextFile { path: path.into(), text: text.replace('\n', "\r\n") }).collect();
    let paths: Vec<String> = texts.iter().map(|file| file.path.clone()).collect();
    let facts = service.call(&admin.person.caller(), archive::DescribeFiles { team: team(), files: texts, paths: paths.clone() }).await;
    let entry = |(path, facts)| archive::Entry { path, facts: Some(facts), ..archive::Entry::default() };
    let entries = paths.into_iter().zip(facts.unwrap()).map(entry).collect();
    let in_browser = service.call(&admin.person.caller(), archive::PlanImport { team: team(), entries }).await.unwrap().rows;
    assert_eq!(in_browser.iter().map(|row| (row.action, row.can_create)).collect::<Vec<_>>(), [(archive::Action::Skip, false); 2]);
    for (table, rows) in [("designs", 1), ("proposals", 1), ("kept_files", 0)] {
        assert_eq!(world.server.count_rows(table).await, rows, "{table}");
    }
}
