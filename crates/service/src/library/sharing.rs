//! What Share shows: who takes part in a design, and who can see it.

use api::sharing::GetSharing;
use async_trait::async_trait;
use model::account::{Caller, Person};
use model::design::Reader;
use model::ids::ProposalId;
use model::role::Permission;
use model::sharing::{Involvement, Participant, Sharing, Visibility};

use crate::{Error, Handle, Result, Service};

pub(crate) mod looks;

#[async_trait]
impl Handle<GetSharing> for Service {
    async fn handle(&self, caller: &Caller, GetSharing { team, number, proposal }: GetSharing) -> Result<Sharing> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Read).await?;
        let subject = db::looks::find_subject(&self.db, design, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let (audience, readers) = (db::participants::find_audience(&self.db, design).await?, db::readers::list(&self.db, design).await?);
        let visibility = match readers {
            Some(_) => Visibility::Restricted,
            None if audience.is_open => Visibility::Company,
            None => Visibility::Team,
        };
        let mut people = db::participants::list(&self.db, design).await?;
        people.sort_by_key(|one| (one.person.id != Some(caller.account), one.involvement));
        let others: Vec<Participant> = readers.into_iter().flatten().filter_map(|reader| as_unlisted(reader, &people)).collect();
        people.extend(others);
        let with_guests = audience.merged.filter(|_| proposal.is_none()).unwrap_or(subject.proposal);
        let below = if subject.is_main { String::new() } else { format!("/proposals/{}", subject.number) };
        Ok(Sharing {
            role: grant.role,
            me: Person { id: Some(caller.account), name: caller.name.clone(), via: None },
            team: audience.team,
            people,
            invited: db::looks::list_invitees(&self.db, design, None, caller.account, self.clock.now()).await?,
            visibility,
            members: u32::try_from(audience.members).unwrap_or(u32::MAX),
            admins: audience.admins.join(" or "),
            archived: audience.archived,
            guests: self.load_shares(grant, ProposalId(with_guests)).await?,
            allows_guests: audience.allows_guests,
            link: format!("/teams/{team}/designs/{number}{below}"),
        })
    }
}

/// Returns a reader who is none of these people: a group, or somebody who is suspended.
fn as_unlisted(Reader { id, name }: Reader, people: &[Participant]) -> Option<Participant> {
    let is_unlisted = people.iter().all(|one| one.reader != Some(id));
    is_unlisted.then_some(Participant {
        person: Person { id: None, name, via: None },
        involvement: Involvement::Reader,
        reader: Some(id),
        role: None,
    })
}
