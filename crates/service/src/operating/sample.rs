//! Loads the sample team: wholly or not at all, and once for each operator.

use std::time::Duration;

use api::accounts::LoadSample;
use async_trait::async_trait;
use db::samples::loading::{self, LoadingLock};
use db::teams::TeamRow;
use model::account::Caller;
use model::ids::TeamId;
use platform::clock::fresh_id;

use self::replay::Cast;
use crate::access::require_operator;
use crate::people::teams::insert_team;
use crate::{Actor, Error, Handle, Result, Service};

mod past;
mod replay;

pub(crate) use past::Backdating;

const SLUG: &str = "sample";

/// How often a second request looks whether the first has ended. Loading takes seconds.
const LOCK_POLL: Duration = Duration::from_millis(200);

#[async_trait]
impl Handle<LoadSample> for Service {
    async fn handle(&self, caller: &Caller, _: LoadSample) -> Result<String> {
        require_operator(caller)?;
        self.load_sample(caller).await
    }
}

impl Service {
    async fn load_sample(&self, visitor: &Caller) -> Result<String> {
        let lock = loop {
            match loading::try_lock(&self.db).await? {
                Some(lock) => break lock,
                None => tokio::time::sleep(LOCK_POLL).await,
            }
        };
        self.remove_unfinished_samples(&lock).await?;
        if db::samples::find_by_loader(&self.db, visitor.account, None).await?.is_some() {
            return Err(Error::conflict("sample-loaded", "The sample team already exists."));
        }
        let team = self.create_sample_team(visitor).await?;
        let filled = self.fill_sample_team(&team, visitor).await;
        if filled.is_err() {
            self.remove_unfinished_samples(&lock).await?;
        }
        filled.map(|()| team.slug)
    }

    /// Removes what a process left behind that died while it was loading a sample.
    pub(crate) async fn remove_abandoned_samples(&self) -> Result<()> {
        if !loading::list_unfinished(&self.db).await?.is_empty()
            && let Some(lock) = loading::try_lock(&self.db).await?
        {
            self.remove_unfinished_samples(&lock).await?;
        }
        Ok(())
    }

    async fn remove_unfinished_samples(&self, _: &LoadingLock) -> Result<()> {
        for team in loading::list_unfinished(&self.db).await? {
            self.remove_sample(team, Actor::default()).await?;
        }
        Ok(())
    }

    /// Creates the team under the first free slug, already marked as an unfinished sample.
    async fn create_sample_team(&self, visitor: &Caller) -> Result<TeamRow> {
        let (mut slug, mut nth) = (SLUG.to_owned(), 1);
        while db::teams::find_by_slug(&self.db, &slug).await?.is_some() {
            nth += 1;
            slug = format!("{SLUG}-{nth}");
        }
        let team = TeamRow { id: TeamId(fresh_id()), slug, name: "Payments (sample)".into() };
        let mut change = self.change_as(visitor).await?;
        insert_team(&mut change, &team, "", visitor.account).await?;
        db::samples::insert(&mut change.tx, team.id, visitor.account).await?;
        change.commit().await?;
        Ok(team)
    }

    async fn fill_sample_team(&self, team: &TeamRow, visitor: &Caller) -> Result<()> {
        let mira = self.add_sample_person(team.id, "Mira Lindqvist", "mira").await?;
        let jonas = self.add_sample_person(team.id, "Jonas Weber", "jonas").await?;
        replay::play(self, team, &Cast { visitor: visitor.clone(), mira, jonas }).await?;
        let mut change = self.change_as(visitor).await?;
        loading::finish(&mut change.tx, team.id, change.at).await?;
        change.access_changed(visitor.account);
        change.commit().await
    }
}
