//! Compares only the sections in which two texts differ, because most amendments change a few lines of a long text.

use render::WordChange;

use super::window::Window;

type Span = (u32, u32);

/// A [`render::Rewording`] of a [`Window`], with the UTF-16 offsets of the whole texts.
#[derive(Debug)]
pub(crate) struct Rewording {
    inner: render::Rewording,
    old: Frame,
    new: Frame,
    /// In the order of the new text.
    pub changes: Vec<WordChange>,
}

/// Where the window is in one text.
#[derive(Clone, Copy, Debug)]
struct Frame {
    start: u32,
    end: u32,
    /// Where it starts in the compared excerpt.
    lead: u32,
}

impl Frame {
    /// Returns the excerpt to compare. Definitions go before it, except where front matter may stand.
    fn cut(text: &str, Window { start, rest, definitions }: &Window) -> (String, Self) {
        let units = |text: &str| u32::try_from(text.encode_utf16().count()).unwrap_or(u32::MAX);
        let (from, inside) = (units(&text[..*start]), &text[*start..text.len() - rest]);
        let (lead, tail) = if *start == 0 { ("", definitions.as_str()) } else { (definitions.as_str(), "") };
        ([lead, inside, tail].concat(), Self { start: from, end: from + units(inside), lead: units(lead) })
    }

    fn inward(self, (from, to): Span) -> Span {
        let shift = |at: u32| at.clamp(self.start, self.end) - self.start + self.lead;
        (shift(from), shift(to))
    }

    fn outward(self, (from, to): Span) -> Span {
        let shift = |at: u32| (at.saturating_sub(self.lead) + self.start).min(self.end);
        (shift(from), shift(to))
    }
}

impl Rewording {
    pub fn between(old: &str, new: &str) -> Self {
        let window = Window::between(old, new);
        let ((before, old), (after, new)) = (Frame::cut(old, &window), Frame::cut(new, &window));
        let inner = render::Rewording::between(&before, &after);
        let mut changes = inner.changes.clone();
        for change in &mut changes {
            for (words, frame) in [(&mut change.old, old), (&mut change.new, new)] {
                (words.exact, words.phrase) = (frame.outward(words.exact), frame.outward(words.phrase));
            }
        }
        Self { inner, old, new, changes }
    }

    /// Returns where a range of the old text is in the new one.
    pub fn carry(&self, (from, to): Span) -> Span {
        let shift = |at: u32| at - self.old.end + self.new.end;
        if to <= self.old.start {
            return (from, to);
        }
        if from >= self.old.end {
            return (shift(from), shift(to));
        }
        let inside = self.new.outward(self.inner.carry(self.old.inward((from, to))));
        (if from < self.old.start { from } else { inside.0 }, if to > self.old.end { shift(to) } else { inside.1 })
    }

    /// Returns whether it changes any word in a range of the old text.
    pub fn touches(&self, range: Span) -> bool {
        self.inner.touches(self.old.inward(range))
    }

    /// Returns about its size in memory, in bytes. The changes are held twice.
    pub fn weight(&self) -> u64 {
        2 * self.inner.weight()
    }
}
