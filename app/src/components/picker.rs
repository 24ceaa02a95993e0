//! The one field for people, which Send, Share and People use: what is typed, who is chosen, and inviting those who are new.

mod field;
mod invitation;
mod list;
mod lookup;
mod one;
mod rows;

use api::invitations::InvitePeople;
use api::sharing::AskInvited;
use leptos::prelude::*;
use model::error::{AppError, Result};
use model::ids::InvitationId;
use model::picker::{Addressee, Choice, FoundPeople};
use model::role::Role;
use model::team::NewLink;

pub use self::field::{FIELD_HINT, PickerField};
pub use self::invitation::InvitationControls;
use self::lookup::Questions;
pub use self::one::MemberField;
pub use self::rows::{ChosenRows, chosen_row, person_row, remove_button, saved_role};
use crate::backend;
use crate::components::focus_id;

/// An invitation's link. The server stores only its hash, so only the page that made the link has it.
#[derive(Clone, PartialEq)]
pub struct MadeLink {
    pub invitation: InvitationId,
    pub address: String,
    pub link: NewLink,
}

#[derive(Clone, Copy)]
pub struct Picker {
    /// The field's `id`.
    id: &'static str,
    team: StoredValue<String>,
    /// As in [`api::sharing::FindPeople`], like `review`.
    number: Option<i32>,
    review: Option<i32>,
    pub typed: RwSignal<String>,
    pub chosen: RwSignal<Vec<Choice>>,
    pub links: RwSignal<Vec<MadeLink>>,
    /// The roles that were chosen for new addresses, the newest choice last.
    roles: StoredValue<Vec<(String, Role)>>,
    /// The last answer, and the words that it is for.
    found: RwSignal<(String, FoundPeople)>,
    questions: StoredValue<Questions>,
}

impl Picker {
    pub fn new(id: &'static str, team: StoredValue<String>, number: Option<i32>, review: Option<i32>, typed: RwSignal<String>) -> Self {
        let (chosen, links, roles, found, questions) = Default::default();
        Self { id, team, number, review, typed, chosen, links, roles, found, questions }
    }

    /// Words that are left in the field stop the button.
    pub fn has_words(self) -> bool {
        self.typed.try_with(|typed| !typed.trim().is_empty()) == Some(true)
    }

    pub fn focus(self) {
        focus_id(self.id.to_owned());
    }

    pub fn add(self, choice: Choice) {
        self.chosen.update(|all| {
            if !all.iter().any(|other| other.is_same(&choice)) {
                all.push(choice);
            }
        });
    }

    pub fn remove(self, choice: &Choice) {
        self.chosen.try_update(|all| all.retain(|other| !other.is_same(choice)));
    }

    /// Invites an address, or anyone with the link if the address is empty. Returns why an address was skipped.
    pub async fn invite(self, address: &str) -> Result<Option<String>> {
        let team = self.team.try_get_value().ok_or_else(|| AppError::not_found("page"))?;
        let Some(invited) = backend::call(InvitePeople { team, emails: address.into(), role: self.role_of(address) }).await?.pop() else {
            return Ok(None);
        };
        if let Some((invitation, link)) = invited.invitation.zip(invited.link) {
            self.links.try_update(|all| all.push(MadeLink { invitation, address: address.into(), link }));
        }
        Ok(invited.skipped)
    }

    /// Invites the chosen addresses that are new, and asks all chosen addresses about the design. A failure leaves the remaining rows.
    pub async fn ask_outsiders(self, proposal: Option<i32>) -> Result<()> {
        let Some((team, chosen)) = self.team.try_get_value().zip(self.chosen.try_get_untracked()) else { return Ok(()) };
        for choice in chosen.into_iter().filter(|choice| choice.party().is_none()) {
            let skipped = if choice.who == Addressee::New { self.invite(&choice.address).await? } else { None };
            let skipped = skipped.map(|why| AppError::invalid("emails", why));
            if let Some(number) = self.number {
                let ask = AskInvited { team: team.clone(), number, proposal, email: choice.address.clone(), review: self.review.is_some() };
                backend::call(ask).await.map_err(|error| skipped.unwrap_or(error))?;
            } else if let Some(error) = skipped {
                return Err(error);
            }
            // Reviewers stay listed until the whole request has gone out.
            if self.review.is_none() {
                self.remove(&choice);
            }
        }
        Ok(())
    }

    fn role_of(self, address: &str) -> Role {
        self.roles.with_value(|all| all.iter().rfind(|(own, _)| own == address).map_or(Role::Editor, |(_, role)| *role))
    }
}
