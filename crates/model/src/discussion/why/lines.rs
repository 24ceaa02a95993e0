//! Where the lines in a design's margin stand.

use std::collections::BTreeMap;

use super::PassageMark;
use crate::ids::ThreadId;

/// In px, as in `style/components/why.css`.
const LINE_HEIGHT: i32 = 26;

/// What each further row of words adds to a line, in px.
const ROW_HEIGHT: i32 = 18;

/// Enough for two full names and a sentence.
const MAX_ROWS: i32 = 3;

/// A passage, and the open proposal that the line names. `None` is the line of its history.
pub type LineId = (ThreadId, Option<i32>);

/// Pushes the lines apart, and leaves out one that would only repeat a line at its own height.
pub fn stack_lines(tops: &BTreeMap<ThreadId, i32>, marks: &[PassageMark]) -> BTreeMap<LineId, i32> {
    let mut lines: Vec<(i32, LineId, [Option<&str>; 2])> = Vec::new();
    for (mark, top) in marks.iter().filter_map(|mark| Some((mark, *tops.get(&mark.id)?))) {
        lines.extend(mark.words.as_deref().map(|words| (top, (mark.id, None), [mark.ending.as_deref(), Some(words)])));
        lines.extend(mark.rivals.iter().map(|rival| (top, (mark.id, Some(rival.proposal)), [None; 2])));
    }
    lines.sort_unstable();
    let (mut rows, mut said, mut free) = (BTreeMap::new(), BTreeMap::new(), 0);
    for (top, id, words) in lines {
        if said.get(&(id.1, words)).is_none_or(|at| top >= at + LINE_HEIGHT) {
            let top = top.max(free);
            rows.insert(id, top);
            said.insert((id.1, words), top);
            free = top + LINE_HEIGHT;
        }
    }
    rows
}

/// Returns how many rows of words a line can wrap into before it meets the next line.
pub fn count_rows(tops: &BTreeMap<LineId, i32>, line: LineId) -> i32 {
    let room = tops.get(&line).and_then(|top| tops.values().map(|other| other - top).filter(|gap| *gap > 0).min());
    room.map_or(MAX_ROWS, |room| (1 + (room - LINE_HEIGHT) / ROW_HEIGHT).clamp(1, MAX_ROWS))
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    #[test]
    fn lines_neither_overlap_nor_repeat_each_other() {
        let id = |number| ThreadId(Uuid::from_u128(number));
        let mark = |(number, words): (u128, &str)| PassageMark {
            id: id(number),
            place: Some((0, 1)),
            positions: None,
            ending: None,
            words: Some(words.into()),
            has_open_question: false,
            answer: None,
            is_changed: false,
            threads: Vec::new(),
            rivals: Vec::new(),
        };
        let tops = [(1, 100), (2, 100), (3, 110), (4, 400)].map(|(number, top)| (id(number), top));
        let rows = stack_lines(&tops.into(), &[(1, "same"), (2, "same"), (3, "other"), (4, "same")].map(mark));
        assert_eq!(rows, BTreeMap::from([(1, 100), (3, 126), (4, 400)].map(|(number, top)| ((id(number), None), top))));
    }

    #[test]
    fn a_line_wraps_only_into_free_room() {
        let lines = [(1, 0), (2, 43), (3, 87), (4, 400)].map(|(number, top)| ((ThreadId(Uuid::from_u128(number)), None), top));
        assert_eq!(lines.map(|(line, _)| count_rows(&lines.into(), line)), [1, 2, 3, 3]);
    }
}
