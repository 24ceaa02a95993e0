//! Says of each member, group and address whether the caller can choose it, and why not. Pure.

use db::directory::FoundMember;
use model::group::Group;
use model::ids::{AccountId, DesignId, ProposalId};
use model::picker::{Addressee, Choice};
use model::request::Party;
use model::role::{Permission, Role};
use model::sentence::truncate_quote;
use model::team::Invitation;
use render::search::fold::fold;

use crate::access::Grant;
use crate::input::identifiers;

/// Enough of a mistyped entry to find it in the field.
const MAX_QUOTED_CHARS: usize = 60;

/// What the chosen people will be asked to do.
#[derive(Clone, Copy)]
pub(crate) enum Purpose {
    /// Any member or group, as for an owner. The use case checks whether they fit.
    Any,
    Join,
    Look(DesignId),
    Review(DesignId, ProposalId),
}

impl Purpose {
    pub fn design(self) -> Option<DesignId> {
        if let Self::Look(design) | Self::Review(design, _) = self { Some(design) } else { None }
    }

    pub fn proposal(self) -> Option<ProposalId> {
        if let Self::Review(_, proposal) = self { Some(proposal) } else { None }
    }
}

pub(super) struct Directory {
    pub grant: Grant,
    pub purpose: Purpose,
    /// The team's name.
    pub team: String,
    /// "Ada or Di".
    pub admins: String,
    pub groups: Vec<Group>,
    pub invitations: Vec<Invitation>,
}

impl Directory {
    /// Returns the one whom a whole name or address means, or else a sentence that says why nobody is chosen.
    pub fn identify(&self, members: &[FoundMember], name: &str) -> Result<Choice, String> {
        let (key, quoted) = (fold(name), truncate_quote(name, MAX_QUOTED_CHARS));
        // An address is never read as a name, which anybody could give themselves.
        let mut exact: Vec<Choice> = if identifiers::email(name).is_ok() {
            let member = members.iter().find(|one| one.email.to_lowercase() == name.to_lowercase());
            vec![member.map_or_else(|| self.outsider(name), |one| self.member(one))]
        } else {
            members.iter().map(|one| self.member(one)).chain(self.groups()).filter(|one| fold(&one.name) == key).collect()
        };
        match exact.pop() {
            Some(_) if !exact.is_empty() => Err(format!("Several people are called “{quoted}”. Choose one, or type the address.")),
            Some(choice) => choice.obstacle.clone().map_or(Ok(choice), Err),
            None if name.find('@') > Some(0) || matches!(self.purpose, Purpose::Join) => {
                Err(format!("“{quoted}” is not an e-mail address."))
            }
            None => Err(format!("Nobody in {} is called “{quoted}”.", self.team)),
        }
    }

    /// Returns whom a part of a name or an address may mean. Only admins browse the invitations.
    pub fn offer(&self, members: &[FoundMember], part: &str) -> Vec<Choice> {
        let key = fold(part);
        if key.is_empty() && matches!(self.purpose, Purpose::Join) {
            return Vec::new();
        }
        let others = members.iter().filter(|one| !key.is_empty() || one.id != self.grant.account.0).map(|one| self.member(one));
        let invited =
            self.invitations.iter().filter_map(|one| one.email.as_deref()).filter(|email| self.is_admin() && fold(email).starts_with(&key));
        let groups = self.groups().filter(|group| group.name.contains(&key));
        let mut options: Vec<Choice> = others.chain(invited.map(|email| self.outsider(email))).chain(groups).collect();
        if options.is_empty() && identifiers::email(part).is_ok() {
            options.push(self.outsider(part));
        }
        options.sort_by_cached_key(|one| {
            let name = fold(one.name.trim_start_matches('@'));
            (
                name != key && fold(&one.address) != key,
                !name.split(' ').any(|word| word.starts_with(&key)),
                one.obstacle.is_some(),
                !name.starts_with(&key),
            )
        });
        options
    }

    fn is_admin(&self) -> bool {
        self.grant.role.may(Permission::Administer)
    }

    fn member(&self, FoundMember { id, name, email, is_viewer, has_access, wrote }: &FoundMember) -> Choice {
        let (note, obstacle) = match self.purpose {
            Purpose::Any => ("", None),
            Purpose::Join => ("Already a member", Some("is already a member")),
            Purpose::Review(..) if *wrote => {
                ("Approval will not count", Some("has written in this text, so their approval will not count"))
            }
            _ if *id == self.grant.account.0 => ("You", Some("is you. Choose somebody else")),
            Purpose::Review(..) if *is_viewer => {
                ("A viewer cannot review", Some("is a viewer and cannot review. An admin can change their role"))
            }
            Purpose::Look(_) if !has_access && self.grant.role.may(Permission::Write) => ("Will get access", None),
            _ if !has_access => ("Has no access", Some("cannot see this restricted design. An editor can let them in under Share")),
            _ => ("", None),
        };
        let (who, obstacle) = (Addressee::Member(AccountId(*id).into()), obstacle.map(|why| format!("{name} {why}.")));
        Choice { who, name: name.clone(), address: email.clone(), note: note.into(), obstacle }
    }

    fn groups(&self) -> impl Iterator<Item = Choice> {
        self.groups.iter().filter(|_| !matches!(self.purpose, Purpose::Join)).map(|Group { id, name, members, .. }| Choice {
            who: Addressee::Member(Party::Group(*id)),
            name: format!("@{name}"),
            address: format!("@{name}"),
            note: if members.len() == 1 { "1 person".into() } else { format!("{} people", members.len()) },
            obstacle: (members.is_empty() && !matches!(self.purpose, Purpose::Any))
                .then(|| format!("@{name} has no members. An admin can add some under People.")),
        })
    }

    fn outsider(&self, email: &str) -> Choice {
        let invitation =
            self.invitations.iter().find(|one| one.email.as_ref().is_some_and(|own| own.to_lowercase() == email.to_lowercase()));
        let (team, admins) = (&self.team, if self.admins.is_empty() { "an admin" } else { &self.admins });
        let (note, obstacle) = match (invitation.map(|one| one.role), self.purpose) {
            (Some(_), Purpose::Join) => ("Invited".into(), Some(format!("{email} is already invited."))),
            (Some(Role::Viewer), Purpose::Review(..)) => {
                ("A viewer cannot review".into(), Some(format!("{email} is invited as a viewer and cannot review.")))
            }
            (Some(_), _) => ("Invited".into(), None),
            (None, _) if self.is_admin() => (format!("Will be invited to {team}"), None),
            (None, _) => (format!("Ask {admins} to invite them"), Some(format!("{email} is not in {team}. Ask {admins} to invite them."))),
        };
        let who = if invitation.is_some() { Addressee::Invited } else { Addressee::New };
        Choice { who, name: email.into(), address: email.into(), note, obstacle }
    }
}
