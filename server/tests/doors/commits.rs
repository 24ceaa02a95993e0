//! A write is whole or did not happen: it commits once, or it is listed here and a retry completes it.
//!
//! The matrix counts the commits of every row. Many rows stop at a harmless refusal, so the service's `lost_role.rs` also counts the
//! commits of each write in a team when the write succeeds.

mod hang_ups;
mod interruptions;
mod kills;
mod writes;

/// The operations that may commit more than once, and why.
const SEVERAL_COMMITS: [(&str, &str); 5] = [
    ("/rpc/suggestions/accept_all", "each suggestion is an edit of its own, and one that no longer fits is skipped"),
    ("/rpc/hand_over/erase", "the account is suspended first, and the events of its leaving must exist before they are erased"),
    ("/rpc/accounts/load_sample", "it replays a team's past through the ordinary operations, and an unfinished team is removed"),
    ("/rpc/sample/remove", "the team is deleted first, so that nothing is written while its pictures leave the store"),
    // `people/company_rules.rs` interrupts this one, because it needs a provider.
    ("/sign-in/back/{provider}", "a team whose rules or invitation fail must not stop a sign-in"),
];

fn is_listed(endpoint: &str) -> bool {
    SEVERAL_COMMITS.iter().any(|(listed, _)| *listed == endpoint)
}

/// Returns the problem with a request's commits, each given as the tables that it wrote.
pub fn check_commits(endpoint: &str, commits: &[String]) -> Option<String> {
    (commits.len() > 1 && !is_listed(endpoint)).then(|| format!("{endpoint}: commits {} times: {}", commits.len(), commits.join("; ")))
}
