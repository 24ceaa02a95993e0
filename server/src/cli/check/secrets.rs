//! The line about the key that encrypts the secrets of teams' integrations.

use model::ids::ConnectionId;
use platform::sealing::Keys;

use super::Verdict;
use crate::cli::database;
use crate::config::DatabaseConfig;

/// Tries the keys on every integration. Takes no settings if the database did not answer.
pub async fn check(settings: Option<&DatabaseConfig>, keys: Keys) -> Result<Verdict, String> {
    let Some(settings) = settings else { return Ok(super::database::skipped()) };
    let mut connection = database::dedicated(settings).await.map_err(|error| error.to_string())?;
    // An empty or old database has no such table, and the other lines report every other failure.
    Ok(judge(&keys, &db::connections::list_sealed(&mut connection).await.unwrap_or_default()))
}

fn judge(keys: &Keys, rows: &[(ConnectionId, Vec<u8>)]) -> Verdict {
    let locked = rows.iter().filter(|(id, sealed)| keys.open(id.0.as_bytes(), sealed).is_none()).count();
    let older = rows.iter().filter(|(id, sealed)| keys.needs_older(id.0.as_bytes(), sealed)).count();
    let share = |count: usize| format!("{count} of the teams' integrations");
    if locked > 0 {
        let advice = service::explain_missing_key(keys);
        Verdict::Warning(format!("No key decrypts the secrets of {}, so the server switches them off. {advice}", share(locked)))
    } else if older > 0 {
        Verdict::Warning(format!(
            "Only the second key decrypts the secrets of {}. Restart the server with both keys before you remove the second.",
            share(older)
        ))
    } else if keys.is_set() {
        Verdict::Ok("The key decrypts the secrets of all integrations. Keep a copy of the key, because backups do not contain it.".into())
    } else {
        let advice = "To allow them, set QUORUM_SECRETS_KEY to what `openssl rand -hex 32` prints.";
        Verdict::Ok(format!("No key is set, so teams cannot add webhooks, chat or code hosts. {advice}"))
    }
}
