//! The port: what people can do in Quorum, one trait per noun, implemented by `server/src/service`.
//!
//! It has one implementation and exists to turn the arrow: server functions must be visible to the browser build, their bodies need
//! PostgreSQL and the live rooms. Every method checks for itself what the caller may do; no door has to.

mod accounts;
mod architectures;
mod designs;
mod fields;
mod groups;
mod help;
mod inboxes;
mod labels;
mod maps;
mod pictures;
mod practices;
mod proposals;
mod reviews;
mod suggestions;
mod teams;
mod threads;
mod timelines;
mod tokens;
mod unsent;
mod visit;

pub use accounts::{Accounts, SetUp, SignUp};
pub use architectures::Architectures;
pub use designs::{Designs, Import, Step};
pub use fields::Fields;
pub use groups::Groups;
pub use help::Help;
pub use inboxes::Inboxes;
pub use labels::Labels;
pub use maps::Maps;
pub use pictures::Pictures;
pub use practices::Practices;
pub use proposals::Proposals;
pub use reviews::Reviews;
pub use suggestions::Suggestions;
pub use teams::Teams;
pub use threads::Threads;
pub use timelines::Timelines;
pub use tokens::{NewToken, Tokens};
pub use unsent::Unsent;
pub use visit::{Visit, Visitor};

/// Everything, as pages and programs ask for it.
pub trait Backend:
    Accounts
    + Teams
    + Groups
    + Labels
    + Tokens
    + Designs
    + Proposals
    + Architectures
    + Reviews
    + Practices
    + Threads
    + Suggestions
    + Timelines
    + Unsent
    + Fields
    + Inboxes
    + Pictures
    + Maps
    + Help
{
}

impl<T> Backend for T where
    T: Accounts
        + Teams
        + Groups
        + Labels
        + Tokens
        + Designs
        + Proposals
        + Architectures
        + Reviews
        + Practices
        + Threads
        + Suggestions
        + Timelines
        + Unsent
        + Fields
        + Inboxes
        + Pictures
        + Maps
        + Help
{
}
