//! The way to the sample, on the empty Home of an operator who has none.

use leptos::prelude::*;

use crate::pages::frame::Session;

#[component]
pub(super) fn SampleLink(#[prop(into)] is_empty: Signal<bool>) -> impl IntoView {
    let session = expect_context::<Session>();
    let link = move || {
        Suspend::new(async move {
            session.me().await.ok().filter(|me| me.operator && me.sample.is_none()).map(|_| {
                view! {
                    <p class="none muted" hidden=move || !is_empty.get()>
                        "New to Quorum? " <a href="/set-up">"Try a sample review"</a> ". It takes three minutes."
                    </p>
                }
            })
        })
    };
    view! { <Transition>{link}</Transition> }
}
