//! Posting comments and suggestions, and taking them back.

use api::points::{Posted, PostedList};
use http::Method;
use serde::{Deserialize, Serialize};
use serde_json::json;
use uuid::Uuid;

use super::Api;
use crate::Result;

/// A comment or, with a `replacement`, a suggestion, as a file or an agent gives it. Unlike REST, it refuses a misspelt field.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct NewPoint {
    pub quote: String,
    pub body: String,
    pub kind: Option<String>,
    pub replacement: Option<String>,
}

impl Api {
    /// Posts all or none.
    pub(crate) async fn post_points(&self, proposal: Uuid, points: &[NewPoint]) -> Result<Vec<Posted>> {
        Ok(self.post::<PostedList>(&format!("/proposals/{proposal}/points"), json!({ "points": points })).await?.items)
    }

    /// Replies in a thread, unless the token's last reply there is the same. `changes` are quotes of the changes that a Done carries.
    pub async fn reply(&self, thread: Uuid, body: &str, outcome: Option<&str>, changes: &[String]) -> Result<Posted> {
        let reply = json!({ "body": body, "outcome": outcome, "once": true, "changes": changes });
        self.post(&format!("/threads/{thread}/comments"), reply).await
    }

    /// Takes the id of a thread or of a reply, or that of a thread whose `disagreement` is to be withdrawn.
    pub(crate) async fn withdraw(&self, id: Uuid, disagreement: bool) -> Result<()> {
        if disagreement {
            return self.request(Method::DELETE, &format!("/threads/{id}/disagreement"), None, None).await.map(drop);
        }
        match self.request(Method::DELETE, &format!("/threads/{id}"), None, None).await {
            Err(error) if error.code == "not-found" => self.request(Method::DELETE, &format!("/comments/{id}"), None, None).await.map(drop),
            done => done.map(drop),
        }
    }
}
