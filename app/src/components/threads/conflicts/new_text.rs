//! The form in which a conflict's passage is written anew. Like a suggestion's, it holds visible words, whose signs are read as typed.

use api::conflicts::{GetConflictSource, ResolveConflict};
use leptos::ev::SubmitEvent;
use leptos::html::Textarea;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::conflict::{Conflict, Resolution, without_blank_edges};
use model::error::Result;
use model::ids::ProposalId;

use crate::components::threads::margin::MarginState;
use crate::components::{FieldDraft, Refetchable, focus_field, focus_id, submit_on_enter};
use crate::{backend, editor};

/// The first line of the stored draft, which says what the field holds. The draft is empty while the form is closed.
const WORDS: &str = "words\n";
const MARKDOWN: &str = "markdown\n";

#[derive(Clone, Copy)]
pub(super) struct NewText {
    proposal: ProposalId,
    conflict: Memo<Conflict>,
    conflicts: Refetchable<Vec<Conflict>>,
    draft: FieldDraft,
    field: NodeRef<Textarea>,
    pub is_busy: RwSignal<bool>,
    /// How the last step ended.
    pub outcome: RwSignal<Option<Result<()>>>,
}

impl NewText {
    pub fn new(proposal: ProposalId, conflict: Memo<Conflict>, conflicts: Refetchable<Vec<Conflict>>) -> Self {
        let draft = FieldDraft::new(draft_key(proposal, conflict), String::new());
        Self { proposal, conflict, conflicts, draft, field: NodeRef::new(), is_busy: RwSignal::new(false), outcome: RwSignal::new(None) }
    }

    pub fn is_open(self) -> bool {
        !self.draft.text.with(String::is_empty)
    }

    /// A passage without visible words, such as a link's definition, opens as Markdown.
    pub fn open(self) {
        let request = self.source_request();
        self.run(async move {
            let source = backend::call(request).await?;
            let words = editor::conflict_words(&source).await?;
            Ok(Some(if words.is_empty() { [MARKDOWN, without_blank_edges(&source.source)].concat() } else { [WORDS, &words].concat() }))
        });
    }

    fn is_markdown(self) -> bool {
        self.draft.text.with(|draft| draft.starts_with(MARKDOWN))
    }

    fn typed(self) -> String {
        self.draft.text.with(|draft| draft.split_once('\n').map_or_default(|(_, typed)| typed.to_owned()))
    }

    fn set_typed(self, typed: &str) {
        self.draft.set([if untrack(|| self.is_markdown()) { MARKDOWN } else { WORDS }, typed].concat());
    }

    fn switch_to_markdown(self) {
        let (request, typed) = (self.source_request(), untrack(|| self.typed()));
        self.run(async move {
            let (_, markdown) = editor::reword_conflict(&backend::call(request).await?, &typed).await?;
            Ok(Some([MARKDOWN, without_blank_edges(&markdown)].concat()))
        });
    }

    fn save(self) {
        let (request, key) = (self.source_request(), draft_key(self.proposal, self.conflict));
        let (typed, is_markdown) = untrack(|| (self.typed(), self.is_markdown()));
        let Conflict { id, mine, .. } = self.conflict.get_untracked();
        self.run(async move {
            // An empty text removes the passage, with its markup.
            let resolution = if is_markdown || typed.trim().is_empty() {
                Resolution::New(typed)
            } else {
                Resolution::Typed(editor::reword_conflict(&backend::call(request).await?, &typed).await?.0)
            };
            backend::call(ResolveConflict { proposal: self.proposal, conflict: id, resolution, mine }).await?;
            // By its key, because a hint may have removed the card already.
            editor::keep_field(&key, "");
            Ok(None)
        });
    }

    fn cancel(self) {
        self.draft.discard();
        self.outcome.set(None);
        focus_id(format!("thread-{}", self.conflict.with_untracked(|conflict| conflict.id)));
    }

    fn source_request(self) -> GetConflictSource {
        GetConflictSource { proposal: self.proposal, conflict: self.conflict.with_untracked(|conflict| conflict.id) }
    }

    /// Runs a step, which may return a new draft. Refetches after an error too, which means that the card is out of date.
    fn run(self, step: impl Future<Output = Result<Option<String>>> + 'static) {
        self.is_busy.set(true);
        spawn_local(async move {
            let result = step.await;
            if self.is_busy.is_disposed() {
                return;
            }
            if let Ok(Some(draft)) = &result {
                self.draft.set(draft.clone());
                focus_field(self.field);
            }
            self.outcome.set(Some(result.map(drop)));
            self.is_busy.set(false);
            self.conflicts.refetch();
        });
    }
}

fn draft_key(proposal: ProposalId, conflict: Memo<Conflict>) -> String {
    conflict.with_untracked(|conflict| format!("conflict {proposal} {}", conflict.id))
}

#[component]
pub(super) fn NewTextForm(new_text: NewText, disabled: Memo<bool>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        new_text.save();
    };
    // A stored draft opens the form without the click that asks a reviewer whether to become an author.
    let ask_reviewer = move |event| {
        margin.user.agrees_to_write(&event);
    };
    view! {
        <form class="thread-form" on:submit=submit on:keydown=submit_on_enter>
            <textarea
                class="input"
                rows="4"
                aria-label=move || if new_text.is_markdown() { "New text, in Markdown" } else { "New text" }
                readonly=move || new_text.is_busy.get()
                node_ref=new_text.field
                prop:value=move || new_text.typed()
                on:input=move |event| new_text.set_typed(&event_target_value(&event))
            ></textarea>
            <div class="line">
                <button class="button soft compact" data-usual="" disabled=disabled on:click=ask_reviewer>"Use this text"</button>
                <button type="button" class="button quiet compact" disabled=move || new_text.is_busy.get() on:click=move |_| new_text.cancel()>
                    "Cancel"
                </button>
                <span class="muted" hidden=move || !new_text.is_markdown()>"This is Markdown."</span>
                <button
                    type="button"
                    class="button quiet compact"
                    hidden=move || new_text.is_markdown()
                    disabled=disabled
                    on:click=move |_| new_text.switch_to_markdown()
                >
                    "Edit as Markdown"
                </button>
            </div>
        </form>
    }
    .into_any()
}
