//! The team's merge policy.

use api::teams::SetPolicy;
use leptos::prelude::*;
use model::policy::Policy;

use crate::components::{Call, PolicyForm};

#[component]
pub fn TeamPolicySection(team: String, policy: Policy, is_admin: bool, call: Call<SetPolicy>) -> impl IntoView {
    view! {
        <section class="card padded stack" aria-labelledby="merging">
            <h2 id="merging">"Merging"</h2>
            <p>{format!("A merge needs {}.", policy.describe())}</p>
            <p class="small muted">"An admin can set different rules on a design’s page."</p>
            {is_admin.then(|| view! { <PolicyForm policy to=call of=vec![("team", team)]/> })}
        </section>
    }
}
