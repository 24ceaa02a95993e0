//! An operation's place in the REST API. The server makes both the route and its OpenAPI description from it.
//!
//! REST has output types of its own, in the `answers` modules, so that the data of pages can change without breaking a client.
//! Quorum's own client reads the same types. It may be older than the server, so they ignore unknown fields, and hold an enum as a string.

use std::any::Any;

use serde::Serialize;

use crate::Operation;

mod people;
#[cfg_attr(target_family = "wasm", path = "rest/no_schemas.rs")]
mod schemas;

pub use people::PersonRef;
pub use schemas::Schemas;
pub(crate) use schemas::{ToSchema, enums};

/// How much this build's REST API offers. The client refuses a server with a lower level, and has no other way to tell an old one.
///
/// Raise it when the client begins to need an endpoint, a parameter or a field of an answer that the last release lacks.
pub const LEVEL: u16 = 2;

/// The response header that has the [`LEVEL`].
pub const LEVEL_HEADER: &str = "quorum-api-level";

/// A method and a path below `/api/v1`.
///
/// Each placeholder fills the operation's field of that name, except that `{slug}` fills `team` and `{id}` fills `proposal`. The other
/// fields come from the query string of a GET, or the JSON body of another method.
#[derive(Clone, Copy)]
pub enum Route {
    Get(&'static str),
    Post(&'static str),
    Patch(&'static str),
    Delete(&'static str),
}

#[derive(Clone, Copy)]
pub struct Endpoint {
    pub route: Route,
    /// Generated clients use it as a method's name.
    pub id: &'static str,
    pub tag: &'static str,
    pub summary: &'static str,
    pub answer: Answer,
    /// The description of status 409, if it can occur.
    pub conflicts: Option<&'static str>,
    /// Whether an unknown query parameter or field of the body is an error instead of being ignored.
    pub is_strict: bool,
    /// Whether a GET can be forbidden, as every write can.
    pub is_for_admins: bool,
    pub input: fn() -> Schemas,
}

impl Endpoint {
    /// Returns the values of the fields that a declaration leaves out.
    pub(crate) const fn of<O: ToSchema>() -> Self {
        let (route, answer, input) = (Route::Get(""), Answer::empty("Done"), Schemas::of::<O>);
        Self { route, id: "", tag: "", summary: "", answer, conflicts: None, is_strict: false, is_for_admins: false, input }
    }
}

/// The response to a successful request.
#[derive(Clone, Copy)]
pub struct Answer {
    pub status: u16,
    pub description: &'static str,
    pub body: Option<AnswerBody>,
}

#[derive(Clone, Copy)]
pub struct AnswerBody {
    pub schemas: fn() -> Schemas,
    /// Turns the operation's output into JSON.
    pub write: fn(Box<dyn Any + Send>) -> serde_json::Result<Vec<u8>>,
}

impl Answer {
    pub(crate) const fn empty(description: &'static str) -> Self {
        Self { status: 204, description, body: None }
    }

    /// Answers with a `Body` made from the output. It is a type of its own where the output is a page's data, which may change freely.
    pub(crate) const fn json<O: Operation, Body: From<O::Output> + Serialize + ToSchema>(status: u16, description: &'static str) -> Self {
        Self { status, description, body: Some(AnswerBody { schemas: Schemas::of::<Body>, write: write::<O, Body> }) }
    }
}

fn write<O: Operation, Body: From<O::Output> + Serialize>(output: Box<dyn Any + Send>) -> serde_json::Result<Vec<u8>> {
    serde_json::to_vec(&Body::from(*output.downcast().expect("an operation is answered with its own output")))
}

/// Returns the word that stands for a value of an enum in JSON.
pub(crate) fn word(value: impl Serialize) -> String {
    serde_json::json!(value).as_str().expect("an enum without fields is written as a string").to_owned()
}

/// Converts each item to its form in an answer.
pub(crate) fn all<T, Item: From<T>>(items: Vec<T>) -> Vec<Item> {
    items.into_iter().map(Item::from).collect()
}
