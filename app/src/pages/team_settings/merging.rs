//! What a proposal must have to be merged: everybody may know, an admin decides.

use leptos::prelude::*;

use crate::api::teams::SetPolicy;
use crate::components::{Call, PolicyForm};
use crate::model::policy::Policy;

/// What holds in the team, and the form that changes it.
#[component]
pub fn Merging(team: String, policy: Policy, administers: bool, act: Call<SetPolicy>) -> impl IntoView {
    view! {
        <section class="card padded stack" aria-labelledby="merging">
            <h2 id="merging">"Merging"</h2>
            <p>{format!("A merge needs {}.", policy.words())}</p>
            <p class="small muted">"An admin can ask for something else for a single design, on its page."</p>
            {administers.then(|| view! { <PolicyForm policy to=act of=vec![("team", team)]/> })}
        </section>
    }
}
