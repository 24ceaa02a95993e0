//! Owners of sections and labels, who review changes to them.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};

use self::heading_name::HeadingName;
use super::policy::ApprovalScope;
use crate::approval::{ChangeLocation, Coverage, CoverageInput, compute_coverage};
use crate::ids::{AccountId, OwnerId};
use crate::section::ANY_HEADING;

mod heading_name;

/// A person or a group that owns a section of a design, or all designs with a label.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Owner {
    pub id: OwnerId,
    /// The section's heading. Ownership includes all its subsections.
    pub heading: String,
    /// Whether `heading` is a label with its `#`. A label's owner owns every change in a design with that label.
    #[serde(default)]
    pub label: bool,
    /// The person's name, or the group's name with its `@`.
    pub name: String,
    /// The accounts that can approve for this owner. Not sent to pages.
    #[serde(skip)]
    pub accounts: Vec<AccountId>,
}

impl Owner {
    /// The maximum number of owners of a design, so that the list needs no pagination.
    pub const MAX_PER_DESIGN: usize = 100;
}

/// Returns each owner who owns any of the changes, with those changes.
pub fn owned_changes<'o, 'c>(owners: &'o [Owner], changes: &'c [Coverage<'c>]) -> Vec<(&'o Owner, Vec<&'c Coverage<'c>>)> {
    // Each heading is read once, although it is in the path of every section below it.
    let mut names: HashMap<&str, HeadingName> = HashMap::new();
    let mut of_owner = |owner: &Owner| -> Vec<&'c Coverage<'c>> {
        let owned = HeadingName::new(&owner.heading);
        let mut is_owned = |heading: &'c str| names.entry(heading).or_insert_with(|| HeadingName::new(heading)).reads_as(&owned);
        let owns = |change: &&'c Coverage<'c>| match change.location {
            _ if owner.label => true,
            _ if change.aliases.contains(&ANY_HEADING) => true,
            ChangeLocation::Section(path, _) => path.iter().map(String::as_str).chain(change.aliases.iter().copied()).any(&mut is_owned),
            ChangeLocation::Whole | ChangeLocation::Title => false,
        };
        changes.iter().filter(owns).collect()
    };
    owners.iter().map(|owner| (owner, of_owner(owner))).filter(|(_, changes)| !changes.is_empty()).collect()
}

/// Returns the owners of the sections that the newest revision changes or removes.
pub fn affected_owners<'a>(owners: &'a [Owner], input: CoverageInput<'_>) -> Vec<&'a Owner> {
    let changed = compute_coverage(&[], CoverageInput { scope: ApprovalScope::BySection, ..input });
    owned_changes(owners, &changed).into_iter().map(|(owner, _)| owner).collect()
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;
    use crate::approval::{AcceptedSnapshot, RevisionSnapshot};
    use crate::section::Section;

    fn owner(heading: &str) -> Owner {
        Owner { id: OwnerId(Uuid::nil()), heading: heading.into(), label: false, name: "@security".into(), accounts: vec![] }
    }

    fn owns(owner: Owner, location: ChangeLocation<'_>) -> bool {
        !owned_changes(&[owner], &[Coverage { location, aliases: vec![], removed: false, by: vec![], outdated: vec![] }]).is_empty()
    }

    /// Parses sections written as "Ledger/Storage=a": the path and the hash.
    fn sections(text: &[&str]) -> Vec<Section> {
        let section = |(order, said): (usize, &&str)| {
            let (path, hash) = said.split_once('=').unwrap();
            let path = path.split('/').filter(|heading| !heading.is_empty()).map(Into::into).collect();
            Section { path, occurrence: 0, order: u32::try_from(order).unwrap(), hash: hash.into(), aliases: vec![] }
        };
        text.iter().enumerate().map(section).collect()
    }

    #[test]
    fn a_heading_is_owned_with_everything_below_it() {
        let path = ["Ledger", "Storage", "Indexes"].map(String::from);
        for (heading, is_owned) in [("Ledger", true), ("storage", true), ("Indexes", true), ("Store", false)] {
            assert_eq!(owns(owner(heading), ChangeLocation::Section(&path, 0)), is_owned, "{heading}");
        }
        assert!(!owns(owner("Storage"), ChangeLocation::Section(&path[..1], 0)), "a parent section is not owned");
        assert!(!owns(owner("Title"), ChangeLocation::Title));
        for location in [ChangeLocation::Title, ChangeLocation::Section(&path, 0)] {
            assert!(owns(Owner { label: true, ..owner("#billing") }, location), "with a label, everything");
        }
    }

    #[test]
    fn owners_are_affected_by_what_differs_from_the_accepted_text() {
        let accepted = ["Ledger=a", "Ledger/Storage=b", "Ledger/Storage/Indexes=c", "Ledger/Rollout=d"];
        for (revised, concerns) in [
            (&accepted[..], vec![]),
            (&["Ledger=x", accepted[1], accepted[2], accepted[3]], vec![]),
            (&[accepted[0], "Ledger/Storage=x", accepted[2], accepted[3]], vec!["Storage"]),
            (&[accepted[0], accepted[1], "Ledger/Storage/Indexes=x", accepted[3]], vec!["Storage"]),
            (&[accepted[0], accepted[1], accepted[3]], vec!["Storage"]),
            (&[accepted[0], accepted[1], accepted[2], "Ledger/Storage/Backups=x"], vec!["Storage", "Rollout"]),
        ] {
            let newest =
                RevisionSnapshot { number: 1, base: 1, title: "Ledger".into(), content_hash: "x".into(), sections: sections(revised) };
            let before = AcceptedSnapshot { version: 1, title: "Ledger".into(), sections: sections(&accepted) };
            let input = CoverageInput { scope: ApprovalScope::Whole, revisions: &[newest], accepted: &[before], base: 1, authors: &[] };
            let owners = [owner("Storage"), owner("Rollout")];
            let affected: Vec<&str> = affected_owners(&owners, input).into_iter().map(|owner| owner.heading.as_str()).collect();
            assert_eq!(affected, concerns, "{revised:?}");
        }
    }
}
