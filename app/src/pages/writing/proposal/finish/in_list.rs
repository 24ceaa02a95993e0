//! The verdict's form at the end of a reviewer's list, once nothing is left to check.

use leptos::prelude::*;
use model::next_step::Step;
use model::proposal::view::Reading;
use model::review::Verdict;

use super::form::ReviewForm;
use super::warnings::VerdictWarnings;
use crate::components::{focus_first, use_hydrated};
use crate::editor;
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;

#[component]
pub(in crate::pages::writing::proposal) fn ListVerdict() -> impl IntoView {
    let (ctx, is_judging, hydrated) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>().is_judging, use_hydrated());
    let (margin, revision) = (ctx.margin, Memo::new(move |_| ctx.on_screen.get().and_then(Reading::revision)));
    let is_shown = Memo::new(move |_| {
        let is_due = ctx.page.with(|page| match ctx.on_screen.get() {
            Some(reading) if ctx.is_later_round() => margin.knows_changes() && !reading.skips_changes(page),
            _ => page.own_step() == Some(Step::Review) && page.verdict == revision.get().map(|number| (Verdict::RequestChanges, number)),
        });
        hydrated.get()
            && is_due
            && margin.user.may_discuss.get()
            && revision.get() == margin.newest_revision.get()
            && margin.is_all_checked()
    });
    // The form stays mounted, because the hint of its own review can hide it before the answer arrives.
    let subject = Memo::new(move |before: Option<&Option<i32>>| revision.get().filter(|_| is_shown.get()).or(before.copied().flatten()));
    Effect::new(move || {
        if is_shown.get() {
            editor::margin::offer_verdict();
        }
    });
    let changed = Callback::new(move |()| {
        focus_first(".review-bar .acts > :last-child");
        ctx.refresh();
        margin.threads.refetch();
    });
    let form = move |revision: i32| {
        let sent = margin.round.get_untracked().sent.map(time::OffsetDateTime::unix_timestamp);
        view! {
            <section class="verdict-form list-verdict" aria-label="Your verdict" hidden=move || !is_shown.get() || is_judging.get()>
                <h2>"Your review of revision " {revision}</h2>
                <VerdictWarnings revision/>
                <ReviewForm revision sent is_shown changed/>
            </section>
        }
    };
    (move || subject.get().map(form)).into_any()
}
