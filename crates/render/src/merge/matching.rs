//! Finds which unit of the base each unit of a side is, even if it was edited or moved.

use std::collections::{HashMap, HashSet};
use std::ops::Range;

use unicode_segmentation::UnicodeSegmentation;

use super::Texts;
use super::units::{Kind, Unit};
use super::words::{Words, hash};
use crate::changes::diff;

/// The share of common words from which a unit counts as edited, if it is still in its place.
pub const SIMILAR_IN_PLACE: f32 = 0.4;

/// The same for a unit that has also moved, where chance has far more candidates.
const SIMILAR_ELSEWHERE: f32 = 0.6;

/// The words that one matching may compare, about a tenth of a second. Past it, edited units count as rewritten.
const BUDGET: usize = 30_000_000;

/// For each unit of one text, its index in the other.
pub struct Matching {
    pub to_side: Vec<Option<usize>>,
    pub to_base: Vec<Option<usize>>,
}

/// Unmatched units of both texts that lie next to the same matched unit.
struct Gap {
    base: Range<usize>,
    side: Range<usize>,
    /// Whether they lie between the same two units.
    is_closed: bool,
}

struct Matcher<'a> {
    base: &'a [Unit<'a>],
    side: &'a [Unit<'a>],
    matching: Matching,
    budget: usize,
}

/// Matches each side with the base. What one side inserted is an insertion in the other too, and not an edit of the unit that it replaces.
pub fn find([base, mine, theirs]: Texts<'_>) -> [Matching; 2] {
    let sides = [mine, theirs];
    let mut matchings = sides.map(|side| find_one(base, side));
    let inserted = [0, 1].map(|side| -> HashSet<&str> {
        unmatched_runs(&matchings[side].to_base).flatten().map(|unit| sides[side][unit].key.as_ref()).collect()
    });
    for (side, Matching { to_side, to_base }) in matchings.iter_mut().enumerate() {
        for (unit, to_base) in sides[side].iter().zip(to_base) {
            if let Some(old) =
                to_base.take_if(|old| base[*old].key != unit.key && inserted[1 - side].contains(unit.key.as_ref()) && !unit.kind.is_frame())
            {
                to_side[old] = None;
            }
        }
    }
    matchings
}

/// Matches units from the surest evidence to the weakest.
fn find_one(base: &[Unit<'_>], side: &[Unit<'_>]) -> Matching {
    let matching = Matching { to_side: vec![None; base.len()], to_base: vec![None; side.len()] };
    let mut matcher = Matcher { base, side, matching, budget: BUDGET };
    matcher.pair(0, 0);
    matcher.pair(base.len() - 1, side.len() - 1);
    matcher.pair_unique(|key| ("", key));
    matcher.pair_unique(around_number);
    matcher.extend_within_blocks();
    matcher.gaps().iter().for_each(|gap| matcher.pair_equal(gap));
    matcher.gaps().iter().for_each(|gap| matcher.pair_similar(gap));
    matcher.pair_moved_and_edited();
    matcher.extend_within_blocks();
    matcher.pair_frames();
    matcher.gaps().iter().for_each(|gap| matcher.pair_by_position(gap));
    matcher.matching
}

impl Matcher<'_> {
    fn pair(&mut self, base: usize, side: usize) {
        if self.matching.to_side[base].is_none() && self.matching.to_base[side].is_none() {
            (self.matching.to_side[base], self.matching.to_base[side]) = (Some(side), Some(base));
        }
    }

    /// Fences and delimiter rows all look alike, so they wait until their block's content is matched.
    fn pair_content(&mut self, base: usize, side: usize) {
        if !is_anonymous(&self.base[base]) && !is_anonymous(&self.side[side]) {
            self.pair(base, side);
        }
    }

    /// Pairs the units of which these two parts occur once in each text. Mere punctuation proves nothing.
    fn pair_unique(&mut self, parts: fn(&str) -> (&str, &str)) {
        let mut places: HashMap<_, [(usize, usize); 2]> = HashMap::new();
        for (text, units) in [self.base, self.side].into_iter().enumerate() {
            for (index, unit) in units.iter().enumerate() {
                let (start, rest) = parts(&unit.key);
                if !is_anonymous(unit) && rest.contains(char::is_alphanumeric) {
                    let place = &mut places.entry((start, rest)).or_default()[text];
                    *place = (place.0 + 1, index);
                }
            }
        }
        for place in places.into_values() {
            if let [(1, base), (1, side)] = place {
                self.pair(base, side);
            }
        }
    }

    /// Pairs the equal neighbours of matched units in the same block, so that a moved block keeps its lines that occur elsewhere too.
    fn extend_within_blocks(&mut self) {
        let forwards = (1..self.base.len() - 1).map(|index| (index, 1));
        for (from, step) in forwards.clone().chain(forwards.rev().map(|(index, _)| (index, -1))) {
            let Some(to) = self.matching.to_side[from] else { continue };
            let (base, side) = (from.wrapping_add_signed(step), to.wrapping_add_signed(step));
            let is_same_block = self.base[base].block == self.base[from].block && self.side[side].block == self.side[to].block;
            if is_same_block && self.base[base].key == self.side[side].key {
                self.pair_content(base, side);
            }
        }
    }

    fn gaps(&self) -> Vec<Gap> {
        let Matching { to_side, to_base } = &self.matching;
        let mut gaps = Vec::new();
        for base in unmatched_runs(to_side) {
            let (Some(before), Some(after)) = (to_side[base.start - 1], to_side[base.end]) else { continue };
            let following = before + 1..before + 1 + to_base[before + 1..].iter().take_while(|unit| unit.is_none()).count();
            let preceding = after - to_base[..after].iter().rev().take_while(|unit| unit.is_none()).count()..after;
            let is_closed = following == preceding;
            let sides = [Some(following), (!is_closed).then_some(preceding)].into_iter().flatten().filter(|side| !side.is_empty());
            gaps.extend(sides.map(|side| Gap { base: base.clone(), side, is_closed }));
        }
        gaps
    }

    fn pair_equal(&mut self, gap: &Gap) {
        let (base, side) = (&self.base[gap.base.clone()], &self.side[gap.side.clone()]);
        let keys = |units: &[Unit<'_>]| units.iter().map(|unit| hash(&unit.key)).collect::<Vec<u64>>();
        let end = diff::Hunk { old: base.len()..base.len(), new: side.len()..side.len() };
        let (mut old, mut new) = (0, 0);
        for hunk in diff::lists(&keys(base), &keys(side)).into_iter().chain([end]) {
            for (old, new) in (old..hunk.old.start).zip(new..) {
                self.pair_content(gap.base.start + old, gap.side.start + new);
            }
            (old, new) = (hunk.old.end, hunk.new.end);
        }
    }

    /// Pairs the units of a gap in order, so that the sum of their similarities is greatest.
    fn pair_similar(&mut self, gap: &Gap) {
        let Some(scores) = self.score(&gap.base.clone().collect::<Vec<_>>(), &gap.side.clone().collect::<Vec<_>>()) else { return };
        let score = |old: usize, new: usize| Some(scores[old][new]).filter(|score| *score >= SIMILAR_IN_PLACE);
        let (rows, columns) = (gap.base.len(), gap.side.len());
        let mut best = vec![vec![0.0_f32; columns + 1]; rows + 1];
        for old in (0..rows).rev() {
            for new in (0..columns).rev() {
                let paired = score(old, new).map_or(0.0, |score| score + best[old + 1][new + 1]);
                best[old][new] = paired.max(best[old + 1][new]).max(best[old][new + 1]);
            }
        }
        let (mut old, mut new, mut pairs) = (0, 0, Vec::new());
        while old < rows && new < columns {
            if score(old, new).is_some_and(|score| score + best[old + 1][new + 1] >= best[old][new]) {
                pairs.push((gap.base.start + old, gap.side.start + new));
                (old, new) = (old + 1, new + 1);
            } else if best[old + 1][new] >= best[old][new + 1] {
                old += 1;
            } else {
                new += 1;
            }
        }
        for (base, side) in pairs {
            self.pair_content(base, side);
        }
    }

    fn pair_moved_and_edited(&mut self) {
        let unmatched = |matched: &[Option<usize>], units: &[Unit<'_>]| -> Vec<usize> {
            unmatched_runs(matched).flatten().filter(|index| !is_anonymous(&units[*index])).collect()
        };
        let (base, side) = (unmatched(&self.matching.to_side, self.base), unmatched(&self.matching.to_base, self.side));
        let Some(scores) = self.score(&base, &side) else { return };
        let pairs = base.iter().zip(scores).flat_map(|(base, row)| side.iter().zip(row).map(move |(side, score)| (score, *base, *side)));
        let mut pairs: Vec<(f32, usize, usize)> = pairs.filter(|(score, ..)| *score >= SIMILAR_ELSEWHERE).collect();
        pairs.sort_by(|one, other| other.0.total_cmp(&one.0));
        for (_, base, side) in pairs {
            self.pair(base, side);
        }
    }

    /// Pairs the frame of each code block and table with the frame of the one that has most of its content.
    fn pair_frames(&mut self) {
        let (base, side) = (self.base, self.side);
        for old in base.chunk_by(|one, next| one.leaf == next.leaf).filter(|leaf| leaf[0].kind.is_frame()) {
            let start = old[0].leaf;
            let mut homes: Vec<usize> =
                self.matching.to_side[start..start + old.len()].iter().flatten().map(|unit| side[*unit].leaf).collect();
            homes.sort_unstable();
            let Some(&[home, ..]) = homes.chunk_by(|one, next| one == next).max_by_key(|run| run.len()) else { continue };
            let length = side[home..].partition_point(|unit| unit.leaf == home);
            let second = if old[0].kind == Kind::Fence { (old.len() - 1, length - 1) } else { (1, 1) };
            for (from, to) in [(0, 0), second] {
                if base[start + from].kind.is_frame() && base[start + from].kind == side[home + to].kind {
                    self.pair(start + from, home + to);
                }
            }
        }
    }

    /// Pairs rewritten units one by one if their number and kinds are unchanged.
    fn pair_by_position(&mut self, gap: &Gap) {
        let pairs = gap.base.clone().zip(gap.side.clone());
        // Only their markers tell bullets, numbered items and footnotes apart.
        let kind = |unit: &Unit<'_>| (unit.kind, (unit.kind == Kind::Item).then(|| unit.shape()));
        let same_kinds = pairs.clone().all(|(base, side)| kind(&self.base[base]) == kind(&self.side[side]));
        if gap.is_closed && gap.base.len() == gap.side.len() && same_kinds {
            pairs.for_each(|(base, side)| self.pair(base, side));
        }
    }

    /// Returns the similarity of each pair of units, or `None` if that is over budget.
    fn score(&mut self, base: &[usize], side: &[usize]) -> Option<Vec<Vec<f32>>> {
        // A word is about six bytes, and each pair costs something even without words.
        let cost = |units: &[Unit<'_>], indexes: &[usize]| indexes.iter().map(|index| units[*index].key.len() / 6 + 4).sum::<usize>();
        self.budget = self.budget.checked_sub(cost(self.base, base) * side.len() + cost(self.side, side) * base.len())?;
        let side: Vec<(Kind, Words)> = side.iter().map(|index| (self.side[*index].kind, Words::of([&self.side[*index]]))).collect();
        let row = |unit: &Unit<'_>| {
            let words = Words::of([unit]);
            side.iter().map(|(kind, other)| if can_become(unit.kind, *kind) { words.similarity(other) } else { 0.0 }).collect()
        };
        Some(base.iter().map(|index| row(&self.base[*index])).collect())
    }
}

/// Returns a key without a leading number as in "Step 2: Copy", which changes when the step is moved.
fn around_number(key: &str) -> (&str, &str) {
    let number = key.unicode_word_indices().take(2).find(|(_, word)| word.chars().all(|letter| letter.is_ascii_digit() || letter == '.'));
    number.map_or(("", key), |(at, number)| (&key[..at], &key[at + number.len()..]))
}

fn is_anonymous(unit: &Unit<'_>) -> bool {
    matches!(unit.kind, Kind::Fence | Kind::TableDelimiter)
}

fn can_become(old: Kind, new: Kind) -> bool {
    let is_prose = |kind: Kind| matches!(kind, Kind::Sentence | Kind::Item | Kind::Line);
    old == new || (is_prose(old) && is_prose(new)) || matches!((old, new), (Kind::Heading(_), Kind::Heading(_)))
}

/// Returns the runs of units without a match. The edges always have one, so each run has a unit on both sides.
pub fn unmatched_runs(matched: &[Option<usize>]) -> impl Iterator<Item = Range<usize>> {
    let runs = matched.chunk_by(|one, next| one.is_none() == next.is_none()).scan(0, |at, run| {
        let start = std::mem::replace(at, *at + run.len());
        Some(start..*at)
    });
    runs.filter(|run| matched[run.start].is_none())
}
