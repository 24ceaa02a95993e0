//! Tests that the manual names only what exists. `web/help.rs` tests how Help serves it.

mod commands;
mod links;

use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Options, Parser};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

/// A Markdown file, by its path in the repository.
struct Page {
    path: PathBuf,
    text: String,
}

impl Page {
    fn events(&self) -> impl Iterator<Item = Event<'_>> {
        Parser::new_ext(&self.text, Options::ENABLE_TABLES)
    }
}

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(Path::new(ROOT).join(path)).expect("a file of the repository")
}

/// Returns the pages at the top of the repository, those of `docs/`, and the text that `quorum skill` prints.
fn pages() -> Vec<Page> {
    let list = |folder: &'static str| {
        let entries = fs::read_dir(Path::new(ROOT).join(folder)).expect("a folder");
        entries.map(move |entry| Path::new(folder).join(entry.expect("an entry").file_name()))
    };
    let paths = ["", "docs", "client/src/cli"].into_iter().flat_map(list);
    paths.filter(|path| path.extension().is_some_and(|it| it == "md")).map(|path| Page { text: read(&path), path }).collect()
}

/// Fails with every fault that `find` reports for any page.
fn assert_no_faults(find: impl Fn(&Page) -> Vec<String>) {
    let name = |page: &Page| find(page).into_iter().map(|fault| format!("{}: {fault}", page.path.display())).collect::<Vec<_>>();
    let faults: Vec<String> = pages().iter().flat_map(name).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

/// Returns a page that is no file, to show that a check can fail.
fn example(text: &str) -> Page {
    Page { path: "docs/example.md".into(), text: text.into() }
}
