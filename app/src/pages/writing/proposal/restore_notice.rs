//! Tells the user that a colleague has restored an earlier text, and leads to the text from before.

use leptos::prelude::*;
use model::timeline::RecentRestore;

use super::context::ProposalPageContext;
use crate::components::{Notice, Tone};
use crate::editor;

/// Stays until it is dismissed or followed, which the browser remembers.
#[component]
pub(crate) fn RestoreNotice() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let key = StoredValue::new(format!("restore {} {}", ctx.account(), ctx.margin.proposal));
    // `None` until the browser has been asked, so that the server renders no notice that was dismissed.
    let dismissed = RwSignal::new(None::<String>);
    Effect::new(move || dismissed.set(Some(editor::recall(&key.get_value()))));
    let shown = Memo::new(move |_| {
        let restore = ctx.page.with(|page| page.restore.clone())?;
        (dismissed.get()? != restore.before.to_string()).then_some(restore)
    });
    let notice = move |RecentRestore { sentence, before, .. }: RecentRestore| {
        let link = format!("{}?at={before}", ctx.url("history"));
        let dismiss = move |_| {
            editor::remember(&key.get_value(), &before.to_string());
            dismissed.set(Some(before.to_string()));
        };
        view! {
            <Notice tone=Tone::Warning>
                <p>{sentence}</p>
                <div class="line">
                    <a class="button compact" href=link on:click=dismiss>"See the text before"</a>
                    <button type="button" class="button quiet compact" on:click=dismiss>"Dismiss"</button>
                </div>
            </Notice>
        }
    };
    (move || shown.get().map(notice)).into_any()
}
