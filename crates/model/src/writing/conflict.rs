//! Conflicts: passages that a proposal and the accepted text changed differently, until a person resolves them.

use serde::{Deserialize, Serialize};

use crate::ids::ConflictId;
use crate::thread::Anchor;

/// What the two sides did. A passage with several kinds has the last of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ConflictKind {
    /// Both changed the same sentence, cell, item or line of code, or added the same key or row with different values.
    Edit,
    /// One deleted what the other changed, moved or added to.
    Deletion,
    /// Both defined the same label of a footnote or link, or one took away a definition that the other cites.
    Definition,
    /// One changed a table's columns in a way that the other's changes do not fit.
    Columns,
    /// Both moved the same passage.
    Order,
}

impl ConflictKind {
    pub const ALL: [Self; 5] = [Self::Edit, Self::Deletion, Self::Definition, Self::Columns, Self::Order];

    /// Returns the value used in the database and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Edit => "edit",
            Self::Deletion => "deletion",
            Self::Definition => "definition",
            Self::Columns => "columns",
            Self::Order => "order",
        }
    }

    pub fn explanation(self) -> &'static str {
        match self {
            Self::Edit => "Both changed this passage.",
            Self::Deletion => "One deleted this passage, and the other changed it.",
            Self::Definition => {
                "Both gave a footnote or link the same label, or one removed what the other cites. To keep both, take theirs and add yours again with a new label."
            }
            Self::Columns => "One changed this table's columns, and the other's changes do not fit them.",
            Self::Order => "Both moved parts of this passage, to different places.",
        }
    }
}

impl std::str::FromStr for ConflictKind {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|kind| kind.as_str() == word).ok_or_else(|| format!("“{word}” is not a kind of conflict"))
    }
}

/// An unresolved conflict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conflict {
    pub id: ConflictId,
    pub kind: ConflictKind,
    /// The accepted version that it conflicts with.
    pub version: i32,
    /// Whether the proposal's words were written offline, and reached the server after the version.
    pub offline: bool,
    /// What the proposal has there now. `None` if the passage can no longer be found.
    pub mine: Option<String>,
    /// What the accepted text has there.
    pub theirs: String,
    /// The path of a picture that both replaced. The two sides are then the addresses of their pictures.
    pub picture: Option<String>,
    /// The conflicts that keeping mine or taking theirs resolves too, such as those of a footnote and of the sentences that cite it.
    pub linked: Vec<ConflictId>,
    /// The passage, or its neighbour if the proposal has nothing there.
    pub anchor: Anchor,
}

/// How a person resolves a conflict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Resolution {
    /// The proposal's text stays as it is.
    Mine,
    Theirs,
    /// This text takes the passage's place.
    New(String),
    /// The same for words that were typed into the passage.
    Typed(TypedEdit),
}

/// The Markdown for typed words. It can reach beyond the passage, for example to keep a `*` in the next sentence from making italics.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TypedEdit {
    /// The source right before the passage that is replaced too.
    pub before: String,
    /// The same after the passage.
    pub after: String,
    pub replacement: String,
}

/// The live text, cut at the edges of a conflict's passage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConflictSource {
    pub before: String,
    /// The proposal's version of the passage, or the accepted one if the proposal has nothing there.
    pub source: String,
    pub after: String,
}

impl Resolution {
    /// Returns the text that a person wrote, unless they chose a side.
    pub fn new_text(&self) -> Option<&str> {
        match self {
            Self::Mine | Self::Theirs => None,
            Self::New(text) | Self::Typed(TypedEdit { replacement: text, .. }) => Some(text),
        }
    }

    /// Returns the value used in the database and REST.
    pub fn as_str(&self) -> &'static str {
        match self {
            Self::Mine => "mine",
            Self::Theirs => "theirs",
            Self::New(_) | Self::Typed(_) => "new",
        }
    }

    /// Returns the text that replaces `mine`. A new text gets the spaces and line ends that set the passage off from its neighbours.
    pub fn replacement(&self, mine: &str, theirs: &str) -> String {
        let text = match self {
            Self::Mine => return mine.to_owned(),
            Self::Theirs => return theirs.to_owned(),
            Self::Typed(edit) => return edit.replacement.replace("\r\n", "\n").replace('\r', "\n"),
            Self::New(text) => text.replace("\r\n", "\n").replace('\r', "\n"),
        };
        let passage = if mine.trim().is_empty() { theirs } else { mine };
        let (indented, end) = (&passage[..passage.len() - passage.trim_start().len()], &passage[passage.trim_end().len()..]);
        match without_blank_edges(&text) {
            "" => String::new(),
            text if indented.contains('\n') || text.starts_with([' ', '\t']) => {
                [indented.trim_end_matches([' ', '\t']), text, end].concat()
            }
            text => [indented, text, end].concat(),
        }
    }
}

/// Returns a passage without the blank lines around it. Its first line keeps its indentation.
pub fn without_blank_edges(passage: &str) -> &str {
    passage.trim_end().trim_start_matches('\n')
}

/// Splits a text into the words that it shares with `other` at the start, the rest, and those that it shares at the end.
pub fn split_at_difference<'a>(text: &'a str, other: &str) -> [&'a str; 3] {
    let same = |(one, other): (&str, &str)| (one == other).then_some(one.len());
    let ends_word = |letter: char| !letter.is_alphanumeric();
    let start: usize = text.split_inclusive(ends_word).zip(other.split_inclusive(ends_word)).map_while(same).sum();
    let end: usize =
        text[start..].split_inclusive(ends_word).rev().zip(other[start..].split_inclusive(ends_word).rev()).map_while(same).sum();
    let end = start + text[start..text.len() - end].trim_end().len();
    [&text[..start], &text[start..end], &text[end..]]
}

/// What a proposal's conflicts mean for its gate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ConflictFacts {
    pub open: u32,
    /// The newest revision at the time the last conflict was resolved, or 0.
    pub resolved_after: i32,
}

impl ConflictFacts {
    /// Returns whether a revision was sent before all conflicts were resolved. Its reviewers did not know which side would be given up.
    pub fn outdates(self, revision: i32) -> bool {
        self.open > 0 || revision <= self.resolved_after
    }
}

/// Returns "One passage conflicts with the accepted text.", or the same for several.
pub fn describe_open(count: u32) -> String {
    match count {
        1 => "One passage conflicts with the accepted text.".into(),
        _ => format!("{count} passages conflict with the accepted text."),
    }
}

/// Returns what a choice does to a conflict's linked conflicts, if it has any.
pub fn describe_linked(count: usize) -> Option<String> {
    let others = if count == 1 { "one other conflict".to_owned() } else { format!("{count} other conflicts") };
    (count > 0).then(|| format!("Keeping mine or taking theirs also resolves {others} about the same footnote or link."))
}

#[cfg(test)]
mod tests {
    use super::{Resolution, split_at_difference};

    #[test]
    fn a_new_text_is_set_off_like_the_passage_that_it_replaces() {
        for (mine, theirs, typed, replacement) in [
            ("It is 60.", "It is 10.", "It is 45.\r\n", "It is 45."),
            ("", "Gone.\n\n", "Back,\r\nagain.", "Back,\nagain.\n\n"),
            ("\nLast.\n", "", "\n\nEnd.", "\nEnd.\n"),
            ("    wait(60)", "    wait(10)", "wait(45)", "    wait(45)"),
            ("    wait(60)", "    wait(10)", "  wait(45)", "  wait(45)"),
            ("Mine.\n\n", "", " \n", ""),
        ] {
            assert_eq!(Resolution::New(typed.into()).replacement(mine, theirs), replacement);
        }
    }

    #[test]
    fn whole_words_are_marked() {
        assert_eq!(split_at_difference("It is 60 seconds.", "It is 10 seconds."), ["It is ", "60", " seconds."]);
        assert_eq!(split_at_difference("a a", "a a a"), ["a ", "", "a"]);
        assert_eq!(split_at_difference("Gone.", ""), ["", "Gone.", ""]);
    }
}
