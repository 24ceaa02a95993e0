//! Exports in which several files want the same path.

use std::io::Cursor;

use model::file_path;
use serde_json::{Value, json};
use sqlx::PgPool;
use zip::ZipArchive;

use crate::common::{TestResponse, picture};
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

mod discussions;
mod fixture;
mod revisions;

/// A design's path, its text, and the key of each picture in the order of the text with the shade of its pixels.
type Design = (&'static str, &'static str, &'static [(&'static str, u8)]);

const DESIGNS: [Design; 9] = [
    ("1.md", "# A\n\n![](img/caf%C3%A9.png)\n", &[("img/café.png", 1)]),
    ("2.md", "# B\n\n`img/café.png` ![][x] <img src=\"./img/café.png?raw=1\">\n\n[x]: <img/café.png> 'X'\n", &[("img/café.png", 2)]),
    ("3.md", "# C\n\n![](IMG/Café.png)\n", &[("IMG/Café.png", 3)]),
    ("4.md", "# D\n\n![](img/cafe\u{301}.png)\n", &[("img/cafe\u{301}.png", 4)]),
    ("5.md", "# E\n\n![](img/café.png)\n", &[("img/café.png", 1)]),
    ("ADR-6", "# F\n\n![](ADR-6/a.png)\n", &[("ADR-6/a.png", 5)]),
    ("7.md", "# G\n\n![](/b.png) ![](b.png)\n", &[("/b.png", 6), ("b.png", 7)]),
    ("x/8.md", "# H\n\n![](../b.png)\n", &[("../b.png", 8)]),
    ("1.MD", "# I\n", &[]),
];

#[testkit::test(slow)]
async fn every_exported_text_shows_its_own_pictures(db: PgPool) {
    let world = World::new(db).await;
    let admin = world.admin().await;
    for (path, text, shown) in DESIGNS {
        let mut pictures = json!({});
        for (key, shade) in shown {
            let upload = admin.person.browser.request(reqwest::Method::POST, "/teams/payments/pictures").body(picture(*shade));
            pictures[*key] = json!({ "url": TestResponse::send(upload).await.json::<Value>()["address"] });
        }
        let file = json!({ "path": path, "text": text, "fingerprint": "", "title": path, "state": "accepted", "pictures": pictures });
        admin.post("/teams/payments/archive/designs", file).await.assert_ok();
    }
    let laptop = Laptop::with_token(&world, &admin.token).await;
    let zipped = admin.person.browser.request(reqwest::Method::GET, "/teams/payments/export.zip").send().await.unwrap().bytes().await;
    let mut zip = ZipArchive::new(Cursor::new(zipped.unwrap())).unwrap();
    let mut names: Vec<String> = zip.file_names().map(|name| name.unwrap().to_lowercase().replace("e\u{301}", "é")).collect();
    names.sort();
    names.dedup();
    assert_eq!(names.len(), zip.len(), "macOS and Windows keep every file apart");
    zip.extract(laptop.0.path().join("zip")).unwrap();
    laptop.run(0, &["export", "payments", "command"]).await;

    let pixels = |bytes: &[u8]| image::load_from_memory(bytes).unwrap().to_rgba8();
    for folder in ["zip", "command"] {
        let read = |path: &str| laptop.read(&format!("{folder}/{path}"));
        for (path, _, expected) in &DESIGNS[..8] {
            let text = read(path);
            let mut keys = Vec::from_iter(render::picture_keys(&text));
            keys.sort_by_key(|key| render::find_picture(&text, key).map(|place| place.start));
            let shown = keys.iter().map(|key| pixels(&laptop.bytes(&format!("{folder}/{}", file_path::join(path, key)))));
            assert!(shown.eq(expected.iter().map(|(_, shade)| pixels(&picture(*shade)))), "{folder}: {text}");
        }
        assert_eq!([read("1.md"), read("5.md"), read("1-2.MD")], [DESIGNS[0].1, DESIGNS[4].1, DESIGNS[8].1]);
        assert!(read("2.md").contains("`img/café.png`") && read("README.md").contains("(1-2.MD)"));
    }
}
