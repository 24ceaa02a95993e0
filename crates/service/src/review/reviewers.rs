//! Resolves e-mail addresses and `@group` names into reviewers.

use model::group::Group;
use model::ids::TeamId;
use model::request::Party;
use model::role::Role;

use crate::access::Grant;
use crate::people::picker::Purpose;
use crate::{Error, Result, Service};

const MAX_REVIEWERS: usize = 100;

impl Service {
    /// As [`Service::resolve_reviewers`], for what was typed into a page's field for one member or group.
    pub(crate) async fn resolve_reviewer(&self, grant: Grant, field: &str, typed: &str) -> Result<Party> {
        let (party, address) = self.identify_member(grant, Purpose::Any, field, typed).await?;
        self.resolve_reviewers(grant.team, field, &[address]).await.map(|_| party)
    }

    /// Returns the distinct groups and members, who must be able to review. Errors refer to the form's `field`.
    pub(crate) async fn resolve_reviewers(&self, team: TeamId, field: &str, named: &[String]) -> Result<Vec<Party>> {
        let invalid = |message: String| Error::invalid(field, message);
        if named.len() > MAX_REVIEWERS {
            return Err(invalid("Choose at most 100 reviewers at once.".into()));
        }
        if named.iter().any(|name| name.contains('\0')) {
            return Err(invalid("An e-mail address cannot contain a null character (U+0000).".into()));
        }
        let (groups, emails): (Vec<String>, Vec<String>) =
            named.iter().map(|name| name.trim().to_owned()).partition(|name| name.starts_with('@'));
        let known = if groups.is_empty() { Vec::new() } else { db::groups::list_by_team(&self.db, team).await? };
        let mut reviewers = groups.iter().map(|name| find_group(&known, name).map_err(invalid)).collect::<Result<Vec<Party>>>()?;
        for lookup in db::proposals::find_members_by_email(&self.db, team, &emails).await? {
            let email = lookup.email;
            match lookup.member {
                Some((_, Role::Viewer)) => {
                    return Err(invalid(format!("{email} is a viewer and cannot review. An admin can change their role.")));
                }
                Some((account, _)) => reviewers.push(account.into()),
                None => return Err(invalid(format!("Nobody in this team has the e-mail address “{email}”."))),
            }
        }
        reviewers.sort_unstable();
        reviewers.dedup();
        Ok(reviewers)
    }
}

/// Returns the group with this `@name`, or an error message.
fn find_group(groups: &[Group], name: &str) -> std::result::Result<Party, String> {
    let found = groups.iter().find(|group| name.strip_prefix('@') == Some(&group.name));
    found
        .map(|group| Party::Group(group.id))
        .ok_or_else(|| format!("This team has no group “{name}”. An admin can create it under People."))
}
