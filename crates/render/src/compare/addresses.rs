//! The addresses and titles of links and pictures that changed, which the rendered text does not show by itself.

use std::collections::HashSet;
use std::ops::Range;
use std::sync::Arc;

use model::references::parse_mention;

use super::tokens::{Token, shows_its_address};
use crate::tree::{Align, Inline, InlineMark, Picture, Theme};

/// Old and new addresses, ready to be shown. One side is empty if words only gained or lost a link.
pub struct AddressChange {
    /// "link" or "picture".
    pub noun: &'static str,
    pub old: Vec<String>,
    pub new: Vec<String>,
}

/// Where a link leads, or where a picture comes from.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Target<'t> {
    noun: &'static str,
    address: &'t Arc<str>,
    /// The alternative text of a picture that is shown.
    alt: &'t str,
    title: &'t str,
    /// The path and the layout of a picture that is shown.
    shown: Option<(Option<&'t str>, Layout)>,
}

type Layout = ((u32, u32), Option<u8>, Align, Option<Theme>);

impl Target<'_> {
    /// Identifies one link in the source, because all of its runs share the address.
    fn occurrence(self) -> *const u8 {
        self.address.as_ptr()
    }

    fn describe(self) -> String {
        // A `data:` URL is long and means nothing to a reader.
        let address = if self.address.starts_with("data:") { "embedded" } else { self.address };
        let quoted = [self.alt, self.title].into_iter().filter(|text| !text.is_empty()).map(|text| format!("“{text}”"));
        let name = self.shown.and_then(|(key, _)| key).unwrap_or(address);
        let layout = self.shown.map_or_default(|(_, layout)| describe_layout(address, layout));
        std::iter::once(name.to_owned()).chain(quoted).chain(layout).collect::<Vec<_>>().join(" ")
    }
}

/// Says what HTML makes of a picture. Its address has its own size.
fn describe_layout(address: &str, ((width, height), percent, align, theme): Layout) -> Vec<String> {
    let is_scaled = address.starts_with('/') && !address.contains(&format!("-{width}x{height}."));
    let size = percent.map(|percent| format!("{percent}% wide")).or(is_scaled.then(|| format!("{width} pixels wide")));
    let theme = theme.map(|theme| match theme {
        Theme::Light => "for the light theme",
        Theme::Dark => "for the dark theme",
        Theme::Neither => "for no theme",
    });
    size.into_iter().chain((align != Align::None).then(|| align.class()).into_iter().chain(theme).map(str::to_owned)).collect()
}

/// A token can have one target of each sort, as a picture inside a link does.
const SORTS: [for<'t> fn(&Token<'t>) -> Option<Target<'t>>; 2] = [link, picture];

fn link<'t>(token: &Token<'t>) -> Option<Target<'t>> {
    token.marks().iter().find_map(|mark| match mark {
        InlineMark::Link { href, title, image } => {
            Some(Target { noun: if *image { "picture" } else { "link" }, address: href, alt: "", title, shown: None })
        }
        _ => None,
    })
}

fn picture<'t>(token: &Token<'t>) -> Option<Target<'t>> {
    if let Inline::Picture(picture) = &token.run?.content {
        let Picture { address, key, alt, title, .. } = &**picture;
        return Some(Target { noun: "picture", address, alt, title, shown: Some((key.as_deref(), picture.layout())) });
    }
    token.marks().iter().find_map(|mark| match mark {
        InlineMark::Image(address) => Some(Target { noun: "picture", address, alt: "", title: "", shown: None }),
        _ => None,
    })
}

/// Collects the changed addresses of one word diff.
pub struct Finder<'d, 't> {
    new: &'d [Token<'t>],
    /// Each link is reported once, however many changes it has.
    reported: HashSet<*const u8>,
    /// Each with the index of the new token that follows it.
    pub changes: Vec<(usize, AddressChange)>,
}

impl<'d, 't> Finder<'d, 't> {
    pub fn new(new: &'d [Token<'t>]) -> Self {
        Self { new, reported: HashSet::new(), changes: Vec::new() }
    }

    /// Compares tokens of one new run with the same tokens in the run of `old`. Returns whether a target differs.
    pub fn compare_kept(&mut self, old: &Token<'t>, new: Range<usize>) -> bool {
        let mut differs = false;
        for sort in SORTS {
            let (before, after) = (sort(old), sort(&self.new[new.start]));
            if before != after {
                differs = true;
                self.report(before.as_slice(), after.as_slice(), new.end, sort);
            }
        }
        differs
    }

    /// Compares deleted tokens with those that replace them. A link that is only added or only removed is marked with its words.
    pub fn compare_replaced(&mut self, old: &[Token<'t>], new: Range<usize>) {
        let inserted = &self.new[new.clone()];
        for sort in SORTS {
            let (before, after) = (targets(old, sort), targets(inserted, sort));
            if before.is_empty() || after.is_empty() {
                continue;
            }
            let is_evident = |token: &Token<'t>| {
                sort(token).is_none_or(|target| token.run.is_some_and(shows_its_address) || parse_mention(target.address).is_some())
            };
            let (gone, come) = (without(&before, &after), without(&after, &before));
            if !gone.is_empty() && !come.is_empty() && !old.iter().chain(inserted).all(is_evident) {
                self.report(&gone, &come, new.end, sort);
            }
        }
    }

    /// Notes a change at `end`, or after the new link if that goes on.
    fn report(&mut self, old: &[Target<'t>], new: &[Target<'t>], end: usize, sort: fn(&Token<'t>) -> Option<Target<'t>>) {
        let mut unreported = |targets: &[Target<'t>]| -> Vec<String> {
            targets.iter().filter(|target| self.reported.insert(target.occurrence())).map(|target| target.describe()).collect()
        };
        let (before, after) = (unreported(old), unreported(new));
        let Some(noun) = new.first().or(old.first()).map(|target| target.noun) else { return };
        match self.changes.last_mut() {
            // Another file at the same path.
            _ if before == after && !after.is_empty() => {
                self.changes.push((end, AddressChange { noun: "replaced picture", old: Vec::new(), new: after }));
            }
            _ if before.is_empty() && after.is_empty() => {}
            Some((at, last)) if *at >= end && after.is_empty() => last.old.extend(before),
            _ => {
                let last = new.last().map(|target| target.occurrence());
                let rest = self.new[end..].iter().take_while(|token| last.is_some() && sort(token).map(Target::occurrence) == last).count();
                self.changes.push((end + rest, AddressChange { noun, old: before, new: after }));
            }
        }
    }
}

fn targets<'t>(tokens: &[Token<'t>], sort: fn(&Token<'t>) -> Option<Target<'t>>) -> Vec<Target<'t>> {
    let mut targets: Vec<Target<'t>> = tokens.iter().filter_map(sort).collect();
    targets.dedup_by_key(|target| target.occurrence());
    targets
}

fn without<'t>(these: &[Target<'t>], others: &[Target<'t>]) -> Vec<Target<'t>> {
    let others: HashSet<&Target<'t>> = others.iter().collect();
    these.iter().filter(|target| !others.contains(target)).copied().collect()
}
