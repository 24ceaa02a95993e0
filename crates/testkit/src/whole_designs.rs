//! Whole design documents for tests, each with its path.

use std::path::Path;

/// Returns the sample team's designs and those in `crates/render/tests/designs`.
pub fn own() -> Vec<(String, String)> {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    [read(&package.join("../sample/designs")), read(&package.join("../render/tests/designs"))].concat()
}

/// Returns the Markdown files in the folder that `CORPUS_DESIGNS` names.
pub fn outside() -> Vec<(String, String)> {
    read(Path::new(&std::env::var_os("CORPUS_DESIGNS").expect("CORPUS_DESIGNS names a folder of Markdown files")))
}

fn read(folder: &Path) -> Vec<(String, String)> {
    let entries = std::fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let mut paths: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    // A corpus lists its sources and licences in a manifest, which is not a design.
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "md") && !path.ends_with("MANIFEST.md"));
    paths.sort();
    assert!(!paths.is_empty(), "{} has no Markdown files", folder.display());
    paths.iter().map(|path| (path.display().to_string(), std::fs::read_to_string(path).unwrap())).collect()
}
