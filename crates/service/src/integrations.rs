//! Webhooks, chat and code hosts. Events come from the feed's outbox, and each becomes a delivery for the connections that want it.

use platform::outgoing::Guarded;
use platform::sealing::Keys;

mod adding;
pub(crate) mod attempt;
pub mod chat;
pub mod code_hosts;
mod connections;
mod deliveries;
mod editing;
mod fields;
mod health;
mod keys;
mod log;
mod orphans;
pub(crate) mod secrets;
mod webhooks;
pub(crate) mod worker;

pub use keys::explain_missing_key;

/// What the operator has set up for connections. By default there is no key, and only public addresses are reached.
#[derive(Debug, Default)]
pub struct Integrations {
    pub keys: Keys,
    pub client: Guarded,
}
