//! One proposal on Home.

use api::Operation;
use api::home::Nudge;
use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::home::{HomeRow, RowAction, Section, Urgency};
use model::ids::ProposalId;
use model::invisible::spell_out;

use super::done::{DoneButton, LastDone};
use crate::components::{Call, CallForm, Row, RowTime, StageBadge, Toasts, author_mark};
use crate::pages::frame::MergeWanted;

#[component]
pub(super) fn ProposalRow(row: Memo<HomeRow>, last_done: LastDone) -> impl IntoView {
    let (proposal, by, section) = row.with_untracked(|row| (row.proposal, row.by.clone(), row.section));
    let offered = Memo::new(move |_| row.with(|row| [row.second_action, row.action]));
    let turn = Memo::new(move |_| row.with(|row| row.turn));
    let href = Signal::derive(move || row.with(|row| row.link.clone()));
    let name = Signal::derive(move || row.with(|row| spell_out(&format!("{} {} {}", row.title, row.place, row.sentence))));
    let title = (move || row.with(|row| spell_out(&row.title))).into_any();
    let from = (move || row.with(|row| spell_out(&row.place))).into_any();
    let line = view! {
        <span class:asks=section == Section::NeedsYou>
            // The counter includes these rows too.
            {move || (section == Section::Ready && turn.get()).then(|| view! { <b>"Your turn · "</b> })}
            {move || row.with(|row| spell_out(&row.sentence))}
        </span>
    }
    .into_any();
    let status = (move || view! { <StageBadge stage=row.with(|row| row.stage)/> }).into_any();
    let actions = view! {
        {move || turn.get().then(|| view! { <DoneButton proposal last_done/> })}
        {move || offered.get().into_iter().flatten().map(|action| action_button(action, proposal, row)).collect_view()}
    }
    .into_any();
    let (mark, when) = (author_mark(Some(by)), (move || row.with(when)).into_any());
    view! { <Row href name mark title from line status when actions/> }
}

fn when(row: &HomeRow) -> AnyView {
    let Some((words, urgency)) = row.deadline.clone() else { return view! { <RowTime at=row.at/> }.into_any() };
    let class = match urgency {
        Urgency::Later => "",
        Urgency::Soon => "soon",
        Urgency::Late => "late",
    };
    view! { <span class=class>{words}</span> }.into_any()
}

fn action_button(action: RowAction, proposal: ProposalId, row: Memo<HomeRow>) -> AnyView {
    match action {
        // It only shows where the row's link leads.
        RowAction::Review => view! { <span class="button small" aria-hidden="true">"Review"</span> }.into_any(),
        RowAction::Merge => {
            let (MergeWanted(wanted), link) = (expect_context(), move || row.with(|row| row.link.clone()));
            // With one of these keys the link opens elsewhere, and the dialog would appear on a later visit.
            let want =
                move |click: MouseEvent| wanted.set((!(click.ctrl_key() || click.meta_key() || click.shift_key())).then_some(proposal));
            view! { <a class="button small above" href=link on:click=want>"Merge…"</a> }.into_any()
        }
        RowAction::Nudge => view! { <NudgeButton proposal/> }.into_any(),
        RowAction::Nudged => view! { <span class="small muted">"Nudged"</span> }.into_any(),
    }
}

#[component]
fn NudgeButton(proposal: ProposalId) -> impl IntoView {
    let call = Call::<Nudge>::new();
    toast_errors(call);
    view! {
        <CallForm to=call class="above">
            <input type="hidden" name="proposal" value=proposal.to_string()/>
            <button type="submit" class="button small" title="Remind them. Possible once a day.">"Nudge"</button>
        </CallForm>
    }
}

/// A row has no room for an error.
pub(super) fn toast_errors<F: Operation<Output = ()>>(call: Call<F>) {
    let toasts = expect_context::<Toasts>();
    Effect::new(move || {
        if let Some(Err(error)) = call.value().get() {
            toasts.show(error.to_string());
        }
    });
}
