//! The exports of wikis, as they are downloaded.

use sqlx::PgPool;

use super::zip_of;
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

#[testkit::test(slow)]
async fn the_parts_of_an_export_are_one_archive_and_another_format_gets_advice(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::with_token(&world, &world.admin().await.token).await;
    let first = zip_of(&[(b"Export-1/Depots.md", b"# Depots\n\n:::tip\nSee [[Routes]].\n:::\n")]);
    let second = zip_of(&[(b"Export-1/Routes.md", b"# Routes\n")]);
    laptop.write("export.zip", zip_of(&[(b"Part-1.zip", &first), (b"Part-2.zip", &second)]));
    let import = async |code, file| laptop.run(code, &["import", "payments", file, "--yes", "--status", "none=accepted"]).await;
    assert!(import(0, "export.zip").await.contains("converted to standard Markdown"));
    assert!(laptop.run(0, &["show", "D-1"]).await.contains("> [!TIP]\n> See [Routes](Routes.md)."));
    assert!(import(0, "export.zip").await.contains("Unchanged: 2."));

    let nested = (0..4).fold(second, |inner, _| zip_of(&[(b"inner.zip", &inner)]));
    for (file, content, advice) in [
        ("nested.zip", &nested[..], "more than 3 deep"),
        ("plan.docx", &first, "on the team's page"),
        ("plan.pdf", b"%PDF", "Export it as Markdown"),
        ("wiki.tar.gz", b"", "Unpack it"),
        ("download", b"<html>", "download it again"),
    ] {
        laptop.write(file, content);
        let printed = import(2, file).await;
        assert!(printed.contains(advice) && !printed.contains("EOCD"), "{printed}");
    }
}

#[testkit::test(slow)]
async fn a_vault_arrives_without_its_hidden_remarks(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::with_token(&world, &world.admin().await.token).await;
    laptop.write("vault/1-limits/README.md", "# Limits %%for Bo%%\n\nSlow them down. %%Ask about the budget.%%\n");
    laptop.write("vault/1-limits/notes.md", "# Notes\n\n%%\nThe budget is gone.\n%%\n");
    let printed = laptop.run(0, &["import", "payments", "vault", "--yes"]).await;
    assert!(printed.contains("were left out: line 1 and line 3."), "{printed}");
    assert_eq!(world.design("1").await["title"], "Limits");
    laptop.run(0, &["export", "payments", "new"]).await;
    assert_eq!(laptop.read("new/1-limits/README.md"), "# Limits\n\nSlow them down.\n");
    assert_eq!(laptop.read("new/1-limits/notes.md"), "# Notes\n\n");
}
