//! A heading's position in the outline: its ancestors and its order among its siblings.

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OutlinePosition {
    /// The texts of its ancestors and of the heading itself, outermost first.
    pub path: Vec<String>,
    /// The number of siblings before it.
    pub among_siblings: u64,
}

/// The headings that are open at a point of the text.
#[derive(Default)]
pub struct OutlineCursor {
    /// Each heading's level, text and number of direct children so far.
    open: Vec<(u8, String, u64)>,
    /// The number of top-level sections so far.
    top: u64,
}

impl OutlineCursor {
    /// Returns the position of the next heading, which closes all headings of its level or deeper.
    pub fn next(&mut self, level: u8, text: &str) -> OutlinePosition {
        while self.open.last().is_some_and(|&(above, ..)| above >= level) {
            self.open.pop();
        }
        let siblings = self.open.last_mut().map_or(&mut self.top, |(.., count)| count);
        let among_siblings = *siblings;
        *siblings += 1;
        self.open.push((level, text.to_owned(), 0));
        OutlinePosition { path: self.open.iter().map(|(_, text, _)| text.clone()).collect(), among_siblings }
    }
}

#[cfg(test)]
mod tests {
    use super::OutlineCursor;

    #[test]
    fn a_heading_is_under_the_nearest_one_of_a_higher_level() {
        let mut places = OutlineCursor::default();
        let positions: Vec<(String, u64)> = [(2, "a"), (3, "b"), (3, "c"), (1, "d"), (4, "e"), (2, "f")]
            .map(|(level, text)| places.next(level, text))
            .map(|position| (position.path.join("/"), position.among_siblings))
            .into();
        let expected = [("a", 0), ("a/b", 0), ("a/c", 1), ("d", 1), ("d/e", 0), ("d/f", 1)].map(|(path, order)| (path.to_owned(), order));
        assert_eq!(positions, expected);
    }
}
