//! Archiving and deleting a team, and undoing both.

use api::team_life::SetTeamState;
use leptos::prelude::*;
use model::team_life::{TeamLife, TeamState};

use super::group::hidden;
use crate::components::{CallError, CallForm, Field, FormDialog, Prompt, SettingGroup, SettingRow, Timestamp};

/// A change of the team's state, and its words.
#[derive(Clone, Copy)]
struct Step {
    to: TeamState,
    label: &'static str,
    title: &'static str,
    done: &'static str,
}

const ARCHIVE: Step = Step { to: TeamState::Archived, label: "Archive…", title: "Archive this team", done: "Team archived." };
const UNARCHIVE: Step = Step { to: TeamState::Active, label: "Unarchive…", title: "Unarchive this team", done: "Team unarchived." };
const DELETE: Step = Step { to: TeamState::Deleted, label: "Delete…", title: "Delete this team", done: "Team deleted." };
const RESTORE: Step = Step { to: TeamState::Active, label: "Undo…", title: "Undo the deletion", done: "The team is back." };

/// Shows nothing to those who can neither change the state nor need to know it.
pub(super) fn group(team: &str, TeamLife { state, removed_at, may_change }: TeamLife, page: Prompt) -> Option<AnyView> {
    if !may_change && state == TeamState::Active {
        return None;
    }
    let row = |label: &'static str, detail: AnyView, step: Step| {
        let button = may_change.then(|| button(team.to_owned(), step, page));
        view! { <SettingRow label more=Some(detail)>{button}</SettingRow> }.into_any()
    };
    let first = match state {
        TeamState::Active => row("Archive", "The team becomes read-only.".into_any(), ARCHIVE),
        TeamState::Archived => row("This team is archived", "It is read-only.".into_any(), UNARCHIVE),
        TeamState::Deleted => {
            let removal = removed_at.map(|at| view! { "It is removed for good on " <Timestamp at record=true/> ". " });
            row("This team is deleted", (removal, "Until then its admins can read and export it.").into_any(), RESTORE)
        }
    };
    let delete =
        (may_change && state != TeamState::Deleted).then(|| row("Delete", "The team is removed after 30 days.".into_any(), DELETE));
    Some(view! { <SettingGroup id="state" title="Archive or delete">{first} {delete}</SettingGroup> }.into_any())
}

fn button(team: String, step: Step, page: Prompt) -> AnyView {
    let is_deletion = step.to == TeamState::Deleted;
    let form = move |prompt: Prompt| {
        let (call, label) = (prompt.call::<SetTeamState>(step.done), format!("Type {team} to confirm"));
        let fields = (hidden("team", team.clone()), hidden("state", step.to.as_str().into()));
        view! {
            <CallForm to=call class="stack">
                {fields}
                <p>{step.to.consequence()}</p>
                {is_deletion.then(|| view! { <Field name="confirm" label/> })}
                <CallError of=call.value()/>
                {prompt.buttons(step.title, is_deletion, call.pending())}
            </CallForm>
        }
        .into_any()
    };
    let class = if is_deletion { "danger" } else { "" };
    view! { <FormDialog name=step.to.as_str() label=step.label title=step.title class=class of=page form/> }.into_any()
}
