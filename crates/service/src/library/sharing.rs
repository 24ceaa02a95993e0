//! What Share shows: who takes part in a design, who can see it, and whom its field names.

use api::sharing::{FindContacts, GetSharing};
use async_trait::async_trait;
use model::account::{Caller, Person};
use model::design::Reader;
use model::ids::ProposalId;
use model::role::Permission;
use model::sharing::{Contact, Contacts, Involvement, Participant, Sharing, Visibility};
use render::search::fold::fold;

use crate::input::identifiers;
use crate::{Error, Handle, Result, Service};

pub(crate) mod looks;

/// What fits under the field; typing more finds the others.
const MAX_CONTACTS: u8 = 5;

/// No name or address is longer.
const MAX_QUERY_CHARS: usize = 400;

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

#[async_trait]
impl Handle<FindContacts> for Service {
    async fn handle(&self, caller: &Caller, FindContacts { team, number, like }: FindContacts) -> Result<Contacts> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Discuss).await?;
        let like: String = like.chars().filter(|&letter| letter != '\0').take(MAX_QUERY_CHARS).collect();
        let typed = without_name(&like);
        let (search, readers) = (fold(typed), db::readers::list(&self.db, design).await?);
        let mut found = db::participants::search(&self.db, design, caller.account, &search, MAX_CONTACTS.into()).await?;
        for group in db::groups::list_by_team(&self.db, grant.team).await? {
            let address = format!("@{}", group.name);
            if !group.members.is_empty() && address.contains(&search) {
                let has_access = readers.as_ref().is_none_or(|readers| readers.iter().any(|reader| reader.name == address));
                let place = if group.name.starts_with(&search) { 0 } else { found.len() };
                found.insert(place, Contact { person: Person { id: None, name: address.clone(), via: None }, address, has_access });
            }
        }
        let has_name = |one: &Contact| fold(one.person.name.trim_start_matches('@')) == search.trim_start_matches('@');
        let is_exact = matches!(found.as_slice(), [only] if has_name(only) || fold(&only.address) == search);
        // An exact name comes first, also where a group's name begins with it.
        found.sort_by_key(|one| !has_name(one));
        found.truncate(MAX_CONTACTS.into());
        let outsider = match identifiers::email(typed).ok().filter(|_| found.is_empty()) {
            Some(email) if !db::invitations::find_standing(&self.db, grant.team, email, self.clock.now()).await?.is_member => {
                Some(email.to_owned())
            }
            _ => None,
        };
        Ok(Contacts { found, is_exact, outsider })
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

/// Returns the address in `Sam Okafor <sam@example.com>`, as mail programs copy it, and any other text as it is.
fn without_name(text: &str) -> &str {
    let text = text.trim();
    text.strip_suffix('>').and_then(|rest| rest.split_once('<')).map_or(text, |(_, address)| address.trim())
}
