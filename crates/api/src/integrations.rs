//! A team's connections to webhook receivers, chat and code hosts. REST calls them all hooks.
//!
//! Every operation needs the admin role, and a token the scope `admin`.

use model::ids::{ConnectionId, DeliveryId};
use model::integration::{Connection, ConnectionKind, Connections, Delivery, NewSecret};
use model::page::Page;

use self::answers::{Hook, HookDelivery, HookDeliveryPage, HookList, HookWithSecret};
use crate::input;
use crate::rest::Route::{Delete, Get, Patch, Post};
use crate::rest::{Answer, ToSchema, enums};

pub mod answers;
pub mod pull_requests;

operations! {
    /// Lists a team's integrations.
    #[derive(ToSchema)]
    ListConnections {
        /// The team's slug
        team: String,
    } -> Connections, rpc: "/rpc/integrations/list", rest: {
        route: Get("/teams/{slug}/hooks"), id: "list_hooks", tag: "hooks",
        summary: "List a team's integrations: webhooks, chat and code hosts.",
        answer: Answer::json::<Self, HookList>(200, "All of them, oldest first, without their secrets"),
        is_for_admins: true,
    };

    /// Adds an integration. Conflicts: `no-key`, `too-many-connections`.
    #[derive(ToSchema)]
    AddConnection {
        /// The team's slug
        team: String,
        /// `webhook` if it is left out.
        #[serde(default)]
        #[schema(value_type = enums::ConnectionKinds)]
        kind: ConnectionKind,
        /// What it is for, such as `Deploy bot`. At most 100 characters.
        #[serde(default)]
        name: String,
        /// The receiver's URL, a channel's webhook URL, or the address of the chat server or code host. `slack_bot`, `github` and `gitlab`
        /// need none for the public service.
        #[serde(default)]
        url: String,
        /// A bot's or a code host's token.
        #[serde(default)]
        token: String,
        /// For a webhook or a channel, the value of an `Authorization` header, such as `Bearer abc123`. It is never shown again.
        #[serde(default)]
        authorization: String,
        /// For a webhook, the types of event that it gets, such as `proposal.merged`. Empty means all.
        #[serde(default, deserialize_with = "input::list")]
        #[schema(value_type = Vec<crate::rest::enums::EventTypes>, inline)]
        types: Vec<String>,
        /// For a code host, whether a pull request that names no design fails.
        #[serde(default)]
        requires_design: bool,
    } -> NewSecret, rpc: "/rpc/integrations/add", rest: {
        route: Post("/teams/{slug}/hooks"), id: "add_hook", tag: "hooks",
        summary: "Add an integration: a webhook, a chat or a code host.",
        answer: Answer::json::<Self, HookWithSecret>(201, "The hook, and its secret, which is shown only now"),
        conflicts: Some("`no-key`: the server has no `QUORUM_SECRETS_KEY`; `too-many-connections`: a team can have 20"),
    };

    /// Changes an integration. What is left out stays as it is. A new address or token takes it over. Conflicts: `no-key`.
    #[derive(ToSchema)]
    EditConnection {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
        /// At most 100 characters, or empty for none.
        #[serde(default, deserialize_with = "input::given", skip_serializing_if = "Option::is_none")]
        #[schema(value_type = String)]
        name: Option<String>,
        /// A new address. Another scheme, host or port discards the header and the token, so a bot or a code host then needs `token`.
        /// A code host keeps its pull requests: for another server than the one that has them, add a hook.
        #[serde(default)]
        url: String,
        /// A bot's or a code host's new token.
        #[serde(default)]
        token: String,
        /// For a webhook or a channel, a new value for the `Authorization` header. It is never shown again.
        #[serde(default)]
        authorization: String,
        /// Whether to discard the header that it has.
        #[serde(default)]
        remove_authorization: bool,
        /// For a webhook, the types of event that it gets from now on. Empty means all.
        #[serde(default, deserialize_with = "input::given_list", skip_serializing_if = "Option::is_none")]
        #[schema(value_type = Vec<crate::rest::enums::EventTypes>, inline)]
        types: Option<Vec<String>>,
        /// For a code host, whether a pull request that names no design fails.
        #[serde(default)]
        requires_design: Option<bool>,
    } -> Connection, rpc: "/rpc/integrations/edit", rest: {
        route: Patch("/teams/{slug}/hooks/{connection}"), id: "edit_hook", tag: "hooks",
        summary: "Change a hook. What is left out stays as it is.",
        answer: Answer::json::<Self, Hook>(200, "The hook as it is now"),
        conflicts: Some("`no-key`: the server's keys cannot decrypt its secrets"),
    };

    /// Removes an integration with its log.
    #[derive(ToSchema)]
    RemoveConnection {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
    } -> (), rpc: "/rpc/integrations/remove", rest: {
        route: Delete("/teams/{slug}/hooks/{connection}"), id: "remove_hook", tag: "hooks",
        summary: "Remove a hook with its deliveries.",
    };

    /// Gives an integration another name.
    #[derive(ToSchema)]
    RenameConnection {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
        /// At most 100 characters, or empty for none.
        #[serde(default)]
        name: String,
    } -> (), rest: {
        route: Post("/teams/{slug}/hooks/{connection}/rename"), id: "rename_hook", tag: "hooks",
        summary: "Give a hook another name.",
    };

    /// Makes the caller responsible for an integration. If it was off because its admin left, it is switched on again.
    #[derive(ToSchema)]
    TakeOverConnection {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
    } -> (), rpc: "/rpc/integrations/take_over", rest: {
        route: Post("/teams/{slug}/hooks/{connection}/take-over"), id: "take_over_hook", tag: "hooks",
        summary: "Become responsible for a hook, and switch it on if it was off because its admin left or its token was revoked.",
    };

    /// Switches an integration on or off. What waits for it is sent once it is on again. Switching on an orphaned one takes it over.
    #[derive(ToSchema)]
    SwitchConnection {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
        on: bool,
    } -> (), rpc: "/rpc/integrations/switch", rest: {
        route: Post("/teams/{slug}/hooks/{connection}/switch"), id: "switch_hook", tag: "hooks",
        summary: "Switch a hook on or off.",
    };

    /// Gives a webhook or a code host a new signing secret. The old one works for another 24 hours. Conflicts: `no-key`, `no-secret`.
    #[derive(ToSchema)]
    RenewSecret {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
    } -> NewSecret, rpc: "/rpc/integrations/renew", rest: {
        route: Post("/teams/{slug}/hooks/{connection}/renew"), id: "renew_hook_secret", tag: "hooks",
        summary: "Give a webhook or a code host a new secret. The old one works for another 24 hours.",
        answer: Answer::json::<Self, HookWithSecret>(200, "The hook, and its new secret, which is shown only now"),
        conflicts: Some("`no-key`: the server's keys cannot decrypt its secrets; `no-secret`: chat has no signing secret"),
    };

    /// Gives a bot or a code host another token, and so takes it over. Conflicts: `no-key`.
    #[derive(ToSchema)]
    ReplaceToken {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
        token: String,
    } -> (), rest: {
        route: Post("/teams/{slug}/hooks/{connection}/token"), id: "replace_hook_token", tag: "hooks",
        summary: "Give a bot or a code host another token.",
        conflicts: Some("`no-key`: the server's keys cannot decrypt its secrets"),
    };

    /// Sends a test now, and returns its line of the log, which says why it failed if it did. Conflicts: `no-key`.
    #[derive(ToSchema)]
    TestConnection {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
    } -> Delivery, rpc: "/rpc/integrations/test", rest: {
        route: Post("/teams/{slug}/hooks/{connection}/test"), id: "test_hook", tag: "hooks",
        summary: "Send a test, and wait for its result.",
        answer: Answer::json::<Self, HookDelivery>(200, "The test's delivery, also if it failed: see `state` and `outcome`"),
        conflicts: Some("`no-key`: the server's keys cannot decrypt its secrets"),
    };

    /// Lists an integration's deliveries of the last 30 days, newest first, 50 per page.
    #[derive(ToSchema)]
    ListDeliveries {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
        /// The `next` value of the previous page.
        after: Option<String>,
    } -> Page<Delivery>, rpc: "/rpc/integrations/deliveries", rest: {
        route: Get("/teams/{slug}/hooks/{connection}/deliveries"), id: "list_hook_deliveries", tag: "hooks",
        summary: "List a hook's deliveries of the last 30 days.",
        answer: Answer::json::<Self, HookDeliveryPage>(200, "Up to 50 deliveries, newest first"),
        is_for_admins: true,
    };

    /// Queues a delivery again, under the same id.
    #[derive(ToSchema)]
    SendAgain {
        /// The team's slug
        team: String,
        /// The hook's id
        #[schema(value_type = Uuid)]
        connection: ConnectionId,
        /// The delivery's id
        #[schema(value_type = Uuid)]
        delivery: DeliveryId,
    } -> (), rpc: "/rpc/integrations/send_again", rest: {
        route: Post("/teams/{slug}/hooks/{connection}/deliveries/{delivery}/send-again"), id: "send_delivery_again", tag: "hooks",
        summary: "Queue a delivery again, with the same `webhook-id`.",
        answer: Answer::empty("It is queued"),
    };
}
