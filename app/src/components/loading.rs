//! Data fetching, lazy loading and pagination, with their loading and error states.

mod ask_access;
pub mod async_view;
pub mod error_view;
pub mod lazy_view;
pub mod live_list;
pub mod mail_state;
pub mod pagination;
pub mod refetchable;
pub mod resource;
pub mod resting;
