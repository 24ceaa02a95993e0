//! Finds a setting that no flag gives: in a variable, in a systemd credential or in the settings file, in that order.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use object_store::aws::AmazonS3ConfigKey;

use super::ConfigError;
use super::file::{self, Entry};

pub const DEFAULT_SETTINGS_FILE: &str = "/etc/quorum/quorum.env";

/// How similar a name must be to a setting's to count as a misspelling of it, in percent.
const MIN_SIMILARITY: usize = 90;

/// The environment and the settings file.
pub struct Sources {
    variables: BTreeMap<String, OsString>,
    path: PathBuf,
    entries: Vec<Entry>,
}

/// A setting's value, and where it is from, as in "`QUORUM_LISTEN` in /etc/quorum/quorum.env, line 3".
pub struct Found {
    pub value: OsString,
    pub place: String,
}

/// A name that is set but is not a setting.
#[derive(Clone, Debug)]
pub struct UnknownName {
    pub message: String,
    /// False if it may be meant for another program that reads the same file.
    pub is_mistake: bool,
}

impl Sources {
    pub fn from_environment() -> Self {
        let variables = std::env::vars_os().filter_map(|(name, value)| Some((name.into_string().ok()?, value))).collect();
        Self { variables, path: PathBuf::new(), entries: Vec::new() }
    }

    /// Adds the named settings file, or the default one if it exists. Returns what is wrong with it.
    pub fn add_file(&mut self, named: Option<&Path>) -> Vec<ConfigError> {
        self.path = named.unwrap_or(Path::new(DEFAULT_SETTINGS_FILE)).into();
        let path = self.path.display();
        let text = match file::read_text(&self.path) {
            Ok(text) => text,
            Err(error) if error.kind() == ErrorKind::NotFound && named.is_none() => return Vec::new(),
            Err(error) => {
                let user = if error.kind() == ErrorKind::PermissionDenied { "Run this as a user who may read it, or name" } else { "Name" };
                let advice = format!("{user} another with --settings or QUORUM_SETTINGS.");
                return vec![ConfigError(format!("The settings file {path} cannot be read: {error}. {advice}"))];
            }
        };
        let (entries, faults) = file::parse(&text);
        self.entries = entries;
        faults.into_iter().map(|(line, advice)| ConfigError(format!("{path}, line {line}, cannot be read. {advice}"))).collect()
    }

    /// Returns a setting's value. An empty variable counts as not set, and also hides the file's value.
    pub fn find(&self, name: &str) -> Result<Option<Found>, ConfigError> {
        let variable = |name: &str| self.variables.get(name).map(|value| Found { value: value.clone(), place: name.into() });
        if let Some(found) = value_or_file(name, Path::new(""), variable)? {
            return Ok(Some(found));
        }
        if let Some(path) = self.credentials().map(|folder| folder.join(name)).filter(|path| path.exists()) {
            return read_secret(&path, &format!("The credential {name}")).map(Some);
        }
        if self.variables.contains_key(name) {
            return Ok(None);
        }
        // The last line wins, as in a shell.
        let entry = |name: &str| {
            let entry = self.entries.iter().rfind(|entry| entry.name == name)?;
            Some(Found { value: entry.value.clone().into(), place: format!("{name} in {}, line {},", self.path.display(), entry.line) })
        };
        value_or_file(name, self.path.parent().unwrap_or(Path::new("")), entry)
    }

    /// Returns the settings of the S3 client that any source sets.
    pub fn aws_names(&self) -> BTreeSet<String> {
        let credentials = self.credentials().and_then(|folder| folder.read_dir().ok()).into_iter().flatten();
        let credentials = credentials.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
        let names = self.variables.keys().cloned().chain(self.entries.iter().map(|entry| entry.name.clone())).chain(credentials);
        names.filter_map(|name| aws_setting(&name).map(str::to_owned)).collect()
    }

    /// Returns the file's names that are not among `known`, and the variables that look like a misspelling. Other variables are left
    /// alone, because Kubernetes sets some such as `QUORUM_PORT`.
    pub fn unknown_names(&self, known: &[&str]) -> Vec<UnknownName> {
        let is_unknown = |name: &str| !known.contains(&without_suffix(name)) && aws_setting(name).is_none();
        let suggestion = |name: &str| {
            let upper = name.to_ascii_uppercase();
            let setting = without_suffix(&upper);
            let close = known.iter().map(|name| (render::likeness(setting, name), name)).filter(|(alike, _)| *alike >= MIN_SIMILARITY);
            let (_, closest) = close.min_by_key(|&(alike, name)| (std::cmp::Reverse(alike), name))?;
            Some(format!(" Did you mean {closest}{}?", &upper[setting.len()..]))
        };
        let variables = self.variables.keys().filter(|name| name.starts_with("QUORUM_") && is_unknown(name)).filter_map(|name| {
            Some(UnknownName { message: format!("The variable {name} is not a setting.{}", suggestion(name)?), is_mistake: true })
        });
        let entries = self.entries.iter().filter(|entry| is_unknown(&entry.name)).map(|Entry { line, name, .. }| {
            let suggestion = suggestion(name);
            let is_mistake = suggestion.is_some() || name.starts_with("QUORUM_");
            // The second half of a secret that was broken across lines can look like a name.
            let shown = if is_mistake || (name.contains('_') && *name == name.to_ascii_uppercase()) { name } else { "The name" };
            let advice = suggestion.unwrap_or_else(|| " It is ignored; `quorum serve --help` lists the settings.".into());
            UnknownName { message: format!("{shown} in {}, line {line}, is not a setting.{advice}", self.path.display()), is_mistake }
        });
        variables.chain(entries).collect()
    }

    fn credentials(&self) -> Option<&Path> {
        self.variables.get("CREDENTIALS_DIRECTORY").filter(|folder| !folder.is_empty()).map(Path::new)
    }
}

fn without_suffix(name: &str) -> &str {
    name.strip_suffix("_FILE").unwrap_or(name)
}

/// Returns the setting of the S3 client that a name gives. Some end in `_FILE` themselves, such as `AWS_WEB_IDENTITY_TOKEN_FILE`.
fn aws_setting(name: &str) -> Option<&str> {
    let is_setting = |name: &&str| name.starts_with("AWS_") && name.to_ascii_lowercase().parse::<AmazonS3ConfigKey>().is_ok();
    [name, without_suffix(name)].into_iter().find(is_setting)
}

/// Looks for `NAME` and `NAME_FILE` in one source. A relative path starts at `folder`.
fn value_or_file(name: &str, folder: &Path, get: impl Fn(&str) -> Option<Found>) -> Result<Option<Found>, ConfigError> {
    let get = |name: &str| get(name).filter(|found| !found.value.is_empty());
    match (get(name), get(&format!("{name}_FILE"))) {
        (Some(value), Some(path)) => Err(ConfigError(format!("{} and {} are both set. Remove one.", value.place, path.place))),
        (None, Some(path)) => read_secret(&folder.join(&path.value), &path.place).map(Some),
        (value, None) => Ok(value),
    }
}

/// Reads a file that holds one value. A path that does not exist is not shown, because it may be the secret itself, set by mistake.
fn read_secret(path: &Path, place: &str) -> Result<Found, ConfigError> {
    let shown = if path.exists() { path.display().to_string() } else { "a file".into() };
    let failed = |why: &str| {
        ConfigError(format!("{place} names {shown}, which {why}. Name a file that this user can read and that holds only the value."))
    };
    let text = file::read_text(path).map_err(|error| failed(&format!("cannot be read: {error}")))?;
    match text.trim_end_matches(['\r', '\n']) {
        "" => Err(failed("is empty")),
        value if file::is_garbled(value) => Err(failed("is not UTF-8 text")),
        value if value.contains('\n') => Err(failed("has more than one line")),
        value => Ok(Found { value: value.into(), place: format!("The value in {shown}, from {},", place.trim_end_matches(',')) }),
    }
}
