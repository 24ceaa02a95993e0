//! A view whose wasm chunk is loaded on demand.

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::wasm_split::SplitLoaderError;
use model::error::AppError;

use crate::components::{ErrorView, Skeleton};

/// What a function in a chunk returns.
pub type Loaded<T> = Result<T, ChunkError>;

/// A chunk could not be loaded. Unlike the loader's own error, it is `Send`.
pub struct ChunkError;

impl From<SplitLoaderError> for ChunkError {
    fn from(_: SplitLoaderError) -> Self {
        Self
    }
}

impl From<ChunkError> for AppError {
    fn from(_: ChunkError) -> Self {
        Self::Connection("This part of Quorum could not be loaded. Check your connection and try again.".into())
    }
}

type ViewFuture = Pin<Box<dyn Future<Output = Loaded<AnyView>> + Send>>;

/// Returns the view, or one that says that it could not be loaded.
pub fn or_error(loaded: Loaded<AnyView>) -> AnyView {
    loaded.unwrap_or_else(|error| view! { <ErrorView error=AppError::from(error)/> }.into_any())
}

/// Shows a skeleton until the chunk is loaded, and an error if loading fails.
#[component]
pub fn LazyView<F, V>(
    /// A `#[wasm_split]` function.
    view: F,
) -> impl IntoView
where
    F: Fn() -> V + Send + Sync + 'static,
    V: Future<Output = Loaded<AnyView>> + Send + 'static,
{
    render(Arc::new(move || Box::pin(view()) as ViewFuture))
}

/// Not generic over the view, so that it is compiled once.
fn render(view: Arc<dyn Fn() -> ViewFuture + Send + Sync>) -> AnyView {
    let show = move || {
        let view = view();
        Suspend::new(async move { or_error(view.await) })
    };
    view! { <Suspense fallback=Skeleton>{show}</Suspense> }.into_any()
}
