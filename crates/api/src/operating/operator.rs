//! The operator's pages.
//!
//! Every operation is for operators only.

use model::ids::{AccountId, DisputeId, ShareId};
use model::instance::{AccountSummary, AddressDispute, InstanceStatus, LiveShare, ProviderSettings, SignInStatus, TeamSummary};
use model::page::Page;
use model::recovery::LoggedChanges;
use model::sign_in::{EventFilter, PasswordPolicy, SecurityEvent};
use model::team::NewLink;

operations! {
    /// Lists the accounts whose name or address contains `search`, by name.
    ListAccounts { search: String, after: Option<String> } -> Page<AccountSummary>, rpc: "/rpc/operator/accounts";

    /// Ends all sessions of an account.
    SignAccountOut { account: AccountId } -> (), rpc: "/rpc/operator/sign_out";

    /// Revokes all tokens of an account.
    RevokeAccountTokens { account: AccountId } -> (), rpc: "/rpc/operator/revoke_tokens";

    /// Creates a password link. Using it removes the account's passkeys, and marks its later votes.
    CreateResetLink { account: AccountId } -> NewLink, rpc: "/rpc/operator/reset_link";

    /// Makes a person an operator, or ends that. Conflicts: `oneself`.
    SetOperator { account: AccountId, operator: bool } -> (), rpc: "/rpc/operator/set_operator";

    /// Lists the addresses in dispute, newest first (at most 200).
    ListDisputes {} -> Vec<AddressDispute>, rpc: "/rpc/operator/disputes";

    /// Gives the newcomer the account, and marks its later votes. Conflicts: `has-account`.
    ConfirmSamePerson { dispute: DisputeId } -> (), rpc: "/rpc/operator/same_person";

    /// Forgets a dispute, and leaves the account as it is.
    DismissDispute { dispute: DisputeId } -> (), rpc: "/rpc/operator/dismiss_dispute";

    /// Suspends an account and frees its address for a new one. Conflicts: `oneself`.
    ReleaseAddress { account: AccountId } -> (), rpc: "/rpc/operator/release_address";

    /// Gives an account another address, and tells the old one. If the new mailbox then opens the account, its later votes are marked.
    /// With `vouch`, the address counts as confirmed. Conflicts: `oneself`, `erased`, `guest`.
    CorrectAddress { account: AccountId, email: String, #[serde(default)] vouch: bool } -> (), rpc: "/rpc/operator/correct_address";

    /// Lists all teams, and returns the quota for pictures in bytes.
    ListAllTeams {} -> (Vec<TeamSummary>, u64), rpc: "/rpc/operator/teams";

    /// Makes an account an admin of a team.
    AddTeamAdmin { team: String, email: String } -> (), rpc: "/rpc/operator/add_admin";

    /// Returns the providers, and who still depends on a password.
    GetSignInStatus {} -> SignInStatus, rpc: "/rpc/operator/sign_in";

    /// Adds a provider, or changes the one with this slug. Conflicts: `issuer-in-use`.
    SaveProvider { provider: ProviderSettings } -> (), rpc: "/rpc/operator/save_provider";

    /// Fetches a provider's configuration and keys, and says what it found.
    TestProvider { slug: String } -> String, rpc: "/rpc/operator/test_provider";

    /// Removes a provider with its identities, sessions and rules. Conflicts: `no-provider`.
    RemoveProvider { slug: String } -> (), rpc: "/rpc/operator/remove_provider";

    /// Chooses who may sign in with a password, which ends the others' sessions that began with one.
    /// Conflicts: `no-provider`.
    AllowPasswords { who: PasswordPolicy } -> (), rpc: "/rpc/operator/passwords";

    /// Requires a passkey after every password, which ends the sessions that began with a password alone. Conflicts: `no-host-name`.
    RequireSecondFactor { required: bool } -> (), rpc: "/rpc/operator/second_factor";

    /// Lists the guest links that work, newest first (at most 500).
    ListLiveShares {} -> Vec<LiveShare>, rpc: "/rpc/operator/shares";

    /// Revokes any guest link.
    RevokeLiveShare { share: ShareId } -> (), rpc: "/rpc/operator/revoke_share";

    /// Lists the security events that match a filter, newest first.
    FindEvents { #[serde(default)] filter: EventFilter, after: Option<String> } -> Page<SecurityEvent>, rpc: "/rpc/operator/find_events";

    /// Lists the kinds of security event, each as its stored name and its words.
    ListEventActions {} -> Vec<(String, String)>, rpc: "/rpc/operator/event_actions";

    /// Returns the version and the state of the database, pictures and e-mail.
    GetInstanceStatus {} -> InstanceStatus, rpc: "/rpc/operator/status";

    /// Queues an e-mail to the caller, and fails with the mail server's answer if that is a failure and comes within ten seconds.
    SendTestMail {} -> (), rpc: "/rpc/operator/test_mail";

    /// Lets a restored copy send e-mail.
    AllowMail {} -> (), rpc: "/rpc/operator/allow_mail";

    /// Lets a person in while the server is closed after a restore. Conflicts: `not-closed`.
    AdmitPerson { email: String } -> (), rpc: "/rpc/operator/admit";

    /// Finds the changes of access that a restore has undone in lines of the old server's log. Conflicts: `not-restored`.
    FindLostChanges { log: String } -> LoggedChanges, rpc: "/rpc/operator/lost_changes", limit: File;

    /// Opens a restored server to everybody, and lets it send what has waited.
    OpenServer {} -> (), rpc: "/rpc/operator/open";
}
