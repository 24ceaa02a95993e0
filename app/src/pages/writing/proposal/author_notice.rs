//! The warning that a reviewer who edits the text becomes an author, whose approval does not count.

use leptos::prelude::*;

use super::context::ProposalPageContext;
use crate::components::{Notice, Tone};

/// Shown to a requested reviewer who switches to writing, until they decide.
#[component]
pub(crate) fn AuthorNotice() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    view! {
        <Notice tone=Tone::Warning>
            <p><strong>"Writing makes you an author; your approval will not count."</strong></p>
            <p>"You were asked to review this text. If you suggest changes instead, your approval still counts."</p>
            <div class="line">
                <a class="button" href=ctx.url("write?typing=suggesting") data-noscroll="">"Suggest instead"</a>
                <button type="button" class="button quiet" on:click=move |_| ctx.accepted_authorship.set(true)>"Write anyway"</button>
            </div>
        </Notice>
    }
    .into_any()
}
