//! What Home, a team's designs, search results and decisions are listed with.

pub mod incomplete;
pub mod live_rows;
pub mod query;
pub mod row;
pub mod search_field;
