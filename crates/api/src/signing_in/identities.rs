//! Who people are at the providers.
//!
//! Every operation is for operators only.

use model::ids::AccountId;
use model::provider::LinkedIdentity;
use model::sign_in::ProviderLink;

operations! {
    /// Lists an account's identities with their groups, and all providers.
    ListIdentities { account: AccountId } -> (Vec<LinkedIdentity>, Vec<ProviderLink>), rpc: "/rpc/operator/identities";

    /// Lets a subject open an account, in place of earlier ones at that provider, and marks the account's later votes.
    /// Conflicts: `oneself`, `has-account`.
    LinkIdentity { account: AccountId, provider: String, subject: String } -> (), rpc: "/rpc/operator/link_identity";

    /// Lists the people who can sign in only through this provider.
    ListDependants { slug: String } -> Vec<String>, rpc: "/rpc/operator/dependants";
}
