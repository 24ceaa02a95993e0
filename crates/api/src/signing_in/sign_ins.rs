//! Signing in: with a password and perhaps a passkey, or by linking a provider's identity to an account.

use model::sign_in::{PasskeyRequest, PendingIdentity, SignInOptions};

operations! {
    /// Returns the ways to sign in.
    GetSignInOptions {} -> SignInOptions, rpc: "/rpc/sign_in/options";

    /// Returns the company sign-in that this browser must still confirm.
    GetPendingIdentity {} -> PendingIdentity, rpc: "/rpc/sign_in/pending";

    /// E-mails a code to its address.
    SendIdentityCode {} -> (), rpc: "/rpc/sign_in/send_code";

    /// Checks a password. An unknown account gets the same error in the same time. Rate-limited per account and per address.
    /// Returns a request if the account also needs a passkey.
    SignIn { email: String, password: String } -> Option<PasskeyRequest>, rpc: "/rpc/accounts/sign_in";

    /// Checks the browser's answer to a passkey request.
    FinishSignIn { ticket: String, answer: String } -> (), rpc: "/rpc/sign_in/passkey";

    /// Returns the request that creates a required first passkey, for ten minutes after a correct password.
    BeginFirstPasskey { name: String } -> PasskeyRequest, rpc: "/rpc/sign_in/first_passkey";

    /// Confirms it with the password of the account that has the address.
    LinkByPassword { password: String } -> Option<PasskeyRequest>, rpc: "/rpc/sign_in/link_by_password";

    /// Confirms it with that code. An existing account loses its password, passkeys, other identities, sessions and tokens.
    LinkByCode { code: String } -> (), rpc: "/rpc/sign_in/link_by_code";
}
