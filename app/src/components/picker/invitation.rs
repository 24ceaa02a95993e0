//! What an admin can do with an open invitation: pass on its link, and change its role.

use api::invitations::{ChangeInvitedRole, ResendInvitation};
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::InvitationId;
use model::role::Role;

use super::{MadeLink, Picker, saved_role};
use crate::components::Toasts;
use crate::{backend, editor};

#[component]
pub fn InvitationControls(
    picker: Picker,
    invitation: InvitationId,
    /// Whom the invitation is for.
    name: String,
    /// Without it, only the link is offered.
    role: Option<Role>,
    /// Called when the invitation was renewed.
    #[prop(optional)]
    renewed: Option<Callback<()>>,
) -> impl IntoView {
    let (toasts, address) = (expect_context::<Toasts>(), StoredValue::new(name.clone()));
    let link = Memo::new(move |_| picker.links.read().iter().rfind(|one| one.invitation == invitation).map(|one| one.link.link.clone()));
    let (is_copied, is_busy) = (RwSignal::new(None::<bool>), StoredValue::new(false));
    let press = move |_| {
        let (team, address, known) = (picker.team.get_value(), address.get_value(), link.get_untracked());
        spawn_local(async move {
            if let Some(link) = known {
                is_copied.try_set(Some(editor::copy_to_clipboard(&link).await));
            } else if is_busy.try_update_value(|busy| std::mem::replace(busy, true)) == Some(false) {
                match backend::call(ResendInvitation { team, invitation }).await {
                    Ok(link) => {
                        toasts.show(format!(
                            "{}The link that was shown before no longer works.",
                            if link.mailed { "E-mail queued. " } else { "" }
                        ));
                        picker.links.try_update(|all| all.push(MadeLink { invitation, address, link }));
                        renewed.map(|renewed| renewed.try_run(()));
                    }
                    Err(error) => toasts.show(error.to_string()),
                }
                is_busy.try_set_value(false);
            }
        });
    };
    let label = move || match (link.read().is_some(), is_copied.get()) {
        (false, _) => "New link",
        (true, Some(true)) => "Copied",
        (true, _) => "Copy link",
    };
    let hint = move || if link.read().is_some() { "Works once, for seven days" } else { "Ends the link that was shown before" };
    // Browsers refuse the clipboard to a page without HTTPS.
    let by_hand = move || {
        (is_copied.get() == Some(false)).then(|| view! { <input class="input mono" readonly aria-label="Invitation link" value=link/> })
    };
    view! {
        <button type="button" class="button compact" title=hint aria-live="polite" on:click=press on:blur=move |_| _ = is_copied.try_update(|own| own.take_if(|done| *done))>
            {label}
        </button>
        {role.map(|role| saved_role(&name, role, move |role| ChangeInvitedRole { team: picker.team.get_value(), invitation, role }))}
        {by_hand}
    }
    .into_any()
}
