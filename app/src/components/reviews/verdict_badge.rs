//! A verdict as a badge.

use leptos::prelude::*;
use model::review::Verdict;

pub fn verdict_name(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Approve => "Approved",
        Verdict::RequestChanges => "Changes requested",
        Verdict::Comment => "Commented",
    }
}

#[component]
pub fn VerdictBadge(
    verdict: Verdict,
    /// Whether the verdict, if it is an approval, counts for nothing.
    is_uncounted: bool,
) -> impl IntoView {
    let (class, name) = match verdict {
        Verdict::Approve if is_uncounted => ("badge", "Approval not counted"),
        Verdict::Approve => ("badge dotted success", verdict_name(verdict)),
        Verdict::RequestChanges => ("badge dotted danger", verdict_name(verdict)),
        Verdict::Comment => ("badge dotted", verdict_name(verdict)),
    };
    view! { <span class=class>{name}</span> }
}
