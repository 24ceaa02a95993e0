//! A `ToSchema` that derives nothing, so that the operations are declared alike for the server and the browser.

use proc_macro::TokenStream;

#[proc_macro_derive(ToSchema, attributes(schema))]
pub fn to_schema(_: TokenStream) -> TokenStream {
    TokenStream::new()
}
