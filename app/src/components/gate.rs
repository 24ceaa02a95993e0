//! The merge gate: its requirements, practice questions and policy form.

pub mod more;
pub mod panel;
pub mod policy_form;
pub mod question_row;
