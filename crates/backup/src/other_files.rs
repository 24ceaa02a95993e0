//! Recognises the files that people mistake for a backup.

pub const TERMINAL: &str = "The backup's line breaks were changed to CRLF, which damaged it. A terminal does that: write backups with \
    “docker compose exec -T”, and without the -t of docker, kubectl and ssh.";

/// Says what a file is and what to do with it, given its first bytes.
pub fn describe(start: &[u8]) -> &'static str {
    let begins = |prefixes: &[&[u8]]| prefixes.iter().any(|prefix| start.starts_with(prefix));
    if start.is_empty() {
        "The file is empty, so the command that wrote it probably failed. With Docker or kubectl, standard input needs -i."
    } else if begins(&[b"PGDMP", b"toc.dat\0"]) {
        "The file was written by pg_dump, not by “quorum backup”. Restore it with pg_restore."
    } else if begins(&[b"--\n-- PostgreSQL database"]) {
        "The file is SQL from pg_dump, not from “quorum backup”. Restore it with psql."
    } else if begins(&[b"\x1f\x8b"]) {
        "The file is compressed with gzip. Use “gzip -dc FILE | quorum restore -”."
    } else if begins(&[b"\x28\xb5\x2f\xfd"]) {
        "The file is compressed with zstd. Use “zstd -dc FILE | quorum restore -”."
    } else if begins(&[b"age-encryption.org/", b"-----BEGIN AGE ENCRYPTED FILE"]) {
        "The file is encrypted with age. Use “age -d -i KEY FILE | quorum restore -”."
    } else if begins(&[b"\xff\xfe", b"\xef\xbb\xbfquorum.json"]) {
        "The file was converted to text, which damaged it. PowerShell's “>” does that: give “quorum backup” a file name instead."
    } else if begins(&[b"quorum: "]) {
        "The file begins with a message from Quorum, so standard error was redirected into it. Its first line may say why the backup \
         failed."
    } else {
        "The file is not a Quorum backup: it does not begin with quorum.json. If it is compressed or encrypted, undo that first."
    }
}
