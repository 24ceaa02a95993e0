//! API tokens.
//!
//! Tokens are managed in a browser session only: a token cannot create another.

use model::ids::TokenId;
use model::token::{ApiToken, Scope};
use serde::{Deserialize, Serialize};

use crate::rest::Route::Get;
use crate::rest::{Answer, ToSchema};

operations! {
    /// Lists the caller's active tokens, newest first (at most 100).
    ListTokens {} -> Vec<ApiToken>, rpc: "/rpc/tokens/list";

    /// Creates a token and returns its secret, which is never shown again. Conflicts: `too-many-tokens`.
    CreateToken { team: String, name: String, scope: Scope, days: Option<u16> } -> String, rpc: "/rpc/tokens/create";

    /// Revokes one of the caller's tokens and closes its sockets.
    RevokeToken { token: TokenId } -> (), rpc: "/rpc/tokens/revoke";

    /// Returns the account, team and scope of the token that the caller uses.
    #[derive(ToSchema)]
    GetTokenInfo {} -> TokenInfo, rest: {
        route: Get("/me"), id: "get_me", tag: "token",
        summary: "Get the token's account.",
        answer: Answer::json::<Self, TokenInfo>(200, "The token's account, team and scope"),
    };
}

/// The token's account, team and scope.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[schema(as = Speaker)]
pub struct TokenInfo {
    /// The account's id.
    pub id: uuid::Uuid,
    /// The account's name.
    pub name: String,
    /// The account's e-mail address.
    pub email: String,
    /// The slug of the token's team.
    #[schema(example = "payments")]
    pub team: String,
    /// Whether the team allows offline copies of its texts. Clients should not store any if this is false.
    pub device_copies: bool,
    /// The account's role in the team.
    #[schema(example = "editor")]
    pub role: String,
    /// What the token may do.
    #[schema(example = "write")]
    pub scope: String,
    /// When the server was last restored from a backup. After a change, it may lack what you sent or read before.
    #[serde(with = "time::serde::rfc3339::option")]
    pub restored_at: Option<time::OffsetDateTime>,
}
