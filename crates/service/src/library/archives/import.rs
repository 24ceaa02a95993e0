//! Creates a design from a file in one transaction, so an import that stops leaves only whole designs.

use std::sync::atomic::Ordering;

use api::archives::{ImportFile, ImportState, Imported};
use async_trait::async_trait;
use bus::Hint;
use db::OnConstraint;
use db::locks::TeamLock;
use db::sources::SentFile;
use model::account::Caller;
use model::ids::{DesignId, ProposalId};
use model::input::text_fields;
use model::origin::Origin;
use model::role::Permission;
use model::token::Scope;
use platform::clock::fresh_id;
use serde_json::json;
use time::OffsetDateTime;
use time::macros::time;

use super::file::{self, check_commit, check_path, check_word, path_taken};
use crate::access::require_scope;
use crate::blocking::run_cpu;
use crate::change::Change;
use crate::jobs::Job;
use crate::library::arrival::{Arrival, states};
use crate::library::designs::seed;
use crate::library::history::Event;
use crate::library::readers;
use crate::review::revisions::sections;
use crate::{Error, Handle, Result, Service};

/// A higher number is not kept, so that new designs can always count on.
const MAX_CHOSEN_NUMBER: i32 = 999_999;

#[async_trait]
impl Handle<ImportFile> for Service {
    async fn handle(&self, caller: &Caller, import: ImportFile) -> Result<Imported> {
        // Any other state says that the team has decided, without a vote.
        let permission = if import.state == ImportState::Proposed { Permission::Propose } else { Permission::Administer };
        let grant = self.authorize_team(caller, &import.team, permission).await?;
        require_scope(caller, if permission == Permission::Administer { Scope::Admin } else { Scope::Draft })?;
        check(&import)?;
        let arrival = self.prepare_arrival(grant.team, &import).await?;
        let successor = match import.successor.clone().filter(|_| import.state == ImportState::Superseded) {
            Some(path) => Some(db::sources::find_by_path(&self.db, (grant.team, grant.account), &[path]).await?),
            None => None,
        };

        // Taking a number updates the team's row.
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        let number = insert_design(&mut change, &arrival, import.number).await?;
        change.record(arrival.design, &Event::Imported { title: arrival.title.clone() });
        if import.restricted {
            // Before the text is stored, because a picture that an unrestricted design has held is the team's for good.
            readers::restrict_new(&mut change, arrival.design, &[grant.account]).await?;
        }
        let repository = import.repository.as_deref().filter(|_| change.by.role.may(Permission::Administer));
        db::sources::set_origin(&mut change.tx, arrival.design, &arrival.origin, repository).await?;
        states::enter(&mut change, &arrival, import.state, successor.flatten().map(|(design, _)| design)).await?;
        if import.notify && import.state == ImportState::Proposed {
            arrival.authors.announce_draft(&mut change, arrival.proposal).await?;
        }
        let sent = SentFile {
            commit: import.commit.as_deref(),
            fingerprint: &import.fingerprint,
            text: (!import.state.has_accepted_text()).then_some(&*arrival.file.text),
            pictures: &arrival.pictures,
            proposal: Some(arrival.proposal),
            version: None,
        };
        db::sources::set_sent(&mut change.tx, arrival.design, sent).await?;
        if let Some(hash) = &import.committed {
            db::sources::committed::insert(&mut change.tx, arrival.design, Some(&arrival.file.text), hash).await?;
        }
        if import.state != ImportState::Proposed && !import.state.has_accepted_text() {
            change.audit(
                "design_imported",
                json!({ "design": arrival.design, "number": number, "state": import.state, "from": Origin { authors: Vec::new(), ..arrival.origin.clone() } }),
            );
        }
        db::imports::mark_imported(&mut change.tx, arrival.design, &arrival.origin, change.at).await?;
        change.queue(Job::Index { design: arrival.design });
        change.broadcast(Hint::Designs { team: grant.team });
        change.commit().await?;
        self.has_imported.store(true, Ordering::Relaxed);

        let renumbered =
            import.number.filter(|wanted| *wanted != number).map(|wanted| format!("The number {wanted} is not free, so it got {number}."));
        let unlinked = (successor == Some(None)).then(|| "The design that supersedes it was not found.".to_owned());
        Ok(Imported { number, warnings: renumbered.into_iter().chain(unlinked).collect() })
    }
}

impl Service {
    async fn prepare_arrival(&self, team: model::ids::TeamId, import: &ImportFile) -> Result<Arrival> {
        let title = text_fields::title(&import.title)?.to_owned();
        let (file, pictures) = file::read(&import.text, &import.pictures, &import.fingerprint).await?;
        if !import.restricted {
            self.refuse_restricted_text(team, &import.text, &file).await?;
        }
        let is_accepted = import.state.has_accepted_text();
        let authors = self.match_authors(team, &import.authors, if is_accepted { &[] } else { &import.other_addresses }).await?;
        let (state, sections, file, pictures) = run_cpu(file.text.len(), move || {
            (seed(&file.text), if is_accepted { sections(&file.text, &pictures) } else { Vec::new() }, file, pictures)
        })
        .await?;
        let ImportFile { path, commit, name, status, date, .. } = import;
        let (at, mut names) = (dated(date.as_deref(), self.clock.now()), authors.names.clone());
        names.retain(|name| import.shown_authors.as_ref().is_none_or(|shown| shown.contains(name)));
        let origin = Origin {
            path: path.clone(),
            commit: commit.clone(),
            name: name.clone(),
            status: status.clone(),
            date: date.clone(),
            authors: names,
            moved: false,
        };
        let (design, proposal) = (DesignId(fresh_id()), ProposalId(fresh_id()));
        Ok(Arrival { design, proposal, title, file, pictures, state: state?, sections, origin, authors, at })
    }
}

/// Returns the time of a design's date, which is never after its import.
pub(super) fn dated(date: Option<&str>, imported_at: OffsetDateTime) -> OffsetDateTime {
    // Noon is on that day in nearly every time zone.
    date.and_then(archive::dates::first_day).map_or(imported_at, |day| day.with_time(time!(12:00)).assume_utc().min(imported_at))
}

pub(super) fn check_date(date: Option<&str>) -> Result<()> {
    if date.is_some_and(|date| archive::dates::first_day(date).is_none()) {
        return Err(Error::invalid("date", "Write the date as 2017-06-30, 2017-06 or 2017."));
    }
    Ok(())
}

fn check(import: &ImportFile) -> Result<()> {
    check_path(&import.path, false)?;
    check_commit(import.commit.as_deref())?;
    check_word("committed", import.committed.as_deref().unwrap_or_default(), 64)?;
    check_word("status", &import.status, 200)?;
    check_word("successor", import.successor.as_deref().unwrap_or_default(), 1_000)?;
    check_word("repository", import.repository.as_deref().unwrap_or_default(), 500)?;
    check_word("name", import.name.as_deref().unwrap_or_default(), 60)?;
    if import.name.as_deref().is_some_and(|name| model::references::name_key(name).is_none()) {
        return Err(Error::invalid("name", "Give letters and a number, such as RFC-12."));
    }
    check_date(import.date.as_deref())?;
    if import.repository.as_deref().is_some_and(|start| !start.starts_with("https://") || start.contains('@')) {
        return Err(Error::invalid("repository", "Give an address that starts with https:// and has no user name."));
    }
    Ok(())
}

/// Inserts the design, its source and its first proposal, and returns its number.
async fn insert_design(change: &mut Change, arrival: &Arrival, wanted: Option<i32>) -> Result<i32> {
    let (Arrival { design, proposal, title, at, .. }, team, by) = (arrival, change.by.team, change.by.account);
    let number = match wanted.filter(|wanted| (1..=MAX_CHOSEN_NUMBER).contains(wanted)) {
        Some(wanted) if db::designs::claim_number(&mut change.tx, team, wanted).await? => wanted,
        _ => db::designs::next_number(&mut change.tx, team).await?,
    };
    let form = Some(&arrival.file.form).filter(|form| !form.is_plain()).map(serde_json::to_value).transpose()?;
    let new = db::designs::NewDesign { id: *design, team, number, title, owner: by, imported: form.as_ref(), kind: None, at: *at };
    db::designs::insert(&mut change.tx, new).await?;
    db::sources::set_path(&mut change.tx, team, *design, &arrival.origin.path).await.on_constraint("sources_path_key", path_taken)?;
    let first = db::proposals::NewProposal { id: *proposal, design: *design, number: 1, title, why: "", base: 0, by, at: *at };
    db::proposals::insert(&mut change.tx, first).await?;
    Ok(number)
}
