//! The name, authors and time of one of a proposal's texts.

use api::timelines::GetTimelinePoint;
use async_trait::async_trait;
use model::account::Caller;
use model::revision::ComparisonSide;
use model::role::Permission;
use model::timeline::TimelinePoint;

use super::list::sorted_people;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<GetTimelinePoint> for Service {
    async fn handle(&self, caller: &Caller, GetTimelinePoint { proposal, text }: GetTimelinePoint) -> Result<TimelinePoint> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let plain = |name: &str| TimelinePoint { name: name.into(), who: Vec::new(), began: None, at: None };
        match text {
            ComparisonSide::Live => Ok(plain("Latest")),
            ComparisonSide::Suggested => Ok(plain("Latest, with suggestions")),
            ComparisonSide::Accepted => Ok(plain("The accepted text")),
            ComparisonSide::Version(0) => Ok(plain("The empty text")),
            ComparisonSide::Version(number) => {
                let version =
                    db::versions::find_by_proposal(&self.db, proposal, number).await?.ok_or_else(|| Error::not_found("version"))?;
                let name = if number == 1 { "The first accepted text".into() } else { format!("Amendment v{number}") };
                Ok(TimelinePoint { at: Some(version.at), ..plain(&name) })
            }
            ComparisonSide::Revision(number) => {
                let sent = db::revisions::find_sender(&self.db, proposal, number).await?;
                let (who, at) = sent.ok_or_else(|| Error::not_found("revision"))?;
                Ok(TimelinePoint { who: vec![who], at: Some(at), ..plain(&format!("Revision {number}")) })
            }
            ComparisonSide::At(seq) => {
                let Some(session) = db::checkpoints::find_session(&self.db, proposal, Some(seq)).await? else {
                    return Ok(plain("Earlier text"));
                };
                let people = db::accounts::load_people(&self.db, &session.authors).await?;
                let who = sorted_people(&session.authors, &people);
                Ok(TimelinePoint { who, began: Some(session.began), at: Some(session.ended), ..plain("Earlier text") })
            }
        }
    }
}
