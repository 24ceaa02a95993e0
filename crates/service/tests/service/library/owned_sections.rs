//! No spelling of a heading and no markup around a section gets a change past the section's owner, also across an upgrade.

use api::designs::{AddOwner, CreateProposal};
use api::proposals::MergeProposal;
use model::gate::RequirementName::{Approved, OwnersApproved};
use model::ids::ProposalId;
use model::policy::{ApprovalScope, Policy};
use model::review::Verdict;
use model::section::Section;
use sha2::{Digest, Sha256};
use sqlx::PgPool;
use sqlx::types::Json;
use testkit::world::{SLUG, World, set_policy};

const SECURITY: &str = "## Security\n\nKeys are rotated.\n\n";

fn design(before: &str, after: &str) -> String {
    format!("# Ledger\n\nBe fast.\n\n{before}{SECURITY}## Costs\n\nA disk.\n\n{after}")
}

/// Merges a text, makes Cy the owner of “Security”, and opens another proposal.
async fn propose_on(world: &World, accepted: &str) -> ProposalId {
    let first = world.draft_proposal().await;
    send(world, first, accepted).await;
    world.review(&world.bo, first, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(first, 1)).await.unwrap();
    let owner = AddOwner { team: SLUG.into(), number: 1, heading: "Security".into(), who: "cy@example.org".into() };
    world.service.call(&world.di, owner).await.unwrap();
    let next = CreateProposal { team: SLUG.into(), number: 1, title: "Next".into(), why: String::new() };
    world.service.call(&world.ada, next).await.unwrap().0
}

async fn send(world: &World, proposal: ProposalId, text: &str) {
    world.write(&world.ada, proposal, text).await;
    world.send(proposal).await.unwrap();
}

#[testkit::test]
async fn the_owner_is_asked_about_whatever_reads_as_their_section(db: PgPool) {
    let world = World::new(db).await;
    let proposal = propose_on(&world, &design("", "")).await;
    let padded = format!("## {}Security", "\u{200b}".repeat(200));
    let same =
        ["<h2>Security</h2>", "<h4>Secu\u{200b}rity</h4>", "## Security", "> ### SECURITY:", "## S\u{435}cur\u{456}ty", "## SECURlTY"];
    let alike = ["## Ｓｅｃｕｒｉｔｙ", "## Secu&shy;rity\u{3164}", "## 3. Security :lock:", "## \u{202e}ytiruceS", padded.as_str()];
    let added = |heading: &str| design("", &format!("{heading}\n\nKeys are kept.\n"));
    let owned = same.into_iter().chain(alike).map(added).chain([design("<details>\n\n", ""), design("<del>\n\n", "")]);
    let others = ["<h2>Rollout</h2>", "## Securities", "## Job security", "<details>"].map(added);
    let mut wrong = Vec::new();
    for (text, is_owned) in owned.map(|text| (text, true)).chain(others.map(|text| (text, false))) {
        send(&world, proposal, &text).await;
        let is_asked = world.reviewers(proposal).await.contains(&"Cy: Owns “Security”, awaited".to_owned());
        if (is_asked, world.unmet_requirements(proposal).await.contains(&OwnersApproved)) != (is_owned, is_owned) {
            wrong.push(text);
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Returns the sections as the previous release found them in a text with a title and one level below it: by Markdown's headings and bytes.
fn released_sections(text: &str) -> Vec<Section> {
    let disguised = text.replace("h2>", "x2>");
    let released = |found: render::SectionText<'_>| {
        let (section, bytes) = (found.section, found.text.replace("x2>", "h2>"));
        let [depth, sibling] = [section.path.len() as u64, u64::from(section.order.saturating_sub(2))].map(u64::to_be_bytes);
        let (path, architecture) = (section.path.iter().map(String::as_bytes), Sha256::digest(b""));
        let parts = std::iter::once(&depth[..]).chain(path).chain([&sibling[..], bytes.as_bytes(), &architecture[..]]);
        let hash = parts.fold(Sha256::new(), |hash, part| hash.chain_update((part.len() as u64).to_be_bytes()).chain_update(part));
        Section { hash: data_encoding::HEXLOWER.encode(&hash.finalize()), ..section }
    };
    render::sections(&disguised).into_iter().map(released).collect()
}

async fn store_as_released(db: &PgPool) {
    let texts: Vec<String> = sqlx::query_scalar("select text from revisions").fetch_all(db).await.unwrap();
    for text in texts {
        for update in ["update revisions set sections = $2 where text = $1", "update versions set sections = $2 where text = $1"] {
            sqlx::query(update).bind(&text).bind(Json(released_sections(&text))).execute(db).await.unwrap();
        }
    }
}

#[testkit::test]
async fn an_approval_from_before_an_upgrade_covers_what_its_giver_saw_and_no_more(db: PgPool) {
    let plain: Vec<Section> = render::sections(&design("", "")).into_iter().map(|found| found.section).collect();
    assert_eq!(released_sections(&design("", "")), plain, "a text without such markup keeps its hashes");
    let world = World::new(db).await;
    let accepted = design("<details><summary>In force</summary>\n\n", "<h2>Rollout</h2>\n\nOn Friday.\n");
    let proposal = propose_on(&world, &accepted).await;
    let policy = Policy { cover: ApprovalScope::BySection, ..Policy::default() };
    world.service.call(&world.di, set_policy(SLUG, policy)).await.unwrap();
    store_as_released(&world.db).await;
    send(&world, proposal, &accepted.replace("Friday", "Monday")).await;
    assert_eq!(world.reviewers(proposal).await.len(), 1, "the owner's section is as it was accepted");
    assert_eq!(world.unmet_requirements(proposal).await, [Approved]);

    let approved = accepted.replace("rotated", "rotated daily");
    send(&world, proposal, &approved).await;
    world.review(&world.cy, proposal, 2, Verdict::Approve).await.unwrap();
    store_as_released(&world.db).await;
    assert_eq!(world.unmet_requirements(proposal).await, []);
    send(&world, proposal, &approved.replace("A disk", "Two disks")).await;
    assert_eq!(world.unmet_requirements(proposal).await, [Approved], "the owner's approval lasts");

    send(&world, proposal, &approved.replace("In force", "Obsolete")).await;
    assert_eq!(world.unmet_requirements(proposal).await, [Approved, OwnersApproved]);
    store_as_released(&world.db).await;
    assert_eq!(world.unmet_requirements(proposal).await, [Approved, OwnersApproved], "also if it was sent before the upgrade");
}

#[testkit::test]
async fn a_heading_that_was_stored_without_its_aliases_is_read_again(db: PgPool) {
    let world = World::new(db).await;
    let proposal = propose_on(&world, &design("", "")).await;
    send(&world, proposal, &design("", "## ![A lock](lock.png) Security\n\nKeys are kept.\n")).await;
    assert_eq!(world.unmet_requirements(proposal).await, [Approved, OwnersApproved]);
    let earlier = "update revisions set sections = jsonb_set(sections #- '{-1,readings}', '{0,rules}', '2')";
    sqlx::query(earlier).execute(&world.db).await.unwrap();
    assert_eq!(world.unmet_requirements(proposal).await, [Approved, OwnersApproved]);
}
