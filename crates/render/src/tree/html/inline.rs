//! HTML inside a line: formatting, links, anchors and pictures.

use std::ops::Range;
use std::sync::Arc;

use crate::parse::raw::Tag;
use crate::structure::slugs;
use crate::tree::builder::{Builder, Opened};
use crate::tree::picture_size::WantedSize;
use crate::tree::{Align, BlockKind, Inline, InlineMark, Picture, Theme};

/// GitHub allows these, and they change nothing that we show.
const WITHOUT_EFFECT: [&str; 11] = ["abbr", "col", "colgroup", "font", "mark", "picture", "span", "tbody", "tfoot", "thead", "wbr"];

impl Builder<'_> {
    /// Adds what an inline tag stands for. Returns false if it is none.
    pub(super) fn inline_tag(&mut self, tag: &mut Tag<'_>, span: &Range<usize>) -> bool {
        match (tag.name.as_str(), tag.is_end) {
            ("br", _) => {
                self.html_leaf(span.start);
                self.add(Inline::Break, span.start);
            }
            ("a", true) => self.marks.pop_raw(|mark| matches!(mark, InlineMark::Link { .. })),
            ("a", false) => self.open_link(tag, span),
            ("img", false) if tag.picture().is_some_and(|address| !address.is_empty()) => self.html_picture(tag, span),
            ("source", false) => self.note_source(tag, span),
            ("img", true) => {}
            ("code", _) if matches!(self.top(), BlockKind::Code(_)) => {}
            (name, is_end) => match mark_of(name) {
                Some(mark) if is_end => self.marks.pop_raw(|open| *open == mark),
                Some(mark) => self.marks.push_raw(mark),
                None if name == "span" => self.anchor(tag, span),
                None => return WITHOUT_EFFECT.contains(&name),
            },
        }
        true
    }

    fn open_link(&mut self, tag: &mut Tag<'_>, span: &Range<usize>) {
        self.anchor(tag, span);
        let Some(href) = tag.take("href", |address| self.targets.href(address).filter(|_| !self.marks.in_link())) else { return };
        let (href, title): (Arc<str>, _) = (href.into(), tag.take_text("title").unwrap_or_default());
        self.links.push((span.clone(), Arc::clone(&href)));
        self.marks.push_raw(InlineMark::Link { href, title: title.into(), image: false });
    }

    fn anchor(&mut self, tag: &mut Tag<'_>, span: &Range<usize>) {
        let mut names: Vec<String> = ["name", "id"].into_iter().filter_map(|key| tag.take_text(key)).collect();
        names.dedup();
        for name in names {
            self.html_leaf(span.start);
            if self.marks.push(InlineMark::Anchor(slugs::id(&name).into())) {
                self.inexact_text(format!("#{name}").into(), span.clone());
                self.marks.pop();
            }
        }
    }

    /// Remembers a `<picture>`'s variant for a theme until its `<img>` comes.
    fn note_source(&mut self, tag: &mut Tag<'_>, span: &Range<usize>) {
        let Some(picture) = tag.picture().and_then(|address| self.find_picture(address, "", span.clone())) else { return };
        let theme = if tag.get("media").is_some_and(|media| media.contains("dark")) { Theme::Dark } else { Theme::Light };
        tag.take("srcset", |set| (!set.contains([' ', ','])).then_some(()));
        tag.take_text("media");
        self.sources.push(Picture { theme: Some(theme), ..picture });
    }

    fn html_picture(&mut self, tag: &mut Tag<'_>, span: &Range<usize>) {
        self.html_leaf(span.start);
        let [address, alt] = ["src", "alt"].map(|name| tag.take_text(name).unwrap_or_default());
        let Some(picture) = self.find_picture(&address, "", span.clone()) else {
            let opened = self.start_image(&address, "", span.clone());
            if !alt.is_empty() {
                self.inexact_text(alt.into(), span.clone());
            }
            if let Opened::Image(runs, address, span) = opened {
                self.end_image(runs, address, span);
            }
            return;
        };
        let (title, align) = (tag.take_text("title").unwrap_or_default(), tag.take("align", Align::from_attribute).unwrap_or(Align::None));
        let wanted = WantedSize::take(tag, picture.size);
        for variant in variants(picture, std::mem::take(&mut self.sources)) {
            let (alt, title) = (alt.clone(), title.clone());
            self.add(Inline::Picture(Box::new(wanted.apply(Picture { align, alt, title, span: span.clone(), ..variant }))), span.start);
        }
    }
}

fn mark_of(name: &str) -> Option<InlineMark> {
    Some(match name {
        "b" | "strong" => InlineMark::Strong,
        "i" | "em" | "var" | "cite" => InlineMark::Emphasis,
        "s" | "del" | "strike" => InlineMark::Strike,
        "code" | "tt" | "samp" => InlineMark::Code,
        // Not `ins`, which marks insertions in a diff.
        "u" | "ins" => InlineMark::Tag("u"),
        _ => InlineMark::Tag(["kbd", "small", "sub", "sup"].into_iter().find(|known| *known == name)?),
    })
}

/// Returns a picture for each theme, or the one picture that both have.
fn variants(fallback: Picture, mut sources: Vec<Picture>) -> Vec<Picture> {
    if sources.iter().all(|source| source.address == fallback.address) {
        return vec![fallback];
    }
    let lacking = [Theme::Light, Theme::Dark].into_iter().find(|theme| sources.iter().all(|source| source.theme != Some(*theme)));
    if lacking.is_some() || sources.iter().all(|source| source.address != fallback.address) {
        sources.push(Picture { theme: lacking.or(Some(Theme::Neither)), ..fallback });
    }
    sources
}
