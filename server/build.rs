//! Creates what the build needs and a clean checkout lacks: the folder of built assets, and the stamp that packing rewrites.

use std::{env, fs, io};

// Cargo.toml lists this crate only for its features.
use cc as _;

fn main() -> io::Result<()> {
    println!("cargo:rerun-if-changed=build.rs");
    // `.cargo/config.toml` sets this. `cargo install --git` ignores that file, and builds in a checkout that has no assets.
    if env::var_os("JEMALLOC_SYS_WITH_MALLOC_CONF").is_none() {
        return Err(io::Error::other(
            "Cargo alone would build Quorum without its pages. Clone the repository and run `make release` in it, which builds target/release/quorum.",
        ));
    }
    fs::create_dir_all("../target/site/pkg")?;
    if !fs::exists("../target/site.stamp")? {
        fs::write("../target/site.stamp", "nothing is packed yet\n")?;
    }
    Ok(())
}
