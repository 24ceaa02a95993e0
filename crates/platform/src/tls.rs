//! The cryptography behind TLS connections.

use std::sync::Arc;

use rustls::crypto::{CryptoProvider, ring};
use rustls::{ClientConfig, ConfigBuilder, ServerConfig, WantsVerifier};

const HAS_VERSIONS: &str = "ring supports the default versions of TLS";

#[expect(deprecated, reason = "ring lacks post-quantum key exchange, but aws-lc-rs would add a second, much larger C library")]
pub fn provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}

/// Starts a client's configuration.
#[expect(clippy::missing_panics_doc, reason = "the provider is fixed")]
pub fn client() -> ConfigBuilder<ClientConfig, WantsVerifier> {
    ClientConfig::builder_with_provider(provider()).with_safe_default_protocol_versions().expect(HAS_VERSIONS)
}

/// Starts the configuration of a test's server.
#[expect(clippy::missing_panics_doc, reason = "the provider is fixed")]
pub fn server() -> ConfigBuilder<ServerConfig, WantsVerifier> {
    ServerConfig::builder_with_provider(provider()).with_safe_default_protocol_versions().expect(HAS_VERSIONS)
}
