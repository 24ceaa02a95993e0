//! A team's designs, and the ways to find them.

mod model_cli;
mod pictures;
mod restricted_pictures;
