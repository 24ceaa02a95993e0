//! A random design, and two random sets of edits to it.
//!
//! Every word with a digit is typed only once, so it can be traced through a merge.

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};

mod checks;

/// Words that repeat, as in real prose.
const COMMON: [&str; 5] = ["the", "is", "of", "never", "stored"];

/// Few names, so that both sides often choose the same.
const KEYS: [&str; 3] = ["owner", "status", "team"];
const ROWS: [&str; 2] = ["purge", "report"];
const LABELS: [&str; 4] = ["^note", "^aside", "spec", "guide"];

/// A zero-width space, a direction override, a soft hyphen and a tag character.
const INVISIBLE: [char; 4] = ['\u{200b}', '\u{202e}', '\u{ad}', '\u{e0041}'];

/// A sentence, item, cell or line of code.
type Words = Vec<String>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Paragraph,
    Bullets,
    Numbers,
    Table,
    /// With what stands between its cells.
    HtmlTable(&'static str),
    Code,
}

impl Kind {
    fn is_table(self) -> bool {
        matches!(self, Self::Table | Self::HtmlTable(_))
    }
}

/// Its parts have one cell each, except in a table.
#[derive(Clone, Debug)]
struct Block {
    id: usize,
    kind: Kind,
    parts: Vec<Vec<Words>>,
}

#[derive(Clone, Debug)]
struct Section {
    heading: Words,
    blocks: Vec<Block>,
}

#[derive(Clone, Debug, Default)]
struct Design {
    /// The front matter. Several values are written as a list.
    keys: Vec<(&'static str, Words)>,
    sections: Vec<Section>,
    /// Footnotes and links: a label and a word.
    definitions: Vec<(&'static str, String)>,
    /// The labels whose citations were removed, each with the block's id.
    uncited: Vec<(&'static str, usize)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edits {
    /// Both sides do anything anywhere.
    Any,
    /// Both sides edit the same block.
    InOneBlock,
    /// Each side edits other blocks.
    InOtherBlocks,
    /// One side edits inside blocks, and the other moves sections.
    AgainstMoves,
}

pub struct Case {
    pub base: String,
    pub mine: String,
    pub theirs: String,
    /// The text with the edits of both, if they cannot conflict.
    pub expected: Option<String>,
}

struct Author {
    rng: StdRng,
    /// Starts each of their own words.
    letter: char,
    count: usize,
}

impl Author {
    fn word(&mut self) -> String {
        self.count += 1;
        let invisible = INVISIBLE.get(self.below(60)).map_or_default(char::to_string);
        format!("{}{}{invisible}", self.letter, self.count)
    }

    fn below(&mut self, end: usize) -> usize {
        self.rng.random_range(0..end)
    }

    fn words(&mut self, most: usize) -> Words {
        // A passage of one or two words that is moved and reworded cannot be told from a new one.
        let mut words: Words = (0..if most > 2 { 4 } else { 1 }).map(|_| self.word()).collect();
        for _ in 0..self.below(most) {
            words.push(if self.below(4) == 0 { COMMON[self.below(COMMON.len())].into() } else { self.word() });
        }
        words
    }

    fn part(&mut self, kind: Kind, cells: usize) -> Vec<Words> {
        (0..cells).map(|_| self.words(if kind.is_table() { 2 } else { 5 })).collect()
    }

    fn block(&mut self) -> Block {
        let html = Kind::HtmlTable(["", "\n"][self.below(2)]);
        let kind = [Kind::Paragraph, Kind::Paragraph, Kind::Bullets, Kind::Numbers, Kind::Table, html, Kind::Code][self.below(7)];
        let cells = if kind.is_table() { 2 + self.below(2) } else { 1 };
        Block { id: self.count, kind, parts: (0..2 + self.below(3)).map(|_| self.part(kind, cells)).collect() }
    }

    fn section(&mut self) -> Section {
        Section { heading: self.words(3), blocks: (0..=self.below(3)).map(|_| self.block()).collect() }
    }

    fn edit_words(&mut self, words: &mut Words) {
        let at = self.below(words.len());
        match self.below(3) {
            0 if at > 0 => drop(words.remove(at)),
            1 => words.insert(at + 1, self.word()),
            _ => words[at] = self.word(),
        }
    }

    fn edit_block(&mut self, Block { kind, parts, .. }: &mut Block) {
        // A table's header stays first.
        let first = usize::from(kind.is_table());
        let (part, cells) = (self.below(parts.len()), parts[0].len());
        match self.below(12) {
            0 | 1 => parts.insert((part + self.below(2)).max(first), self.part(*kind, cells)),
            2 if parts.len() > 2 => drop(parts.remove(part.max(first))),
            3 => {
                let moved = parts.remove(part.max(first));
                parts.insert(self.below(parts.len() + 1).max(first), moved);
            }
            4 if part > first => parts.swap(part - 1, part),
            5 if kind.is_table() => {
                let column = self.below(cells + 1);
                for row in parts {
                    row.insert(column, self.words(2));
                }
            }
            6 if kind.is_table() && cells > 2 => parts.iter_mut().for_each(|row| drop(row.remove(part % cells))),
            7 if kind.is_table() => {
                let mut row = self.part(*kind, cells);
                row[0] = vec![ROWS[self.below(ROWS.len())].into()];
                if !parts.iter().flatten().flatten().any(|word| *word == row[0][0]) {
                    parts.insert(part + 1, row);
                }
            }
            // A column keeps the first word of its heading, by which the checks know the column.
            _ if part < first => parts[0][self.below(cells)].push(self.word()),
            _ => {
                let cell = self.below(cells);
                self.edit_words(&mut parts[part][cell]);
            }
        }
    }

    fn move_section(&mut self, design: &mut Vec<Section>) {
        let moved = design.remove(self.below(design.len()));
        design.insert(self.below(design.len() + 1), moved);
    }

    fn edit_keys(&mut self, keys: &mut Vec<(&'static str, Words)>) {
        let name = KEYS[self.below(KEYS.len())];
        match keys.iter().position(|(other, _)| *other == name) {
            None => keys.insert(self.below(keys.len() + 1), (name, (0..=self.below(2)).map(|_| self.word()).collect())),
            Some(at) if self.below(3) == 0 => drop(keys.remove(at)),
            Some(at) => self.edit_words(&mut keys[at].1),
        }
    }

    /// Cites a footnote or link, or removes one with its citations.
    fn edit_citations(&mut self, Design { sections, definitions, uncited, .. }: &mut Design) {
        let label = LABELS[self.below(LABELS.len())];
        let prose = blocks(sections).filter(|block| !matches!(block.kind, Kind::Code | Kind::HtmlTable(_)));
        // A label that returns to its passage with another definition cannot be told from a corrected definition.
        let prose = prose.filter(|block| !uncited.contains(&(label, block.id)));
        let mut passages: Vec<(usize, &mut Words)> =
            prose.flat_map(|block| std::iter::repeat(block.id).zip(block.parts.iter_mut().flatten())).collect();
        let defined = definitions.iter().position(|(other, _)| *other == label);
        if let Some(at) = defined.filter(|_| self.below(2) == 0) {
            definitions.remove(at);
            for (block, words) in passages {
                uncited.extend(words.extract_if(.., |word| word.ends_with(&format!("[{label}]"))).map(|_| (label, block)));
            }
        } else if !passages.is_empty() {
            let (at, word) = (self.below(passages.len()), self.word());
            passages[at].1.push(if label.starts_with('^') { format!("{word}[{label}]") } else { format!("[{word}][{label}]") });
            if defined.is_none() {
                definitions.insert(self.below(definitions.len() + 1), (label, self.word()));
            }
        }
    }

    fn edit(&mut self, design: &mut Design) {
        match self.below(6) {
            0 => self.edit_keys(&mut design.keys),
            1 => self.edit_citations(design),
            _ => self.edit_sections(&mut design.sections),
        }
    }

    fn edit_sections(&mut self, design: &mut Vec<Section>) {
        let (section, other) = (self.below(design.len()), self.below(design.len()));
        let (blocks, block) = (design[section].blocks.len(), self.below(design[section].blocks.len()));
        match self.below(16) {
            0 => self.move_section(design),
            1 if design.len() > 1 => drop(design.remove(section)),
            2 => design.insert(section + self.below(2), self.section()),
            3 => design[section].blocks.insert(block + self.below(2), self.block()),
            4 if blocks > 1 => drop(design[section].blocks.remove(block)),
            5 if blocks > 1 => {
                let moved = design[section].blocks.remove(block);
                let at = self.below(design[other].blocks.len() + 1);
                design[other].blocks.insert(at, moved);
            }
            6 => self.edit_words(&mut design[section].heading),
            _ => self.edit_block(&mut design[section].blocks[block]),
        }
    }
}

fn blocks(design: &mut [Section]) -> impl Iterator<Item = &mut Block> {
    design.iter_mut().flat_map(|section| &mut section.blocks)
}

fn markdown(Design { keys, sections, definitions, .. }: &Design) -> String {
    let block = |Block { kind, parts, .. }: &Block| {
        let parts = parts.iter().map(|cells| cells.iter().map(|words| words.join(" ")).collect::<Vec<_>>());
        let lines = parts.enumerate().map(|(index, cells)| match kind {
            Kind::Paragraph => format!("{}. ", cells[0]),
            Kind::Bullets => format!("- {}\n", cells[0]),
            Kind::Numbers => format!("{}. {}\n", index + 1, cells[0]),
            Kind::Table if index == 0 => format!("| {} |\n|{}\n", cells.join(" | "), "---|".repeat(cells.len())),
            Kind::Table => format!("| {} |\n", cells.join(" | ")),
            Kind::HtmlTable(gap) => format!("<tr>{gap}<td>{}</td>{gap}</tr>\n", cells.join(&format!("</td>{gap}<td>"))),
            Kind::Code => format!("{};\n", cells[0]),
        });
        let text = lines.collect::<String>();
        match kind {
            Kind::Code => format!("```\n{text}```"),
            Kind::HtmlTable(_) => format!("<table>\n{text}</table>"),
            _ => text.trim_end().to_owned(),
        }
    };
    let key = |(name, values): &(&str, Words)| match &values[..] {
        [value] => format!("{name}: {value}\n"),
        _ => format!("{name}:\n  - {}\n", values.join("\n  - ")),
    };
    let front_matter = (!keys.is_empty()).then(|| format!("---\n{}---", keys.iter().map(key).collect::<String>()));
    let sections = sections
        .iter()
        .flat_map(|section| [format!("## {}", section.heading.join(" "))].into_iter().chain(section.blocks.iter().map(block)));
    let definitions = definitions.iter().map(|(label, word)| format!("[{label}]: {word}"));
    front_matter.into_iter().chain(sections).chain(definitions).collect::<Vec<_>>().join("\n\n") + "\n"
}

impl Case {
    pub fn new(seed: u64, edits: Edits) -> Self {
        let author =
            |letter: char| Author { rng: StdRng::seed_from_u64(seed.wrapping_mul(128).wrapping_add(letter.into())), letter, count: 0 };
        let (mut first, mut me, mut they) = (author('B'), author('M'), author('T'));
        let mut base = Design { sections: (0..2 + first.below(3)).map(|_| first.section()).collect(), ..Design::default() };
        for _ in 0..first.below(4) {
            first.edit_keys(&mut base.keys);
            first.edit_citations(&mut base);
        }
        base.uncited.clear();
        let (mut mine, mut theirs) = (base.clone(), base.clone());
        let expected = match edits {
            Edits::Any => {
                (0..=me.below(4)).for_each(|_| me.edit(&mut mine));
                (0..=they.below(4)).for_each(|_| they.edit(&mut theirs));
                None
            }
            Edits::InOneBlock => {
                (0..=me.below(2)).for_each(|_| me.edit_block(&mut mine.sections[0].blocks[0]));
                (0..=they.below(2)).for_each(|_| they.edit_block(&mut theirs.sections[0].blocks[0]));
                None
            }
            Edits::InOtherBlocks => {
                let mut both = base.clone();
                for ((my, their), both) in blocks(&mut mine.sections).zip(blocks(&mut theirs.sections)).zip(blocks(&mut both.sections)) {
                    let (author, block) = if first.below(2) == 0 { (&mut me, my) } else { (&mut they, their) };
                    (0..first.below(3)).for_each(|_| author.edit_block(block));
                    both.clone_from(block);
                }
                Some(both)
            }
            Edits::AgainstMoves => {
                (0..=they.below(2)).for_each(|_| they.move_section(&mut theirs.sections));
                let mut both = theirs.clone();
                for block in blocks(&mut mine.sections).filter(|_| first.below(2) == 0) {
                    me.edit_block(block);
                    blocks(&mut both.sections).find(|other| other.id == block.id).unwrap().clone_from(block);
                }
                if first.below(2) == 0 {
                    std::mem::swap(&mut mine, &mut theirs);
                }
                Some(both)
            }
        };
        Self { base: markdown(&base), mine: markdown(&mine), theirs: markdown(&theirs), expected: expected.as_ref().map(markdown) }
    }
}
