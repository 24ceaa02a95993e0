//! Which server a command asks, and with which token.

use std::sync::Arc;

use clap::Args;
use platform::public_url::PublicUrl;

use super::login::{SavedLogin, saved_logins};
use crate::api::Api;
use crate::api::network::Network;
use crate::{Error, Result};

#[derive(Args, Debug)]
pub struct Connection {
    /// The server, such as `https://quorum.example.org`. Default: the one saved by `quorum login`
    #[arg(long, env = "QUORUM_SERVER", value_name = "URL")]
    pub(super) server: Option<PublicUrl>,
    /// A token for that server. Default: the one saved by `quorum login`
    #[arg(long, env = "QUORUM_TOKEN", hide_env_values = true)]
    token: Option<String>,
}

impl Connection {
    /// Connects to the `linked` server of a file, if any, with the newest login for that server and team.
    ///
    /// A checkout can come from anybody, so its server only chooses among those that the user has named.
    pub(super) fn open(&self, linked: Option<&str>, team: Option<&str>) -> Result<Api> {
        let given = self.server.as_ref().map(ToString::to_string);
        if let Some((given, linked)) = given.as_deref().zip(linked).filter(|(given, linked)| given != linked) {
            return Err(Error::usage(format!("This file's design is at {linked}, but --server or QUORUM_SERVER says {given}.")));
        }
        let token = self.token.as_deref().map(str::trim).filter(|token| !token.is_empty());
        if let Some((server, token)) = self.server.clone().zip(token) {
            return Ok(connect(server, token));
        }
        let wanted = given.as_deref().or(linked);
        let logins: Vec<SavedLogin> =
            saved_logins()?.into_iter().filter(|login| wanted.is_none_or(|wanted| login.server == wanted)).collect();
        let login = logins.iter().find(|login| Some(login.team.as_str()) == team).or(logins.first());
        let login = login.ok_or_else(|| not_logged_in(wanted, given.is_some()))?;
        Ok(connect(login.server.parse().map_err(Error::usage)?, token.unwrap_or(&login.token)))
    }
}

pub(super) fn connect(server: PublicUrl, token: &str) -> Api {
    Api::new(server, token.to_owned(), Arc::new(Network::new()))
}

fn not_logged_in(server: Option<&str>, is_given: bool) -> Error {
    let server = server.unwrap_or("https://quorum.example.org");
    let message = if is_given {
        format!("--server needs a token. Set QUORUM_TOKEN or --token, or run “quorum login {server}”.")
    } else {
        format!("You are not logged in. Run “quorum login {server}”, or set QUORUM_SERVER and QUORUM_TOKEN.")
    };
    Error::new("signed-out", message)
}
