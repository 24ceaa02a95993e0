//! Where a design stands: its state, the words that hold, since when, what is built, and what is due.
//!
//! `facts.rs` chooses the standing from what the database holds, and this file puts it into words. Every page, message, export and REST
//! answer that names a design presents this value. A design's badge needs a [`Stage`], which cannot be made from a bare [`DesignState`].

mod facts;
mod stage;
#[cfg(test)]
mod tests;

pub use facts::StandingFacts;
use serde::{Deserialize, Serialize};
pub use stage::{Stage, Tone};
use time::{Duration, OffsetDateTime};

use super::design::DesignState;
use super::lifecycle::ForeignDesign;
use crate::account::Person;
use crate::proposal::{ClosedAs, ProposalState};
use crate::sentence::{join_with_others, parse_stored_date, say_day, say_stored_date};

/// How many days before its date a re-check reaches the owner, and the design's page.
pub const RECHECK_NOTICE_DAYS: i32 = 7;

/// It has no title of a restricted design, so a page with it can be stored on a device.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Standing {
    pub state: DesignState,
    /// The newest accepted version, or 0 if there is none.
    pub version: i32,
    /// All accepted versions, oldest first.
    pub versions: Vec<i32>,
    pub archived: bool,
    pub moved_to: Option<ForeignDesign>,
    /// The state of its proposal, while nothing is accepted.
    pub proposal: Option<ProposalState>,
    /// Set while nothing is accepted or open, and a proposal was rejected or deferred.
    pub closed_as: Option<ClosedAs>,
    /// The words that hold, or that held until its end. `None` while it is undecided.
    pub words: Option<LeadingWords>,
    /// The people whose disagreement has not been retired, oldest first. Each is listed once for a version.
    #[serde(default)]
    pub disagreed: Vec<Dissenter>,
    /// Set while it is superseded or withdrawn.
    pub end: Option<End>,
    pub built: Option<Built>,
    pub recheck: Option<Recheck>,
}

/// A time, with its day in the team's time zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Moment {
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// As `2027-01-31`.
    pub day: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeadingWords {
    pub source: Source,
    /// With its corrections. Empty if nobody wrote any, as for an imported design. A proposal's reason can have Markdown.
    pub text: String,
    /// The newest merge, or the closing. `None` if an import or a move brought the decision.
    pub when: Option<Moment>,
}

/// Somebody who disagreed with the decision that made a version.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dissenter {
    pub version: i32,
    pub name: String,
}

/// Where the leading words were written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// At the first merge, which no amendment has followed.
    Decision,
    /// Somebody said what holds after the newest amendment.
    Summary,
    /// At the newest amendment's merge, so the words say only what changed.
    Amendment,
    /// When the design was closed before its first merge.
    Closing,
}

/// Who superseded or withdrew a design, when and why. An imported design has at most its successor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct End {
    pub by: Option<Person>,
    pub when: Option<Moment>,
    pub reason: String,
    /// `None` also if the viewer cannot read it.
    pub successor: Option<Successor>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Successor {
    pub number: i32,
    /// The number with the team's letters, as in `D-12`.
    pub name: String,
    /// `None` if it is restricted.
    pub title: Option<String>,
    /// Whether it was superseded or withdrawn in its turn. False if it is restricted.
    pub has_ended: bool,
}

/// The newest version that somebody has declared built.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Built {
    pub version: i32,
    /// `None` if an import or a move brought the declaration.
    pub when: Option<Moment>,
}

/// The date by which somebody should check that the design still holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recheck {
    /// As `2027-01-31`.
    pub by: String,
    /// In the team's time zone. Negative once the date has passed.
    pub days_left: i32,
}

impl Standing {
    /// Returns why the leading words no longer hold here: "Replaced by D-1 on 2 July 2027."
    pub fn notice(&self) -> Option<String> {
        if let Some(there) = &self.moved_to {
            return Some(format!("Moved to {there}."));
        }
        let End { when, successor, .. } = self.end.as_ref()?;
        let what = match (self.state, successor) {
            (DesignState::Withdrawn, _) => "Withdrawn".to_owned(),
            (_, Some(successor)) => format!("Replaced by {}", successor.name),
            (_, None) => "Replaced".to_owned(),
        };
        Some(format!("{what}{}.", say_on(when.as_ref())))
    }

    /// Returns the notice with the reason that was given.
    pub fn notice_with_reason(&self) -> Option<String> {
        let reason = self.end.as_ref().filter(|_| self.moved_to.is_none()).map_or("", |end| &end.reason);
        self.notice().map(|notice| format!("{notice} {reason}").trim_end().to_owned())
    }

    /// Returns the notice, or else that the design was rejected or deferred before its first merge: "Rejected on 2 July 2027."
    pub fn ending(&self) -> Option<String> {
        let closed = self.words.as_ref().and_then(|words| words.when.as_ref());
        self.notice().or_else(|| Some(format!("{}{}.", self.closed_as?.label(), say_on(closed))))
    }

    /// Returns the ending with the reason that was given.
    pub fn ending_with_reason(&self) -> Option<String> {
        self.notice_with_reason().or_else(|| Some(format!("{} {}", self.ending()?, self.dated_words()).trim_end().to_owned()))
    }

    /// Puts the notice before words of the design, so that they cannot pass for current ones.
    pub fn introduce(&self, words: &str) -> String {
        self.introduce_by(self.notice(), words)
    }

    /// Does the same, and gives the reason too.
    pub fn introduce_with_reason(&self, words: &str) -> String {
        self.introduce_by(self.notice_with_reason(), words)
    }

    fn introduce_by(&self, notice: Option<String>, words: &str) -> String {
        match notice {
            None => words.to_owned(),
            Some(notice) if words.is_empty() => notice,
            Some(notice) if self.version == 0 => format!("{notice} {words}"),
            Some(notice) => format!("{notice} Until then: {words}"),
        }
    }

    /// Returns the leading words. An amendment's own words are dated, because they say only what changed.
    pub fn dated_words(&self) -> String {
        match &self.words {
            Some(LeadingWords { source: Source::Amendment, text, when }) => format!("Amended{}: {text}", say_on(when.as_ref())),
            words => words.as_ref().map_or_default(|words| words.text.clone()),
        }
    }

    /// Returns the design in one line, which is empty if nothing was written. A withdrawal has no successor to read, so its reason stands there.
    pub fn line(&self) -> String {
        self.line_with(&self.dated_words())
    }

    /// Does the same with other words in place of the leading ones, such as those of one merge.
    pub fn line_with(&self, words: &str) -> String {
        let is_explained =
            self.state == DesignState::Withdrawn && self.moved_to.is_none() && self.end.as_ref().is_some_and(|end| !end.reason.is_empty());
        self.notice_with_reason().filter(|_| is_explained).unwrap_or_else(|| self.introduce(words))
    }

    /// Returns "Jonas disagreed.", or `None` if no disagreement stands.
    pub fn say_disagreed(&self) -> Option<String> {
        say_disagreed(&self.disagreed_names(None))
    }

    /// Does the same for one version's decision.
    pub fn say_disagreed_with(&self, version: i32) -> Option<String> {
        say_disagreed(&self.disagreed_names(Some(version)))
    }

    /// Returns each name once, of all versions or of only one.
    pub fn disagreed_names(&self, only: Option<i32>) -> Vec<String> {
        let mut names = Vec::new();
        for Dissenter { version, name } in &self.disagreed {
            if only.is_none_or(|only| only == *version) && !names.contains(name) {
                names.push(name.clone());
            }
        }
        names
    }

    /// Returns the version that another one replaced, or `None` for the first.
    pub fn version_before(&self, version: i32) -> Option<i32> {
        self.versions.iter().copied().rfind(|earlier| *earlier < version)
    }

    pub fn is_amendment(&self, version: i32) -> bool {
        self.version_before(version).is_some()
    }

    /// Returns whether the newest version is declared built.
    pub fn is_built(&self) -> bool {
        self.built.as_ref().is_some_and(|built| built.version == self.version)
    }

    /// Returns "Built as of 2 August 2027. One later amendment is not built yet."
    pub fn say_built(&self) -> Option<String> {
        let Built { version, when } = self.built.as_ref()?;
        let built = when
            .as_ref()
            .map_or_else(|| format!("Built as of version {version}."), |when| format!("Built as of {}.", say_stored_date(&when.day)));
        Some(match self.versions.iter().filter(|later| *later > version).count() {
            0 => built,
            1 => format!("{built} One later amendment is not built yet."),
            count => format!("{built} {count} later amendments are not built yet."),
        })
    }

    pub fn is_overdue(&self) -> bool {
        self.recheck.as_ref().is_some_and(|recheck| recheck.days_left < 0)
    }
}

impl Recheck {
    /// Returns whether the date is close enough to ask about, or has passed.
    pub fn is_near(&self) -> bool {
        self.days_left <= RECHECK_NOTICE_DAYS
    }

    fn say_day(&self) -> String {
        let today = |date| date - Duration::days(self.days_left.into());
        parse_stored_date(&self.by).map_or_else(|| self.by.clone(), |date| say_day(date, today(date)))
    }

    /// Returns "Mira looks again on 1 April · 1 follow-up", for a date that is not near.
    pub fn outlook(&self, owner: &Person, open_follow_ups: usize) -> String {
        let who = if owner.id.is_some() { &owner.name } else { "An admin" };
        let follow_ups = match open_follow_ups {
            0 => String::new(),
            1 => " · 1 follow-up".to_owned(),
            count => format!(" · {count} follow-ups"),
        };
        format!("{who} looks again on {}{follow_ups}", self.say_day())
    }

    /// Returns when it is due, and what that means for code.
    pub fn sentence(&self) -> String {
        let day = self.say_day();
        let on = if self.days_left.abs() > 1 { "on " } else { "" };
        if self.days_left < 0 {
            format!("The re-check was due {on}{day}, so code that needs this design waits.")
        } else {
            format!("The re-check is due {on}{day}. After that, code that needs this design waits.")
        }
    }
}

/// Returns "Fay and Jonas disagreed.", or `None` without names.
pub fn say_disagreed(names: &[String]) -> Option<String> {
    (!names.is_empty()).then(|| format!("{} disagreed.", join_with_others(names.to_vec(), 0)))
}

fn say_on(when: Option<&Moment>) -> String {
    when.map_or_default(|when| format!(" on {}", say_stored_date(&when.day)))
}
