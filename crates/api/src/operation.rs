//! What an operation is, and the macro that declares one.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::rest::Endpoint;

/// A use case's input, whose type names the use case.
pub trait Operation: Serialize + DeserializeOwned + Send + Sync + 'static {
    type Output: Clone + Serialize + DeserializeOwned + Send + Sync + 'static;

    /// The address that pages and their forms post to, if any do.
    const RPC: Option<&'static str> = None;

    /// Whether a sample person can be the caller, as on a design's pages and a team's lists. Home, search and settings are always the
    /// signed-in person's own.
    const CONTINUE_AS: bool = false;

    const LIMIT: BodyLimit = BodyLimit::Form;

    /// Its place in the REST API, if it has one.
    const REST: Option<Endpoint> = None;
}

/// The most that a request's body must hold, from small to large. The server turns each into a number of bytes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum BodyLimit {
    /// Short fields.
    Form,
    /// A comment, a suggestion or a template.
    LongForm,
    /// A picture, or an address that embeds one.
    Picture,
    /// A file in base64 or in a browser's JSON.
    File,
    /// A whole text in any client's JSON.
    Text,
}

/// Declares each operation's struct and implements [`Operation`] for it. `rest` takes fields of [`Endpoint`], and needs `ToSchema`.
/// `typescript: true` marks an operation that the browser's TypeScript calls, which `make/typescript` must also list.
macro_rules! operations {
    ($(
        $(#[$($attribute:tt)*])*
        $name:ident { $($(#[$($field_attribute:tt)*])* $field:ident: $type:ty),* $(,)? } -> $output:ty
        $(, rpc: $rpc:literal)?
        $(, typescript: $typescript:tt)?
        $(, continue_as: $continue_as:literal)?
        $(, limit: $limit:ident)?
        $(, rest: { $($key:ident: $value:expr,)* })?;
    )*) => {$(
        #[derive(Clone, serde::Serialize, serde::Deserialize)]
        $(#[cfg_attr(all(feature = "typescript", $typescript), derive(ts_rs::TS), ts(optional_fields = nullable))])?
        $(#[$($attribute)*])*
        pub struct $name {
            $($(#[$($field_attribute)*])* pub $field: $type,)*
        }

        impl $crate::Operation for $name {
            type Output = $output;
            $(const RPC: Option<&'static str> = Some($rpc);)?
            $(const CONTINUE_AS: bool = $continue_as;)?
            $(const LIMIT: $crate::BodyLimit = $crate::BodyLimit::$limit;)?
            $(const REST: Option<$crate::rest::Endpoint> =
                Some($crate::rest::Endpoint { $($key: $value,)* ..$crate::rest::Endpoint::of::<Self>() });)?
        }
    )*};
}
