//! Kills `sync` after each request that changes something and before each git command that does, and runs it again.

use std::os::unix::fs::PermissionsExt;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use sqlx::PgPool;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Notify;

use super::{QUIET, Repository, TEXT};
use crate::common::picture;

/// Stands before git, and kills its caller at the step that `KILL_AT` counts.
const SHIM: &str = r#"#!/bin/sh
case " $* " in *" add "* | *" commit "*)
    echo >>"$HOME/.steps"
    if [ "$(wc -l <"$HOME/.steps")" -eq "$KILL_AT" ]; then kill -KILL $PPID; exit 1; fi
esac
PATH=${PATH#*:} exec git "$@"
"#;

/// Passes requests on, and holds back the answer to the POST with this number. Returns its address.
async fn proxy(server: String, cut_at: usize, cut: Arc<Notify>) -> String {
    let (listener, posts) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), Arc::new(AtomicUsize::new(0)));
    let address = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let (mut server, posts, cut) = (TcpStream::connect(&server).await.unwrap(), posts.clone(), cut.clone());
            tokio::spawn(async move {
                let (mut up, mut down) = (vec![0; 4096], vec![0; 4096]);
                loop {
                    tokio::select! {
                        Ok(length @ 1..) = client.read(&mut up) => {
                            posts.fetch_add(usize::from(up.starts_with(b"POST ")), Ordering::SeqCst);
                            server.write_all(&up[..length]).await.unwrap();
                        }
                        Ok(length @ 1..) = server.read(&mut down) => {
                            if posts.load(Ordering::SeqCst) == cut_at {
                                cut.notify_one();
                            } else {
                                client.write_all(&down[..length]).await.unwrap();
                            }
                        }
                        else => return,
                    }
                }
            });
        }
    });
    address
}

/// Changes both sides in a folder of its own, kills one run, and checks the next. Returns whether the run got as far as the kill.
async fn round(repository: &Repository, round: i64, (request, command): (usize, usize)) -> bool {
    let (Repository { world, laptop, .. }, folder, number) = (repository, format!("round{round}"), round * 10);
    let path = |offset: i64| format!("{folder}/{}-design.md", number + offset);
    let text = |offset: i64, word: &str| TEXT.replace("twice", word).replace("flow", &format!("flow{offset}")) + &path(offset);
    for offset in 0..2 {
        laptop.write(&format!("{folder}/flow{offset}.png"), picture(1));
        repository.commit("cy", &path(offset), text(offset, "twice"));
    }
    repository.import(&folder).await;
    repository.decide(number, &text(0, "thrice")).await;
    world.replace_picture(number, None, "flow0.png", picture(2)).await.assert_ok();
    world.approve_and_merge(&world.newest(number).await).await;
    repository.git(&["mv", &path(1), &format!("{folder}/{}-moved.md", number + 1)]);
    repository.commit("cy", &format!("{folder}/{}-moved.md", number + 1), text(1, "once"));
    repository.commit("cy", &path(2), format!("# New in round {round}\n"));

    let cut = Arc::new(Notify::new());
    let server =
        proxy(world.server.url.trim_start_matches("http://").into(), if request == 0 { usize::MAX } else { request }, cut.clone()).await;
    laptop.write(".steps", "");
    let mut run = laptop.command(&["sync", &folder, "--commit", "--server", &server, "--token", &world.ada.token]);
    run.env("KILL_AT", command.to_string())
        .env("PATH", format!("{}/shim:{}", laptop.0.path().display(), std::env::var_os("PATH").unwrap().display()));
    let mut run = run.stdout(std::process::Stdio::null()).spawn().unwrap();
    let ended =
        tokio::select! { ended = run.wait() => ended.unwrap().code(), () = cut.notified() => run.kill().await.map(|()| None).unwrap() };
    assert!(matches!(ended, None | Some(0)), "{ended:?}");

    laptop.run(0, &["sync", &folder, "--commit"]).await;
    assert!(laptop.run(0, &["sync", &folder, "--commit"]).await.starts_with(QUIET));
    assert_eq!((laptop.read(&path(0)), repository.git(&["status", "--porcelain"])), (text(0, "thrice"), String::new()));
    let commits = repository.git(&["log", "-2", "--format=%(trailers:key=Design,valueonly,separator=)"]);
    assert_eq!(commits, format!("D-{number}@v3\nD-{number}@v2\n"));
    assert_eq!(world.text(&world.newest(number + 1).await).await, text(1, "once"));
    assert_eq!(
        [repository.proposals(number).await, repository.proposals(number + 1).await, repository.proposals(number + 2).await],
        [3, 2, 1]
    );
    assert_eq!(world.reader.get(&format!("/teams/payments/designs/{}", number + 3)).await.status, 404);
    ended.is_none()
}

async fn sweep(db: PgPool, kill_at: fn(usize) -> (usize, usize)) -> usize {
    let repository = Repository::new(db).await;
    repository.laptop.write("shim/git", SHIM);
    std::fs::set_permissions(repository.laptop.0.path().join("shim/git"), PermissionsExt::from_mode(0o755)).unwrap();
    let mut kills = 0;
    while round(&repository, i64::try_from(kills).unwrap() + 1, kill_at(kills + 1)).await {
        kills += 1;
    }
    kills
}

#[testkit::test]
#[ignore = "exhaustive: make prove ONLY=sweeps"]
async fn after_any_request(db: PgPool) {
    assert_eq!(sweep(db, |step| (step, 0)).await, 4, "the move, the picture, the change and the new design");
}

#[testkit::test]
#[ignore = "exhaustive: make prove ONLY=sweeps"]
async fn before_any_git_command(db: PgPool) {
    assert_eq!(sweep(db, |step| (0, step)).await, 4, "two versions, each added and committed");
}

#[testkit::test(slow)]
async fn between_a_picture_and_its_text(db: PgPool) {
    let repository = Repository::new(db).await;
    let (world, text) = (&repository.world, TEXT.replace("twice", "thrice"));
    let proposal = world.propose(1).await;
    world.write(&proposal, &text).await;
    world.replace_picture(1, Some(&proposal), "flow.png", picture(2)).await.assert_ok();
    world.approve_and_merge(&proposal).await;
    repository.laptop.run(0, &["sync", "docs"]).await;
    repository.laptop.write(super::FILE, TEXT);
    repository.sync(0).await;
    assert_eq!((repository.laptop.read(super::FILE), repository.git(&["status", "--porcelain"])), (text, String::new()));
    assert_eq!(repository.proposals(1).await, 2);
}
