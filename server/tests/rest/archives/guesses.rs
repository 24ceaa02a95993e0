//! What the preview of `quorum import` says it has guessed, and the answers to that.

use sqlx::PgPool;

use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

#[testkit::test(slow)]
async fn the_preview_groups_files_by_their_status_word_and_one_option_maps_a_word(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::with_token(&world, &world.admin().await.token).await;
    let files =
        [("1-a.md", "State: publish"), ("2-b.md", "State: Publish"), ("3-c.md", "# C"), ("withdrawn/4-d.md", "# D"), ("5-e.md", "")];
    for (path, text) in files {
        laptop.write(&format!("old/{path}"), text);
    }
    let import = async |code, options: &[&str]| laptop.run(code, &[&["import", "payments", "old"], options].concat()).await;
    let preview = import(0, &[]).await.split_whitespace().collect::<Vec<_>>().join(" ");
    for words in ["publish 2 proposed, guessed", "none 1 proposed, guessed", "! Guessed from the folder “withdrawn”.", "--status"] {
        assert!(preview.contains(words), "{preview}");
    }
    assert!(import(2, &["--yes", "--status", "pubish=accepted"]).await.contains("empty, none, publish, withdrawn"));
    assert!(import(2, &["--status", "publish=yes"]).await.contains("A state is proposed"));
    assert!(import(2, &["--status", "publish=accepted", "--token", &world.ada.token]).await.contains("needs an admin"));

    laptop.write("fix.json", r#"{"2-b.md": {"state": "implemented"}}"#);
    for _ in 0..2 {
        import(0, &["--yes", "--status", "Publish=accepted", "--status", "none=proposed", "--corrections", "fix.json"]).await;
        for (number, state) in [("1", "accepted"), ("2", "implemented"), ("3", "proposed"), ("4", "withdrawn"), ("5", "proposed")] {
            assert_eq!(world.design(number).await["state"], state, "{number}");
        }
    }
}

#[testkit::test(slow)]
async fn a_file_without_a_status_passes_the_gate_only_after_an_answer(db: PgPool) {
    let world = World::new(db).await;
    let laptop = Laptop::with_token(&world, &world.admin().await.token).await;
    let import = async |options: &[&str]| laptop.run(0, &[&["import", "payments", "old"], options].concat()).await;
    laptop.write("old/1-a.md", "# A\n\nStatus: Accepted\n");
    // A script can give this answer whether or not a file needs it.
    assert!(!import(&["--yes", "--status", "none=accepted"]).await.contains("none=accepted"));

    laptop.write("old/2-b.md", "# B\n\nAn idea.\n");
    for options in [&[][..], &["--json"], &["--yes"]] {
        let printed = import(options).await;
        assert!(printed.contains("--status none=accepted"), "{printed}");
    }
    assert_eq!(world.design("2").await["state"], "proposed");
    laptop.run(1, &["gate", "payments/D-2"]).await;

    import(&["--yes", "--status", "none=accepted"]).await;
    // A later run without the answer leaves the design as it is.
    assert!(!import(&["--yes"]).await.contains("none=accepted"));
    laptop.run(0, &["gate", "payments/D-2"]).await;
}
