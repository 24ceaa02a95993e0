//! Answers a REST request with an operation.

use std::fmt;
use std::sync::Arc;

use api::feed::ListEvents;
use api::rest::Endpoint;
use axum::extract::{FromRequest, Request, State};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodFilter, on};
use axum::{RequestExt, Router};
use http::StatusCode;
use http::header::CONTENT_TYPE;
use serde::de::value::MapDeserializer;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use service::Service;
use url::form_urlencoded;

use super::extract::{Json, Path, invalid_input};
use super::feed;
use super::ignored::Ignored;
use super::problem::Problem;
use super::shape::Shape;
use crate::web::credential::Bearer;
use crate::web::operations::{Entry, Erased, Handler, UseCase};
use crate::web::state::AppState;

/// Adds the operation's route, if it has one.
pub fn add(router: Router<AppState>, entry: &'static Entry) -> Router<AppState> {
    let (Some(endpoint), Handler::Service(use_case)) = (&entry.rest, entry.handler) else { return router };
    let route = Arc::new(Route { entry, endpoint, use_case, shape: Shape::of(endpoint) });
    let (path, method) = (route.shape.path.clone(), MethodFilter::try_from(route.shape.method.clone()).expect("a standard method"));
    router.route(&path, on(method, move |service, caller, request| route.respond(service, caller, request)))
}

struct Route {
    entry: &'static Entry,
    endpoint: &'static Endpoint,
    use_case: UseCase,
    shape: Shape,
}

impl Route {
    async fn respond(
        self: Arc<Self>,
        State(service): State<Service>,
        Bearer(caller): Bearer,
        request: Request,
    ) -> Result<Response, Problem> {
        let operation = match self.read(request).await?.downcast::<ListEvents>() {
            Ok(events) => return feed::respond(&service, &caller, *events).await,
            Err(other) => other,
        };
        let output = (self.use_case)(&service, &caller, operation).await?;
        let status = StatusCode::from_u16(self.endpoint.answer.status).expect("a declared status is valid");
        let Some(body) = self.endpoint.answer.body else { return Ok(status.into_response()) };
        let json = (body.write)(output).map_err(service::Error::from)?;
        Ok((status, [(CONTENT_TYPE, "application/json")], json).into_response())
    }

    async fn read(&self, mut request: Request) -> Result<Erased, Problem> {
        let ignored = request.extensions().get::<Ignored>().cloned().unwrap_or_default();
        let Path::<Vec<(String, String)>>(texts) = request.extract_parts().await?;
        let mut fields = Vec::new();
        for (placeholder, (_, text)) in self.shape.placeholders.iter().zip(texts) {
            fields.push((placeholder.field.to_owned(), placeholder.parse(&text).ok_or_else(Problem::no_such_address)?));
        }
        if self.shape.has_query() {
            let query = form_urlencoded::parse(request.uri().query().unwrap_or_default().as_bytes());
            let (known, unknown) = self.keep_known(query.into_owned());
            ignored.set_parameters(unknown);
            self.refuse_if_strict(&ignored)?;
            // Only this reader takes numbers and booleans from text.
            let in_path = fields.into_iter().map(|(name, value)| (name, value.as_str().map_or_else(|| value.to_string(), str::to_owned)));
            let all = form_urlencoded::Serializer::new(String::new()).extend_pairs(in_path.chain(known)).finish();
            return self.deserialize("query string", serde_urlencoded::Deserializer::new(form_urlencoded::parse(all.as_bytes())));
        }
        if self.shape.has_body() {
            let Json(Fields(body)) = Json::from_request(request, &()).await?;
            let (known, unknown) = self.keep_known(body);
            ignored.set_fields(unknown);
            fields.extend(known);
        }
        self.refuse_if_strict(&ignored)?;
        self.deserialize("body", MapDeserializer::<_, serde_json::Error>::new(fields.into_iter()))
    }

    fn refuse_if_strict(&self, ignored: &Ignored) -> Result<(), Problem> {
        if self.endpoint.is_strict { Ok(ignored.refuse()?) } else { Ok(()) }
    }

    /// Returns the fields that the operation takes from there, and the names of the others. So nothing can replace a part of the path.
    fn keep_known<T>(&self, given: impl IntoIterator<Item = (String, T)>) -> (Vec<(String, T)>, Vec<String>) {
        let (known, unknown): (Vec<_>, Vec<_>) = given.into_iter().partition(|(name, _)| self.shape.fields.contains(name));
        (known, unknown.into_iter().map(|(name, _)| name).collect())
    }

    fn deserialize<'de>(&self, source: &str, from: impl Deserializer<'de>) -> Result<Erased, Problem> {
        let mut track = serde_path_to_error::Track::new();
        let tracked = serde_path_to_error::Deserializer::new(from, &mut track);
        let read = (self.entry.read)(&mut <dyn erased_serde::Deserializer>::erase(tracked));
        read.map_err(|error| {
            let refusal = api::input::refusal(&error);
            refusal.unwrap_or_else(|| invalid_input(source, &serde_path_to_error::Error::new(track.path(), error))).into()
        })
    }
}

/// The members of a JSON object. Unlike a map it keeps a repeated name, which the operation then refuses.
struct Fields(Vec<(String, Value)>);

impl<'de> Deserialize<'de> for Fields {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_map(Self(Vec::new()))
    }
}

impl<'de> Visitor<'de> for Fields {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut members: A) -> Result<Self, A::Error> {
        while let Some(member) = members.next_entry()? {
            self.0.push(member);
        }
        Ok(self)
    }
}
