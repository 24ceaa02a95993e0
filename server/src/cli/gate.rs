//! `quorum gate` beside the server, where it asks the database and needs no token.

use api::designs::answers::DesignGate;
use client::cli::Exit;
use client::cli::gate::Gate;
use client::name::{DesignName, TextName};
use serde_json::json;
use service::Links;

use super::{CliError, database, source_lines};
use crate::config::{ConfigError, DatabaseConfig};

pub async fn run(settings: &DatabaseConfig, gate: &Gate) -> Exit {
    gate.exit(ask_database(settings, gate).await.map_err(|error| {
        let code = match &error {
            CliError::Client(error) => &error.code,
            CliError::App(error) if error.status() == 404 => "not-found",
            CliError::Config(_) => "usage",
            _ => "internal",
        };
        client::Error::new(code, source_lines::remove(&error.to_string()))
    }))
}

/// Returns false if the code has to wait.
async fn ask_database(settings: &DatabaseConfig, gate: &Gate) -> Result<bool, CliError> {
    if let Some((team, texts)) = gate.pull_request()? {
        let texts = serde_json::from_value(texts).map_err(|error| ConfigError(format!("The pull request cannot be read: {error}.")))?;
        let service = database::service(settings, Links::default()).await?;
        return Ok(gate.print_code_gate(&service.code_gate_by_slug(&team, texts, gate.requires_design).await?)?);
    }
    let name = gate.design()?;
    let team = name.team.as_deref().ok_or_else(|| ConfigError(format!("Name the team too: use the form payments/{name}.")))?;
    let DesignName::Number(design) = name.design else {
        return Err(ConfigError(format!("Give the design's number, as in {team}/D-12, or add --server to find {name}.")).into());
    };
    let (version, proposal) = match name.part {
        Some(TextName::Version(version)) => (Some(version), None),
        Some(TextName::Proposal(proposal)) => (None, Some(proposal)),
        None => (None, None),
    };
    let service = database::service(settings, Links::default()).await?;
    let clearance = service.clearance_by_slug(team, design, version, proposal).await?;
    Ok(gate.print(json!(DesignGate::from(clearance)))?)
}
