//! Settings. Each is a flag, a variable and a line in the settings file, validated at startup with an error that says what to change.

use std::net::{IpAddr, SocketAddr};
use std::str::FromStr;
use std::time::Duration;

use clap::{Args, ValueEnum};
use ipnet::IpNet;
use platform::public_url::PublicUrl;
use url::Url;

pub mod file;
mod integrations;
mod mail;
mod pictures;
mod sockets;
mod sources;

pub use integrations::IntegrationsConfig;
pub use mail::MailConfig;
pub use pictures::{AWS_ARGUMENT, PictureConfig};
pub use sockets::SocketLimits;
pub use sources::{DEFAULT_SETTINGS_FILE, Found, Sources, UnknownName};

pub const DEFAULT_LISTEN: &str = "127.0.0.1:3000";

/// Database settings.
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Database")]
pub struct DatabaseConfig {
    /// PostgreSQL 15 or newer: `postgres://user:password@host:port/database`
    #[arg(long, env = "DATABASE_URL", hide_env_values = true, value_name = "URL", global = true)]
    pub database_url: Option<String>,
    /// The database's password, if it is not in the URL. Nothing in it needs escaping
    #[arg(long, env = "DATABASE_PASSWORD", hide_env_values = true, value_name = "PASSWORD", global = true)]
    pub database_password: Option<String>,
    /// Size of the connection pool. A few per core is enough
    #[arg(long, env = "QUORUM_DATABASE_CONNECTIONS", default_value_t = 16, value_name = "N", value_parser = clap::value_parser!(u32).range(2..=1000), global = true)]
    pub database_connections: u32,
    /// Seconds to wait for the database at startup
    #[arg(long, env = "QUORUM_DATABASE_WAIT", default_value_t = 30, value_name = "SECONDS", global = true)]
    pub database_wait: u64,
}

/// The addresses of this server.
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Address")]
pub struct AddressConfig {
    /// The URL that people open, such as `https://quorum.example.org`. Determines the origin, links and cookies. Plain http is allowed only
    /// on this machine. Default: http:// and the listen address
    #[arg(long, env = "QUORUM_PUBLIC_URL", value_name = "URL")]
    pub public_url: Option<PublicUrl>,
    /// Address and port to listen on
    #[arg(long, env = "QUORUM_LISTEN", default_value = DEFAULT_LISTEN, value_name = "ADDRESS:PORT")]
    pub listen: SocketAddr,
}

/// The settings of `quorum serve`.
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Process")]
pub struct ServeConfig {
    /// The addresses of this server.
    #[command(flatten)]
    pub address: AddressConfig,
    /// E-mail settings.
    #[command(flatten)]
    pub mail: MailConfig,
    /// Limits per client.
    #[command(flatten)]
    pub sockets: SocketLimits,
    /// Picture storage.
    #[command(flatten)]
    pub pictures: PictureConfig,
    /// Webhooks, chat and code hosts.
    #[command(flatten)]
    pub integrations: IntegrationsConfig,
    /// Addresses or networks of the proxies whose X-Forwarded-For is trusted, such as `127.0.0.1,10.0.0.0/8,fd00::/8`
    #[arg(long, env = "QUORUM_TRUSTED_PROXIES", value_delimiter = ',', value_name = "NETWORKS", value_parser = parse_network, help_heading = "Process")]
    pub trusted_proxies: Vec<IpNet>,
    /// Tell browsers to use only https for all subdomains of the public URL's host too, for a year
    #[arg(long, env = "QUORUM_HSTS_SUBDOMAINS", value_parser = clap::builder::BoolishValueParser::new(), help_heading = "Process")]
    pub hsts_subdomains: bool,
    /// NATS server that connects several processes on one database, such as `nats://host:4222`, `nats://user:password@host` or
    /// `tls://token@host`. Separate the servers of a cluster with commas. Not needed for a single process. The database
    /// stays the source of truth: if the bus is down or loses messages, pages only update more slowly
    #[arg(long, env = "QUORUM_BUS", hide_env_values = true, value_name = "URL", help_heading = "Process")]
    pub bus: Option<String>,
    /// One-time code for creating the first account, at least 16 characters. Set it when several processes start on an empty database.
    /// Default: each process generates its own
    #[arg(long, env = "QUORUM_SET_UP_CODE", hide_env_values = true, value_name = "CODE", value_parser = parse_set_up_code, help_heading = "Process")]
    pub set_up_code: Option<String>,
    /// Address and port that serve `/metrics` for Prometheus. Off by default. Keep it off the public network
    #[arg(long, env = "QUORUM_METRICS_LISTEN", value_name = "ADDRESS:PORT", help_heading = "Process")]
    pub metrics_listen: Option<SocketAddr>,
    /// Seconds to keep serving after SIGTERM while `/readyz` fails, so that a load balancer can switch to other processes. A second signal
    /// ends the wait. Default: 5 with --bus, otherwise 0
    #[arg(long, env = "QUORUM_SHUTDOWN_NOTICE", value_name = "SECONDS", help_heading = "Process")]
    pub shutdown_notice: Option<u64>,
    /// Seconds that running requests get to finish at shutdown, after the wait of --shutdown-notice
    #[arg(long, env = "QUORUM_SHUTDOWN_GRACE", default_value_t = 10, value_name = "SECONDS", help_heading = "Process")]
    pub shutdown_grace: u64,
}

/// Log and trace settings.
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Log")]
pub struct LogConfig {
    /// `text` for people, `json` for machines
    #[arg(long, env = "QUORUM_LOG_FORMAT", value_enum, default_value = "text", global = true)]
    pub log_format: LogFormat,
    /// Log level: `error`, `warn`, `info`, `debug`, or per module as in `info,server=debug`
    #[arg(long, env = "QUORUM_LOG", default_value = "info,sqlx=warn,rmcp=warn", value_name = "FILTER", global = true)]
    pub log: String,
    /// Nearby collector that receives traces as OTLP over HTTP, such as `http://127.0.0.1:4318`. It can forward them over TLS. Off by
    /// default
    #[arg(long, env = "QUORUM_OTLP_ENDPOINT", value_name = "URL", value_parser = parse_otlp_endpoint, global = true)]
    pub otlp_endpoint: Option<Url>,
}

/// The format of log lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum LogFormat {
    /// Human-readable lines.
    Text,
    /// One JSON object per line.
    Json,
}

/// An invalid setting, with a message that says what to change.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct ConfigError(pub String);

/// Parses a network, or an address as the network that holds only it.
fn parse_network(text: &str) -> Result<IpNet, String> {
    let network = text.trim().parse().or_else(|_| text.trim().parse::<IpAddr>().map(|address| address.to_canonical().into()));
    network.map_err(|_| "use an address such as 10.0.0.7, or a network such as 10.0.0.0/8".into())
}

/// Parses a set-up code, which must be too long to guess.
fn parse_set_up_code(text: &str) -> Result<String, String> {
    if text.trim().len() < 16 { Err("use at least 16 characters, or it could be guessed".into()) } else { Ok(text.trim().into()) }
}

/// Parses a collector's URL and appends the standard path for traces.
fn parse_otlp_endpoint(text: &str) -> Result<Url, String> {
    let url = Url::parse(text).ok().filter(|url| url.scheme() == "http" && url.query().is_none());
    let mut url = url.ok_or("use the form http://127.0.0.1:4318")?;
    url.path_segments_mut().map_err(|()| "use the form http://127.0.0.1:4318")?.pop_if_empty().extend(["v1", "traces"]);
    Ok(url)
}

impl ServeConfig {
    /// Returns how long to keep serving after the stop signal.
    pub fn notice(&self) -> Duration {
        // A single process has no other process to hand over to.
        Duration::from_secs(self.shutdown_notice.unwrap_or(if self.bus.is_some() { 5 } else { 0 }))
    }

    /// Returns how long running requests get to finish.
    pub fn grace(&self) -> Duration {
        Duration::from_secs(self.shutdown_grace)
    }
}

impl DatabaseConfig {
    /// Returns the URL. It has no default, because a wrong guess would write to someone else's database.
    pub fn url(&self) -> Result<&str, ConfigError> {
        self.database_url.as_deref().ok_or_else(|| {
            ConfigError(
                "No database is configured. Set DATABASE_URL or --database-url to postgres://user:password@host:port/database, or name the \
                 server's settings file with --settings."
                    .into(),
            )
        })
    }

    /// Returns how long to wait for the database at startup.
    pub fn wait(&self) -> Duration {
        Duration::from_secs(self.database_wait)
    }
}

impl AddressConfig {
    /// Returns the public URL, which defaults to the listen address.
    pub fn public_url(&self) -> Result<PublicUrl, ConfigError> {
        if let Some(url) = &self.public_url {
            return Ok(url.clone());
        }
        let host =
            if self.listen.ip().is_unspecified() { "127.0.0.1".into() } else { SocketAddr::new(self.listen.ip(), 0).ip().to_string() };
        let host = if host.contains(':') { format!("[{host}]") } else { host };
        PublicUrl::from_str(&format!("http://{host}:{}", self.listen.port()))
            .map_err(|reason| ConfigError(format!("{reason} Set QUORUM_PUBLIC_URL or --public-url to the URL that people open.")))
    }
}
