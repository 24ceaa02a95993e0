//! Keeps the page and its address in step.

use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate};
use leptos_router::location::Location;
use leptos_router::params::ParamsMap;
use model::proposal::FIRST_PROPOSAL;

use super::context::ProposalPageContext;
use super::place::Place;
use crate::pages::links;

/// What the route has to load.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Request {
    /// Counts the loads, because the design's address means another page after the merge.
    turn: u32,
    pub place: Place,
    /// See [`Place::wanted`].
    pub wanted: Option<i32>,
}

impl Request {
    /// Whether the page takes the place of another design's or proposal's, as after a merge.
    pub fn follows_another(&self) -> bool {
        self.turn > 0
    }
}

/// Tells the addresses that the open page answers itself from those that need another page.
#[derive(Clone, Copy)]
pub(super) struct Routing {
    pub request: Memo<Request>,
    /// The values of [`Place::wanted`] that the open page answers.
    served: StoredValue<Vec<Option<i32>>>,
}

impl Routing {
    pub fn new() -> Self {
        let (Location { pathname, query, .. }, served) = (use_location(), StoredValue::new(Vec::new()));
        let request = Memo::new(move |before: Option<&Request>| {
            let Some(place) = pathname.with(|path| Place::parse(path)) else { return before.cloned().unwrap_or_default() };
            let wanted = query.with(|query| place.wanted(query));
            let is_same_design = |before: &&Request| before.place.team == place.team && before.place.design == place.design;
            let is_served = |before: &&Request| match served.read_value().as_slice() {
                // An accepted design has one page for its text, and one for its architecture.
                [None] => wanted.is_none() && before.place.is_architecture() == place.is_architecture(),
                served => served.contains(&wanted),
            };
            if let Some(before) = before.filter(is_same_design).filter(is_served) {
                return before.clone();
            }
            served.set_value(vec![wanted]);
            Request { turn: before.map_or(0, |before| before.turn + 1), place, wanted }
        });
        Self { request, served }
    }

    /// Says which proposal the page shows. Until the first merge, that is the design too.
    pub fn serve(self, number: i32, is_design: bool) {
        self.served.set_value(if is_design { vec![Some(number), None] } else { vec![Some(number)] });
    }

    /// Returns the place of the page that is being rendered, which becomes `None` when the page is left.
    pub fn own_place(self) -> Memo<Option<Place>> {
        let (pathname, turn) = (use_location().pathname, self.request.with_untracked(|request| request.turn));
        Memo::new(move |_| pathname.with(|path| Place::parse(path)).filter(|_| self.request.with(|request| request.turn == turn)))
    }
}

/// The view that the address names, and its query.
pub(super) type Address = Memo<(String, ParamsMap)>;

/// Keeps its value while the page is being left, when the location already names another.
pub(super) fn use_address(place: Memo<Option<Place>>) -> Address {
    let query = use_location().query;
    Memo::new(move |before: Option<&(String, ParamsMap)>| match place.get() {
        Some(place) => (place.view, query.get()),
        None => before.cloned().unwrap_or_default(),
    })
}

/// Writes the view that the user landed in into the address, so that a reload never shows another revision. It also moves the first
/// proposal under the design's address, and away from there when somebody merges it. Unlike a redirect, this costs no request.
pub(super) fn name_proposal(ctx: &ProposalPageContext, place: Memo<Option<Place>>, is_landing: Memo<bool>) {
    let (ctx, Location { query, search, .. }, replace) = (*ctx, use_location(), use_replace());
    Effect::new(move || {
        let Some(Place { proposal, view, .. }) = place.get() else { return };
        let (is_design, is_landing) = (ctx.is_design.get(), is_landing.get());
        ctx.routing.serve(ctx.page.with_untracked(|page| page.number), is_design);
        let (path, rest) = if is_landing {
            let thread = query.with_untracked(|query| query.get("thread")).filter(|id| id.parse::<uuid::Uuid>().is_ok());
            (ctx.view.get_untracked().path(), thread.map_or_default(|id| format!("thread={id}")))
        } else if proposal.is_some() == is_design {
            (view, search.get_untracked().trim_start_matches('?').to_owned())
        } else {
            return;
        };
        let separator = if path.contains('?') { "&" } else { "?" };
        replace(&format!("{}{}{rest}", ctx.url(&path), if rest.is_empty() { "" } else { separator }));
    });
}

/// Drops the view that a link from before the merge names. Only the browser sees whether the link is to a comment of the first proposal.
pub(super) fn name_accepted(routing: Routing) {
    let (place, hash, replace) = (routing.own_place(), use_location().hash, use_replace());
    Effect::new(move || {
        let Some(Place { team, design, view, .. }) = place.get().filter(|place| !place.is_architecture()) else { return };
        let (number, hash) = (design.parse().unwrap_or(0), hash.get());
        let names = |kind| hash.trim_start_matches('#').starts_with(kind);
        if names("comment-") || (names("thread-") && !view.is_empty()) {
            replace(&links::proposal(&team, number, FIRST_PROPOSAL, ""));
        } else if !view.is_empty() {
            replace(&links::design(&team, number));
        }
    });
}

/// Returns a function that replaces the address, and keeps its fragment, its state and the scroll position.
fn use_replace() -> impl Fn(&str) + use<> {
    let (Location { hash, state, .. }, navigate) = (use_location(), use_navigate());
    move |url: &str| {
        let options = NavigateOptions { replace: true, scroll: false, state: state.get_untracked(), ..NavigateOptions::default() };
        navigate(&format!("{url}{}", hash.get_untracked()), options);
    }
}
