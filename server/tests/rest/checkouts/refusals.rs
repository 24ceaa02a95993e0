//! What `push` and `pull` refuse.

use model::role::Role;
use model::token::Scope;
use sqlx::PgPool;

use super::{Checkout, FILE, SECTION, TEXT, forms};
use crate::common::picture;
use crate::rest::fixture::{ApiClient, World};
use crate::rest::laptop::Laptop;

const OTHER: &str = "# Search\n\nAn index finds each word.\n\nIt is rebuilt on Sundays.\n";

#[testkit::test(slow)]
async fn an_emptied_or_unrelated_file_needs_force(db: PgPool) {
    let world = World::new(db).await;
    for files in [&[(FILE, TEXT)][..], &[("spec.md", SECTION), (FILE, TEXT)]] {
        let checkout = Checkout::new(&world, files).await;
        let live = checkout.live().await;
        for text in ["", "\u{feff} \r\n\t\n", OTHER] {
            checkout.laptop.write(FILE, text);
            checkout.laptop.run(0, &["pull", FILE]).await;
            assert!(checkout.laptop.run(2, &["push", FILE]).await.contains("--force"));
            assert!(checkout.laptop.run(0, &["status", FILE]).await.contains("--force"));
            assert_eq!(checkout.live().await, live);
        }
        checkout.write_live(|text| text + "\nMore.\n").await;
        checkout.laptop.run(2, &["pull", FILE]).await;
        checkout.write_live(|_| live).await;
        checkout.laptop.push(&[FILE, "--force"]).await;
        // Another title, a much longer text and a much shorter one are ordinary changes.
        let renamed = OTHER.replace("Search", "Ledger");
        for text in [renamed.clone(), renamed.clone() + &SECTION.repeat(9), renamed] {
            checkout.laptop.write(FILE, &text);
            checkout.laptop.push(&[FILE]).await;
            assert!(checkout.live().await.ends_with(&text));
        }
    }
    let checkout = Checkout::new(&world, &[(FILE, &TEXT.replace("Ledger", "Summary"))]).await;
    checkout.laptop.write(FILE, OTHER.replace("Search", "Summary"));
    assert_eq!(checkout.quorum("push").await["error"]["code"], "unrelated", "a template's first heading is no title");

    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    checkout.git("switch --orphan other");
    checkout.laptop.write(FILE, OTHER.replace("Search", "Ledger"));
    assert!(["add plan.md", "commit -m Other", "switch main", "switch other"].iter().all(|command| checkout.git(command)));
    assert_eq!(checkout.quorum("push").await["error"]["code"], "unrelated", "git brought it, so the same title proves nothing");
}

#[testkit::test(slow)]
async fn another_text_under_the_same_heading_needs_new_or_force(db: PgPool) {
    let (world, other) = (World::new(db).await, OTHER.replace("Search", "Ledger"));
    for text in forms(&other) {
        let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
        checkout.laptop.write(FILE, text);
        let refusal = checkout.laptop.run(2, &["push", FILE]).await;
        assert!(refusal.contains("--new") && refusal.contains("--force"), "{refusal}");
        assert_eq!(checkout.proposed("push --new").await, other);
        assert!(checkout.laptop.run(2, &["push", FILE, "--new"]).await.contains("unlink"), "it creates nothing twice");
        assert_eq!(checkout.live().await, TEXT);
    }
    let laptop = Laptop::new(&world).await;
    laptop.write("secret.md", TEXT);
    let secret = laptop.push(&["secret.md", "--new", "--restricted"]).await;
    laptop.write("secret.md", other);
    assert!(laptop.run(2, &["push", "secret.md", "--new"]).await.contains("unlink"), "the whole team could read it");
    assert_eq!(laptop.push(&["secret.md", "--force"]).await, secret);
}

#[testkit::test(slow)]
async fn keep_settles_only_conflicts_that_were_shown(db: PgPool) {
    let world = World::new(db).await;
    for (side, kept) in [("mine", ["never", "noon"]), ("theirs", ["often", "dawn"])] {
        let (checkout, keep) = (Checkout::new(&world, &[(FILE, TEXT)]).await, ["pull", FILE, "--keep", side]);
        checkout.laptop.write(FILE, TEXT.replace("twice", "once").replace("night", "noon"));
        for (old, new) in [("twice", "thrice"), ("night", "dawn"), ("thrice", "often")] {
            checkout.write_live(|text| text.replace(old, new)).await;
            assert!(checkout.laptop.run(1, &keep).await.contains(new));
        }
        checkout.edit("once", "never");
        checkout.laptop.run(0, &keep).await;
        checkout.laptop.push(&[FILE]).await;
        assert_eq!(checkout.live().await, TEXT.replace("twice", kept[0]).replace("night", kept[1]));
    }
}

#[testkit::test(slow)]
async fn joined_files_do_not_mix_up_their_pictures(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::new(&world).await;
    for (folder, shade) in [("a", 1), ("b", 2)] {
        laptop.write(&format!("{folder}/text.md"), format!("# {folder}\n\n![Flow](flow.png)\n"));
        laptop.write(&format!("{folder}/flow.png"), picture(shade));
    }
    let printed = laptop.run(2, &["push", "a/text.md", "b/text.md"]).await;
    assert!(printed.contains("a/flow.png") && printed.contains("b/flow.png"), "{printed}");
    assert_eq!(laptop.run(0, &["list"]).await, "No design matches.\n");

    laptop.write("a/text.md", "# a\n");
    let joined = laptop.push(&["a/text.md", "b/text.md"]).await;
    laptop.write("b/alone.md", "![Flow](flow.png)\n");
    let alone = laptop.push(&["b/alone.md"]).await;
    let shown = async |id: &str| world.reader.get(&format!("/proposals/{id}/pictures")).await.text;
    assert_eq!(shown(&joined).await, shown(&alone).await, "the picture beside the file that shows it");
}

#[testkit::test(slow)]
async fn push_restricts_only_a_new_design(db: PgPool) {
    let world = World::new(db).await;
    let checkout = Checkout::new(&world, &[(FILE, TEXT)]).await;
    checkout.edit("twice", "once");
    assert_eq!(checkout.quorum("push --restricted").await["error"]["code"], "not-restricted");
    assert_eq!(checkout.live().await, TEXT);
    for text in [OTHER.into(), OTHER.replace("Sundays", "Mondays")] {
        checkout.laptop.write("secret.md", text);
        checkout.laptop.push(&["secret.md", "--restricted"]).await;
    }
    assert_eq!(world.ada.get("/teams/payments/designs/2").await.json::<serde_json::Value>()["restricted"], true);
}

#[testkit::test(slow)]
async fn an_untracked_file_at_the_path_of_an_unreadable_design_needs_new(db: PgPool) {
    let world = World::new(db).await;
    let owner = Laptop::new(&world).await;
    owner.write(FILE, TEXT);
    owner.push(&[FILE, "--restricted"]).await;

    let eve = ApiClient::new(&world.server, world.team, "eve", Role::Editor, Scope::Draft).await;
    let laptop = Laptop::with_token(&world, &eve.token).await;
    laptop.write(FILE, TEXT);
    let refusal = laptop.run(2, &["push", FILE]).await;
    assert!(refusal.contains("--new") && !refusal.contains("D-1") && !refusal.contains("Ledger"), "{refusal}");
    laptop.write("spec.md", SECTION);
    assert_eq!(laptop.run(2, &["push", "spec.md", FILE, "--force"]).await, refusal);
    laptop.write(FILE, OTHER);
    assert_eq!(laptop.run(2, &["push", FILE]).await, refusal, "it does not tell whether the text is the same");
    assert_eq!(eve.get("/teams/payments/designs/2").await.status, 404);

    let proposal = laptop.push(&[FILE, "--new"]).await;
    laptop.write(FILE, OTHER.replace("Sundays", "Mondays"));
    assert_eq!(laptop.push(&[FILE]).await, proposal);
}
