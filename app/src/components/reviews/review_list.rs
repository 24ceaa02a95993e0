//! All reviews of a proposal, newest first, each with its status.

use leptos::prelude::*;
use leptos::web_sys::Element;
use model::approval::Uncounted;
use model::ids::AccountId;
use model::review::{Review, ReviewStatus};
use model::role::Role;

use super::review_actions::ReviewActions;
use crate::components::{Avatar, Icon, Timestamp, VerdictBadge, via_token};

#[component]
pub fn ReviewList(
    /// Newest first.
    reviews: Vec<Review>,
    me: AccountId,
    role: Role,
    /// Whether the list is unfolded, which outlasts a change of the reviews.
    is_open: RwSignal<bool>,
    /// Called after a review was withdrawn or dismissed.
    changed: Callback<()>,
) -> impl IntoView {
    let entry = move |review: Review| {
        let mine = review.by.id == Some(me);
        view! { <ReviewItem review mine role changed/> }
    };
    let count = format!("{} review{}", reviews.len(), if reviews.len() == 1 { "" } else { "s" });
    view! {
        <section class="reviews" id="reviews" aria-label="Reviews">
            <h2><Icon name="message-square"/>"Reviews"</h2>
            <details class="row-fold" open=is_open.get_untracked() on:toggle=move |event| is_open.set(event_target::<Element>(&event).has_attribute("open"))>
                <summary>{count}</summary>
                <ol class="plain">{reviews.into_iter().map(entry).collect_view()}</ol>
            </details>
        </section>
    }
    .into_any()
}

#[component]
fn ReviewItem(review: Review, mine: bool, role: Role, changed: Callback<()>) -> impl IntoView {
    let is_current = review.standing == ReviewStatus::Stands;
    // The style sheet strikes out the badge of a review that is not current.
    let is_uncounted = is_current && review.uncounted.is_some_and(Uncounted::is_total);
    let status_note = status_note(&review);
    let Review { id, by, revision, verdict, summary_html, at, carried_from, after_operator_reset, .. } = review;
    view! {
        <li class="review" id=format!("review-{id}") tabindex="-1" data-stands=is_current.to_string()>
            <div class="comment-head">
                <Avatar person=by.clone() size="small"/>
                <strong>{by.name}</strong>
                {via_token(by.via)}
                <VerdictBadge verdict is_uncounted/>
                <span class="muted small">"revision " {revision} {carried_suffix(carried_from)} " · " <Timestamp at/></span>
            </div>
            {(!summary_html.is_empty()).then(|| view! { <div class="prose comment translate" inner_html=summary_html></div> })}
            {status_note.map(|status_note| view! { <p class="muted small">{status_note}</p> })}
            {after_operator_reset.then(|| view! { <p class="muted small">"Given after the operator reset the reviewer’s password or sign-in."</p> })}
            <ReviewActions id may_withdraw=is_current && mine may_dismiss=is_current && !mine && role == Role::Admin changed/>
        </li>
    }
    .into_any()
}

/// Returns the suffix that names the revision an approval was carried forward from.
pub fn carried_suffix(from: Option<i32>) -> Option<String> {
    from.map(|from| format!(", carried forward from revision {from}"))
}

/// Explains why a review does not count, or returns `None` if it does.
fn status_note(review: &Review) -> Option<String> {
    match &review.standing {
        ReviewStatus::Stands | ReviewStatus::Barred(_) => review.uncounted.map(Uncounted::note),
        ReviewStatus::Replaced => Some("Replaced by a later review.".into()),
        ReviewStatus::Withdrawn => Some("Withdrawn.".into()),
        ReviewStatus::Dismissed { by, reason } => Some(format!("Dismissed by {}: {reason}", by.name)),
        ReviewStatus::Lapsed => Some("No longer counts: the reviewer left the team.".into()),
    }
}
