//! `quorum gate`: tells people and pipelines whether code that depends on a design may proceed.

use std::path::PathBuf;

use api::designs::answers::DesignGate;
use clap::Args;
use model::pull_request::CodeGate;
use serde_json::{Value, json};

use super::connection::Connection;
use super::output::{Exit, finish};
use crate::api::answers::WithJson;
use crate::api::unexpected;
use crate::io::{print, printable};
use crate::name::{Name, slug};
use crate::{Error, Result, report};

mod texts;

#[derive(Args, Debug)]
pub struct Gate {
    /// A name such as `payments/D-12`, `payments/D-12@v3` or `payments/D-12/P-4`. With `--named-in`, give only the team
    #[arg(value_name = "TEAM/DESIGN")]
    name: String,
    /// A file that describes a pull request: JSON with `title`, `body` and `branch`, GitHub's event file, or a text whose first line is the
    /// title
    #[arg(long, value_name = "FILE")]
    named_in: Option<PathBuf>,
    /// Fail if the pull request names no design
    #[arg(long, requires = "named_in")]
    pub requires_design: bool,
    #[command(flatten)]
    connection: Connection,
    /// Print the REST API's JSON response
    #[arg(long)]
    json: bool,
}

impl Gate {
    pub fn names_a_server(&self) -> bool {
        self.connection.server.is_some()
    }

    pub fn design(&self) -> Result<Name> {
        self.name.parse().map_err(|advice| Error::usage(format!("“{}” is not a design: {advice}.", self.name)))
    }

    /// Returns the team and the `texts` of the request, if it is about a pull request.
    pub fn pull_request(&self) -> Result<Option<(String, Value)>> {
        let Some(file) = &self.named_in else { return Ok(None) };
        let team = slug(&self.name).ok_or_else(|| Error::usage("With --named-in, name only the team, such as payments."))?;
        Ok(Some((team, texts::read(file)?)))
    }

    /// Returns false if the code has to wait.
    pub(super) async fn ask_server(&self) -> Result<bool> {
        if let Some((team, texts)) = self.pull_request()? {
            let (api, request) =
                (self.connection.open(None, Some(&team))?, json!({ "texts": texts, "requires_design": self.requires_design }));
            return self.print_code_gate(&api.post(&format!("/teams/{team}/gate"), request).await?);
        }
        let name = self.design()?;
        let api = self.connection.open(None, name.team.as_deref())?;
        let place = api.place(&name).await?;
        self.print(json!(api.design_gate(&place, name.part).await?))
    }

    /// Returns the exit code. With `--json`, a failure is also printed as JSON, like that of every other command.
    pub fn exit(&self, passed: Result<bool>) -> Exit {
        if let (true, Err(error)) = (self.json, &passed) {
            finish(true, Err(error.clone()));
        }
        Exit::of_check(passed)
    }

    /// Prints the REST API's answer, and returns whether it passes.
    pub fn print(&self, answer: Value) -> Result<bool> {
        let gate: WithJson<DesignGate> = serde_json::from_value(answer).map_err(|_| unexpected())?;
        print(&if self.json { json!(gate).to_string() } else { printable(&report::design_gate(&self.design()?, &gate)) })?;
        Ok(gate.passes)
    }

    /// Prints the answer about a pull request, and returns whether it passes.
    pub fn print_code_gate(&self, gate: &CodeGate) -> Result<bool> {
        let verdict = if gate.passes { "Go on" } else { "Wait" };
        print(&if self.json { json!(gate).to_string() } else { printable(&format!("{verdict}: {}\n{}", gate.why, gate.url)) })?;
        Ok(gate.passes)
    }
}
