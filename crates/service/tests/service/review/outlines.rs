//! A text's outline, the same spot in another text, and what reviewers see that readers do not.

use api::designs::ReadAccepted;
use api::proposals::{CarryOffset, GetOutline, ListLeftovers, MergeProposal, ReadProposal};
use api::reviews::SetSectionViewed;
use model::diff::SectionChange;
use model::review::Verdict;
use model::revision::ComparisonSide::{Accepted, Live, Revision};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT, World};

#[testkit::test]
async fn the_outline_says_what_changed_and_what_the_caller_has_viewed(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let outline = async |who, from, to| world.service.call(who, GetOutline { proposal, from, to }).await.unwrap();
    for entry in outline(&world.bo, Some(Accepted), Revision(1)).await {
        assert_eq!(entry.change, Some(SectionChange::New));
        world.service.call(&world.bo, SetSectionViewed { proposal, wording: entry.wording, viewed: true }).await.unwrap();
    }
    world.write(&world.ada, proposal, &TEXT.replace("One table", "Two tables")).await;
    let seen: Vec<_> =
        outline(&world.bo, Some(Revision(1)), Live).await.into_iter().map(|one| (one.heading, one.change, one.viewed)).collect();
    assert_eq!(seen, [("Ledger".into(), None, true), ("Storage".into(), Some(SectionChange::Changed), false)]);
    assert!(outline(&world.cy, None, Revision(1)).await.iter().all(|entry| !entry.viewed && entry.change.is_none()));
}

#[testkit::test]
async fn what_still_stands_as_a_template_had_it_is_found(db: PgPool) {
    let world = World::new(db).await;
    let (_, proposal) = world.create_design().await;
    let example = "```architecture\nflow \"Buy\" app -> shop -> orders\n```\n";
    for (body, is_left) in [
        (example.to_owned(), true),
        (format!("Our own words.\n\n{example}\nMore of them.\n"), true),
        (example.replace("shop", "ledger"), false),
        ("Words.\n\n<!-- Prompt: Why? -->\n".to_owned(), true),
        ("Write `<!-- Prompt: Why? -->`.\n".to_owned(), false),
        (String::new(), false),
    ] {
        world.write(&world.ada, proposal, &format!("{TEXT}\n## Parts\n\n{body}")).await;
        let found = world.service.call(&world.ada, ListLeftovers { proposal }).await.unwrap();
        assert_eq!(found, is_left.then_some("s-parts").as_slice(), "{body}");
    }
}

#[testkit::test]
async fn an_offset_is_carried_in_both_directions(db: PgPool) {
    let world = World::new(db).await;
    let proposal = world.sent_proposal().await;
    let text = TEXT.replace("## Storage", "A new paragraph.\n\n## Storage");
    world.write(&world.ada, proposal, &text).await;
    let [old, new] = [TEXT, &text].map(|text| u32::try_from(text.find("One table").unwrap()).unwrap());
    let carry = async |from, to, offset| world.service.call(&world.vi, CarryOffset { proposal, from, to, offset }).await.unwrap();
    assert_eq!([carry(Revision(1), Live, old).await, carry(Live, Revision(1), new).await, carry(Live, Accepted, new).await], [new, old, 0]);
    assert_eq!(carry(Revision(1), Live, u32::MAX).await as usize, text.len());
}

#[testkit::test]
async fn a_revision_shows_the_html_comments_that_the_accepted_design_hides(db: PgPool) {
    let world = World::new(db).await;
    let (number, proposal) = world.create_design().await;
    world.write(&world.ada, proposal, &format!("{TEXT}\n<!-- Ask the bank. -->\n")).await;
    world.send(proposal).await.unwrap();
    let read = async |side| world.service.call(&world.vi, ReadProposal { proposal, side }).await.unwrap().html;
    assert!(read(Accepted).await.is_empty());
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert!(read(Revision(1)).await.contains("Ask the bank"));
    assert!(!world.service.call(&world.vi, ReadAccepted { team: SLUG.into(), number }).await.unwrap().html.contains("Ask the bank"));
}
