//! The authors' answers that go out with a revision or a merge.

use leptos::prelude::*;
use model::ids::{CommentId, ThreadId};
use model::thread::{Comment, Outcome, Thread};

use crate::components::{MarginState, first_words, plain_words};

/// Returns what [`UnsentAnswers`] lists, so that the server can refuse if another answer has come since.
pub(super) fn listed_answers(margin: &MarginState) -> Vec<CommentId> {
    margin
        .threads
        .with_untracked(|all| all.iter().flat_map(|thread| &thread.comments).filter(|one| one.is_shared).map(|one| one.id).collect())
}

#[component]
pub(super) fn UnsentAnswers(
    /// Whether the user's private answers go too, as they do with a revision.
    with_private: bool,
    /// The comments whose answers stay unsent.
    #[prop(optional, into)]
    except: Signal<Vec<ThreadId>>,
) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let row = move |thread: &Thread, answer: &Comment| {
        let goes = (answer.is_shared || (with_private && answer.draft)) && !except.read().contains(&thread.id);
        let outcome = answer.outcome.filter(|outcome| goes && *outcome != Outcome::NotYet)?;
        let (name, point) = (if answer.mine { "You".to_owned() } else { answer.by.name.clone() }, format!("“{}”", first_words(thread)));
        let carried = if outcome == Outcome::Done { margin.carried_html(thread.id) } else { Vec::new() };
        Some(
            view! {
                <li>
                    <strong>{name}</strong> " "
                    <span class="badge tag outcome" data-outcome=outcome.as_str()>{outcome.label()}</span> " "
                    {plain_words(answer)} " " <span class="muted">{point}</span>
                    {carried.into_iter().map(|html| view! { <p class="excerpt" inner_html=html></p> }).collect_view()}
                </li>
            }
            .into_any(),
        )
    };
    move || {
        let rows: Vec<AnyView> = margin
            .threads
            .with(|all| all.iter().flat_map(|thread| thread.comments.iter().filter_map(move |one| row(thread, one))).collect());
        let heading = if rows.len() == 1 { "This answer goes with it" } else { "These answers go with it" };
        (!rows.is_empty()).then(
            || view! { <section class="unsent-answers"><h3>{heading}</h3> <ul class="plain" aria-label="Answers">{rows}</ul></section> },
        )
    }
}
