//! The record of sign-ins and changes of access. Each event is a row, and a line in the log with the target `security`.

use std::net::IpAddr;

use db::security_events::{EventLine, NewSecurityEvent};
use model::account::Caller;
use model::ids::AccountId;
use time::Duration;
use time::format_description::well_known::Rfc3339;
use tokio_util::sync::CancellationToken;
use tracing::field::display;

use crate::change::Change;
use crate::{ClientInfo, Result, Service};

mod csv;
mod log_lines;
mod lost;
mod search;

pub(crate) const RETENTION: Duration = Duration::days(400);
/// A command's event is missing from the server's log for at most this long.
const COMMAND_POLL_INTERVAL: std::time::Duration = std::time::Duration::from_secs(2);
/// A provider or a mail server chooses some of the words.
const MAX_DETAIL_CHARS: usize = 500;

/// Who causes a change, and from where. The default is the command line or a job.
#[derive(Clone, Copy, Debug, Default)]
pub struct Actor {
    pub account: Option<AccountId>,
    pub address: Option<IpAddr>,
}

impl From<&Caller> for Actor {
    fn from(caller: &Caller) -> Self {
        Self { account: Some(caller.account), address: caller.address }
    }
}

impl From<&ClientInfo> for Actor {
    fn from(client: &ClientInfo) -> Self {
        Self { account: None, address: client.address.parse().ok() }
    }
}

impl Actor {
    /// Returns the same client, now known to be this account.
    pub(crate) fn known_as(self, account: AccountId) -> Self {
        Self { account: Some(account), ..self }
    }
}

/// Declares each action with its stored name, which never changes, its words, and whether it must be repeated after a restore.
macro_rules! actions {
    ($(repeat = $repeat:literal { $($(#[$attribute:meta])* $action:ident $name:literal $text:literal,)+ })+) => {
        #[derive(Clone, Copy, Debug)]
        pub(crate) enum Action { $($($(#[$attribute])* $action,)+)+ }

        const ACTIONS: &[(&str, &str, bool)] = &[$($(($name, $text, $repeat),)+)+];
    };
}

actions! {
    repeat = false {
        SignedIn "signed_in" "Signed in",
        SignInRefused "sign_in_refused" "Sign-in refused",
        ProofExtended "proof_extended" "Session extended while the provider was away",
        AccountCreated "account_created" "Account created",
        PasswordRefused "password_refused" "Wrong password",
        ResetLinkCreated "reset_link_created" "Password link created",
        CodeRefused "code_refused" "Wrong or expired code",
        EmailConfirmed "email_confirmed" "E-mail address confirmed",
        TokenCreated "token_created" "Token created",
        TeamCreated "team_created" "Team created",
        Shared "shared" "Guest link created",
        GuestEntered "guest_entered" "Guest confirmed their address",
        GuestAnswered "guest_answered" "Guest answered",
        TestMailSent "test_mail_sent" "Test e-mail sent",
        MailAllowed "mail_allowed" "E-mail allowed in a restored copy",
        AddressDisputed "address_disputed" "Someone else came with this address",
        DisputeDismissed "dispute_dismissed" "Dispute about the address dismissed",
        Invited "invited" "Invitation created",
        InvitationChanged "invitation_changed" "Invitation’s role changed",
        InvitationResent "invitation_resent" "Invitation sent again",
        EventsExported "events_exported" "Security events exported",
        AccessAsked "access_asked" "Asked for access to a restricted design",
        HandedOver "handed_over" "Work handed over",
        DesignMoved "design_moved" "Design moved to another team",
        Admitted "admitted" "Admitted to the closed server",
        Opened "opened" "Restored server opened",
        #[expect(dead_code, reason = "a restore records itself in SQL, before there is a service")]
        Restored "restored" "Restored from a backup",
    }
    // What narrows access, and what can widen it again, so that repeating them in order ends where things were.
    repeat = true {
        SignedOut "signed_out" "Signed out",
        Suspended "suspended" "Account suspended",
        Reactivated "reactivated" "Account reactivated",
        OperatorAdded "operator_added" "Made an operator",
        OperatorRemoved "operator_removed" "No longer an operator",
        PasswordChanged "password_changed" "Password changed",
        EmailChanged "email_changed" "E-mail address changed",
        PasskeyAdded "passkey_added" "Passkey added",
        PasskeyRemoved "passkey_removed" "Passkey removed",
        IdentityLinked "identity_linked" "Company sign-in linked",
        TokenRevoked "token_revoked" "Token revoked",
        Joined "joined" "Joined a team",
        RoleChanged "role_changed" "Role changed",
        Left "left" "Left a team",
        TeamAccessChanged "team_access_changed" "Access to a team changed",
        ReaderJoined "reader_joined" "Became a reader of a restricted design",
        ShareRevoked "share_revoked" "Guest link revoked",
        ProviderSaved "provider_saved" "Provider saved",
        ProviderRemoved "provider_removed" "Provider removed",
        PasswordPolicyChanged "password_policy_changed" "Who may use a password changed",
        SecondFactorPolicyChanged "second_factor_policy_changed" "Whether a second factor is required changed",
        AddressReleased "address_released" "E-mail address released",
        SamePerson "same_person" "Company sign-in linked by the operator",
        InvitationRevoked "invitation_revoked" "Invitation revoked",
        JoinedGroup "joined_group" "Joined a group",
        LeftGroup "left_group" "Left a group",
        GroupRemoved "group_removed" "Group removed",
        Restricted "restricted" "Design restricted",
        Unrestricted "unrestricted" "Restriction lifted",
        ReaderAdded "reader_added" "Reader added",
        ReaderRemoved "reader_removed" "Reader removed",
        DesignArchived "design_archived" "Design archived",
        DesignUnarchived "design_unarchived" "Design unarchived",
        DesignDeleted "design_deleted" "Design deleted",
        Erased "erased" "Person erased",
        TeamRenamed "team_renamed" "Team renamed",
        TeamArchived "team_archived" "Team archived",
        TeamUnarchived "team_unarchived" "Team unarchived",
        TeamDeleted "team_deleted" "Team deleted",
        TeamRestored "team_restored" "Deletion of a team undone",
        TeamPurged "team_purged" "Deleted team removed for good",
        ConnectionAdded "connection_added" "Integration added",
        ConnectionChanged "connection_changed" "Integration changed",
        ConnectionMoved "connection_moved" "Integration moved to another host",
        ConnectionRemoved "connection_removed" "Integration removed",
        PictureRemoved "picture_removed" "Picture removed",
    }
}

impl<By> Change<By> {
    /// Records a security event of this change's actor, about the account `subject`.
    pub fn log(&mut self, action: Action, subject: impl Into<Option<AccountId>>, detail: &str) {
        let Actor { account: actor, address } = self.actor;
        let detail = detail.chars().filter(|character| !character.is_control()).take(MAX_DETAIL_CHARS).collect();
        self.security_event(NewSecurityEvent { action: ACTIONS[action as usize].0, actor, subject: subject.into(), address, detail });
    }
}

/// Writes an event's line, once it is committed.
pub(crate) fn write_line(EventLine { at, action, actor, subject, subject_email, address, detail }: &EventLine) {
    let repeat = ACTIONS.iter().any(|(name, _, repeat)| *repeat && name == action).then_some(true);
    let (actor, subject, address) = (actor.map(display), subject.map(display), address.as_ref().map(display));
    let (action, subject_email, at) = (action.as_str(), subject_email.as_deref(), at.format(&Rfc3339).ok().map(display));
    tracing::info!(target: "security", action, actor, subject, subject_email, address, detail = detail.as_str(), at, repeat);
}

impl Service {
    /// Writes the events of commands to this server's log, until `stop`. A restore loses their rows, and no one keeps a terminal.
    pub async fn log_events_of_commands(self, stop: CancellationToken) {
        let rounds = async {
            loop {
                if let Err(error) = self.log_awaiting_events().await {
                    tracing::debug!(%error, "the security events of commands will be logged later");
                }
                tokio::time::sleep(COMMAND_POLL_INTERVAL).await;
            }
        };
        stop.run_until_cancelled(rounds).await;
    }

    /// The lines come before the commit, because a line twice does less harm than none.
    async fn log_awaiting_events(&self) -> Result<()> {
        let mut change = self.change_without_role().await?;
        db::security_events::take_awaiting(&mut change.tx).await?.iter().for_each(write_line);
        change.commit().await
    }

    /// Records an event that changes nothing else, such as a refusal.
    pub(crate) async fn log_event(&self, actor: Actor, action: Action, subject: Option<AccountId>, detail: &str) -> Result<()> {
        let mut change = self.change_as(actor).await?;
        change.log(action, subject, detail);
        change.commit().await
    }
}
