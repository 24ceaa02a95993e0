//! The use cases, by feature. They handle the operations of `api`, and check access for every door.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use bus::Bus;
use mail::Mailer;
use platform::clock::Clock;
use rooms::Rooms;
use rooms::limits::Limits;
use sqlx::PgPool;
use tokio_util::task::TaskTracker;

mod access;
pub mod blocking;
mod change;
mod discussion;
mod error;
mod handle;
pub mod input;
pub mod integrations;
mod jobs;
pub mod library;
pub mod notifications;
pub mod operating;
pub mod people;
mod review;
pub mod signing_in;
pub mod writing;

pub use blocking::run_request;
pub use change::request::{may_have_saved, watch_commits};
pub use error::{Error, Result};
pub use handle::Handle;
pub use integrations::{Integrations, explain_missing_key};
pub use library::designs::{DesignImport, DesignRequest};
pub use library::help::help_picture;
pub use library::pictures::{DEFAULT_QUOTA_MB, PictureStorage};
pub use notifications::feed::Feed;
pub use notifications::links::Links;
pub use operating::audit::{AuditHead, AuditReport};
pub use operating::idempotency::Claim;
pub use operating::security_events::Actor;
pub use people::account_limits::Permit;
pub use people::hand_over::Heirs;
pub use pictures::Fidelity;
pub use review::guests::{GuestAction, GuestPage, GuestText, GuestThread};
pub use sign_in::secrets::set_up_code;
pub use signing_in::client::{ClientInfo, SignInStep, SignedIn};
pub use signing_in::company_sign_in::{Attempt, Outcome, ProviderAnswer, Purpose};
pub use signing_in::disputes::DisputeAnswer;
pub use signing_in::passkey_hosts::explain_lockouts;
pub use signing_in::passwords::Passwords;
pub use signing_in::sessions::{Credential, PROOF_LIFETIME, SESSION_IDLE_TIMEOUT, SESSION_LIFETIME, session_key};
pub use writing::edits::entity_tag;

/// All use cases over one database. Cheap to clone.
#[derive(Clone)]
pub struct Service {
    pub(crate) db: PgPool,
    pub(crate) rooms: Rooms,
    pub(crate) bus: Bus,
    pub(crate) clock: Clock,
    pub(crate) config: Arc<ServiceConfig>,
    pub(crate) pictures: PictureStorage,
    pub(crate) texts: Arc<writing::texts::RenderCache>,
    pub(crate) models: Arc<library::maps::ModelCache>,
    pub(crate) integrations: Arc<Integrations>,
    readiness: Arc<review::statuses::Readiness>,
    edited_texts: Arc<review::next_steps::EditedTexts>,
    feed: Arc<notifications::feed::Waiters>,
    account_limits: Arc<people::account_limits::AccountLimits>,
    providers: Arc<sign_in::oidc::Providers>,
    mail_slots: notifications::outgoing_mail::Slots,
    delivery_slots: notifications::outgoing_mail::Slots,
    /// Whether a design was imported since the ranked index last asked.
    has_imported: Arc<AtomicBool>,
    /// Whether the server was closed after a restore when this process last looked.
    was_closed: Arc<AtomicBool>,
    /// Whether this process is a command, whose log is only a terminal.
    is_command: bool,
    /// Set in the copy that plays the sample's past.
    backdating: Option<operating::sample::Backdating>,
}

/// What signing in and sending e-mail need.
#[derive(Debug)]
pub struct ServiceConfig {
    pub links: Links,
    /// `None` if e-mail is not set up.
    pub mail: Option<Mailer>,
    /// The code that creating the first account needs; `None` if accounts existed when this process started.
    pub set_up_code: Option<String>,
    pub passwords: Passwords,
    /// Background tasks, such as sending e-mails, that shutdown waits for.
    pub tasks: TaskTracker,
}

impl Service {
    /// Creates a service with the default room limits. It starts tasks, so it needs a runtime.
    pub fn new(db: PgPool, clock: Clock, config: ServiceConfig) -> Self {
        Self::with_limits(db, clock, config, Limits::default(), Bus::default())
    }

    /// Creates a service with custom room limits and a bus that may reach other processes.
    pub fn with_limits(db: PgPool, clock: Clock, config: ServiceConfig, limits: Limits, bus: Bus) -> Self {
        let rooms = Rooms::with_limits(db.clone(), clock.clone(), &bus, limits);
        Self {
            db,
            rooms,
            bus,
            clock,
            config: Arc::new(config),
            pictures: PictureStorage::default(),
            texts: Arc::default(),
            models: Arc::default(),
            integrations: Arc::default(),
            readiness: Arc::default(),
            edited_texts: Arc::default(),
            feed: Arc::default(),
            account_limits: Arc::default(),
            providers: Arc::default(),
            mail_slots: notifications::outgoing_mail::Slots::default(),
            delivery_slots: integrations::worker::slots(),
            has_imported: Arc::default(),
            was_closed: Arc::default(),
            is_command: false,
            backdating: None,
        }
    }

    /// Replaces the default picture storage.
    #[must_use]
    pub fn with_pictures(self, pictures: PictureStorage) -> Self {
        Self { pictures, ..self }
    }

    /// Gives the service the keys and the client that connections need.
    #[must_use]
    pub fn with_integrations(self, integrations: Integrations) -> Self {
        Self { integrations: Arc::new(integrations), ..self }
    }

    /// Makes a server repeat this process's security events in its own log.
    #[must_use]
    pub fn for_command(self) -> Self {
        Self { is_command: true, ..self }
    }

    pub fn rooms(&self) -> &Rooms {
        &self.rooms
    }

    pub fn bus(&self) -> &Bus {
        &self.bus
    }

    pub fn passwords(&self) -> &Passwords {
        &self.config.passwords
    }

    pub fn db(&self) -> &PgPool {
        &self.db
    }

    /// Returns whether the database responds, for health checks.
    pub async fn is_database_up(&self) -> bool {
        db::ping(&self.db).await.is_ok()
    }

    /// Returns a hash that tells this database from any other, if it responds.
    pub async fn database_fingerprint(&self) -> Option<String> {
        db::check::fingerprint(&self.db).await.ok()
    }

    /// Deletes expired rate limits, challenges, finished jobs, old events and teams, and notices re-check dates that have passed. Called periodically.
    pub async fn clean_up(&self) {
        self.account_limits.forget_idle(self.clock.now());
        // PostgreSQL can be upgraded or replaced while this process runs.
        self.review_time_zones().await;
        // A restore may have undone the recovery of a deleted team, or the repair of an integration.
        if self.is_closed().await != Ok(false) {
            return;
        }
        let result = async {
            db::recovery::renew_mark(&self.db).await?;
            db::rate_limits::delete_expired(&self.db, self.clock.now()).await?;
            db::jobs::delete_finished(&self.db, self.clock.now() - jobs::RETENTION).await?;
            db::outgoing_mail::delete_old(&self.db, self.clock.now()).await?;
            db::challenges::delete_expired(&self.db, self.clock.now()).await?;
            db::security_events::delete_before(&self.db, self.clock.now() - operating::security_events::RETENTION).await?;
            db::idempotency_keys::delete_before(&self.db, self.clock.now() - operating::idempotency::RETENTION).await?;
            db::events::delete_before(&self.db, self.clock.now() - notifications::feed::RETENTION).await?;
            db::deliveries::delete_before(&self.db, self.clock.now() - notifications::feed::RETENTION).await?;
            db::events::queue_overdue_gates(&self.db, self.clock.now()).await?;
            db::changes::delete_expired(&self.db).await
        };
        if let Err(error) = result.await {
            tracing::warn!(%error, "clean-up failed and will be retried");
        }
        if let Err(error) = self.purge_deleted_teams().await {
            tracing::warn!(%error, "a deleted team is not removed yet");
        }
        if let Err(error) = self.remove_abandoned_samples().await {
            tracing::warn!(%error, "a half-loaded sample is not removed yet");
        }
        if let Err(error) = self.switch_off_given_up().await {
            tracing::warn!(%error, "a failing integration is not switched off yet");
        }
    }

    pub fn clock(&self) -> &Clock {
        &self.clock
    }

    pub fn tasks(&self) -> &TaskTracker {
        &self.config.tasks
    }
}
