//! Runs the user's own git in a checkout. Paths start at its root.

use std::collections::HashSet;
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use archive::decode;
use model::source;
use url::Url;

use crate::{Error, Result};

pub struct Git {
    pub root: PathBuf,
}

impl Git {
    /// Goes before a command.
    pub const NO_HOOKS: [&str; 2] = ["-c", "core.hooksPath=/dev/null"];

    /// Returns the checkout that a folder is in, if there is one and git is installed.
    pub fn around(folder: &Path) -> Result<Self> {
        let root = Self { root: folder.into() }.text(&["rev-parse", "--show-toplevel"])?;
        Ok(Self { root: Path::new(&root).canonicalize().map_err(|error| Error::reading(folder, error))? })
    }

    /// As [`Self::around`], but `None` outside a checkout. Fails if git refuses one, as it does another user's.
    pub fn find(folder: &Path) -> Result<Option<Self>> {
        let is_inside = || folder.canonicalize().is_ok_and(|folder| folder.ancestors().any(|folder| folder.join(".git").exists()));
        match Self::around(folder) {
            Err(error) if is_inside() => Err(error),
            found => Ok(found.ok()),
        }
    }

    /// Returns the commit that all clones of a repository begin with. A shallow clone lacks it.
    pub fn first_commit(&self) -> Option<String> {
        self.is_shallow().ok().filter(|is_shallow| !is_shallow)?;
        self.text(&["rev-list", "--first-parent", "--max-parents=0", "HEAD", "--"]).ok()
    }

    fn start(&self, arguments: &[&str], errors: Stdio) -> Result<Child> {
        let mut git = Command::new("git");
        // A run that is killed while it only reads must leave no lock behind.
        git.arg("--no-optional-locks").args(arguments).current_dir(&self.root).env_remove("GIT_LITERAL_PATHSPECS");
        git.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(errors).spawn().map_err(not_started)
    }

    pub fn run(&self, arguments: &[&str]) -> Result<Vec<u8>> {
        self.feed(arguments, "")
    }

    /// Runs a command that reads all of its input before it answers.
    pub fn feed(&self, arguments: &[&str], input: &str) -> Result<Vec<u8>> {
        let mut git = self.start(arguments, Stdio::piped())?;
        // If git stops reading, its own message says why.
        let _ = git.stdin.take().map(|mut stdin| stdin.write_all(input.as_bytes()));
        let output = git.wait_with_output().map_err(not_started)?;
        if !output.status.success() {
            return Err(failed(arguments, String::from_utf8_lossy(&output.stderr).trim()));
        }
        Ok(output.stdout)
    }

    /// Runs a command whose answer may not fit into memory.
    pub fn each_line(&self, arguments: &[&str], mut take: impl FnMut(&str)) -> Result<()> {
        let mut git = self.start(arguments, Stdio::inherit())?;
        for line in git.stdout.take().into_iter().flat_map(|stdout| BufReader::new(stdout).split(b'\n')) {
            take(&String::from_utf8_lossy(&line.map_err(not_started)?));
        }
        let status = git.wait().map_err(not_started)?;
        if status.success() { Ok(()) } else { Err(failed(arguments, &status.to_string())) }
    }

    pub fn on_files(&self, arguments: &[&str], names: &[&str]) -> Result<Vec<u8>> {
        let names: Vec<String> = names.iter().copied().map(literal).collect();
        self.run(&arguments.iter().copied().chain(["--"]).chain(names.iter().map(String::as_str)).collect::<Vec<_>>())
    }

    pub fn text(&self, arguments: &[&str]) -> Result<String> {
        Ok(String::from_utf8_lossy(&self.run(arguments)?).trim_end_matches(['\r', '\n']).to_owned())
    }

    pub fn list(&self, arguments: &[&str]) -> Result<Vec<String>> {
        Ok(self.text(arguments)?.split_terminator('\0').map(str::to_owned).collect())
    }

    /// Returns the files that git has, and those that it does not ignore.
    pub fn files(&self) -> Result<Vec<String>> {
        self.list(&["ls-files", "-z", "--cached", "--others", "--exclude-standard"])
    }

    /// Returns the files that differ from the last commit.
    pub fn uncommitted(&self) -> Result<HashSet<String>> {
        let lines = self.list(&["status", "-z", "--porcelain", "--no-renames", "--untracked-files=all"])?;
        Ok(lines.iter().filter_map(|line| line.get(3..)).map(decode::path).collect())
    }

    /// Returns the old and the new name of each rename that is not committed yet.
    pub fn staged_renames(&self) -> Result<Vec<(String, String)>> {
        let fields = self.list(&["diff", "--cached", "-z", "--name-status", "-M", "--diff-filter=R"])?;
        Ok(fields.as_chunks().0.iter().map(|[_, from, to]| (from.clone(), to.clone())).collect())
    }

    /// Returns `None` before the first commit.
    pub fn head(&self) -> Option<String> {
        self.text(&["rev-parse", "--verify", "HEAD"]).ok()
    }

    /// A shallow clone gives every older change to the author of its first commit.
    pub fn is_shallow(&self) -> Result<bool> {
        Ok(self.text(&["rev-parse", "--is-shallow-repository"])? == "true")
    }

    /// Returns whether a commit is part of the checked-out history.
    pub fn has(&self, commit: &str) -> bool {
        commit.bytes().all(|digit| digit.is_ascii_hexdigit()) && self.run(&["merge-base", "--is-ancestor", commit, "HEAD"]).is_ok()
    }

    /// Returns the commits that are no ancestors of `commit`. Their order in the log cannot tell that, once branches have been merged.
    pub fn after(&self, commit: &str) -> Result<HashSet<String>> {
        Ok(self.text(&["rev-list", &format!("{commit}..HEAD")])?.lines().map(str::to_owned).collect())
    }

    /// Returns a file as a checkout of that commit would have it.
    pub fn show(&self, commit: &str, path: &str) -> Option<Vec<u8>> {
        self.run(&["cat-file", "--filters", &format!("{commit}:{path}")]).ok()
    }

    /// Returns a text as Quorum would store it. An empty `commit` stands for the index.
    pub fn show_text(&self, commit: &str, path: &str) -> Option<String> {
        Some(source::parse(decode::text(&self.show(commit, path)?).0.as_bytes()).ok()?.text)
    }

    /// Returns the files that differ between a commit and the last one. `None` is the time before the first.
    pub fn changed_since(&self, commit: Option<&str>) -> Result<Vec<String>> {
        match commit {
            Some(commit) => self.list(&["diff-tree", "-r", "-z", "--name-only", "--no-renames", commit, "HEAD"]),
            None => self.list(&["ls-tree", "-r", "-z", "--name-only", "HEAD"]),
        }
    }

    pub fn messages_since(&self, commit: Option<&str>) -> Result<String> {
        let range = commit.map_or("HEAD".into(), |commit| format!("{commit}..HEAD"));
        self.text(&["log", "--format=%B", "--no-show-signature", "--encoding=UTF-8", &range, "--"])
    }

    /// Puts the branch back, and changes no file.
    pub fn move_head(&self, commit: Option<&str>) -> Result<()> {
        if self.head().as_deref() != commit {
            self.run(&commit.map_or(["update-ref", "-d", "HEAD"], |commit| ["update-ref", "HEAD", commit]))?;
        }
        Ok(())
    }

    /// Returns what comes before a path in the address of a file, if the checkout is of a host whose addresses we know.
    pub fn web_address(&self, commit: &str) -> Option<String> {
        let project = self.project()?;
        let host = project.split('/').next()?;
        let hosts = [("github", "blob"), ("gitlab", "-/blob"), ("gitea", "src/commit"), ("codeberg", "src/commit")];
        Some(format!("https://{project}/{}/{commit}/", hosts.into_iter().find(|(name, _)| host.contains(name))?.1))
    }

    /// Returns the remote's host and path, such as `github.com/org/repo`.
    pub fn project(&self) -> Option<String> {
        let remote = self.text(&["remote", "get-url", "origin"]).ok()?;
        let as_ssh = || Url::parse(&format!("ssh://{}", remote.replacen(':', "/", 1))).ok();
        let url = Url::parse(&remote).ok().filter(Url::has_host).or_else(as_ssh)?;
        Some(format!("{}{}", url.host_str()?, url.path().trim_end_matches('/').trim_end_matches(".git")))
    }
}

/// Returns the pathspec for a name, in which `*` and the like stand for themselves.
pub fn literal(name: &str) -> String {
    format!(":(literal){name}")
}

fn not_started(error: std::io::Error) -> Error {
    Error::new("git", format!("git cannot be started: {error}."))
}

fn failed(arguments: &[&str], reason: &str) -> Error {
    let command = arguments[if arguments[0] == "-c" { 2 } else { 0 }];
    Error::new("git", format!("git {command} failed: {reason}"))
}
