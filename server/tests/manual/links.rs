//! Links as a code host follows them: to files of the repository, and to their headings.

use std::path::Path;

use pulldown_cmark::{Event, Tag};

use crate::manual::{Page, ROOT, assert_no_faults, example, pages, read};

fn links(page: &Page) -> Vec<String> {
    let target = |event| match event {
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => Some(dest_url.into_string()),
        _ => None,
    };
    page.events().filter_map(target).collect()
}

/// Quorum's anchors are GitHub's behind a prefix.
fn has_heading(text: &str, anchor: &str) -> bool {
    render::document(text).headings.iter().any(|heading| heading.anchor == format!("s-{anchor}"))
}

fn dead_links(page: &Page) -> Vec<String> {
    let is_alive = |link: &str| match link.split_once('#') {
        Some(("", anchor)) => has_heading(&page.text, anchor),
        parts => {
            let file = Path::new(ROOT).join(page.path.with_file_name(parts.map_or(link, |(file, _)| file)));
            file.exists() && parts.is_none_or(|(_, anchor)| has_heading(&read(&file), anchor))
        }
    };
    links(page).into_iter().filter(|link| !link.starts_with("https://") && !is_alive(link)).collect()
}

#[test]
fn every_link_leads_to_a_file_and_a_heading() {
    assert_no_faults(dead_links);
    let page =
        example("# Top\n[a](#top) [b](#end) [c](../README.md#run-it) [d](../README.md#walk-it) [e](lost.md) ![f](pictures/lost.webp)");
    assert_eq!(dead_links(&page), ["#end", "../README.md#walk-it", "lost.md", "pictures/lost.webp"]);
}

#[test]
fn the_index_lists_every_page() {
    let (index, others): (Vec<Page>, Vec<Page>) =
        pages().into_iter().filter(|page| page.path.starts_with("docs")).partition(|page| page.path.ends_with("index.md"));
    let listed = links(&index[0]);
    for page in others {
        assert!(listed.iter().any(|link| page.path.ends_with(link)), "docs/index.md lacks {}", page.path.display());
    }
}
