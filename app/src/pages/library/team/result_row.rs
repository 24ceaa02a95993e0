//! One result of a search: a design or a comment. `app/editor/src/palette/result-row.ts` draws the same row.

use leptos::prelude::*;
use model::design::{DesignState, DesignSummary};
use model::search::SearchResult;
use model::status::Status;

use crate::components::{Avatar, Badge, DesignBadge, Icon, StatusBadge, Timestamp};
use crate::pages::frame::DesignName;

/// Changes whenever the row must be drawn again.
pub(super) fn row_key(result: &SearchResult) -> String {
    let SearchResult { design, link, title_html, detail_html, missing, .. } = result;
    let status = design.current.as_ref().map(|current| current.status).map_or("", Status::label);
    [link.as_str(), title_html, detail_html, &missing.join(" "), design.state.as_str(), status].join("\n")
}

#[component]
pub(super) fn ResultRow(result: SearchResult) -> impl IntoView {
    let SearchResult { team, design, comment, title_html, detail_html, missing, link, at, .. } = result;
    let badge = comment.is_none().then(|| status_badge(&design));
    let (mark, name, title_html, detail_html) = match comment {
        Some(comment) => (
            view! { <Icon name="message-square"/> }.into_any(),
            comment.by.name,
            format!("“{title_html}”"),
            comment_line(comment.is_review, &detail_html),
        ),
        None => (view! { <Avatar person=design.owner.clone() size="small"/> }.into_any(), design.owner.name, title_html, detail_html),
    };
    // The server escapes both lines, except for their marks.
    view! {
        <li class="found">
            {mark}
            <div class="found-name">
                <a class="open found-title" href=link inner_html=title_html></a>
                " "
                // The name arrives later, so it needs an element of its own to hydrate.
                <span class="found-from"><span><DesignName team number=design.number/></span> {format!(" · {name}")}</span>
            </div>
            <div class="found-line"><span class="snippet" inner_html=detail_html></span> " " {missing_words(missing)}</div>
            {badge}
            <span class="found-date"><Timestamp at/></span>
        </li>
    }
    .into_any()
}

fn comment_line(is_review: bool, quote_html: &str) -> String {
    match (is_review, quote_html) {
        (true, _) => "Summary of a review".into(),
        (false, "") => "Comment on the whole text".into(),
        (false, quote) => format!("Comment on “{quote}”"),
    }
}

fn missing_words(words: Vec<String>) -> AnyView {
    if words.is_empty() {
        return ().into_any();
    }
    let word = |(index, word): (usize, String)| view! { {if index == 0 { "Missing: " } else { ", " }} <s>{word}</s> };
    view! { <span class="found-missing">{words.into_iter().enumerate().map(word).collect_view()}</span> }.into_any()
}

/// A design without an accepted text has its proposal's status.
fn status_badge(design: &DesignSummary) -> AnyView {
    match (design.closed_as, &design.current) {
        (Some(closed_as), _) => view! { <Badge dotted=true text=closed_as.label()/> }.into_any(),
        (None, Some(current)) if design.state == DesignState::Proposed => view! { <StatusBadge status=current.status/> }.into_any(),
        _ => view! { <DesignBadge state=design.state/> }.into_any(),
    }
}
