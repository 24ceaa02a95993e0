//! Adds an operation to the OpenAPI document.

use api::rest::{Endpoint, Schemas};
use http::Method;
use serde_json::{Value, json};
use utoipa::IntoResponses;

use super::error_responses::{ActionErrors, FORBIDDEN, ReadErrors, TokenErrors, WriteErrors, problem_responses};
use super::shape::Shape;

pub fn add(document: &mut Value, endpoint: &Endpoint) {
    let shape = Shape::of(endpoint);
    let mut described = json!({ "operationId": endpoint.id, "summary": endpoint.summary, "tags": [endpoint.tag] });
    let mut parameters: Vec<_> = shape.placeholders.iter().map(|one| parameter(one.name, "path", true, one.schema.clone())).collect();
    if shape.has_query() {
        let is_required = |name: &String| shape.schema["required"].as_array().is_some_and(|names| names.contains(&json!(name)));
        let in_query = |name: &String| parameter(name, "query", is_required(name), shape.schema["properties"][name].clone());
        parameters.extend(shape.fields.iter().map(in_query));
    }
    if !parameters.is_empty() {
        described["parameters"] = parameters.into();
    }
    if shape.has_body() {
        let mut schema = shape.schema.clone();
        if endpoint.is_strict {
            schema["additionalProperties"] = false.into();
        }
        let content = add_content(document, (endpoint.input)(), Some(schema));
        described["requestBody"] = json!({ "required": true, "content": content });
    }
    described["responses"] = errors(endpoint, &shape);
    let success = &mut described["responses"][endpoint.answer.status.to_string()];
    success["description"] = endpoint.answer.description.into();
    if let Some(body) = endpoint.answer.body {
        success["content"] = add_content(document, (body.schemas)(), None);
    }
    document["paths"][&shape.path][shape.method.as_str().to_lowercase()] = described;
}

/// Adds a body's schemas to the components, and returns the reference to it.
fn add_content(document: &mut Value, Schemas { name, own, others }: Schemas, instead_of_own: Option<Value>) -> Value {
    let components = &mut document["components"]["schemas"];
    for (name, schema) in others {
        components[name] = json!(schema);
    }
    components[&name] = instead_of_own.unwrap_or_else(|| json!(own));
    json!({ "application/json": { "schema": { "$ref": format!("#/components/schemas/{name}") } } })
}

/// utoipa pairs an inlined schema with an object's schema that only holds the field's description, and no string can be both.
pub fn join_inlined(schema: &mut Value) {
    if let Some([inlined, described]) = schema.get_mut("allOf").and_then(Value::as_array_mut).map(Vec::as_mut_slice)
        && *described == json!({ "type": "object", "description": described["description"] })
    {
        inlined["description"] = described["description"].take();
        *schema = inlined.take();
    }
    match schema {
        Value::Object(fields) => fields.values_mut().for_each(join_inlined),
        Value::Array(items) => items.iter_mut().for_each(join_inlined),
        _ => {}
    }
}

fn parameter(name: &str, place: &str, is_required: bool, mut schema: Value) -> Value {
    join_inlined(&mut schema);
    let description = schema.as_object_mut().and_then(|schema| schema.remove("description"));
    // A parameter can be absent, but never null.
    if let Some(kind) = schema.pointer_mut("/type/0") {
        schema["type"] = kind.take();
    }
    json!({ "name": name, "in": place, "required": is_required, "description": description, "schema": schema })
}

fn errors(endpoint: &Endpoint, shape: &Shape) -> Value {
    let mut errors = match shape {
        _ if shape.has_body() => WriteErrors::responses(),
        _ if shape.method != Method::GET => ActionErrors::responses(),
        _ if shape.placeholders.is_empty() && !shape.has_query() => TokenErrors::responses(),
        _ => ReadErrors::responses(),
    };
    errors.extend(problem_responses(endpoint.is_for_admins.then_some(FORBIDDEN).as_slice()));
    let conflicts = endpoint.conflicts.or(shape.path.contains("/designs/{number}/").then_some("`archived`").filter(|_| shape.has_body()));
    errors.extend(problem_responses(conflicts.map(|codes| ("409", codes)).as_slice()));
    json!(errors)
}
