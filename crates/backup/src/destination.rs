//! Where a backup goes. A file gets its name only when it is complete and on the disk.

use std::fs::File;
use std::io::{ErrorKind, IsTerminal, Write};
use std::os::fd::AsFd;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::{fs, io};

use time::OffsetDateTime;

use super::pictures::Missing;
use super::{BackupError, Result, older};

/// The name of a backup in a folder, with 0 for each digit. Only such files are ever removed.
const NAME_PATTERN: &str = "quorum-0000-00-00T000000Z.tar";
const PART: &str = ".part";

/// An open destination. Dropping it before [`Self::finish`] removes the unfinished file.
pub struct Destination {
    file: File,
    /// `None` for standard output, a pipe or a device.
    path: Option<PathBuf>,
    is_finished: bool,
}

impl Destination {
    /// Opens `-` for standard output, a file, or a file in a folder that is named after `now`.
    pub fn open(target: &Path, now: OffsetDateTime) -> Result<Self> {
        let failed = |error: io::Error| BackupError::Refused(format!("Cannot write to {}: {error}.", target.display()));
        let stream = |file: File| {
            if file.is_terminal() {
                let advice = "A terminal would damage the backup. Redirect standard output, and give “docker compose exec” the option -T.";
                return Err(BackupError::Refused(advice.into()));
            }
            Ok(Self { file, path: None, is_finished: false })
        };
        if target == Path::new("-") {
            return stream(io::stdout().as_fd().try_clone_to_owned().map_err(failed)?.into());
        }
        let path = match fs::metadata(target) {
            Ok(found) if found.is_dir() => target.join(name_at(now)),
            // The file that a link points to is replaced, not the link.
            Ok(found) if found.is_file() => fs::canonicalize(target).map_err(failed)?,
            Ok(_) => return stream(File::options().write(true).open(target).map_err(failed)?),
            Err(error) if target.as_os_str().as_encoded_bytes().ends_with(b"/") => return Err(failed(error)),
            Err(_) => target.to_owned(),
        };
        let part = part_of(&path);
        remove_if_abandoned(&part);
        // It holds every text and secret.
        let file = File::options().write(true).create_new(true).mode(0o600).open(&part).map_err(|error| match error.kind() {
            ErrorKind::AlreadyExists => BackupError::Refused(format!("Another backup is writing {}.", part.display())),
            _ => failed(error),
        })?;
        // The lock only marks the file as in use, so a file system without locks is fine.
        let _ = file.lock();
        Ok(Self { file, path: Some(path), is_finished: false })
    }

    pub fn output(&self) -> Result<Box<dyn Write + Send>> {
        Ok(Box::new(self.file.try_clone().map_err(BackupError::Write)?))
    }

    /// Makes the backup durable, and returns its path and size if it is a file.
    pub fn finish(mut self) -> io::Result<Option<(PathBuf, u64)>> {
        let Some(path) = self.path.clone() else { return Ok(None) };
        self.file.sync_all()?;
        fs::rename(part_of(&path), &path)?;
        self.is_finished = true;
        // Some network file systems cannot sync a folder.
        let _ = File::open(folder_of(&path)).and_then(|folder| folder.sync_all());
        Ok(Some((path, self.file.metadata()?.len())))
    }
}

impl Drop for Destination {
    fn drop(&mut self) {
        if let Some(path) = self.path.as_ref().filter(|_| !self.is_finished) {
            let _ = fs::remove_file(part_of(path));
        }
    }
}

/// Removes the oldest backups beside `newest` until `keep` are left, and the parts that killed backups left. The last backup that has a
/// `missing` picture always stays. Returns how many backups went, and those that may have such a picture.
pub fn remove_older(newest: &Path, keep: usize, missing: &[Missing]) -> io::Result<(usize, Vec<PathBuf>)> {
    let mut others = Vec::new();
    for entry in fs::read_dir(folder_of(newest))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.strip_suffix(PART).is_some_and(is_backup_name) {
            remove_if_abandoned(&entry.path());
        } else if is_backup_name(&name) && newest.file_name() != Some(&entry.file_name()) {
            others.push(entry.path());
        }
    }
    others.sort();
    let holders = older::find_holders(&others, missing.iter().map(Missing::path).collect());
    others.truncate((others.len() + 1).saturating_sub(keep));
    others.retain(|backup| !holders.contains(backup));
    others.iter().try_for_each(fs::remove_file)?;
    Ok((others.len(), holders))
}

/// Returns whether a folder has a backup that began at `since` or later.
pub fn has_backup_since(folder: &Path, since: OffsetDateTime) -> io::Result<bool> {
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if is_backup_name(&name) && name >= name_at(since) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn remove_if_abandoned(part: &Path) {
    if File::options().write(true).open(part).is_ok_and(|file| !matches!(file.try_lock(), Err(fs::TryLockError::WouldBlock))) {
        let _ = fs::remove_file(part);
    }
}

fn name_at(now: OffsetDateTime) -> String {
    format!("quorum-{}T{:02}{:02}{:02}Z.tar", now.date(), now.hour(), now.minute(), now.second())
}

fn is_backup_name(name: &str) -> bool {
    name.chars().map(|letter| if letter.is_ascii_digit() { '0' } else { letter }).eq(NAME_PATTERN.chars())
}

fn part_of(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(PART);
    name.into()
}

fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}
