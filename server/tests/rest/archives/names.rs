//! The names and titles that designs bring from their folder.

use sqlx::PgPool;

use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

#[testkit::test(slow)]
async fn a_design_is_found_by_its_folders_name_and_a_second_import_lists_its_cut_title(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::with_token(&world, &world.admin().await.token).await;
    laptop.write("old/0006-x.md", "# PAY6: 64-bit counters\n\nAuthors: Cy <cy@a.org>, Cy <cy@b.org>\n\nThey never wrap.\n");
    let import = async |options: &[&str]| {
        laptop.run(0, &[&["import", "payments", "old", "--yes", "--status", "none=accepted"], options].concat()).await
    };
    laptop.write("fix.json", r#"{"0006-x.md": {"title": "bit counters", "number": 9}}"#);
    assert!(import(&["--corrections", "fix.json"]).await.contains(", by Cy\n"));

    for name in ["PAY6", "payments/PAY-0006", "pay-6@v1"] {
        assert!(laptop.run(0, &["show", name]).await.contains("They never wrap."), "{name}");
    }
    assert!(laptop.run(2, &["show", "PAY-9"]).await.contains("No design called “PAY-9”"));
    assert!(laptop.run(0, &["search", "PAY-6"]).await.contains("D-9"));

    assert!(import(&[]).await.contains("Its title was cut to “bit counters”. The file says “64-bit counters”."));
    laptop.write("fix.json", r#"{"0006-x.md": {"title": "64-bit counters"}}"#);
    assert!(!import(&["--corrections", "fix.json"]).await.contains("was cut"));
    assert!(!import(&[]).await.contains("was cut"));
}
