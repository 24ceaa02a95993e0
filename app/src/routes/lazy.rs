//! Lazy routes: each page belongs to a wasm chunk that the browser loads when one of its pages is first visited.
//!
//! The router's `lazy_route` would create a chunk per page; here, pages that share much code share a chunk.

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::wasm_split::wasm_split;
use leptos_router::ChooseView;

use super::proposal_parts::{
    preload_accepted_architecture, preload_accepted_page, preload_architecture, preload_history_view, preload_review,
};
use crate::backend::RequestContext;
use crate::components::{Loaded, or_error};
use crate::pages;

type LocalFuture<T> = Pin<Box<dyn Future<Output = T>>>;

/// A lazily loaded page. All pages share this type, so that the router is compiled once and not once per page.
#[derive(Clone, Copy)]
pub struct LazyPage {
    part: Option<&'static str>,
    load: fn() -> LocalFuture<Loaded<AnyView>>,
    preload: fn() -> LocalFuture<()>,
}

impl ChooseView for LazyPage {
    async fn choose(self) -> AnyView {
        if let Some(part) = self.part {
            add_preload_headers(part);
        }
        let loaded = (self.load)().await;
        mark_hydrated();
        or_error(loaded)
    }

    async fn preload(&self) {
        (self.preload)().await;
    }
}

/// Declares the chunks and their pages.
macro_rules! parts {
    ($($part:ident { $($name:ident: $load:ident, $preload:ident => $page:path),+ $(,)? })+) => {$($(
        pub const $name: LazyPage = LazyPage {
            part: Some(stringify!($part)),
            load: || Box::pin($load()),
            // A failure is reported when the page is shown.
            preload: || Box::pin(async { drop($preload().await) }),
        };

        // Returns `AnyView`, so that the router's type does not grow with every page.
        #[wasm_split($part, wasm_split_path = leptos::wasm_split, preload($preload), fallible)]
        fn $load() -> Loaded<AnyView> {
            Ok($page().into_any())
        }
    )+)+};
}

parts! {
    door {
        SIGN_IN: sign_in, preload_sign_in => pages::signing_in::sign_in::SignIn,
        CONFIRM: confirm, preload_confirm => pages::signing_in::confirm_identity::ConfirmIdentity,
        SET_UP: set_up, preload_set_up => pages::operating::set_up::SetUp,
        SIGN_UP: sign_up, preload_sign_up => pages::signing_in::sign_up::SignUp,
        FORGOTTEN: forgotten, preload_forgotten => pages::signing_in::forgot_password::ForgotPassword,
        RESET: reset, preload_reset => pages::signing_in::reset::ResetPasswordRoute,
    }
    settings {
        REMOVE_SAMPLE: remove_sample, preload_remove_sample => pages::operating::remove_sample::RemoveSampleRoute,
        TEAM_SETTINGS: team_settings, preload_team_settings => pages::people::team_settings::TeamSettings,
        TEMPLATE: template, preload_template => pages::people::team_settings::TemplateRoute,
        SETTINGS: account_settings, preload_account_settings => pages::people::settings::Settings,
        PEOPLE: people, preload_people => pages::people::People,
        OPERATOR: operator, preload_operator => pages::operating::operator::OperatorRoute,
    }
    library {
        HOME: home, preload_home => pages::notifications::home::HomeRoute,
        TEAM: team, preload_team => pages::library::team::TeamRoute,
        IMPORT: import, preload_import => pages::library::import::ImportRoute,
        FILE: file, preload_file => pages::library::file::FileRoute,
        DECISION_LOG: decision_log, preload_decision_log => pages::review::decision_log::DecisionLog,
        TEAM_DECISIONS: team_decisions, preload_team_decisions => pages::review::decision_log::TeamDecisions,
        NEW_DESIGN: new_design, preload_new_design => pages::library::team::NewDesignRoute,
        HISTORY: history, preload_history => pages::library::history::DesignHistory,
        DECISION: decision, preload_decision => pages::review::decision::DecisionRoute,
        MAP: map, preload_map => pages::library::map::MapRoute,
        HELP: help, preload_help => pages::library::help::Help,
    }
}

/// A design's bar and editor are in the main module: nearly every visit needs them, and one module is smaller than two.
pub const DOCUMENT: LazyPage = LazyPage {
    part: None,
    load: || Box::pin(async { Ok(pages::writing::proposal::route::DocumentRoute().into_any()) }),
    preload: || Box::pin(preload_document()),
};

pub(crate) async fn preload_document() {
    // Hydration cannot wait for a chunk, so the chunks of what the server has rendered must be loaded first.
    for chunk in rendered_chunks().unwrap_or_default().split(' ') {
        match chunk {
            "library" => drop(preload_accepted_page().await),
            "review" => drop(preload_review().await),
            "architecture" => drop(preload_architecture().await),
            "accepted-architecture" => drop(preload_accepted_architecture().await),
            "history" => drop(preload_history_view().await),
            _ => {}
        }
    }
}

/// The address does not tell whether a design is merged, so the page names its chunks.
fn rendered_chunks() -> Option<String> {
    let page = cfg!(target_arch = "wasm32").then(document)?;
    page.query_selector("main[data-chunks]").ok()??.get_attribute("data-chunks")
}

/// On the server, adds preload headers for a chunk.
pub(crate) fn add_preload_headers(part: &str) {
    if let Some(request_context) = use_context::<Arc<dyn RequestContext>>() {
        request_context.preload(part);
    }
}

/// Sets `data-hydrated` once the page's chunk is loaded and hydrated. From then on, event handlers work and scripts may change
/// server-rendered content.
pub(crate) fn mark_hydrated() {
    Effect::new(|| {
        if let Some(root) = document().document_element() {
            // Cannot fail: the attribute name is valid.
            let _ = root.set_attribute("data-hydrated", "");
        }
    });
}
