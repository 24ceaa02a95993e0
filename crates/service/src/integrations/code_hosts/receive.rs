//! Takes a code host's event.

use std::borrow::Cow;

use db::connections::ConnectionRow;
use http::HeaderMap;
use model::ids::ConnectionId;
use model::integration::Purpose;
use url::form_urlencoded;

use super::event::{self, Event};
use super::header;
use super::signature::is_signed;
use crate::blocking::run_cpu;
use crate::integrations::secrets::{CANNOT_DECRYPT, Opened};
use crate::{Error, Result, Service};

const WRONG_SECRET: &str = "The signature is missing or wrong. Give this webhook the secret that Quorum showed, or renew it there.";
const REFUSED_EVENT: &str = "An event came with a wrong secret. Renew the secret here, and enter it in the repository’s webhook.";

impl Service {
    /// Returns a sentence for the host's own log of deliveries. A connection that is off takes events too, and sends its statuses later.
    pub async fn receive_host_event(&self, id: &str, headers: &HeaderMap, body: &[u8]) -> Result<&'static str> {
        let Opened { row, secrets } = self.open_code_host(id).await?;
        let payload = payload(body);
        let is_right = secrets.signing_at(self.clock.now()).any(|secret| is_signed(row.kind, secret, headers, (body, payload.as_ref())));
        self.note_signature(&row, is_right).await?;
        if !is_right {
            return Err(Error::forbidden(WRONG_SECRET));
        }
        let (kind, name, payload) = (row.kind, header(headers, "x-github-event").to_owned(), payload.into_owned());
        let event = run_cpu(payload.len(), move || event::read(kind, &name, &payload)).await??;
        // GitHub greets every new webhook, which says nothing of the events that were chosen.
        if header(headers, "x-github-event") != "ping" {
            db::connections::note_event(&self.db, row.id, matches!(event, Event::PullRequest(..)), self.clock.now()).await?;
        }
        match event {
            Event::PullRequest(reported, texts) => {
                self.keep_repository_name(&row, &reported).await?;
                let is_news = self.keep_pull_request(&row, &reported, &self.read_names(row.team, texts).await?).await?;
                Ok(if is_news { "Quorum has noted the pull request." } else { "Quorum has this event or a newer one already." })
            }
            Event::Pipeline(pipeline) => self.keep_pipeline(&row, &pipeline).await.map(|()| "Quorum has noted the pipeline."),
            Event::MergeGroup(group) => self.keep_merge_group(&row, &group).await.map(|()| "Quorum has noted the merge group."),
            Event::MergeGroupEnded(commit) => self.forget_merge_group(&row, &commit).await.map(|()| "Quorum has noted the group’s end."),
            Event::Other => Ok("The secret is right. Quorum ignores this event, which is not about a pull request."),
        }
    }

    /// Shows a wrong secret on the connection's card until a right one comes. It hides no other problem, because anybody can cause it.
    async fn note_signature(&self, host: &ConnectionRow, is_right: bool) -> Result<()> {
        let problem = match host.problem.as_deref() {
            None if !is_right => {
                db::readings::mark_away(&self.db, host.id).await?;
                Some(REFUSED_EVENT)
            }
            Some(REFUSED_EVENT) if is_right => {
                db::readings::queue_if_back(&self.db, host.id).await?;
                None
            }
            _ => return Ok(()),
        };
        Ok(db::connections::update_health(&self.db, host.id, problem, self.clock.now()).await?)
    }

    async fn open_code_host(&self, id: &str) -> Result<Opened> {
        let unknown = || Error::missing("No code host is connected at this address. Copy it from the team’s Integrations page.");
        let id = ConnectionId(id.parse().map_err(|_| unknown())?);
        let row = db::connections::list(&self.db, None, Some(id)).await?.pop().filter(|row| row.kind.purpose() == Purpose::CodeHost);
        self.open(row.ok_or_else(unknown)?).ok_or_else(|| Error::unavailable(CANNOT_DECRYPT))
    }
}

/// Returns the JSON of a body. GitHub's default is a form with that one field.
fn payload(body: &[u8]) -> Cow<'_, [u8]> {
    let field = body.starts_with(b"payload=").then(|| form_urlencoded::parse(body).next()).flatten();
    field.map_or(Cow::Borrowed(body), |(_, json)| Cow::Owned(json.into_owned().into_bytes()))
}
