//! Help, which serves the pages of `docs/`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use reqwest::Method;
use sqlx::PgPool;

use crate::common::{Browser, Server};

const DOCS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs");

/// Returns each piece of a text that stands between `start` and the next `end`.
fn between<'a>(text: &'a str, start: &'a str, end: &'a str) -> impl Iterator<Item = &'a str> {
    text.split(start).skip(1).filter_map(move |rest| Some(rest.split_once(end)?.0))
}

/// Returns the `<main>` of every page that links lead to from `/help`, by its address.
async fn crawl(browser: &Browser) -> BTreeMap<String, String> {
    let (mut pages, mut waiting) = (BTreeMap::new(), vec!["/help".to_owned()]);
    while let Some(address) = waiting.pop() {
        if pages.contains_key(&address) {
            continue;
        }
        let page = browser.get(&address).await;
        assert_eq!(page.status, 200, "{address}");
        let main = between(&page.text, "<main", "</main>").next().expect("a main element").to_owned();
        let links = between(&main, " href=\"", "\"").filter(|link| link.starts_with("/help"));
        waiting.extend(links.filter_map(|link| link.split('#').next()).map(String::from));
        pages.insert(address, main);
    }
    pages
}

fn documents() -> BTreeMap<String, String> {
    let paths = fs::read_dir(DOCS).expect("docs").map(|entry| entry.expect("an entry").path());
    let read = |path: &Path| Some((path.file_name()?.to_str()?.strip_suffix(".md")?.to_owned(), fs::read_to_string(path).ok()?));
    paths.filter_map(|path| read(&path)).collect()
}

/// Returns a page's links that lead to no heading, or to an address that is neither Help nor another site.
fn dead_links(pages: &BTreeMap<String, String>, address: &str) -> Vec<String> {
    let is_dead = |link: &&str| {
        let (path, id) = link.split_once('#').unwrap_or((link, ""));
        let target = pages.get(if path.is_empty() { address } else { path });
        !target.is_some_and(|main| id.is_empty() || main.contains(&format!(" id=\"{id}\"")))
    };
    let links = between(&pages[address], "<a ", ">").filter_map(|tag| between(tag, "href=\"", "\"").next());
    links.filter(|link| !link.starts_with("https://")).filter(is_dead).map(|link| format!("{address}: {link}")).collect()
}

#[testkit::test]
async fn every_page_link_heading_and_picture_of_help_is_there(db: PgPool) {
    let server = Server::start(db).await;
    let browser = server.create_account("Ada").await.browser;
    let pages = crawl(&browser).await;
    let unreached: Vec<String> = documents().into_keys().filter(|name| !pages.contains_key(&format!("/help/{name}"))).collect();
    assert!(unreached.is_empty(), "Help's menu lacks {unreached:?}");
    let dead: Vec<String> = pages.keys().flat_map(|address| dead_links(&pages, address)).collect();
    assert!(dead.is_empty(), "{dead:#?}");

    let missing: Vec<&str> = pages.values().flat_map(|main| between(main, "class=\"image", ">")).collect();
    assert!(missing.is_empty(), "these pictures are not shown: {missing:?}");
    let pictures: BTreeSet<&str> = pages.values().flat_map(|main| between(main, "<img", ">")).collect();
    assert!(!pictures.is_empty(), "the manual has pictures");
    for tag in pictures {
        let source = between(tag, " src=\"", "\"").next().expect("a source");
        let response = browser.request(Method::GET, source).send().await.expect("a response");
        assert_eq!(response.headers()["content-type"], "image/webp", "{source}");
        let picture = image::load_from_memory(&response.bytes().await.expect("a body")).expect("a picture");
        assert!(tag.contains(&format!(" width=\"{}\" height=\"{}\"", picture.width(), picture.height())), "{tag}");
        assert!(!tag.contains(" alt=\"\""), "{source} has no description");
    }
}

#[testkit::test]
async fn earlier_addresses_of_help_work_and_nothing_else_is_served(db: PgPool) {
    let server = Server::start(db).await;
    let browser = server.create_account("Ada").await.browser;
    for (path, status) in [
        ("architecture", 200),
        ("people", 200),
        ("architecture-sample", 200),
        ("architecture-findings.md", 200),
        ("unknown", 404),
        ("..%2FREADME", 404),
        ("pictures/unknown.webp", 404),
        ("pictures/..%2Fusing.md", 404),
    ] {
        assert_eq!(browser.get(&format!("/help/{path}")).await.status, status, "{path}");
    }
}

#[test]
fn the_manual_stays_short_enough_to_finish() {
    let words = documents()["using"].split_whitespace().count();
    assert!(words <= 3_000, "docs/using.md has {words} words");
}
