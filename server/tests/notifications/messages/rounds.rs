//! The e-mails of a review, from the request to the merge.

use api::designs::RenameDesign;
use api::proposals::MergeProposal;
use api::threads::{AnswerPoint, Reply};
use model::review::Verdict;
use model::thread::{Kind, Outcome};
use sqlx::PgPool;
use testkit::world::{SLUG, TEXT};

use super::{Scene, assert_says};

const SUMMARY: &str = "The routing is sound, and I want this. Two things worry me:\n\n* a timeout is treated as a **failure**;\n\
                       * the contract in [the letter of the bank](https://bank.example/letter) caps us at 20 %.";

#[testkit::test]
async fn two_rounds_are_one_thread_that_quotes_what_people_wrote(db: PgPool) {
    let scene = Scene::new(db).await;
    let (ada, bo, cy) = (&scene.ada, &scene.bo, &scene.cy);
    scene.ask("Please look at **Storage**:\n\n1. Is one table enough?\n2. Is `entry_id` a good key?").await;
    let [request, _] = scene.mails().await;
    assert_says(&request, &["Ada asked you to review revision 1.", "Storage:\n1. Is one", "<strong>Storage</strong>"], &["**", "<img"]);

    let table = scene.point(bo, "One table holds the entries.", Kind::Question, "What about the 30 % that are older?").await;
    scene.point(bo, "Storage", Kind::Nit, "Call it Tables.").await;
    let twice = scene.point(bo, "Every payment is written twice.", Kind::Blocking, "After a timeout the customer pays twice.").await;
    scene.judge(bo, 1, Verdict::RequestChanges, SUMMARY).await;
    scene.point(cy, "the entries", Kind::Nit, "Say which: by merchant, or all?").await;
    scene.judge(cy, 1, Verdict::Approve, "Clear, and the numbers match. Go ahead.").await;
    let [reviews] = scene.mails().await;
    let parts = [
        "Bo requests changes. Cy approves.\nYou have 4 comments to answer, and 1 is blocking.\n\nAnswer the comments:",
        "Bo [Requests changes]",
        "• the contract in the letter of the bank <https://bank.example/letter> caps",
        "> Every payment is written twice.\n[Blocking] After a timeout the customer pays twice. Answer <",
        &format!("/designs/1/read?thread={twice}>"),
        "that are older?",
        "1 more comment from Bo",
        "Cy [Approves]\n\nClear",
        "[Nit] Say which",
        "You get this because you wrote this design.",
    ];
    assert_says(&reviews, &parts, &["Call it"]);

    scene.write(ada, scene.proposal, &format!("{TEXT}\nA timeout is looked up.\n")).await;
    for (thread, outcome, body) in [(twice, Outcome::Done, "We look it up first."), (table, Outcome::WontDo, "They expire in May.")] {
        scene.service.call(ada, AnswerPoint::new(thread, outcome, body)).await.unwrap();
    }
    scene.ask("Timeouts are handled now.").await;
    scene.service.call(ada, RenameDesign { team: SLUG.into(), number: 1, title: "The ledger".into() }).await.unwrap();
    let [again, other] = scene.mails().await;
    assert_says(&again, &["answered 2 of your comments", "handled now.", "[Done] We look it up first.", "in May."], &["good key"]);
    assert_says(&other, &["handled now."], &["in May."]);
    assert_eq!([request.header("Subject"), again.header("Subject")], ["D-1 Ledger", "Re: D-1 Ledger"]);
    assert_eq!(again.header("In-Reply-To"), request.header("Message-ID"));
    assert_eq!(again.header("References"), format!("{} {}", request.header("References"), request.header("Message-ID")));

    scene.service.call(ada, RenameDesign { team: SLUG.into(), number: 1, title: "Ledger".into() }).await.unwrap();
    scene.service.call(bo, Reply { id: None, thread: table, body: "Which May?".into() }).await.unwrap();
    assert_says(&scene.mails::<1>().await[0], &["Bo replied.", "Which May? Reply <"], &["are older", "They expire"]);
    sqlx::query("update threads set resolved_at = now()").execute(&scene.db).await.unwrap();
    scene.judge(bo, 2, Verdict::Approve, "Good now.").await;
    scene.judge(cy, 2, Verdict::Approve, "").await;
    assert_says(&scene.mails::<1>().await[0], &["Bo and Cy approve.\nNext: merge it.", "Good now."], &["routing"]);
    scene.service.call(cy, MergeProposal { summary: "One table.".into(), ..MergeProposal::new(scene.proposal, 2) }).await.unwrap();
    assert_says(
        &scene.mails::<1>().await[0],
        &["Cy merged revision 2.\nThe design is accepted.", "/decisions/1", "Cy", "Summary of the decision:", "One table."],
        &[],
    );
}

#[testkit::test]
async fn a_few_proposals_get_an_email_each_and_many_share_one(db: PgPool) {
    let scene = Scene::new(db).await;
    for _ in 0..2 {
        scene.sent_proposal().await;
    }
    let [one, other] = scene.mails().await;
    assert_ne!(one.header("References"), other.header("References"));
    for _ in 0..21 {
        scene.sent_proposal().await;
    }
    assert_says(&scene.mails::<1>().await[0], &["Subject: D-24 Ledger, and 20 more", "D-5 Ledger", "1 more on Home"], &["References:"]);
    scene.mails::<0>().await;
}
