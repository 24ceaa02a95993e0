//! General-purpose widgets and focus and keyboard helpers.

pub mod avatar;
pub mod badge;
pub mod button;
pub mod copy;
pub mod dialog;
pub mod empty_state;
pub mod focus;
pub mod icon;
pub mod keys;
pub mod menu;
pub mod notice;
pub mod secret;
pub mod spinner;
pub mod timestamp;
pub mod toast;
