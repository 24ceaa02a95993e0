//! Socket limits per client.

use clap::Args;
use rooms::limits::Limits;

/// Socket limits. Those that are not set use the room engine's defaults.
#[derive(Args, Clone, Debug, Default)]
#[command(next_help_heading = "Sockets")]
pub struct SocketLimits {
    /// Maximum size of a message. A first sync is as large as its document. Default: 16 MiB
    #[arg(long, env = "QUORUM_SOCKET_MESSAGE_BYTES", value_name = "BYTES", value_parser = parse_bytes)]
    pub socket_message_bytes: Option<u32>,
    /// Sustained bytes per second that a socket may send. Default: 1 MiB
    #[arg(long, env = "QUORUM_SOCKET_BYTES_PER_SECOND", value_name = "BYTES", value_parser = parse_bytes)]
    pub socket_bytes_per_second: Option<u32>,
    /// Sustained messages per second that a socket may send. A fast typist sends 20. Default: 100
    #[arg(long, env = "QUORUM_SOCKET_MESSAGES_PER_SECOND", value_name = "N", value_parser = clap::value_parser!(u32).range(20..))]
    pub socket_messages_per_second: Option<u32>,
    /// Sockets that an account may have open. Each tab uses two. Sockets that only show who is present are counted separately, with the
    /// same limit. Default: 100
    #[arg(long, env = "QUORUM_SOCKETS_PER_ACCOUNT", value_name = "N", value_parser = clap::value_parser!(u32).range(2..))]
    pub sockets_per_account: Option<u32>,
}

impl SocketLimits {
    /// Converts the settings to the room engine's limits.
    pub fn limits(&self) -> Limits {
        let defaults = Limits::default();
        let message = self.socket_message_bytes.unwrap_or(u32::try_from(defaults.message_bytes).unwrap_or(u32::MAX));
        let message_bytes = usize::try_from(message).unwrap_or(usize::MAX);
        Limits {
            message_bytes,
            // A message of the maximum size must always fit alongside others that are arriving.
            incoming_bytes: defaults.incoming_bytes.max(4 * message_bytes),
            burst_bytes: defaults.burst_bytes.max(message),
            bytes_per_second: self.socket_bytes_per_second.unwrap_or(defaults.bytes_per_second),
            messages_per_second: self.socket_messages_per_second.unwrap_or(defaults.messages_per_second),
            sockets_per_account: self.sockets_per_account.unwrap_or(defaults.sockets_per_account),
            ..defaults
        }
    }
}

/// Parses a size of at least 64 KiB. Ordinary typing would hit a lower limit.
fn parse_bytes(text: &str) -> Result<u32, String> {
    let bytes: u32 = text.parse().map_err(|_| format!("“{text}” is not a number of bytes"))?;
    if bytes < 64 << 10 { Err("use at least 65536 bytes, or ordinary typing would hit the limit".into()) } else { Ok(bytes) }
}
