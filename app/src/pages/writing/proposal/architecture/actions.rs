//! The buttons of a finding: the answers to its question, and "Accept". They edit the live text for an author, and suggest for others.

use api::architectures::{AcceptFinding, AnswerFinding};
use leptos::ev::{KeyboardEvent, MouseEvent, SubmitEvent};
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_navigate, use_query_map};
use model::architecture::FindingActions;
use model::architecture_edit::{ArchitectureEdit, FindingName};
use model::error::Result;
use model::proposal::ProposalPage;
use model::proposal::mode::clicks_edit;
use model::revision::ComparisonSide;

use crate::components::{Call, CallError, SubmitButton, Toasts, focus_id, reveal_first, use_hydrated};
use crate::editor;
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::initial_data::text_side_param;

/// What the buttons share. It outlives each analysis.
#[derive(Clone, Copy)]
pub(super) struct FindingClicks {
    /// Notified when a click has edited the text that is shown.
    pub edited: Trigger,
    /// Whether the user may click, in the text that is shown.
    is_offered: Memo<bool>,
    on_edit: Callback<()>,
    /// How many other findings, and how many questions, have buttons.
    counts: StoredValue<[u32; 2]>,
    /// The one whose click is being shown.
    clicked: StoredValue<Option<Position>>,
}

/// Questions are counted by themselves, because an answer can add a finding above them.
#[derive(Clone, Copy)]
struct Position {
    is_question: bool,
    index: u32,
}

impl Position {
    fn id(self, part: &str) -> String {
        format!("{part}-{}{}", if self.is_question { "q" } else { "" }, self.index)
    }
}

impl FindingClicks {
    pub fn provide() -> Self {
        let ctx = expect_context::<ProposalPageContext>();
        let (query, navigate, toasts, edited) = (use_query_map(), use_navigate(), use_context::<Toasts>(), Trigger::new());
        // Older texts have findings that nobody can act on any more.
        let is_offered = Memo::new(move |_| {
            let is_current = [ComparisonSide::Live, ComparisonSide::Revision(ctx.newest_revision())].contains(&query.with(text_side_param));
            is_current && ctx.page.with(ProposalPage::can_suggest)
        });
        let on_edit = Callback::new(move |()| {
            if let Some(toasts) = toasts {
                toasts.show("Written into the latest text.");
            }
            ctx.refresh();
            let mut live = query.get_untracked();
            if text_side_param(&live) == ComparisonSide::Live {
                return edited.notify();
            }
            live.remove("text");
            let address = format!("{}{}", ctx.url("architecture"), live.to_query_string());
            navigate(&address, NavigateOptions { scroll: false, ..NavigateOptions::default() });
        });
        let clicks = Self { edited, is_offered, on_edit, counts: StoredValue::default(), clicked: StoredValue::new(None) };
        provide_context(clicks);
        clicks
    }

    /// Call before an analysis is rendered. After a click, the finding that takes the clicked one's place gets the focus.
    pub fn start_analysis(self) {
        self.counts.set_value([0, 0]);
        if let Some(clicked) = self.clicked.try_update_value(Option::take).flatten() {
            request_animation_frame(move || {
                let counts = self.counts.try_get_value().unwrap_or_default();
                let nearest = |is_question: bool| {
                    Some(Position { is_question, index: clicked.index.min(counts[usize::from(is_question)].checked_sub(1)?) })
                };
                if let Some(next) = nearest(clicked.is_question).or_else(|| nearest(!clicked.is_question)) {
                    editor::focus_in_place(&next.id("finding"));
                }
            });
        }
    }
}

#[component]
pub(super) fn FindingButtons(actions: FindingActions, title: String) -> impl IntoView {
    let Some(clicks) = use_context::<FindingClicks>() else { return ().into_any() };
    let has_buttons = actions.can_accept || !actions.answers.is_empty();
    let is_question = !actions.answers.is_empty();
    let position = Position { is_question, index: clicks.counts.get_value()[usize::from(is_question)] };
    clicks.counts.update_value(|counts| counts[usize::from(is_question)] += u32::from(has_buttons));
    // A closure is built anew for each analysis, so a reason that was typed never moves to another finding.
    (move || (has_buttons && clicks.is_offered.get()).then(|| buttons(actions.clone(), &title, position, clicks))).into_any()
}

/// The buttons stay on the screen while the next analysis loads, after their signals are disposed. Hence every `try_`.
fn buttons(actions: FindingActions, title: &str, position: Position, clicks: FindingClicks) -> AnyView {
    let ctx = expect_context::<ProposalPageContext>();
    let FindingActions { rule, noun, element, answers, can_accept } = actions;
    let label = if can_accept { format!("{title}: {element}") } else { title.to_owned() };
    let (proposal, finding) = (ctx.margin.proposal, StoredValue::new(FindingName { rule, noun, element }));
    let (answer, accept, hydrated) = (Call::<AnswerFinding>::new(), Call::<AcceptFinding>::new(), use_hydrated());
    let (outcome, is_asking) = (RwSignal::new(None::<Result<ArchitectureEdit>>), RwSignal::new(false));
    for value in [answer.value(), accept.value()] {
        let on_response = move |response: &Option<Result<ArchitectureEdit>>| {
            match response {
                Some(Ok(ArchitectureEdit { suggestion: None })) => {
                    clicks.clicked.set_value(Some(position));
                    return clicks.on_edit.run(());
                }
                Some(Ok(_)) if is_asking.get_untracked() => close_form(is_asking, position),
                _ => {}
            }
            outcome.set(response.clone());
        };
        Effect::watch(move || value.get(), move |response, _, _| on_response(response), false);
    }
    let disabled = move || hydrated.try_get() == Some(false);
    let answer_button = move |(label, words): (String, String)| {
        let send = move |event: MouseEvent| {
            // The second half of a double click may land on the next question.
            if event.detail() < 2 {
                finding.try_with_value(|finding| answer.send(&AnswerFinding { proposal, finding: finding.clone(), words: words.clone() }));
            }
        };
        view! { <button type="button" class="button compact" disabled=disabled on:click=send>{label}</button> }
    };
    let ask = move |_| {
        is_asking.set(true);
        reveal_first(format!("[id='{}']", position.id("reason")));
    };
    let accept_button = can_accept.then(|| {
        let (id, expanded) = (position.id("accept"), move || if is_asking.try_get() == Some(true) { "true" } else { "false" });
        view! { <button type="button" class="button compact" id=id disabled=disabled aria-expanded=expanded on:click=ask>"Accept"</button> }
    });
    let send_reason = Callback::new(move |reason| accept.send(&AcceptFinding { proposal, finding: finding.get_value(), reason }));
    let suggested = move || {
        let address = ctx.url(&format!("read?thread={}", outcome.try_get()??.ok()?.suggestion?));
        Some(view! { "Suggested to the authors. " <a href=address>"See the suggestion"</a> })
    };
    view! {
        <div class="finding-actions" id=position.id("finding") role="group" aria-label=label tabindex="-1">
            <div class="line">{answers.into_iter().map(answer_button).collect_view()} {accept_button}</div>
            {move || is_asking.try_get()?.then(|| reason_form(position, is_asking, accept.pending(), send_reason))}
            <p class="small" role="status">{suggested}</p>
            {move || outcome.try_get().map(|outcome| view! { <CallError of=Signal::stored(outcome)/> })}
        </div>
    }
    .into_any()
}

fn close_form(is_asking: RwSignal<bool>, position: Position) {
    is_asking.set(false);
    focus_id(position.id("accept"));
}

fn reason_form(position: Position, is_asking: RwSignal<bool>, pending: ReadSignal<bool>, send: Callback<String>) -> AnyView {
    let ctx = expect_context::<ProposalPageContext>();
    let (id, reason) = (position.id("reason"), StoredValue::new(String::new()));
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        reason.try_with_value(|reason| send.try_run(reason.clone()));
    };
    let escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" && !event.is_composing() {
            close_form(is_asking, position);
        }
    };
    let verb = if ctx.page.with_untracked(|page| clicks_edit(page, ctx.account())) { "Accept the risk" } else { "Suggest accepting it" };
    view! {
        <form class="stack tight" on:submit=submit on:keydown=escape>
            <div class="field">
                <label for=id.clone()>"Why is this risk acceptable?"</label>
                <input class="input" id=id required maxlength="500" autocomplete="off" on:input:target=move |event| reason.set_value(event.target().value())/>
            </div>
            <div class="line">
                <SubmitButton pending class="primary compact">{verb}</SubmitButton>
                <button type="button" class="button quiet compact" on:click=move |_| close_form(is_asking, position)>"Cancel"</button>
            </div>
        </form>
    }
    .into_any()
}
