//! The user's verdict: what they said, and the form for the revision on the screen.

use leptos::prelude::*;
use model::review::Verdict;

use crate::components::{Notice, ReviewForm, Tone};
use crate::pages::proposal::context::ProposalPageContext;

/// Offers the form only while a revision is shown, because a verdict must be about text that its giver could see.
#[component]
pub(super) fn VerdictSection(revision: Memo<Option<i32>>, sent: Memo<Option<i64>>, changed: Callback<()>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (newest, wrote) = (Memo::new(move |_| ctx.newest_revision()), Memo::new(move |_| ctx.page.with(|page| page.wrote)));
    let given = Memo::new(move |_| ctx.page.with(|page| page.verdict));
    let said = move || {
        given.get().filter(|(_, number)| Some(*number) == revision.get()).map(|(verdict, number)| {
            let (tone, did) =
                if verdict == Verdict::Approve { (Tone::Success, "approved") } else { (Tone::Warning, "requested changes on") };
            view! { <Notice tone>{format!("You {did} revision {number}.")}</Notice> }
        })
    };
    let elsewhere = move || {
        let link = move || format!("{}?from=accepted&to={}", ctx.tab_url("review"), newest.get());
        view! { <p class="muted">"A review is about a revision, and this text is none. " <a href=link>"Review revision " {newest}</a></p> }
    };
    let number = Signal::derive(move || revision.get().unwrap_or_default());
    view! {
        {said}
        <Show when=move || revision.with(Option::is_some) fallback=elsewhere>
            <ReviewForm revision=number sent newest wrote changed/>
        </Show>
    }
    .into_any()
}

/// Returns when the revision on the screen was sent. A later revision with the same number, after a restore, does not change it.
pub(super) fn sent_time(ctx: &ProposalPageContext, revision: Memo<Option<i32>>) -> Memo<Option<i64>> {
    let page = ctx.page;
    let sent = Memo::new(move |_| {
        let number = revision.get()?;
        untrack(|| page.with(|page| page.revisions.iter().find(|one| one.number == number).map(|one| one.at.unix_timestamp())))
    });
    // Read now, because a memo that is first read when the form appears might miss the lost revision.
    sent.with_untracked(|_| ());
    sent
}
