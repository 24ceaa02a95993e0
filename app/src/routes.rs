//! Every route of the application and its page.

pub(crate) mod lazy;
pub(crate) mod proposal_parts;

use std::sync::Arc;

use leptos::prelude::*;
use leptos_meta::{Title, provide_meta_context};
use leptos_router::SsrMode::Async;
use leptos_router::components::{ParentRoute, Route, Router, Routes};
use leptos_router::{PossibleRouteMatch, path};

use crate::components::{Toaster, Toasts};
use crate::pages::frame::{Frame, TurnCount};
use crate::pages::not_found::NotFound;

/// The application. Pages are fully rendered (`Async`) before they are sent, so that they are readable without scripts.
#[component]
pub fn App() -> impl IntoView {
    provide_meta_context();
    provide_context(Toasts::default());
    let waiting = TurnCount::default();
    provide_context(waiting.clone());
    view! {
        <Title formatter={move |page: String| waiting.title(&page)}/>
        <Router>
            <Routes fallback=NotFound>
                <Route path=erased(path!("/sign-in")) view=lazy::SIGN_IN ssr=Async/>
                <Route path=erased(path!("/sign-in/confirm")) view=lazy::CONFIRM ssr=Async/>
                <Route path=erased(path!("/set-up")) view=lazy::SET_UP ssr=Async/>
                <Route path=erased(path!("/invitations/:token")) view=lazy::SIGN_UP ssr=Async/>
                <Route path=erased(path!("/forgotten")) view=lazy::FORGOTTEN ssr=Async/>
                <Route path=erased(path!("/reset/:token")) view=lazy::RESET ssr=Async/>
                <ParentRoute path=erased(path!("")) view=Frame ssr=Async>
                    <Route path=erased(path!("/")) view=lazy::HOME ssr=Async/>
                    <Route path=erased(path!("/decisions")) view=lazy::DECISION_LOG ssr=Async/>
                    <Route path=erased(path!("/settings/:section?")) view=lazy::SETTINGS ssr=Async/>
                    <Route path=erased(path!("/operator/:section?")) view=lazy::OPERATOR ssr=Async/>
                    <Route path=erased(path!("/help/:page?")) view=lazy::HELP ssr=Async/>
                    <Route path=erased(path!("/teams/:team")) view=lazy::TEAM ssr=Async/>
                    <Route path=erased(path!("/teams/:team/people/:section?")) view=lazy::PEOPLE ssr=Async/>
                    <Route path=erased(path!("/teams/:team/settings/:section")) view=lazy::TEAM_SETTINGS ssr=Async/>
                    <Route path=erased(path!("/teams/:team/settings/templates/:template")) view=lazy::TEMPLATE ssr=Async/>
                    <Route path=erased(path!("/teams/:team/remove-sample")) view=lazy::REMOVE_SAMPLE ssr=Async/>
                    <Route path=erased(path!("/teams/:team/import")) view=lazy::IMPORT ssr=Async/>
                    <Route path=erased(path!("/teams/:team/files/*path")) view=lazy::FILE ssr=Async/>
                    <Route path=erased(path!("/teams/:team/decisions")) view=lazy::TEAM_DECISIONS ssr=Async/>
                    <Route path=erased(path!("/teams/:team/map")) view=lazy::MAP ssr=Async/>
                    <Route path=erased(path!("/teams/:team/designs/new")) view=lazy::NEW_DESIGN ssr=Async/>
                    <Route path=erased(path!("/teams/:team/designs/:number/history")) view=lazy::HISTORY ssr=Async/>
                    <Route path=erased(path!("/teams/:team/designs/:number/decisions/:version")) view=lazy::DECISION ssr=Async/>
                    // One route for a design and its proposals, so that the editor stays mounted when the address changes between them.
                    <Route path=erased(path!("/teams/:team/designs/:number/*view")) view=lazy::DOCUMENT ssr=Async/>
                    // Only for the server's router, whose wildcard does not match an empty rest.
                    <Route path=erased(path!("/teams/:team/designs/:number")) view=lazy::DOCUMENT ssr=Async/>
                </ParentRoute>
            </Routes>
        </Router>
        <Toaster/>
    }
}

/// Erases a path's type so that, as with [`lazy::LazyPage`], all routes share one type.
fn erased(path: impl PossibleRouteMatch + Send + Sync + 'static) -> Arc<dyn PossibleRouteMatch + Send + Sync> {
    Arc::new(path)
}
