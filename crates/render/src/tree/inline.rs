//! Inline events: text, marks, links and images.

use std::borrow::Cow;
use std::ops::Range;
use std::sync::Arc;

use model::picture::PictureName;
use pulldown_cmark::{CowStr, Event, Tag};

use super::builder::{Builder, Opened};
use super::{Align, Block, BlockKind, Inline, InlineMark, Picture, Run, TextSpan, picture_size};
use crate::links::allowed;
use crate::parse::embedded;

impl<'a> Builder<'a> {
    pub(super) fn inline(&mut self, event: Event<'a>, span: Range<usize>) {
        match event {
            Event::Text(text) => self.text_event(text, span),
            Event::Code(text) => self.code(&text, span),
            Event::InlineMath(tex) => self.maths(tex, span, false),
            Event::DisplayMath(tex) => self.maths(tex, span, true),
            Event::Html(html) | Event::InlineHtml(html) => self.inline_html(&html, span),
            Event::SoftBreak => self.add(Inline::SoftBreak, span.start),
            Event::HardBreak => self.add(Inline::Break, span.start),
            Event::TaskListMarker(done) => self.add(Inline::Task(done), span.start),
            Event::FootnoteReference(label) => {
                let number = self.footnote_number(&label);
                self.add(Inline::Note(cow(label), number), span.start);
            }
            Event::Rule => {
                self.open(BlockKind::Rule, span);
                self.pop();
            }
            // The caller handles these.
            Event::Start(_) | Event::End(_) => {}
        }
    }

    /// Opens a mark.
    pub(super) fn start_inline(&mut self, tag: Tag<'a>, span: Range<usize>) -> Opened {
        let mark = match tag {
            Tag::Emphasis => InlineMark::Emphasis,
            Tag::Strong => InlineMark::Strong,
            Tag::Strikethrough => InlineMark::Strike,
            Tag::Link { dest_url, title, .. } => match self.targets.href(&dest_url) {
                Some(href) if !self.marks.in_link() => InlineMark::Link { href: href.into(), title: title.as_ref().into(), image: false },
                _ => return Opened::Nothing,
            },
            Tag::Image { dest_url, title, .. } => return self.start_image(&dest_url, &title, span),
            _ => return Opened::Nothing,
        };
        if self.marks.push(mark) { Opened::Mark } else { Opened::Nothing }
    }

    /// Returns the picture at an address, if it is one that a page can show.
    pub(super) fn find_picture(&self, address: &str, title: &str, span: Range<usize>) -> Option<Picture> {
        let (key, mapped) = self.targets.picture(address).unzip();
        let ours = mapped.or_else(|| PictureName::from_url(address)).map(|name| (name.url().into(), picture_size::natural(&name)));
        let of_help = || self.targets.help.as_ref()?.find(address).map(|(url, size)| (url.into(), size));
        let (address, size) = ours.or_else(of_help).or_else(|| embedded::size(address).map(|size| (address.into(), size)))?;
        let (alt, title) = (String::new(), title.into());
        Some(Picture { address, key, size, percent: None, is_shrunk: false, align: Align::None, theme: None, alt, title, span })
    }

    /// Opens an image. An image on another host becomes a link, because loading it would tell that host who reads what.
    pub(super) fn start_image(&mut self, address: &str, title: &str, span: Range<usize>) -> Opened {
        if let Some(picture) = self.find_picture(address, title, span.clone()) {
            let runs = self.leaf(|| BlockKind::Plain, span.start).runs.len();
            return Opened::Picture(runs, Box::new(picture));
        }
        // A `data:` URL is long and means nothing to a reader.
        let address = if address.starts_with("data:") { super::UNSHOWN } else { address };
        let mark = match allowed::href(address) {
            Some(href) if allowed::is_remote(&href) && !self.marks.in_link() => {
                InlineMark::Link { href: href.into(), title: title.into(), image: true }
            }
            _ => InlineMark::Image(address.into()),
        };
        if !self.marks.push(mark) {
            return Opened::Nothing;
        }
        let at = span.start;
        Opened::Image(self.leaf(|| BlockKind::Plain, at).runs.len(), address.to_owned(), span)
    }

    /// Closes an image, using its URL as the text if it has no alternative text.
    pub(super) fn end_image(&mut self, runs: usize, address: String, span: Range<usize>) {
        if self.leaf(|| BlockKind::Plain, span.start).runs.len() == runs && !address.is_empty() {
            self.inexact_text(Cow::Owned(address), span);
        }
        self.marks.pop();
    }

    /// Closes a picture, using the runs since its start as the alternative text.
    pub(super) fn end_picture(&mut self, runs: usize, picture: Picture) {
        let at = picture.span.start;
        let alt = self.leaf(|| BlockKind::Plain, at).runs.drain(runs..).map(|run| run.plain_text()).collect();
        self.add(Inline::Picture(Box::new(Picture { alt, ..picture })), at);
    }

    /// Adds the source at `span` as text, extending the previous run if it is contiguous.
    pub(super) fn text(&mut self, span: Range<usize>) {
        let marks = self.marks.current();
        let source = self.source;
        let block = self.leaf(|| BlockKind::Plain, span.start);
        if let Some(Run { content: Inline::Text(last), marks: same }) = block.runs.last_mut()
            && last.exact
            && last.span.end == span.start
            && Arc::ptr_eq(same, &marks)
        {
            last.span.end = span.end;
            last.displayed = Cow::Borrowed(&source[last.span.clone()]);
            return;
        }
        block.runs.push(Block::exact(source, span, marks));
    }

    pub(super) fn line_break(&mut self) {
        self.add(Inline::Break, 0);
    }

    fn text_event(&mut self, text: CowStr<'a>, span: Range<usize>) {
        if self.source.get(span.clone()) == Some(&*text) {
            self.text(span);
        } else {
            self.inexact_text(cow(text), span);
        }
    }

    /// Adds text that differs from its source, such as an entity or a URL.
    pub(super) fn inexact_text(&mut self, text: Cow<'a, str>, span: Range<usize>) {
        let at = span.start;
        self.add(Inline::Text(TextSpan { displayed: text, span, exact: false }), at);
    }

    /// Adds inline code. `span` includes the backticks and any padding space inside them.
    fn code(&mut self, text: &str, span: Range<usize>) {
        let slice = &self.source[span.clone()];
        let ticks = slice.len() - slice.trim_start_matches('`').len();
        let inside = slice.get(ticks..slice.len().saturating_sub(ticks)).unwrap_or_default();
        let lead = usize::from(inside != text);
        let start = span.start + ticks + lead;
        if self.marks.push(InlineMark::Code) {
            if self.source.get(start..start + text.len()) == Some(text) {
                self.text(start..start + text.len());
            } else {
                self.inexact_text(Cow::Owned(text.to_owned()), span);
            }
            self.marks.pop();
        } else {
            self.inexact_text(Cow::Owned(text.to_owned()), span);
        }
    }

    /// Adds a formula, which maps to its source as a whole because the drawn parts have no offsets.
    pub(super) fn maths(&mut self, tex: CowStr<'a>, span: Range<usize>, display: bool) {
        // GitHub also takes a formula in backticks, which keep Markdown out of it.
        let quoted = tex.strip_prefix('`').and_then(|rest| rest.strip_suffix('`')).filter(|inside| !display && !inside.is_empty());
        let tex = quoted.map(|inside| inside.to_owned().into()).unwrap_or(tex);
        let marked = self.marks.push(InlineMark::Maths { display });
        self.inexact_text(cow(tex), span);
        if marked {
            self.marks.pop();
        }
    }

    pub(super) fn add(&mut self, what: Inline<'a>, at: usize) {
        let marks = self.marks.current();
        self.leaf(|| BlockKind::Plain, at).runs.push(Run { content: what, marks });
    }
}

impl Run<'_> {
    /// Returns the source range of text or a picture.
    pub(super) fn span(&self) -> Option<&Range<usize>> {
        match &self.content {
            Inline::Text(text) => Some(&text.span),
            Inline::Picture(picture) => Some(&picture.span),
            _ => None,
        }
    }

    /// Returns the run as plain text.
    pub fn plain_text(&self) -> String {
        match &self.content {
            Inline::Text(text) => text.displayed.to_string(),
            Inline::Picture(picture) => picture.alt.clone(),
            Inline::SoftBreak | Inline::Break => " ".into(),
            Inline::Task(_) | Inline::Note(..) => String::new(),
        }
    }
}

fn cow(text: CowStr<'_>) -> Cow<'_, str> {
    match text {
        CowStr::Borrowed(text) => Cow::Borrowed(text),
        other => Cow::Owned(other.into_string()),
    }
}
