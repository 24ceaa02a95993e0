//! Logging and optional traces. The log goes to standard error, so that a command's output can be piped.

use std::io::{IsTerminal, stderr};

use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{EnvFilter, Layer, fmt, registry};

use super::traces::Traces;
use crate::config::{ConfigError, LogConfig, LogFormat};

pub fn filter(log: &LogConfig) -> Result<EnvFilter, ConfigError> {
    EnvFilter::try_new(&log.log)
        .map_err(|error| ConfigError(format!("QUORUM_LOG is invalid ({error}). Use a filter such as info or info,server=debug.")))
}

/// Starts logging. Returns the trace exporter, if any, which must be finished before exit.
pub fn start(log: &LogConfig) -> Result<Option<Traces>, ConfigError> {
    let filter = filter(log)?;
    let traces = log.otlp_endpoint.as_ref().map(Traces::start).transpose()?;
    let lines = fmt::layer().with_writer(stderr).with_ansi(stderr().is_terminal());
    let lines = match log.log_format {
        LogFormat::Text => lines.compact().boxed(),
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
