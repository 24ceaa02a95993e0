//! Writes inline runs as HTML.

use std::fmt::Write as _;

use model::{file_path, references};

use super::{HeadingStyle, Purpose, Writer, is_link};
use crate::html::escape;
use crate::links::{glossary, help};
use crate::tree;
use crate::tree::{Inline, InlineMark, Picture, Run, TextSpan, Theme};

impl Writer<'_, '_> {
    /// Writes runs, opening and closing only the marks that change. A mark around a single text run carries that run's offsets.
    pub fn runs(&mut self, runs: &[Run<'_>]) {
        let mut open: &[InlineMark] = &[];
        for (index, run) in runs.iter().enumerate() {
            let (marks, next): (&[InlineMark], &[InlineMark]) = (&run.marks, runs.get(index + 1).map_or(&[], |next| &next.marks));
            self.switch_marks(open, marks);
            let alone = shared_marks(open, marks) < marks.len() && shared_marks(marks, next) < marks.len();
            match (&run.content, marks.last()) {
                (_, Some(InlineMark::Anchor(_))) if self.purpose == Purpose::Reading && self.headings != HeadingStyle::Bold => {}
                (Inline::Text(text), Some(mark)) if alone && !matches!(mark, InlineMark::Maths { .. }) && self.has_offsets(text) => {
                    // Reopen the mark's tag, which was just written.
                    self.out.truncate(self.out.len() - 1);
                    self.offsets(text);
                    self.out.push('>');
                    escape::content(&mut self.out, &text.displayed);
                }
                _ => self.run(run),
            }
            open = marks;
        }
        self.switch_marks(open, &[]);
    }

    /// Closes and opens marks to get from one set to the other.
    pub fn switch_marks(&mut self, from: &[InlineMark], to: &[InlineMark]) {
        let same = shared_marks(from, to);
        for mark in from[same..].iter().rev() {
            self.close_mark(mark);
        }
        for mark in &to[same..] {
            self.open_mark(mark);
        }
    }

    /// Writes a run without its marks.
    pub fn run(&mut self, run: &Run<'_>) {
        match &run.content {
            Inline::Text(text) => self.text(text),
            Inline::SoftBreak => self.out.push('\n'),
            Inline::Break => self.out.push_str("<br>"),
            Inline::Task(done) => self.task(*done),
            Inline::Picture(picture) => self.picture(picture),
            Inline::Note(_, number) if run.marks.iter().any(is_link) || self.headings == HeadingStyle::Bold => {
                let _ = write!(self.out, "<sup>{number}</sup>");
            }
            Inline::Note(_, number) => {
                let _ = write!(self.out, "<sup><a href=\"#n-{number}\">{number}</a></sup>");
            }
        }
    }

    pub(super) fn text(&mut self, text: &TextSpan<'_>) {
        if !self.has_offsets(text) {
            return escape::content(&mut self.out, &text.displayed);
        }
        self.out.push_str("<span");
        self.offsets(text);
        self.out.push('>');
        escape::content(&mut self.out, &text.displayed);
        self.out.push_str("</span>");
    }

    /// Returns whether a text gets source offsets. The remainder of a tab that the parser split has no source.
    fn has_offsets(&self, text: &TextSpan<'_>) -> bool {
        self.units.is_some() && !text.span.is_empty()
    }

    /// Writes a text's source offsets as attributes.
    pub(super) fn offsets(&mut self, text: &TextSpan<'_>) {
        let Some(units) = self.units else { return };
        self.number(" data-s=\"", units.at(text.span.start), "\"");
        if !text.exact {
            self.number(" data-e=\"", units.at(text.span.end), "\"");
        }
    }

    /// Writes a picture with its size, so that the layout does not shift when it loads.
    fn picture(&mut self, picture: &Picture) {
        let Picture { address, key, size: (width, height), percent, align, theme, alt, title, span, .. } = picture;
        // A reviewer sees every variant.
        let theme = match theme.filter(|_| self.purpose == Purpose::Reading) {
            Some(Theme::Neither) => return,
            Some(Theme::Light) => "on-light",
            Some(Theme::Dark) => "on-dark",
            None => "",
        };
        let _ = match percent {
            Some(percent) => write!(self.out, "<img src=\"{address}\" width=\"{percent}%\""),
            None => write!(self.out, "<img src=\"{address}\" width=\"{width}\" height=\"{height}\""),
        };
        self.attribute("alt", alt);
        self.out.push_str(" loading=\"lazy\" decoding=\"async\"");
        let classes = format!("{theme} {}", align.class());
        for (name, value) in [("title", title.as_str()), ("class", classes.trim()), ("data-picture", key.as_deref().unwrap_or_default())] {
            if !value.is_empty() {
                self.attribute(name, value);
            }
        }
        if let Some(units) = self.units {
            let _ = write!(self.out, " data-s=\"{}\" data-e=\"{}\"", units.at(span.start), units.at(span.end));
        }
        self.out.push('>');
    }

    /// Opens what stands for a picture that cannot be shown. A comment has no pictures by path, so none is missing there.
    fn open_image(&mut self, address: &str) {
        let is_path = |key: &String| self.headings != HeadingStyle::Bold && !file_path::is_remote(key) && key != tree::UNSHOWN;
        match file_path::picture_key(address).filter(is_path) {
            Some(key) => {
                self.out.push_str("<span class=\"image missing\"");
                self.attribute("data-picture", &key);
            }
            None => self.out.push_str("<span class=\"image\""),
        }
        self.attribute("title", address);
        self.out.push('>');
    }

    fn task(&mut self, done: bool) {
        let state = if done { "aria-label=\"done\" checked=\"\"" } else { "aria-label=\"to do\"" };
        let _ = write!(self.out, "<input type=\"checkbox\" disabled=\"\" {state}> ");
    }

    fn open_mark(&mut self, mark: &InlineMark) {
        match mark {
            InlineMark::Emphasis => self.out.push_str("<em>"),
            InlineMark::Strong => self.out.push_str("<strong>"),
            // Not `del`, which marks deletions in a diff.
            InlineMark::Strike => self.out.push_str("<s>"),
            InlineMark::Code => self.out.push_str("<code>"),
            InlineMark::Maths { display: false } => self.out.push_str("<span class=\"maths\">"),
            InlineMark::Maths { display: true } => self.out.push_str("<span class=\"maths display\">"),
            InlineMark::Raw | InlineMark::Comment => self.out.push_str("<span class=\"raw\">"),
            InlineMark::Tag(tag) => {
                let _ = write!(self.out, "<{tag}>");
            }
            InlineMark::Link { href, title, image } => self.open_link(href, title, *image),
            InlineMark::Image(address) => self.open_image(address),
            InlineMark::Anchor(id) => {
                self.out.push_str("<span class=\"raw anchor-name\"");
                self.id(id);
                self.out.push('>');
            }
        }
    }

    fn open_link(&mut self, href: &str, title: &str, image: bool) {
        let class = if image {
            " class=\"image\""
        } else if references::parse_mention(href).is_some() {
            " class=\"mention\""
        } else if glossary::is_definition(href) {
            " class=\"term\""
        } else {
            ""
        };
        let _ = write!(self.out, "<a{class} href=\"");
        escape::attribute(&mut self.out, href);
        self.out.push('"');
        // The page's router must leave these to the server, whose redirect keeps the fragment. Nor does it wait for a heading of Help.
        let is_file = href.starts_with("/teams/") && (href.contains("/files/") || href.contains("/attachments/"));
        if href.starts_with("/pictures/") || href.starts_with(help::PREFIX) || is_file {
            self.out.push_str(" rel=\"external\"");
        } else if !href.starts_with('#') {
            self.out.push_str(" rel=\"noopener nofollow\"");
        }
        if !title.is_empty() {
            self.out.push_str(" title=\"");
            escape::attribute(&mut self.out, title);
            self.out.push('"');
        }
        self.out.push('>');
    }

    fn close_mark(&mut self, mark: &InlineMark) {
        match mark {
            InlineMark::Emphasis => self.out.push_str("</em>"),
            InlineMark::Strong => self.out.push_str("</strong>"),
            InlineMark::Strike => self.out.push_str("</s>"),
            InlineMark::Code => self.out.push_str("</code>"),
            InlineMark::Maths { .. } | InlineMark::Raw | InlineMark::Comment | InlineMark::Image(_) | InlineMark::Anchor(_) => {
                self.out.push_str("</span>");
            }
            InlineMark::Tag(tag) => {
                let _ = write!(self.out, "</{tag}>");
            }
            InlineMark::Link { .. } => self.out.push_str("</a>"),
        }
    }
}

/// Returns how many marks stay open between two runs. Adjacent formulas stay separate, because each is drawn as a whole.
fn shared_marks(from: &[InlineMark], to: &[InlineMark]) -> usize {
    from.iter().zip(to).take_while(|(a, b)| a == b && !matches!(a, InlineMark::Maths { .. })).count()
}
