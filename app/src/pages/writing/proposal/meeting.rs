//! Connects the page to presence and meetings, which `app/editor/src/features/meeting` runs.

mod agenda;

use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::use_navigate;
use model::bridge::meeting::{AgendaPoint, MeetingCommand, MeetingPage};
use model::proposal::view::{PageView, Reading};
use model::rail::ThreadFilter;
use model::revision::ComparisonSide;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

use self::agenda::agenda;
use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use crate::editor::{self, Attending};

/// Leaves on drop, and keeps the callback alive while the script may call it.
struct Attendance {
    handle: Attending,
    _callback: Closure<dyn Fn(String)>,
}

impl Drop for Attendance {
    fn drop(&mut self) {
        self.handle.leave();
    }
}

/// Joins the page's readers, and renders the place of a meeting's agenda.
#[component]
pub(super) fn Meeting() -> impl IntoView {
    let (ctx, dialogs) = (expect_context::<ProposalPageContext>(), expect_context::<Dialogs>());
    let navigate = use_navigate();
    let points = Memo::new(move |_| ctx.margin.threads.with(|threads| agenda(threads)));
    Effect::new(move || {
        let navigate = navigate.clone();
        let open = move |path: &str| navigate(&ctx.url(path), NavigateOptions { scroll: false, ..NavigateOptions::default() });
        let leave_editor = open.clone();
        let callback = Closure::<dyn Fn(String)>::new(move |json: String| {
            if let Ok(command) = serde_json::from_slice(json.as_bytes()) {
                untrack(|| obey(&ctx, dialogs, command, &open));
            }
        });
        let handle = editor::attend(callback.as_ref().unchecked_ref());
        // Created inside the effect because `LocalStorage` is bound to one thread and the server renders a page on several.
        let attendance = StoredValue::new_local(Some(Attendance { handle, _callback: callback }));
        on_cleanup(move || drop(attendance.try_update_value(Option::take)));
        Effect::new(move || {
            if dialogs.presenting.get() && ctx.view.get_untracked() == PageView::Edit {
                untrack(|| leave_editor(&ctx.page.with(Reading::for_meeting).path()));
            }
        });
        Effect::new(move || {
            let page = serde_json::to_string(&describe(&ctx, points.get())).unwrap_or_default();
            let presents = dialogs.presenting.get()
                && match ctx.view.get() {
                    PageView::Edit => false,
                    PageView::Read(_) => ctx.on_screen.get().is_some(),
                    _ => true,
                };
            attendance.try_with_value(|attendance| {
                let Some(Attendance { handle, .. }) = attendance else { return };
                handle.update_page(&page);
                if presents {
                    dialogs.presenting.set(false);
                    handle.present();
                }
            });
        });
    });
    view! { <div class="agenda"></div> }.into_any()
}

fn describe(ctx: &ProposalPageContext, agenda: Vec<AgendaPoint>) -> MeetingPage {
    let (margin, active) = (ctx.margin, ctx.margin.active.get());
    MeetingPage {
        proposal: margin.proposal,
        account: ctx.account(),
        text: ctx.view.get().path(),
        active,
        // A draft is open before the list has it, so only a thread that is known to be published counts.
        active_is_public: margin
            .threads
            .with(|all| all.iter().any(|thread| Some(thread.id) == active && !thread.draft && !thread.is_provisional())),
        may_conclude: margin.user.may_discuss.get() && ctx.page.with(|page| page.state.is_open()),
        may_assign: margin.user.is_editor.get(),
        agenda,
    }
}

fn obey(ctx: &ProposalPageContext, dialogs: Dialogs, command: MeetingCommand, open: &dyn Fn(&str)) {
    let margin = ctx.margin;
    match command {
        MeetingCommand::Begin {} => {
            margin.shape.as_list.set(false);
            margin.filter.set(ThreadFilter::Open);
        }
        MeetingCommand::Open { text } => open(&text),
        MeetingCommand::Show { thread: Some(thread), scroll } => {
            margin.show_card(thread);
            if scroll {
                margin.show_passage(thread);
            }
        }
        MeetingCommand::Show { thread: None, .. } => {
            margin.active.set(None);
            margin.shape.drawer_open.set(false);
        }
        MeetingCommand::Scroll { offset, y } => {
            margin.position.show(ctx.view.get().reading().map_or(ComparisonSide::Live, |reading| reading.to), offset, y);
        }
        MeetingCommand::Posted {} => margin.threads.refetch(),
        MeetingCommand::End {} if margin.user.is_reviewer.get() && margin.user.may_discuss.get() => {
            // Somebody who reads another text keeps that text. A notice already offers a newer revision.
            if ctx.on_screen.get().and_then(Reading::revision) == Some(ctx.newest_revision()) {
                dialogs.finishing.set(true);
            }
        }
        MeetingCommand::End {} => ctx.arrange_rail(false),
    }
}
