//! The built-in help pages.

use model::proposal::RenderedText;

operations! {
    /// Renders a help page.
    ReadHelp { page: String } -> RenderedText, rpc: "/rpc/help/read";
}
