//! What every part of the server takes from its surroundings: the time, fresh ids, certificate authorities, a way out, keys and its own address.

pub mod authorities;
pub mod clock;
pub mod forwarded;
pub mod outgoing;
pub mod public_url;
pub mod sealing;
pub mod tls;
pub mod url_password;
