//! Posts a commit's status if it has changed.

use db::deliveries::DueDelivery;
use db::pull_requests::{self, DueStatus};
use model::integration::ConnectionKind;

use super::gate::Asker;
use super::repository::Repository;
use crate::integrations::attempt::Outcome;
use crate::integrations::secrets::Opened;
use crate::{Result, Service};

impl Service {
    /// Posts the answer as it is now, so a delivery that is retried late cannot bring back an old one.
    pub(crate) async fn post_status(&self, host: &Opened, due: &DueDelivery) -> Result<Outcome> {
        let row = &host.row;
        let Some(mut status) = pull_requests::find_due_status(&self.db, due.id).await? else { return Ok(Outcome::Skipped) };
        let Some(named) = pull_requests::load_named(&self.db, row.id, &status.commit).await? else { return Ok(Outcome::Skipped) };
        let gate =
            self.code_gate(Asker { team: row.team, slug: &row.slug, reader: None, requires_design: row.requires_design }, &named).await?;
        let said = format!("{} {} {} {}", status.pipeline, gate.passes, gate.url, gate.why);
        if status.posted.as_ref() == Some(&said) {
            return Ok(Outcome::Skipped);
        }
        // If the answer gets lost, the host may have either status.
        pull_requests::update_posted(&self.db, row.id, &status.commit, None).await?;
        if let Some(failure) = self.follow_rename(host, &mut status).await? {
            return Ok(failure);
        }
        let outcome = self.send_status(host, &status, &gate).await;
        if matches!(outcome, Outcome::Delivered(_)) {
            pull_requests::update_posted(&self.db, row.id, &status.commit, Some(&said)).await?;
        }
        Ok(outcome)
    }

    /// Asks for the repository's present name first, because a namesake with the same commit would accept the status. GitLab takes an id.
    async fn follow_rename(&self, host: &Opened, status: &mut DueStatus) -> Result<Option<Outcome>> {
        let Some(id) = status.commit.repository_id.filter(|_| host.row.kind != ConnectionKind::Gitlab) else { return Ok(None) };
        match self.locate_repository(host, &Repository { id: Some(id), name: status.commit.repository.clone() }).await {
            Ok(Some(found)) if found.name != status.commit.repository => {
                pull_requests::follow_repository(&self.db, host.row.id, id, &found.name).await?;
                status.name = status.name.replacen(&status.commit.repository, &found.name, 1);
                status.commit.repository = found.name;
                Ok(None)
            }
            located => Ok(located.err()),
        }
    }
}
