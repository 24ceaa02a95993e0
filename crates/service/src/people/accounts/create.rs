//! Creates accounts: at the first run, from an invitation, or on the command line.

use api::accounts::{AcceptInvitation, SetUp, SignUp};
use async_trait::async_trait;
use db::accounts::{AccountKind, NewAccount};
use db::locks::TeamLock;
use db::teams::TeamRow;
use model::account::{CODE_REQUEST, Caller};
use model::error::AppError;
use model::ids::{AccountId, TeamId};
use platform::clock::fresh_id;
use sign_in::secrets;
use subtle::ConstantTimeEq;

use super::invalid_invitation;
use crate::access::require_session;
use crate::change::{Change, NoRole};
use crate::input::identifiers;
use crate::operating::audit::MemberEvent;
use crate::operating::security_events::Action;
use crate::people::teams::{add_member, insert_team};
use crate::signing_in::challenges::{Challenge, ChallengeId};
use crate::signing_in::passwords;
use crate::signing_in::sign_ins::passwords_are_off;
use crate::{Actor, Error, Handle, Result, Service};

fn already_set_up() -> Error {
    Error::conflict("already-set-up", "This Quorum is already set up. Sign in, or ask for an invitation.")
}

fn address_taken() -> AppError {
    AppError::invalid("email", "An account with this e-mail address already exists. Sign in, then open the invitation again.")
}

#[async_trait]
impl Handle<AcceptInvitation> for Service {
    /// For an existing member, the role stays the same and the invitation stays unused.
    async fn handle(&self, caller: &Caller, AcceptInvitation { invitation }: AcceptInvitation) -> Result<String> {
        require_session(caller)?;
        let mut change = self.change_as(caller).await?;
        let (team, new) = redeem_invitation(&mut change, caller.account, &invitation).await?;
        if !new {
            return Err(Error::conflict("already-member", "You are already in this team. Someone else can still use the invitation."));
        }
        let team = db::teams::find_by_id(&mut *change.tx, team).await?.ok_or_else(invalid_invitation)?;
        change.commit().await?;
        Ok(team.slug)
    }
}

impl Service {
    /// Compares in constant time. Hyphens, spaces and case are ignored, because people type the code.
    pub(super) fn check_set_up_code(&self, code: &str) -> Result<()> {
        let normalise = |text: &str| text.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_uppercase();
        let expected = self.config.set_up_code.as_deref().ok_or_else(already_set_up)?;
        if bool::from(normalise(expected).as_bytes().ct_eq(normalise(code).as_bytes())) {
            return Ok(());
        }
        Err(Error::invalid(
            "code",
            "This code is incorrect, or from an earlier start of the server. Enter the last code that the server printed.",
        ))
    }

    /// Creates the operator and their team.
    pub(super) async fn create_first_account(&self, form: SetUp, actor: Actor) -> Result<AccountId> {
        let person = self.prepare_account((&form.name, &form.email), &form.password, passwords::MIN_ON_PAGES).await?;
        let team_name = identifiers::name("team", &form.team)?;
        let mut change = self.change_as(actor).await?;
        db::accounts::lock_table(&mut *change.tx).await?;
        if db::accounts::any_exist(&mut *change.tx).await? {
            return Err(already_set_up());
        }
        let account = insert_account(&mut change, NewAccount { operator: true, ..person.row() }).await?;
        let team = TeamRow { id: TeamId(fresh_id()), slug: identifiers::slugify(team_name), name: team_name.to_owned() };
        insert_team(&mut change, &team, &form.time_zone, account).await?;
        change.commit().await?;
        Ok(account)
    }

    /// Creates an account and adds it to the invitation's team.
    pub(super) async fn create_invited_account(&self, form: SignUp, actor: Actor) -> Result<AccountId> {
        let invited = self.get_invitation(&form.invitation).await?.email;
        if !db::instance::allows_passwords(&self.db).await? {
            return Err(passwords_are_off());
        }
        let person = self.prepare_account((&form.name, &form.email), &form.password, passwords::MIN_ON_PAGES).await?;
        let existing = db::accounts::find_by_email(&self.db, &person.email).await?;
        if existing.as_ref().is_some_and(|existing| existing.kind != AccountKind::Guest) {
            return Err(address_taken().into());
        }
        // The invited address needs no code. It counts as confirmed only if the link is the one from its e-mail.
        let needs_code =
            existing.is_some() || self.sends_mail() && !invited.is_some_and(|invited| invited.eq_ignore_ascii_case(&person.email));
        if needs_code {
            self.require_sign_up_code(&form, &person.email, actor).await?;
        }
        let mut change = self.change_as(actor).await?;
        let account = insert_account(&mut change, NewAccount { confirmed: needs_code, replaces_guest: needs_code, ..person.row() }).await?;
        redeem_invitation(&mut change, account, &form.invitation).await?;
        change.commit().await?;
        Ok(account)
    }

    /// Checks the form's code, or e-mails one and fails. The code ends with the invitation, which works once.
    async fn require_sign_up_code(&self, form: &SignUp, email: &str, actor: Actor) -> Result<()> {
        let id = ChallengeId::new("sign-up", format!("{} {}", form.invitation, email.to_lowercase()));
        if !form.code.trim().is_empty() {
            return self.check_code(&id, &form.code, actor).await.map(drop);
        }
        let problem = self.find_code_problem(&id).await?.map_or_default(|problem| format!("{problem} "));
        self.mail_code(&id, &Challenge::SignUp, email, "create your Quorum account").await?;
        Err(Error::invalid("code", format!("{problem}{CODE_REQUEST} {email}.")))
    }

    /// Creates an account for the command line. The first account becomes the operator.
    pub async fn create_account(&self, name: &str, email: &str, password: &str) -> Result<AccountId> {
        let person = self.prepare_account((name, email), password, passwords::MIN_ON_COMMAND_LINE).await?;
        let mut change = self.change_without_role().await?;
        db::accounts::lock_table(&mut *change.tx).await?;
        let operator = !db::accounts::any_exist(&mut *change.tx).await?;
        let account = insert_account(&mut change, NewAccount { operator, replaces_guest: true, ..person.row() }).await?;
        change.commit().await?;
        Ok(account)
    }

    /// Validates the form and hashes its password, before any transaction begins.
    async fn prepare_account(&self, (name, email): (&str, &str), password: &str, min_length: usize) -> Result<PreparedAccount> {
        let (name, email) = (identifiers::name("name", name)?, identifiers::email(email)?);
        passwords::check(password, min_length, email, name).await?;
        Ok(PreparedAccount { name: name.to_owned(), email: email.to_owned(), password_hash: self.config.passwords.hash(password).await? })
    }
}

/// Inserts an account, or fails because its address is in use.
pub(crate) async fn insert_account<By>(change: &mut Change<By>, account: NewAccount<'_>) -> Result<AccountId> {
    let email = account.email;
    let id = db::accounts::insert(&mut change.tx, account, change.at).await?.ok_or_else(address_taken)?;
    change.log(Action::AccountCreated, id, email);
    Ok(id)
}

/// Uses up an invitation and adds the member. Returns the team, and false if they were a member already.
pub(crate) async fn redeem_invitation(change: &mut Change<NoRole>, account: AccountId, invitation: &str) -> Result<(TeamId, bool)> {
    let hash = secrets::hash(invitation);
    let team = db::invitations::find_team(&mut *change.tx, &hash).await?.ok_or_else(invalid_invitation)?;
    // Before the invitation, because every change of the members may end it.
    db::locks::team(&mut *change.tx, team, TeamLock::Members).await?;
    let redeemed = db::invitations::redeem(&mut change.tx, &hash, account, change.at).await?;
    let (team, role, inviter) = redeemed.ok_or_else(invalid_invitation)?;
    if let Some(email) = db::invitations::find_mailed_address(&mut *change.tx, &hash).await? {
        db::accounts::confirm_email(&mut change.tx, account, &email, change.at).await?;
    }
    Ok((team, add_member(change, MemberEvent { team, account, by: Some(inviter) }, role).await?))
}

/// An account that is ready to be inserted.
struct PreparedAccount {
    name: String,
    email: String,
    password_hash: String,
}

impl PreparedAccount {
    fn row(&self) -> NewAccount<'_> {
        let (kind, password_hash) = (AccountKind::Person, Some(self.password_hash.as_str()));
        NewAccount { email: &self.email, name: &self.name, kind, password_hash, operator: false, confirmed: false, replaces_guest: false }
    }
}
