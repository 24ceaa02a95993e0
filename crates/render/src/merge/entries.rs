//! Pairs what both sides gave one name, wherever they put it: a key of the front matter, a table row or a definition.

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;

use model::conflict::ConflictKind;
use unicode_bidi::{BidiClass, bidi_class};

use super::labels::Labels;
use super::rows::{self, Row};
use super::units::Unit;
use super::{BASE, MINE, THEIRS, Texts, keys, row_names};

/// Where a name must be unique. The numbers are rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Scope {
    /// Under a key of the front matter, or at its top level.
    Keys(Option<usize>),
    Table(usize),
    Labels,
}

pub struct Entry {
    pub scope: Scope,
    pub name: String,
    /// What its first unit says apart from the name.
    pub value: String,
    pub units: Range<usize>,
}

/// The entries of a text by their names. A name that is repeated has none.
type Names = BTreeMap<(Scope, String), Option<(String, Range<usize>)>>;

/// Equal entries become one, in my place. Different ones become a conflict there.
pub fn pair(texts: Texts<'_>, labels: &[Labels; 3], rows: &mut Vec<Row>) {
    let row_of = [BASE, MINE, THEIRS].map(|text| rows::index(texts, rows, text));
    let mut table_rows = row_names::entries(texts, &row_of);
    let [base, mine, theirs] =
        [BASE, MINE, THEIRS].map(|text| find_names(texts[text], &labels[text], &row_of[text], std::mem::take(&mut table_rows[text])));
    let their_units_by_row: BTreeMap<usize, &Unit<'_>> = row_of[THEIRS].iter().copied().zip(texts[THEIRS]).collect();
    let (mut spans, mut displaced, mut moved) = (Vec::new(), Vec::new(), HashMap::new());
    for (id, my_entry) in &mine {
        let (Some((my_value, my_units)), Some(Some((their_value, their_units)))) = (my_entry, theirs.get(id)) else { continue };
        let (my_rows, their_rows) = (&row_of[MINE][my_units.clone()], &row_of[THEIRS][their_units.clone()]);
        let old = base.get(id).and_then(Option::as_ref);
        let old_row = old.map(|(_, units)| row_of[BASE][units.start]);
        let is_untouched = |side: usize, row: usize| old_row == Some(row) && !rows[row].is_changed_by(texts, side);
        let is_one_row = my_rows[0] == their_rows[0];
        let both = || my_rows.iter().chain(their_rows).copied();
        let span = both().min().zip(both().max()).map(|(first, last)| first..last + 1);
        // Two lists that replace one value add up only if both keep the value.
        let drops_value = |side: usize, units: &Range<usize>| old.is_some_and(|(value, _)| keys::drops(&texts[side][units.clone()], value));
        let merges_by_line =
            is_one_row && rows[my_rows[0]].units[BASE].is_some() && !drops_value(MINE, my_units) && !drops_value(THEIRS, their_units);
        if merges_by_line || is_untouched(MINE, my_rows[0]) || is_untouched(THEIRS, their_rows[0]) {
            displaced.extend(span.filter(|_| !is_one_row && id.0 != Scope::Labels).map(|span| ([my_rows[0], their_rows[0]], span)));
            continue;
        }
        let rest = |side: usize, units: &Range<usize>| texts[side][units.start + 1..units.end].iter().map(|unit| unit.key.trim_start());
        let is_equal = my_value == their_value && rest(MINE, my_units).eq(rest(THEIRS, their_units));
        let kind = if id.0 == Scope::Labels { ConflictKind::Definition } else { ConflictKind::Edit };
        let is_new = |side: usize, own: &[usize]| own.iter().all(|row| rows[*row].inserted_by(texts, side).is_some());
        // In my place, their key would take over the deeper lines that follow in their text.
        let next = their_units_by_row.range(my_rows[my_rows.len() - 1] + 1..).next().map(|(_, unit)| unit);
        let adopts = !is_equal && next.is_some_and(|next| next.is_front_matter && next.depth > texts[MINE][my_units.start].depth);
        if is_new(MINE, my_rows) && is_new(THEIRS, their_rows) && !adopts {
            let left = join(rows, my_rows, their_rows, (!is_equal).then_some(kind));
            moved.insert(my_rows[my_rows.len() - 1], left);
        } else if id.0 != Scope::Labels && !(is_one_row && is_equal) {
            // Definitions can be far apart, so those stay separate conflicts that are resolved alike.
            spans.extend(span.map(|span| (span, kind)));
        }
    }
    rows::bind(rows, spans);
    // A conflict over only one of an entry's two places would let a resolution double or lose the entry.
    displaced.retain(|(places, _)| places.iter().any(|row| rows[*row].is_bound));
    rows::bind(rows, displaced.into_iter().map(|(_, span)| (span, ConflictKind::Edit)).collect());
    let all = std::mem::take(rows).into_iter().enumerate();
    rows.extend(all.flat_map(|(index, row)| std::iter::once(row).chain(moved.remove(&index).unwrap_or_default())));
    rows.retain(|row| row.units != [None; 3]);
}

/// Joins their rows with mine. Of rivals only the first are joined, and their other rows are returned.
fn join(rows: &mut [Row], mine: &[usize], theirs: &[usize], clash: Option<ConflictKind>) -> Vec<Row> {
    let count = if clash.is_some() { 1 } else { mine.len() };
    for (my_row, their_row) in mine.iter().zip(theirs).take(count) {
        rows[*their_row].parts = [None; 2];
        rows::join(rows, *my_row, *their_row);
    }
    let is_bound = clash.is_some() && mine.len() + theirs.len() > 2;
    let clash = clash.max(rows[mine[0]].clash);
    for row in mine {
        (rows[*row].clash, rows[*row].is_bound, rows[*row].is_named) = (clash, is_bound, true);
    }
    let left = theirs[count..].iter().map(|row| std::mem::take(&mut rows[*row]).units);
    left.map(|units| Row { units, clash, is_bound, is_named: true, ..Row::default() }).collect()
}

fn find_names(units: &[Unit<'_>], labels: &Labels, row_of: &[usize], table_rows: Vec<Entry>) -> Names {
    let definitions = labels.definitions.iter().filter(|(_, definition)| definition.is_alone).map(|(label, definition)| Entry {
        scope: Scope::Labels,
        name: label.clone(),
        value: definition.value.clone(),
        units: definition.units.clone(),
    });
    let mut names = Names::new();
    for Entry { scope, name, value, units } in keys::entries(units, row_of).into_iter().chain(table_rows).chain(definitions) {
        names.entry((scope, name)).and_modify(|entry| *entry = None).or_insert(Some((value, units)));
    }
    names
}

/// Returns a name in lower case, and without the characters that take no room.
pub fn comparable(name: &str) -> String {
    use BidiClass::{BN, FSI, LRE, LRI, LRO, PDF, PDI, RLE, RLI, RLO};
    let is_mark = |letter: char| matches!(letter, '\u{200e}' | '\u{200f}' | '\u{61c}');
    name.replace(|letter| is_mark(letter) || matches!(bidi_class(letter), BN | FSI | LRE | LRI | LRO | PDF | PDI | RLE | RLI | RLO), "")
        .to_lowercase()
}
