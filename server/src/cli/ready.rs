//! `quorum ready`: the health check of an image that has no shell and no curl.

use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use clap::Args;
use http::StatusCode;
use tokio::time::timeout;

use super::io::{print, warn};
use super::{CliError, probe};
use crate::config::DEFAULT_LISTEN;
use crate::web::health::{NOT_READY, READY};

/// Longer than the server waits for its database, so that its answer arrives.
const TIMEOUT: Duration = Duration::from_secs(5);

/// The server to ask.
#[derive(Args, Debug)]
pub struct ReadyArgs {
    /// Address and port that the server listens on
    #[arg(long, env = "QUORUM_LISTEN", default_value = DEFAULT_LISTEN, value_name = "ADDRESS:PORT")]
    listen: SocketAddr,
}

/// Runs the command. Returns false if the server is not ready.
pub async fn run(ReadyArgs { mut listen }: ReadyArgs) -> Result<bool, CliError> {
    if listen.ip().is_unspecified() {
        listen.set_ip(if listen.is_ipv4() { Ipv4Addr::LOCALHOST.into() } else { Ipv6Addr::LOCALHOST.into() });
    }
    let reason = match timeout(TIMEOUT, probe::readiness(&format!("http://{listen}"))).await {
        Ok(Ok((StatusCode::OK, text))) if text == READY => return print(READY).map(|()| true),
        Ok(Ok((_, text))) if NOT_READY.contains(&text.as_str()) => text,
        Ok(Ok((status, _))) => format!("another program responds there, with {status}. Check QUORUM_LISTEN"),
        Ok(Err(reason)) => format!("{reason}. Start it, or check QUORUM_LISTEN"),
        Err(_) => format!("no response within {} seconds", TIMEOUT.as_secs()),
    };
    warn(&format!("The server at {listen} is not ready: {reason}."));
    Ok(false)
}
