//! An account's own address, passkeys, linked providers and security events.

use model::ids::PasskeyId;
use model::page::Page;
use model::sign_in::{AccountSecurity, PasskeyRequest, SecurityEvent};

operations! {
    /// Returns how the caller signs in.
    GetAccountSecurity {} -> AccountSecurity, rpc: "/rpc/accounts/security";

    /// Lists the security events that the caller caused or that concern them, newest first.
    ListOwnEvents { after: Option<String> } -> Page<SecurityEvent>, rpc: "/rpc/accounts/events";

    /// E-mails a code that confirms the caller's address.
    SendEmailCode {} -> (), rpc: "/rpc/accounts/send_email_code";

    /// E-mails a code to a new address and returns true. If e-mail is not set up, changes the address at once and returns false.
    ChangeEmail { email: String, password: String } -> bool, rpc: "/rpc/accounts/change_email";

    /// Confirms the address that the code was sent to. If it is a new one, the old address is told.
    ConfirmEmail { code: String } -> (), rpc: "/rpc/accounts/confirm_email";

    /// Checks the password, and returns the request that creates a passkey. Conflicts: `too-many-passkeys`.
    BeginPasskey { name: String, password: String } -> PasskeyRequest, rpc: "/rpc/accounts/begin_passkey";

    /// Stores the passkey from the browser's answer. A required first passkey also completes the sign-in.
    AddPasskey { ticket: String, answer: String } -> (), rpc: "/rpc/accounts/add_passkey";

    /// Removes a passkey, after checking the password. Conflicts: `last-passkey`.
    RemovePasskey { passkey: PasskeyId, password: String } -> (), rpc: "/rpc/accounts/remove_passkey";

    /// Checks the password, and lets this session link a provider's identity in the next ten minutes.
    AllowLinking { password: String } -> (), rpc: "/rpc/accounts/allow_linking";
}
