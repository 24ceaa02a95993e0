//! Forms that call operations: fields, drafts and errors.

pub mod call;
pub mod call_error;
pub mod checklist_select;
pub mod choice;
pub mod comment_field;
pub mod dialog_actions;
pub mod field;
pub mod field_draft;
pub mod form_dialog;
pub mod prompt;
