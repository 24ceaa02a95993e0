//! A PostgreSQL that lasts as long as this process.

use std::io::{BufRead, BufReader};
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../make/database.sh");

pub struct PrivateServer {
    pub url: String,
    /// Removes the server when its standard input closes, which happens however this process ends.
    _script: Child,
}

impl PrivateServer {
    pub fn start() -> Result<Self, String> {
        let mut command = Command::new("bash");
        command.args([SCRIPT, "lend", &format!("test-{}", std::process::id())]);
        // In a group of its own, so that Ctrl-C leaves the script to clean up.
        command.process_group(0).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut script = command.spawn().expect("bash starts");
        if let Some(Ok(url)) = BufReader::new(script.stdout.as_mut().unwrap()).lines().next() {
            return Ok(Self { url, _script: script });
        }
        let errors = script.wait_with_output().unwrap().stderr;
        Err(format!(
            "The private PostgreSQL did not start. `make run` installs PostgreSQL, or DATABASE_URL can name a server.\n{}",
            String::from_utf8_lossy(&errors)
        ))
    }
}
