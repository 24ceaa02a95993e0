//! The bar's dialogs, which are mounted when the first of them opens.

use leptos::prelude::*;
use model::ids::ProposalId;

use crate::components::LazyView;
use crate::pages::frame::MergeWanted;
use crate::routes::proposal_parts;

/// Which dialog is open.
#[derive(Clone, Copy)]
pub(super) struct Dialogs {
    pub sending: RwSignal<bool>,
    pub merging: RwSignal<bool>,
    pub closing: RwSignal<bool>,
    pub deleting: RwSignal<bool>,
    /// Whether the verdict's popover is open.
    pub is_judging: RwSignal<bool>,
    /// The panel with the details of a design that is not merged yet.
    pub details: RwSignal<bool>,
    /// The field that stands in for the bar's title.
    pub renaming: RwSignal<bool>,
    /// Asks for the verdict's popover, which opens once a revision is on the screen.
    pub finishing: RwSignal<bool>,
    /// Asks for the field in the checks that adds a reviewer.
    pub adding_reviewer: RwSignal<bool>,
    /// Asks to start a meeting, or to take one over.
    pub presenting: RwSignal<bool>,
    /// Asks for the first conflict, which is shown once the live text is on the screen.
    pub finding_conflict: RwSignal<bool>,
}

impl Dialogs {
    pub fn new() -> Self {
        Self {
            sending: RwSignal::new(false),
            merging: RwSignal::new(false),
            closing: RwSignal::new(false),
            deleting: RwSignal::new(false),
            is_judging: RwSignal::new(false),
            details: RwSignal::new(false),
            renaming: RwSignal::new(false),
            finishing: RwSignal::new(false),
            adding_reviewer: RwSignal::new(false),
            presenting: RwSignal::new(false),
            finding_conflict: RwSignal::new(false),
        }
    }

    /// Opens the merge dialog if that was chosen on the way here.
    pub fn open_wanted(self, proposal: ProposalId) {
        let Some(MergeWanted(wanted)) = use_context() else { return };
        Effect::new(move || {
            if wanted.try_update(Option::take).flatten() == Some(proposal) {
                self.merging.set(true);
            }
        });
    }

    /// Renders nothing until a dialog opens, then stays mounted so that typed text is not lost.
    pub fn view(self) -> impl IntoView {
        let was_opened = Memo::new(move |before| before == Some(&true) || self.sending.get() || self.merging.get() || self.closing.get());
        view! { <Show when=move || was_opened.get()><LazyView view=proposal_parts::dialogs/></Show> }
    }
}
