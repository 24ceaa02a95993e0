//! Adds open designs that are connected with D-1 and D-2, and restricts those two.

use api::designs::{ChangeDesignState, SetLabels};
use api::proposals::{MergeProposal, SendForReview};
use api::readers::{AddReader, SetRestricted};
use api::reviews::SubmitReview;
use model::design::DesignState;
use model::review::Verdict;

use crate::doors::data::import;
use crate::doors::fixture::{Fixture, SLUG};
use crate::doors::table::Actor;

/// The only reader besides Ada.
pub const READER: Actor = Actor::Editor;

/// D-3, which refers to both restricted designs and shares a component with them.
const SHOP: &str = "# Shop\n\nSee D-1 and D-2.\n\n```architecture\nservice web\nservice orders\nweb -> orders https\n```\n";

/// Returns whether a text has the secret word, or the name of D-2's picture.
pub fn tells_secret(fixture: &Fixture, text: &str) -> bool {
    text.to_lowercase().contains("kestrel") || text.contains(&fixture.ids(READER).picture)
}

/// Adds D-3 and D-4, which D-2 supersedes. Also puts the secret into a label and into the callers' inboxes, and opens the team.
pub async fn add_neighbours(fixture: &Fixture) {
    let (service, ada, reviewer) = (&fixture.server.service, fixture.ada.caller(), fixture.person(Actor::Commenter));
    for text in [SHOP, "# Old cache\n\nIt remembers.\n"] {
        let proposal = import(&fixture.server, &ada, text).await;
        service.call(&ada, SendForReview::new(proposal, vec![reviewer.account.into()])).await.expect("revision 1");
        service.call(&reviewer.caller(), SubmitReview::new(proposal, 1, Verdict::Approve)).await.expect("an approval");
        service.call(&ada, MergeProposal::new(proposal, 1)).await.expect("version 1");
    }
    let step =
        ChangeDesignState { team: SLUG.into(), number: 4, state: DesignState::Superseded, successor: Some(2), reason: "Too slow.".into() };
    service.call(&ada, step).await.expect("a successor");
    service.call(&ada, SetLabels { team: SLUG.into(), number: 1, labels: vec!["kestrels".into()] }).await.expect("a label");
    let reviewers: Vec<_> = [Actor::Commenter, READER, Actor::Admin].map(|who| fixture.person(who).account.into()).into();
    service.call(&ada, SendForReview::new(fixture.proposal, reviewers)).await.expect("more reviewers");
    fixture.open_team().await;
}

pub async fn restrict(fixture: &Fixture) {
    let (service, ada) = (&fixture.server.service, fixture.ada.caller());
    for number in [1, 2] {
        service.call(&ada, SetRestricted { team: SLUG.into(), number, restricted: true }).await.expect("a restricted design");
        service.call(&ada, AddReader { team: SLUG.into(), number, who: fixture.person(READER).email.clone() }).await.expect("a reader");
    }
}
