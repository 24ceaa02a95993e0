//! The one question before the sample team is removed.

use api::samples::{PlanSampleRemoval, RemoveSample};
use leptos::prelude::*;
use leptos_router::components::Redirect;
use leptos_router::hooks::use_params_map;
use model::error::AppError;
use model::invisible::spell_out;
use model::sample::Removal;

use crate::backend;
use crate::components::{Call, CallError, CallForm, Notice, ResourceView, SubmitButton, Tone, page_resource};
use crate::pages::frame::PageFrame;
use crate::pages::signing_in::auth::{hard_navigate, on_success};

#[component]
pub fn RemoveSampleRoute() -> impl IntoView {
    let team = use_params_map().with_untracked(|params| params.get("team")).unwrap_or_default();
    let (call, slug) = (Call::<RemoveSample>::new(), team.clone());
    // A new page, because this one may have been loaded as a person who no longer exists.
    on_success(call.value().into(), |()| hard_navigate("/"));
    let plan = page_resource(move || slug.clone(), load);
    let render = move |plan: Option<Removal>| match plan {
        Some(plan) => question(team.clone(), &plan, call),
        None => view! { <Redirect path="/"/> }.into_any(),
    };
    view! { <PageFrame title="Remove the sample team?" class="remove-sample"><ResourceView from=plan render/></PageFrame> }
}

/// Returns `None` once the team is gone, because a form that is sent without scripts comes back to this page.
async fn load(team: String) -> Result<Option<Removal>, AppError> {
    match backend::call(PlanSampleRemoval { team }).await {
        Err(error) if error.status() == 404 => Ok(None),
        plan => plan.map(Some),
    }
}

fn question(team: String, Removal { added, others, was_shared }: &Removal, call: Call<RemoveSample>) -> AnyView {
    let lead = match (others.is_empty(), added.len()) {
        (true, 1) => "Your own design goes with it:",
        (true, _) => "Your own designs go with it:",
        (false, _) => "What was added since goes with it:",
    };
    let fate = if *was_shared {
        "Other people have been in this team, so it is deleted like any other: for 30 days its admins can still read it, export it and undo this in its settings. Then it is gone for good."
    } else {
        "The team, its designs and its invented people are deleted at once and for good."
    };
    let export =
        (!added.is_empty()).then_some(view! { <p>"To keep a design’s text, first open it and choose ⋯, then Export as Markdown."</p> });
    let back = format!("/teams/{team}");
    let warnings = (warning(lead, added), warning("These members lose the team and all that they wrote there:", others));
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="team" value=team/>
            <p>{fate} " Your other teams stay as they are, and an operator can load a fresh sample."</p>
            {warnings}
            {export}
            <CallError of=call.value()/>
            <div class="actions">
                <SubmitButton pending=call.pending() class="danger primary">"Remove the sample"</SubmitButton>
                <a class="button" href=back>"Keep it"</a>
            </div>
        </CallForm>
    }
    .into_any()
}

/// Shows nothing without items.
fn warning(lead: &'static str, items: &[String]) -> AnyView {
    if items.is_empty() {
        return ().into_any();
    }
    let items: Vec<_> = items.iter().map(|item| view! { <li>{spell_out(item)}</li> }).collect();
    view! { <Notice tone=Tone::Warning><strong>{lead}</strong> <ul>{items}</ul></Notice> }.into_any()
}
