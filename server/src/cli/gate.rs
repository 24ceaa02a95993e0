//! `quorum gate`: whether code that waits for a design may go on, for people and for pipelines.

use std::str::FromStr;
use std::time::Duration;

use bytes::Bytes;
use clap::Args;
use http::header::AUTHORIZATION;
use http::{Request, StatusCode};
use http_body_util::{BodyExt, Empty, Limited};
use hyper_rustls::HttpsConnectorBuilder;
use hyper_util::client::legacy::Client;
use hyper_util::rt::TokioExecutor;
use serde::Deserialize;
use tokio::time::timeout;

use super::io::print;
use super::{Failed, database};
use crate::config::{Database, PublicUrl};
use crate::service::Links;
use crate::web::rest::DesignGate;

/// Whoever waits is a pipeline, which has its own idea of how long is too long.
const PATIENCE: Duration = Duration::from_secs(30);
/// An answer is a few kilobytes; whatever is larger comes from somebody else.
const ANSWER: usize = 1 << 20;

/// What to ask about, and whom.
#[derive(Args, Debug)]
pub struct Gate {
    /// The design: `payments/D-12`
    #[arg(value_name = "TEAM/DESIGN")]
    design: Design,
    /// The Quorum to ask, from a machine that does not reach its database: `https://quorum.example.org`. Needs a token
    #[arg(long, env = "QUORUM_SERVER", value_name = "URL", requires = "token")]
    server: Option<PublicUrl>,
    /// A token that may read the team's designs: `quorum token create --scope read`
    #[arg(long, env = "QUORUM_TOKEN", hide_env_values = true)]
    token: Option<String>,
    /// Print what REST answers, for programs
    #[arg(long)]
    json: bool,
}

/// A design by its team and number.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Design {
    team: String,
    number: i32,
}

impl FromStr for Design {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parts = text.split_once('/').and_then(|(team, design)| {
            let digits = design.strip_prefix("D-").or_else(|| design.strip_prefix("d-")).unwrap_or(design);
            let plain = !team.is_empty() && team.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
            plain.then_some(())?;
            Some(Self { team: team.to_owned(), number: digits.parse().ok().filter(|number| *number > 0)? })
        });
        parts.ok_or_else(|| "it looks like payments/D-12".into())
    }
}

/// Of the answer, what people are told.
#[derive(Deserialize)]
struct Answer {
    title: String,
    state: String,
    passes: bool,
    why: String,
    proposals: Vec<Proposal>,
}

#[derive(Deserialize)]
struct Proposal {
    number: i32,
    title: String,
    gate: Requirements,
}

#[derive(Deserialize)]
struct Requirements {
    requirements: Vec<Requirement>,
}

#[derive(Deserialize)]
struct Requirement {
    met: bool,
    why: String,
}

/// Runs the command; false: the code has to wait.
pub async fn run(settings: &Database, gate: Gate) -> Result<bool, Failed> {
    let Gate { design, server, token, json } = gate;
    let text = if let Some((server, token)) = server.zip(token) {
        ask(&server, &token, &design).await?
    } else {
        let service = database::service(settings, Links::default()).await?;
        let found = service.clearance_of(&design.team, design.number).await?;
        serde_json::to_string(&DesignGate::from(found)).map_err(|error| Failed::Machine(error.to_string()))?
    };
    let answer: Answer =
        serde_json::from_str(&text).map_err(|_| Failed::Machine("This is no answer of a Quorum that knows gates.".into()))?;
    if json {
        print(&text)?;
    } else {
        print(&said(&design, &answer))?;
    }
    Ok(answer.passes)
}

/// What REST answers.
async fn ask(server: &PublicUrl, token: &str, Design { team, number }: &Design) -> Result<String, Failed> {
    let address = format!("{server}/api/v1/teams/{team}/designs/{number}/gate");
    let failed = |reason: String| Failed::Machine(format!("{server} cannot be asked: {reason}."));
    let tls = HttpsConnectorBuilder::new().with_native_roots().map_err(|error| failed(error.to_string()))?;
    let client = Client::builder(TokioExecutor::new()).build(tls.https_or_http().enable_http1().build());
    let request = Request::get(&address).header(AUTHORIZATION, format!("Bearer {token}")).body(Empty::<Bytes>::new());
    let request = request.map_err(|error| failed(error.to_string()))?;
    let work = async {
        let (head, body) = client.request(request).await.map_err(|error| failed(error.to_string()))?.into_parts();
        let body = Limited::new(body, ANSWER).collect().await.map_err(|error| failed(error.to_string()))?.to_bytes();
        Ok((head.status, String::from_utf8_lossy(&body).into_owned()))
    };
    match timeout(PATIENCE, work).await.unwrap_or_else(|_| Err(failed("it did not answer within 30 seconds".into())))? {
        (StatusCode::OK, text) => Ok(text),
        (status, text) => Err(Failed::Machine(refused(status, &text))),
    }
}

/// What a refusal says, in the server's words where it has some.
fn refused(status: StatusCode, text: &str) -> String {
    #[derive(Deserialize)]
    struct Problem {
        detail: String,
    }
    serde_json::from_str(text).map_or_else(|_| format!("The server answered {status}."), |Problem { detail }| detail)
}

/// One screen for people.
fn said(Design { team, number }: &Design, answer: &Answer) -> String {
    let Answer { title, state, passes, why, proposals } = answer;
    let word = if *passes { "Go on" } else { "Wait" };
    let mut lines = vec![format!("{word}: {team}/D-{number} “{title}” is {state}. {why}")];
    for Proposal { number, title, gate } in proposals {
        let missing: Vec<&str> = gate.requirements.iter().filter(|line| !line.met).map(|line| line.why.as_str()).collect();
        let missing = if missing.is_empty() { "It can be merged.".into() } else { missing.join(" ") };
        lines.push(format!("  P-{number} “{title}” would change it. {missing}"));
    }
    lines.join("\n") + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_design_is_named_by_team_and_number() {
        let named = |text: &str| text.parse::<Design>().map(|design| (design.team, design.number));
        assert_eq!(named("payments/D-12"), Ok(("payments".into(), 12)));
        assert_eq!(named("pay-ments/12"), Ok(("pay-ments".into(), 12)));
        for wrong in ["payments", "D-12", "/D-12", "a/b/D-12", "payments/D-0", "payments/D-", "pay?ments/D-1"] {
            assert!(named(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn people_read_why_and_what_would_change_it() {
        let json = r#"{
            "number": 12, "title": "Ledger", "state": "accepted", "passes": true, "why": "Version 2 is accepted and current.",
            "proposals": [{ "number": 3, "title": "Faster", "gate": {
                "met": false, "requirements": [{ "name": "new", "met": false, "why": "One approval is missing." }, { "name": "x", "met": true, "why": "Yes." }]
            } }]
        }"#;
        let answer = serde_json::from_str(json).expect("an answer");
        assert_eq!(
            said(&Design { team: "payments".into(), number: 12 }, &answer),
            "Go on: payments/D-12 “Ledger” is accepted. Version 2 is accepted and current.\n  P-3 “Faster” would change it. One approval is missing.\n"
        );
    }
}
