//! What the groups of a team's settings share.

use leptos::prelude::*;
use model::error::Result;
use model::role::Permission;
use model::team::Team;

use crate::components::{Prompt, Refetchable};

pub(super) fn is_admin(team: &Team) -> bool {
    team.role.may(Permission::Administer)
}

/// What a group shows. It is fetched again after each change that `prompt` counts, and the other groups stay as they are.
pub(super) struct GroupData<T: Send + Sync + 'static> {
    pub team: StoredValue<String>,
    pub is_admin: bool,
    pub value: Refetchable<T>,
    pub prompt: Prompt,
}

impl<T: Send + Sync + 'static> Clone for GroupData<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T: Send + Sync + 'static> Copy for GroupData<T> {}

impl<T: Clone + PartialEq + Send + Sync + 'static> GroupData<T> {
    pub fn new<F: Future<Output = Result<T>> + 'static>(team: &Team, first: T, fetch: fn(String) -> F) -> Self {
        let (slug, prompt) = (team.slug.clone(), Prompt::default());
        let value = Refetchable::new(first, move || fetch(slug.clone()));
        prompt.on_change(move || value.refetch());
        Self { team: StoredValue::new(team.slug.clone()), is_admin: is_admin(team), value, prompt }
    }

    pub fn team_field(self) -> AnyView {
        hidden("team", self.team.get_value())
    }
}

pub(super) fn hidden(name: &'static str, value: String) -> AnyView {
    view! { <input type="hidden" name=name value=value/> }.into_any()
}

/// Returns "1 design" or "2 designs".
pub(super) fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
