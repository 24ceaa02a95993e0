//! An element that stays the server's plain HTML until somebody uses the element or its state changes.
//!
//! It is then hydrated in place, with the state that the server rendered. So the view must choose its elements by that state alone.
//!
//! The server's cards and the outline's rows rest in this way, until the pointer, the focus or a click reaches them. Whatever decides the
//! elements of a closed card must be in `CardState`, and scripts must not add or remove the nodes of a resting element.

use std::cell::RefCell;
use std::rc::Rc;

use leptos::attr::any_attribute::{AnyAttribute, IntoAnyAttribute};
use leptos::attr::custom::custom_attribute;
use leptos::prelude::*;
use leptos::tachys::hydration::Cursor;
use leptos::tachys::view::any_view::AnyViewState;
use leptos::tachys::view::{Mountable, Position, PositionState};
use send_wrapper::SendWrapper;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, Node};

use crate::editor;

const RESTING: &str = "data-resting";

/// Holds the hydration that is still to be done.
type Waker = StoredValue<Option<SendWrapper<Box<dyn FnOnce()>>>>;

pub struct Resting<T: Send + Sync + 'static> {
    state: RwSignal<T>,
    waker: Waker,
}

impl<T: PartialEq + Send + Sync + 'static> Resting<T> {
    /// `render` must return a single element.
    pub fn new(first: T, render: impl FnOnce(ReadSignal<T>) -> AnyView + Send + 'static) -> (Self, AnyView) {
        let (state, waker, owner) = (RwSignal::new(first), Waker::default(), Owner::current().unwrap_or_default());
        (Self { state, waker }, RestingView { render: Box::new(move || render(state.read_only())), owner, waker }.into_any())
    }

    /// Does the same for an element that is hydrated with the page.
    pub fn awake(first: T, render: impl FnOnce(ReadSignal<T>) -> AnyView + Send + 'static) -> (Self, AnyView) {
        let state = RwSignal::new(first);
        (Self { state, waker: Waker::default() }, render(state.read_only()))
    }

    /// Replaces the state by what `next` makes of it. An equal state leaves the element at rest.
    pub fn update(&self, next: impl FnOnce(&T) -> T) {
        if let Some(next) = self.state.try_with_untracked(|now| Some(next(now)).filter(|next| next != now)).flatten() {
            self.wake();
            self.state.set(next);
        }
    }

    pub fn wake(&self) {
        wake(self.waker);
    }
}

fn wake(waker: Waker) {
    if let Some(hydrate) = waker.try_update_value(Option::take).flatten() {
        untrack(hydrate.take());
    }
}

struct RestingView {
    render: Box<dyn FnOnce() -> AnyView + Send>,
    owner: Owner,
    waker: Waker,
}

struct RestingState {
    element: Element,
    /// Keeps the view's effects running.
    _awake: Rc<RefCell<Option<AnyViewState>>>,
}

impl Render for RestingView {
    type State = RestingState;

    fn build(self) -> RestingState {
        let state = self.owner.with(|| untrack(self.render).build());
        RestingState { element: state.elements().swap_remove(0), _awake: Rc::new(RefCell::new(Some(state))) }
    }

    fn rebuild(self, state: &mut RestingState) {
        let mut new = self.build();
        state.insert_before_this(&mut new);
        state.unmount();
        *state = new;
    }
}

impl RenderHtml for RestingView {
    type AsyncOutput = Self;
    type Owned = Self;

    const MIN_LENGTH: usize = 0;

    /// The view has no resources, so the server need not render the view in search of them.
    fn dry_resolve(&mut self) {}

    async fn resolve(self) -> Self {
        self
    }

    fn to_html_with_buf(self, html: &mut String, position: &mut Position, escape: bool, marks: bool, mut attributes: Vec<AnyAttribute>) {
        attributes.push(custom_attribute(RESTING, true).into_any_attr());
        self.owner.with(|| (self.render)().to_html_with_buf(html, position, escape, marks, attributes));
    }

    fn hydrate<const FROM_SERVER: bool>(self, cursor: &Cursor, position: &PositionState) -> RestingState {
        match position.get() {
            Position::FirstChild => cursor.child(),
            Position::Current => {}
            _ => cursor.sibling(),
        }
        position.set(Position::NextChild);
        let (element, awake) = (cursor.current().unchecked_into::<Element>(), Rc::<RefCell<_>>::default());
        // Weak, because the owner holds the waker.
        let (render, owner, waker, root, slot) = (self.render, self.owner.downgrade(), self.waker, element.clone(), Rc::downgrade(&awake));
        let hydrate = move || {
            let Some((owner, slot)) = owner.upgrade().zip(slot.upgrade()) else { return };
            // Cannot fail: the name is valid.
            let _ = root.remove_attribute(RESTING);
            slot.replace(Some(owner.with(|| render().hydrate::<true>(&Cursor::new(root), &PositionState::new(Position::Current)))));
        };
        waker.set_value(Some(SendWrapper::new(Box::new(hydrate))));
        editor::wake_on_use(&element, Closure::<dyn Fn()>::new(move || wake(waker)).into_js_value());
        RestingState { element, _awake: awake }
    }

    fn into_owned(self) -> Self {
        self
    }
}

leptos::tachys::no_attrs!(RestingView);

impl Mountable for RestingState {
    fn unmount(&mut self) {
        self.element.unmount();
    }

    fn mount(&mut self, parent: &Element, marker: Option<&Node>) {
        self.element.mount(parent, marker);
    }

    fn insert_before_this(&self, child: &mut dyn Mountable) -> bool {
        self.element.insert_before_this(child)
    }

    fn elements(&self) -> Vec<Element> {
        vec![self.element.clone()]
    }
}
