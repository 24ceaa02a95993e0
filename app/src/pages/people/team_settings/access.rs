//! The section Access: who besides the members can read a team's designs, and where copies may be stored.

use api::readers::{JoinReaders, ListHiddenDesigns};
use api::teams::{AllowGuests, SetDeviceCopies, SetTeamOpen};
use leptos::prelude::*;
use model::error::Result;
use model::team::Team;

use super::group::{hidden, is_admin};
use crate::backend;
use crate::components::{AskFirst, Call, CallError, CallForm, FormDialog, Prompt, SettingForm, SettingGroup, SettingRow, SwitchRow};
use crate::pages::links;

const OPEN: AskFirst = AskFirst {
    when: "true",
    title: "Open this team to everyone?",
    text: "Everyone who can sign in will be able to read this team’s designs and their comments, except for restricted designs.",
    button: "Open to everyone",
};

const GUESTS: AskFirst = AskFirst {
    when: "true",
    title: "Allow guests?",
    text: "Editors will be able to share a revision with people outside the team. Earlier guest links that have not ended work again.",
    button: "Allow guests",
};

const COPIES: AskFirst = AskFirst {
    when: "true",
    title: "Allow offline copies?",
    text: "Each browser will store the drafts and proposals that are opened in it, until its user signs out.",
    button: "Allow offline copies",
};

pub(super) async fn load_hidden(team: &Team) -> Result<Vec<i32>> {
    if is_admin(team) { backend::call(ListHiddenDesigns { team: team.slug.clone() }).await } else { Ok(Vec::new()) }
}

pub(super) fn groups(team: &Team, numbers: Vec<i32>) -> AnyView {
    let (slug, read_only) = (StoredValue::new(team.slug.clone()), !is_admin(team));
    let (Team { open, guests, device_copies, .. }, of) = (team.clone(), move || vec![("team", slug.get_value())]);
    let readers = "They read as viewers, and never see restricted designs.";
    let links = "Guest links work only while this is on.";
    let copies = "If this is off, nothing opens offline, and each device deletes its copies the next time it opens Quorum.";
    view! {
        <SettingGroup id="readers" title="Who can read">
            <SettingForm to={Call::<SetTeamOpen>::new()} of=of() read_only>
                <SwitchRow label="Everyone who can sign in can read this team" detail=readers name="open" value=open ask=OPEN/>
            </SettingForm>
        </SettingGroup>
        <SettingGroup id="guests" title="Guests">
            <SettingForm to={Call::<AllowGuests>::new()} of=of() read_only>
                <SwitchRow label="Editors can share a revision with guests" detail=links name="allowed" value=guests ask=GUESTS/>
            </SettingForm>
        </SettingGroup>
        <SettingGroup id="devices" title="Offline copies">
            <SettingForm to={Call::<SetDeviceCopies>::new()} of=of() read_only>
                <SwitchRow label="Browsers keep a copy of what they open" detail=copies name="allowed" value=device_copies ask=COPIES/>
            </SettingForm>
        </SettingGroup>
        {(!numbers.is_empty()).then(|| hidden_designs(slug, numbers))}
    }
    .into_any()
}

fn hidden_designs(team: StoredValue<String>, numbers: Vec<i32>) -> AnyView {
    let rows = numbers.into_iter().map(|number| hidden_design(team, number)).collect_view();
    view! { <SettingGroup id="restricted" title="Restricted designs" about="You cannot read these designs.">{rows}</SettingGroup> }
        .into_any()
}

fn hidden_design(team: StoredValue<String>, number: i32) -> AnyView {
    let joins = Prompt::default();
    let form = move |prompt: Prompt| {
        let call = prompt.call::<JoinReaders>("You can read this design now.");
        view! {
            <CallForm to=call class="stack">
                {hidden("team", team.get_value())}
                {hidden("number", number.to_string())}
                <p>"Its readers are told, and its history shows it."</p>
                <CallError of=call.value()/>
                {prompt.buttons("Add me", false, call.pending())}
            </CallForm>
        }
        .into_any()
    };
    let control = move || {
        if joins.changes() > 0 {
            return view! { <a class="button compact" href=links::design(&team.get_value(), number)>{format!("Open D-{number}")}</a> }
                .into_any();
        }
        let (name, title) = (format!("join-{number}"), format!("Add me to D-{number}"));
        untrack(|| view! { <FormDialog name label="Add me…" title of=joins form/> }.into_any())
    };
    view! { <SettingRow label=format!("D-{number}")>{control}</SettingRow> }.into_any()
}
