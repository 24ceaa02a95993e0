//! Several models together: two versions of a design, or all designs of a team.

pub mod compare;
pub mod joined;
pub mod touched;
