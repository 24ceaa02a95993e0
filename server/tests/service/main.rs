//! What people do, through the services that the pages and programs use, over a real database.

#[path = "../common/outlet.rs"]
mod outlet;
#[path = "../common/random.rs"]
mod random;

mod accepted_threads;
mod architectures;
mod arrivals;
mod audit;
mod authors;
mod awaited;
mod comments;
mod decisions;
mod designs;
mod drafts;
mod events;
mod fields;
mod former_members;
mod gate;
mod groups;
mod import;
mod inbox;
mod lifecycle;
mod log;
mod map;
mod mentions;
mod merge;
mod merge_races;
mod naming;
mod owners;
mod pages;
mod practices;
mod proposals;
mod read_only;
mod reviewing;
mod reviews;
mod revisions;
mod sample_team;
mod search;
mod suggestions;
mod threads;
mod timeline;
mod unsent;
mod upgrade;
mod who_wrote;
