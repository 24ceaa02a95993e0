//! Tells systemd that the server is ready, by the protocol of `sd_notify(3)`.

use std::os::unix::net::UnixDatagram;

/// Does nothing unless a service manager asks for it.
pub fn notify_ready() {
    let Some(socket) = std::env::var_os("NOTIFY_SOCKET") else { return };
    if let Err(error) = UnixDatagram::unbound().and_then(|sender| sender.send_to(b"READY=1", socket)) {
        tracing::warn!(%error, "systemd was not told that the server is ready, because NOTIFY_SOCKET is not the path of its socket");
    }
}
