//! Tells the operator of a proxy that `--trusted-proxies` does not name.

use std::net::IpAddr;
use std::sync::atomic::{AtomicBool, Ordering};

use ipnet::IpNet;

/// Anyone can send the header. Public addresses are counted apart, so that a stranger does not use up the warning about the real proxy.
#[derive(Debug, Default)]
pub struct ProxyWarning {
    /// Whether a private sender was logged.
    pub logged_private: AtomicBool,
    logged_public: AtomicBool,
}

impl ProxyWarning {
    /// Logs the first private and the first public sender.
    pub fn log_once(&self, sender: IpAddr, trusted: &[IpNet]) {
        let logged = if is_private(sender) { &self.logged_private } else { &self.logged_public };
        if !logged.swap(true, Ordering::Relaxed) {
            tracing::warn!("{}", message(sender, trusted));
        }
    }
}

/// Returns the value of `--trusted-proxies` that also trusts this proxy.
pub fn setting_with(proxy: IpAddr, trusted: &[IpNet]) -> String {
    trusted.iter().map(IpNet::to_string).chain([proxy.to_string()]).collect::<Vec<_>>().join(",")
}

/// Returns the text of the warning.
pub fn message(sender: IpAddr, trusted: &[IpNet]) -> String {
    let advice = if is_private(sender) {
        format!("If that is your proxy, set QUORUM_TRUSTED_PROXIES={}.", setting_with(sender, trusted))
    } else {
        "That is a public address, and may be a stranger's.".into()
    };
    format!(
        "{sender} sends X-Forwarded-For, but --trusted-proxies does not name it: all visitors share one limit. {advice} Any visitor can \
         send this header, so name only a proxy that you run. The page /operator shows the one that your own requests come through."
    )
}

fn is_private(address: IpAddr) -> bool {
    match address {
        // Some clusters give their pods addresses of the shared range 100.64.0.0/10.
        IpAddr::V4(v4) => v4.is_private() || v4.is_loopback() || v4.is_link_local() || matches!(v4.octets(), [100, 64..=127, ..]),
        IpAddr::V6(v6) => v6.is_loopback() || v6.is_unique_local() || v6.is_unicast_link_local(),
    }
}
