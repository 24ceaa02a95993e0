//! Scans a sequence diagram's statements.

use crate::{Diagram, DiagramPart, description, setting, span_of, split_keyword};

/// Every arrow, with the longer before those that they start with. Crosses come last, because `-x` can be part of a name.
const ARROWS: [&str; 28] = [
    "<<-->>", "<<->>", "-->>", "->>", "-->", "->", "--)", "-)", "--|\\", "--|/", "--\\\\", "--//", "/|--", "\\|--", "//--", "\\\\--",
    "-|\\", "-|/", "-\\\\", "-//", "/|-", "\\|-", "//-", "\\\\-", "--x", "--X", "-x", "-X",
];

struct Scanner<'s> {
    body: &'s str,
    diagram: &'s mut Diagram,
    /// The participants of the open `box`.
    boxed: Option<Vec<usize>>,
}

pub fn scan(body: &str, diagram: &mut Diagram) {
    let (header, mut rest) = body.trim_start().split_at("sequenceDiagram".len());
    diagram.add_other(body, header);
    let mut scanner = Scanner { body, diagram, boxed: None };
    loop {
        rest = rest.trim_start_matches(|sign: char| sign.is_whitespace() || sign == ';');
        if rest.is_empty() {
            return;
        }
        let aside = if rest.starts_with(['#', '%']) { rest.lines().next() } else { description(rest) };
        let text = aside.unwrap_or_else(|| first_statement(rest));
        if aside.is_some() {
            scanner.diagram.add_other(body, text);
        } else if scanner.statement(text.trim_end()).is_none() {
            scanner.diagram.unread += 1;
        }
        rest = &rest[text.len()..];
    }
}

/// A statement ends with its line, at a `;` or at a comment. An entity such as `#59;` ends nothing, nor does a participant's `@{ … }`.
/// The page draws a `#` in a label as written, unless a `;` follows (`mermaid-frame/as-written.ts`).
fn first_statement(text: &str) -> &str {
    let (mut at, mut has_words) = (0, false);
    while let Some(found) = text[at..].find(['\n', ';', '#', '@', ':']) {
        let (statement, rest) = text.split_at(at + found);
        let after_name = rest[1..].trim_start_matches(|letter: char| letter.is_ascii_alphanumeric());
        has_words |= rest.starts_with(':');
        at += found
            + match rest.as_bytes() {
                [b'@', b'{', ..] if !has_words => rest.find('}').unwrap_or(rest.len()),
                [b'@' | b':', ..] => 1,
                [b'#', second, ..] if *second != b';' && after_name.starts_with(';') => rest.len() - after_name.len() + 1,
                [b'#', ..] if (has_words || statement.contains(" as ")) && !rest.lines().take(1).any(|line| line.contains(';')) => 1,
                _ => return statement,
            };
    }
    text
}

impl Scanner<'_> {
    fn statement(&mut self, text: &str) -> Option<()> {
        let (keyword, rest) = split_keyword(text);
        match keyword.to_ascii_lowercase().as_str() {
            "participant" | "actor" => return self.declare(text),
            "create" => self.declare(rest)?,
            "box" => self.boxed = Some(Vec::new()),
            "end" => {
                for index in self.boxed.take().unwrap_or_default() {
                    self.diagram.boxes[index].before = Some(self.diagram.others.len());
                }
            }
            "note" => {
                let (side, rest) = split_keyword(rest);
                self.mention_all(if side.eq_ignore_ascii_case("over") { rest } else { split_keyword(rest).1 });
            }
            "link" | "links" | "properties" | "details" => self.mention_all(rest),
            "loop" | "alt" | "else" | "opt" | "par" | "par_over" | "and" | "critical" | "option" | "break" | "rect" | "title"
            | "activate" | "deactivate" | "destroy" | "autonumber" => {}
            _ => return self.message(text),
        }
        self.diagram.add_other(self.body, text);
        Some(())
    }

    /// `ID [ , ID ] : text`
    fn mention_all(&mut self, text: &str) {
        for id in text.split(':').take(1).flat_map(|ids| ids.split(',')).map(str::trim).filter(|id| !id.is_empty()) {
            self.diagram.mention(self.body, id);
        }
    }

    /// `participant ID [ @{ "type": "database", "alias": "Orders" } ] [ as ALIAS ]`
    fn declare(&mut self, text: &str) -> Option<()> {
        let (keyword, rest) = split_keyword(text);
        let settings = rest.find("@{").and_then(|start| rest[start..].split_inclusive('}').next());
        let tail = settings.map_or_else(|| split_keyword(rest).1, |settings| &rest[span_of(rest, settings).end..]);
        let word = tail.split_whitespace().next().filter(|word| word.eq_ignore_ascii_case("as"));
        let id = settings.or(word).map_or(rest, |next| rest[..span_of(rest, next).start].trim());
        let alias = word.map(|word| without_wrap(&rest[span_of(rest, word).end..]));
        let label = alias.map(|(_, label)| label).or_else(|| setting(settings?, "alias")).unwrap_or(id);
        let index = (!id.is_empty()).then(|| self.diagram.mention(self.body, id))?;
        self.diagram.declare(index, label, &keyword.to_ascii_lowercase(), span_of(self.body, text));
        self.diagram.boxes[index].settings.extend(settings.into_iter().chain(alias.map(|(wrap, _)| wrap)));
        if let Some(members) = &mut self.boxed {
            members.push(index);
        }
        Some(())
    }

    /// `ID [ () ] arrow [ + | - | () ] ID : text`
    fn message(&mut self, text: &str) -> Option<()> {
        let (head, words) = text.split_once(':').unwrap_or((text, ""));
        let (arrow, (left, right)) = ARROWS.into_iter().find_map(|arrow| Some((arrow, head.split_once(arrow)?)))?;
        let (id, target) = (left.trim().trim_end_matches("()").trim(), right.trim().trim_start_matches(['+', '-', '(', ')']).trim());
        if id.is_empty() || target.is_empty() {
            return None;
        }
        let signs: String = head[span_of(head, id).end..span_of(head, target).start].split_whitespace().collect();
        let (wrap, label) = without_wrap(words);
        self.diagram.mention(self.body, id);
        self.diagram.mention(self.body, target);
        self.diagram.arrows.push(DiagramPart {
            id: id.into(),
            target: Some(target.into()),
            label: label.into(),
            shape: format!("{arrow} {signs}"),
            settings: wrap.into(),
            before: Some(self.diagram.others.len()),
            span: span_of(self.body, text),
            is_declared: false,
        });
        Some(())
    }
}

/// Splits off the prefix that says whether a label wraps.
fn without_wrap(label: &str) -> (&str, &str) {
    let label = label.trim();
    ["wrap:", "nowrap:"].into_iter().find_map(|wrap| Some((wrap, label.strip_prefix(wrap)?.trim()))).unwrap_or(("", label))
}
