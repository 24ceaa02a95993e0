//! The dialog that creates a design, from a template or from a Markdown file.

pub mod file;
mod import;
mod options;
mod picker;
mod template;

use api::templates::ListTeamTemplates;
use leptos::ev::MouseEvent;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::use_navigate;
use model::design::NewDesignIds;
use model::error::AppError;
use model::practice::DesignKind;
use model::template::TemplateList;

use self::file::TextFile;
use self::import::ImportForm;
use self::template::TemplateForm;
use crate::backend;
use crate::components::{Dialog, Refetchable};
use crate::pages::frame::Session;
use crate::pages::links;
use crate::pages::signing_in::auth::on_success;

/// Whether the dialog is open, and for what.
#[derive(Clone, Copy, Default)]
pub struct NewDesign {
    pub open: RwSignal<bool>,
    team: RwSignal<String>,
    from_file: RwSignal<bool>,
}

impl NewDesign {
    pub fn show(self, team: String, from_file: bool) {
        self.team.set(team);
        self.from_file.set(from_file);
        self.open.set(true);
    }

    /// Returns the click handler of a link to the dialog's address, which opens the dialog without leaving the page.
    pub fn on_click(self, team: String, from_file: bool) -> impl Fn(MouseEvent) + Send + 'static {
        move |event| {
            if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
                event.prevent_default();
                self.show(team.clone(), from_file);
            }
        }
    }
}

/// The user's input, which survives closing the dialog and switching between the two forms.
#[derive(Clone, Copy)]
struct NewDesignInput {
    dialog: NewDesign,
    /// Empty until it has arrived.
    offered: Refetchable<TemplateList>,
    title: RwSignal<String>,
    /// A key. The first template counts while none of the offered ones is chosen.
    template: RwSignal<String>,
    checklist: RwSignal<Option<DesignKind>>,
    file: RwSignal<Option<TextFile>>,
    restricted: RwSignal<bool>,
}

#[component]
pub fn NewDesignDialog(dialog: NewDesign) -> impl IntoView {
    let NewDesign { open, team, from_file } = dialog;
    let input = NewDesignInput {
        dialog,
        offered: Refetchable::new(TemplateList::default(), move || backend::call(ListTeamTemplates { team: team.get_untracked() })),
        title: RwSignal::default(),
        template: RwSignal::default(),
        checklist: RwSignal::default(),
        file: RwSignal::default(),
        restricted: RwSignal::default(),
    };
    Effect::new(move |before: Option<String>| {
        let now = team.get();
        if before.is_some_and(|before| before != now) {
            input.offered.update(|offered| *offered = TemplateList::default());
            input.checklist.set(None);
        }
        if open.get() {
            input.offered.refetch();
        }
        now
    });
    let (session, title) = (expect_context::<Session>(), RwSignal::new("New design".to_owned()));
    Effect::new(move || {
        let teams = session.me.get().and_then(Result::ok).flatten().map_or_default(|me| me.teams);
        let found = team.with(|slug| teams.into_iter().find(|team| team.slug == *slug));
        title.set(found.map_or_else(|| "New design".into(), |team| format!("New design in {}", team.name)));
    });
    let shown = Memo::new(move |_| open.get().then(|| from_file.get()));
    let form = move || {
        shown.get().map(|file| if file { view! { <ImportForm input/> }.into_any() } else { view! { <TemplateForm input/> }.into_any() })
    };
    view! { <Dialog open title>{form}</Dialog> }.into_any()
}

/// Opens the new design in the editor once it is created. The editor reads `state` to place the caret.
fn open_when_created(team: RwSignal<String>, answer: Signal<Option<Result<NewDesignIds, AppError>>>, state: &'static str) {
    let navigate = use_navigate();
    on_success(answer, move |created: NewDesignIds| {
        // `keys/single-keys.ts` reads the state, and takes no letter for a shortcut until the editor has the caret.
        let options = NavigateOptions { state: leptos_router::location::State::new(Some(state.into())), ..NavigateOptions::default() };
        navigate(&links::draft(&team.get_untracked(), created.number, "write"), options);
    });
}
