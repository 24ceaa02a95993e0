//! Accounts: signing up, passwords and sessions.

use model::account::{BrowserSession, InvitationPreview, Me};

operations! {
    /// Returns the caller's account, teams and inbox count, which every page shows, or `None` if no one is signed in.
    GetMe {} -> Option<Me>, rpc: "/rpc/accounts/me", typescript: true;

    /// Returns whether the instance has no accounts yet.
    NeedsSetUp {} -> bool, rpc: "/rpc/accounts/empty";

    /// Creates the first account, as operator and admin of a new team. Needs the code printed at start. Conflicts: `already-set-up`.
    SetUp {
        code: String,
        name: String,
        email: String,
        password: String,
        team: String,
        #[serde(default)]
        time_zone: String,
    } -> (), rpc: "/rpc/accounts/set_up";

    /// Creates the sample team (two invented people, ten designs, a review that waits for the caller) and returns its slug.
    /// Operator only. Conflicts: `sample-loaded`, if the caller has one.
    LoadSample {} -> String, rpc: "/rpc/accounts/load_sample";

    /// Signs this browser out.
    SignOut {} -> (), rpc: "/rpc/accounts/sign_out";

    /// Returns an invitation's preview. Not found if it is used, expired, revoked or unknown.
    GetInvitation { invitation: String } -> InvitationPreview, rpc: "/rpc/accounts/welcome";

    /// Creates an account from an invitation and adds it to the team. If the address must be confirmed first, this e-mails a code and fails
    /// on the field `code`.
    SignUp {
        invitation: String,
        name: String,
        email: String,
        password: String,
        #[serde(default)]
        code: String,
    } -> (), rpc: "/rpc/accounts/sign_up";

    /// Adds the caller to an invitation's team and returns the team's slug. Conflicts: `already-member`.
    AcceptInvitation { invitation: String } -> String, rpc: "/rpc/accounts/accept_invitation";

    /// E-mails a password reset link. The response is the same whether or not the account exists.
    /// Fails with [`model::error::AppError::Unavailable`] if e-mail is not set up.
    RequestPasswordReset { email: String } -> (), rpc: "/rpc/accounts/forget_password";

    /// Sets a new password with a reset link, and ends all sessions of the account.
    ResetPassword { link: String, password: String, #[serde(default)] revoke_tokens: bool } -> (), rpc: "/rpc/accounts/reset_password";

    /// Changes the caller's password and ends their other sessions.
    ChangePassword { current: String, new: String, #[serde(default)] revoke_tokens: bool } -> (),
        rpc: "/rpc/accounts/change_password", typescript: true;

    /// Changes the caller's name.
    RenameAccount { name: String } -> (), rpc: "/rpc/accounts/rename";

    /// Lists the caller's browser sessions, newest first (at most 100).
    ListSessions {} -> Vec<BrowserSession>, rpc: "/rpc/accounts/sessions";

    /// Ends one of the caller's sessions.
    EndSession { key: String } -> (), rpc: "/rpc/accounts/end_session";

    /// Ends all of the caller's sessions except this one.
    EndOtherSessions {} -> (), rpc: "/rpc/accounts/end_other_sessions";
}
