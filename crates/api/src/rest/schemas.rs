//! The schemas of the OpenAPI document.

pub use utoipa::ToSchema;
use utoipa::openapi::{RefOr, Schema};

pub mod enums;

/// A type's schema, and those that it refers to.
pub struct Schemas {
    pub name: String,
    pub own: RefOr<Schema>,
    pub others: Vec<(String, RefOr<Schema>)>,
}

impl Schemas {
    pub(super) fn of<T: ToSchema>() -> Self {
        let mut others = Vec::new();
        T::schemas(&mut others);
        Self { name: T::name().into_owned(), own: T::schema(), others }
    }
}
