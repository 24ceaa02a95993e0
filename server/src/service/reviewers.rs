//! Whom somebody means who names reviewers.

use app::error::{AppError, Result};
use app::model::group::Group;
use app::model::ids::TeamId;
use app::model::request::Party;
use app::model::role::Role;

use super::Service;
use super::fault::Shown;
use crate::db;

/// How many can be named at once.
const MOST: usize = 100;

impl Service {
    /// As [`Service::reviewers_named`], one.
    pub(super) async fn reviewer_named(&self, team: TeamId, field: &str, name: &str) -> Result<Party> {
        let named = self.reviewers_named(team, field, &[name.to_owned()]).await?;
        named.first().copied().ok_or_else(|| AppError::invalid(field, "Say who."))
    }

    /// The groups of these names, written with an `@`, and the members with these e-mail addresses, each once and able to review. What is wrong is
    /// said of the form's `field`.
    pub(super) async fn reviewers_named(&self, team: TeamId, field: &str, named: &[String]) -> Result<Vec<Party>> {
        let refused = |message: String| AppError::invalid(field, message);
        if named.len() > MOST {
            return Err(refused("More than 100 reviewers cannot be asked at once.".into()));
        }
        if named.iter().any(|name| name.contains('\0')) {
            return Err(refused("An e-mail address cannot hold the character U+0000.".into()));
        }
        let (groups, emails): (Vec<String>, Vec<String>) =
            named.iter().map(|name| name.trim().to_owned()).partition(|name| name.starts_with('@'));
        let known = if groups.is_empty() { Vec::new() } else { db::groups::of_team(&self.db, team).await.shown()? };
        let mut reviewers = groups.iter().map(|name| in_team(&known, name).map_err(refused)).collect::<Result<Vec<Party>>>()?;
        for asked in db::proposals::by_email(&self.db, team, &emails).await.shown()? {
            let email = asked.email;
            match asked.member {
                Some((_, Role::Viewer)) => {
                    return Err(refused(format!("{email} is a viewer in this team and cannot review. An admin can change the role.")));
                }
                Some((account, _)) => reviewers.push(account.into()),
                None => return Err(refused(format!("Nobody in this team has the e-mail address “{email}”."))),
            }
        }
        reviewers.sort_unstable();
        reviewers.dedup();
        Ok(reviewers)
    }
}

/// The group that is called so, or what is wrong.
fn in_team(groups: &[Group], name: &str) -> std::result::Result<Party, String> {
    let found = groups.iter().find(|group| name.strip_prefix('@') == Some(&group.name));
    found.map(|group| Party::Group(group.id)).ok_or_else(|| format!("This team has no group “{name}”. An admin can make it under People."))
}
