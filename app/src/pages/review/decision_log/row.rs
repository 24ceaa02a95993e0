//! One decision in the list.

use leptos::prelude::*;
use model::decision_log::DecisionRow;

use crate::components::{Row, RowTime, StageBadge, author_mark};

pub(super) fn decision_row(row: DecisionRow) -> AnyView {
    let DecisionRow { link, title_html, from_html, author, summary_html, disagreed, risks, stage, at, dated, .. } = row;
    let status = view! { <StageBadge stage/> }.into_any();
    let marked = |html: String| view! { <span inner_html=html></span> }.into_any();
    let risks = (risks != 0).then(|| if risks == 1 { "1 risk".to_owned() } else { format!("{risks} risks") });
    let risks = risks.map(|risks| view! { " " <span class="risk-count">{risks}</span> });
    let disagreed = disagreed.map(|disagreed| format!(" {disagreed}"));
    let line = view! { {marked(summary_html)} {disagreed} {risks} }.into_any();
    let when = at.map_or_else(|| dated.into_any(), |at| view! { <RowTime at/> }.into_any());
    let (mark, title, from) = (author_mark(author), marked(title_html), marked(from_html));
    view! { <Row href=link mark title from line status when/> }.into_any()
}
