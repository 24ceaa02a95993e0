//! What is left before the merge, in two lines each, then the overridden requirements, and folded away those that are met.

use leptos::prelude::*;
use model::gate::{Need, Requirement, RequirementName, RequirementStatus};

use super::authors_form::AuthorsForm;
use super::override_form::OverrideForm;
use super::part;
use super::requirement_links::requirement_link;
use crate::components::{Icon, RequirementRow, RowMore, Timestamp, gate_headline, override_notes};
use crate::pages::writing::proposal::context::ProposalPageContext;

#[component]
pub(super) fn MergeRequirements(
    /// Called after a successful action.
    changed: Callback<()>,
) -> impl IntoView {
    let page = expect_context::<ProposalPageContext>().page;
    let (left, all) = (part(|board| board.things_left.clone()), part(|board| board.gate.requirements.clone()));
    let headline = part(|board| match board.things_left.len() {
        0 => gate_headline(&board.gate),
        1 => "1 thing left before the merge".to_owned(),
        count => format!("{count} things left before the merge"),
    });
    let with_state =
        move |states: &[RequirementStatus]| all.get().into_iter().filter(|one| states.contains(&one.state)).collect::<Vec<_>>();
    let overridden = Memo::new(move |_| with_state(&[RequirementStatus::Overridden]));
    let met = Memo::new(move |_| with_state(&[RequirementStatus::Met, RequirementStatus::NotApplicable]));
    let met_row = move |requirement: Requirement| {
        let own = requirement.clone();
        view! { <RequirementRow requirement><OverrideForm requirement=own changed/></RequirementRow> }
    };
    view! {
        <section class="gate requirements" aria-label="Things left">
            <h2 class="gate-headline">{headline}</h2>
            <p class="next-step muted small">{move || page.with(|page| page.next.as_ref().map(|next| next.sentence.clone()))}</p>
            <ul class="plain needs">
                // Keyed, so that a half-written reason survives other people's reviews.
                <For each=move || left.with(|left| row_keys(left)) key=|key| *key let(key)><NeedRow key left all changed/></For>
                {move || overridden.get().into_iter().map(|requirement| overridden_row(requirement, changed)).collect_view()}
            </ul>
            <LaterChecks left all/>
            <details class="met">
                <summary><Icon name="circle-check"/>"Everything else"</summary>
                <ul class="plain">{move || met.get().into_iter().map(met_row).collect_view()}</ul>
            </details>
        </section>
    }
    .into_any()
}

/// A draft has one thing left, but its authors can prepare for what the gate will ask once it is sent.
#[component]
fn LaterChecks(left: Memo<Vec<Need>>, all: Memo<Vec<Requirement>>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let later = Memo::new(move |_| {
        let is_draft = left.with(|left| left.iter().any(|need| need.requirement == RequirementName::InReview));
        let comes_with_sending = |name| matches!(name, RequirementName::InReview | RequirementName::TextAsRevised);
        all.get().into_iter().filter(|one| is_draft && !one.passes() && !comes_with_sending(one.name)).collect::<Vec<_>>()
    });
    let row = move |requirement: Requirement| {
        let link = requirement_link(&requirement, &ctx);
        view! { <RequirementRow requirement><p>{link}</p></RequirementRow> }
    };
    view! {
        <Show when=move || later.with(|later| !later.is_empty())>
            <details class="later">
                <summary><Icon name="clock"/>"After that"</summary>
                <ul class="plain">{move || later.get().into_iter().map(row).collect_view()}</ul>
            </details>
        </Show>
    }
    .into_any()
}

#[component]
fn NeedRow(key: (RequirementName, usize), left: Memo<Vec<Need>>, all: Memo<Vec<Requirement>>, changed: Callback<()>) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (name, rank) = key;
    let need = Memo::new(move |_| left.with(|left| left.iter().filter(|need| need.requirement == name).nth(rank).cloned()));
    let (words, detail) = (move || need.get().map(|need| need.words), move || need.get().map(|need| need.detail));
    let requirement = Memo::new(move |_| all.with(|all| all.iter().find(|one| one.name == name).cloned().map(Requirement::for_page)));
    let returned = part(|board| board.returned.clone());
    // A draft lists only that it must be sent, and its authors can be named before that.
    let naming = move || {
        let returned = returned.get().filter(|_| matches!(name, RequirementName::AuthorsKnown | RequirementName::InReview))?;
        Some(view! { <AuthorsForm returned proposal=ctx.margin.proposal changed/> })
    };
    let explanation = move || {
        let Requirement { why, who, until, .. } = requirement.get()?;
        let until = until.map(|at| view! { " For you, that is " <Timestamp at record=true/> "." });
        Some(view! { <p>{why} {until}</p> <p class="muted">{who}</p> })
    };
    let overriding = requirement.get_untracked().map(|requirement| view! { <OverrideForm requirement changed/> });
    let about = Signal::derive(move || words().unwrap_or_default());
    view! {
        <li data-state="unmet">
            <Icon name="circle-dot"/>
            <div>
                <p class="need"><strong><span class="aside">"Not met: "</span>{words}</strong> {move || requirement_link(&requirement.get()?, &ctx)}</p>
                <p class="muted cut">{detail}</p>
                <RowMore about>{explanation} {overriding}</RowMore>
                {naming}
            </div>
        </li>
    }
    .into_any()
}

/// Names each row by its requirement and its rank in that, because its words change with every approval.
fn row_keys(left: &[Need]) -> Vec<(RequirementName, usize)> {
    let rank = |at: usize| left[..at].iter().filter(|earlier| earlier.requirement == left[at].requirement).count();
    (0..left.len()).map(|at| (left[at].requirement, rank(at))).collect()
}

fn overridden_row(requirement: Requirement, changed: Callback<()>) -> AnyView {
    let requirement = requirement.for_page();
    let (title, why) = (requirement.name.unmet_title(), requirement.why.clone());
    let notes = override_notes(&requirement, false);
    view! {
        <li data-state="overridden">
            <Icon name="shield"/>
            <div>
                <p class="need"><strong>{title}</strong></p>
                {notes}
                <RowMore about=title.to_owned()><p>{why}</p> <OverrideForm requirement changed/></RowMore>
            </div>
        </li>
    }
    .into_any()
}
