//! What failures do to a model, and what its authors should know about that.

pub mod analysis;
pub mod availability;
pub(crate) mod budget;
pub(crate) mod calls;
pub mod delivery;
pub(crate) mod faults;
pub mod finding;
pub(crate) mod graph;
pub mod loss;
pub mod question;
pub mod recovery;
pub mod rules;
pub mod simulation;
pub(crate) mod walk;
pub(crate) mod watchers;
