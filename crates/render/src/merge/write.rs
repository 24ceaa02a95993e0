//! Writes the merged text, and both versions of each conflict.

use model::conflict::ConflictKind;

use super::clashes::Passage;
use super::leads::Leads;
use super::rows::Row;
use super::units::PADDING;
use super::{BASE, MINE, MergedText, THEIRS, TextConflict, Texts, winner};

struct Writer<'a> {
    texts: Texts<'a>,
    leads: Leads<'a>,
    merged: MergedText,
    /// The row that was written last.
    previous: &'a Row,
}

pub fn text<'a>(texts: Texts<'a>, rows: &'a [Row], passages: &[Passage]) -> MergedText {
    let mut passage_of = vec![None; rows.len()];
    for passage in passages {
        passage_of[passage.rows.clone()].fill(Some(passage));
    }
    let kept = || rows.iter().zip(&passage_of).filter(|(row, passage)| row.survives() || passage.is_some());
    let merged = MergedText { text: String::new(), conflicts: Vec::new() };
    let mut writer = Writer { texts, leads: Leads::new(texts, kept().map(|(row, _)| row)), merged, previous: &rows[0] };
    // A passage is written together with the lead of the unit that follows it.
    let mut pending: Option<&Passage> = None;
    for (row, passage) in kept().skip(1) {
        if passage.is_some_and(|passage| !passage.is_one_unit(rows)) {
            pending = *passage;
            continue;
        }
        match pending.take() {
            Some(passage) => writer.passage(rows, passage, row),
            None if passage.is_some() && row.has_rival_markers => {
                writer.marked_unit(row, passage.and_then(|passage| passage.group));
                continue;
            }
            None => writer.merged.text.extend(<[&str; 2]>::from(writer.leads.between(writer.previous, row, None))),
        }
        writer.body(row, *passage);
    }
    remove_padding(writer.merged)
}

impl<'a> Writer<'a> {
    fn body(&mut self, row: &'a Row, passage: Option<&Passage>) {
        self.previous = row;
        let start = self.merged.text.len();
        let [base, mine, theirs] = [BASE, MINE, THEIRS].map(|text| row.unit(self.texts, text));
        match (base, mine, theirs, passage, &row.cells) {
            (_, Some(mine), Some(theirs), Some(passage), _) => self.conflict(passage.kind, passage.group, mine.body, theirs.body),
            (.., Some(cells)) => {
                self.merged.text.push_str(&cells.body);
                self.merged.conflicts.extend(cells.conflicts.iter().map(|(range, theirs)| TextConflict {
                    kind: ConflictKind::Edit,
                    range: start + range.start..start + range.end,
                    theirs: theirs.clone(),
                    group: None,
                }));
            }
            (Some(base), Some(mine), Some(theirs), ..) => {
                // New words win over new wrapping or padding.
                let side = winner(base.body, mine.body, theirs.body).or_else(|| winner(&base.key, &mine.key, &theirs.key));
                self.merged.text.push_str(if side == Some(THEIRS) { theirs.body } else { mine.body });
            }
            _ => self.merged.text.extend(mine.or(theirs).map(|unit| unit.body)),
        }
    }

    /// Writes a unit whose conflict includes its marker.
    fn marked_unit(&mut self, row: &'a Row, group: Option<usize>) {
        self.merged.text.push_str(self.leads.between(self.previous, row, Some(MINE)).0);
        let whole = |side: usize| row.unit(self.texts, side).map_or_default(|unit| [unit.marker, unit.body].concat());
        let (mine, theirs) = (whole(MINE), whole(THEIRS));
        self.conflict(ConflictKind::Edit, group, &mine, &theirs);
        self.previous = row;
    }

    /// Writes my version of a passage and the lead of the next row. The conflict leaves out the leads that both versions share.
    fn passage(&mut self, rows: &[Row], passage: &Passage, next: &Row) {
        let rows = &rows[passage.rows.clone()];
        let ((mine, my_lead), (theirs, their_lead)) = (self.version(rows, MINE, next), self.version(rows, THEIRS, next));
        let is_blank = |letter: char| letter.is_whitespace() || letter == '>';
        let start = common_length(mine.chars().take_while(|letter| is_blank(*letter)), theirs.chars());
        let end = common_length(mine[start..].chars().rev(), theirs[start..].chars().rev()).min(my_lead).min(their_lead);
        self.merged.text.push_str(&mine[..start]);
        self.conflict(passage.kind, passage.group, &mine[start..mine.len() - end], &theirs[start..theirs.len() - end]);
        self.merged.text.push_str(&mine[mine.len() - end..]);
    }

    /// Returns one side's version of a passage, followed by the lead of the next row, and the length of that lead.
    fn version(&self, rows: &[Row], side: usize, next: &Row) -> (String, usize) {
        let mut rows: Vec<(usize, &Row)> = rows.iter().filter_map(|row| Some((row.units[side]?, row))).collect();
        rows.sort_by_key(|(index, _)| *index);
        let (mut text, mut previous) = (String::new(), self.previous);
        for (index, row) in rows {
            let (gap, marker) = self.leads.between(previous, row, Some(side));
            text.extend([gap, marker, self.texts[side][index].body]);
            previous = row;
        }
        let (gap, marker) = self.leads.between(previous, next, Some(side));
        (text + gap + marker, gap.len() + marker.len())
    }

    /// Writes my version, and records the conflict unless the two are the same.
    fn conflict(&mut self, kind: ConflictKind, group: Option<usize>, mine: &str, theirs: &str) {
        let start = self.merged.text.len();
        self.merged.text.push_str(mine);
        if mine != theirs {
            self.merged.conflicts.push(TextConflict { kind, range: start..self.merged.text.len(), theirs: theirs.to_owned(), group });
        }
    }
}

/// Returns the bytes that two texts have in common at the start.
fn common_length(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    one.zip(other).take_while(|(one, other)| one == other).map(|(letter, _)| letter.len_utf8()).sum()
}

fn remove_padding(mut merged: MergedText) -> MergedText {
    let padding = common_length(merged.text.chars(), PADDING.chars());
    merged.text.drain(..padding);
    for conflict in &mut merged.conflicts {
        conflict.range = conflict.range.start.saturating_sub(padding)..conflict.range.end.saturating_sub(padding);
    }
    merged
}
