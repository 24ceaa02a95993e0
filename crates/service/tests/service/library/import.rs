//! Imported text is exported byte for byte, or refused with the position of the problem.

use api::archives::DecodeFile;
use api::designs::{CreateProposal, GetDesign};
use api::proposals::{MergeProposal, ReadProposal};
use model::error::AppError;
use model::ids::ProposalId;
use model::review::Verdict;
use model::revision::ComparisonSide;
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use service::DesignImport;
use sqlx::PgPool;
use testkit::whole_designs;
use testkit::world::{SLUG, World};

async fn import(world: &World, bytes: &[u8]) -> Result<ProposalId, AppError> {
    let import = DesignImport { title: "A file".into(), markdown: bytes.to_vec(), restricted: false };
    Ok(world.service.import_design(&world.ada, SLUG, import).await?.proposal)
}

async fn assert_round_trips(db: PgPool, documents: Vec<(String, String)>) {
    let world = World::new(db).await;
    for (name, text) in documents {
        let proposal = import(&world, text.as_bytes()).await.unwrap();
        assert_eq!(world.service.export_proposal(&world.vi, proposal, true).await.unwrap(), text.as_bytes(), "{name}");
        let read = world.service.call(&world.vi, ReadProposal { proposal, side: ComparisonSide::Live }).await.unwrap();
        assert!(!read.headings.is_empty() && read.html.len() > 1000 && read.seq.is_some(), "{name}");
        assert_eq!(read.length as usize, text.replace("\r\n", "\n").encode_utf16().count(), "{name}");
    }
}

#[testkit::test]
async fn every_document_imports_renders_and_exports_identically(db: PgPool) {
    assert_round_trips(db, whole_designs::own()).await;
}

#[testkit::test]
#[ignore = "needs CORPUS_DESIGNS: make prove ONLY=designs"]
async fn outside_designs_import_render_and_export_identically(db: PgPool) {
    assert_round_trips(db, whole_designs::outside()).await;
}

#[testkit::test]
async fn line_endings_and_byte_order_mark_are_restored_on_request(db: PgPool) {
    let world = World::new(db).await;
    let bytes = "\u{feff}# Mixed\r\nlines\rof all\nkinds\r\n".as_bytes();
    let proposal = import(&world, bytes).await.unwrap();
    assert_eq!(world.service.export_proposal(&world.vi, proposal, false).await.unwrap(), b"# Mixed\nlines\nof all\nkinds\n");
    assert_eq!(world.service.export_proposal(&world.vi, proposal, true).await.unwrap(), bytes);
    assert!(world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 1 }).await.unwrap().imported);
    import(&world, b"# Plain\n").await.unwrap();
    assert!(
        !world.service.call(&world.vi, GetDesign { team: SLUG.into(), number: 2 }).await.unwrap().imported,
        "there is one way to export it"
    );
}

#[testkit::test]
async fn an_accepted_text_can_be_exported_in_its_original_form(db: PgPool) {
    let world = World::new(db).await;
    let bytes = "\u{feff}# Mixed\r\nlines\rof all\nkinds".as_bytes();
    let proposal = import(&world, bytes).await.unwrap();
    world.send(proposal).await.unwrap();
    world.review(&world.bo, proposal, 1, Verdict::Approve).await.unwrap();
    world.service.call(&world.ada, MergeProposal::new(proposal, 1)).await.unwrap();
    assert_eq!(world.service.export_accepted(&world.vi, SLUG, 1, true).await.unwrap(), bytes);
    assert_eq!(world.service.export_accepted(&world.vi, SLUG, 1, false).await.unwrap(), b"# Mixed\nlines\nof all\nkinds");
    // A proposal forked from it is exported in the same form.
    let (fork, _) = world
        .service
        .call(&world.ada, CreateProposal { team: SLUG.into(), number: 1, title: "More".into(), why: String::new() })
        .await
        .unwrap();
    assert_eq!(world.service.export_proposal(&world.vi, fork, true).await.unwrap(), bytes);
}

#[testkit::test]
async fn an_invalid_file_is_refused_with_a_position_and_creates_nothing(db: PgPool) {
    let world = World::new(db).await;
    let message = async |bytes: &[u8]| match import(&world, bytes).await {
        Err(AppError::Invalid { field, message }) if field == "markdown" => message,
        other => panic!("expected a refusal, got {other:?}"),
    };
    assert!(message(b"abc\xffdef").await.contains("byte 3"));
    assert!(message(b"one\ntw\0o").await.contains("Line 2, column 3"));
    assert!(matches!(import(&world, &vec![b'a'; 5 * 1024 * 1024 + 1]).await, Err(AppError::TooLarge(_))));
    let next: i32 = sqlx::query_scalar("select next_design from teams where slug = $1").bind(SLUG).fetch_one(&world.db).await.unwrap();
    assert_eq!(next, 1, "no number was taken");
    let largest = vec![b'a'; 5 * 1024 * 1024];
    let proposal = import(&world, &largest).await.unwrap();
    assert_eq!(world.service.export_proposal(&world.vi, proposal, false).await.unwrap(), largest);
}

#[testkit::test]
async fn a_compose_file_is_imported_as_an_architecture(db: PgPool) {
    let world = World::new(db).await;
    let proposal = import(&world, b"services:\r\n  web:\r\n    build: .\r\n    depends_on: [db]\r\n  db:\r\n    image: postgres:16\r\n")
        .await
        .unwrap();
    let text = String::from_utf8(world.service.export_proposal(&world.vi, proposal, true).await.unwrap()).unwrap();
    assert_eq!(text, "# Architecture\n\n```architecture\nservice web\ndatabase db postgres\n\nweb -> db\n```\n");
    let about = b"# About Compose\n\n```yaml\nservices:\n  web:\n```\n";
    let proposal = import(&world, about).await.unwrap();
    assert_eq!(world.service.export_proposal(&world.vi, proposal, true).await.unwrap(), about);
    let broken = import(&world, b"services:\n  web:\n    image: [nginx\n").await.unwrap_err();
    assert!(broken.to_string().starts_with("The file cannot be read: "), "{broken}");
}

#[testkit::test]
async fn hostile_markdown_is_stored_unchanged_and_rendered_safely(db: PgPool) {
    let world = World::new(db).await;
    let text = format!("<script>alert(1)</script>\n\n<img src=x onerror=alert(1)>\n\n{} deep", ">".repeat(100_000));
    let proposal = import(&world, text.as_bytes()).await.unwrap();
    assert_eq!(world.service.export_proposal(&world.vi, proposal, true).await.unwrap(), text.as_bytes());
    let html = world.service.call(&world.vi, ReadProposal { proposal, side: ComparisonSide::Live }).await.unwrap().html;
    assert!(!html.contains("<script") && !html.contains("<img src=\"x\""), "{}", &html[..500.min(html.len())]);
}

#[testkit::test]
async fn any_text_round_trips_byte_for_byte(db: PgPool) {
    let world = World::new(db).await;
    let mut runner = TestRunner::deterministic();
    let texts = proptest::collection::vec(
        proptest::sample::select(vec!["\r\n", "\r", "\n", "\u{feff}", "a", "é", "😀", "# ", "\u{301}", "\t"]),
        0..40,
    );
    // Few cases, because each creates a design. The pure conversion has its own property test in `model`.
    for _ in 0..40 {
        let text = texts.new_tree(&mut runner).unwrap().current().concat();
        let proposal = import(&world, text.as_bytes()).await.unwrap();
        assert_eq!(world.service.export_proposal(&world.vi, proposal, true).await.unwrap(), text.as_bytes(), "{text:?}");
    }
}

#[testkit::test]
async fn the_import_page_gets_a_file_decoded(db: PgPool) {
    let world = World::new(db).await;
    let decode = |content: String| world.service.call(&world.ada, DecodeFile { team: SLUG.into(), content });
    let file = decode(data_encoding::BASE64.encode(b"# Caf\xe9\r\n")).await.unwrap();
    assert_eq!(file.text, "# Café\r\n");
    assert_eq!(file.warning.as_deref(), Some("Converted from windows-1252."));
    assert!(matches!(decode("no base64".into()).await, Err(AppError::Invalid { .. })));
}
