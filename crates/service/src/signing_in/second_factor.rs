//! The operator's rule that a password must be followed by a passkey. A password alone then lets its owner add the first passkey, and no more.

use api::operator::RequireSecondFactor;
use async_trait::async_trait;
use model::account::Caller;
use model::ids::AccountId;
use model::sign_in::PasskeyRequest;

use super::challenges::{CODE_LIFETIME, expired};
use crate::access::require_operator;
use crate::change::Change;
use crate::input::identifiers;
use crate::operating::security_events::Action;
use crate::{Actor, ClientInfo, Handle, Result, Service};

#[async_trait]
impl Handle<RequireSecondFactor> for Service {
    async fn handle(&self, caller: &Caller, RequireSecondFactor { required }: RequireSecondFactor) -> Result<()> {
        require_operator(caller)?;
        self.set_second_factor_required(required, caller.into()).await
    }
}

impl Service {
    /// Conflicts: `no-host-name`, because nobody could add a passkey.
    pub async fn set_second_factor_required(&self, required: bool, actor: Actor) -> Result<()> {
        if required {
            self.relying_party()?;
        }
        let mut change = self.change_as(actor).await?;
        db::instance::update_requires_passkey(&mut change.tx, required).await?;
        change.end_sessions_without_second_factor(None).await?;
        change.log(Action::SecondFactorPolicyChanged, None, if required { "required" } else { "optional" });
        change.commit().await
    }

    /// Returns who has just typed their password in this browser, and must now add their first passkey.
    pub async fn find_awaiting_passkey(&self, client: &ClientInfo) -> Result<Option<Caller>> {
        let found = db::sessions::find_awaiting_passkey(&self.db, &client.session, self.clock.now() - CODE_LIFETIME).await?;
        Ok(found.map(|caller| Caller { address: client.address.parse().ok(), ..caller }))
    }

    pub async fn begin_first_passkey(&self, name: &str, client: &ClientInfo) -> Result<PasskeyRequest> {
        let caller = self.find_awaiting_passkey(client).await?.ok_or_else(expired)?;
        self.request_new_passkey(&caller, identifiers::name("name", name)?).await
    }
}

impl<By> Change<By> {
    /// Does nothing while a second factor is optional.
    pub async fn end_sessions_without_second_factor(&mut self, only: Option<AccountId>) -> Result<()> {
        for account in db::sessions::delete_without_second_factor(&mut self.tx, only).await? {
            self.access_changed(account);
        }
        Ok(())
    }
}
