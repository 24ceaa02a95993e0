//! Continue as, and removing the sample team. All of it is only for whoever loaded the sample.

use model::ids::AccountId;
use model::sample::Removal;

operations! {
    /// Chooses as whom this browser loads the sample team's pages: one of its invented people, or the caller's own account.
    ContinueAs { account: AccountId } -> (), rpc: "/rpc/sample/continue_as", typescript: true;

    /// Says what removing the sample team would take with it. Role: admin.
    PlanSampleRemoval { team: String } -> Removal, rpc: "/rpc/sample/plan_removal";

    /// Removes the sample team and its invented people at once and for good, or deletes a shared one as any other team. Role: admin.
    RemoveSample { team: String } -> (), rpc: "/rpc/sample/remove";
}
