//! Whom else to ask, and the links that the invited reviewers need.

use leptos::prelude::*;
use model::account::Person;
use model::picker::{Addressee, Choice};
use model::request::{Party, SendAdvice};
use model::sentence::list_names;

use crate::components::{Avatar, Dialog, InvitationControls, MadeLink, Picker, person_row};
use crate::pages::links;
use crate::pages::writing::proposal::context::ProposalPageContext;

#[component]
pub(super) fn OtherReviewers(picker: Picker, advice: Memo<SendAdvice>, listed: Signal<Vec<Party>>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let objector = move |(person, words): (Person, String)| {
        let who = person.id.map(Party::Person).filter(|who| !listed.read().contains(who) && !advice.read().owners.contains(&person))?;
        let choice =
            Choice { who: Addressee::Member(who), name: person.name.clone(), address: String::new(), note: String::new(), obstacle: None };
        let (label, sentence) = (format!("Ask {}", person.name), format!("{} asked for words that you changed", person.name));
        let ask = move |_| {
            picker.add(choice.clone());
            picker.focus();
        };
        Some(view! {
            <div class="person-row objector">
                <Avatar person size="small"/>
                <div><p>{sentence}</p> <p class="muted">{format!("“{words}”")}</p></div>
                <button type="button" class="button compact" aria-label=label on:click=ask>"Ask"</button>
            </div>
        })
    };
    let owners = move || {
        let names = Some(list_names(&advice.read().owners)).filter(|names| !names.is_empty())?;
        Some(view! { <p class="small muted">"Asked automatically, for what they own: " {names} "."</p> })
    };
    let alone = ctx.membership().is_some_and(|team| team.is_alone).then(|| {
        let sample = ctx.me.with_value(|me| me.sample.as_ref().filter(|sample| sample.is_private).map(|sample| links::new_design(&sample.team)));
        let trial = sample.map(|new| view! { " To try a whole review alone, " <a href=new>"write a design in the sample"</a> "." });
        view! { <p class="small muted" hidden=move || !picker.chosen.read().is_empty() || !listed.read().is_empty()>"Type a colleague’s address to invite them." {trial}</p> }
    });
    view! { {alone} {owners} {move || advice.get().objectors.into_iter().filter_map(objector).collect_view()} }.into_any()
}

/// Ends a Send whose invitations were not e-mailed.
#[component]
pub(super) fn InvitationLinks(picker: Picker, open: RwSignal<bool>) -> impl IntoView {
    let row = move |MadeLink { invitation, address, .. }| {
        let link = view! { <InvitationControls picker invitation name=address.clone() role=None/> };
        person_row(Person { id: None, name: address, via: None }, "Will be asked on joining.".into(), link.into_any())
    };
    view! {
        <Dialog open title="Pass on these links">
            <div class="stack">
                <p>"No e-mail was sent, so give each person their link. A link works once, for seven days."</p>
                <ul class="plain">{move || picker.links.get().into_iter().filter(|one| open.get() && !one.link.mailed).map(row).collect_view()}</ul>
                <div class="actions"><button type="button" class="button primary" on:click=move |_| open.set(false)>"Done"</button></div>
            </div>
        </Dialog>
    }
    .into_any()
}
