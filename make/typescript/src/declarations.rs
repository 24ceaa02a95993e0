//! Collects TypeScript declarations into one file. ts-rs itself would write a file for each type.

use std::any::type_name;
use std::collections::BTreeMap;
use std::fmt;

use api::Operation;
use ts_rs::{Config, TS, TypeVisitor};

const HEADER: &str = "/** The types that Rust declares for the browser. `make types` writes this file, so change the Rust instead. */";

/// The declarations of some types and of all that they contain.
pub struct Declarations {
    config: Config,
    /// Each type's declaration, by the type's name.
    types: BTreeMap<String, String>,
    /// The names of each operation's input and output, by the operation's address below `/rpc/`.
    operations: BTreeMap<&'static str, [String; 2]>,
}

impl Default for Declarations {
    fn default() -> Self {
        // `JSON.parse` makes a number of a 64-bit integer too.
        Self { config: Config::new().with_large_int("number"), types: BTreeMap::new(), operations: BTreeMap::new() }
    }
}

impl Declarations {
    /// Adds an operation's address, its input and its output.
    pub fn add_operation<O: Operation<Output: TS> + TS>(&mut self) {
        let address = O::RPC.and_then(|rpc| rpc.strip_prefix("/rpc/")).expect("scripts call operations below /rpc/");
        self.operations.insert(address, [O::name(&self.config), O::Output::name(&self.config)]);
        self.add::<O>();
        self.add::<O::Output>();
    }

    /// Adds a type and the types that it contains.
    pub fn add<T: TS + ?Sized + 'static>(&mut self) {
        T::visit_generics(self);
        // Built-in types such as strings and lists have no declaration.
        if T::output_path().is_none() {
            return;
        }
        let declaration = format!("{}export {}", T::docs().unwrap_or_default(), T::decl(&self.config));
        match self.types.insert(T::ident(&self.config), declaration.clone()) {
            None => T::visit_dependencies(self),
            Some(known) => assert!(known == declaration, "{} has another type's name. Give it a #[ts(rename)].", type_name::<T>()),
        }
    }
}

impl TypeVisitor for Declarations {
    fn visit<T: TS + ?Sized + 'static>(&mut self) {
        self.add::<T>();
    }
}

impl fmt::Display for Declarations {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "{HEADER}\n\n/** The operations that scripts call, by their address below `/rpc/`. */")?;
        writeln!(out, "export interface Operations {{")?;
        for (address, [input, output]) in &self.operations {
            writeln!(out, "{address:?}: {{ input: {input}; output: {output} }};")?;
        }
        writeln!(out, "}}")?;
        self.types.values().try_for_each(|declaration| writeln!(out, "\n{}", shorten_comments(declaration)))
    }
}

/// Puts each comment of one line between its marks. ts-rs gives each mark a line of its own.
fn shorten_comments(declaration: &str) -> String {
    let shorten = |piece: &str| match piece.split_once("/**\n * ") {
        Some((code, comment)) if comment.lines().count() == 2 => format!("{code}/** {}", comment.replace('\n', "")),
        _ => piece.to_owned(),
    };
    declaration.split_inclusive("*/").map(shorten).collect()
}
