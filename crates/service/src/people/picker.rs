//! Reads the field for people in Send, Share and People. Only an exact address or a unique full name becomes a row unasked.

use api::sharing::FindPeople;
use async_trait::async_trait;
use model::account::Caller;
use model::picker::{Addressee, Choice, FoundPeople};
use model::role::Permission;
use render::search::fold::fold;

use self::directory::Directory;
pub(crate) use self::directory::Purpose;
use crate::access::Grant;
use crate::input::addresses::{self, is_separator};
use crate::{Error, Handle, Result, Service};

mod directory;
mod one;

/// A team can have no more open invitations, and a request no more reviewers.
const MAX_ENTRIES: usize = 100;
/// Room for that many long names with their addresses.
const MAX_TYPED_BYTES: usize = 20_000;
/// Enough for a whole list and its namesakes.
const MAX_MEMBERS: i64 = 500;
/// What fits under the field; typing more finds the others.
const MAX_OPTIONS: usize = 8;

#[async_trait]
impl Handle<FindPeople> for Service {
    async fn handle(&self, caller: &Caller, FindPeople { team, number, review, typed, is_finished }: FindPeople) -> Result<FoundPeople> {
        let (grant, purpose) = match (number, review) {
            (None, _) => (self.authorize_admin(caller, &team).await?, Purpose::Join),
            (Some(number), None) => {
                let (grant, design) = self.authorize_design(caller, &team, number, Permission::Discuss).await?;
                (grant, Purpose::Look(design))
            }
            (Some(number), Some(proposal)) => self.authorize_for_review(caller, &team, (number, proposal), Permission::Write).await?,
        };
        let mut entries = addresses::entries(&typed.replace('\0', ""));
        entries.retain(|entry| !words_of(entry).is_empty());
        if entries.len() > MAX_ENTRIES || typed.len() > MAX_TYPED_BYTES {
            return Err(Error::invalid("typed", "Enter at most 100 people at once."));
        }
        let (directory, scope) = (self.load_directory(grant, purpose).await?, (grant.team, purpose.design(), purpose.proposal()));
        let keys: Vec<String> = entries.iter().flat_map(|entry| names_in(entry)).map(|name| fold(&name)).collect();
        let named = db::directory::search(&self.db, scope, &keys, None, MAX_MEMBERS).await?;
        let (mut found, mut left) = (FoundPeople::default(), Vec::new());
        let identify = |entry: &str| {
            names_in(entry)
                .iter()
                .map(|name| directory.identify(&named, name).and_then(require_whole_domain))
                .collect::<Result<Vec<Choice>, String>>()
        };
        for entry in entries {
            match (is_finished || entry.ends_with(is_separator)).then(|| identify(&entry)) {
                Some(Ok(choices)) => found.taken.extend(choices),
                other => {
                    found.problem = found.problem.or(other.and_then(Result::err));
                    left.push(entry);
                }
            }
        }
        left.concat().trim_start().clone_into(&mut found.rest);
        let last = left.pop().unwrap_or_default();
        left.concat().trim_start().clone_into(&mut found.before_last);
        // A row must not stand for an entry of several addresses, because choosing it would drop the others.
        // A list would hide what is wrong with the earlier entries.
        if let [name] = names_in(&last).as_slice()
            && (left.is_empty() || !is_finished)
        {
            let members = db::directory::search(&self.db, scope, &[fold(name)], Some(&fold(name)), MAX_MEMBERS).await?;
            found.options = directory.offer(&members, name).into_iter().take(MAX_OPTIONS).collect();
            // Half an address is no mistake yet.
            if found.options.is_empty() && !name.is_empty() && !name.contains('@') && !grant.role.may(Permission::Administer) {
                found.problem = found.problem.or(identify(&last).err());
            }
        }
        Ok(found)
    }
}

impl Service {
    /// Takes the numbers of a design and of its proposal.
    async fn authorize_for_review(
        &self,
        caller: &Caller,
        team: &str,
        (number, proposal): (i32, i32),
        permission: Permission,
    ) -> Result<(Grant, Purpose)> {
        let (grant, design) = self.authorize_design(caller, team, number, permission).await?;
        let proposal = db::proposals::find_by_number(&self.db, design, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        Ok((grant, Purpose::Review(design, proposal)))
    }

    async fn load_directory(&self, grant: Grant, purpose: Purpose) -> Result<Directory> {
        let admins = match purpose.design() {
            Some(design) => db::participants::find_audience(&self.db, design).await?.admins.join(" or "),
            None => String::new(),
        };
        Ok(Directory {
            grant,
            purpose,
            admins,
            team: db::teams::find_by_id(&self.db, grant.team).await?.ok_or_else(|| Error::not_found("team"))?.name,
            groups: db::groups::list_by_team(&self.db, grant.team).await?,
            invitations: db::invitations::list_by_team(&self.db, grant.team, self.clock.now()).await?,
        })
    }
}

fn words_of(entry: &str) -> &str {
    entry.trim_end_matches(is_separator).trim()
}

/// Returns the addresses in an entry, or else the entry as a name.
fn names_in(entry: &str) -> Vec<String> {
    let name = || vec![words_of(entry).split_whitespace().collect::<Vec<_>>().join(" ")];
    addresses::parse(entry).ok().filter(|emails| !emails.is_empty()).unwrap_or_else(name)
}

/// A comma for a dot cuts an address in two. An address such as `root@localhost` can still be chosen from the list.
fn require_whole_domain(choice: Choice) -> Result<Choice, String> {
    let has_dot = choice.address.rsplit('@').next().is_some_and(|domain| domain.contains('.'));
    if has_dot || choice.who != Addressee::New {
        Ok(choice)
    } else {
        Err(format!("“{}” lacks an ending such as .com.", choice.address))
    }
}
