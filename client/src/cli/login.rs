//! `quorum login` and `logout`, and the file in the user's configuration folder that holds the tokens.

use std::io::{ErrorKind, IsTerminal};
use std::path::{Path, PathBuf};

use clap::Args;
use etcetera::BaseStrategy;
use platform::public_url::PublicUrl;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::connection::connect;
use super::output::Output;
use crate::{Error, Result, io};

#[derive(Args, Debug)]
pub struct Login {
    /// The server, such as `https://quorum.example.org`
    #[arg(value_name = "URL")]
    address: PublicUrl,
    /// Print the result, or the error, as JSON
    #[arg(long)]
    pub json: bool,
}

#[derive(Args, Debug)]
pub struct Logout {
    /// The server. Default: all servers
    #[arg(value_name = "URL")]
    address: Option<PublicUrl>,
    /// Print the result, or the error, as JSON
    #[arg(long)]
    pub json: bool,
}

/// A token works in one team, so a server can have several.
#[derive(Serialize, Deserialize)]
pub struct SavedLogin {
    pub server: String,
    pub team: String,
    pub token: String,
}

pub async fn login(Login { address, .. }: Login) -> Result<Output> {
    let token = ask_for_token(&address)?;
    let (me, server) = (connect(address.clone(), &token).me().await?, address.to_string());
    let mut logins = saved_logins()?;
    logins.retain(|login| login.server != server || login.team != me.team);
    logins.insert(0, SavedLogin { server, team: me.team.clone(), token });
    save(&logins)?;
    Ok(Output::new(format!("Logged in to {address} as {}, in the team {}, with the scope {}.", me.name, me.team, me.scope), &me))
}

pub fn logout(Logout { address, .. }: &Logout) -> Result<Output> {
    let is_meant = |login: &SavedLogin| address.as_ref().is_none_or(|address| login.server == address.to_string());
    let (gone, kept): (Vec<_>, Vec<_>) = saved_logins()?.into_iter().partition(is_meant);
    save(&kept)?;
    let text = if gone.is_empty() { "You were not logged in." } else { "Logged out. A token works until you revoke it in your settings." };
    Ok(Output::new(text, json!({ "forgotten": gone.len() })))
}

fn ask_for_token(server: &PublicUrl) -> Result<String> {
    let typed = if std::io::stdin().is_terminal() {
        let prompt = format!("Create a token at {server}/settings/tokens and paste it here: ");
        rpassword::prompt_password(prompt).map_err(|error| Error::usage(format!("The token cannot be read: {error}.")))?
    } else {
        io::read_text(Path::new("-"))?.text
    };
    let token = Some(typed.trim().to_owned()).filter(|token| !token.is_empty());
    token.ok_or_else(|| Error::usage(format!("No token was given. Create one at {server}/settings/tokens.")))
}

/// Newest first. A user without a home folder has none.
pub fn saved_logins() -> Result<Vec<SavedLogin>> {
    let Some(file) = file() else { return Ok(Vec::new()) };
    match std::fs::read(&file) {
        Ok(bytes) => {
            serde_json::from_slice(&bytes).map_err(|error| Error::reading(&file, format!("{error}. Delete it, and log in again.")))
        }
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(Vec::new()),
        Err(error) => Err(Error::reading(&file, error)),
    }
}

fn save(logins: &[SavedLogin]) -> Result<()> {
    let file =
        file().ok_or_else(|| Error::usage("There is no home folder to save the token in. Set QUORUM_SERVER and QUORUM_TOKEN instead."))?;
    io::replace(&file, format!("{:#}\n", json!(logins)).as_bytes())
}

fn file() -> Option<PathBuf> {
    Some(etcetera::choose_base_strategy().ok()?.config_dir().join("quorum").join("credentials.json"))
}
