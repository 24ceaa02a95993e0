//! The files of a zip. Notion's export is a zip that holds only zips, whose files are taken together.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use archive::{MAX_ENTRIES, MAX_UNPACKED_BYTES, decode};
use zip::ZipArchive;

use super::formats;
use crate::Error;

/// A zip can hold itself.
const MAX_NESTING: usize = 3;

/// By each file's path: its name for [`Zips::read`], and its size.
pub type Listing = BTreeMap<String, (String, u64)>;

#[derive(Default)]
pub struct Zips {
    parts: Vec<Mutex<ZipArchive<File>>>,
    entries: usize,
    unpacked: u64,
}

impl Zips {
    pub fn open(path: &Path) -> crate::Result<(Self, Listing)> {
        if let Some(advice) = formats::for_single_file(&path.to_string_lossy()) {
            return Err(Error::reading(path, advice));
        }
        let (mut zips, mut files) = (Self::default(), Listing::new());
        let file = File::open(path).map_err(|error| Error::reading(path, error))?;
        zips.add(file, &mut files, 0).map_err(|reason| Error::reading(path, reason))?;
        // The one folder that was zipped is no part of the paths.
        let top = files.keys().next().and_then(|path: &String| Some(format!("{}/", path.split_once('/')?.0))).unwrap_or_default();
        if top != "../" && top != "/" && files.keys().all(|path| path.starts_with(&top)) {
            files = files.into_iter().map(|(path, file)| (path[top.len()..].to_owned(), file)).collect();
        }
        Ok((zips, files))
    }

    fn add(&mut self, file: File, files: &mut Listing, depth: usize) -> Result<(), String> {
        let damaged = || "it is neither a folder nor a complete zip file. If it is a download, download it again".to_owned();
        let (mut zip, mut own) = (ZipArchive::new(file).map_err(|_| damaged())?, Vec::new());
        self.entries += zip.len();
        if self.entries > 4 * MAX_ENTRIES {
            return Err(format!("it has more than {MAX_ENTRIES} files. Unpack it, and name the folder that has the designs"));
        }
        for index in 0..zip.len() {
            let entry = zip.by_index_raw(index).map_err(|_| damaged())?;
            // macOS writes UTF-8 without saying so, and Windows writes its own code page.
            let name = str::from_utf8(entry.name_raw()).map(Cow::from).or_else(|_| entry.name()).map_err(|_| damaged())?;
            let path = decode::path(&name);
            if entry.is_file() && !path.split('/').any(decode::is_clutter) {
                own.push((path, index, entry.size()));
            }
        }
        if own.is_empty() || !own.iter().all(|(path, ..)| formats::extension(path) == "zip") {
            files.extend(own.into_iter().map(|(path, index, size)| (path, (format!("{} {index}", self.parts.len()), size))));
            self.parts.push(Mutex::new(zip));
            return Ok(());
        }
        if depth == MAX_NESTING {
            return Err(format!("it has zip files more than {MAX_NESTING} deep. Unpack it, and name the folder that has the designs"));
        }
        for (_, index, size) in own {
            self.unpacked = self.unpacked.saturating_add(size);
            if self.unpacked > MAX_UNPACKED_BYTES {
                return Err(format!("its parts are larger than {} GB. Import them one by one", MAX_UNPACKED_BYTES >> 30));
            }
            let mut part = tempfile::tempfile().map_err(|error| error.to_string())?;
            let mut packed = zip.by_index(index).map_err(|error| error.to_string())?.take(size);
            io::copy(&mut packed, &mut part).map_err(|error| error.to_string())?;
            self.add(part, files, depth + 1)?;
        }
        Ok(())
    }

    /// Fails with the reason, also if the file has another size than the limits went by.
    pub fn read(&self, name: &str, size: u64) -> Result<Vec<u8>, String> {
        let found =
            name.split_once(' ').and_then(|(part, index)| Some((self.parts.get(part.parse::<usize>().ok()?)?, index.parse().ok()?)));
        let (part, index) = found.ok_or("it is not in the zip")?;
        let (mut zip, mut bytes) = (part.lock().unwrap_or_else(PoisonError::into_inner), Vec::new());
        let entry = zip.by_index(index).map_err(|error| error.to_string())?;
        let is_whole = entry.take(size + 1).read_to_end(&mut bytes).is_ok_and(|length| length as u64 == size);
        if is_whole { Ok(bytes) } else { Err("the zip is damaged".into()) }
    }
}
