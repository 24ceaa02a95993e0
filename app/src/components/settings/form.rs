//! The form around rows that save themselves. Without scripts it is an ordinary form with Save.

use api::Operation;
use leptos::context::Provider;
use leptos::prelude::*;
use model::error::Result;

use crate::backend;
use crate::components::{Call, FormError};

/// Where the rows of a form are saved.
#[derive(Clone)]
pub(super) struct Target {
    pub address: &'static str,
    pub of: Vec<(&'static str, String)>,
    pub read_only: bool,
    pub on_saved: Option<Callback<()>>,
}

/// Holds the rows that one operation saves. With scripts, a row sends `of` and its own field alone, so that it cannot undo somebody
/// else's change of another row. An operation with several rows therefore has optional fields. Without scripts, Save sends every row.
#[component]
pub fn SettingForm<F: Operation>(
    /// Names the operation, and brings the error of a form that was sent without scripts.
    to: Call<F>,
    /// The fields that say whose setting this is.
    #[prop(optional)]
    of: Vec<(&'static str, String)>,
    /// Shows the values as text.
    #[prop(optional)]
    read_only: bool,
    /// Runs after each save. It must not render the rows again, which would take their focus and their "Saved".
    #[prop(optional)]
    on_saved: Option<Callback<()>>,
    children: Children,
) -> impl IntoView {
    let problem = to.value().with_untracked(|answer| answer.as_ref().and_then(message));
    render(Target { address: backend::address::<F>(), of, read_only, on_saved }, problem, children)
}

fn message<T>(answer: &Result<T>) -> Option<String> {
    answer.as_ref().err().map(ToString::to_string)
}

/// Not generic over the operation, so that it is compiled once.
fn render(target: Target, problem: Option<String>, children: Children) -> AnyView {
    let (address, read_only, of) = (target.address, target.read_only, target.of.clone());
    let rows = view! { <Provider value=target>{children()}</Provider> }.into_any();
    if read_only {
        return rows;
    }
    view! {
        <form class="setting-form" action=address method="post" on:submit=|event| event.prevent_default()>
            {of.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view()}
            {rows}
            <FormError problem=Signal::stored(problem)/>
            <button class="button compact save">"Save"</button>
        </form>
    }
    .into_any()
}
