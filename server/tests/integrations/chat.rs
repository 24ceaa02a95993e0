//! Channels and direct messages, against mocks of Slack, Mattermost and Teams.

use api::proposals::SendForReview;
use model::ids::ProposalId;
use model::request::Party;
use service::DesignImport;

use super::fixture::{Fixture, SLUG};

mod channels;
mod direct;
mod errors;
mod formats;
mod mocks;
mod preferences;

/// Creates a design as Ada, and sends it to these reviewers.
async fn send(fixture: &Fixture, title: &str, note: &str, reviewers: Vec<Party>, due: Option<time::Date>) -> ProposalId {
    let import = DesignImport { title: title.into(), markdown: "Every payment is written twice.\n".into(), restricted: false };
    let proposal = fixture.service.import_design(&fixture.ada, SLUG, import).await.unwrap().proposal;
    let send = SendForReview { proposal, reviewers, due, editorial: false, note: note.into(), sections: vec![], answers: None };
    fixture.service.call(&fixture.ada, send).await.unwrap();
    proposal
}

/// Lets the operator vouch for the addresses of Bo and Di.
async fn confirm_addresses(fixture: &Fixture) {
    for person in [&fixture.bo, &fixture.di] {
        fixture.service.correct_address(person.account, None, true).await.unwrap();
    }
}
