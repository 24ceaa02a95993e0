//! Asks members and groups to take a look, and invites others to.

use api::readers::AddReader;
use api::sharing::AskToLook;
use leptos::prelude::*;
use model::error::AppError;
use model::picker::Addressee;

use super::ShareContext;
use super::panel::Panel;
use crate::backend;
use crate::components::{CallError, ChosenRows, Picker, PickerField};

#[component]
pub(super) fn AskForm(panel: Panel, picker: Picker) -> impl IntoView {
    let (ShareContext { team, number, proposal, is_open, .. }, is_archived) = (panel.ctx, panel.part(|data| data.archived));
    let ask = Action::new(move |(): &()| {
        let (team, chosen, is_archived, known) =
            (team.get_value(), picker.chosen.get_untracked(), is_archived.get_untracked(), picker.links.read_untracked().len());
        async move {
            let mut said = Vec::new();
            for choice in chosen.iter().filter(|choice| is_archived || choice.party().is_some()) {
                let (team, who) = (team.clone(), choice.address.clone());
                // Nobody is asked about an archived design, but members can still be let in.
                if is_archived {
                    backend::call(AddReader { team, number, who }).await?;
                } else {
                    said.push(backend::call(AskToLook { team, number, proposal, who }).await?);
                }
                picker.remove(choice);
            }
            picker.ask_outsiders(proposal).await?;
            let is_mailed = picker.links.try_with_untracked(|all| all[known..].iter().map(|one| one.link.mailed).min()).flatten();
            said.extend(
                is_mailed
                    .map(|is_mailed| if is_mailed { "Invited by e-mail." } else { "Copy each new link below, and pass it on." }.to_owned()),
            );
            Ok::<_, AppError>(said.join(" "))
        }
    });
    panel.refetch_after(move || ask.version().get());
    Effect::watch(move || (is_open.get(), picker.has_words()), move |_, _, _| ask.clear(), false);
    let label = move || match picker.chosen.read().iter().any(|choice| choice.who == Addressee::New) {
        _ if is_archived.get() => "Add",
        true => "Invite and ask",
        false => "Ask",
    };
    let press = move |_| {
        ask.dispatch(());
        picker.focus();
    };
    view! {
        <div class="share-field picker">
            <PickerField picker/>
            <ChosenRows picker/>
            <Show when=move || !picker.chosen.read().is_empty()>
                <button type="button" class="button primary" disabled=move || picker.has_words() || ask.pending().get() on:click=press>{label}</button>
            </Show>
        </div>
        <div class="share-note" role="status">
            {move || ask.value().get().and_then(Result::ok).map(|said| view! { <p>{said}</p> })}
            <CallError of=ask.value()/>
        </div>
    }
    .into_any()
}
