//! Empty: `cargo build --workspace --bins` takes the features from this package, but compiles neither it nor the server.
