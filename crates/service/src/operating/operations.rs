//! The operator's pages. The operator reads no team through them, and each act is a security event.

use api::operator::{
    AddTeamAdmin, AllowPasswords, CreateResetLink, GetSignInStatus, ListAccounts, ListAllTeams, ListLiveShares, RemoveProvider,
    RevokeAccountTokens, RevokeLiveShare, SaveProvider, SetOperator, SignAccountOut, TestProvider,
};
use async_trait::async_trait;
use db::shares::ShareFilter;
use model::account::Caller;
use model::instance::{AccountSummary, Incident, InstanceStatus, LiveShare, SignInStatus, TeamSummary};
use model::page::Page;
use model::role::Role;
use model::team::NewLink;
use render::search::fold::fold;

use super::security_events::Action;
use crate::access::require_operator;
use crate::change::{Change, NoRole};
use crate::input::keyset;
use crate::review::shares;
use crate::{Error, Handle, Result, Service};

const PAGE_SIZE: i64 = 50;

/// Checks the caller again under a lock, because two operators who remove or suspend each other at once would leave none.
pub(crate) async fn lock_operator(change: &mut Change<NoRole>, caller: &Caller) -> Result<()> {
    db::instance::lock(&mut *change.tx).await?;
    let own = db::accounts::find_by_id(&mut *change.tx, caller.account).await?;
    require_operator(&Caller { operator: own.is_some_and(|own| own.operator && !own.suspended), ..caller.clone() })
}

#[async_trait]
impl Handle<ListAccounts> for Service {
    async fn handle(&self, caller: &Caller, ListAccounts { search, after }: ListAccounts) -> Result<Page<AccountSummary>> {
        require_operator(caller)?;
        let after = after
            .map(|after| {
                after.parse().map_err(|_| Error::invalid("after", "This cursor is not valid. Leave it out to start from the first page."))
            })
            .transpose()?;
        let rows = db::accounts::list_summaries(&self.db, &fold(search.trim()), after, PAGE_SIZE + 1, self.clock.now()).await?;
        let (items, next) = keyset::page(rows, PAGE_SIZE, |last| last.id.to_string());
        Ok(Page { items, next })
    }
}

#[async_trait]
impl Handle<SignAccountOut> for Service {
    async fn handle(&self, caller: &Caller, SignAccountOut { account }: SignAccountOut) -> Result<()> {
        require_operator(caller)?;
        db::accounts::find_by_id(&self.db, account).await?.ok_or_else(|| Error::missing("There is no such account."))?;
        self.end_sessions(account, &[], caller.into()).await
    }
}

#[async_trait]
impl Handle<RevokeAccountTokens> for Service {
    async fn handle(&self, caller: &Caller, RevokeAccountTokens { account }: RevokeAccountTokens) -> Result<()> {
        require_operator(caller)?;
        let mut change = self.change_as(caller).await?;
        change.revoke_all_tokens(account).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<CreateResetLink> for Service {
    async fn handle(&self, caller: &Caller, CreateResetLink { account }: CreateResetLink) -> Result<NewLink> {
        require_operator(caller)?;
        Ok(NewLink { link: self.issue_operators_link(account, caller.into()).await?, mailed: false })
    }
}

#[async_trait]
impl Handle<SetOperator> for Service {
    async fn handle(&self, caller: &Caller, SetOperator { account, operator }: SetOperator) -> Result<()> {
        require_operator(caller)?;
        if account == caller.account {
            return Err(Error::conflict("oneself", "Another operator must do this for you."));
        }
        let mut change = self.change_as(caller).await?;
        lock_operator(&mut change, caller).await?;
        if !db::accounts::update_operator(&mut change.tx, account, operator).await? {
            return Err(Error::missing("There is no such person."));
        }
        if !operator {
            db::password_resets::delete_by_maker(&mut change.tx, account).await?;
            change.end_password_sessions(Some(account)).await?;
        }
        change.log(if operator { Action::OperatorAdded } else { Action::OperatorRemoved }, account, "");
        change.access_changed(account);
        change.commit().await
    }
}

#[async_trait]
impl Handle<ListAllTeams> for Service {
    async fn handle(&self, caller: &Caller, _: ListAllTeams) -> Result<(Vec<TeamSummary>, u64)> {
        require_operator(caller)?;
        Ok((db::teams::list_summaries(&self.db).await?, self.pictures.quota()))
    }
}

#[async_trait]
impl Handle<AddTeamAdmin> for Service {
    async fn handle(&self, caller: &Caller, AddTeamAdmin { team, email }: AddTeamAdmin) -> Result<()> {
        require_operator(caller)?;
        let account = db::accounts::find_by_email(&self.db, email.trim()).await?;
        let account = account.ok_or_else(|| Error::invalid("email", "No account has this e-mail address."))?;
        self.set_member(self.team_by_slug(&team).await?, account.id, Role::Admin, caller.into()).await
    }
}

#[async_trait]
impl Handle<GetSignInStatus> for Service {
    async fn handle(&self, caller: &Caller, _: GetSignInStatus) -> Result<SignInStatus> {
        require_operator(caller)?;
        self.sign_in_status().await
    }
}

#[async_trait]
impl Handle<SaveProvider> for Service {
    async fn handle(&self, caller: &Caller, SaveProvider { provider }: SaveProvider) -> Result<()> {
        require_operator(caller)?;
        self.set_provider(&provider, caller.into()).await
    }
}

#[async_trait]
impl Handle<TestProvider> for Service {
    async fn handle(&self, caller: &Caller, TestProvider { slug }: TestProvider) -> Result<String> {
        require_operator(caller)?;
        self.check_provider(&slug).await
    }
}

#[async_trait]
impl Handle<RemoveProvider> for Service {
    async fn handle(&self, caller: &Caller, RemoveProvider { slug }: RemoveProvider) -> Result<()> {
        require_operator(caller)?;
        self.delete_provider(&slug, caller.into()).await
    }
}

#[async_trait]
impl Handle<AllowPasswords> for Service {
    async fn handle(&self, caller: &Caller, AllowPasswords { who }: AllowPasswords) -> Result<()> {
        require_operator(caller)?;
        self.set_password_policy(who, caller.into()).await
    }
}

#[async_trait]
impl Handle<ListLiveShares> for Service {
    async fn handle(&self, caller: &Caller, _: ListLiveShares) -> Result<Vec<LiveShare>> {
        require_operator(caller)?;
        let rows = db::shares::list(&self.db, ShareFilter { only_live: true, ..ShareFilter::default() }, self.clock.now()).await?;
        let shares = rows.into_iter().filter(|row| row.works).map(|row| LiveShare {
            id: row.id,
            team: row.slug,
            design: row.design_number,
            kind: row.kind,
            email: row.guest.map(|guest| guest.email),
            by: row.by_name,
            expires: row.expires,
        });
        Ok(shares.collect())
    }
}

#[async_trait]
impl Handle<RevokeLiveShare> for Service {
    async fn handle(&self, caller: &Caller, RevokeLiveShare { share }: RevokeLiveShare) -> Result<()> {
        require_operator(caller)?;
        let mut change = self.change_as(caller).await?;
        let share = db::shares::find(&mut *change.tx, share, change.at).await?.ok_or_else(|| Error::missing("There is no such link."))?;
        shares::revoke(&mut change, &share, caller.account).await?;
        change.commit().await
    }
}

impl Service {
    pub async fn get_instance_status(&self, caller: &Caller) -> Result<InstanceStatus> {
        require_operator(caller)?;
        let row = db::instance::load_status(&self.db).await?;
        let has_password = db::accounts::find_by_id(&self.db, caller.account).await?.is_some_and(|own| own.password_hash.is_some());
        Ok(InstanceStatus {
            version: env!("CARGO_PKG_VERSION").into(),
            schema: db::MIGRATIONS.iter().map(|migration| migration.version).max().unwrap_or_default(),
            database_bytes: row.database_bytes,
            backed_up_at: row.backed_up_at,
            restore: match row.restored_at {
                Some(at) => Some(self.describe_restore(at, row.restored_from).await?),
                None => None,
            },
            disputes: row.disputes,
            picture_store: self.pictures.describe().into(),
            lost_pictures: db::pictures::lost::list(&self.db).await?,
            failing_jobs: row.failing_jobs,
            sends_mail: self.sends_mail(),
            mail_queue: row.mail_queue,
            outbox: self.load_outbox(caller).await?,
            mail_error: row.mail_error.zip(row.mail_error_at).map(|(text, at)| Incident { text, at }),
            untrusted_proxy: None,
            lacks_passkey: has_password && db::passkeys::list(&self.db, caller.account).await?.is_empty(),
        })
    }
}
