//! The switch that marks the changes in the text. It is a link, so that it works without scripts.

use leptos::prelude::*;
use model::proposal::ProposalPage;
use model::proposal::view::{Reading, preceding};
use model::revision::ComparisonSide;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::pages::writing::proposal::context::ProposalPageContext;

/// The switch for the text on the screen.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Changes {
    from: ComparisonSide,
    to: ComparisonSide,
    pub is_on: bool,
}

impl Changes {
    /// Returns the end of the address that flips the switch.
    pub fn flipped(self) -> String {
        Reading { from: (!self.is_on).then_some(self.from), ..Reading::plain(self.to) }.path()
    }

    fn label(self, page: &ProposalPage) -> String {
        match self.from {
            ComparisonSide::Revision(number) if page.last_reviewed == Some(number) => "Changes since your review".into(),
            ComparisonSide::Revision(number) => format!("Changes since revision {number}"),
            ComparisonSide::Version(number) => format!("Changes since v{number}"),
            ComparisonSide::Accepted if page.base == 0 => "Changes".into(),
            // A revision is compared with the version that it was based on.
            ComparisonSide::Accepted => match Reading::plain(self.to).revision().and_then(|number| page.superseded_base(number)) {
                Some(0) => "Changes".into(),
                Some(base) => format!("Changes from v{base} (outdated)"),
                None => "Changes from the accepted text".into(),
            },
            ComparisonSide::Live => "Changes from the latest text".into(),
            ComparisonSide::Suggested => "Changes from the text with suggestions".into(),
            ComparisonSide::At(_) => "Changes from an earlier text".into(),
        }
    }
}

/// Returns `None` while nothing precedes the text. Switching off and on again brings back the comparison that was chosen.
pub(super) fn use_changes() -> Memo<Option<Changes>> {
    let ctx = expect_context::<ProposalPageContext>();
    Memo::new(move |before: Option<&Option<Changes>>| {
        let Reading { from, to, .. } = ctx.view.get().reading()?;
        let is_nothing = |from: &ComparisonSide| *from == ComparisonSide::Accepted && ctx.page.with(|page| page.base == 0);
        let chosen = before.copied().flatten().filter(|before| before.to == to).map(|before| before.from).filter(|from| !is_nothing(from));
        Some(Changes { from: from.or(chosen).or_else(|| ctx.page.with(|page| preceding(to, page)))?, to, is_on: from.is_some() })
    })
}

#[component]
pub fn ChangesSwitch() -> impl IntoView {
    let (ctx, changes) = (expect_context::<ProposalPageContext>(), use_changes());
    // A switch takes the space bar, which a link does not.
    let on_key = |event: leptos::ev::KeyboardEvent| {
        if let Some(link) = event.target().filter(|_| event.key() == " ") {
            event.prevent_default();
            link.unchecked_into::<HtmlElement>().click();
        }
    };
    view! {
        <Show when=move || changes.with(Option::is_some)>
            <a
                class="switch"
                role="switch"
                href=move || changes.get().map(|changes| ctx.url(&changes.flipped()))
                aria-checked=move || changes.get().is_some_and(|changes| changes.is_on).to_string()
                data-key="t"
                data-noscroll=""
                on:keydown=on_key
            >
                <span>{move || changes.get().map(|changes| ctx.page.with(|page| changes.label(page)))}</span>
            </a>
        </Show>
    }
    .into_any()
}
