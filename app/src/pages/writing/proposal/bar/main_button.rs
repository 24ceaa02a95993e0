//! The page's one filled button, and a plain one beside it for what is possible but not next.

use api::proposals::ReopenProposal;
use leptos::prelude::*;
use model::next_step::MainAction;
use model::proposal::ProposalState;
use model::proposal::landing::{answer_label, has_unsent_answers, send_label};
use model::proposal::view::Reading;

use crate::components::{Call, CallError, CallForm};
use crate::pages::links;
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;

#[component]
pub(super) fn MainButton() -> impl IntoView {
    let (ctx, dialogs) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>());
    let action = Memo::new(move |_| ctx.main_action());
    let verdict = Memo::new(move |_| ctx.page.with(|page| page.verdict.filter(|_| page.state == ProposalState::InReview)));
    // The verdict takes the place of "Finish review" on the same button, which so keeps the focus.
    let shown =
        Memo::new(move |_| action.get().or(verdict.get().filter(|_| ctx.margin.user.may_discuss.get()).map(|_| MainAction::Finish)));
    let drafts = move || ctx.margin.threads.with(|all| all.iter().map(|thread| thread.drafts().len()).sum::<usize>());
    let finish_label = move || match (verdict.get().filter(|_| action.get().is_none()), drafts()) {
        (Some((verdict, number)), _) => format!("You {} revision {number}", verdict.past_tense()),
        (None, 0) => "Finish review".to_owned(),
        (None, drafts) => format!("Finish review · {drafts}"),
    };
    let opener = move |open: RwSignal<bool>, label: Signal<String>| {
        view! { <button type="button" class="button primary" data-key="f" on:click=move |_| open.set(true)>{label}</button> }.into_any()
    };
    let button = move || {
        shown.get().map(|shown| match shown {
            MainAction::Send => opener(dialogs.sending, Signal::derive(move || ctx.with_visit(send_label))),
            MainAction::Answer => {
                let label = move || ctx.with_visit(answer_label);
                let show = move |_| {
                    ctx.arrange_rail(true);
                    ctx.margin.shape.drawer_open.set(true);
                };
                view! { <button type="button" class="button primary" data-key="f" on:click=show>{label}</button> }.into_any()
            }
            MainAction::Merge => opener(dialogs.merging, Signal::stored("Merge".into())),
            MainAction::Finish => {
                let class = Signal::derive(move || match action.get() {
                    Some(_) if ctx.margin.is_all_checked() => "button primary repeated",
                    Some(_) => "button primary",
                    None => "button quiet",
                });
                view! { <FinishButton class label=Signal::derive(finish_label) key="f"/> }.into_any()
            }
            MainAction::ResolveConflicts => {
                let label = move || if ctx.margin.conflicts.get() == 1 { "Resolve the conflict" } else { "Resolve conflicts" };
                let show = move |_| dialogs.finding_conflict.set(true);
                view! { <a class="button primary" href=ctx.url("write") data-key="f" data-noscroll="" on:click=show>{label}</a> }.into_any()
            }
            MainAction::AskReviewer | MainAction::ShowChecks => {
                let label = if shown == MainAction::AskReviewer { "Ask a reviewer" } else { "See what is left" };
                let ask = move |_| dialogs.adding_reviewer.set(shown == MainAction::AskReviewer);
                view! { <button type="button" class="button primary" popovertarget="checks" data-key="f" on:click=ask>{label}</button> }
                    .into_any()
            }
            MainAction::Reopen => view! { <ReopenButton/> }.into_any(),
            MainAction::Propose => {
                let design = ctx.team.with_value(|team| links::design(team, ctx.page.with_untracked(|page| page.design_number)));
                view! { <a class="button primary" href=format!("{design}#propose") data-key="f">"Propose a change"</a> }.into_any()
            }
        })
    };
    view! { <div class="acts"><SecondButton/>{button}</div> }.into_any()
}

#[component]
fn SecondButton() -> impl IntoView {
    let (ctx, dialogs) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>());
    let action = Memo::new(move |_| ctx.with_visit(|visit| visit.page.second_action(visit.me, has_unsent_answers(visit))));
    let button = move |action| match action {
        MainAction::Finish => view! { <FinishButton class="button second" label="Finish review".to_owned()/> }.into_any(),
        MainAction::Send => {
            let label = move || ctx.with_visit(send_label);
            view! { <button type="button" class="button second" on:click=move |_| dialogs.sending.set(true)>{label}</button> }.into_any()
        }
        _ => view! { <button type="button" class="button second" on:click=move |_| dialogs.merging.set(true)>"Merge"</button> }.into_any(),
    };
    (move || action.get().map(button)).into_any()
}

/// Opens the verdict's form. From any text but a revision, it leads to the newest revision first.
#[component]
pub(super) fn FinishButton(
    #[prop(into)] class: Signal<&'static str>,
    #[prop(into)] label: Signal<String>,
    #[prop(optional)] key: Option<&'static str>,
    #[prop(optional)] in_menu: bool,
) -> impl IntoView {
    let (ctx, dialogs) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>());
    let link = move || {
        let url = move || ctx.url(&ctx.page.with(Reading::for_review).path());
        view! { <a class=class href=url data-key=key data-noscroll="" on:click=move |_| dialogs.finishing.set(true)>{label}</a> }
    };
    let on_click = move |event: leptos::ev::MouseEvent| {
        // From the menu it would close with that, and a revision that is still loading cannot be judged yet.
        if in_menu || ctx.on_screen.get_untracked().is_none() {
            event.prevent_default();
            dialogs.finishing.set(true);
        }
    };
    view! {
        <Show when=move || ctx.view.get().reading().and_then(Reading::revision).is_some() fallback=link>
            <button type="button" class=class popovertarget="judgement" data-key=key data-command=label on:click=on_click>{label}</button>
        </Show>
    }
    .into_any()
}

#[component]
fn ReopenButton() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let reopen = Call::<ReopenProposal>::new();
    Effect::new(move |_| {
        if matches!(reopen.value().get(), Some(Ok(()))) {
            ctx.refresh();
        }
    });
    view! {
        <CallForm to=reopen>
            <input type="hidden" name="proposal" value=ctx.margin.proposal.to_string()/>
            <button class="button primary" disabled=move || reopen.pending().get()>"Reopen"</button>
        </CallForm>
        <CallError of=reopen.value()/>
    }
    .into_any()
}
