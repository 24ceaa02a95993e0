//! Disagreements: the objections in spite of which a text was accepted.

use serde::{Deserialize, Serialize};

use super::Retirement;
use crate::account::Person;
use crate::gate::Override;
use crate::ids::{RiskId, ThreadId};

/// An objection whose writer gave way, or that an admin overruled.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Disagreement {
    /// It is retired by this id, as a risk is. The merge chooses it, so an id from before the merge only tells them apart.
    pub id: RiskId,
    /// With today's name.
    pub by: Person,
    /// Plain text. Empty for a request for changes that gave no reason.
    pub words: String,
    /// Who dismissed or overrode the objection, and why. `None` if its writer gave way.
    pub overruled: Option<Override>,
    /// The version whose merge kept it. 0 before the merge.
    pub version: i32,
    /// The number of the proposal whose page shows the thread.
    pub proposal: i32,
    /// `None` for a request for changes without a thread, and if it moved here with the design.
    pub thread: Option<ThreadId>,
    pub retired: Option<Retirement>,
}

impl Disagreement {
    /// Returns "Jonas disagrees." before the merge, "Jonas disagreed." after it, or "Jonas objected, and Ada overruled it."
    pub fn heading(&self) -> String {
        let name = &self.by.name;
        match &self.overruled {
            Some(overruled) => format!("{name} objected, and {} overruled it.", overruled.by.name),
            None if self.version == 0 => format!("{name} disagrees."),
            None => format!("{name} disagreed."),
        }
    }

    /// Returns "Ada’s reason: We ship on Monday." if it was overruled.
    pub fn overruling(&self) -> Option<String> {
        self.overruled.as_ref().map(|overruled| format!("{}’s reason: {}", overruled.by.name, overruled.reason))
    }

    /// Returns the heading, the words and the reason for overruling them, for places that show only text.
    pub fn sentence(&self) -> String {
        let (heading, reason) = (self.heading(), self.overruling().map_or_default(|reason| format!(" ({reason})")));
        if self.words.is_empty() { format!("{heading}{reason}") } else { format!("{heading} {}{reason}", self.words) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disagreement_names_its_writer_and_whoever_overruled_it() {
        let person = |name: &str| Person { id: None, name: name.into(), via: None };
        let stated = Disagreement {
            id: RiskId(uuid::Uuid::nil()),
            by: person("Jonas"),
            words: "It will not last.".into(),
            overruled: None,
            version: 0,
            proposal: 1,
            thread: None,
            retired: None,
        };
        assert_eq!(stated.sentence(), "Jonas disagrees. It will not last.");
        let kept = Disagreement { version: 1, ..stated };
        assert_eq!(kept.sentence(), "Jonas disagreed. It will not last.");
        let overruled = Some(Override { by: person("Ada"), reason: "We ship.".into(), at: time::OffsetDateTime::UNIX_EPOCH });
        let overruled = Disagreement { overruled, words: String::new(), ..kept };
        assert_eq!(overruled.sentence(), "Jonas objected, and Ada overruled it. (Ada’s reason: We ship.)");
    }
}
