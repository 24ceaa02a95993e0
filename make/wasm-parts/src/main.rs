//! Binds a wasm module to JavaScript: `wasm-parts bind MODULE FOLDER NAME` writes `NAME.js` and `NAME_bg.wasm`.
//!
//! With the feature `split`, `wasm-parts split MODULE FOLDER NAME` first splits off the lazily loaded parts, and prints which modules each
//! part needs.

use std::path::Path;
use std::{env, fs};

use wasm_bindgen_cli_support::Bindgen;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let [verb, module, folder, name] = arguments.as_slice() else { return Err("usage: wasm-parts split|bind MODULE FOLDER NAME".into()) };
    let (module, folder) = (fs::read(module)?, Path::new(folder));
    match verb.as_str() {
        "bind" => bind(module, folder, name),
        #[cfg(feature = "split")]
        "split" => split(&module, folder, name),
        _ => Err(format!("this build of wasm-parts cannot {verb}").into()),
    }
}

#[cfg(feature = "split")]
fn split(module: &[u8], folder: &Path, name: &str) -> Result<()> {
    let (main, script) = (folder.join(format!("{name}.wasm")), format!("./{name}.js"));
    let mut options = wasm_split_cli_support::Options::new(module);
    options.output_dir = folder;
    options.main_out_path = &main;
    options.main_module = &script;
    let parts = wasm_split_cli_support::transform(options)?.prefetch_map;
    bind(fs::read(&main)?, folder, name)?;
    fs::remove_file(main)?;
    println!("{}", serde_json::to_string(&parts)?);
    Ok(())
}

fn bind(module: Vec<u8>, folder: &Path, name: &str) -> Result<()> {
    let mut bindgen = Bindgen::new();
    // The functions' names are dropped afterwards, so demangling would only cost time.
    bindgen.input_bytes(name, module).web(true)?.typescript(false).demangle(false);
    // The parts use the main module's linker exports, and the script locates its module by default.
    Ok(bindgen.keep_lld_exports(true).omit_default_module_path(false).generate(folder)?)
}
