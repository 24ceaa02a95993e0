//! The authors of a file. Those who are members cannot approve it, and while any is unknown, it cannot be merged.

use api::archives::Author;
use model::account::Person;
use model::ids::{AccountId, ProposalId, TeamId};
use model::inbox::{InboxDetail, InboxReason};

use super::file::check_word;
use crate::change::Change;
use crate::{Error, Result, Service};

/// Far more than a file has between two runs.
const MAX_AUTHORS: usize = 1_000;

#[derive(Default)]
pub struct Authors {
    pub names: Vec<String>,
    pub members: Vec<Person>,
    /// The names of those who match no member. It is set and empty if the file has no authors at all.
    outsiders: Option<Vec<String>>,
}

impl Service {
    /// Matches authors to members by confirmed address alone, because anybody can have any name.
    ///
    /// Members among the `others` count too, and the rest of them are ignored.
    pub(super) async fn match_authors(&self, team: TeamId, given: &[Author], others: &[String]) -> Result<Authors> {
        if given.len() > MAX_AUTHORS {
            return Err(Error::invalid("authors", "Name at most 1,000 authors."));
        }
        if others.len() > 10 * MAX_AUTHORS {
            return Err(Error::invalid("other_addresses", "Give at most 10,000 addresses."));
        }
        let address = |author: &Author| author.email.as_deref().unwrap_or_default().trim().to_lowercase();
        given.iter().try_for_each(|author| check_word("authors", &author.name, 200).and(check_word("authors", &address(author), 254)))?;
        let others = others.iter().filter(|email| !email.contains(char::is_control)).map(|email| email.trim().to_lowercase());
        let emails: Vec<String> = given.iter().map(address).chain(others).filter(|email| !email.is_empty()).collect();
        let (addresses, names): (Vec<_>, Vec<_>) = given.iter().map(|author| (address(author), author.name.trim().to_owned())).unzip();
        // Quorum copies these names, so an erasure must know whose they are.
        db::erasure::add_other_names(&self.db, team, &addresses, &names).await?;
        let found = if emails.is_empty() { Vec::new() } else { db::authors::match_addresses(&self.db, team, &emails).await? };
        let unmatched = given.iter().filter(|author| found.iter().all(|(email, _)| *email != address(author)));
        let outsiders = distinct_names(unmatched);
        Ok(Authors {
            names: distinct_names(given.iter()),
            members: found.into_iter().map(|(_, person)| person).collect(),
            outsiders: (given.is_empty() || !outsiders.is_empty()).then_some(outsiders),
        })
    }
}

impl Authors {
    fn accounts(&self) -> Vec<AccountId> {
        self.members.iter().filter_map(|member| member.id).collect()
    }

    pub async fn record_members(&self, change: &mut Change, proposal: ProposalId) -> Result<()> {
        db::authors::insert(&mut change.tx, proposal, &self.accounts(), change.at).await?;
        Ok(())
    }

    /// Tells them that their commits have become a draft. If none of them is a member, it tells the admins.
    pub async fn announce_draft(&self, change: &mut Change, proposal: ProposalId) -> Result<()> {
        let mut people = self.accounts();
        if people.is_empty() {
            people = db::access_requests::list_admins(&mut *change.tx, change.by.team).await?;
        }
        people.retain(|person| *person != change.by.account);
        let detail = InboxDetail { synced: true, ..InboxDetail::default() };
        change.notify(&people, change.notification(proposal, InboxReason::Nudged, &detail)).await
    }

    /// Makes them authors of a proposal, whose document must be new or locked.
    pub async fn record(&self, change: &mut Change, proposal: ProposalId) -> Result<()> {
        self.record_members(change, proposal).await?;
        if let Some(names) = &self.outsiders {
            db::returned_edits::insert_outsiders(&mut change.tx, proposal, names).await?;
        }
        Ok(())
    }
}

fn distinct_names<'a>(authors: impl Iterator<Item = &'a Author>) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for name in authors.map(|author| author.name.trim()) {
        if !names.iter().any(|known| known == name) {
            names.push(name.to_owned());
        }
    }
    names
}
