//! Finds a repository at its host. Its name can change and pass to another repository, but its id stays.
//!
//! GitHub and Gitea both answer `GET /repositories/{id}`. GitHub documents that only as the target of its redirects, so the name goes first.

use db::pull_requests::LOST_REPOSITORY;
use serde_json::Value;

use crate::Service;
use crate::integrations::attempt::Outcome;
use crate::integrations::secrets::Opened;

#[derive(Clone)]
pub(super) struct Repository {
    pub id: Option<i64>,
    pub name: String,
}

impl Repository {
    /// Reads GitHub's or Gitea's description. The name becomes a part of a request's path, so it is checked here.
    pub fn read(value: &Value) -> Option<Self> {
        let name = value["full_name"].as_str()?;
        name.split_once('/').filter(|(owner, name)| is_segment(owner) && is_segment(name))?;
        Some(Self { id: value["id"].as_i64(), name: name.into() })
    }
}

impl Service {
    /// Returns a repository of GitHub or Gitea as it is now, or `None` if the token cannot read it. Such a token may still set statuses.
    pub(super) async fn locate_repository(&self, host: &Opened, known: &Repository) -> Result<Option<Repository>, Outcome> {
        let by_name = self.look_up_repository(host, &format!("/repos/{}", known.name)).await?;
        let is_same = |id: &i64| by_name.as_ref().is_some_and(|found| found.id == Some(*id));
        let Some(id) = known.id.filter(|id| !is_same(id)) else { return Ok(by_name) };
        let by_id = if id == LOST_REPOSITORY { None } else { self.look_up_repository(host, &format!("/repositories/{id}")).await? };
        if by_id.is_none() && by_name.is_some() {
            return Err(Outcome::Denied(format!(
                "Another repository has the name {} now, and Quorum cannot find the earlier one. If the earlier repository has moved, \
                 give the token access there and push to its open pull requests.",
                known.name
            )));
        }
        Ok(by_id)
    }

    async fn look_up_repository(&self, host: &Opened, path: &str) -> Result<Option<Repository>, Outcome> {
        Ok(Repository::read(&self.read_from_host(host, path).await?).filter(|found| found.id.is_some()))
    }
}

fn is_segment(name: &str) -> bool {
    name.len() <= 100 && !matches!(name, "" | "." | "..") && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
}
