//! `/shared/{link}`: a guest's page. It has no application and reads no session, so a guest can call nothing else.

use axum::Router;
use axum::body::to_bytes;
use axum::extract::{Path, Request, State};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use http::header::SET_COOKIE;
use http::{HeaderMap, StatusCode};
use model::error::AppError;
use service::{GuestAction, GuestPage};
use time::Duration;

use super::error::{Problem, status, with_retry_after};
use super::pictures::picture_response;
use super::request_context::client_info;
use super::state::AppState;
use super::{cookies, plain};

mod view;

const COOKIE_LIFETIME: Duration = Duration::days(7);

pub fn routes() -> Router<AppState> {
    Router::new().route("/shared/{link}", get(show).post(submit)).route("/shared/{link}/pictures/{name}", get(picture))
}

/// A form that was refused, with what the guest had typed.
struct Refused {
    error: AppError,
    body: String,
}

fn cookie(state: &AppState, headers: &HeaderMap) -> String {
    cookies::get(headers, &state.config.public_url, cookies::GUEST).into()
}

async fn show(State(state): State<AppState>, Path(link): Path<String>, headers: HeaderMap) -> Response {
    render(&state, &link, &cookie(&state, &headers), None).await
}

async fn submit(State(state): State<AppState>, Path(link): Path<String>, request: Request) -> Response {
    let (client, cookie) = (client_info(&state, &request), cookie(&state, request.headers()));
    // The router limits the size.
    let form = to_bytes(request.into_body(), usize::MAX).await.unwrap_or_default();
    let done = match serde_urlencoded::from_bytes::<GuestAction>(&form) {
        Ok(action) => state.service.act_as_guest(&link, &cookie, action, &client).await.map_err(AppError::from),
        Err(_) => Err(AppError::invalid("", "This form could not be read. Reload the page and try again.")),
    };
    match done {
        // The link has been found, so it is URL-safe.
        Ok(None) => Redirect::to(&format!("/shared/{link}#yours")).into_response(),
        Ok(Some(cookie)) => {
            let cookie = cookies::set(&state.config.public_url, cookies::GUEST, &cookie, COOKIE_LIFETIME);
            ([(SET_COOKIE, cookie)], Redirect::to(&format!("/shared/{link}"))).into_response()
        }
        Err(error) => {
            let body = url::form_urlencoded::parse(&form).find(|(name, _)| name == "body").map_or_default(|(_, body)| body.into_owned());
            with_retry_after(render(&state, &link, &cookie, Some(&Refused { error: error.clone(), body })).await, &error)
        }
    }
}

async fn render(state: &AppState, link: &str, cookie: &str, refused: Option<&Refused>) -> Response {
    let code = refused.map_or(StatusCode::OK, |refused| status(&refused.error));
    let notice = refused.map_or_default(view::refusal);
    match state.service.get_guest_page(link, cookie).await {
        Ok(GuestPage::Locked { is_code_sent, problem }) => {
            let notice = problem.filter(|_| refused.is_none()).map_or(notice, |problem| plain::alert(&problem));
            plain::card(state, code, "A design is shared with you", &(notice + view::locked(is_code_sent)))
        }
        Ok(GuestPage::Open(text)) => plain::page(state, code, &text.title, &view::open(&text, link, &notice)),
        Err(error) => {
            let notice = view::refusal(&Refused { error: error.0.clone(), body: refused.map_or_default(|refused| refused.body.clone()) });
            plain::card(state, status(&error.0), "This link does not work", &notice)
        }
    }
}

async fn picture(
    State(state): State<AppState>,
    Path((link, name)): Path<(String, String)>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let (name, bytes) = state.service.get_shared_picture(&link, &cookie(&state, &headers), &name).await?;
    Ok(picture_response(&name, bytes, &headers))
}
