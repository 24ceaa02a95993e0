//! The proposal page: one bar above the outline, the text and the threads.

mod address;
pub(crate) mod architecture;
mod author_notice;
pub(crate) mod bar;
mod board;
mod checks;
pub(crate) mod close_dialog;
mod conflict_notice;
mod context;
mod data;
mod decided_before;
mod details;
mod dialogs;
mod finish;
pub(crate) mod history;
mod initial_comparison;
pub(crate) mod initial_data;
mod meeting;
pub(crate) mod merge_dialog;
mod moved_edits;
mod notices;
mod options;
pub(crate) mod part;
pub mod place;
pub(crate) mod rail;
pub(crate) mod read;
mod reading;
pub(crate) mod recovery;
mod refresh;
mod request_note;
mod reviewers;
pub(crate) mod route;
pub(crate) mod send_dialog;
pub(crate) mod side;
mod unsaved;
mod unsent_answers;
mod upstream_changes;
pub mod view;
mod write;

use leptos::prelude::*;
use model::error::AppError;
use model::proposal::view::PageView;

use self::address::Routing;
use self::bar::ReviewBar;
use self::context::ProposalPageContext;
use self::data::ProposalData;
use self::details::DesignDetails;
use self::dialogs::Dialogs;
use self::notices::{NewerRevisionNotice, Notices};
use self::options::copy_options;
use self::part::{LazyPart, PagePart};
use self::view::view_chunks;
use self::write::WriteView;
use crate::components::{ErrorView, LazyView};
use crate::editor;
use crate::routes::proposal_parts;

#[component]
fn ProposalContent(first: ProposalData, routing: Routing) -> impl IntoView {
    let (ctx, dialogs) = (ProposalPageContext::new(first, routing), Dialogs::new());
    provide_context(ctx);
    provide_context(ctx.margin);
    provide_context(dialogs);
    dialogs.open_wanted(ctx.margin.proposal);
    ctx.refetch_on_hints();
    author_notice::remember_choice(&ctx);
    let restricted = Memo::new(move |_| ctx.page.with(|page| page.restricted));
    // Changes only with the kind of view, so that one rendered text stays until the next has loaded.
    let kind = Memo::new(move |_| std::mem::discriminant(&ctx.view.get()));
    // The editor stores its own offline copy, but a restriction removes the copy in any view.
    Effect::new(move || {
        kind.with(|_| ());
        if restricted.get() || ctx.view.get_untracked() != PageView::Edit {
            editor::see(&untrack(|| copy_options(&ctx)));
        }
    });
    let body = move || match kind.with(|_| ctx.view.get_untracked()) {
        PageView::Edit => view! { <WriteView/> }.into_any(),
        PageView::Read(_) => view! { <LazyPart part=PagePart::RenderedText/> }.into_any(),
        PageView::Architecture => view! { <LazyView view=proposal_parts::architecture/> }.into_any(),
        PageView::History => view! { <LazyView view=proposal_parts::history_view/> }.into_any(),
        PageView::Unknown => view! { <ErrorView error=AppError::not_found("page")/> }.into_any(),
    };
    let has_text = Memo::new(move |_| matches!(ctx.view.get(), PageView::Edit | PageView::Read(_)));
    view! {
        <main class="page proposal" data-id=ctx.margin.proposal.to_string() data-chunks=view_chunks(ctx.view.get_untracked()).join(" ")>
            <NewerRevisionNotice/>
            <ReviewBar/>
            <div class="review-page" class:whole-width=move || !has_text.get()>
                <div class="beside"><LazyPart part=PagePart::Side/></div>
                <div class="text-column"><Notices/> <DesignDetails/> {body}</div>
                <div class="beside">{move || has_text.get().then(|| view! { <LazyPart part=PagePart::Rail/> })}</div>
            </div>
            {dialogs.view()}
        </main>
    }
    .into_any()
}
