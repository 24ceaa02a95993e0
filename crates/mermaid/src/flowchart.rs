//! Scans a flowchart's statements.

use std::collections::BTreeSet;
use std::ops::Range;

use self::tokens::{Cursor, Link};
use crate::{Diagram, DiagramPart, Statement, description, setting, span_of, split_keyword};

mod tokens;

/// Bounds the parts that a page carries for one flowchart.
const MAX_ARROWS: usize = 500;
/// `&` multiplies arrows, so their sources together may only be this many times as long as the diagram.
const MAX_GROWTH: usize = 20;

struct Scanner<'s> {
    body: &'s str,
    cursor: Cursor<'s>,
    diagram: &'s mut Diagram,
    /// For each open subgraph, the boxes that it mentions.
    open: Vec<Vec<usize>>,
    /// The ids of subgraphs and arrows, which are written like the ids of boxes.
    other_ids: BTreeSet<&'s str>,
    arrow_bytes: usize,
}

/// A box's index, and where a chain mentions the box.
type Mention = (usize, Range<usize>);

pub fn scan(body: &str, diagram: &mut Diagram) {
    let mut scanner =
        Scanner { body, cursor: Cursor { rest: body }, diagram, open: Vec::new(), other_ids: BTreeSet::new(), arrow_bytes: 0 };
    if scanner.statements().is_none() || !scanner.open.is_empty() {
        scanner.diagram.unread += 1;
    }
    scanner.drop_other_ids();
}

impl<'s> Scanner<'s> {
    /// Stops at the first statement that cannot be read, as Mermaid does.
    fn statements(&mut self) -> Option<()> {
        loop {
            self.cursor.take_while(|sign| sign.is_whitespace() || sign == ';');
            if self.cursor.rest.is_empty() {
                return Some(());
            }
            if let Some(text) = description(self.cursor.rest) {
                self.diagram.add_other(self.body, self.cursor.take(text.len()));
                continue;
            }
            match split_keyword(self.cursor.rest).0 {
                "subgraph" => {
                    let title = self.other();
                    self.other_ids.insert(tokens::unquoted(title.split('[').next()?));
                    self.open.push(Vec::new());
                }
                "end" => self.close_subgraph()?,
                // A style for an unknown id draws a box.
                "style" => {
                    let id = self.other().split_whitespace().next()?;
                    self.diagram.mention(self.body, id);
                }
                "flowchart" | "flowchart-elk" | "graph" | "direction" | "linkStyle" | "classDef" | "class" | "click" => _ = self.other(),
                _ => self.chain()?,
            }
        }
    }

    /// Keeps a statement as it is, and returns what follows its keyword.
    fn other(&mut self) -> &'s str {
        let text = self.cursor.statement();
        self.diagram.add_other(self.body, text);
        split_keyword(text).1
    }

    /// A box belongs to the first subgraph to end that mentions the box.
    fn close_subgraph(&mut self) -> Option<()> {
        for index in self.open.pop()? {
            self.diagram.boxes[index].before.get_or_insert(self.diagram.others.len());
        }
        self.diagram.add_other(self.body, self.cursor.take("end".len()));
        Some(())
    }

    /// `a & b --> c -->|label| d`
    fn chain(&mut self) -> Option<()> {
        let mut starts = self.boxes()?;
        while let Some(link) = self.cursor.link() {
            self.other_ids.insert(link.id);
            let ends = self.boxes()?;
            for start in &starts {
                ends.iter().try_for_each(|end| self.add_arrow(start, &link, end))?;
            }
            starts = ends;
        }
        (self.cursor.rest.is_empty() || self.cursor.rest.starts_with(['\n', ';'])).then_some(())
    }

    fn add_arrow(&mut self, start: &Mention, link: &Link<'_>, end: &Mention) -> Option<()> {
        let ([id, target], span) = ([start.0, end.0].map(|index| self.diagram.boxes[index].id.clone()), start.1.start..end.1.end);
        self.arrow_bytes += span.len();
        if link.shape.starts_with('~') {
            self.diagram.others.push(Statement { text: ["invisible", &id, &link.shape, link.label, &target].join(" "), start: span.start });
        } else {
            let (label, shape, settings) = (link.label.into(), link.shape.clone(), link.id.into());
            self.diagram.arrows.push(DiagramPart { id, target: Some(target), label, shape, settings, span, ..DiagramPart::default() });
        }
        (self.diagram.arrows.len() <= MAX_ARROWS && self.arrow_bytes <= MAX_GROWTH * self.body.len()).then_some(())
    }

    fn boxes(&mut self) -> Option<Vec<Mention>> {
        let mut all = Vec::new();
        while all.is_empty() || self.cursor.eat("&") {
            self.cursor.skip_spaces();
            all.push(self.one_box()?);
            self.cursor.skip_spaces();
        }
        Some(all)
    }

    /// `id [ shape ] [ :::class ] [ @{ settings } ]`
    fn one_box(&mut self) -> Option<Mention> {
        let (id, shape, settings) = (self.cursor.id()?, self.cursor.shape(), self.cursor.settings()?);
        let (index, span) = (self.diagram.mention(self.body, id), span_of(self.body, id).start..span_of(self.body, settings).end);
        if let Some((shape, label)) = shape {
            self.diagram.declare(index, label, &shape, span.clone());
        }
        if let Some(label) = setting(settings, "label") {
            self.diagram.declare(index, label, "[ ]", span.clone());
        }
        self.diagram.boxes[index].settings.push_str(settings);
        if let Some(members) = self.open.last_mut() {
            members.push(index);
        }
        Some((index, span))
    }

    /// What a mention says about a subgraph or an arrow, such as the subgraph's parent, stays as a statement.
    fn drop_other_ids(&mut self) {
        let Diagram { boxes, others, indexes, .. } = &mut *self.diagram;
        for part in boxes.extract_if(.., |part| self.other_ids.contains(part.id.as_str())) {
            if part.is_declared || part.before.is_some() || !part.settings.is_empty() {
                let parent = part.before.unwrap_or_default().to_string();
                others.push(Statement {
                    text: ["about", &part.id, &part.shape, &part.label, &part.settings, &parent].join(" "),
                    start: part.span.start,
                });
            }
        }
        indexes.clear();
        indexes.extend(boxes.iter().map(|part| part.id.clone()).zip(0..));
    }
}
