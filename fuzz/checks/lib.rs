//! What must hold for any input. The fuzz targets search for a violation, and the server's tests try the seed inputs.

pub mod architecture;
pub mod archive;
pub mod diagrams;
pub mod frames;
pub mod markdown;
pub mod merge;
pub mod observed;
pub mod presence;
pub mod sequence;
pub mod sockets;
pub mod updates;
