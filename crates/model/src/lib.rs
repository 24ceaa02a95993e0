//! Domain types and their pure rules: no I/O, no clock, no randomness.

pub mod bridge;
mod discussion;
pub mod error;
#[cfg(any(test, feature = "test-util"))]
pub mod examples;
pub mod ids;
pub mod input;
mod integrations;
mod library;
pub mod markup;
mod notifications;
mod operating;
pub mod page;
mod people;
pub mod review;
pub mod sentence;
mod signing_in;
mod writing;

pub use discussion::{anchor, comment_pictures, debate, outgoing, rail, reaction, selection, suggestion, thread, unsent_answers, why};
pub use integrations::{integration, pull_request};
pub use library::{
    architecture, architecture_edit, design, file_path, label, lifecycle, listing, map, name_list, origin, owner, picture, policy,
    references, search, sharing, source, standing, template,
};
pub use notifications::{home, inbox, mailing};
pub use operating::{instance, numbering, recovery, retry};
pub use people::{account, erasure, group, hand_over, picker, role, rule, sample, team, team_life, theme, token};
pub use review::{
    approval, decision, decision_log, gate, incoming, next_step, outline, practice, request, revision, section, share, status,
};
pub use signing_in::{link_list, provider, sign_in};
pub use writing::{conflict, diff, invisible, proposal, save_state, stored, text_edit, timeline, unsent};
