//! Reviews and reviewers of a proposal.

pub mod correction_dialog;
pub mod guest_list;
pub mod review_actions;
pub mod review_list;
pub mod reviewer_list;
pub mod summary_question;
pub mod verdict_badge;
pub mod watch_button;
