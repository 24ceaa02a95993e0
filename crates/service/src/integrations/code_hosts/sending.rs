//! Sends one status.
//!
//! Sources: GitHub's OpenAPI description, and GitLab's `create_commit_status_service.rb`.

use db::deliveries::DueDelivery;
use model::integration::ConnectionKind::Gitlab;
use model::pull_request::CodeGate;
use model::sentence::truncate_quote;
use serde_json::json;
use time::Duration;

use super::place::{Place, Within};
use super::requests::{message, needs};
use crate::integrations::attempt::Outcome;
use crate::integrations::secrets::Opened;
use crate::{Result, Service};

/// GitHub refuses more. GitLab takes 255.
const MAX_DESCRIPTION_CHARS: usize = 140;

/// GitHub reports a push to a fork some seconds before the repository has the commit (home-assistant/service-hub#394).
const COMMIT_LAG: Duration = Duration::minutes(2);
/// Most lags are over by then.
const FIRST_PAUSE: Duration = Duration::seconds(5);

pub(super) struct Status<'a> {
    /// What the log calls the pull request or the merge group.
    pub subject: &'a str,
    pub name: &'a str,
    pub gate: &'a CodeGate,
}

impl Service {
    /// A held commit gets a failure and not “pending”, which GitLab refuses to repeat with another reason.
    pub(super) async fn send_status(&self, host: &Opened, due: &DueDelivery, status: &Status<'_>, place: &Place) -> Result<Outcome> {
        let (kind, Status { subject, name, gate }, Place { repository, sha, within }) = (host.row.kind, status, place);
        let (folder, field, failure) = if kind == Gitlab { ("projects", "name", "failed") } else { ("repos", "context", "failure") };
        let (state, description) = (if gate.passes { "success" } else { failure }, truncate_quote(&gate.why, MAX_DESCRIPTION_CHARS - 1));
        let mut body = json!({ "state": state, field: name, "description": description, "target_url": gate.url });
        match within {
            Some(Within::Pipeline(id)) => body["pipeline_id"] = json!(id),
            Some(Within::Branch(branch)) => body["ref"] = json!(branch),
            None => {}
        }
        let answer = match self.ask_host(host, &format!("/{folder}/{repository}/statuses/{sha}"), Some(&body)).await {
            Ok(answer) => answer,
            Err(failure) => return Ok(failure),
        };
        if answer.status() == 422 && message(&answer).contains("No commit found") && self.wait_for_host(due, COMMIT_LAG).await? {
            return Ok(Outcome::Skipped);
        }
        let set = Outcome::Delivered(format!("{subject} {}.", if gate.passes { "passes" } else { "is held" }));
        Ok(match answer.status().as_u16() {
            200..300 => set,
            // “Cannot transition status via :drop from :failed”: it has that state already.
            400 if kind == Gitlab && message(&answer).contains(&format!("from :{state}")) => set,
            300..400 => Outcome::Denied(format!("It redirects the status of {subject} away from its API. Check the address.")),
            403 | 404 => denied(host, subject),
            400 | 422 => {
                Outcome::Refused(format!("It refused the status of {subject}. The commit may be gone, or have too many statuses."))
            }
            _ => self.judge(&answer),
        })
    }

    /// Queues another look, each after twice the time, while a host's API may lag behind its event. Returns false after `lag`.
    pub(super) async fn wait_for_host(&self, due: &DueDelivery, lag: Duration) -> Result<bool> {
        let now = self.clock.now();
        let age = now - due.created_at;
        if age < lag {
            db::pull_requests::queue_again(&self.db, due.id, now + age.max(FIRST_PAUSE)).await?;
        }
        Ok(age < lag)
    }
}

pub(super) fn denied(host: &Opened, subject: &str) -> Outcome {
    Outcome::Denied(format!("The token may not set the status of {subject}, or the repository or commit is gone. {}", needs(host.row.kind)))
}
