//! Carries the pool's connections to the database, so that they can be cut.
//!
//! sqlx gives no access to its sockets and has no read timeout: a query, and the ping with which it takes a connection back, wait until TCP
//! gives up. So the pool connects to a socket inside this process, and cutting a connection there fails whatever waits on it. TLS still runs
//! from sqlx to PostgreSQL.

use std::io;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use socket2::{SockRef, TcpKeepalive};
use sqlx::postgres::PgConnectOptions;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpStream, UnixListener, UnixStream};
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::either::Either;

use super::ACQUIRE_TIMEOUT;
use super::address::socket_folder;
use crate::clock::fresh_id;

/// sqlx makes the port part of a socket's name.
const PORT: u16 = 5432;
const BUFFER_BYTES: usize = 32 << 10;
/// The delay after a failure to accept or to connect.
const RETRY_DELAY: Duration = Duration::from_millis(50);
/// Keepalives find a single connection that a firewall has forgotten while the others work.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(5);

/// Which connections to cut.
#[derive(Clone, Copy)]
pub enum Cut {
    All,
    /// Those that have received nothing since `since`, unless they were opened after `opened_before`.
    Quiet {
        since: Instant,
        opened_before: Instant,
    },
}

/// Where new connections go, and the latest cut with its time.
struct Route {
    host: PgConnectOptions,
    cut: Option<(Cut, Instant)>,
}

/// Steers the relayed connections.
#[derive(Clone)]
pub struct Relay {
    name: String,
    route: watch::Sender<Route>,
}

impl Relay {
    /// Returns a relay to `host`, and the future that accepts its connections.
    pub fn bind(host: &PgConnectOptions) -> io::Result<(Self, impl Future<Output = ()> + use<>)> {
        // An abstract socket needs no writable folder and leaves nothing behind.
        let name = format!("\0quorum-{}", fresh_id().simple());
        let listener = UnixListener::bind(format!("{name}/.s.PGSQL.{PORT}"))?;
        let route = watch::Sender::new(Route { host: host.clone(), cut: None });
        Ok((Self { name, route: route.clone() }, accept(listener, route)))
    }

    /// Returns the options for the pool. They keep the host's name, which its certificate is checked against.
    pub fn options(&self) -> PgConnectOptions {
        self.route.borrow().host.clone().socket(&self.name).port(PORT)
    }

    /// Cuts connections, and sends new ones to `host`.
    pub fn cut(&self, cut: Cut, host: &PgConnectOptions) {
        self.route.send_replace(Route { host: host.clone(), cut: Some((cut, Instant::now())) });
    }

    /// Returns whether connections were cut within the last `time`.
    pub fn has_cut_within(&self, time: Duration) -> bool {
        self.route.borrow().cut.is_some_and(|(_, at)| at.elapsed() <= time)
    }
}

async fn accept(listener: UnixListener, route: watch::Sender<Route>) {
    let own = i32::try_from(std::process::id()).ok();
    loop {
        match listener.accept().await {
            // An abstract socket has no permissions, and no other process may reach the database in our name.
            Ok((client, _)) if client.peer_cred().is_ok_and(|peer| peer.pid() == own) => {
                tokio::spawn(carry(client, route.subscribe()));
            }
            Ok(_) => {}
            Err(error) => {
                tracing::warn!(%error, "cannot open a connection to the database");
                sleep(RETRY_DELAY).await;
            }
        }
    }
}

/// Carries one connection until either side closes it or it is cut.
async fn carry(mut client: UnixStream, mut route: watch::Receiver<Route>) {
    let host = route.borrow_and_update().host.clone();
    let opened = Instant::now();
    let heard = Mutex::new(None);
    let copying = async {
        let Ok(server) = timeout(ACQUIRE_TIMEOUT, connect_patiently(&host)).await else { return };
        let ((from_client, to_client), (from_server, to_server)) = (client.split(), tokio::io::split(server));
        let note = || *heard.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
        tokio::select! {
            () = copy(from_client, to_server, || ()) => {}
            () = copy(from_server, to_client, note) => {}
        }
    };
    let cutting = async {
        while route.changed().await.is_ok() {
            let (cut, heard) = (route.borrow_and_update().cut, *heard.lock().unwrap_or_else(PoisonError::into_inner));
            match cut {
                Some((Cut::Quiet { since, opened_before }, _)) if opened >= opened_before || heard.is_some_and(|at| at >= since) => {}
                _ => return,
            }
        }
    };
    tokio::select! {
        () = copying => {}
        () = cutting => {}
    }
}

/// Copies until the end or an error. sqlx reports either as a lost connection.
async fn copy(mut from: impl AsyncRead + Unpin, mut to: impl AsyncWrite + Unpin, on_read: impl Fn()) {
    let mut buffer = vec![0; BUFFER_BYTES];
    while let Ok(length @ 1..) = from.read(&mut buffer).await {
        on_read();
        if to.write_all(&buffer[..length]).await.is_err() {
            return;
        }
    }
}

/// Retries as the pool would, so that a request survives a quick restart of the database. The watch logs why a host is unreachable.
async fn connect_patiently(host: &PgConnectOptions) -> Either<TcpStream, UnixStream> {
    loop {
        match connect(host).await {
            Ok(server) => return server,
            Err(_) => sleep(RETRY_DELAY).await,
        }
    }
}

async fn connect(host: &PgConnectOptions) -> io::Result<Either<TcpStream, UnixStream>> {
    if let Some(folder) = socket_folder(host) {
        return UnixStream::connect(format!("{folder}/.s.PGSQL.{}", host.get_port())).await.map(Either::Right);
    }
    let server = TcpStream::connect((host.get_host(), host.get_port())).await?;
    server.set_nodelay(true)?;
    SockRef::from(&server).set_tcp_keepalive(&TcpKeepalive::new().with_time(KEEPALIVE_INTERVAL).with_interval(KEEPALIVE_INTERVAL))?;
    #[cfg(target_os = "linux")]
    SockRef::from(&server).set_tcp_user_timeout(Some(KEEPALIVE_INTERVAL * 6))?;
    Ok(Either::Left(server))
}
