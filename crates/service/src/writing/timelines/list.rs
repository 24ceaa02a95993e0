//! Lists the events of a proposal's text, each with the text to compare it with.

use std::collections::HashMap;

use api::timelines::GetTimeline;
use async_trait::async_trait;
use db::decode::former_member;
use db::timeline::{ProposalOrigin, TimelineRow};
use model::account::{Caller, Person};
use model::ids::{AccountId, ProposalId};
use model::page::Page;
use model::revision::ComparisonSide;
use model::role::Permission;
use model::timeline::{TimelineEntry, TimelineKind};
use serde_json::Value;

use crate::input::keyset;
use crate::library::history::{Event, replaced_version};
use crate::{Error, Handle, Result, Service};

const PAGE_SIZE: i64 = 50;

#[async_trait]
impl Handle<GetTimeline> for Service {
    async fn handle(&self, caller: &Caller, GetTimeline { proposal, after }: GetTimeline) -> Result<Page<TimelineEntry>> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let origin = db::timeline::find_origin(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let first = after.is_none();
        let after = after.as_deref().map(keyset::parse_key).transpose()?;
        let rows = db::timeline::list(&self.db, proposal, after, PAGE_SIZE + 1).await?;
        let (rows, next) = keyset::page(rows, PAGE_SIZE, |last| keyset::key_cursor(last.at, &last.key));
        let mut entries = self.timeline_entries(&origin, &rows).await?;
        if first {
            entries.insert(0, self.current_entry(proposal, &origin, entries.first()).await?);
        }
        self.mark_left_out(proposal, &mut entries).await?;
        let below = match (&next, rows.last()) {
            // The last entries are compared with a text on the next page.
            (Some(_), Some(last)) => {
                let step = db::timeline::find_text_before(&self.db, proposal, (last.at, last.key.clone())).await?;
                self.timeline_entries(&origin, step.as_slice()).await?
            }
            _ => Vec::new(),
        };
        link_to_previous(&mut entries, &below, &origin);
        Ok(Page { items: entries, next })
    }
}

impl Service {
    /// Converts rows into entries, without their comparisons.
    async fn timeline_entries(&self, origin: &ProposalOrigin, rows: &[TimelineRow]) -> Result<Vec<TimelineEntry>> {
        let accounts: Vec<AccountId> = rows.iter().flat_map(|row| row.people.iter().copied()).collect();
        let people = db::accounts::load_people(&self.db, &accounts).await?;
        Ok(rows.iter().map(|row| entry(row, origin, &people)).collect())
    }

    /// Rewords the sessions that went on after a revision that was merged without their last edits.
    async fn mark_left_out(&self, proposal: ProposalId, entries: &mut [TimelineEntry]) -> Result<()> {
        if db::proposals::find_rest_number(&self.db, proposal).await?.is_none() {
            return Ok(());
        }
        let (merged, head) = (db::revisions::find_latest(&self.db, proposal).await?, db::log::find_head(&self.db, proposal).await?);
        let (merged, head) = merged.zip(head).ok_or_else(|| Error::not_found("proposal"))?;
        for entry in entries.iter_mut().filter(|entry| !entry.who.is_empty()) {
            let seq = match (entry.kind, entry.text) {
                (TimelineKind::Now, _) => head.seq,
                (TimelineKind::Wrote, Some(ComparisonSide::At(seq))) => seq,
                _ => continue,
            };
            if seq > merged.seq {
                (entry.what, entry.text) = ("wrote this, with edits that the merge left out".into(), Some(ComparisonSide::At(seq)));
            }
        }
        Ok(())
    }

    /// Returns the entry for the current text, with everyone who has edited it since the newest checkpoint.
    async fn current_entry(&self, proposal: ProposalId, origin: &ProposalOrigin, newest: Option<&TimelineEntry>) -> Result<TimelineEntry> {
        let checkpoint = db::checkpoints::find_session(&self.db, proposal, None).await?;
        // A restore has its own entry.
        let behind = checkpoint.as_ref().map_or(0, |checkpoint| checkpoint.seq + i64::from(checkpoint.replaced));
        let writing = db::timeline::find_edits_after(&self.db, proposal, behind).await?;
        let accounts = writing.as_ref().map_or_default(|writing| writing.people.clone());
        let people = db::accounts::load_people(&self.db, &accounts).await?;
        let at = newest.map_or(origin.made, |newest| newest.at);
        Ok(TimelineEntry {
            kind: TimelineKind::Now,
            who: sorted_people(&accounts, &people),
            what: if accounts.is_empty() { "Latest" } else { "made the latest edits" }.into(),
            began: writing.as_ref().map(|writing| writing.began),
            at: writing.map_or(at, |writing| writing.latest.max(at)),
            text: Some(ComparisonSide::Live),
            before: None,
        })
    }
}

/// Returns the people sorted by name, with all deleted accounts as one former member.
pub(super) fn sorted_people(accounts: &[AccountId], people: &HashMap<AccountId, Person>) -> Vec<Person> {
    let mut named: Vec<Person> = accounts.iter().map(|account| people.get(account).cloned().unwrap_or_else(former_member)).collect();
    named.sort_by_cached_key(|person| (person.id.is_none(), person.name.to_lowercase()));
    named.dedup();
    named
}

/// Converts a row. What it is compared with is filled in later, unless the event itself says so.
fn entry(row: &TimelineRow, origin: &ProposalOrigin, people: &HashMap<AccountId, Person>) -> TimelineEntry {
    let detail = row.detail.as_ref().unwrap_or(&Value::Null);
    let stored = row.seq.map(ComparisonSide::At);
    let (what, (kind, text, before)) = match row.verb.as_deref() {
        None | Some("wrote") if row.people.is_empty() => {
            ("The text before an earlier one was restored".into(), (TimelineKind::Wrote, stored, None))
        }
        None | Some("wrote") => ("wrote".into(), (TimelineKind::Wrote, stored, None)),
        Some("before_deletion") => {
            let what = if row.people.is_empty() { "The text before a large deletion" } else { "wrote this before a large deletion" };
            (what.into(), (TimelineKind::Wrote, stored, None))
        }
        Some("accepted") => {
            let by = detail.get("by").and_then(Value::as_str).unwrap_or("a former member");
            (format!("accepted a suggestion by {by}"), (TimelineKind::Suggestion, None, None))
        }
        Some(verb) => {
            let event = Event::from_row(verb, detail);
            let texts = match event {
                Event::Sent { revision } => (TimelineKind::Sent, Some(ComparisonSide::Revision(revision)), None),
                Event::TextRestored { to, before } => (TimelineKind::PutBack, Some(to.side()), before.map(ComparisonSide::At)),
                Event::Arrived { version, previous } => {
                    let before = ComparisonSide::Version(replaced_version(version, previous));
                    (TimelineKind::Arrived, Some(ComparisonSide::Version(version)), Some(before))
                }
                Event::Merged { revision, version, previous, .. } => {
                    let before = ComparisonSide::Version(replaced_version(version, previous));
                    (TimelineKind::Merged, Some(ComparisonSide::Revision(revision)), Some(before))
                }
                Event::Created { .. } | Event::Imported { .. } => (TimelineKind::Began, stored, None),
                Event::Proposed { .. } => (TimelineKind::Began, Some(ComparisonSide::Version(origin.base)), None),
                _ => (TimelineKind::Other, None, None),
            };
            (event.sentence(None), texts)
        }
    };
    // Quorum applies a merged version by itself.
    let who = if kind == TimelineKind::Arrived { Vec::new() } else { sorted_people(&row.people, people) };
    let who = who.into_iter().map(|person| person.via(row.via.clone())).collect();
    TimelineEntry { kind, who, what, began: row.began, at: row.at, text, before }
}

/// Compares each state of the proposal's own text with the previous one. Incoming and merged versions are skipped.
fn link_to_previous(entries: &mut [TimelineEntry], below: &[TimelineEntry], origin: &ProposalOrigin) {
    let is_step = |entry: &&TimelineEntry| {
        matches!(entry.kind, TimelineKind::Now | TimelineKind::Wrote | TimelineKind::Sent | TimelineKind::PutBack | TimelineKind::Began)
            && entry.text.is_some()
    };
    for at in 0..entries.len() {
        let steps = entries[at + 1..].iter().chain(below).find(is_step);
        let begins = entries[at].kind == TimelineKind::Began;
        let before = match steps {
            Some(step) => step.text,
            // If the first text has no checkpoint, the base stands in for it.
            None => (!begins).then_some(ComparisonSide::Version(origin.base)),
        };
        let entry = &mut entries[at];
        if entry.before.is_none() && is_step(&&*entry) && before != entry.text {
            entry.before = before;
        }
    }
}
