//! The earlier decisions that a proposal resembles, as its page shows them, for whoever has just written or sent it.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::timeout;
use uuid::Uuid;

use crate::api::Api;
use crate::report;

/// Ten times what a slow lookup takes in a large team. The command has done its work, and must not be held up for longer.
const TIMEOUT: Duration = Duration::from_millis(1_500);

/// Returns them as Markdown, which is `None` if there is nothing to say, and as JSON, which is null if the lookup failed or took too long.
pub async fn look_up(api: &Api, proposal: Uuid) -> (Option<String>, Value) {
    match timeout(TIMEOUT, api.related_to_proposal(proposal)).await {
        Ok(Ok(related)) => (report::search::decided_before(&related), json!(related)),
        _ => (Some("Earlier decisions could not be looked up. `related` lists them.".into()), Value::Null),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use async_trait::async_trait;
    use bytes::Bytes;
    use http::{Request, Response};
    use tokio::time::Instant;

    use super::*;
    use crate::api::Transport;

    /// A connection that breaks after so long.
    struct Broken(Duration);

    #[async_trait]
    impl Transport for Broken {
        async fn send(&self, _: Request<Bytes>) -> Result<Response<Bytes>, String> {
            tokio::time::sleep(self.0).await;
            Err("the connection was reset".into())
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_lookup_that_fails_or_hangs_ends_soon_and_does_not_pass_for_an_empty_list() {
        for delay in [Duration::ZERO, Duration::from_secs(90)] {
            let api = Api::new("https://quorum.example.org".parse().unwrap(), "token".into(), Arc::new(Broken(delay)));
            let start = Instant::now();
            let (text, data) = look_up(&api, Uuid::nil()).await;
            assert!(start.elapsed() < Duration::from_secs(2));
            assert!(text.unwrap().contains("could not be looked up") && data.is_null());
        }
    }
}
