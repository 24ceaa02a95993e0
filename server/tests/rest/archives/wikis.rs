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
    let import = async |code, file| laptop.run(code, &["import", "payments", file, "--yes"]).await;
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
