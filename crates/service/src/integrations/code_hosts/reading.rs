//! Reads a repository's open pull requests, because a host does not repeat an event that Quorum has missed.
//!
//! A delivery asks for one page. The last is followed by one for each pull request that Quorum has as open and no page had.

use db::deliveries::DueDelivery;
use db::pull_requests::{self, LOST_REPOSITORY};
use db::readings::{self, DueReading};
use model::integration::ConnectionKind::{Gitea, Github, Gitlab};
use serde_json::Value;
use time::Duration;
use url::form_urlencoded;

use super::repository::Repository;
use super::requests::{Answer, json_of, pause_for_readings};
use super::{event, header};
use crate::blocking::run_cpu;
use crate::integrations::attempt::Outcome;
use crate::integrations::secrets::Opened;
use crate::{Result, Service};

/// Quorum cannot tell that it is unreachable, so it also reads this often. A hundred pages then use 4 % of GitHub's rate limit.
pub(crate) const READING_INTERVAL: Duration = Duration::HOUR;

/// So many fit into an answer even with GitHub's longest descriptions.
const PAGE_SIZE: usize = 25;
/// A host that ignores the page must not be asked without end.
const MAX_PAGES: i32 = 200;
/// How far a host's clock may lag.
const CLOCK_SKEW: Duration = Duration::HOUR;

const CUT_OFF: &str = "The code host’s response was cut off.";

struct Reading<'a> {
    host: &'a Opened,
    due: &'a DueDelivery,
    subject: DueReading,
    repository: Repository,
}

impl Service {
    pub(crate) async fn read_pull_requests(&self, host: &Opened, due: &DueDelivery) -> Result<Outcome> {
        let is_gitlab = host.row.kind == Gitlab;
        let is_wanted = |subject: &DueReading| subject.page.is_some() || !subject.is_current;
        let Some(subject) = readings::find_due(&self.db, due.id).await?.filter(is_wanted) else { return Ok(Outcome::Skipped) };
        let known = Repository { id: subject.repository_id, name: subject.repository_name.clone() };
        let located = if is_gitlab { Ok(None) } else { self.locate_repository(host, &known).await };
        let repository = match located {
            Ok(found) => found.unwrap_or(known),
            Err(Outcome::Denied(why)) => return Ok(Outcome::Refused(why)),
            Err(failure) => return Ok(failure),
        };
        if let Some(id) = subject.repository_id {
            pull_requests::follow_repository(&self.db, host.row.id, id, &repository.name).await?;
        }
        let reading = Reading { host, due, subject, repository };
        let answer = match self.fetch_pull_requests(&reading).await {
            Ok(answer) => answer,
            Err(failure) => return Ok(failure),
        };
        let now = self.clock.now();
        if let Some(pause) = pause_for_readings(&answer, now) {
            // The next page inherits this time.
            readings::postpone(&self.db, host.row.id, now + pause).await?;
        }
        match reading.subject.page {
            Some(page) => self.keep_page(&reading, page, answer).await,
            None => self.keep_single(&reading, &answer).await,
        }
    }

    async fn fetch_pull_requests(&self, Reading { host, subject, repository, .. }: &Reading<'_>) -> Result<Answer, Outcome> {
        let kind = host.row.kind;
        let rest = match (subject.page, kind) {
            (None, _) => format!("/{}", subject.number),
            (Some(page), Gitlab) => format!("?state=opened&per_page={PAGE_SIZE}&page={page}"),
            (Some(page), Gitea) => format!("?state=open&limit={PAGE_SIZE}&page={page}"),
            (Some(page), _) => format!("?state=open&per_page={PAGE_SIZE}&page={page}"),
        };
        let path = match (kind, repository.id) {
            (Gitlab, Some(id)) => format!("/projects/{id}/merge_requests{rest}"),
            (Gitlab, None) => {
                format!(
                    "/projects/{}/merge_requests{rest}",
                    form_urlencoded::byte_serialize(repository.name.as_bytes()).collect::<String>()
                )
            }
            _ => format!("/repos/{}/pulls{rest}", repository.name),
        };
        let mut answer = self.ask_host(host, &path, None).await?;
        if answer.status() == 404 && kind == Gitlab && repository.id.is_none() {
            // Unless it comes from a fork, its status goes to its own project.
            answer = self.ask_host(host, &format!("/projects/{}/merge_requests{rest}", subject.status_repository), None).await?;
        }
        if answer.status().is_server_error() { Err(self.judge(&answer)) } else { Ok(answer) }
    }

    async fn keep_page(&self, reading: &Reading<'_>, page: i32, answer: Answer) -> Result<Outcome> {
        let (kind, name) = (reading.host.row.kind, &reading.repository.name);
        let is_linked = header(answer.headers(), "link").contains(r#"rel="next""#);
        let is_allowed = answer.status().is_success();
        let Value::Array(listed) = run_cpu(answer.body().len(), move || json_of(&answer)).await? else {
            if is_allowed {
                return Ok(Outcome::failed(CUT_OFF));
            }
            let needs = if kind == Github { " It needs “Pull requests: Read-only”." } else { "" };
            return Ok(Outcome::Refused(format!("The token may not read the pull requests of {name}, or that repository is gone.{needs}")));
        };
        let mut has_news = false;
        for value in &listed {
            has_news |= self.keep_described(reading, value).await?;
        }
        if (is_linked || listed.len() == PAGE_SIZE) && page < MAX_PAGES {
            readings::queue_next_page(&self.db, reading.due.id).await?;
        } else {
            readings::queue_single(&self.db, reading.due.id, kind == Gitlab).await?;
        }
        Ok(reading.outcome(has_news))
    }

    async fn keep_single(&self, reading: &Reading<'_>, answer: &Answer) -> Result<Outcome> {
        let (Reading { host, subject, repository, .. }, value) = (reading, json_of(answer));
        if value["id"] == subject.host_id {
            return Ok(reading.outcome(self.keep_described(reading, &value).await?));
        }
        match (answer.status().as_u16(), subject.repository_id, repository.id) {
            (200, ..) if value.is_null() => return Ok(Outcome::failed(CUT_OFF)),
            // Gitea and GitLab let people delete one.
            (404, Some(_), _) if !subject.is_current => self.close_deleted(&host.row, subject.host_id).await?,
            (200 | 404, None, Some(_)) => pull_requests::keep_repository_id(&self.db, subject.pull_request, LOST_REPOSITORY).await?,
            // The token cannot prove that the name still means the same repository, but a later rename is followed.
            (403, None, Some(id)) => pull_requests::keep_repository_id(&self.db, subject.pull_request, id).await?,
            _ => {}
        }
        Ok(Outcome::Skipped)
    }

    /// Returns whether a status may change.
    async fn keep_described(&self, Reading { host, due, subject, repository }: &Reading<'_>, value: &Value) -> Result<bool> {
        let Some((mut reported, texts)) = event::read_fetched(host.row.kind, value, repository) else { return Ok(false) };
        reported.asked_at = Some(due.created_at);
        let named = self.read_names(host.row.team, texts).await?;
        // A repository's backlog would use up the rate limit.
        let is_backlog = named.designs.is_empty() && reported.changed_at < subject.connected_at - CLOCK_SKEW;
        if is_backlog && pull_requests::find_commit(&self.db, host.row.id, reported.host_id).await?.is_none() {
            return Ok(false);
        }
        if subject.repository_id.is_none() || reported.repository_name != repository.name {
            self.keep_repository_name(&host.row, &reported).await?;
        }
        self.keep_pull_request(&host.row, &reported, &named).await
    }
}

impl Reading<'_> {
    /// One without news stays out of the log.
    fn outcome(&self, has_news: bool) -> Outcome {
        if has_news { Outcome::Delivered(format!("Quorum has caught up with {}.", self.repository.name)) } else { Outcome::Skipped }
    }
}
