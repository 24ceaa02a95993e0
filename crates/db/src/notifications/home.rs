//! Home: which proposals it lists, what their rows show, and what the sidebar needs on every page.

mod actions;
mod choose;
mod connections;
mod owner;
mod rows;
mod sidebar;
mod turns;

pub use actions::{dismiss_turns, mark_nudged, restore_turns};
pub use choose::{OpenProposal, Scope, list_decided, list_needing, list_open, list_open_in_teams};
pub use connections::list_broken_connections;
pub use owner::find_absent_owner;
pub use rows::{ProposalRow, load_rows};
pub use sidebar::{list_operators, list_recent};
pub use turns::{FollowUp, TurnRow, load_turns};
