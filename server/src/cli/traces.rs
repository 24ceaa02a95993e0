//! Exports the spans of requests, commits and document loads as OTLP over HTTP, in batches on the exporter's own thread. Nothing waits for
//! the collector: spans are dropped while it is unavailable or too slow.

use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use http::{Request, Response};
use opentelemetry::KeyValue;
use opentelemetry::trace::TracerProvider;
use opentelemetry_http::{HttpClient, HttpError};
use opentelemetry_otlp::{SpanExporter, WithExportConfig, WithHttpConfig};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::SdkTracerProvider;
use platform::clock::fresh_id;
use platform::outgoing::{Client, Limits};
use tokio::runtime::Handle;
use tracing::level_filters::LevelFilter;
use tracing::{Level, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::filter::DynFilterFn;
use tracing_subscriber::registry::LookupSpan;
use url::Url;

use crate::config::ConfigError;

/// The time allowed to send a batch, including the last batches at exit.
const EXPORT_TIMEOUT: Duration = Duration::from_secs(3);
/// A collector's response only says whether it accepted the batch, so no more than this is read.
const MAX_RESPONSE_BYTES: usize = 64 << 10;

/// The trace exporter.
pub struct Traces(SdkTracerProvider);

impl Traces {
    /// Starts exporting to an endpoint. Needs a tokio runtime.
    pub fn start(endpoint: &Url) -> Result<Self, ConfigError> {
        let exporter = SpanExporter::builder()
            .with_http()
            .with_http_client(OtlpClient { client: Client::direct(None), runtime: Handle::current() })
            .with_endpoint(endpoint.as_str())
            .with_timeout(EXPORT_TIMEOUT)
            .build()
            .map_err(|error| ConfigError(format!("QUORUM_OTLP_ENDPOINT is invalid ({error}). Use the form http://127.0.0.1:4318.")))?;
        let instance = fresh_id().to_string();
        let attributes = [KeyValue::new("service.version", env!("CARGO_PKG_VERSION")), KeyValue::new("service.instance.id", instance)];
        let resource = Resource::builder().with_service_name("quorum").with_attributes(attributes).build();
        Ok(Self(SdkTracerProvider::builder().with_resource(resource).with_batch_exporter(exporter).build()))
    }

    /// Returns the layer that exports our own spans and the events in them.
    pub fn layer<S: Subscriber + for<'a> LookupSpan<'a> + Send + Sync>(&self) -> impl Layer<S> + use<S> {
        // A dynamic filter: if every layer's interest is cached as "always", the result of sqlx's own `enabled` check is applied to the
        // next span or event, which is then lost (tokio-rs/tracing#2519).
        let ours = DynFilterFn::new(|metadata, _| {
            super::log::is_ours(metadata.target()) && (metadata.is_span() || *metadata.level() <= Level::INFO)
        });
        // The span of each commit is for traces only; the log does not create it at its default level.
        let ours = ours.with_max_level_hint(LevelFilter::DEBUG);
        tracing_opentelemetry::layer().with_tracer(self.0.tracer("quorum")).with_location(false).with_threads(false).with_filter(ours)
    }

    /// Sends the remaining spans and shuts down.
    pub async fn finish(self) {
        // Waiting for the exporter's thread blocks. Spans not sent in time are lost, and its error says no more than that.
        let _ = tokio::task::spawn_blocking(move || self.0.shutdown_with_timeout(EXPORT_TIMEOUT)).await;
    }
}

/// The exporter's HTTP client. The exporter's thread has no reactor, so requests run on the tokio runtime.
#[derive(Debug)]
struct OtlpClient {
    client: Client,
    runtime: Handle,
}

#[async_trait]
impl HttpClient for OtlpClient {
    async fn send_bytes(&self, request: Request<Bytes>) -> Result<Response<Bytes>, HttpError> {
        let client = self.client.clone();
        let limits = Limits { time: EXPORT_TIMEOUT, bytes: MAX_RESPONSE_BYTES };
        Ok(self.runtime.spawn(async move { client.send(request, limits).await }).await??)
    }
}
