//! Obsidian's `[[Page]]` and `![[picture.png]]`, and Notion's web addresses of exported pages, become relative links.

use std::collections::HashMap;

use model::file_path::{self, FileKind};
use model::sentence::join_with_others;

use super::Verbatim;
use crate::{decode, names};

/// No link's name, heading and words are longer together, in bytes.
const MAX_LINK: usize = 500;
/// A warning names this many links.
const MAX_NAMED: usize = 3;

/// An archive's paths, by the names that links give: a file's name in lower case and without `.md`, or the id of a Notion page.
#[derive(Default)]
pub struct Paths(HashMap<String, Vec<String>>);

impl Paths {
    pub fn new<'a>(paths: impl IntoIterator<Item = &'a String>) -> Self {
        let mut all = Self::default();
        for path in paths {
            let name = key(file_path::name(path));
            for name in names::split_notion_id(&name).map(|(_, id)| id).into_iter().chain([name.as_str()]) {
                all.0.entry(name.to_owned()).or_default().push(path.clone());
            }
        }
        all
    }

    /// Of several files with one name, only the one in the text's own folder or at the exact path is sure.
    fn find(&self, from: &str, target: &str) -> Option<&str> {
        let wanted = key(&decode::path(target));
        let beside = key(&file_path::join(from, &wanted));
        let named = self.0.get(file_path::name(&wanted))?;
        let exact = [&beside, &wanted].into_iter().find_map(|exact| named.iter().find(|path| key(path) == *exact));
        let mut others = named.iter().filter(|path| !wanted.contains('/') || key(path).ends_with(&format!("/{wanted}")));
        exact.or_else(|| others.next().filter(|_| others.next().is_none())).map(String::as_str)
    }
}

fn key(name: &str) -> String {
    name.to_lowercase().trim_end_matches(".md").to_owned()
}

/// Returns the text, and warnings about the links that could not be carried over.
pub fn convert(path: &str, text: &str, paths: &Paths) -> (String, Vec<String>) {
    let verbatim = Verbatim::of(text);
    let (mut out, mut done, mut unknown, mut embedded) = (String::new(), 0, Vec::new(), Vec::new());
    let mut starts: Vec<usize> = text.match_indices("[[").chain(text.match_indices("](https://")).map(|(at, _)| at).collect();
    starts.sort_unstable();
    for at in starts {
        if at < done || verbatim.contains(at) || text[..at].ends_with('\\') {
            continue;
        }
        let rest = &text[at + 2..text.floor_char_boundary(at + MAX_LINK)];
        if text[at..].starts_with(']') {
            if let Some((length, page)) = notion_page(rest, path, paths) {
                out.extend([&text[done..at + 2], &address(path, page)]);
                done = at + 2 + length;
            }
            continue;
        }
        // `[[1]](https://…)` is an ordinary link.
        let found = rest.split_once("]]").filter(|(inner, after)| !inner.contains(['\n', '[']) && !after.starts_with(['(', '[']));
        let Some((inner, _)) = found else { continue };
        let is_embedded = text[..at].ends_with('!');
        let Some(link) = wiki_link(inner, is_embedded, path, paths) else {
            unknown.extend(is_embedded.then(|| format!("![[{inner}]]")).or_else(|| inner.contains(' ').then(|| format!("[[{inner}]]"))));
            continue;
        };
        embedded.extend((is_embedded && !link.starts_with('!')).then(|| inner.to_owned()));
        out.extend([&text[done..at - usize::from(is_embedded)], &link]);
        done = at + inner.len() + 4;
    }
    let warn = |what: &str, mut named: Vec<String>| {
        let more = named.drain(named.len().min(MAX_NAMED)..).count();
        (!named.is_empty()).then(|| format!("{what}: {}.", join_with_others(named, more)))
    };
    let warnings = [warn("Links that name no single file, and stay as typed", unknown), warn("Embedded files that became links", embedded)];
    (out + &text[done..], warnings.into_iter().flatten().collect())
}

/// Returns the length of a Notion address at the start of a text, and the page that it names.
fn notion_page<'p>(rest: &str, from: &str, paths: &'p Paths) -> Option<(usize, &'p str)> {
    let (url, _) = rest.split_once(')')?;
    let (host, page) = url.strip_prefix("https://")?.split(['?', '#']).next()?.split_once('/')?;
    let is_notions = ["notion.so", "notion.site", "notion.com"].iter().any(|known| host.ends_with(known));
    Some((url.len(), paths.find(from, page.rsplit(['-', '/']).next().filter(|id| is_notions && id.len() == 32)?)?))
}

/// `inner` is such as `Page#Heading|words`. In a table, its pipe is escaped.
fn wiki_link(inner: &str, is_embedded: bool, from: &str, paths: &Paths) -> Option<String> {
    let (target, words) = inner.split_once('|').map_or((inner, ""), |(target, words)| (target.trim_end_matches('\\'), words.trim()));
    let (name, place) = target.split_once('#').map_or((target.trim(), ""), |(name, place)| (name.trim(), place));
    let file = if name.is_empty() { (!place.is_empty()).then_some(from)? } else { paths.find(from, name)? };
    if is_embedded && FileKind::of(file) == FileKind::Picture {
        // Digits give the picture's size.
        let is_size = words.bytes().all(|byte| byte.is_ascii_digit() || byte == b'x');
        return Some(format!("![{}]({})", if is_size { "" } else { words }, address(from, file)));
    }
    // A link to a block leads to the block's page.
    let heading = place.rsplit('#').next().filter(|heading| !heading.is_empty() && !heading.starts_with('^'));
    let shown = if words.is_empty() {
        [name].into_iter().chain(heading).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" > ")
    } else {
        words.into()
    };
    let file = if name.is_empty() && heading.is_some() { String::new() } else { address(from, file) };
    let anchor = heading.map_or_default(|heading| format!("#{}", render::slug(heading)));
    Some(format!("[{}]({file}{anchor})", if shown.is_empty() { place } else { &shown }))
}

fn address(from: &str, to: &str) -> String {
    let (folders, parts): (Vec<&str>, Vec<&str>) = (file_path::folder(from).split_terminator('/').collect(), to.split('/').collect());
    let shared = folders.iter().zip(&parts[..parts.len() - 1]).take_while(|(one, other)| one == other).count();
    "../".repeat(folders.len() - shared) + &file_path::encode(&parts[shared..].join("/"))
}
