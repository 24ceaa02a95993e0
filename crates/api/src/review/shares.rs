//! Links that show one revision to someone outside the team.

use model::ids::ShareId;
use model::share::NewShare;
use model::team::NewLink;

operations! {
    /// Creates a link, and e-mails a named one. Role: editor. Conflicts: `no-guests`, `not-newest`, `too-many-shares`.
    CreateShare { share: NewShare } -> NewLink, rpc: "/rpc/shares/create", continue_as: true;

    /// Revokes a link. An answer stays. Role: editor.
    RevokeShare { share: ShareId } -> (), rpc: "/rpc/shares/revoke", continue_as: true;
}
