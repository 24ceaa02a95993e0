//! Warns of each diagram that reviewers would get as source and an error.

use leptos::prelude::*;
use leptos::task::spawn_local;
use model::request::SendAdvice;
use model::revision::ComparisonSide;

use crate::components::Icon;
use crate::editor::is_broken_diagram;
use crate::pages::writing::proposal::context::ProposalPageContext;
use crate::pages::writing::proposal::dialogs::Dialogs;

/// Where a shown diagram comes to stand, in px from the window's top.
const DIAGRAM_TOP: i32 = 160;

#[component]
pub(super) fn BrokenDiagrams(advice: Memo<SendAdvice>) -> impl IntoView {
    let (margin, open) = (expect_context::<ProposalPageContext>().margin, expect_context::<Dialogs>().sending);
    let broken = RwSignal::new(Vec::<String>::new());
    Effect::new(move |_| {
        for (_, _, source) in advice.get().diagrams {
            spawn_local(async move {
                if is_broken_diagram(&source).await {
                    broken.try_update(|broken| broken.push(source));
                }
            });
        }
    });
    let row = move |(heading, offset, _): (String, u32, String)| {
        let show = move |_| {
            open.set(false);
            margin.position.show(ComparisonSide::Live, offset, DIAGRAM_TOP);
        };
        view! {
            <li class="warning">
                <Icon name="triangle-alert"/>
                <span>{format!("A diagram{}{heading} cannot be drawn", if heading.is_empty() { "" } else { " in " })}</span>
                <button type="button" class="button compact" on:click=show>"Show"</button>
            </li>
        }
        .into_any()
    };
    move || advice.get().diagrams.into_iter().filter(|(_, _, source)| broken.read().contains(source)).map(row).collect_view()
}
