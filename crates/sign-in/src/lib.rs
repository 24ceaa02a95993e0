//! The protocols and the cryptography of signing in. No other crate names the libraries of OpenID Connect, passkeys or password hashes.

pub mod attempts;
pub mod oidc;
pub mod passkeys;
pub mod passwords;
pub mod secrets;
