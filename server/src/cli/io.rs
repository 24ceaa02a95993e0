//! What commands read and print.

use std::io::{ErrorKind, Read, Write};
use std::path::Path;

use super::Failed;

/// A file's bytes; `-` is standard input.
pub fn read(file: &Path) -> std::io::Result<Vec<u8>> {
    if file != Path::new("-") {
        return std::fs::read(file);
    }
    let mut bytes = Vec::new();
    std::io::stdin().read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Prints lines, the last one ended too. Whoever reads may stop early, as `head` does: the command ends as it would have.
pub fn print(text: &str) -> Result<(), Failed> {
    let mut out = std::io::stdout().lock();
    let end = if text.ends_with('\n') { "" } else { "\n" };
    match write!(out, "{text}{end}").and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(Failed::Machine(format!("The result cannot be written: {error}."))),
        _ => Ok(()),
    }
}

/// Tells something beside the result, on standard error. Where that cannot be written, nobody can be told so either.
pub fn warn(text: &str) {
    let _ = writeln!(std::io::stderr(), "quorum: {text}");
}
