//! Stands in for `schemas` in the browser, which never describes the API and so is built without utoipa.

pub use no_schema::ToSchema;

pub mod enums {}

pub trait ToSchema {}

impl<T> ToSchema for T {}

pub struct Schemas;

impl Schemas {
    pub(super) fn of<T: ToSchema>() -> Self {
        Self
    }
}
