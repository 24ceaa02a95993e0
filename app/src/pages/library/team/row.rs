//! One design or found comment in the list.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::listing::{ListedRow, RowNote, When, Words};

use crate::components::{Icon, Row, RowTime, StageBadge, author_mark};

pub(super) fn listed_row(row: ListedRow) -> AnyView {
    let ListedRow { link, author, title, from, is_restricted, line, notes, stage, when, .. } = row;
    let (mark, status) = match stage {
        Some(stage) => (author_mark(author), view! { <StageBadge stage/> }.into_any()),
        None => (view! { <Icon name="message-square"/> }.into_any(), ().into_any()),
    };
    let lock = is_restricted.then(|| view! { <span role="img" aria-label="Restricted" title="Restricted"><Icon name="lock"/></span> });
    let (title, from) = (words(title), (lock, spell_out(&from)).into_any());
    let line = (words(line), notes.into_iter().map(|one| (" ", note(one))).collect_view()).into_any();
    let when = match when {
        When::At(at) => view! { <RowTime at/> }.into_any(),
        When::Dated(date) => date.into_any(),
    };
    view! { <Row href=link mark title from line status when/> }.into_any()
}

fn words(words: Words) -> AnyView {
    match words {
        Words::Plain(text) => view! { <span>{spell_out(&text)}</span> }.into_any(),
        // The server has escaped it, except for its marks.
        Words::Marked(html) => view! { <span class="snippet" inner_html=html></span> }.into_any(),
    }
}

fn note(note: RowNote) -> AnyView {
    match note {
        RowNote::Plain(text) => view! { <span>{text}</span> }.into_any(),
        RowNote::Link(text, href) => view! { <a class="above" href=href>{text}</a> }.into_any(),
        RowNote::RecheckOverdue => view! { <span class="overdue">"Re-check overdue"</span> }.into_any(),
        RowNote::Missing(words) => {
            let word = |(index, word): (usize, String)| view! { {if index == 0 { "Missing: " } else { ", " }} <s>{word}</s> };
            view! { <span class="found-missing">{words.into_iter().enumerate().map(word).collect_view()}</span> }.into_any()
        }
    }
}
