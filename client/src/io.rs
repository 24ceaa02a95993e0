//! Input and output of commands.

use std::fs;
use std::io::{ErrorKind, Read, Write};
use std::path::Path;

use model::invisible::spell_out;
use model::source::{self, ImportedFile};
use tempfile::Builder;

use crate::{Error, Result};

/// Reads a file; `-` is standard input.
pub fn read(file: &Path) -> std::io::Result<Vec<u8>> {
    if file != Path::new("-") {
        return fs::read(file);
    }
    let mut bytes = Vec::new();
    std::io::stdin().read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Opens a file that may be too large to hold; `-` is standard input.
pub(crate) fn open(file: &Path) -> Result<Box<dyn Read>> {
    if file == Path::new("-") {
        return Ok(Box::new(std::io::stdin()));
    }
    Ok(Box::new(fs::File::open(file).map_err(|error| Error::reading(file, error))?))
}

/// Reads a text as the server would store it.
pub(crate) fn read_text(file: &Path) -> Result<ImportedFile> {
    source::parse(&read(file).map_err(|error| Error::reading(file, error))?).map_err(|refusal| Error::reading(file, refusal))
}

/// Replaces a file whole or not at all, and keeps its permissions. On Unix only its owner can read a new one.
pub(crate) fn replace(file: &Path, bytes: &[u8]) -> Result<()> {
    replace_with(&Builder::new(), file, bytes)
}

/// Does the same, but gives a new file the usual permissions.
pub(crate) fn replace_shared(file: &Path, bytes: &[u8]) -> Result<()> {
    #[cfg_attr(not(unix), expect(unused_mut, reason = "only Unix has file modes"))]
    let mut builder = Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o666));
    replace_with(&builder, file, bytes)
}

fn replace_with(builder: &Builder<'_, '_>, file: &Path, bytes: &[u8]) -> Result<()> {
    let write = || -> std::io::Result<()> {
        let folder = file.parent().ok_or(ErrorKind::InvalidInput)?;
        fs::create_dir_all(folder)?;
        let mut new = builder.tempfile_in(folder)?;
        new.write_all(bytes)?;
        if let Ok(old) = fs::metadata(file) {
            new.as_file().set_permissions(old.permissions())?;
        }
        new.as_file().sync_all()?;
        new.persist(file)?;
        Ok(())
    };
    write().map_err(|error| Error::writing(file, error))
}

/// Prints text with a final line break.
pub fn print(text: &str) -> Result<()> {
    print_exactly(&format!("{text}{}", if text.ends_with('\n') { "" } else { "\n" }))
}

/// A closed pipe, as with `head`, is not an error.
pub(crate) fn print_exactly(text: &str) -> Result<()> {
    let mut out = std::io::stdout().lock();
    match out.write_all(text.as_bytes()).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(Error::new("output", format!("The result cannot be written: {error}."))),
        _ => Ok(()),
    }
}

/// Prints a message on standard error, after the program's name.
pub fn warn(text: &str) {
    print_aside(&format!("quorum: {text}"));
}

/// Prints on standard error. A failure to write is ignored, since there is nowhere left to report it.
pub(crate) fn print_aside(text: &str) {
    let _ = writeln!(std::io::stderr(), "{}", printable(text));
}

/// Replaces the characters with which other people's words could control a terminal, and spells out the invisible ones.
pub(crate) fn printable(text: &str) -> String {
    spell_out(&text.replace(|character: char| character.is_control() && !matches!(character, '\n' | '\t'), "\u{fffd}"))
}
