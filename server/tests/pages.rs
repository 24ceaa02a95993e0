//! Tests of the parts of `app` that cannot live in `model`. Tests in `app` itself would compile all pages a second time.

mod backend;
mod live_list;
mod outbox;
mod place;
mod shell;
mod team_filter;
mod text_event;
mod view;
