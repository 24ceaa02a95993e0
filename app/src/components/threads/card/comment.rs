//! A comment with its author, time, reactions and edit form.

use api::threads::EditComment;
use leptos::html::Textarea;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::CommentId;
use model::thread::{Comment, Thread};

use super::edit_history::EditHistoryDialog;
use super::line::KindTag;
use super::passage::ThreadPassage;
use super::reactions::ReactionList;
use super::state::Card;
use crate::components::forms::field_draft::on_stored_draft;
use crate::components::threads::margin::MarginState;
use crate::components::ui::focus::{focus_after_render, focus_field};
use crate::components::{
    Avatar, Call, CallError, CallForm, CommentField, FieldDraft, Icon, Timestamp, comment_words, lacks_picture, via_token,
};
use crate::{backend, editor};

#[component]
pub(super) fn CommentView(comment: Comment, thread: Memo<Thread>) -> impl IntoView {
    let (editing, typed) = (RwSignal::new(false), StoredValue::new(None::<String>));
    let Comment { id, by, at, mine, outcome, is_provisional, .. } = comment.clone();
    let pressed = StoredValue::new(false);
    let starts = thread.with_untracked(|thread| thread.suggestion.is_none() && thread.comments.first().is_some_and(|first| first.id == id));
    let now = Memo::new(move |before: Option<&Comment>| {
        let now = thread.with(|thread| thread.comments.iter().find(|comment| comment.id == id).cloned());
        now.or_else(|| before.cloned()).unwrap_or_else(|| comment.clone())
    });
    if mine {
        on_stored_draft(draft_key(id), Box::new(move |_| start_editing(now, typed, editing)));
    }
    let edit = move |()| {
        pressed.set_value(true);
        start_editing(now, typed, editing);
    };
    let edited = Memo::new(move |_| now.with(|now| now.edited.is_some()));
    let html = Memo::new(move |_| now.with(|now| now.html.clone()));
    let body = move || now.with_untracked(|now| now.body.clone());
    // "You via Nora" would puzzle Nora, who continues as somebody else.
    let says_you = mine && (by.via.is_none() || backend::acting().is_none());
    let is_draft = move || now.with(|now| now.draft);
    let unpublished =
        move || view! { <span class="comment-when" class:draft=is_draft>{if is_draft() { "Not sent" } else { "posting…" }}</span> };
    view! {
        <li class="comment" class:mine=mine class:provisional=is_provisional id=format!("comment-{id}") tabindex="-1">
            <div class="comment-head">
                <Avatar person=by.clone() size="small"/>
                <strong>{if says_you { "You".to_owned() } else { by.name }}</strong>
                {(starts && thread.read_untracked().is_note()).then(|| view! { " " <span class="asks">{if says_you { "ask" } else { "asks" }}</span> })}
                {via_token(by.via)}
                {starts.then_some(move || view! { <KindTag kind=thread.with(|thread| thread.kind)/> })}
                {outcome.map(|outcome| view! { <span class="badge tag outcome" data-outcome=outcome.as_str()>{outcome.label()}</span> })}
                <Show when=move || !is_draft() && !is_provisional fallback=unpublished>
                    <span class="comment-when">
                        <a class="comment-link" href=format!("#comment-{id}") data-noscroll="">
                            <span class="aside">"Link to this comment, "</span>
                            <Timestamp at/>
                        </a>
                        <Show when=move || edited.get()><EditedLink id/></Show>
                    </span>
                </Show>
            </div>
            {move || {
                if editing.get() {
                    view! { <EditForm id body=body() as_typed=typed.get_value() editing pressed=pressed.get_value()/> }.into_any()
                } else {
                    view! { <div class="prose comment translate" inner_html=html></div> }.into_any()
                }
            }}
            <CommentTools id now editing on_edit=Callback::new(edit)/>
            {starts.then(|| view! { <ThreadPassage thread/> })}
        </li>
    }
    .into_any()
}

/// Opens the edit form, once it is known what was typed for the comment.
fn start_editing(comment: Memo<Comment>, typed: StoredValue<Option<String>>, editing: RwSignal<bool>) {
    let Some(body) = comment.try_with_untracked(|comment| comment.body.clone()) else { return };
    spawn_local(async move {
        let words = editor::typed_comment(&body).await;
        // A second click must not mount the form again, and the page may have been left.
        if editing.try_get_untracked() == Some(false) {
            typed.set_value(words);
            editing.set(true);
        }
    });
}

/// Opens the edit history. The dialog stays mounted afterwards, so that the focus can return from it.
#[component]
fn EditedLink(id: CommentId) -> impl IntoView {
    let open = RwSignal::new(false);
    let was_opened = Memo::new(move |before| before == Some(&true) || open.get());
    view! {
        <button type="button" class="comment-link" aria-haspopup="dialog" on:click=move |_| open.set(true)>"edited"</button>
        <Show when=move || was_opened.get()><EditHistoryDialog id open/></Show>
    }
    .into_any()
}

/// The comment's reactions, and the buttons that add one and that edit it.
#[component]
fn CommentTools(id: CommentId, now: Memo<Comment>, editing: RwSignal<bool>, on_edit: Callback<()>) -> impl IntoView {
    let card = expect_context::<Card>();
    let choosing = RwSignal::new(false);
    let summaries = Memo::new(move |_| now.with(|now| now.reactions.clone()));
    // Stays mounted once shown, because the user who removes the last reaction still has the focus here.
    let shown = Memo::new(move |before| before == Some(&true) || choosing.get() || summaries.with(|summaries| !summaries.is_empty()));
    let edit = now.with_untracked(|now| now.mine).then(|| {
        view! {
            <button type="button" class="button quiet square compact comment-edit" aria-label="Edit" title="Edit" on:click=move |_| on_edit.run(())>
                <Icon name="pencil"/>
            </button>
        }
    });
    view! {
        <div class="signs">
            <Show when=move || shown.get()><ReactionList id summaries choosing/></Show>
            <div class="comment-tools" inert=now.with_untracked(|now| now.is_provisional) hidden=move || !card.read().user.may_discuss || editing.get()>
                <button
                    type="button"
                    class="button quiet square compact sign-choice"
                    aria-label="React"
                    title="React"
                    hidden=move || now.with(|now| now.draft)
                    aria-expanded=move || choosing.get().to_string()
                    on:click=move |_| choosing.update(|choosing| *choosing = !*choosing)
                >
                    <Icon name="smile-plus"/>
                </button>
                {edit}
            </div>
        </div>
    }
    .into_any()
}

/// Returns the draft key for editing a comment.
fn draft_key(id: CommentId) -> String {
    format!("comment {id}")
}

/// The form that replaces a comment while it is being edited. It takes the focus if the user `pressed` Edit, but not when it opens with a
/// stored draft. A comment that is not known `as_typed` is edited as Markdown, and sent as it stands.
#[component]
fn EditForm(id: CommentId, body: String, as_typed: Option<String>, editing: RwSignal<bool>, pressed: bool) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let edit = Call::<EditComment>::new();
    let is_draft = |comment: &Comment| comment.draft && comment.id == id;
    let draft = margin.threads.with_untracked(|all| all.iter().flat_map(|thread| &thread.comments).any(is_draft));
    let needs_writing = as_typed.is_some();
    let (text_input, typed) = (NodeRef::<Textarea>::new(), FieldDraft::new(draft_key(id), as_typed.unwrap_or(body)));
    if pressed {
        text_input.on_load(move |_| focus_field(text_input));
    }
    // Returns the focus to the Edit button.
    let close = move || {
        typed.discard();
        editing.set(false);
        focus_after_render(move || document().query_selector(&format!("[id='comment-{id}'] .comment-edit")).ok().flatten());
    };
    Effect::new(move |_| {
        if matches!(edit.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
            close();
        }
    });
    view! {
        <CallForm to=edit class="thread-form" has_shortcut=true>
            <input type="hidden" name="comment" value=id.to_string()/>
            <CommentField text=typed.text>
                <textarea
                    class="input"
                    name="body"
                    aria-label="Your comment"
                    data-comment=needs_writing
                    required=move || lacks_picture(typed.text)
                    node_ref=text_input
                    prop:value=move || comment_words(typed.text)
                    on:input=move |event| typed.on_input(event)
                ></textarea>
            </CommentField>
            <CallError of=edit.value()/>
            {(!draft).then(|| view! { <p class="muted small">"Earlier wordings stay visible under “edited”."</p> })}
            <div class="line">
                <button class="button soft compact" disabled=move || edit.pending().get()>"Save"</button>
                <button type="button" class="button quiet compact" on:click=move |_| close()>"Cancel"</button>
            </div>
        </CallForm>
    }
    .into_any()
}
