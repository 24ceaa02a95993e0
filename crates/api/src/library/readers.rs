//! Restricted designs, of which only their readers know more than the number.

use model::ids::ReaderId;
use model::stored::{StoredAccess, StoredSubject};

operations! {
    /// Restricts a design to the caller and its owner, or opens it to the team again. Role: editor.
    SetRestricted { team: String, number: i32, restricted: bool } -> (), rpc: "/rpc/readers/restrict", continue_as: true;

    /// Adds a member by e-mail address, or a `@group`. Role: editor. Conflicts: `not-restricted`, `too-many-readers`.
    AddReader { team: String, number: i32, who: String } -> (), rpc: "/rpc/readers/add", continue_as: true;

    /// Removes a reader. Role: editor. Conflicts: `oneself`.
    RemoveReader { team: String, number: i32, reader: ReaderId } -> (), rpc: "/rpc/readers/remove", continue_as: true;

    /// Lists the numbers of the restricted designs that the caller cannot read. Role: admin.
    ListHiddenDesigns { team: String } -> Vec<i32>, rpc: "/rpc/readers/hidden";

    /// Makes the caller a reader, which the design's history, the audit log and its readers are told. Role: admin.
    JoinReaders { team: String, number: i32 } -> (), rpc: "/rpc/readers/join";

    /// Asks a restricted design's readers to let the caller in. It answers the same for a design that does not exist.
    AskForAccess { team: String, number: i32 } -> (), rpc: "/rpc/readers/ask", continue_as: true;

    /// Turns down a request for access. Role: editor.
    DeclineAccess { team: String, number: i32, account: model::ids::AccountId } -> (), rpc: "/rpc/readers/decline", continue_as: true;

    /// Returns the caller's access to each of up to 500 things that their browser has stored.
    ListStoredAccess { subjects: Vec<StoredSubject> } -> Vec<StoredAccess>, rpc: "/rpc/readers/stored", typescript: true, continue_as: true;
}
