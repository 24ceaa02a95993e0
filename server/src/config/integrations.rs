//! The settings of teams' webhooks, chat and code hosts.

use clap::Args;
use platform::outgoing::{Allowed, Guarded, Proxy};
use platform::sealing::Keys;
use service::Integrations;

/// Without a key, teams cannot add integrations.
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Integrations (webhooks, chat and code hosts)")]
pub struct IntegrationsConfig {
    /// Key that encrypts the secrets of teams' integrations. Create one with `openssl rand -hex 32`, and keep a copy, because backups do
    /// not contain it. To replace the key, give the new key and the old one: `NEW,OLD`
    #[arg(long, env = "QUORUM_SECRETS_KEY", hide_env_values = true, value_name = "KEY", allow_hyphen_values = true)]
    pub secrets_key: Option<Keys>,
    /// Private networks and hosts that every team's integrations may reach, even over plain http, such as `10.1.0.0/16,chat.internal:8065`
    #[arg(long, env = "QUORUM_OUTGOING_ALLOW", value_delimiter = ',', value_name = "HOSTS")]
    pub outgoing_allow: Vec<Allowed>,
    /// Proxy for integrations' requests to public hosts, such as `http://user:password@proxy:3128`. The proxy itself must refuse private IP
    /// addresses
    #[arg(long, env = "QUORUM_OUTGOING_PROXY", hide_env_values = true, value_name = "URL")]
    pub outgoing_proxy: Option<Proxy>,
}

impl From<IntegrationsConfig> for Integrations {
    fn from(IntegrationsConfig { secrets_key, outgoing_allow, outgoing_proxy }: IntegrationsConfig) -> Self {
        Self { keys: secrets_key.unwrap_or_default(), client: Guarded::new(outgoing_allow, outgoing_proxy) }
    }
}
