//! What a command prints, and its exit code.

use std::io::IsTerminal;
use std::process::ExitCode;

use serde::Serialize;
use serde_json::{Value, json};

use crate::Result;
use crate::io::{print, print_aside, print_exactly, printable, warn};

pub const EXIT_CODES: &str = "Exit codes: 0 done; 1 a conflict, a closed proposal or a check that did not pass; 2 failed; 3 timed out.";

#[derive(Clone, Copy)]
pub enum Exit {
    Done = 0,
    /// The command worked, and its answer is no.
    No = 1,
    /// The same code as for invalid arguments.
    Failed = 2,
    TimedOut = 3,
}

impl Exit {
    /// Takes whether a check passed, and reports its failure.
    pub fn of_check(passed: std::result::Result<bool, impl ToString>) -> Self {
        match passed {
            Ok(true) => Self::Done,
            Ok(false) => Self::No,
            Err(error) => {
                warn(&error.to_string());
                Self::Failed
            }
        }
    }

    pub(super) fn of_action(result: Result<()>) -> Self {
        Self::of_check(result.map(|()| true))
    }
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit as u8)
    }
}

/// A command's result, for people and for programs.
pub struct Output {
    pub text: String,
    pub json: Value,
    pub exit: Exit,
    /// Whether a file or a pipe gets the text byte for byte.
    pub is_document: bool,
    /// What a reader must know first. It goes to standard error, so that the text can be piped.
    pub lead: Option<String>,
}

impl Output {
    pub fn new(text: impl Into<String>, json: impl Serialize) -> Self {
        Self { text: text.into(), json: json!(json), exit: Exit::Done, is_document: false, lead: None }
    }

    pub fn exit(self, exit: Exit) -> Self {
        Self { exit, ..self }
    }
}

/// Prints a result or its error.
pub fn finish(as_json: bool, result: Result<Output>) -> Exit {
    if let Some(lead) = result.as_ref().ok().and_then(|output| output.lead.as_ref()).filter(|_| !as_json) {
        print_aside(&format!("{lead}\n"));
    }
    let (printed, exit) = match result {
        Ok(output) if as_json => (print(&format!("{:#}", output.json)), output.exit),
        Ok(output) if output.is_document && !std::io::stdout().is_terminal() => (print_exactly(&output.text), output.exit),
        Ok(output) => (print(&printable(&output.text)), output.exit),
        Err(error) if as_json => (print(&format!("{:#}", json!({ "error": error }))), Exit::Failed),
        Err(error) => (Err(error), Exit::Failed),
    };
    printed.map_or_else(|error| Exit::of_action(Err(error)), |()| exit)
}
