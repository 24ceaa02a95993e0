//! The inbox's lists, and the sentence that says who a proposal is waiting for.

use serde::{Deserialize, Serialize};

use crate::account::Person;

/// A list in the inbox.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum InboxList {
    /// Items that need the user's attention.
    #[default]
    Turn,
    /// The user's proposals in review that are waiting for others.
    Waiting,
    /// Open proposals that the user watches.
    Watching,
    /// Items that the user dealt with or marked as done.
    Done,
}

impl InboxList {
    /// Every list, in display order.
    pub const ALL: [Self; 4] = [Self::Turn, Self::Waiting, Self::Watching, Self::Done];

    /// Returns the heading.
    pub fn name(self) -> &'static str {
        match self {
            Self::Turn => "Your turn",
            Self::Waiting => "Waiting for others",
            Self::Watching => "Watching",
            Self::Done => "Done",
        }
    }

    /// Returns the value used in URLs.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Turn => "turn",
            Self::Waiting => "waiting",
            Self::Watching => "watching",
            Self::Done => "done",
        }
    }
}

impl std::str::FromStr for InboxList {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|list| list.as_str() == word).ok_or_else(|| format!("“{word}” is not an inbox list"))
    }
}

/// Describes who a revision is waiting for, as a person and the rest of the sentence. `mine` is the proposal's owner.
pub fn describe_awaited(people: &[Person], owner: &Person, revision: i32) -> (Person, String) {
    let Some((first, others)) = people.split_first() else {
        return (owner.clone(), format!("has no reviewer left for revision {revision}: ask somebody"));
    };
    let what = match others {
        [] => format!("has yet to review revision {revision}"),
        [other] => format!("and {} have yet to review revision {revision}", other.name),
        more => format!("and {} others have yet to review revision {revision}", more.len()),
    };
    (first.clone(), what)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_round_trip_through_strings() {
        for list in InboxList::ALL {
            assert_eq!(list.as_str().parse(), Ok(list));
        }
    }

    #[test]
    fn awaited_reviewers_are_listed_by_name() {
        let person = |name: &str| Person { id: None, name: name.into(), via: None };
        let sentence = |names: &[&str]| {
            let (who, what) = describe_awaited(&names.iter().map(|name| person(name)).collect::<Vec<_>>(), &person("Ada"), 2);
            format!("{} {what}", who.name)
        };
        assert_eq!(sentence(&[]), "Ada has no reviewer left for revision 2: ask somebody");
        assert_eq!(sentence(&["Bo"]), "Bo has yet to review revision 2");
        assert_eq!(sentence(&["Bo", "Cy"]), "Bo and Cy have yet to review revision 2");
        assert_eq!(sentence(&["Bo", "Cy", "Di"]), "Bo and 2 others have yet to review revision 2");
    }
}
