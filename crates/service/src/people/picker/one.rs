//! Reads a field for one member, such as that for handing over a review, by the rules of the field for people.

use api::sharing::FindMembers;
use async_trait::async_trait;
use model::account::Caller;
use model::picker::Choice;
use model::request::Party;
use model::role::Permission;
use render::search::fold::fold;

use super::{MAX_MEMBERS, MAX_OPTIONS, Purpose, names_in};
use crate::access::Grant;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<FindMembers> for Service {
    async fn handle(&self, caller: &Caller, FindMembers { team, review, typed, with_groups }: FindMembers) -> Result<Vec<Choice>> {
        let (grant, purpose) = match review {
            Some(numbers) => self.authorize_for_review(caller, &team, numbers, Permission::Discuss).await?,
            None => (self.authorize_team(caller, &team, Permission::Discuss).await?, Purpose::Any),
        };
        let Some(name) = only_name(&typed) else { return Ok(Vec::new()) };
        let (key, scope) = (fold(&name), (grant.team, purpose.design(), purpose.proposal()));
        let members = db::directory::search(&self.db, scope, std::slice::from_ref(&key), Some(&key), MAX_MEMBERS).await?;
        let mut options = self.load_directory(grant, purpose).await?.offer(&members, &name);
        options.retain(|one| one.party().is_some_and(|party| with_groups || party.person().is_some()));
        // A whole address leaves nothing to choose.
        let is_complete = options.iter().any(|one| fold(&one.address) == key);
        options.truncate(if is_complete { 0 } else { MAX_OPTIONS });
        Ok(options)
    }
}

impl Service {
    /// Returns the member or group that a whole name or address means, with their address. Errors refer to the form's `field`.
    pub(crate) async fn identify_member(&self, grant: Grant, purpose: Purpose, field: &str, typed: &str) -> Result<(Party, String)> {
        let name = only_name(typed).filter(|name| !name.is_empty());
        let name = name.ok_or_else(|| Error::invalid(field, "Enter one name or e-mail address."))?;
        let scope = (grant.team, purpose.design(), purpose.proposal());
        let members = db::directory::search(&self.db, scope, &[fold(&name)], None, MAX_MEMBERS).await?;
        let directory = self.load_directory(grant, purpose).await?;
        let choice = directory.identify(&members, &name).map_err(|problem| Error::invalid(field, problem))?;
        let party = choice.party().ok_or_else(|| Error::invalid(field, format!("{} is not in {}.", choice.address, directory.team)))?;
        Ok((party, choice.address))
    }
}

fn only_name(typed: &str) -> Option<String> {
    let [name] = <[String; 1]>::try_from(names_in(typed)).ok()?;
    (!name.contains('\0')).then_some(name)
}
