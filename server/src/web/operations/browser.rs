//! The operations that need no caller, depend on the browser's address or session, or change that session.

use api::Operation;
use api::accounts::{
    ChangePassword, EndOtherSessions, GetInvitation, GetMe, ListSessions, NeedsSetUp, RequestPasswordReset, ResetPassword, SetUp, SignOut,
    SignUp,
};
use api::credentials::{AddPasskey, AllowLinking, BeginPasskey, ChangeEmail, RemovePasskey};
use api::operator::GetInstanceStatus;
use api::samples::ContinueAs;
use api::sign_ins::{
    BeginFirstPasskey, FinishSignIn, GetPendingIdentity, GetSignInOptions, LinkByCode, LinkByPassword, SendIdentityCode, SignIn,
};
use model::account::{BrowserSession, InvitationPreview, Me};
use model::error::AppError;
use model::instance::InstanceStatus;
use model::sign_in::{PasskeyRequest, PendingIdentity, SignInOptions};
use service::{Handle, Result};

use crate::web::request_context::BrowserRequest;

pub(super) trait HandleInBrowser<O: Operation> {
    fn handle(&self, operation: O) -> impl Future<Output = Result<O::Output>> + Send;
}

impl HandleInBrowser<GetMe> for BrowserRequest {
    async fn handle(&self, _: GetMe) -> Result<Option<Me>> {
        let Some(caller) = &self.caller else { return Ok(None) };
        let me = self.me.get_or_try_init(|| self.service.get_me(caller)).await?.clone();
        let sample = if self.acting.is_some() { self.service.find_sample(caller, self.acting).await? } else { me.sample };
        Ok(Some(Me { sample, ..me }))
    }
}

impl HandleInBrowser<ContinueAs> for BrowserRequest {
    async fn handle(&self, ContinueAs { account }: ContinueAs) -> Result<()> {
        let caller = self.require_caller()?;
        let person = (account != caller.account).then_some(account);
        if let Some(person) = person {
            self.service.continue_as(caller, person).await?;
        }
        self.load_pages_as(person);
        Ok(())
    }
}

impl HandleInBrowser<NeedsSetUp> for BrowserRequest {
    async fn handle(&self, _: NeedsSetUp) -> Result<bool> {
        self.service.needs_set_up().await
    }
}

impl HandleInBrowser<SetUp> for BrowserRequest {
    async fn handle(&self, form: SetUp) -> Result<()> {
        self.sign_in(self.service.set_up(form, &self.client).await?.into()).await
    }
}

impl HandleInBrowser<SignOut> for BrowserRequest {
    async fn handle(&self, _: SignOut) -> Result<()> {
        self.sign_out().await
    }
}

impl HandleInBrowser<GetInvitation> for BrowserRequest {
    async fn handle(&self, GetInvitation { invitation }: GetInvitation) -> Result<InvitationPreview> {
        self.service.get_invitation(&invitation).await
    }
}

impl HandleInBrowser<SignUp> for BrowserRequest {
    async fn handle(&self, form: SignUp) -> Result<()> {
        self.sign_in(self.service.sign_up(form, &self.client).await?.into()).await
    }
}

impl HandleInBrowser<RequestPasswordReset> for BrowserRequest {
    async fn handle(&self, RequestPasswordReset { email }: RequestPasswordReset) -> Result<()> {
        self.service.request_password_reset(&email, &self.client).await
    }
}

impl HandleInBrowser<ResetPassword> for BrowserRequest {
    async fn handle(&self, ResetPassword { link, password, revoke_tokens }: ResetPassword) -> Result<()> {
        self.service.reset_password(&link, &password, revoke_tokens, &self.client).await
    }
}

impl HandleInBrowser<ChangePassword> for BrowserRequest {
    async fn handle(&self, ChangePassword { current, new, revoke_tokens }: ChangePassword) -> Result<()> {
        self.service.change_password(self.require_caller()?, &current, &new, revoke_tokens, &self.client).await?;
        self.renew_session().await
    }
}

impl HandleInBrowser<ListSessions> for BrowserRequest {
    async fn handle(&self, _: ListSessions) -> Result<Vec<BrowserSession>> {
        self.service.list_sessions(self.require_caller()?, &self.client).await
    }
}

impl HandleInBrowser<EndOtherSessions> for BrowserRequest {
    async fn handle(&self, _: EndOtherSessions) -> Result<()> {
        self.service.end_other_sessions(self.require_caller()?, &self.client).await
    }
}

impl HandleInBrowser<ChangeEmail> for BrowserRequest {
    async fn handle(&self, ChangeEmail { email, password }: ChangeEmail) -> Result<bool> {
        self.service.change_email(self.require_caller()?, &email, &password, &self.client).await
    }
}

impl HandleInBrowser<BeginPasskey> for BrowserRequest {
    async fn handle(&self, BeginPasskey { name, password }: BeginPasskey) -> Result<PasskeyRequest> {
        self.service.begin_passkey(self.require_caller()?, &name, &password, &self.client).await
    }
}

impl HandleInBrowser<BeginFirstPasskey> for BrowserRequest {
    async fn handle(&self, BeginFirstPasskey { name }: BeginFirstPasskey) -> Result<PasskeyRequest> {
        self.service.begin_first_passkey(&name, &self.client).await
    }
}

impl HandleInBrowser<AddPasskey> for BrowserRequest {
    async fn handle(&self, passkey: AddPasskey) -> Result<()> {
        if let Some(caller) = &self.caller {
            return self.service.handle(caller, passkey).await;
        }
        let caller = self.service.find_awaiting_passkey(&self.client).await?.ok_or(AppError::SignedOut)?;
        self.service.handle(&caller, passkey).await?;
        self.sign_in(caller.account.into()).await
    }
}

impl HandleInBrowser<RemovePasskey> for BrowserRequest {
    async fn handle(&self, RemovePasskey { passkey, password }: RemovePasskey) -> Result<()> {
        self.service.remove_passkey(self.require_caller()?, passkey, &password, &self.client).await
    }
}

impl HandleInBrowser<AllowLinking> for BrowserRequest {
    async fn handle(&self, AllowLinking { password }: AllowLinking) -> Result<()> {
        self.service.allow_linking(self.require_caller()?, &password, &self.client).await
    }
}

impl HandleInBrowser<GetInstanceStatus> for BrowserRequest {
    async fn handle(&self, _: GetInstanceStatus) -> Result<InstanceStatus> {
        let status = self.service.get_instance_status(self.require_caller()?).await?;
        // Only the operator's own request counts, because any visitor can pose as a proxy.
        Ok(InstanceStatus { untrusted_proxy: self.untrusted_proxy(), ..status })
    }
}

impl HandleInBrowser<GetSignInOptions> for BrowserRequest {
    async fn handle(&self, _: GetSignInOptions) -> Result<SignInOptions> {
        self.service.get_sign_in_options(&self.client).await
    }
}

impl HandleInBrowser<GetPendingIdentity> for BrowserRequest {
    async fn handle(&self, _: GetPendingIdentity) -> Result<PendingIdentity> {
        self.service.get_pending_identity(&self.client).await
    }
}

impl HandleInBrowser<SendIdentityCode> for BrowserRequest {
    async fn handle(&self, _: SendIdentityCode) -> Result<()> {
        self.service.send_identity_code(&self.client).await
    }
}

impl HandleInBrowser<SignIn> for BrowserRequest {
    async fn handle(&self, SignIn { email, password }: SignIn) -> Result<Option<PasskeyRequest>> {
        self.take_step(self.service.sign_in(&email, &password, &self.client).await?).await
    }
}

impl HandleInBrowser<FinishSignIn> for BrowserRequest {
    async fn handle(&self, FinishSignIn { ticket, answer }: FinishSignIn) -> Result<()> {
        self.sign_in(self.service.finish_sign_in(&ticket, &answer, &self.client).await?).await
    }
}

impl HandleInBrowser<LinkByPassword> for BrowserRequest {
    async fn handle(&self, LinkByPassword { password }: LinkByPassword) -> Result<Option<PasskeyRequest>> {
        self.take_step(self.service.link_by_password(&password, &self.client).await?).await
    }
}

impl HandleInBrowser<LinkByCode> for BrowserRequest {
    async fn handle(&self, LinkByCode { code }: LinkByCode) -> Result<()> {
        self.sign_in(self.service.link_by_code(&code, &self.client).await?).await
    }
}
