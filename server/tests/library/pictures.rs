//! Pictures: who can upload and see them, and how they are stored.

use image::ImageFormat;
use model::role::Role;
use model::token::Scope;
use pictures::{MAX_UPLOAD_BYTES, PictureStore};
use reqwest::{Body, Method};
use serde_json::Value;
use service::PictureStorage;
use sqlx::PgPool;
use time::Duration;

use crate::common::{Browser, Person, Server, ServerOptions, TestResponse, picture};

/// Uploads a picture, as a page does.
async fn upload(person: &Person, bytes: impl Into<Body>) -> TestResponse {
    TestResponse::send(person.browser.request(Method::POST, "/teams/payments/pictures").body(bytes)).await
}

/// Uploads a picture, asserts success and returns its address.
async fn upload_ok(person: &Person, bytes: impl Into<Body>) -> String {
    let answer = upload(person, bytes).await;
    assert_eq!(answer.status, 201, "{}", answer.text);
    answer.json::<Value>()["address"].as_str().expect("an address").to_owned()
}

/// Returns the detail of a problem response.
fn detail(answer: &TestResponse) -> String {
    let problem: Value = serde_json::from_str(&answer.text).unwrap_or_else(|_| panic!("{} {}", answer.status, answer.text));
    problem["detail"].as_str().expect("a detail").to_owned()
}

async fn bytes(browser: &Browser, address: &str) -> Vec<u8> {
    let answer = browser.request_without_origin(Method::GET, address).send().await.expect("an answer");
    assert_eq!(answer.status(), 200);
    answer.bytes().await.expect("bytes").to_vec()
}

/// Starts a server with the team Payments and an editor.
async fn set_up(db: PgPool, pictures: PictureStorage) -> (Server, Person) {
    let server = Server::start_with(db, ServerOptions { pictures, ..ServerOptions::default() }).await;
    let team = server.create_team("payments").await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    (server, ada)
}

#[testkit::test]
async fn only_a_teams_members_can_see_its_pictures(db: PgPool) {
    let (server, ada) = set_up(db, PictureStorage::default()).await;
    let address = upload_ok(&ada, picture(1)).await;
    assert!(address.starts_with("/pictures/") && address.ends_with("-2x1.png"), "{address}");
    let team = server.create_team("elsewhere").await;
    let outsider = server.create_member(team, "bo", Role::Admin).await;
    let nothing = address.replace("-2x1", "-2x2");
    for browser in [&outsider.browser, &ada.browser] {
        let missing = browser.get(&nothing).await;
        assert_eq!(missing.problem_code(), "not-found", "another size is another name");
    }
    let hidden = outsider.browser.get(&address).await;
    assert_eq!((hidden.status, hidden.text), (404, outsider.browser.get(&nothing).await.text), "the same answer");
    assert_eq!(server.browser().get(&address).await.problem_code(), "signed-out");

    // Uploading the same picture to their own team gives them access at the same address.
    let answer = TestResponse::send(outsider.browser.request(Method::POST, "/teams/elsewhere/pictures").body(picture(1))).await;
    assert_eq!(answer.json::<Value>()["address"], address);
    assert_eq!(outsider.browser.get(&address).await.status, 200);
    sqlx::query("delete from members where account = $1").bind(ada.account.0).execute(&server.db).await.expect("gone");
    assert_eq!(ada.browser.get(&address).await.status, 404, "whoever leaves loses them");
    sqlx::query("delete from teams where slug = 'elsewhere'").execute(&server.db).await.expect("gone");
    assert_eq!(server.count_rows("pictures").await, 1, "a team's go with it");
}

#[testkit::test]
async fn commenters_can_upload_pictures_and_viewers_cannot(db: PgPool) {
    let (server, ada) = set_up(db, PictureStorage::default()).await;
    let team = sqlx::query_scalar("select id from teams").fetch_one(&server.db).await.map(model::ids::TeamId).expect("a team");
    let viewer = server.create_member(team, "vi", Role::Viewer).await;
    let commenter = server.create_member(team, "co", Role::Commenter).await;
    let address = upload_ok(&commenter, picture(2)).await;
    assert_eq!(upload(&viewer, picture(3)).await.problem_code(), "forbidden");
    assert_eq!(viewer.browser.get(&address).await.status, 200);

    let api = "/api/v1/teams/payments/pictures";
    let program = async |person: &Person, scope| server.create_token(person, team, scope).await;
    let post = |token: &str| ada.browser.request_without_origin(Method::POST, api).bearer_auth(token).body(picture(4));
    assert_eq!(TestResponse::send(post(&program(&ada, Scope::Read).await)).await.problem_code(), "forbidden");
    assert_eq!(TestResponse::send(post(&program(&viewer, Scope::Write).await)).await.problem_code(), "forbidden");
    let token = program(&commenter, Scope::Write).await;
    let added: Value = TestResponse::send(post(&token)).await.json();
    assert_eq!((&added["width"], &added["height"]), (&2.into(), &1.into()));
    let path = format!("/api/v1{}", added["address"].as_str().expect("an address"));
    let shown = TestResponse::send(server.browser().request_without_origin(Method::GET, &path).bearer_auth(&token)).await;
    assert_eq!((shown.status, shown.header("content-type")), (200, "image/png"));
    assert_eq!(server.browser().get(&path).await.problem_code(), "signed-out");
}

#[testkit::test]
async fn another_sites_page_cannot_upload_a_picture(db: PgPool) {
    let (server, ada) = set_up(db, PictureStorage::default()).await;
    let foreign = ada
        .browser
        .request_without_origin(Method::POST, "/teams/payments/pictures")
        .header("origin", "https://evil.example")
        .body(picture(1));
    assert_eq!(TestResponse::send(foreign).await.status, 403);
    assert_eq!(
        TestResponse::send(ada.browser.request_without_origin(Method::POST, "/teams/payments/pictures").body(picture(1))).await.status,
        403
    );
    assert_eq!(server.count_rows("pictures").await, 0);
}

#[testkit::test]
async fn a_pictures_type_is_detected_from_its_bytes(db: PgPool) {
    let (server, ada) = set_up(db, PictureStorage::default()).await;
    let declared =
        |kind: &str, bytes: Vec<u8>| ada.browser.request(Method::POST, "/teams/payments/pictures").header("content-type", kind).body(bytes);
    let answer = TestResponse::send(declared("image/jpeg", picture(9))).await;
    let address = answer.json::<Value>()["address"].as_str().expect("an address").to_owned();
    assert_eq!(ada.browser.get(&address).await.header("content-type"), "image/png");
    let page = TestResponse::send(declared("image/png", b"<!doctype html><script>alert(1)</script>".to_vec())).await;
    assert_eq!((page.status, page.problem_code()), (422, "invalid".into()));
    let drawing = TestResponse::send(declared("image/png", b"<svg xmlns='http://www.w3.org/2000/svg'/>".to_vec())).await;
    assert!(drawing.text.contains("-300x150.svg"), "{}", drawing.text);
    assert_eq!(server.count_rows("pictures").await, 2);
}

#[testkit::test]
async fn oversized_pictures_are_refused_early(db: PgPool) {
    let (server, ada) = set_up(db, PictureStorage::default()).await;
    let announced = upload(&ada, vec![0; MAX_UPLOAD_BYTES + 1]).await;
    assert_eq!((announced.status, announced.text.contains("larger than the limit of 5 MB")), (413, true), "{}", announced.text);
    let pieces = (0..=MAX_UPLOAD_BYTES / 1_000).map(|_| Ok::<_, std::io::Error>(vec![0; 1_000]));
    let unannounced = upload(&ada, Body::wrap_stream(futures::stream::iter(pieces))).await;
    assert_eq!(detail(&unannounced), "This picture is larger than 5 MB. Make it smaller, or save it as a JPEG, and try again.");
    // A few kilobytes that would decode to far more.
    let mut bomb = std::io::Cursor::new(Vec::new());
    let large = image::GrayImage::new(5_000, 5_001);
    large.write_to(&mut bomb, ImageFormat::Png).expect("a picture");
    let answer = upload(&ada, bomb.into_inner()).await;
    assert_eq!(
        (answer.status, detail(&answer)),
        (413, "This picture has more than 25 million pixels. Make it smaller and try again.".into())
    );
    assert_eq!(server.count_rows("pictures").await, 0);
}

#[testkit::test]
async fn the_same_picture_is_stored_once(db: PgPool) {
    let (server, ada) = set_up(db, PictureStorage::default()).await;
    let first = upload_ok(&ada, picture(5)).await;
    assert_eq!(upload_ok(&ada, picture(5)).await, first);
    assert_ne!(upload_ok(&ada, picture(6)).await, first);
    assert_eq!(server.count_rows("pictures").await, 2);
}

#[testkit::test]
async fn a_picture_is_served_with_restrictive_headers(db: PgPool) {
    let (_server, ada) = set_up(db, PictureStorage::default()).await;
    let address = upload_ok(&ada, picture(7)).await;
    let answer = ada.browser.get(&address).await;
    for (name, value) in [
        ("content-type", "image/png"),
        ("x-content-type-options", "nosniff"),
        ("content-security-policy", "sandbox; default-src 'none'"),
        ("cross-origin-resource-policy", "same-origin"),
        ("cache-control", "private, no-cache"),
    ] {
        assert_eq!(answer.header(name), value);
    }
    let etag = answer.header("etag").to_owned();
    assert_eq!(etag, format!("\"{}\"", &address["/pictures/".len()..][..64]));
    let again = TestResponse::send(ada.browser.request_without_origin(Method::GET, &address).header("if-none-match", &etag)).await;
    assert_eq!((again.status, again.text.as_str()), (304, ""));
}

#[testkit::test]
async fn a_teams_quota_and_a_persons_upload_rate_are_limited(db: PgPool) {
    let (server, ada) = set_up(db, PictureStorage::new(None, 0)).await;
    let full = upload(&ada, picture(1)).await;
    assert_eq!((full.status, full.problem_code()), (409, "no-room".into()));
    assert!(detail(&full).contains("--pictures-per-team"));
    for _ in 1..200 {
        assert_eq!(upload(&ada, picture(1)).await.status, 409);
    }
    sqlx::query("update rate_limits set tokens = 0").execute(&server.db).await.expect("all of them taken");
    assert_eq!(upload(&ada, picture(1)).await.status, 429);
    server.advance_clock(Duration::seconds(16));
    assert_eq!(upload(&ada, picture(1)).await.status, 409);
}

#[testkit::test]
async fn pictures_in_the_database_stay_available_after_adding_an_object_store(db: PgPool) {
    let folder = std::env::temp_dir().join(format!("quorum-pictures-{}", platform::clock::fresh_id()));
    std::fs::create_dir(&folder).expect("a folder");
    let (before, ada) = set_up(db.clone(), PictureStorage::default()).await;
    let in_row = upload_ok(&ada, picture(1)).await;
    drop(before);
    let store = PictureStore::open(&url::Url::from_directory_path(&folder).expect("a URL"), &[]).expect("a store");
    let server = Server::start_with(db, ServerOptions { pictures: PictureStorage::new(Some(store), 1), ..ServerOptions::default() }).await;
    let ada = Person { browser: server.signed_in_browser(ada.account).await, ..ada };
    let in_store = upload_ok(&ada, picture(2)).await;
    for (address, shade) in [(&in_row, 1), (&in_store, 2)] {
        let shown = image::load_from_memory(&bytes(&ada.browser, address).await).expect("a picture").to_luma8();
        assert_eq!(shown.get_pixel(0, 0).0, [shade]);
    }
    let rows: i64 = sqlx::query_scalar("select count(*) from pictures where bytes is null").fetch_one(&server.db).await.expect("a count");
    assert_eq!(rows, 1);
    std::fs::remove_dir_all(&folder).expect("gone");
    assert_eq!(ada.browser.get(&in_store).await.problem_code(), "unavailable", "the store is away");
    assert_eq!(ada.browser.get(&in_row).await.status, 200);
    assert_eq!(upload(&ada, picture(3)).await.status, 201, "a folder is made anew");
}

#[testkit::test]
async fn removing_a_picture_deletes_only_that_teams_file_and_only_an_admin_brings_it_back(db: PgPool) {
    let folder = tempfile::TempDir::new().expect("a folder");
    let store = PictureStore::open(&url::Url::from_directory_path(folder.path()).expect("a URL"), &[]).expect("a store");
    let server = Server::start_with(db, ServerOptions { pictures: PictureStorage::new(Some(store), 1), ..ServerOptions::default() }).await;
    let (team, elsewhere) = (server.create_team("payments").await, server.create_team("elsewhere").await);
    let (ada, al) = (server.create_member(team, "ada", Role::Editor).await, server.create_member(team, "al", Role::Admin).await);
    let bo = server.create_member(elsewhere, "bo", Role::Editor).await;
    let address = upload_ok(&ada, picture(1)).await;
    TestResponse::send(bo.browser.request(Method::POST, "/teams/elsewhere/pictures").body(picture(1))).await.assert_ok();
    let usage = async || al.rpc("pictures/usage", &[("team", "payments")]).await.json::<Value>();
    let key = usage().await["pictures"]["items"][0]["key"].take();
    al.rpc("pictures/remove", &[("team", "payments"), ("picture", key.as_str().expect("a key"))]).await.assert_ok();

    assert_eq!(usage().await["used"], 0);
    assert!(!folder.path().join(team.to_string()).join(&address[10..]).exists());
    assert!(ada.browser.get(&address).await.text.contains("Picture removed"));
    let recorded = "select count(*) from security_events where action = 'picture_removed'";
    assert_eq!(sqlx::query_scalar::<_, i64>(recorded).fetch_one(&server.db).await.expect("a count"), 1);
    assert_eq!(upload(&ada, picture(1)).await.problem_code(), "removed");
    let theirs = bytes(&bo.browser, &address).await;
    upload_ok(&al, picture(1)).await;
    assert_eq!(bytes(&ada.browser, &address).await, theirs);
}

#[testkit::test]
async fn a_damaged_photograph_is_repaired_by_its_original_or_by_a_download_of_it(db: PgPool) {
    let (server, ada) = set_up(db, PictureStorage::default()).await;
    let mut original = std::io::Cursor::new(Vec::new());
    let pixels = image::RgbImage::from_fn(32, 32, |x, y| image::Rgb([x * 7, y * 5, x * y].map(|value| value.to_le_bytes()[0])));
    pixels.write_to(&mut original, ImageFormat::Jpeg).expect("a JPEG");
    let original = original.into_inner();
    for (first, again) in [("?exact=true", Some(original.clone())), ("", None)] {
        let request = ada.browser.request(Method::POST, &format!("/teams/payments/pictures{first}")).body(original.clone());
        let address = TestResponse::send(request).await.json::<Value>()["address"].as_str().expect("an address").to_owned();
        let stored = bytes(&ada.browser, &address).await;
        sqlx::query("update pictures set bytes = 'damaged'").execute(&server.db).await.expect("damaged");
        assert!(detail(&ada.browser.get(&address).await).contains("Upload it again"));
        assert_eq!(upload_ok(&ada, again.unwrap_or_else(|| stored.clone())).await, address);
        assert_eq!(bytes(&ada.browser, &address).await, stored);
    }
}

#[testkit::test]
async fn texts_and_comments_show_pictures(db: PgPool) {
    let (server, ada) = set_up(db, PictureStorage::default()).await;
    let address = upload_ok(&ada, picture(8)).await;
    let markdown = format!("# Ledger\n\n![The *plan*]({address})\n");
    let form = serde_json::json!({ "team": "payments", "title": "", "markdown": markdown });
    TestResponse::send(ada.browser.request(Method::POST, "/rpc/designs/import").json(&form)).await.assert_ok();
    let page = ada.browser.get("/teams/payments/designs/1/proposals/1/read").await;
    let shown = format!("<img src=\"{address}\" width=\"2\" height=\"1\" alt=\"The plan\" loading=\"lazy\" decoding=\"async\"");
    assert!(page.text.contains(&shown), "{}", page.text);
    let policy = page.header("content-security-policy");
    assert!(policy.contains("img-src 'self' data: blob:;"), "{policy}");
    let proposal: uuid::Uuid = sqlx::query_scalar("select id from proposals").fetch_one(&server.db).await.expect("a proposal");
    let thread = serde_json::json!({ "thread": {
        "proposal": proposal, "place": "whole", "quote": "", "kind": "question", "body": format!("Like this? ![]({address})"),
    } });
    TestResponse::send(ada.browser.request(Method::POST, "/rpc/threads/start").json(&thread)).await.assert_ok();
    let threads = ada.rpc("threads/list", &[("proposal", &proposal.to_string())]).await;
    assert!(threads.text.contains(&format!("<img src=\\\"{address}\\\"")), "{}", threads.text);
}
