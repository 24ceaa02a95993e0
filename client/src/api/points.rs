//! Posting comments and suggestions, and taking them back.

use http::Method;
use serde::{Deserialize, Serialize};
use serde_json::json;
use uuid::Uuid;

use super::Api;
use super::answers::List;
use crate::{Error, Result};

/// A comment or, with a `replacement`, a suggestion.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct NewPoint {
    pub quote: String,
    pub body: String,
    pub kind: Option<String>,
    pub replacement: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub struct Posted {
    pub id: Uuid,
    /// Whether it was there already.
    #[serde(default)]
    pub repeated: bool,
}

impl Api {
    /// Posts all or none.
    pub(crate) async fn post_points(&self, proposal: Uuid, points: &[NewPoint]) -> Result<Vec<Posted>> {
        let path = format!("/proposals/{proposal}");
        match (self.post::<List<Posted>>(&format!("{path}/points"), json!({ "points": points })).await, points) {
            // An older server takes one at a time.
            (Err(error), [point]) if error.is_unknown_address() => {
                let (list, body) = match &point.replacement {
                    Some(new) => ("suggestions", json!({ "old": point.quote, "new": new, "body": point.body })),
                    None => ("threads", json!(point)),
                };
                Ok(vec![self.post(&format!("{path}/{list}"), body).await?])
            }
            (posted, _) => Ok(posted.map_err(|error| error.or_too_old("accept several comments at once"))?.items),
        }
    }

    /// Replies in a thread, unless the token's last reply there is the same. `changes` are quotes of the changes that a Done carries.
    pub async fn reply(&self, thread: Uuid, body: &str, outcome: Option<&str>, changes: &[String]) -> Result<Posted> {
        let mut reply = json!({ "body": body, "outcome": outcome, "once": true });
        // An older server refuses a field that it does not know.
        if !changes.is_empty() {
            reply["changes"] = json!(changes);
        }
        self.post(&format!("/threads/{thread}/comments"), reply).await
    }

    /// Takes the id of a thread or of a reply.
    pub(crate) async fn withdraw(&self, id: Uuid) -> Result<()> {
        let is_missing = |error: &Error| error.code == "not-found";
        let thread = self.request(Method::DELETE, &format!("/threads/{id}"), None, None).await;
        match thread.map_err(|error| error.or_too_old("withdraw a comment")) {
            Err(error) if is_missing(&error) => self.request(Method::DELETE, &format!("/comments/{id}"), None, None).await.map(drop),
            done => done.map(drop),
        }
    }
}
