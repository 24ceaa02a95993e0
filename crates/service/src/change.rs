//! The one way to write: a use case begins a [`Change`], applies its rule, and commits.
//!
//! Beginning takes the locks and reads the caller's role and the state again (`begin`). Committing writes the history, the jobs and the
//! audit log. It then updates rooms, sockets and open pages, and starts sending the e-mails. A dropped change is rolled back without any
//! of these effects.
//!
//! A use case that edits a live text hands its rows to the room with the edit, and one change commits both (`edit`). Typing needs no change,
//! because the log checks role and state as it appends. Bookkeeping such as rate limits needs no role, and no [`Writer`].
//!
//! The caller's membership stays locked until the commit. So a removal from the team either waits for a running write, or comes first and
//! the write is refused.

use bus::Hint;
use db::Writer;
use db::security_events::NewSecurityEvent;
use model::ids::{AccountId, DesignId, ProposalId, TeamId};
use time::OffsetDateTime;
use uuid::Uuid;

use super::access::Grant;
use super::jobs::Job;
use super::{Actor, Result, Service};
use crate::library::history::{Event, Subject};
use crate::notifications::outgoing_mail::Letter;
use crate::operating::{audit, security_events};

mod begin;
pub(crate) mod edit;
mod mail;
mod notify;
pub(crate) mod request;

/// The author of a change that needs no role in a team: a job, the command line, or a person managing their own account.
pub(super) struct NoRole;

/// A write in progress.
pub(super) struct Change<By = Grant> {
    pub tx: Writer,
    /// The time of everything that it writes.
    pub at: OffsetDateTime,
    /// The caller, with the role that they have until the commit.
    pub by: By,
    /// Who causes it, for security events.
    pub actor: Actor,
    service: Service,
    effects: Effects,
}

/// What is done at the commit.
#[derive(Default)]
struct Effects {
    /// The design that moves to the top of lists, because one of its proposals changed.
    touched: Option<DesignId>,
    history: Vec<db::history::NewHistoryRow>,
    jobs: Vec<(Job, OffsetDateTime)>,
    audit: Vec<audit::AuditEvent>,
    security: Vec<NewSecurityEvent>,
    /// The team whose new decision enters the audit log.
    decided: Option<TeamId>,
    /// Who really acts, for the audit log, if the caller is a sample person.
    played_by: Option<AccountId>,
    rooms: Vec<ProposalId>,
    access: Vec<AccountId>,
    hints: Vec<Hint>,
    /// The stored e-mails, whose first attempts wait for the commit.
    mail: Vec<(Uuid, Letter)>,
}

impl Change {
    /// Adds an event to the design's history, and to the audit log if it changes what a merge needs.
    pub fn record(&mut self, subject: impl Into<Subject>, event: &Event) {
        self.record_in(self.by.team, subject.into(), event);
    }

    /// Adds an action of the caller's to the team's audit log.
    pub fn audit(&mut self, action: &str, details: serde_json::Value) {
        self.audit_event(audit::AuditEvent { team: self.by.team, by: Some(self.by.account), action: action.into(), details });
    }

    /// Adds the decision that this change has stored to the team's audit log.
    pub fn audit_decision(&mut self) {
        self.effects.decided = Some(self.by.team);
    }
}

impl Change<NoRole> {
    /// Adds an event that Quorum itself caused to the design's history.
    pub fn record(&mut self, team: TeamId, subject: Subject, event: &Event) {
        self.effects.history.push(event.entry(team, subject, None, self.at));
    }
}

impl<By> Change<By> {
    /// Adds an event of this change's actor to the history of a design in any team, and to its audit log if it belongs there.
    pub fn record_in(&mut self, team: TeamId, subject: Subject, event: &Event) {
        let entry = event.entry(team, subject, self.actor.account, self.at);
        if event.is_audited() {
            self.effects.audit.push(audit::AuditEvent::from(entry.clone()));
        }
        self.effects.history.push(entry);
    }

    /// Adds an action of this change's actor to any team's audit log.
    pub fn audit_in(&mut self, team: TeamId, action: &str, details: serde_json::Value) {
        self.audit_event(audit::AuditEvent { team, by: self.actor.account, action: action.into(), details });
    }

    pub fn audit_event(&mut self, event: audit::AuditEvent) {
        self.effects.audit.push(event);
    }

    pub(super) fn security_event(&mut self, event: NewSecurityEvent) {
        self.effects.security.push(event);
    }

    /// Returns the time for the audit log and for security events, which stays true when the sample's past is played.
    pub fn logged_at(&self) -> OffsetDateTime {
        self.service.backdating.as_ref().map_or(self.at, |backdating| backdating.real_clock.now())
    }

    pub fn queue(&mut self, job: Job) {
        self.schedule(job, self.at);
    }

    pub fn schedule(&mut self, job: Job, at: OffsetDateTime) {
        self.effects.jobs.push((job, at));
    }

    /// Makes open pages fetch something again.
    pub fn broadcast(&mut self, hint: Hint) {
        if !self.effects.hints.contains(&hint) {
            self.effects.hints.push(hint);
        }
    }

    /// Replaces the hints so far, for a change that lists do not show: the design does not move to their top.
    pub fn broadcast_only(&mut self, hint: Hint) {
        self.effects.touched = None;
        self.effects.hints = vec![hint];
    }

    /// Makes a proposal's room and pages read again whether its text can be edited.
    pub fn document_changed(&mut self, team: TeamId, id: ProposalId) {
        self.effects.rooms.push(id);
        self.broadcast(Hint::Proposal { team, id });
    }

    /// Makes an account's sockets check their access again, before the commit returns.
    pub fn access_changed(&mut self, account: AccountId) {
        if !self.effects.access.contains(&account) {
            self.effects.access.push(account);
        }
    }

    /// Does the same for everyone who can read a team at this point of the change.
    pub async fn team_access_changed(&mut self, team: TeamId) -> Result<()> {
        self.effects.access.extend(db::access::list_active_accounts(&mut *self.tx, team).await?);
        Ok(())
    }

    pub async fn commit(mut self) -> Result<()> {
        let effects = std::mem::take(&mut self.effects);
        if let Some(design) = effects.touched {
            db::designs::touch(&mut self.tx, design, self.at).await?;
        }
        for entry in effects.history {
            db::history::insert(&mut *self.tx, entry).await?;
        }
        for (job, at) in effects.jobs {
            db::jobs::insert(&mut *self.tx, job.queue(), &job.payload(), at).await?;
        }
        if let Some(backdating) = &self.service.backdating {
            db::samples::loading::mark_inboxes_told(&mut self.tx, backdating.team).await?;
        }
        let (mut lines, logged_at) = (Vec::new(), self.logged_at());
        for event in &effects.security {
            lines.push(db::security_events::insert(&mut self.tx, event, logged_at, self.service.is_command).await?);
        }
        // Last, because the audit log's lock stops every other audited change in the team.
        if let Some(team) = effects.decided {
            audit::append_decisions(&mut self, team, effects.played_by).await?;
        }
        for event in effects.audit {
            audit::append(&mut self, event, effects.played_by).await?;
        }
        let Self { tx, service, .. } = self;
        request::note_commit();
        tx.commit().await?;

        lines.iter().for_each(security_events::write_line);
        for room in effects.rooms {
            service.rooms.refresh(room).await;
        }
        for account in effects.access {
            service.bus.publish(Hint::Access { account });
            service.rooms.access_changed(account).await;
        }
        for hint in effects.hints {
            service.bus.publish(hint);
        }
        for (id, letter) in effects.mail {
            service.start_mail(id, letter);
        }
        Ok(())
    }
}
