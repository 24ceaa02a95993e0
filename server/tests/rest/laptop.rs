//! Runs the built binary's commands on local files.

use std::fs;
use std::process::Stdio;

use model::token::Scope;
use serde_json::Value;
use tempfile::TempDir;
use tokio::io::AsyncWriteExt;
use tokio::process::Command;

use crate::rest::fixture::World;

/// A folder in which Ada's agent is logged in.
pub struct Laptop(pub TempDir);

impl Laptop {
    pub async fn new(world: &World) -> Self {
        Self::with_token(world, &world.ada_with(Scope::Agent).await.token).await
    }

    pub async fn with_token(world: &World, token: &str) -> Self {
        let laptop = Self(TempDir::new().unwrap());
        let mut login = laptop.command(&["login", &world.server.url]).stdin(Stdio::piped()).stdout(Stdio::null()).spawn().unwrap();
        login.stdin.take().unwrap().write_all(format!("{token}\r\n").as_bytes()).await.unwrap();
        assert!(login.wait().await.unwrap().success());
        laptop
    }

    pub fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(crate::common::binary());
        command
            .args(arguments)
            .env_clear()
            .env("HOME", self.0.path())
            .env("PATH", std::env::var_os("PATH").unwrap())
            .current_dir(self.0.path())
            .kill_on_drop(true);
        command
    }

    /// Checks the exit code, and returns all that was printed except the progress lines, which only a slow run has.
    pub async fn run(&self, code: i32, arguments: &[&str]) -> String {
        let output = self.command(arguments).output().await.unwrap();
        let [mut printed, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        let is_progress = |line: &str| line.strip_suffix("…\n").is_some_and(|rest| rest.ends_with(char::is_numeric));
        printed.extend(errors.split_inclusive('\n').filter(|line| !is_progress(line)));
        assert_eq!(output.status.code(), Some(code), "{arguments:?}: {printed}");
        printed
    }

    /// Returns the standard output and the standard error of a command that succeeds.
    pub async fn run_apart(&self, arguments: &[&str]) -> (String, String) {
        let output = self.command(arguments).output().await.unwrap();
        let printed = (String::from_utf8(output.stdout).unwrap(), String::from_utf8(output.stderr).unwrap());
        assert!(output.status.success(), "{arguments:?}: {}", printed.1);
        printed
    }

    /// Returns the id of the proposal.
    pub async fn push(&self, files: &[&str]) -> String {
        let pushed: Value = serde_json::from_str(&self.run_apart(&[&["push", "--json"], files].concat()).await.0).unwrap();
        pushed["proposal"]["id"].as_str().unwrap().into()
    }

    pub fn write(&self, file: &str, content: impl AsRef<[u8]>) {
        let location = self.0.path().join(file);
        fs::create_dir_all(location.parent().unwrap()).unwrap();
        fs::write(location, content).unwrap();
    }

    pub fn bytes(&self, file: &str) -> Vec<u8> {
        fs::read(self.0.path().join(file)).unwrap()
    }

    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.path().join(file)).unwrap()
    }
}
