//! Names the build dependencies that Cargo.toml lists only for their features, so that Cargo does not report them as unused.

use {proc_macro2 as _, syn as _};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
}
