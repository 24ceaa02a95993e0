//! How sure it is that a file is a design's.

use archive::ExchangedText;
use archive::descent::{resemblance, share};
use model::source;

/// The percentage from which git, too, takes a file for renamed.
pub const ALIKE: usize = 50;
/// Two designs that have just begun from one template are alike, so a text without another clue must be nearly the same.
pub const NEARLY_SAME: usize = 80;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Certainty {
    None,
    Likely,
    Sure,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Likeness {
    percent: usize,
    has_same_title: bool,
}

impl Likeness {
    /// Compares the texts that a file has had with those of a design. A part of joined files has a title of its own.
    pub fn best(own: &[String], known: &[ExchangedText], is_part: bool) -> Self {
        let own = own.iter().filter_map(|text| Some(source::parse(text.as_bytes()).ok()?.text));
        let own: Vec<String> = own.filter(|text| !text.trim().is_empty()).collect();
        if known.iter().any(|known| own.contains(&known.text)) {
            return Self { percent: 100, has_same_title: true };
        }
        let (measure, title) = (if is_part { share } else { resemblance }, |text: &str| archive::describe("a.md", text).titles);
        // The first and the latest texts are enough for a resemblance, and a long design has many.
        let ends = own.iter().take(2).chain(own.iter().skip(2).next_back());
        let pairs = ends.flat_map(|text| known.iter().map(move |known| (measure(text, &known.text), text, &known.text)));
        let best = pairs.max_by_key(|(percent, ..)| *percent);
        best.map_or_default(|(percent, text, known)| Self { percent, has_same_title: is_part || title(text) == title(known) })
    }
}

#[expect(clippy::struct_excessive_bools, reason = "each is a clue of its own")]
pub struct Evidence {
    pub likeness: Likeness,
    /// The file has or had one of the design's names.
    pub shares_name: bool,
    /// And this very checkout has pushed or pulled it under that name.
    pub is_linked: bool,
    /// Git has the file. Otherwise two people's unrelated files may have one path.
    pub is_tracked: bool,
    /// The design's file has left this checkout, or has this name in a folder that is not here.
    pub is_missed: bool,
}

impl Evidence {
    pub fn certainty(&self) -> Certainty {
        let Likeness { percent, has_same_title } = self.likeness;
        let is_in_place = if self.shares_name { self.is_tracked } else { self.is_missed };
        let is_alike = percent >= ALIKE && has_same_title;
        let is_likely = match (self.shares_name, is_in_place) {
            (true, true) => percent >= ALIKE || has_same_title,
            (true, false) => is_alike,
            (false, true) => percent >= NEARLY_SAME,
            (false, false) => is_alike && (self.is_tracked || percent >= NEARLY_SAME),
        };
        if self.is_linked || percent == 100 || (is_in_place && is_alike) {
            Certainty::Sure
        } else if is_likely {
            Certainty::Likely
        } else {
            Certainty::None
        }
    }
}
