//! All routes and their middleware, on one screen.

use axum::Router;
use axum::middleware::{from_fn, from_fn_with_state as with};
use tower::ServiceBuilder;
use tower_http::CompressionLevel;
use tower_http::catch_panic::CatchPanicLayer;
use tower_http::compression::predicate::SizeAbove;
use tower_http::compression::{CompressionLayer, DefaultPredicate, Predicate};
use tower_http::request_id::{PropagateRequestIdLayer, SetRequestIdLayer};
use tower_http::trace::TraceLayer;

use super::state::AppState;
use super::{
    assets, body, closed, company_sign_in, error, export, health, help, hooks, mcp, offline, page_build, pages, pictures, request_context,
    rest, rpc, security, sent_links, session, shared, sockets, trace, turns, unsubscribe, writes,
};

/// A smaller response fits in one packet, so compressing it gains nothing.
const MIN_COMPRESSED_BYTES: u64 = 1_000;

/// Compresses dynamic responses, which can be as large as a text, at the fastest level because each is used once. Static files are
/// precompressed ([`assets`]).
fn compression() -> CompressionLayer<impl Predicate> {
    let is_ready = |_, _, _: &http::HeaderMap, extensions: &http::Extensions| extensions.get::<rest::feed::LateBody>().is_none();
    let worth_it = DefaultPredicate::new().and(SizeAbove::new(MIN_COMPRESSED_BYTES)).and(is_ready);
    CompressionLayer::new().quality(CompressionLevel::Fastest).compress_when(worth_it)
}

/// The routes for browsers with a session: pages, their operations, exports, pictures, sockets and the 404 page.
fn session_routes(state: &AppState) -> Router<AppState> {
    pages::routes(state)
        .merge(rpc::routes())
        .merge(export::routes())
        .merge(pictures::routes())
        .merge(sockets::routes())
        .merge(company_sign_in::routes())
        .fallback(pages::fallback)
        .layer(
            ServiceBuilder::new()
                .layer(from_fn(turns::share_while_compressing))
                .layer(compression())
                .layer(with(state.clone(), page_build::refuse_others))
                .layer(with(state.clone(), rest::negotiate::markdown))
                .layer(with(state.clone(), session::fix_cookie_removal))
                .layer(session::layer(state))
                .layer(with(state.clone(), security::same_origin))
                .layer(from_fn(body::limit))
                .layer(from_fn(turns::hold))
                .layer(with(state.clone(), request_context::attach))
                .layer(with(state.clone(), closed::refuse_others)),
        )
}

/// The routes that never read a session: REST and MCP take a token, and a guest's page a link.
fn token_routes(state: &AppState) -> Router<AppState> {
    let before = ServiceBuilder::new()
        .layer(from_fn(turns::share_while_compressing))
        .layer(compression())
        .layer(with(state.clone(), security::same_origin))
        .layer(from_fn(body::limit));
    let rest = rest::routes(state);
    let for_tools = rest.clone().layer(from_fn(turns::hold)).layer(from_fn(body::limit));
    let for_tools = for_tools.layer(with(state.clone(), writes::run_to_end)).with_state(state.clone());
    rest.merge(mcp::routes(for_tools)).merge(shared::routes()).layer(before.layer(from_fn(turns::hold)))
}

/// Builds the router. Middleware runs from top to bottom.
pub fn router(state: AppState) -> Router {
    let without_session = token_routes(&state).merge(unsubscribe::routes()).merge(hooks::routes());
    Router::new()
        .merge(session_routes(&state))
        .merge(without_session.route_layer(with(state.clone(), closed::refuse_others)))
        .merge(assets::routes(&state.site))
        .merge(help::routes())
        .merge(offline::routes())
        .merge(sent_links::routes())
        .merge(health::routes())
        .layer(
            ServiceBuilder::new()
                .layer(SetRequestIdLayer::x_request_id(trace::NewRequestId))
                .layer(PropagateRequestIdLayer::x_request_id())
                .layer(
                    TraceLayer::new_for_http().make_span_with(trace::span).on_request(()).on_response(trace::log_response).on_failure(()),
                )
                .layer(with(state.clone(), security::headers))
                .layer(CatchPanicLayer::custom(error::handle_panic))
                .layer(with(state.clone(), writes::run_to_end)),
        )
        .with_state(state)
}
