//! A debate's card: the objection, the answers and what they changed.

use api::threads::{Reply, ResolveThread};
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use model::debate::{Debate, Standing};
use model::ids::ThreadId;
use model::thread::{Comment, Kind};

use super::Margin;
use super::lines::{Rows, heading, top_of};
use super::question::QuestionField;
use crate::components::{Avatar, Call, CallError, CallForm, FieldDraft, Icon, KindTag, SubmitButton, Timestamp, via_token};
use crate::editor;
use crate::pages::links;
use crate::pages::signing_in::auth::on_success;

#[component]
pub(super) fn DebateCard(margin: Margin, first: Debate, shown: Memo<Option<Debate>>, rows: Rows) -> impl IntoView {
    let Debate { mark, kind, version, quote, change, .. } = first.clone();
    let (id, place) = (mark.thread, mark.place);
    let debate = Memo::new(move |_| shown.get().filter(|debate| debate.mark.thread == id).unwrap_or_else(|| first.clone()));
    let title = move || debate.with(|debate| heading(&debate.mark));
    let review = if version == 1 { "the first review".to_owned() } else { format!("amendment v{version}") };
    let standing = match mark.standing {
        Standing::Settled => format!("Settled in {review}"),
        Standing::LeftOpen => format!("Not settled in {review}"),
        Standing::Asked => format!("Asked after {review}"),
    };
    let record = margin.team.with_value(|team| links::decision(team, margin.number, version));
    Effect::new(move || editor::focus_in_place(&format!("thread-{id}")));
    let close = move || {
        editor::focus_in_place(&format!("why-{id}"));
        margin.opened.set(None);
    };
    let comments = move || {
        let comments = debate.get().comments.into_iter().enumerate();
        comments.map(|(index, comment)| comment_view(comment, (index == 0).then_some(kind))).collect_view()
    };
    let is_gone = place.is_none_or(|(from, to)| from == to);
    let quote = (is_gone && change.is_none() && !quote.is_empty()).then(|| view! { <p class="excerpt point-diff"><del>{quote}</del></p> });
    let change = change.map(|html| view! { <div class="excerpt point-diff" role="group" aria-label="What changed" inner_html=html></div> });
    view! {
        <section
            class="debate"
            class:unplaced=place.is_none()
            id=format!("thread-{id}")
            aria-label=title
            tabindex="-1"
            style=("--top", move || top_of(rows, id))
            on:keydown=move |event: KeyboardEvent| if event.key() == "Escape" { close(); }
        >
            <header>
                <h2>{title}</h2>
                <a href=record>{standing}</a>
                <button type="button" class="button quiet square compact" aria-label="Close" on:click=move |_| close()><Icon name="x"/></button>
            </header>
            <ol class="plain">{comments}</ol>
            {quote}
            {change}
            {margin.may_ask.then(|| view! { <CardActions margin debate/> })}
        </section>
    }
    .into_any()
}

fn comment_view(Comment { by, html, at, outcome, .. }: Comment, kind: Option<Kind>) -> AnyView {
    let (name, via) = (by.name.clone(), via_token(by.via.clone()));
    view! {
        <li class="comment">
            <div class="comment-head">
                <Avatar person=by size="small"/>
                <strong>{name}</strong>
                {via}
                {kind.map(|kind| view! { <KindTag kind/> })}
                {outcome.map(|outcome| view! { <span class="badge tag outcome" data-outcome=outcome.as_str()>{outcome.label()}</span> })}
                <span class="comment-when"><Timestamp at/></span>
            </div>
            <div class="prose comment" inner_html=html></div>
        </li>
    }
    .into_any()
}

#[component]
fn CardActions(margin: Margin, debate: Memo<Debate>) -> impl IntoView {
    let mark = debate.with_untracked(|debate| debate.mark.clone());
    let (thread, at, is_question) = (mark.thread, mark.place.map(|(from, _)| from), mark.standing == Standing::Asked);
    let (writing, resolve) = (RwSignal::new(false), Call::<ResolveThread>::new());
    on_success(resolve.value().into(), move |()| margin.refetch());
    let buttons = move || {
        let may_resolve = is_question && debate.with(|debate| !debate.mark.resolved);
        view! {
            <div class="line">
                <button type="button" class="button compact" on:click=move |_| writing.set(true)>{if is_question { "Reply" } else { "Ask" }}</button>
                {may_resolve.then(|| view! {
                    <button type="button" class="button compact" on:click=move |_| resolve.send(&ResolveThread { thread, resolved: true })>"Resolve"</button>
                })}
                {(margin.proposing.allowed && at.is_some()).then(|| view! {
                    <button type="button" class="button compact" on:click=move |_| margin.proposing.start(at)>"Propose a change here"</button>
                })}
            </div>
        }
    };
    view! {
        <Show when=move || writing.get() fallback=buttons><ReplyForm margin thread writing/></Show>
        <CallError of=resolve.value()/>
    }
    .into_any()
}

#[component]
fn ReplyForm(margin: Margin, thread: ThreadId, writing: RwSignal<bool>) -> impl IntoView {
    let (reply, typed) = (Call::<Reply>::new(), FieldDraft::new(format!("ask {thread}"), String::new()));
    let close = move || {
        typed.discard();
        editor::focus_in_place(&format!("thread-{thread}"));
        writing.set(false);
    };
    on_success(reply.value().into(), move |_| {
        margin.refetch();
        close();
    });
    view! {
        <CallForm to=reply class="stack tight">
            <input type="hidden" name="thread" value=thread.to_string()/>
            <QuestionField typed label="Your comment" hint="Everyone who commented here is notified."/>
            <CallError of=reply.value()/>
            <div class="line">
                <SubmitButton pending=reply.pending() class="soft compact">"Send"</SubmitButton>
                <button type="button" class="button quiet compact" on:click=move |_| close()>"Cancel"</button>
            </div>
        </CallForm>
    }
    .into_any()
}
