//! The merge dialog: who approved, what was decided, what stays open, and when to look again.

mod built;
mod disagreements;
mod follow_up_fields;
mod plans;
mod point_row;
mod points;
mod recheck;
mod shown_revision;
mod sorting;
mod tasks;
mod text_changed;

use api::proposals::{GetMergeChoices, MergeProposal, MergeRevisionOnly};
use api::reviews::GetReviewBoard;
use leptos::ev::{KeyboardEvent, SubmitEvent};
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos_router::NavigateOptions;
use leptos_router::hooks::use_navigate;
use model::account::Person;
use model::approval::say_approvals;
use model::decision::MAX_SUMMARY;
use model::error::AppError;
use model::gate::{Gate, RequirementName, RequirementStatus};
use model::proposal::why::suits_summary;
use model::proposal::{MergeResult, ProposalPage};
use model::sentence::list_names;

use self::built::{BUILT, BuiltQuestion};
use self::disagreements::disagreement_list;
use self::plans::Plans;
use self::points::MergePoints;
use self::recheck::RecheckField;
use self::shown_revision::{NewerRevisionNotice, ShownRevision, reveal_notice};
use self::sorting::Sorting;
use self::tasks::MergeTasks;
use self::text_changed::{TextChangedOptions, WITHOUT_LATER_CHANGES};
use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use super::unsent_answers::{UnsentAnswers, listed_answers};
use crate::backend;
use crate::components::{
    Call, CallError, Dialog, FailedActsWarning, FieldDraft, GatePanel, Notice, Refetchable, Skeleton, SubmitButton, SummaryAnswer,
    SummaryQuestion, Toasts, Tone, reveal_first, submit_on_enter,
};
use crate::pages::links;
use crate::routes::proposal_parts;

/// What the person enters, and the two ways to send it.
#[derive(Clone, Copy)]
struct MergeForm {
    revision: ShownRevision,
    summary: FieldDraft,
    today: SummaryAnswer,
    /// The answer to "Is this amendment built too?".
    built: RwSignal<Option<&'static str>>,
    sorting: Sorting,
    plans: Plans,
    merge: Call<MergeProposal>,
    apart: Call<MergeRevisionOnly>,
}

impl MergeForm {
    fn new(ctx: &ProposalPageContext, sorting: Sorting) -> Self {
        // An amendment has said why already.
        let why =
            ctx.page.with_untracked(|page| if page.is_design() || !suits_summary(&page.why) { String::new() } else { page.why.clone() });
        let summary = FieldDraft::new(format!("merge {}", ctx.margin.proposal), why);
        let earlier = Signal::derive(move || sorting.offered.with(|offered| offered.as_ref()?.summary.clone()));
        let today = SummaryAnswer::new(&ctx.margin.proposal.to_string(), earlier);
        let form = Self {
            revision: ShownRevision::new(ctx),
            summary,
            today,
            built: RwSignal::new(None),
            sorting,
            plans: Plans::new(ctx.margin.proposal, sorting.offered),
            merge: Call::new(),
            apart: Call::new(),
        };
        Effect::new(move |_| {
            if sorting.offered.with(|offered| offered.as_ref().is_some_and(|offered| offered.describes_built)) {
                form.built.update(|answer| *answer = answer.or(Some(BUILT)));
            }
        });
        let (ctx, on_merged) = (*ctx, open_design(&form));
        for response in [form.merge.value(), form.apart.value()] {
            Effect::new(move |_| match response.get() {
                Some(Ok(merged)) => on_merged.run(merged),
                Some(Err(AppError::Conflict { .. })) => {
                    ctx.refresh();
                    ctx.margin.threads.refetch();
                }
                _ => {}
            });
        }
        // A refusal speaks of the revision that was shown then.
        Effect::new(move |_| {
            form.revision.number.track();
            form.merge.clear();
            form.apart.clear();
        });
        form
    }

    /// Merges, or focuses what is missing. The browser has already done so for empty fields.
    fn submit(&self, ctx: &ProposalPageContext, event: &SubmitEvent, is_blocked: bool) {
        event.prevent_default();
        if self.revision.is_replaced.get() {
            return reveal_notice();
        }
        let (proposal, revision) = (ctx.margin.proposal, self.revision.number.get());
        let (summary, risks) = (self.summary.text.get(), self.sorting.added_risks());
        if summary.trim().is_empty() {
            return reveal_first(".merge-form textarea".into());
        }
        let Some(current_summary) = self.today.require() else { return };
        let Some(outcomes) = self.sorting.outcomes() else {
            self.sorting.was_refused.set(self.sorting.offered.with(Option::is_some));
            return reveal_first(".merge-points .unsorted .segments > button".into());
        };
        let (retire, answers) = (self.sorting.retired.get(), Some(listed_answers(&ctx.margin)));
        let built = self.built.get() == Some(BUILT);
        let tasks = self.plans.follow_ups();
        let review_by = self.plans.review_by();
        let request =
            MergeRevisionOnly { proposal, revision, summary, outcomes, risks, current_summary, retire, built, tasks, review_by, answers };
        if event.submitter().and_then(|button| button.get_attribute("name")).is_some_and(|name| name == WITHOUT_LATER_CHANGES) {
            self.apart.send(&request);
        } else if is_blocked {
            reveal_first(".merge-form .gate[data-met=false]".into());
        } else {
            self.merge.send(&request.into());
        }
    }
}

/// Navigates to the design on success.
#[component]
pub(crate) fn MergeDialog() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let open = expect_context::<Dialogs>().merging;
    let proposal = ctx.margin.proposal;
    let board = Refetchable::new(None, move || async move { backend::call(GetReviewBoard { proposal }).await.map(Some) });
    let choices = Refetchable::new(None, move || async move { backend::call(GetMergeChoices { proposal }).await.map(Some) });
    Effect::new(move |_| {
        if open.get() {
            ctx.reviews_stale.track();
            ctx.margin.threads.with(|_| ());
            board.refetch();
            choices.refetch();
        }
    });
    let loaded = Memo::new(move |_| choices.get());
    let fetch_error = Signal::derive(move || board.error().or_else(|| choices.error()).map(Err::<(), AppError>));
    let form = MergeForm::new(&ctx, Sorting::new(proposal, loaded));
    let ShownRevision { number: revision, is_replaced } = form.revision;
    // The board speaks of the newest revision.
    let own_board = move || board.get().filter(|_| !is_replaced.get());
    let gate = Memo::new(move |_| own_board().map(|board| board.gate));
    let blocked = Signal::derive(move || loaded.with(Option::is_none) || !gate.with(|gate| gate.as_ref().is_some_and(Gate::is_met)));
    let text_changed = move || {
        let refused = matches!(form.merge.value().get(), Some(Err(AppError::Conflict { code, .. })) if code == "text-moved-on");
        !is_replaced.get() && (refused || gate.with(|gate| gate.as_ref().is_some_and(text_differs_from_revision)))
    };
    let moving = Signal::derive(move || loaded.with(|choices| choices.as_ref().map_or_default(|choices| choices.moving.clone())));
    let obstacle = Signal::derive(move || loaded.with(|choices| choices.as_ref()?.needs_later_edits.clone()));
    let submit = move |event| untrack(|| form.submit(&ctx, &event, blocked.get()));
    let awaited = Memo::new(move |_| {
        ctx.page.with(|page| page.awaited.iter().filter(|one| one.id != Some(ctx.account())).cloned().collect::<Vec<_>>())
    });
    let is_first = Signal::derive(move || ctx.page.with(ProposalPage::is_design));
    view! {
        <Dialog open wide=true title=Signal::derive(move || format!("Merge revision {}", revision.get()))>
            <form class="stack merge-form" on:submit=submit on:keydown=on_key>
                <p class="muted small">{move || own_board().map(|board| say_approvals(&board.reviews))}</p>
                {move || say_missing(&awaited.get()).map(|missing| view! { <Notice tone=Tone::Warning>{missing}</Notice> })}
                {move || gate.get().filter(needs_attention).map(|gate| view! { <GatePanel gate/> })}
                <SummaryField summary=form.summary is_first/>
                <Show when=move || loaded.with(Option::is_none) && fetch_error.with(Option::is_none)><Skeleton/></Show>
                <Show when=move || !is_first.get() && loaded.with(Option::is_some)><SummaryQuestion answer=form.today/></Show>
                <Show when=move || loaded.with(|choices| choices.as_ref().is_some_and(|choices| choices.asks_built))><BuiltQuestion chosen=form.built/></Show>
                {move || loaded.with(|choices| disagreement_list(&choices.as_ref()?.disagreements))}
                <MergePoints sorting=form.sorting/>
                <Show when=move || loaded.with(Option::is_some)><MergeTasks plans=form.plans/> <RecheckField plans=form.plans/></Show>
                <UnsentAnswers with_private=false except=moving/>
                <FailedActsWarning/>
                <CallError of=fetch_error/>
                <CallError of=form.merge.value()/>
                <CallError of=form.apart.value()/>
                <Show when=text_changed><TextChangedOptions pending=form.apart.pending() moving obstacle/></Show>
                {actions(&form, awaited, blocked)}
            </form>
        </Dialog>
    }
    .into_any()
}

fn actions(&MergeForm { revision, sorting, plans, merge, .. }: &MergeForm, awaited: Memo<Vec<Person>>, blocked: Signal<bool>) -> AnyView {
    let open = expect_context::<Dialogs>().merging;
    let label = move || match &awaited.get()[..] {
        [] => "Merge".to_owned(),
        [only] => format!("Merge without {}", only.name),
        _ => "Merge without them".to_owned(),
    };
    view! {
        <div class="actions">
            <Show when=move || revision.is_replaced.get()><NewerRevisionNotice shown=revision.number/></Show>
            <p class="muted small">{move || sorting.describe(plans.follow_ups().len())}</p>
            <button type="button" class="button quiet" on:click=move |_| open.set(false)>
                {move || if awaited.read().is_empty() { "Cancel" } else { "Wait" }}
            </button>
            <SubmitButton pending=merge.pending() blocked>{label}</SubmitButton>
        </div>
    }
    .into_any()
}

#[component]
fn SummaryField(summary: FieldDraft, is_first: Signal<bool>) -> impl IntoView {
    let question = move || if is_first.get() { "What was decided, and why? Readers see this first." } else { "What changed, and why?" };
    view! {
        <label class="field">
            <span class="label">{question}</span>
            <textarea
                class="input"
                required=true
                autofocus=true
                maxlength=MAX_SUMMARY.to_string()
                placeholder="Two sentences are enough."
                prop:value=summary.text
                on:input=move |event| summary.on_input(event)
            ></textarea>
        </label>
    }
    .into_any()
}

/// A merge cannot be undone, so Enter in a one-line field does not submit it. Ctrl Enter does.
fn on_key(event: KeyboardEvent) {
    if event.key() == "Enter" && event_target::<web_sys::Element>(&event).tag_name() == "INPUT" {
        event.prevent_default();
    }
    submit_on_enter(event);
}

/// Says whom a merge would go ahead without.
fn say_missing(awaited: &[Person]) -> Option<String> {
    let rest = if awaited.len() == 1 { "was asked and has" } else { "were asked and have" };
    (!awaited.is_empty()).then(|| format!("{} {rest} not answered.", list_names(awaited)))
}

/// Returns the callback that opens the design after a merge.
fn open_design(&MergeForm { summary, today, sorting, plans, .. }: &MergeForm) -> Callback<MergeResult> {
    let (ctx, open, toasts) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>().merging, expect_context::<Toasts>());
    let navigate = use_navigate();
    Effect::new(move || {
        if open.get() {
            // Fetches only the accepted page's code, so that the merge does not wait for that.
            spawn_local(async { drop(proposal_parts::accepted_data(String::new(), 0, None).await) });
        }
    });
    Callback::new(move |MergeResult { rest, .. }| {
        summary.discard();
        today.discard();
        sorting.discard();
        plans.discard();
        open.set(false);
        ctx.refresh();
        if rest.is_some() {
            toasts.show("Later changes moved to a new proposal.");
        }
        let (design, number) = ctx.page.with_untracked(|page| (page.design_number, page.number));
        ctx.routing.serve(number, false);
        navigate(&ctx.team.with_value(|team| links::design(team, design)), NavigateOptions::default());
    })
}

fn needs_attention(gate: &Gate) -> bool {
    gate.requirements.iter().any(|requirement| matches!(requirement.state, RequirementStatus::Unmet | RequirementStatus::Overridden))
}

fn text_differs_from_revision(gate: &Gate) -> bool {
    gate.requirements.iter().any(|requirement| requirement.name == RequirementName::TextAsRevised && !requirement.passes())
}
