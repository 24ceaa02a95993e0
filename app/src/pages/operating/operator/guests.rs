//! The guest links of all teams that still work.

use api::operator::{ListLiveShares, RevokeLiveShare};
use leptos::prelude::*;
use model::instance::LiveShare;

use super::prompt::{Prompt, Question};
use super::section;
use crate::backend;
use crate::components::{EmptyState, Icon, Timestamp, page_resource};

#[component]
pub fn GuestsSection() -> impl IntoView {
    let prompt = Prompt::default();
    let shares = page_resource(move || prompt.changes(), |_| backend::call(ListLiveShares {}));
    let render = move |shares: Vec<LiveShare>| {
        if shares.is_empty() {
            let text = "Links that teams give to guests are listed here until they expire.";
            return view! { <EmptyState icon="link" title="No guest links" text/> }.into_any();
        }
        view! { <ul class="rows card" aria-label="Guest links">{shares.into_iter().map(|share| row(share, prompt)).collect_view()}</ul> }
            .into_any()
    };
    (section("Guests", shares, render), prompt.view())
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
    view! {
        <li>
            <Icon name="link"/>
            <div class="grow">
                <p>
                    <strong>{email.unwrap_or_else(|| "Anyone with the link".into())}</strong>
                    {format!(" can {} D-{design} in {team}", kind.verb())}
                </p>
                <p class="small muted">"Shared by " {by} ", expires " <Timestamp at=expires/></p>
            </div>
            <button type="button" class="button quiet danger" on:click=revoke>"Revoke"</button>
        </li>
    }
    .into_any()
}
