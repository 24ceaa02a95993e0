//! Logging and optional traces. The log goes to standard error, so that a command's output can be piped.

use std::io::{IsTerminal, stderr};

use tracing::{Event, Subscriber};
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields};
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::registry::LookupSpan;
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{EnvFilter, Layer, fmt, registry};

use super::source_lines::LogWriter;
use super::traces::Traces;
use crate::config::{ConfigError, LogConfig, LogFormat};

/// The crates below the doors that may log. A filter names them as parts of `server`.
const CRATES: [&str; 10] = ["backup", "bus", "db", "mail", "pictures", "pool", "render", "rooms", "service", "sign_in"];

/// Returns whether a log target is Quorum's own code.
pub fn is_ours(target: &str) -> bool {
    target.split("::").next().is_some_and(|name| name == "server" || CRATES.contains(&name))
}

/// Makes `server=debug` apply to all crates, and `server::rooms=debug` to that one.
pub fn expand(filter: &str) -> String {
    let mut directives = Vec::new();
    for directive in filter.split(',') {
        directives.push(directive.to_owned());
        let Some(rest) = directive.trim_start().strip_prefix("server") else { continue };
        match rest.strip_prefix("::") {
            Some(part) if part.starts_with("oidc") => directives.push(format!("sign_in::{part}")),
            Some(part) if CRATES.iter().any(|name| part.starts_with(name)) => directives.push(part.to_owned()),
            None if rest.is_empty() || rest.starts_with('=') => directives.extend(CRATES.map(|name| format!("{name}{rest}"))),
            _ => {}
        }
    }
    directives.join(",")
}

pub fn filter(log: &LogConfig) -> Result<EnvFilter, ConfigError> {
    EnvFilter::try_new(expand(&log.log))
        .map_err(|error| ConfigError(format!("QUORUM_LOG is invalid ({error}). Use a filter such as info or info,server=debug.")))
}

/// The log of a command, which a person reads. Security events are left out, because the server logs those of commands.
struct Messages;

impl<S: Subscriber + for<'a> LookupSpan<'a>, N: for<'a> FormatFields<'a> + 'static> FormatEvent<S, N> for Messages {
    fn format_event(&self, context: &FmtContext<'_, S, N>, mut writer: Writer<'_>, event: &Event<'_>) -> std::fmt::Result {
        if event.metadata().target() == "security" {
            return Ok(());
        }
        write!(writer, "quorum: ")?;
        context.format_fields(writer.by_ref(), event)?;
        writeln!(writer)
    }
}

/// Starts logging. Returns the trace exporter, if any, which must be finished before exit.
pub fn start(log: &LogConfig, is_server: bool) -> Result<Option<Traces>, ConfigError> {
    let filter = filter(log)?;
    let traces = log.otlp_endpoint.as_ref().map(Traces::start).transpose()?;
    let lines = fmt::layer().with_writer(|| LogWriter).with_ansi(stderr().is_terminal());
    let lines = match log.log_format {
        LogFormat::Text if is_server => lines.compact().boxed(),
        LogFormat::Text => lines.event_format(Messages).boxed(),
        LogFormat::Json => lines.json().flatten_event(true).boxed(),
    };
    // A second call, as in tests, keeps the first subscriber.
    let _ = match &traces {
        // A global filter, because a per-layer filter can lose a line (see `Traces::layer`).
        None => registry().with(lines).with(filter).try_init(),
        Some(traces) => registry().with(vec![lines.with_filter(filter).boxed(), traces.layer().boxed()]).try_init(),
    };
    Ok(traces)
}
