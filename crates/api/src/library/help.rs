//! The built-in help pages.

use model::proposal::RenderedText;

operations! {
    /// Renders a page of `docs/` by its name, such as `rules`, or the manual if the name is empty.
    ReadHelp { page: String } -> RenderedText, rpc: "/rpc/help/read";
}
