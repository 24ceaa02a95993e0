//! Watching, and notifications by e-mail and chat.

use model::ids::ProposalId;
use model::mailing::{ChatPreference, Chatting, EmailPreference};

operations! {
    /// Returns whether the caller watches a proposal.
    IsWatching { proposal: ProposalId } -> bool, rpc: "/rpc/inboxes/watches", continue_as: true;

    /// Starts or stops watching a proposal.
    SetWatching { proposal: ProposalId, watched: bool } -> (), rpc: "/rpc/inboxes/watch", continue_as: true;

    /// Returns the caller's e-mail preference, or `None` if e-mail is not set up.
    GetMailing {} -> Option<EmailPreference>, rpc: "/rpc/inboxes/mailing";

    /// Sets the caller's e-mail preference.
    SetMailing { mailing: EmailPreference } -> (), rpc: "/rpc/inboxes/set_mailing";

    /// Returns the caller's preference for direct messages, or `None` if none of their teams has a chat bot.
    GetChatting {} -> Option<Chatting>, rpc: "/rpc/inboxes/chatting";

    /// Sets the caller's preference for direct messages.
    SetChatting { chat: ChatPreference } -> (), rpc: "/rpc/inboxes/set_chatting";
}
