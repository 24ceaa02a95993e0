//! `quorum serve`: runs everything in one process until it receives a stop signal.

use std::net::SocketAddr;
use std::time::Duration;

use axum::extract::connect_info::IntoMakeServiceWithConnectInfo;
use axum::serve::ListenerExt;
use bus::{Bus, NatsLink, SubjectPrefix};
use platform::clock::Clock;
use platform::public_url::PublicUrl;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use service::{Links, Passwords, Service, ServiceConfig, set_up_code};
use tokio::net::TcpListener;
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::time::{interval, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::io::print;
use super::{CliError, database, systemd};
use crate::config::{ConfigError, DatabaseConfig, ServeConfig};
use crate::web::assets::Site;
use crate::web::metrics;
use crate::web::router::router;
use crate::web::state::AppState;

const CLEANUP_INTERVAL: Duration = Duration::from_mins(10);

/// Serves until SIGTERM or Ctrl-C.
pub async fn run(database: &DatabaseConfig, settings: ServeConfig, site: Site) -> Result<(), CliError> {
    // Validate the settings first, so that errors appear before any waiting.
    let (url, mail) = (settings.address.public_url()?, settings.mail.mailer(&settings.address)?);
    let (notice, grace, pictures) = (settings.notice(), settings.grace(), settings.pictures.storage()?);
    // The server still starts, because the API and the sockets work without the site.
    if let Some(advice) = site.build_advice() {
        tracing::error!("{advice}");
    }
    raise_file_limit();
    let pool = database::connect_and_watch(database).await?;
    let empty = !db::accounts::any_exist(&pool).await.map_err(|error| CliError::Database(error.to_string()))?;
    let code = empty.then(|| settings.set_up_code.clone().unwrap_or_else(set_up_code));
    let people = ServiceConfig {
        links: Links::new(url.clone()),
        mail,
        set_up_code: code.clone(),
        passwords: Passwords::default(),
        tasks: TaskTracker::new(),
    };
    let bus = match &settings.bus {
        Some(address) => Bus::with_link(connect_bus(address).await?).await,
        None => Bus::default(),
    };
    let service = Service::with_limits(pool, Clock::system(), people, settings.sockets.limits(), bus).with_pictures(pictures);
    let service = service.with_integrations(settings.integrations.into());
    let state = AppState::new(service, site, url.clone(), settings.trusted_proxies).with_hsts_subdomains(settings.hsts_subdomains);
    let listener = listen(settings.address.listen, "--listen").await?;
    if let Some(address) = settings.metrics_listen {
        let listener = listen(address, "--metrics-listen").await?;
        tokio::spawn(axum::serve(listener, metrics::router(state.service.rooms().clone())).into_future());
    }
    state.service.review_time_zones().await;
    state.service.review_passkeys().await;
    state.service.warm_up().await;
    if let Err(error) = state.service.review_secrets().await {
        tracing::warn!(%error, "not all integrations were tested with QUORUM_SECRETS_KEY; run `quorum check` before you remove an older \
            key");
    }
    let is_closed = state.service.starts_closed().await;
    announce(&url, code.as_deref())?;
    if is_closed {
        tracing::warn!("this Quorum was restored, and admits only operators; open it at {url}/operator or with `quorum recovery open`");
    }
    serve(state, listener, notice, grace).await
}

/// Raises the open file limit to its maximum, because every socket counts and shells default to about a thousand.
fn raise_file_limit() {
    let limit = getrlimit(Resource::Nofile);
    if let Err(error) = setrlimit(Resource::Nofile, Rlimit { current: limit.maximum, maximum: limit.maximum }) {
        tracing::warn!(%error, allowed = limit.current, "the open file limit could not be raised, which limits the number of sockets");
    }
}

/// Connects to the bus. An unavailable bus does not prevent serving; the connection is retried.
pub async fn connect_bus(address: &str) -> Result<NatsLink, CliError> {
    let invalid = |error| CliError::Config(ConfigError(format!("QUORUM_BUS is invalid ({error}). Use the form nats://host:4222.")));
    NatsLink::connect(address, SubjectPrefix::default()).await.map_err(invalid)
}

async fn listen(address: SocketAddr, flag: &str) -> Result<TcpListener, CliError> {
    let failed = |error| CliError::System(format!("Cannot listen on {address}: {error}. Choose another with {flag}."));
    TcpListener::bind(address).await.map_err(failed)
}

/// Prints the URL and the set-up link on standard output, because they are the command's result and not its log.
fn announce(url: &PublicUrl, code: Option<&str>) -> Result<(), CliError> {
    print(&format!("Quorum is at {url}"))?;
    if let Some(code) = code {
        // Only letters and digits count in a code, and a browser sends no fragment to any server.
        let linked: String = code.chars().filter(|character| character.is_ascii_alphanumeric() || *character == '-').collect();
        // Scripts take the last word of the second line.
        print(&format!("Nobody has an account yet. Open {url}/set-up#code={linked} or enter this one-time code: {code}"))?;
    }
    Ok(())
}

/// Serves until a signal arrives, then shuts down in an order that cuts no one off: readiness, requests, sockets.
async fn serve(state: AppState, listener: TcpListener, notice: Duration, grace: Duration) -> Result<(), CliError> {
    let (draining, stop) = (state.draining.clone(), state.stop.clone());
    let (service, connections) = (state.service.clone(), state.connections.clone());
    let mut signals = Signals::new()?;
    let closing = CancellationToken::new();
    tokio::spawn(run_cleanup(service.clone(), closing.clone()));
    service.tasks().spawn(service.clone().log_events_of_commands(closing.clone()));
    service.tasks().spawn(service.clone().watch_for_restores(closing.clone()));
    service.tasks().spawn(run_jobs(service.clone(), closing.clone()));
    service.tasks().spawn(run_mailer(service.clone(), closing.clone()));
    service.tasks().spawn(run_deliveries(service.clone(), closing.clone()));
    let app: IntoMakeServiceWithConnectInfo<_, SocketAddr> = router(state).into_make_service_with_connect_info();
    // Frames are already batched, and Nagle's algorithm would delay an edit by up to 40 ms.
    let listener = listener.tap_io(|socket| {
        if let Err(error) = socket.set_nodelay(true) {
            tracing::warn!(%error, "TCP_NODELAY could not be set, so a connection will be slower");
        }
    });
    let serving = axum::serve(listener, app).with_graceful_shutdown(closing.clone().cancelled_owned()).into_future();
    let serving = tokio::spawn(serving);
    systemd::notify_ready();

    let interrupted = signals.next().await == SignalKind::interrupt();
    draining.cancel();
    tracing::info!("stopping: finishing work in progress");
    if !interrupted {
        // Give the load balancer time to see that this process is not ready and to route to the others.
        let _ = timeout(notice, signals.next()).await;
    }
    // Requests and jobs finish first, because they need the rooms. New requests go to other processes.
    closing.cancel();
    service.tasks().close();
    wait_with_timeout(grace, "requests", async {
        let _ = serving.await;
        service.tasks().wait().await;
    })
    .await;
    stop.cancel();
    connections.close();
    wait_with_timeout(grace, "sockets", async {
        service.rooms().shutdown().await;
        connections.wait().await;
    })
    .await;
    wait_with_timeout(grace, "connections to the database", service.db().close()).await;
    Ok(())
}

/// Waits for `work` to finish, for at most `grace`.
async fn wait_with_timeout(grace: Duration, what: &str, work: impl Future<Output = ()>) {
    if timeout(grace, work).await.is_err() {
        tracing::warn!("some {what} did not finish within the grace period; closing them");
    }
}

async fn run_cleanup(service: Service, stop: CancellationToken) {
    let mut rounds = interval(CLEANUP_INTERVAL);
    while stop.run_until_cancelled(rounds.tick()).await.is_some() {
        service.clean_up().await;
    }
}

/// Runs jobs and updates the search index.
async fn run_jobs(service: Service, stop: CancellationToken) {
    service.work(stop).await;
}

/// Sends e-mails. Separate from jobs, which must not wait for a slow mail server.
async fn run_mailer(service: Service, stop: CancellationToken) {
    service.deliver(stop).await;
}

/// Sends to webhooks, chat and code hosts.
async fn run_deliveries(service: Service, stop: CancellationToken) {
    service.deliver_to_connections(stop).await;
}

/// The signals that stop the process.
struct Signals {
    terminate: Signal,
    interrupt: Signal,
}

impl Signals {
    fn new() -> Result<Self, CliError> {
        let listen = |kind| signal(kind).map_err(|error| CliError::System(format!("Signals cannot be received: {error}.")));
        Ok(Self { terminate: listen(SignalKind::terminate())?, interrupt: listen(SignalKind::interrupt())? })
    }

    /// Waits for SIGTERM from a service manager or Ctrl-C from a person.
    async fn next(&mut self) -> SignalKind {
        tokio::select! {
            _ = self.terminate.recv() => SignalKind::terminate(),
            _ = self.interrupt.recv() => SignalKind::interrupt(),
        }
    }
}
