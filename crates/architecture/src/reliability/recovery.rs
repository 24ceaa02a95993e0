//! What it takes to bring a store back from its backup.

use std::time::Duration;

use crate::attributes::Attributes;
use crate::property::{Property, parse_duration};
use crate::sentence::format_duration;

/// What a text says about restoring a component.
pub struct Recovery<'a> {
    backup: &'a str,
    restore: Option<Duration>,
    tested: Option<&'a str>,
}

impl<'a> Recovery<'a> {
    /// Returns `None` if the component has no backup.
    pub fn new(notes: &'a Attributes) -> Option<Self> {
        let backup = notes.word(Property::Backup).filter(|_| notes.is_set(Property::Backup))?;
        Some(Self { backup, restore: notes.time(Property::Restore), tested: notes.word(Property::Tested) })
    }

    /// Returns whether the text says both how long a restore takes and when one was tried.
    pub fn is_known(&self) -> bool {
        self.restore.is_some() && self.tested.is_some()
    }

    /// Says how long a restore takes, how much it loses at most, and when it was last tried.
    pub fn describe(&self) -> String {
        let back = self
            .restore
            .map_or("The text does not say how long a restore takes.".into(), |time| format!("A restore takes {}.", format_duration(time)));
        let interval = match self.backup {
            "continuous" | "continuously" => Some("the last moments".into()),
            "hourly" => Some("an hour".into()),
            "daily" | "nightly" => Some("a day".into()),
            "weekly" => Some("a week".into()),
            "monthly" => Some("a month".into()),
            other => parse_duration(other).map(format_duration),
        };
        let lost = interval.map_or(format!("“{}” does not say how much it loses.", self.backup), |time| {
            format!("It loses at most {time} of changes.")
        });
        let tested = self.tested.map_or("No test is recorded.".into(), |date| format!("It was last tried in {date}."));
        format!("{back} {lost} {tested}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::parse_model;

    #[test]
    fn a_recovery_says_how_long_how_much_and_when() {
        let describe = |properties: &str| {
            Recovery::new(&parse_model(&format!("```architecture\ndatabase db {properties}")).model.components[0].notes)
                .map(|one| one.describe())
        };
        let expected = "A restore takes 30m. It loses at most 15m of changes. It was last tried in 2026-11.";
        assert_eq!(describe("backup 15m restore 30m tested 2026-11").as_deref(), Some(expected));
        assert!(describe("backup daily").is_some_and(|text| text.ends_with("It loses at most a day of changes. No test is recorded.")));
        assert_eq!(describe("backup none"), None);
    }
}
