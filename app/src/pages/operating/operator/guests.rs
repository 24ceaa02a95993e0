//! The guest links of all teams that still work.

use api::operator::{ListLiveShares, RevokeLiveShare};
use leptos::prelude::*;
use model::instance::LiveShare;

use crate::backend;
use crate::components::{Prompt, Question, Refetchable, SettingGroup, SettingItem, Timestamp, item_list, section_view};

pub fn section() -> AnyView {
    section_view(|| backend::call(ListLiveShares {}), render)
}

fn render(shares: Refetchable<Vec<LiveShare>>, prompt: Prompt) -> AnyView {
    let empty = "No guest links. Links that teams give to guests are listed here until they expire.";
    let list = move || item_list(shares.get().into_iter().map(|share| row(share, prompt)).collect(), empty);
    view! { <SettingGroup id="guests" title="Guest links">{list}</SettingGroup> }.into_any()
}

fn row(share: LiveShare, prompt: Prompt) -> AnyView {
    let LiveShare { id, team, design, kind, email, by, expires } = share;
    let question = Question {
        title: format!("Revoke this link to D-{design}?"),
        text: "The link stops working at once. The team can create a new one.",
        button: "Revoke link",
        danger: true,
        done: "Link revoked.",
        fields: vec![("share", id.to_string())],
    };
    let revoke = move |_| prompt.confirm::<RevokeLiveShare>(question.clone());
    let label = format!("{} can {} D-{design} in {team}", email.as_deref().unwrap_or("Anyone with the link"), kind.verb());
    let detail = view! { "Shared by " {by} ", expires " <Timestamp at=expires/> }.into_any();
    view! { <SettingItem label detail><button type="button" class="button compact quiet" on:click=revoke>"Revoke…"</button></SettingItem> }
        .into_any()
}
