//! A file that is damaged, cut off or something else is refused, and the database stays as it was.

use std::io::Cursor;
use std::process::Stdio;

use backup::BackupError;
use backup::format::Entry;
use backup::reader::Reader;
use serde_json::{Value, json};
use sqlx::PgPool;
use tokio::io::AsyncWriteExt;

use super::fixture::{Entries, World, ask, assert_says, count_objects, pack, restore, unpack};
use crate::operating::support::{empty_database, quorum, wait_until};

async fn read_to_end(bytes: Vec<u8>) -> Result<(), BackupError> {
    let mut reader = Reader::open(Box::new(Cursor::new(bytes))).await?;
    while !matches!(reader.next().await?, Entry::End(_)) {}
    Ok(())
}

fn with_json(entries: &Entries, path: &str, change: impl Fn(&mut Value)) -> Vec<u8> {
    let mut entries = entries.clone();
    let (_, bytes) = entries.iter_mut().find(|(name, _)| name == path).unwrap();
    let mut value = serde_json::from_slice(bytes).unwrap();
    change(&mut value);
    *bytes = serde_json::to_vec_pretty(&value).unwrap();
    pack(&entries)
}

#[testkit::test]
#[ignore = "exhaustive: make prove ONLY=sweeps"]
async fn every_entry_is_missed_when_it_is_lost_or_cut_and_noticed_when_it_is_changed(db: PgPool) {
    let world = World::new(db).await;
    let entries = unpack(&world.back_up().await);
    read_to_end(pack(&entries)).await.unwrap();
    // Empty tables are all alike.
    for (nth, (path, bytes)) in entries.iter().enumerate().filter(|(_, (_, bytes))| bytes.len() > 50) {
        let mut changed = entries.clone();
        changed[nth].1[bytes.len() / 2] ^= 0x80;
        assert!(matches!(read_to_end(pack(&changed)).await, Err(BackupError::Damaged(_))), "{path} changed");
        changed.remove(nth);
        assert!(read_to_end(pack(&changed)).await.is_err(), "{path} lost");
        let start = pack(&entries[..nth].to_vec()).len() - 1024;
        let whole = pack(&entries);
        for end in [start + 100, start + 512 + bytes.len() - 1] {
            assert!(matches!(read_to_end(whole[..end].to_vec()).await, Err(BackupError::CutOff)), "{path} cut at {end}");
        }
        let mut header = whole;
        header[start + 130] ^= 1;
        assert!(matches!(read_to_end(header).await, Err(BackupError::Damaged(_))), "the header of {path}");
    }
}

#[testkit::test]
#[ignore = "exhaustive: make prove ONLY=sweeps"]
async fn a_failed_restore_leaves_nothing_and_can_be_repeated(db: PgPool) {
    let world = World::new(db.clone()).await;
    let (file, target) = (world.back_up().await, empty_database(&db).await);
    let (whole, entries) = (std::fs::read(&file).unwrap(), unpack(&file));
    let mut renamed = entries.clone();
    renamed.iter_mut().find(|(path, _)| path.starts_with("pictures/")).unwrap().0 = "pictures/somewhere/else.png".into();
    let cases = [
        (whole[..whole.len() / 2].to_vec(), "cut off"),
        (pack(&renamed), "is not the name of a picture"),
        (with_json(&entries, "end.json", |end| end["rows"]["reviews"] = json!(7)), "numbers of rows"),
        (with_json(&entries, "end.json", |end| end["audit_heads"][0]["nth"] = json!(99)), "audit records do not end"),
        (with_json(&entries, "quorum.json", |start| start["tables"][0]["columns"][0]["name"] = json!("a\"; --")), "does not match schema"),
    ];
    for (bytes, words) in cases {
        std::fs::write(world.file("damaged.tar"), bytes).unwrap();
        assert_says(&restore(&target, &world.file("damaged.tar"), &[]).await, 2, words);
        assert_eq!(count_objects(&target).await, 0, "{words}");
    }

    let mut killed = quorum(&target, &["restore", "-"]).stdin(Stdio::piped()).spawn().unwrap();
    killed.stdin.as_mut().unwrap().write_all(&whole[..whole.len() / 2]).await.unwrap();
    let copying = "select exists (select from pg_stat_activity where datname = current_database() and query like 'copy %')";
    wait_until("it copies rows", async || ask(&target, copying).await == "true").await;
    killed.kill().await.unwrap();
    assert_eq!(count_objects(&target).await, 0);
    assert_says(&restore(&target, &file, &[]).await, 0, "1 design");
}

#[testkit::test(slow)]
async fn another_kind_of_file_is_named(db: PgPool) {
    let world = World::new(db).await;
    let file = world.back_up().await;
    let entries = unpack(&file);
    let through_terminal = std::fs::read(&file).unwrap().split(|byte| *byte == b'\n').collect::<Vec<_>>().join(&b"\r\n"[..]);
    let cases = [
        (Vec::new(), "is empty"),
        (b"PGDMP\x01\x0e".to_vec(), "pg_restore"),
        (b"--\n-- PostgreSQL database dump\n".to_vec(), "psql"),
        (b"\x1f\x8b\x08\0".to_vec(), "gzip -dc"),
        (b"age-encryption.org/v1\n".to_vec(), "age -d"),
        (b"# Ledger\n".repeat(100), "not a Quorum backup"),
        (through_terminal, "CRLF"),
        (with_json(&entries, "quorum.json", |start| start["migration"] = json!(9999)), "newer release"),
        (with_json(&entries, "quorum.json", |start| start["format"] = json!(2)), "newer release"),
    ];
    for (bytes, words) in cases {
        std::fs::write(&file, bytes).unwrap();
        assert_says(&restore(&world.url, &file, &[]).await, 2, words);
    }
}
