//! Tests of the use cases behind the pages and the API, on a real database.

#[path = "../../../render/tests/render/edited_design.rs"]
mod edited_design;
mod outlet;
mod random;

mod accepted_threads;
mod architectures;
mod arrivals;
mod audit;
mod authors;
mod comments;
mod conflicts;
mod decisions;
mod deletions;
mod designs;
mod drafts;
mod fields;
mod fixture;
mod former_members;
mod gate;
mod groups;
mod import;
mod inbox;
mod lifecycle;
mod log;
mod lost_role;
mod map;
mod mentions;
mod merge;
mod merge_races;
mod outlines;
mod owners;
mod pagination;
mod pending_reviewers;
mod places;
mod points;
mod practices;
mod proposals;
mod read_only;
mod references;
mod replacements;
mod requests;
mod restored;
mod reviews;
mod revisions;
mod sample_team;
mod search;
mod stored;
mod suggestions;
mod threads;
mod timeline;
mod unsent;
mod upgrade;
mod who_wrote;
#[path = "../../../render/tests/render/whole_designs.rs"]
mod whole_designs;
