//! Renaming, archiving and deleting a team, and moving a design to another.

use model::lifecycle::ForeignDesign;
use model::team_life::{TeamLife, TeamState};

operations! {
    /// Returns whether a team is archived or deleted.
    GetTeamLife { team: String } -> TeamLife, rpc: "/rpc/teams/life";

    /// Changes a team's name and slug. Its former slugs keep leading to it. Role: admin.
    RenameTeam { team: String, name: String, slug: String } -> (), rpc: "/rpc/teams/rename";

    /// Archives or deletes a team, or undoes that. To delete it, `confirm` must be its slug. Role: admin.
    SetTeamState { team: String, state: TeamState, #[serde(default)] confirm: String } -> (), rpc: "/rpc/teams/state";

    /// Gives the team `to` a new design from this one's accepted text, and archives this one. Role: admin of both.
    /// Conflicts: `not-accepted`, `open-proposals`, `open-follow-ups`.
    MoveDesign { team: String, number: i32, to: String } -> ForeignDesign, rpc: "/rpc/designs/move";
}
